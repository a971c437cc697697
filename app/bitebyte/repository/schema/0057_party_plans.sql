-- The drinks and the size of a bar's next party, and whether its menu is on.
CREATE TABLE party_plans (
    bar_id             uuid    PRIMARY KEY,
    product_ids        json    NOT NULL,
    guest_count        bigint  NOT NULL,
    drinks_per_guest   bigint  NOT NULL,
    is_menu_on         boolean NOT NULL,
    list_started_at_ms bigint  NOT NULL
);
