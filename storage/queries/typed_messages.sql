-- name: find_typed_message^
-- Find what a person's chat message gave.
SELECT message_id, form, subject, step, given, earlier, fingerprints, record_type, record_id, given_control, earlier_control FROM typed_messages
WHERE person_id = :person_id AND message_id = :message_id;

-- name: list_later_typed_messages
-- List what a person's chat messages after this one gave, newest first.
SELECT message_id, form, subject, step, given, earlier, fingerprints, record_type, record_id, given_control, earlier_control FROM typed_messages
WHERE person_id = :person_id AND message_id > :message_id ORDER BY message_id DESC;

-- name: upsert_typed_message!
-- Record what a message, or its latest edit, gave.
INSERT INTO typed_messages (person_id, message_id, form, subject, step, given, earlier, fingerprints, record_type, record_id,
    given_control, earlier_control, changed_at)
VALUES (:person_id, :message_id, :form, :subject, :step, :given, :earlier, :fingerprints, :record_type, :record_id,
    :given_control, :earlier_control, :now)
ON CONFLICT (person_id, message_id) DO UPDATE
SET form = excluded.form, subject = excluded.subject, step = excluded.step, given = excluded.given, earlier = excluded.earlier,
    given_control = excluded.given_control, earlier_control = excluded.earlier_control,
    fingerprints = excluded.fingerprints, record_type = excluded.record_type, record_id = excluded.record_id, changed_at = excluded.changed_at;

-- name: move_typed_messages_to_record!
-- Detach a submitted draft's messages from it, and forget their words.
UPDATE typed_messages
SET form = NULL, subject = NULL, given = '{}', earlier = '{}', given_control = '{}', earlier_control = '{}',
    record_type = :record_type, record_id = :record_id
WHERE person_id = :person_id AND form = :form AND subject = :subject;

-- name: move_typed_messages_to_draft!
-- Attach a record's messages to the draft that was begun with its text.
UPDATE typed_messages SET form = :form, subject = :subject, step = :step, record_type = '', record_id = 0
WHERE person_id = :person_id AND record_type = :record_type AND record_id = :record_id;

-- name: move_typed_messages_between_drafts!
-- Attach a draft's messages to the draft that has taken over its texts.
UPDATE typed_messages SET form = :form, subject = :subject
WHERE person_id = :person_id AND form = :old_form AND subject = :old_subject;

-- name: delete_expired_typed_messages!
-- Forget the messages that can no longer be edited.
-- Full scan: hourly; the messages of a few days.
DELETE FROM typed_messages WHERE changed_at <= :before;
