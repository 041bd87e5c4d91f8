-- The columns that staff add to the register. For the fields, see bot/features/people/columns/models.py.
CREATE TABLE register_columns (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    name TEXT NOT NULL CHECK (name <> ''),
    kind TEXT NOT NULL CHECK (kind IN ('number', 'yes_no', 'text')),
    unit TEXT,
    is_yearly BIGINT NOT NULL CHECK (is_yearly IN (0, 1)),
    printing TEXT NOT NULL CHECK (printing IN ('not_printed', 'total_only', 'by_organisation'))
);

-- What those columns hold. An unknown value has no row, or a NULL.
--   year: 0 in a column that is not by year.
--   value: a decimal number such as '1250.5', 'yes' or 'no', or a text. NULL once it has been cleared.
--   printing_limit: how openly the organisation was told that its answer would be printed; NULL if it gave none.
CREATE TABLE register_cells (
    column_id BIGINT NOT NULL REFERENCES register_columns (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    year BIGINT NOT NULL,
    value TEXT,
    printing_limit TEXT CHECK (printing_limit IN ('not_printed', 'total_only', 'by_organisation')),
    PRIMARY KEY (column_id, year, organisation_id)
);
CREATE INDEX register_cells_by_organisation ON register_cells (organisation_id);
