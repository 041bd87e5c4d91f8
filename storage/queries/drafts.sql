-- name: find_open_draft^
-- The draft that currently receives the person's messages.
SELECT form, subject, step, answers, version, messages, initial_answers, changed_at FROM drafts WHERE person_id = :person_id AND is_open = 1;

-- name: list_waiting_drafts
-- The open draft, then the interrupted ones in the order in which they will be reopened.
SELECT form, subject, step, answers, version, messages, initial_answers, changed_at FROM drafts
WHERE person_id = :person_id AND (is_open = 1 OR interruption_order > 0) ORDER BY is_open DESC, interruption_order DESC;

-- name: find_draft^
-- A draft in any state: open, interrupted or left.
SELECT form, subject, step, answers, version, messages, initial_answers, changed_at FROM drafts
WHERE person_id = :person_id AND form = :form AND subject = :subject;

-- name: find_draft_by_version^
-- The draft with the version that a button carries; no row if it has changed since.
SELECT form, subject, step, answers, version, messages, initial_answers, changed_at FROM drafts
WHERE person_id = :person_id AND version = :version;

-- name: upsert_open_draft!
-- Run interrupt_open_draft first: a person can have only one open draft.
INSERT INTO drafts (person_id, form, subject, step, answers, version, messages, initial_answers, is_open, changed_at)
VALUES (:person_id, :form, :subject, :step, :answers, :version, :messages, :initial_answers, 1, :changed_at)
ON CONFLICT (person_id, form, subject) DO UPDATE
SET step = excluded.step, answers = excluded.answers, version = excluded.version, messages = excluded.messages,
    initial_answers = excluded.initial_answers, is_open = 1, interruption_order = 0, changed_at = excluded.changed_at;

-- name: interrupt_open_draft!
-- Push the open draft onto the stack of interrupted ones, unless it is the given draft.
UPDATE drafts
SET is_open = 0, interruption_order = (SELECT max(d.interruption_order) + 1 FROM drafts AS d WHERE d.person_id = :person_id)
WHERE person_id = :person_id AND is_open = 1 AND NOT (form = :form AND subject = :subject);

-- name: reopen_interrupted_draft!
-- Reopen the most recently interrupted draft, unless one is open.
UPDATE drafts SET is_open = 1, interruption_order = 0
WHERE person_id = :person_id
  AND interruption_order > 0
  AND interruption_order = (SELECT max(d.interruption_order) FROM drafts AS d WHERE d.person_id = :person_id)
  AND NOT EXISTS (SELECT 1 FROM drafts AS d WHERE d.person_id = :person_id AND d.is_open = 1);

-- name: leave_draft!
-- Close a draft and keep its answers.
UPDATE drafts SET is_open = 0, interruption_order = 0
WHERE person_id = :person_id AND form = :form AND subject = :subject;

-- name: leave_all_drafts!
-- Close the person's open and interrupted drafts and keep their answers.
UPDATE drafts SET is_open = 0, interruption_order = 0 WHERE person_id = :person_id AND (is_open = 1 OR interruption_order > 0);

-- name: delete_unchanged_drafts!
-- Delete closed drafts that still have only their initial answers.
-- Full scan: hourly; a few drafts for each person.
DELETE FROM drafts WHERE changed_at <= :before AND is_open = 0 AND interruption_order = 0 AND answers = initial_answers;

-- name: delete_form_draft!
-- Delete a draft in any state.
DELETE FROM drafts WHERE person_id = :person_id AND form = :form AND subject = :subject;

-- name: list_drafts_for_person
-- The open draft, then the most recently changed first.
SELECT form, subject, step, answers, version, messages, initial_answers, changed_at FROM drafts WHERE person_id = :person_id
ORDER BY is_open DESC, changed_at DESC, form, subject;

-- name: upsert_form_message!
-- Record that a user's message went into a submitted form.
INSERT INTO form_messages (person_id, message_id, form, subject, submitted_at)
VALUES (:person_id, :message_id, :form, :subject, :at)
ON CONFLICT (person_id, message_id) DO UPDATE
SET form = excluded.form, subject = excluded.subject, submitted_at = excluded.submitted_at;

-- name: find_form_message^
-- The form submission that a message went into.
SELECT form, subject, submitted_at FROM form_messages WHERE person_id = :person_id AND message_id = :message_id;

-- name: delete_form_messages_for_submission!
-- Delete the message records of one form submission.
DELETE FROM form_messages
WHERE person_id = :person_id AND form = :form AND subject = :subject AND submitted_at = :submitted_at;

-- name: delete_expired_form_messages!
-- Delete the records of messages that can no longer be edited in Telegram.
DELETE FROM form_messages WHERE submitted_at <= :before;

-- name: find_text_target$
-- The encoded callback that receives the person's next chat text.
SELECT COALESCE((SELECT callback_data FROM text_targets WHERE person_id = :person_id), '');

-- name: upsert_text_target!
-- The person was shown a screen that takes text.
INSERT INTO text_targets (person_id, callback_data) VALUES (:person_id, :callback_data)
ON CONFLICT (person_id) DO UPDATE SET callback_data = excluded.callback_data;

-- name: delete_text_target!
-- The person was shown a screen that takes no text, or is being erased.
DELETE FROM text_targets WHERE person_id = :person_id;
