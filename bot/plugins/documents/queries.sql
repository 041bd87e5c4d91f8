-- name: insert_document$
-- Insert a document and return its id.
INSERT INTO documents (title, drafter_id) VALUES (:title, :drafter_id) RETURNING id;

-- name: update_document!
-- Overwrite every column of a document.
UPDATE documents SET title = :title, drafter_id = :drafter_id, cancel_reason = :cancel_reason WHERE id = :id;

-- name: delete_document!
-- Delete a document. Its versions must be deleted first.
DELETE FROM documents WHERE id = :id;

-- name: find_document^
-- Find a document, with the name of its drafter.
SELECT d.*, o.short_name AS drafter FROM documents d LEFT JOIN organisations o ON o.id = d.drafter_id WHERE d.id = :id;

-- name: list_documents
-- List all documents, newest first.
-- Full scan: the library shows every document.
SELECT d.*, o.short_name AS drafter FROM documents d LEFT JOIN organisations o ON o.id = d.drafter_id ORDER BY d.id DESC;

-- name: list_documents_in_force
-- List the adopted versions that are neither replaced nor repealed, oldest decision first.
SELECT a.version_id, v.title, v.file, a.decision_id
FROM document_adoptions a JOIN titled_document_versions v ON v.id = a.version_id
WHERE v.is_outdated = 0 ORDER BY a.decided_on, a.decision_id;

-- name: insert_document_version$
-- Insert a version under the document's next number, and return its id.
INSERT INTO document_versions (document_id, edition, file, note, uploaded_at, is_sent)
VALUES (
    :document_id, (SELECT COALESCE(max(edition), 0) + 1 FROM document_versions WHERE document_id = :document_id),
    :file, :note, :now, CAST(:is_sent AS INTEGER)
) RETURNING id;

-- name: update_document_version!
-- Overwrite what can change in a version. If its file is replaced, the old text is cleared and the new file waits to be read.
UPDATE document_versions
SET text = CASE WHEN file = :file THEN text ELSE '' END, is_read = CASE WHEN file = :file THEN is_read ELSE 0 END,
    file = :file, note = :note, is_sent = CAST(:is_sent AS INTEGER), cancel_reason = :cancel_reason
WHERE id = :id;

-- name: save_voted_title!
-- Give a version its document's present title as the one that is voted on.
UPDATE document_versions SET voted_title = (SELECT d.title FROM documents d WHERE d.id = document_versions.document_id)
WHERE id = :id;

-- name: delete_document_version!
-- Delete a version. Its reviews must be deleted first.
DELETE FROM document_versions WHERE id = :id;

-- name: find_document_version^
-- Find a version, without its text.
SELECT * FROM titled_document_versions WHERE id = :id;

-- name: list_document_versions
-- List the versions of one document, newest first.
SELECT * FROM titled_document_versions WHERE document_id = :document_id ORDER BY edition DESC;

-- name: list_all_document_versions
-- List the versions of all documents, newest first.
-- Full scan: the library shows the status of every document.
SELECT * FROM titled_document_versions ORDER BY id DESC;

-- name: list_unread_document_versions
-- List the versions whose file waits to be read, oldest first.
-- Full scan: reads a partial index, which is nearly always empty.
SELECT id, file FROM document_versions WHERE is_read = 0 AND cancel_reason IS NULL ORDER BY id;

-- name: save_document_version_text!
-- Store the text of a version, if :file is still its file.
UPDATE document_versions SET text = :text, is_read = 1 WHERE id = :id AND file = :file;

-- name: insert_review$
-- Insert a review and return its id.
INSERT INTO document_reviews (version_id, note, due) VALUES (:version_id, :note, :due) RETURNING id;

-- name: update_review!
-- Overwrite what can change in a review. One that is not open keeps the title and the drafter's name that it has.
UPDATE document_reviews
SET note = :note, due = :due, asked_ids = :asked_ids, is_closed = CAST(:is_closed AS INTEGER), cancel_reason = :cancel_reason,
    closed_title = CASE WHEN CAST(:is_open AS INTEGER) = 0 THEN CAST(:title AS TEXT) END, closed_drafter = :drafter
WHERE id = :id;

-- name: delete_review!
-- Delete a review, which must have no comments.
DELETE FROM document_reviews WHERE id = :id;

-- name: find_review^
-- Find a review, with its version's title, drafter and file. One that has ended has the names of that moment.
SELECT r.*, v.document_id, COALESCE(r.closed_title, v.title) AS title, v.edition, v.drafter_id, v.file,
    CASE WHEN r.closed_title IS NULL THEN v.drafter ELSE r.closed_drafter END AS drafter
FROM document_reviews r JOIN titled_document_versions v ON v.id = r.version_id WHERE r.id = :id;

-- name: list_review_commenters
-- List the organisations that have commented in a review.
SELECT DISTINCT organisation_id FROM review_comments WHERE review_id = :id ORDER BY organisation_id;

-- name: list_review_respondents
-- List the organisations that have responded to a review, including those that have left since.
SELECT organisation_id FROM responses WHERE subject_type = 'review' AND subject_id = :id AND answered_at IS NOT NULL
ORDER BY organisation_id;

-- name: list_cancelled_reviews
-- List the ids of a version's cancelled reviews.
SELECT id FROM document_reviews WHERE version_id = :version_id AND cancel_reason IS NOT NULL ORDER BY id;

-- name: list_versions_with_unanswered_comments
-- List the versions, neither adopted nor outdated, whose review has a comment without a conclusion.
-- Full scan: one row for each review of a document.
SELECT v.* FROM document_reviews r JOIN titled_document_versions v ON v.id = r.version_id
WHERE r.cancel_reason IS NULL AND v.adopted_by_id IS NULL AND v.is_outdated = 0 AND EXISTS (
    SELECT 1 FROM review_comments c WHERE c.review_id = r.id AND c.conclusion IS NULL
)
ORDER BY r.id;

-- name: insert_comment$
-- Insert a comment and return its id.
INSERT INTO review_comments (review_id, organisation_id, html, files, is_entered)
VALUES (:review_id, :organisation_id, :html, :files, CAST(:is_entered AS INTEGER)) RETURNING id;

-- name: update_comment!
-- Overwrite what can change in a comment.
UPDATE review_comments
SET html = :html, files = :files, is_entered = CAST(:is_entered AS INTEGER),
    conclusion = :conclusion, explanation = :explanation, revision = :revision
WHERE id = :id;

-- name: delete_comment!
-- Delete a comment.
DELETE FROM review_comments WHERE id = :id;

-- name: find_comment^
-- Find a comment, with the name of its organisation.
SELECT * FROM named_review_comments WHERE id = :id;

-- name: list_comments
-- List a review's comments, oldest first.
SELECT * FROM named_review_comments WHERE review_id = :review_id ORDER BY id;

-- name: list_searched_documents
-- A row for the latest version that the user may open, and one for the version in force.
-- Drafts, and documents without a version, are for staff and for the drafters in the JSON array :ids.
-- A document is void if its card says so: see `document_status`.
-- Full scan: a search reads everything.
WITH drafted AS (
    SELECT id FROM documents
    WHERE :is_staff = 1 OR drafter_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
), readable AS (
    SELECT id, document_id, adopted_by_id, is_outdated, is_public, is_on_ballot, is_in_review
    FROM titled_document_versions
    WHERE cancel_reason IS NULL AND (is_public = 1 OR document_id IN (SELECT id FROM drafted))
), searched AS (
    SELECT max(id) AS id FROM readable GROUP BY document_id
    UNION SELECT id FROM readable WHERE adopted_by_id IS NOT NULL AND is_outdated = 0
), superseded AS (
    SELECT document_id FROM readable WHERE is_public = 1 AND is_outdated = 1
    EXCEPT SELECT document_id FROM readable
    WHERE is_outdated = 0 AND (adopted_by_id IS NOT NULL OR is_on_ballot = 1 OR is_in_review = 1)
)
SELECT d.id, d.title, v.note, v.text, CASE
    WHEN d.cancel_reason IS NOT NULL THEN 'withdrawn'
    WHEN v.id IS NULL AND EXISTS (SELECT 1 FROM document_versions c WHERE c.document_id = d.id) THEN 'withdrawn'
    WHEN d.id IN (SELECT document_id FROM superseded) THEN 'superseded'
END AS void
FROM documents d LEFT JOIN document_versions v
    ON v.document_id = d.id AND v.id IN (SELECT id FROM searched)
WHERE v.id IS NOT NULL OR d.id IN (SELECT id FROM drafted)
ORDER BY d.id DESC;
