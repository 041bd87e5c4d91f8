-- Requests to fill in some of the register's own columns. For the fields, see bot/features/people/figures/models.py.
-- The organisations that a request asks are its rows in `responses`.
--   column_ids: a JSON array of ids in register_columns. One that has been deleted is ignored.
--   promises: a JSON object of how the request says that each column is printed, by the column's id.
CREATE TABLE figure_requests (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    column_ids TEXT NOT NULL,
    promises TEXT NOT NULL,
    year BIGINT NOT NULL,
    is_for_everybody BIGINT NOT NULL CHECK (is_for_everybody IN (0, 1)),
    due_at BIGINT NOT NULL,
    text TEXT,
    has_earlier_answers BIGINT NOT NULL CHECK (has_earlier_answers IN (0, 1)),
    cancel_reason TEXT
);
CREATE INDEX figure_requests_by_deadline ON figure_requests (due_at);
