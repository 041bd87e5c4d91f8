-- name: insert_register_column$
-- Add a column to the register and return its id.
INSERT INTO register_columns (name, kind, unit, is_yearly, printing, is_summed, is_imported)
VALUES (:name, :kind, :unit, CAST(:is_yearly AS INTEGER), :printing, CAST(:is_summed AS INTEGER), :is_imported) RETURNING id;

-- name: update_register_column!
-- Overwrite the definition of a column.
UPDATE register_columns
SET name = :name, kind = :kind, unit = :unit, is_yearly = CAST(:is_yearly AS INTEGER), printing = :printing,
    is_summed = CAST(:is_summed AS INTEGER)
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

-- name: list_latest_years
-- List, for each column that has a value, the latest year that has one. It is 0 if the column is not by year.
SELECT c.id, (
    SELECT v.year FROM register_cells v WHERE v.column_id = c.id AND v.value IS NOT NULL ORDER BY v.year DESC LIMIT 1
) AS year
FROM register_columns c;

-- name: list_cells_of_years
-- List the cells of one year of each column. :years is a JSON array of objects with a column_id and a year.
SELECT v.*, c.kind
FROM (
    SELECT CAST(value ->> 'column_id' AS BIGINT) AS column_id, CAST(value ->> 'year' AS BIGINT) AS year FROM json_each(:years)
) wanted
CROSS JOIN register_cells v CROSS JOIN register_columns c
WHERE v.column_id = wanted.column_id AND v.year = wanted.year AND c.id = v.column_id;

-- name: count_values_of_column$
-- Count the values of a column, of all years.
SELECT COUNT(*) FROM register_cells WHERE column_id = :id AND value IS NOT NULL;

-- name: list_cell_changes
-- List the changes of cells whose field in a column's history is like :pattern, newest first.
SELECT c.*, p.name AS author_name FROM changes c LEFT JOIN people p ON p.id = c.author_id
WHERE c.subject_type = 'register_column' AND c.field LIKE :pattern ORDER BY c.id DESC;
