-- name: insert_document_review$
-- Open a round on one version.
INSERT INTO document_reviews (document_id, edition, due) VALUES (:document_id, :edition, :due) RETURNING id;

-- name: get_document_review^
-- With its document's title and owner.
SELECT * FROM titled_document_reviews WHERE id = :id;

-- name: list_document_reviews
-- The rounds of a document, newest first.
SELECT * FROM titled_document_reviews WHERE document_id = :document_id ORDER BY id DESC;

-- name: list_open_document_reviews
-- The rounds that take comments, by deadline.
SELECT * FROM titled_document_reviews WHERE closed_at IS NULL AND due >= :today ORDER BY due, id;

-- name: list_document_reviews_due_since
-- Open or closed, the latest deadline first.
SELECT * FROM titled_document_reviews WHERE due >= :since ORDER BY due DESC, id DESC;

-- name: list_unanswered_document_reviews
-- The rounds with comments that await an answer, newest first.
-- Full scan: partial index of unanswered comments.
SELECT * FROM titled_document_reviews
WHERE id IN (SELECT review_id FROM review_comments WHERE conclusion IS NULL AND is_withdrawn = 0) ORDER BY id DESC;

-- name: close_document_review!
-- Updates no row if it is already closed.
UPDATE document_reviews SET closed_at = :at WHERE id = :id AND closed_at IS NULL;

-- name: extend_document_review!
-- Also reopens a closed round.
UPDATE document_reviews SET due = :due, closed_at = NULL WHERE id = :id;

-- name: delete_missing_review_responses!
-- When a round is reopened, those who did not answer may still do so.
DELETE FROM review_responses WHERE review_id = :review_id AND has_answered = 0;

-- name: upsert_review_responses!
-- Record that the organisations in the JSON array :ids have no comments, or did not answer.
INSERT INTO review_responses (review_id, organisation_id, has_answered, source)
SELECT :review_id, id, :has_answered, :source FROM organisations WHERE id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
ON CONFLICT (review_id, organisation_id) DO UPDATE SET has_answered = excluded.has_answered, source = excluded.source;

-- name: delete_review_response!
-- A comment replaces "no comments".
DELETE FROM review_responses WHERE review_id = :review_id AND organisation_id = :organisation_id;

-- name: list_review_responses
-- Where each organisation that is or was asked stands, by name.
-- Full scan: every organisation is asked.
SELECT * FROM review_response_states WHERE review_id = :review_id ORDER BY folded_name, organisation_id;

-- name: list_review_responses_of_organisations
-- The rows of list_review_responses for the organisations in the JSON array :ids.
SELECT * FROM review_response_states
WHERE review_id = :review_id AND organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) ORDER BY organisation_id;

-- name: insert_review_comment!
-- An unanswered comment.
INSERT INTO review_comments (review_id, organisation_id, author_id, at, kind, section_index, section, quotation, text, file)
VALUES (:review_id, :organisation_id, :author_id, :at, :kind, :section_index, :section, :quotation, :text, :file);

-- name: get_review_comment^
-- No row if it was withdrawn.
SELECT * FROM current_review_comments WHERE id = :id;

-- name: list_review_comments
-- General comments first, then by section.
SELECT * FROM current_review_comments WHERE review_id = :review_id ORDER BY COALESCE(section_index, -1), id;

-- name: list_organisation_review_comments
-- Those of one organisation, in the same order.
SELECT * FROM current_review_comments WHERE review_id = :review_id AND organisation_id = :organisation_id
ORDER BY COALESCE(section_index, -1), id;

-- name: withdraw_review_comment!
-- Updates no row if it has been answered.
UPDATE review_comments SET is_withdrawn = 1 WHERE id = :id AND conclusion IS NULL;

-- name: answer_review_comment!
-- Updates no row if somebody has answered since :revision was read.
UPDATE review_comments SET conclusion = :conclusion, explanation = :explanation, answered_by = :by, revision = revision + 1
WHERE id = :id AND revision = :revision;
