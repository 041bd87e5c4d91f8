-- name: insert_import$
-- Insert a list that waits to be imported, and return its id.
INSERT INTO imports (sent_by, sent_at, file, messages) VALUES (:by, :at, :file, :messages) RETURNING id;

-- name: get_import^
-- Find an import; no row once it has been imported, discarded or replaced.
SELECT * FROM imports WHERE id = :id;

-- name: find_import_of_person^
-- Find a person's import. They have at most one.
SELECT * FROM imports WHERE sent_by = :person_id;

-- name: list_queued_imports
-- List the imports that wait to be read, oldest first.
-- Full scan: at most one row for each organiser.
SELECT * FROM imports WHERE parsed IS NULL ORDER BY id;

-- name: update_import!
-- Overwrite everything in an import that its sender can change.
UPDATE imports
SET messages = :messages, layout = :layout, parsed = :parsed, shared_mailboxes = :shared_mailboxes,
    same_organisations = :same_organisations, revision = :revision
WHERE id = :id;

-- name: update_parsed_import!
-- Store what was read from an import's file, unless another layout has been chosen meanwhile.
UPDATE imports SET parsed = :parsed WHERE id = :id AND revision = :revision AND parsed IS NULL;

-- name: list_ended_listings
-- List the ended listings, with the name and address that each person has now.
-- Full scan: an import compares its rows with everybody.
SELECT r.organisation_id, COALESCE(r.name, p.name) AS name, i.address AS email
FROM listings r
JOIN people p ON p.id = r.person_id
LEFT JOIN identities i ON i.person_id = p.id AND i.channel = 'email'
WHERE r.ended_at IS NOT NULL ORDER BY r.id;

-- name: insert_import_task!
-- Insert something that an import left for staff to do.
INSERT INTO import_tasks (organisation_id, person_id, other_id, row_number, note, created_at)
VALUES (:organisation_id, :person_id, :other_id, :row_number, :note, :at);

-- name: list_import_tasks
-- List the tasks that imports left, oldest first, including those whose cards have been mended since.
-- Full scan: staff are shown all of them.
SELECT * FROM import_tasks ORDER BY id;

-- name: delete_import_task!
-- Delete a task that staff have dismissed.
DELETE FROM import_tasks WHERE id = :id;

-- name: delete_other_import_tasks!
-- Delete the tasks that are not in the JSON array :ids.
-- Full scan: once for an import.
DELETE FROM import_tasks WHERE id NOT IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));
