-- Deleting what other records may refer to. It reaches every table, also those of plug-ins.

-- name: is_ballot_referred_to$
-- Return whether a plug-in's records refer to a ballot.
SELECT EXISTS (SELECT 1 FROM ballot_comments WHERE ballot_id = :id);

-- name: delete_organisation!
-- Mark an organisation as deleted and clear its details, so that its INN can be used again. Its names stay.
UPDATE organisations
SET deleted_at = :at, status = 'former', status_reason = NULL, inn = NULL, ogrn = NULL, kpp = NULL,
    specialisation = NULL, offers = NULL, needs = NULL, partner_contact = NULL, cluster_share = NULL, address = NULL
WHERE id = :id;

-- name: is_organisation_relied_on$
-- Return whether other records rely on an organisation. Having been asked something is not enough, except for being on
-- the roll of a formal ballot or of a meeting that has begun.
-- Full scan: once for a card that staff open; each part stops at its first row.
SELECT EXISTS (
    SELECT 1 FROM ballot_rolls WHERE organisation_id = :id
    UNION ALL SELECT 1 FROM seats WHERE organisation_id = :id
    UNION ALL SELECT 1 FROM documents WHERE drafter_id = :id
    UNION ALL SELECT 1 FROM links WHERE :id IN (supplier_id, customer_id) AND (state = 'confirmed' OR asked_id <> :id)
    UNION ALL SELECT 1 FROM projects WHERE lead_id = :id
    UNION ALL SELECT 1 FROM project_participants WHERE organisation_id = :id
    UNION ALL SELECT 1 FROM responses WHERE organisation_id = :id AND answered_at IS NOT NULL
    UNION ALL SELECT 1 FROM action_items WHERE organisation_id = :id
    UNION ALL SELECT 1 FROM reports WHERE organisation_id = :id
);

-- name: delete_import_of_person
-- Delete a person's import and return its file, which the caller deletes too.
DELETE FROM imports WHERE sent_by = :person_id RETURNING sent_by, file;

-- name: delete_expired_imports
-- Delete the imports sent before :before and return their files, which the caller deletes too.
-- Full scan: at most one row for each organiser.
DELETE FROM imports WHERE sent_at < :before RETURNING sent_by, file;

-- name: erase_import_previews!
-- Erase the previews that were sent to a person, because they quote the rows of their list.
UPDATE outbox SET body = '' WHERE person_id = :person_id AND subject_type = 'import' AND finished_at IS NOT NULL;

-- name: delete_expired_import_tasks!
-- Delete the tasks made before :before, because they may quote people's details.
-- Full scan: the table has only what imports could not read.
DELETE FROM import_tasks WHERE created_at < :before;

-- name: delete_cells_of_organisation!
-- Delete all cells of an organisation.
DELETE FROM register_cells WHERE organisation_id = :id;

-- name: erase_cell_changes!
-- Erase the old and new values of the cells whose field in a column's history is like :pattern.
UPDATE changes SET old_value = NULL, new_value = NULL, is_erased = 1
WHERE subject_type = 'register_column' AND field LIKE :pattern;

-- name: list_import_task_notes
-- List what the tasks of imports quote.
-- Full scan: the table has only what imports could not read.
SELECT id, note FROM import_tasks ORDER BY id;

-- name: update_import_task_note!
-- Overwrite what the task of an import quotes.
UPDATE import_tasks SET note = :note WHERE id = :id;

-- name: list_own_columns
-- List the columns that staff added to the register, with whether each has texts and was made by an import.
-- Full scan: there are a few dozen at most.
SELECT id, name, CASE WHEN kind = 'text' THEN is_imported ELSE 0 END AS is_imported_text FROM register_columns ORDER BY id;
