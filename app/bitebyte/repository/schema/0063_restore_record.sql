-- Identifies the restore settings that created the cluster, so that a later restore recognises
-- them as left over. Empty if no settings did; NULL for rows that are too old to say.
ALTER TABLE recovery_history ADD COLUMN restore_request text;
ALTER TABLE recovery_history ALTER COLUMN restore_request SET DEFAULT '';

-- What those settings restored, which the Kubernetes operator copies to the status.
ALTER TABLE recovery_history ADD COLUMN restore_report text;
