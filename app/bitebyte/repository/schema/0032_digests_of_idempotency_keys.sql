-- Clients choose their keys at random, so each new one goes to another page of the index: the smaller
-- that is, the fewer pages are read and written. By 128 bits of SHA-256 a key takes 28 bytes
-- there, and a UUID as text took 68. tables.py has the same expression.
ALTER TABLE idempotency_records DROP CONSTRAINT idempotency_records_pkey;
CREATE UNIQUE INDEX idempotency_records_by_digest ON idempotency_records ((
    encode(substr(sha256(
        uuid_send(account_id) || decode(replace(idempotency_key, E'\\', E'\\\\'), 'escape')
    ), 1, 16), 'hex')::uuid
));
