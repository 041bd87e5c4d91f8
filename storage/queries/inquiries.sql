-- name: count_unanswered_inquiries$
-- Includes recent inquiries from the same address hash whose author was erased.
SELECT
    (SELECT COUNT(*) FROM inquiries WHERE person_id = :person_id AND answered_at IS NULL AND is_unverified = :is_unverified)
    + (SELECT COUNT(*) FROM rate_limit_events WHERE kind = 'inquiry' AND address_hash = :sender AND expires_at > :now);

-- name: list_unanswered_inquiry_times
-- When a person's open inquiries were sent, from :since on.
SELECT asked_at FROM inquiries WHERE person_id = :person_id AND answered_at IS NULL AND asked_at >= :since AND is_unverified = 0;

-- name: insert_inquiry$
-- The id is also the number shown to users.
INSERT INTO inquiries (kind, subject_id, quoted, person_id, organisation, text, asked_at, letter, letter_subject, files, full_text_file, is_unverified)
VALUES (:kind, :subject_id, :quoted, :person_id, :organisation, :text, :asked_at, :letter, :letter_subject, :files, :full_text_file, :is_unverified)
RETURNING id;

-- name: is_email_inquiry$
-- Whether a person's email became an inquiry.
SELECT EXISTS (SELECT 1 FROM inquiries WHERE person_id = :person_id AND letter = :letter);

-- name: is_inquiry_file_unsaved$
-- An email's files are saved only after it has been accepted as an inquiry.
SELECT 1 FROM inquiries i
WHERE i.person_id = :person_id AND (i.full_text_file = :reference OR i.files LIKE '%' || :reference || '%')
    AND NOT EXISTS (SELECT 1 FROM files f WHERE f.reference = :reference);

-- name: update_inquiry_organisation!
-- For authors who represent several organisations.
UPDATE inquiries SET organisation = :organisation WHERE id = :id;

-- name: transfer_inquiries!
-- From a listed contact to the account with which they joined.
UPDATE inquiries SET person_id = :successor_id WHERE person_id = :person_id;

-- name: transfer_inquiry_files!
-- A listed contact owns no other files.
UPDATE files SET owner_id = :successor_id WHERE owner_id = :person_id;

-- name: get_inquiry^
-- Includes the author.
SELECT i.*, p.name, p.language, p.erased_at FROM inquiries i JOIN people p ON p.id = i.person_id
WHERE i.id = :id;

-- name: list_inquiry_answers
-- Oldest first, with the name of who answered.
SELECT a.*, p.name FROM inquiry_answers a JOIN people p ON p.id = a.answered_by
WHERE a.inquiry_id = :inquiry_id ORDER BY a.id;

-- name: list_unanswered_inquiries
-- Oldest first.
SELECT i.*, p.name, p.language, p.erased_at FROM inquiries i JOIN people p ON p.id = i.person_id
WHERE i.answered_at IS NULL ORDER BY i.id LIMIT 20;

-- name: list_inquiry_ids
-- Those that a person sent, newest first.
SELECT id FROM inquiries WHERE person_id = :person_id ORDER BY id DESC;

-- name: close_inquiry!
-- Changes no row if it was already answered or marked as read.
UPDATE inquiries SET answered_at = :at WHERE id = :id AND answered_at IS NULL;

-- name: insert_inquiry_answer$
-- An inquiry can have several answers.
INSERT INTO inquiry_answers (inquiry_id, answered_by, text, answered_at)
VALUES (:inquiry_id, :answered_by, :text, :at)
RETURNING id;

-- name: erase_answers_to_person!
-- Clear the answers to a person's inquiries.
UPDATE inquiry_answers SET text = ''
WHERE inquiry_id IN (SELECT i.id FROM inquiries i WHERE i.person_id = :person_id);

-- name: find_recent_unused_free_message^
-- A person's latest free message since :since, unless it has been used.
SELECT id, text, messages, written_at, inquiry_id FROM unaddressed
WHERE id = (SELECT max(u.id) FROM unaddressed u WHERE u.person_id = :person_id AND u.written_at >= :since)
    AND inquiry_id IS NULL;

-- name: insert_free_message^
-- :messages is a JSON object of HTML by chat message id.
INSERT INTO unaddressed (person_id, text, messages, written_at) VALUES (:person_id, :text, :messages, :now)
RETURNING id, text, messages, written_at, inquiry_id;

-- name: update_free_message^
-- Run when a part is added, edited or removed.
UPDATE unaddressed SET text = :text, messages = :messages, written_at = :now WHERE id = :id
RETURNING id, text, messages, written_at, inquiry_id;

-- name: find_free_message_owner$
-- Who wrote a free message.
SELECT person_id FROM unaddressed WHERE id = :id;

-- name: get_free_message^
-- A free message by id.
SELECT id, text, messages, written_at, inquiry_id FROM unaddressed
WHERE id = :id;

-- name: list_unused_free_messages
-- Those of a person that did not become an inquiry.
SELECT id, text, messages, written_at, inquiry_id FROM unaddressed
WHERE person_id = :person_id AND inquiry_id IS NULL ORDER BY id;

-- name: mark_free_message_used!
-- Clears the text, which is now stored in the inquiry.
UPDATE unaddressed SET text = '', messages = '{}', speakers = '{}', inquiry_id = :inquiry_id
WHERE id = :id;

-- name: delete_free_message!
-- Run after its text has been saved elsewhere.
DELETE FROM unaddressed WHERE id = :id;

-- name: delete_expired_free_messages!
-- Both used and unused ones.
DELETE FROM unaddressed WHERE written_at <= :before;
