-- name: insert_document!
-- :id is that of a new material without a meeting.
INSERT INTO documents (id, kind, title, owner_id) VALUES (:id, :kind, :title, :owner_id);

-- name: update_document!
-- Save everything that can be edited.
UPDATE documents
SET kind = :kind, title = :title, owner_id = :owner_id, milestone_id = :milestone_id, milestone_chosen_by = :milestone_chosen_by
WHERE id = :id;

-- name: list_documents
-- The documents with ids in a range, newest first. A document has the most advanced status of its versions.
SELECT d.*, o.short_name AS owner_name, COALESCE((
    SELECT v.status FROM document_versions v WHERE v.document_id = d.id
    ORDER BY CASE v.status WHEN 'adopted' THEN 0 WHEN 'in_review' THEN 1 WHEN 'superseded' THEN 2 ELSE 3 END LIMIT 1
), 'draft') AS status
FROM documents d LEFT JOIN organisations o ON o.id = d.owner_id
WHERE d.id BETWEEN :first_id AND :last_id ORDER BY d.id DESC;

-- name: insert_document_version$
-- Describe a row of material_editions.
INSERT INTO document_versions (
    document_id, edition, status, sha256, readability, section_count, has_tracked_changes, content, comparison
)
VALUES (
    :document_id, :edition, :status, :sha256, :readability, :section_count, :has_tracked_changes, :content, :comparison
)
RETURNING id;

-- name: list_document_versions
-- Newest first, without the large columns.
SELECT v.id, v.document_id, v.edition, v.status, v.sha256, v.readability, v.section_count, v.has_tracked_changes,
    v.ballot_id, v.comparison IS NOT NULL AS has_comparison, e.reference, e.name, e.note, e.sent_at
FROM document_versions v JOIN material_editions e ON e.material_id = v.document_id AND e.edition = v.edition
WHERE v.document_id = :document_id ORDER BY v.edition DESC;

-- name: list_adopted_documents
-- The version in force of each document, oldest document first.
SELECT d.id, d.kind, d.title, v.edition, v.sha256, v.ballot_id, e.name, e.reference
FROM document_versions v
JOIN documents d ON d.id = v.document_id
JOIN material_editions e ON e.material_id = v.document_id AND e.edition = v.edition
WHERE v.status = 'adopted' AND v.document_id > 0 ORDER BY v.document_id;

-- name: find_version_document_id$
-- The document that a version belongs to.
SELECT document_id FROM document_versions WHERE id = :id;

-- name: get_version_content$
-- JSON of the sections and remarks.
SELECT content FROM document_versions WHERE id = :id;

-- name: find_version_comparison$
-- JSON of the differences from the previous version, or NULL.
SELECT comparison FROM document_versions WHERE id = :id;

-- name: mark_version_in_review!
-- Only a draft changes.
UPDATE document_versions SET status = 'in_review' WHERE id = :id AND status = 'draft';

-- name: supersede_document_versions!
-- The adopted version, and those in review that are older than :before. Drafts stay private.
UPDATE document_versions SET status = 'superseded'
WHERE document_id = :document_id AND (status = 'adopted' OR (status = 'in_review' AND edition < :before));

-- name: mark_version_adopted!
-- Run after supersede_document_versions.
UPDATE document_versions SET status = 'adopted', ballot_id = :ballot_id WHERE id = :id;

-- name: insert_document_upload$
-- Queue a file for reading.
INSERT INTO document_uploads (document_id, review_id, organisation_id, reference, note, sent_by)
VALUES (:document_id, :review_id, :organisation_id, :reference, :note, :sent_by) RETURNING id;

-- name: get_document_upload^
-- An upload in any state.
SELECT * FROM document_uploads WHERE id = :id;

-- name: find_last_document_upload^
-- The latest attempt to add a version to a document.
SELECT * FROM document_uploads WHERE document_id = :document_id ORDER BY id DESC LIMIT 1;

-- name: list_queued_document_uploads
-- Oldest first. A version waits for those sent before it, so that their numbers keep that order.
-- A returned file waits for its record, which for an email attachment is written after the commit.
SELECT u.* FROM document_uploads u
WHERE u.state = 'queued' AND NOT EXISTS (
    SELECT 1 FROM document_uploads e WHERE e.document_id = u.document_id AND e.state = 'queued' AND e.id < u.id
) AND (u.document_id IS NOT NULL OR EXISTS (SELECT 1 FROM files f WHERE f.reference = u.reference))
ORDER BY u.id LIMIT 20;

-- name: is_document_upload_unsaved$
-- Whether a queued upload refers to a file without a record.
SELECT EXISTS (SELECT 1 FROM document_uploads WHERE state = 'queued' AND reference = :reference)
    AND NOT EXISTS (SELECT 1 FROM files WHERE reference = :reference);

-- name: list_undecided_returned_files
-- Files that a person has returned with comments and has neither confirmed nor discarded.
SELECT * FROM document_uploads WHERE sent_by = :person_id AND state = 'read' ORDER BY id;

-- name: update_document_upload!
-- Updates no row unless the state is still :was.
UPDATE document_uploads SET state = :state, content = :content WHERE id = :id AND state = :was;

-- name: delete_document_uploads_for_person!
-- Versions and confirmed comments stay.
DELETE FROM document_uploads WHERE sent_by = :person_id;
