-- The declarations and batch recipes that edits have replaced, per ingredient or product.
CREATE TABLE label_histories (
    subject_id      uuid   PRIMARY KEY,
    bar_id          uuid   NOT NULL,
    declarations    json   NOT NULL,
    batches         json   NOT NULL,
    forgotten_at_ms bigint NOT NULL
);
CREATE INDEX label_histories_by_bar ON label_histories (bar_id);
