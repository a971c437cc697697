-- Permanent and daily table codes, and the parties that sit at tables.
CREATE TABLE seatings (
    table_id     uuid    PRIMARY KEY,
    is_permanent boolean NOT NULL,
    code_salt    text    NOT NULL,
    business_day text    NOT NULL,
    party_id     text    NOT NULL
);

CREATE TABLE party_members (
    guest_id uuid PRIMARY KEY,
    party_id uuid NOT NULL
);
