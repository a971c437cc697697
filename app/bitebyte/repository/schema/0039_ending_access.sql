-- Expired sessions are deleted; those of table guests, which have no id, sooner than the others.
CREATE INDEX sessions_by_expiry ON sessions ((id = ''), expires_at_ms);

-- When somebody worked at a bar, and what they granted.
CREATE INDEX audit_events_of_access ON audit_events (bar_id, action, target_id, at_ms)
    WHERE action IN ('join_staff', 'change_staff', 'set_payment_provider', 'add_to_club');
