-- name: insert_register_column$
-- Add a column to the register and return its id.
INSERT INTO register_columns (name, kind, unit, is_yearly, printing)
VALUES (:name, :kind, :unit, CAST(:is_yearly AS INTEGER), :printing) RETURNING id;

-- name: update_register_column!
-- Overwrite the definition of a column.
UPDATE register_columns
SET name = :name, kind = :kind, unit = :unit, is_yearly = CAST(:is_yearly AS INTEGER), printing = :printing
WHERE id = :id;

-- name: delete_register_column!
-- Delete a column. Its cells must be deleted first.
DELETE FROM register_columns WHERE id = :id;

-- name: delete_cells_of_column!
-- Delete all cells of a column.
DELETE FROM register_cells WHERE column_id = :id;

-- name: find_register_column^
-- Find one column.
SELECT * FROM register_columns WHERE id = :id;

-- name: list_register_columns
-- List the columns in the order in which they were added.
-- Full scan: the register shows all of them, and there are a few dozen at most.
SELECT * FROM register_columns ORDER BY id;

-- name: list_cells_of_columns
-- List the cells, of all years, of the columns in the JSON array :ids.
SELECT v.*, c.kind FROM register_cells v JOIN register_columns c ON c.id = v.column_id
WHERE v.column_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
ORDER BY v.column_id, v.year, v.organisation_id;

-- name: list_cells_of_organisations
-- List the cells, of all columns and years, of the organisations in the JSON array :ids.
SELECT v.*, c.kind FROM register_cells v JOIN register_columns c ON c.id = v.column_id
WHERE v.organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
ORDER BY v.column_id, v.year, v.organisation_id;

-- name: save_register_cells!
-- Insert or overwrite the cells in the JSON array :cells. "WHERE true" lets SQLite parse the ON CONFLICT.
INSERT INTO register_cells (column_id, organisation_id, year, value, printing_limit)
SELECT CAST(value ->> 'column_id' AS BIGINT), CAST(value ->> 'organisation_id' AS BIGINT), CAST(value ->> 'year' AS BIGINT),
    value ->> 'value', value ->> 'printing_limit'
FROM json_each(:cells) WHERE true
ON CONFLICT (column_id, year, organisation_id) DO UPDATE SET value = excluded.value, printing_limit = excluded.printing_limit;
