-- name: has_got_announcement$
-- Whether a message of an announcement went to a person, or may have.
SELECT 1 FROM deliveries d
WHERE d.kind = 'announcement' AND d.about = :about AND d.person_id = :person_id
    AND (d.state = 'sent' OR d.maybe > 0);

-- name: count_unanswered_of$
-- How many messages of a person wait for an answer, those of a day before an erasure too.
SELECT
    (SELECT COUNT(*) FROM inquiries WHERE person_id = :person_id AND answered_at IS NULL)
    + (SELECT COUNT(*) FROM forgotten_inquiries WHERE sender = :sender AND counts_until > :now);

-- name: list_unanswered_since
-- When a person wrote what still waits for an answer, from an instant on.
SELECT asked_at FROM inquiries WHERE person_id = :person_id AND answered_at IS NULL AND asked_at >= :since;

-- name: keep_forgotten_inquiry!
-- A message of somebody unknown counts for the rest of its day.
INSERT INTO forgotten_inquiries (sender, counts_until) VALUES (:sender, :counts_until);

-- name: forget_who_asked!
-- Their day is over.
DELETE FROM forgotten_inquiries WHERE counts_until <= :now;

-- name: find_told$
-- Of which announcement a message to a person is; 0 when it told something else.
SELECT coalesce(d.campaign_id, 0) FROM deliveries d
WHERE d.person_id = :person_id AND (
    d.message_id = :message_id
    OR EXISTS (SELECT 1 FROM delivery_messages m WHERE m.delivery_id = d.id AND m.message_id = :message_id)
);

-- name: ask_organisers$
-- A new message to the organisers; its id is its number.
INSERT INTO inquiries (kind, subject_id, quoted, person_id, organisation, text, asked_at, letter, letter_subject, files)
VALUES (:kind, :subject_id, :quoted, :person_id, :organisation, :text, :asked_at, :letter, :letter_subject, :files)
RETURNING id;

-- name: speak_for!
-- Whoever serves several organisations has said for which one the message is.
UPDATE inquiries SET organisation = :organisation WHERE id = :id;

-- name: get_inquiry^
-- One message, with the person who wrote it.
SELECT i.*, p.name, p.language, p.erased_at FROM inquiries i JOIN people p ON p.id = i.person_id
WHERE i.id = :id;

-- name: list_inquiry_answers
-- Every answer to a message, the first one first.
SELECT a.*, p.name FROM inquiry_answers a JOIN people p ON p.id = a.answered_by
WHERE a.inquiry_id = :inquiry_id ORDER BY a.id;

-- name: list_unanswered_inquiries
-- What waits for an answer of any organiser, the oldest first.
SELECT i.*, p.name, p.language, p.erased_at FROM inquiries i JOIN people p ON p.id = i.person_id
WHERE i.answered_at IS NULL ORDER BY i.id LIMIT 20;

-- name: list_own_inquiries
-- What a person wrote to the organisers, the newest first.
SELECT i.*, p.name, p.language, p.erased_at FROM inquiries i JOIN people p ON p.id = i.person_id
WHERE i.person_id = :person_id ORDER BY i.id DESC LIMIT :many OFFSET :skipped;

-- name: settle_inquiry!
-- The first answer has come; touches no row when it had come before.
UPDATE inquiries SET answered_at = :at WHERE id = :id AND answered_at IS NULL;

-- name: answer_inquiry$
-- Keep an answer.
INSERT INTO inquiry_answers (inquiry_id, answered_by, text, answered_at)
VALUES (:inquiry_id, :answered_by, :text, :at)
RETURNING id;

-- name: list_inquiries_of
-- What a person wrote, and what was answered, for the file of what is kept about them.
SELECT i.text, i.asked_at, a.text AS answer
FROM inquiries i LEFT JOIN inquiry_answers a ON a.inquiry_id = i.id
WHERE i.person_id = :person_id ORDER BY i.id, a.id;

-- name: list_answers_by
-- What an organiser answered, for the file of what is kept about them.
SELECT i.text, i.asked_at, a.text AS answer
FROM inquiry_answers a JOIN inquiries i ON i.id = a.inquiry_id
WHERE a.answered_by = :person_id ORDER BY a.id;

-- name: erase_inquiries_of!
-- What a person wrote goes, and waits for nobody; that a message was written stays.
UPDATE inquiries SET text = '', quoted = '', letter = '', letter_subject = '', files = '', answered_at = COALESCE(answered_at, :at) WHERE person_id = :person_id;

-- name: erase_answers_to!
-- What was answered to a person goes with the messages.
UPDATE inquiry_answers SET text = ''
WHERE inquiry_id IN (SELECT i.id FROM inquiries i WHERE i.person_id = :person_id);

-- name: find_fresh_unaddressed^
-- What a person has written to nobody since an instant, unless it became something.
SELECT id, text, messages, speakers, written_at, inquiry_id, announcement_id FROM unaddressed
WHERE id = (SELECT max(u.id) FROM unaddressed u WHERE u.person_id = :person_id AND u.written_at >= :since)
    AND inquiry_id IS NULL AND announcement_id IS NULL;

-- name: keep_unaddressed^
-- What a person wrote that answered no question.
INSERT INTO unaddressed (person_id, text, messages, written_at) VALUES (:person_id, :text, :messages, :now)
RETURNING id, text, messages, speakers, written_at, inquiry_id, announcement_id;

-- name: rewrite_unaddressed^
-- One more message has come, or one was changed.
UPDATE unaddressed SET text = :text, messages = :messages, written_at = :now WHERE id = :id
RETURNING id, text, messages, speakers, written_at, inquiry_id, announcement_id;

-- name: name_speakers!
-- Who wrote the messages that were forwarded.
UPDATE unaddressed SET speakers = :speakers WHERE id = :id;

-- name: get_unaddressed^
-- What a person wrote to nobody in particular.
SELECT id, text, messages, speakers, written_at, inquiry_id, announcement_id FROM unaddressed
WHERE id = :id AND person_id = :person_id;

-- name: list_loose
-- What a person wrote to nobody and has not passed on.
SELECT id, text, messages, speakers, written_at, inquiry_id, announcement_id FROM unaddressed
WHERE person_id = :person_id AND inquiry_id IS NULL AND announcement_id IS NULL ORDER BY id;

-- name: settle_unaddressed!
-- It has become something else: the words are kept there.
UPDATE unaddressed SET text = '', messages = '{}', speakers = '{}', inquiry_id = :inquiry_id, announcement_id = :announcement_id
WHERE id = :id;

-- name: list_unaddressed
-- What a person wrote that is not passed on, for the file of what is kept about them.
SELECT text, written_at AS asked_at, '' AS answer FROM unaddressed
WHERE person_id = :person_id AND inquiry_id IS NULL AND announcement_id IS NULL ORDER BY id;

-- name: erase_unaddressed_of!
-- What a person wrote goes.
DELETE FROM unaddressed WHERE person_id = :person_id;

-- name: drop_unaddressed!
-- Its words stand elsewhere now.
DELETE FROM unaddressed WHERE id = :id;

-- name: forget_unaddressed!
-- Forget what nobody wanted to pass on, and that the rest was passed on.
DELETE FROM unaddressed WHERE written_at <= :before;
