-- name: insert_ballot_comment$
-- Add a comment, and return its id.
INSERT INTO ballot_comments (ballot_id, author_id, organisation_names, text, written_at)
VALUES (:ballot_id, :author_id, :organisation_names, :text, :now) RETURNING id;

-- name: update_ballot_comment_text!
-- Replace a comment's words, and mark it as edited.
UPDATE ballot_comments SET text = :text, edited_at = :now WHERE id = :id;

-- name: erase_ballot_comment_text!
-- Erase a comment's words. Its row stays as a mark.
UPDATE ballot_comments SET text = NULL WHERE id = :id;

-- name: delete_ballot_comment!
-- Delete a comment. Its id is never used again.
DELETE FROM ballot_comments WHERE id = :id;

-- name: find_ballot_comment^
-- Return a comment with its author's present name.
SELECT c.*, p.name AS author_name FROM ballot_comments c JOIN people p ON p.id = c.author_id WHERE c.id = :id;

-- name: list_ballot_comments
-- List a ballot's comments with their authors' present names, oldest first.
SELECT c.*, p.name AS author_name FROM ballot_comments c JOIN people p ON p.id = c.author_id
WHERE c.ballot_id = :ballot_id ORDER BY c.id;

-- name: count_ballot_comments
-- Count the comments that have not been removed, for each of a meeting's ballots that has any comment or mark.
SELECT c.ballot_id, COUNT(c.text) AS comment_count FROM ballots b JOIN ballot_comments c ON c.ballot_id = b.id
WHERE b.meeting_id = :meeting_id GROUP BY c.ballot_id ORDER BY c.ballot_id;

-- name: summarise_ballot_thread^
-- Return whether a ballot is remote, and count its comments with and without the marks of removed ones.
SELECT m.is_remote, COUNT(c.id) AS entry_count, COUNT(c.text) AS comment_count
FROM ballots b JOIN meetings m ON m.id = b.meeting_id LEFT JOIN ballot_comments c ON c.ballot_id = b.id
WHERE b.id = :id GROUP BY m.is_remote;
