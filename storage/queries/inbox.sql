-- name: insert_inbox_item$
-- Returns the id; update_inbox_item stores the rest.
INSERT INTO inbox_items (person_id, organisation, state, written_at, changed_at, subject_type, subject_id)
VALUES (:person_id, :organisation, :state, :written_at, :changed_at, :subject_type, :subject_id)
RETURNING id;

-- name: update_inbox_item!
-- Overwrite all but the sender.
UPDATE inbox_items
SET state = :state, html = :html, files = :files, message_count = :message_count, written_at = :written_at,
    changed_at = :changed_at, quoted = :quoted, email_ids = :email_ids, email_subject = :email_subject,
    is_unverified = :is_unverified, filings = :filings,
    subject_type = :subject_type, subject_id = :subject_id
WHERE id = :id;

-- name: find_inbox_item^
-- With its sender's name.
SELECT i.*, p.name FROM inbox_items i JOIN people p ON p.id = i.person_id WHERE i.id = :id;

-- name: find_latest_inbox_item^
-- The one that a person last added to or sent.
SELECT i.*, p.name FROM inbox_items i JOIN people p ON p.id = i.person_id
WHERE i.person_id = :person_id ORDER BY i.changed_at DESC, i.id DESC LIMIT 1;

-- name: list_open_inbox_items
-- Oldest first.
SELECT i.*, p.name FROM inbox_items i JOIN people p ON p.id = i.person_id WHERE i.state = 'open' ORDER BY i.id;

-- name: list_closed_inbox_items
-- Newest first.
SELECT i.*, p.name FROM inbox_items i JOIN people p ON p.id = i.person_id
WHERE i.state = 'closed' ORDER BY i.id DESC LIMIT :limit;

-- name: count_open_inbox_items$
-- For the task of staff.
SELECT COUNT(*) FROM inbox_items WHERE state = 'open';

-- name: list_inbox_email_ids
-- The Message-IDs of a person's emails.
SELECT email_ids FROM inbox_items WHERE person_id = :person_id AND email_ids <> '' ORDER BY id;

-- name: is_inbox_file_unsaved$
-- An email's files are saved only after the inbox has taken it.
-- Full scan: once for each attachment of an email.
SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM files WHERE reference = :reference) AND (
    EXISTS (SELECT 1 FROM inbox_items WHERE files LIKE '%' || :reference || '%')
    OR EXISTS (SELECT 1 FROM inbox_answers WHERE files LIKE '%' || :reference || '%')
);

-- name: list_expired_inbox_items
-- Those that were held and never sent.
SELECT id, files FROM inbox_items WHERE state = 'held' AND changed_at <= :before ORDER BY id;

-- name: delete_inbox_item!
-- Its answers go with it.
DELETE FROM inbox_items WHERE id = :id;

-- name: insert_inbox_answer$
-- Returns the id.
INSERT INTO inbox_answers (item_id, author_id, html, files, sent_at)
VALUES (:item_id, :author_id, :html, :files, :sent_at) RETURNING id;

-- name: update_inbox_answer!
-- A correction.
UPDATE inbox_answers SET html = :html, files = :files WHERE id = :id;

-- name: delete_inbox_answer!
-- The id is never used again.
DELETE FROM inbox_answers WHERE id = :id;

-- name: find_inbox_answer^
-- With its recipient, and its author's name.
SELECT a.*, i.person_id AS recipient_id, p.name AS author_name
FROM inbox_answers a JOIN inbox_items i ON i.id = a.item_id JOIN people p ON p.id = a.author_id
WHERE a.id = :id;

-- name: find_latest_inbox_answer_id$
-- The last one that a person wrote or received.
SELECT max(id) FROM inbox_answers
WHERE author_id = :person_id OR item_id IN (SELECT id FROM inbox_items WHERE person_id = :person_id);

-- name: list_inbox_answers
-- Oldest first.
SELECT a.*, i.person_id AS recipient_id, p.name AS author_name
FROM inbox_answers a JOIN inbox_items i ON i.id = a.item_id JOIN people p ON p.id = a.author_id
WHERE a.item_id = :item_id ORDER BY a.id;

-- name: erase_history_of_inbox_items!
-- The old and new values of a person's items and of the answers to them.
UPDATE changes SET old_value = NULL, new_value = NULL, is_erased = 1
WHERE (subject_type = 'inbox_item' AND subject_id IN (SELECT id FROM inbox_items WHERE person_id = :id))
    OR (subject_type = 'inbox_answer' AND subject_id IN (
        SELECT a.id FROM inbox_items i JOIN inbox_answers a ON a.item_id = i.id WHERE i.person_id = :id
    ));

-- name: list_inbox_files_of_person
-- Those of their items and of the answers, which go when the person is erased.
SELECT files FROM inbox_items WHERE person_id = :id
UNION SELECT a.files FROM inbox_items i JOIN inbox_answers a ON a.item_id = i.id WHERE i.person_id = :id
ORDER BY 1;
