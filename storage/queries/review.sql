-- name: insert_document_review$
-- Open a round on one version.
INSERT INTO document_reviews (document_id, edition, due) VALUES (:document_id, :edition, :due) RETURNING id;

-- name: list_document_reviews
-- The rounds of the documents with ids in a range, newest first.
SELECT r.*, v.id AS version_id, d.title, d.owner_id,
    (SELECT COUNT(*) FROM review_comments c WHERE c.review_id = r.id AND c.conclusion IS NULL) AS unanswered
FROM document_reviews r
JOIN documents d ON d.id = r.document_id
JOIN document_versions v ON v.document_id = r.document_id AND v.edition = r.edition
WHERE r.document_id BETWEEN :first_id AND :last_id ORDER BY r.id DESC;

-- name: find_review_document_id$
-- The document that a round belongs to.
SELECT document_id FROM document_reviews WHERE id = :id;

-- name: close_document_review!
-- Updates no row if it is already closed.
UPDATE document_reviews SET closed_at = :at WHERE id = :id AND closed_at IS NULL;

-- name: extend_document_review!
-- Also reopens a closed round.
UPDATE document_reviews SET due = :due, closed_at = NULL WHERE id = :id;

-- name: delete_missing_review_responses!
-- When a round is reopened, those who did not answer may still do so.
DELETE FROM review_responses WHERE review_id = :review_id AND has_answered = 0;

-- name: upsert_review_response!
-- Record that an organisation has no comments, or did not answer.
INSERT INTO review_responses (review_id, organisation_id, has_answered, source)
VALUES (:review_id, :organisation_id, :has_answered, :source)
ON CONFLICT (review_id, organisation_id) DO UPDATE SET has_answered = excluded.has_answered, source = excluded.source;

-- name: delete_review_response!
-- A comment replaces "no comments".
DELETE FROM review_responses WHERE review_id = :review_id AND organisation_id = :organisation_id;

-- name: list_review_responses
-- By name, for organisations with ids in a range: all that answered or were recorded as silent and, while the
-- round is open, every other participant except the document's owner.
SELECT o.id AS organisation_id, o.short_name AS name, COALESCE(a.source, '') AS source, CASE
    WHEN EXISTS (SELECT 1 FROM review_comments c WHERE c.review_id = r.id AND c.organisation_id = o.id) THEN 'commented'
    WHEN a.has_answered = 1 THEN 'no_comments' ELSE 'none' END AS state
FROM document_reviews r
JOIN documents d ON d.id = r.document_id
JOIN organisations o ON o.id BETWEEN :first_id AND :last_id
LEFT JOIN review_responses a ON a.review_id = r.id AND a.organisation_id = o.id
WHERE r.id = :review_id AND (
    a.review_id IS NOT NULL
    OR EXISTS (SELECT 1 FROM review_comments c WHERE c.review_id = r.id AND c.organisation_id = o.id)
    OR (r.closed_at IS NULL AND o.status = 'confirmed' AND o.id <> COALESCE(d.owner_id, 0))
)
ORDER BY o.folded_name;

-- name: insert_review_comment!
-- An unanswered comment.
INSERT INTO review_comments (review_id, organisation_id, author_id, at, kind, section_index, section, quotation, text, file)
VALUES (:review_id, :organisation_id, :author_id, :at, :kind, :section_index, :section, :quotation, :text, :file);

-- name: get_review_comment^
-- With the name of its organisation.
SELECT c.*, o.short_name AS organisation FROM review_comments c JOIN organisations o ON o.id = c.organisation_id
WHERE c.id = :id;

-- name: list_review_comments
-- Of organisations with ids in a range: general comments first, then by section, then those on unknown headings.
SELECT c.*, o.short_name AS organisation FROM review_comments c JOIN organisations o ON o.id = c.organisation_id
WHERE c.review_id = :review_id AND c.organisation_id BETWEEN :first_id AND :last_id
ORDER BY c.section <> '', c.section_index IS NULL, c.section_index, c.id;

-- name: list_review_comments_by_person
-- The comments that a person wrote or answered, oldest first.
SELECT c.*, o.short_name AS organisation FROM review_comments c JOIN organisations o ON o.id = c.organisation_id
WHERE c.author_id = :person_id OR c.answered_by = :person_id ORDER BY c.id;

-- name: answer_review_comment!
-- Updates no row if somebody has answered since :revision was read.
UPDATE review_comments SET conclusion = :conclusion, explanation = :explanation, answered_by = :by, revision = revision + 1
WHERE id = :id AND revision = :revision;
