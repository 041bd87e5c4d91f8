-- The answers to "the same organisation?", as JSON.
ALTER TABLE imports ADD COLUMN same_organisations TEXT NOT NULL DEFAULT '{}';

-- What an import left for staff to do: a value or a row that could not be read, or a possible duplicate.
--   organisation_id: NULL for a row that was left out.
--   person_id: whose telephone or email it is, if the row listed somebody.
--   other_id: the organisation of which this one may be a duplicate.
--   note: what was not read and why, as JSON.
CREATE TABLE import_tasks (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    organisation_id BIGINT REFERENCES organisations (id),
    person_id BIGINT REFERENCES people (id),
    other_id BIGINT REFERENCES organisations (id),
    row_number BIGINT NOT NULL,
    note TEXT NOT NULL,
    created_at BIGINT NOT NULL
);
CREATE INDEX import_tasks_by_person ON import_tasks (person_id);
