-- name: insert_inbox_item$
-- Insert an inbox item and return its id; update_inbox_item stores the rest.
INSERT INTO inbox_items (person_id, organisation, state, written_at, changed_at, subject_type, subject_id)
VALUES (:person_id, :organisation, :state, :written_at, :changed_at, :subject_type, :subject_id)
RETURNING id;

-- name: update_inbox_item!
-- Overwrite everything in an inbox item but its sender.
UPDATE inbox_items
SET state = :state, html = :html, files = :files, message_count = :message_count, written_at = :written_at,
    changed_at = :changed_at, quoted = :quoted, email_ids = :email_ids, email_subject = :email_subject,
    is_unverified = :is_unverified, filings = :filings,
    subject_type = :subject_type, subject_id = :subject_id
WHERE id = :id;

-- name: find_inbox_item^
-- Find an inbox item, with its sender's name.
SELECT i.*, p.name FROM inbox_items i JOIN people p ON p.id = i.person_id WHERE i.id = :id;

-- name: find_latest_inbox_item^
-- Find the inbox item that a person last added to or sent.
SELECT i.*, p.name FROM inbox_items i JOIN people p ON p.id = i.person_id
WHERE i.person_id = :person_id ORDER BY i.changed_at DESC, i.id DESC LIMIT 1;

-- name: list_open_inbox_items
-- List the open inbox items, oldest first.
SELECT i.*, p.name FROM inbox_items i JOIN people p ON p.id = i.person_id WHERE i.state = 'open' ORDER BY i.id;

-- name: find_oldest_open_inbox_item^
-- Find the open inbox item that has waited longest, which the organisers' task quotes.
SELECT i.*, p.name FROM inbox_items i JOIN people p ON p.id = i.person_id WHERE i.state = 'open' ORDER BY i.id LIMIT 1;

-- name: list_closed_inbox_items
-- List the latest closed inbox items, newest first.
SELECT i.*, p.name FROM inbox_items i JOIN people p ON p.id = i.person_id
WHERE i.state = 'closed' ORDER BY i.id DESC LIMIT :limit;

-- name: count_open_inbox_items$
-- Count the open inbox items, for the organisers' list of tasks.
SELECT COUNT(*) FROM inbox_items WHERE state = 'open';

-- name: list_inbox_email_ids
-- List the Message-IDs of a person's emails.
SELECT email_ids FROM inbox_items WHERE person_id = :person_id AND email_ids <> '' ORDER BY id;

-- name: is_inbox_file_unsaved$
-- Return a row if an item or an answer refers to a file that is not saved yet. An email's files are saved only after
-- the inbox has taken it.
-- Full scan: once for each attachment of an email.
SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM files WHERE reference = :reference) AND (
    EXISTS (SELECT 1 FROM inbox_items WHERE files LIKE '%' || :reference || '%')
    OR EXISTS (SELECT 1 FROM inbox_answers WHERE files LIKE '%' || :reference || '%')
);

-- name: list_expired_inbox_items
-- List the items that were held, never sent, and last changed by :before.
SELECT id, files FROM inbox_items WHERE state = 'held' AND changed_at <= :before ORDER BY id;

-- name: delete_inbox_item!
-- Delete an inbox item. Its answers are deleted with it.
DELETE FROM inbox_items WHERE id = :id;

-- name: insert_inbox_answer$
-- Insert an answer to an inbox item and return its id.
INSERT INTO inbox_answers (item_id, author_id, html, files, sent_at)
VALUES (:item_id, :author_id, :html, :files, :sent_at) RETURNING id;

-- name: update_inbox_answer!
-- Correct an answer's text and files, and name the editor as its author.
UPDATE inbox_answers SET author_id = :author_id, html = :html, files = :files WHERE id = :id;

-- name: delete_inbox_answer!
-- Delete an answer to an inbox item.
DELETE FROM inbox_answers WHERE id = :id;

-- name: find_inbox_answer^
-- Find an answer, with its recipient and its author's name.
SELECT a.*, i.person_id AS recipient_id, p.name AS author_name
FROM inbox_answers a JOIN inbox_items i ON i.id = a.item_id JOIN people p ON p.id = a.author_id
WHERE a.id = :id;

-- name: list_inbox_answers
-- List the answers to an inbox item, oldest first.
SELECT a.*, i.person_id AS recipient_id, p.name AS author_name
FROM inbox_answers a JOIN inbox_items i ON i.id = a.item_id JOIN people p ON p.id = a.author_id
WHERE a.item_id = :item_id ORDER BY a.id;

-- name: erase_history_of_inbox_items!
-- Erase from the history the old and new values of a person's items and of the answers to them.
UPDATE changes SET old_value = NULL, new_value = NULL, is_erased = 1
WHERE (subject_type = 'inbox_item' AND subject_id IN (SELECT id FROM inbox_items WHERE person_id = :id))
    OR (subject_type = 'inbox_answer' AND subject_id IN (
        SELECT a.id FROM inbox_items i JOIN inbox_answers a ON a.item_id = i.id WHERE i.person_id = :id
    ));

-- name: list_inbox_files_of_person
-- List the files of a person's inbox items and of the answers to them, which are deleted when the person is erased.
SELECT files FROM inbox_items WHERE person_id = :id
UNION SELECT a.files FROM inbox_items i JOIN inbox_answers a ON a.item_id = i.id WHERE i.person_id = :id
ORDER BY 1;
