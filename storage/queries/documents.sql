-- name: insert_document$
-- Returns the id.
INSERT INTO documents (title, drafter_id) VALUES (:title, :drafter_id) RETURNING id;

-- name: update_document!
-- Overwrite every column.
UPDATE documents SET title = :title, drafter_id = :drafter_id, cancel_reason = :cancel_reason WHERE id = :id;

-- name: delete_document!
-- After its versions.
DELETE FROM documents WHERE id = :id;

-- name: find_document^
-- With the name of its drafter.
SELECT d.*, o.short_name AS drafter FROM documents d LEFT JOIN organisations o ON o.id = d.drafter_id WHERE d.id = :id;

-- name: list_documents
-- Newest first.
-- Full scan: the library shows every document.
SELECT d.*, o.short_name AS drafter FROM documents d LEFT JOIN organisations o ON o.id = d.drafter_id ORDER BY d.id DESC;

-- name: list_adopted_documents
-- Oldest decision first.
SELECT v.title, v.file, a.decision_number, a.decided_on, 1 - v.is_outdated AS is_in_force
FROM document_adoptions a JOIN titled_document_versions v ON v.id = a.version_id
ORDER BY a.decided_on, a.decision_id;

-- name: insert_document_version$
-- It gets the next number. Returns the id.
INSERT INTO document_versions (document_id, edition, file, note, uploaded_at, is_sent)
VALUES (
    :document_id, (SELECT COALESCE(max(edition), 0) + 1 FROM document_versions WHERE document_id = :document_id),
    :file, :note, :now, CAST(:is_sent AS INTEGER)
) RETURNING id;

-- name: update_document_version!
-- The text goes with the file that it came from.
UPDATE document_versions
SET text = CASE WHEN file = :file THEN text ELSE '' END, file = :file, note = :note, is_sent = CAST(:is_sent AS INTEGER), cancel_reason = :cancel_reason
WHERE id = :id;

-- name: delete_document_version!
-- After its reviews.
DELETE FROM document_versions WHERE id = :id;

-- name: find_document_version^
-- Without its text.
SELECT * FROM titled_document_versions WHERE id = :id;

-- name: list_document_versions
-- Those of one document, newest first.
SELECT * FROM titled_document_versions WHERE document_id = :document_id ORDER BY edition DESC;

-- name: list_all_document_versions
-- Newest first.
-- Full scan: the library shows the status of every document.
SELECT * FROM titled_document_versions ORDER BY id DESC;

-- name: list_unread_document_versions
-- Oldest first.
-- Full scan: of a partial index, which is nearly always empty.
SELECT * FROM titled_document_versions WHERE readability IS NULL AND cancel_reason IS NULL ORDER BY id;

-- name: mark_document_versions_unread!
-- Those from the number :edition on.
UPDATE document_versions SET readability = NULL, compared_id = NULL, comparison = NULL
WHERE document_id = :document_id AND edition >= :edition;

-- name: save_document_version_reading!
-- What the worker found.
UPDATE document_versions SET readability = :readability, text = :text, compared_id = :compared_id, comparison = :comparison
WHERE id = :id;

-- name: find_document_version_comparison$
-- JSON, or NULL.
SELECT comparison FROM document_versions WHERE id = :id;

-- name: insert_review$
-- Returns the id.
INSERT INTO document_reviews (version_id, note, due) VALUES (:version_id, :note, :due) RETURNING id;

-- name: update_review!
-- Overwrite what can change.
UPDATE document_reviews SET note = :note, due = :due, asked_ids = :asked_ids, is_closed = CAST(:is_closed AS INTEGER), cancel_reason = :cancel_reason
WHERE id = :id;

-- name: delete_review!
-- Only one without comments is ever deleted.
DELETE FROM document_reviews WHERE id = :id;

-- name: find_review^
-- With its version's title, drafter and file.
SELECT r.*, v.document_id, v.title, v.edition, v.drafter_id, v.drafter, v.file,
    CASE WHEN EXISTS (
        SELECT 1 FROM titled_document_versions e WHERE e.document_id = v.document_id AND e.edition < v.edition AND e.is_public = 1
    ) THEN 1 ELSE 0 END AS has_earlier
FROM document_reviews r JOIN titled_document_versions v ON v.id = r.version_id WHERE r.id = :id;

-- name: list_review_commenters
-- The organisations that have comments.
SELECT DISTINCT organisation_id FROM review_comments WHERE review_id = :id ORDER BY organisation_id;

-- name: list_cancelled_reviews
-- Those of one version.
SELECT id FROM document_reviews WHERE version_id = :version_id AND cancel_reason IS NOT NULL ORDER BY id;

-- name: list_versions_with_unanswered_comments
-- The undecided ones.
-- Full scan: one row for each review of a document.
SELECT v.* FROM document_reviews r JOIN titled_document_versions v ON v.id = r.version_id
WHERE r.cancel_reason IS NULL AND v.adopted_by_id IS NULL AND v.is_outdated = 0 AND EXISTS (
    SELECT 1 FROM named_review_comments c WHERE c.review_id = r.id AND c.conclusion IS NULL AND c.is_only_source = 0
)
ORDER BY r.id;

-- name: insert_comment$
-- Returns the id.
INSERT INTO review_comments (
    review_id, organisation_id, html, files, is_entered, is_read, source_id, section, section_index, quotation, is_change
) VALUES (
    :review_id, :organisation_id, :html, :files, CAST(:is_entered AS INTEGER), CAST(:is_read AS INTEGER), :source_id, :section, :section_index, :quotation, CAST(:is_change AS INTEGER)
) RETURNING id;

-- name: update_comment!
-- Overwrite what can change.
UPDATE review_comments SET html = :html, files = :files, is_read = CAST(:is_read AS INTEGER), is_cut = CAST(:is_cut AS INTEGER),
    conclusion = :conclusion, explanation = :explanation, revision = :revision
WHERE id = :id;

-- name: delete_comment!
-- After the remarks that were found in its files.
DELETE FROM review_comments WHERE id = :id;

-- name: find_comment^
-- With the name of its organisation.
SELECT * FROM named_review_comments WHERE id = :id;

-- name: list_comments
-- General ones first, then in the order of the document.
SELECT * FROM named_review_comments WHERE review_id = :review_id ORDER BY COALESCE(section_index, -1), id;

-- name: list_remarks_of_comment
-- Those found in its files, in their order there.
SELECT * FROM named_review_comments WHERE source_id = :id ORDER BY id;

-- name: list_unread_comments
-- Oldest first.
-- Full scan: of a partial index, which is nearly always empty.
SELECT * FROM named_review_comments WHERE is_read = 0 ORDER BY id;
