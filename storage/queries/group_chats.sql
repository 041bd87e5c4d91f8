-- name: find_group_chat_by_address^
-- Find one chat by its Telegram id.
SELECT c.* FROM identities i JOIN group_chats c ON c.id = i.person_id
WHERE i.channel = 'telegram' AND i.address = :address;

-- name: find_group_chat^
-- Find one chat, whatever its status.
SELECT * FROM group_chats WHERE id = :id;

-- name: upsert_group_chat!
-- Insert or overwrite a chat.
INSERT INTO group_chats (id, title, body_id, topic_id, is_connected, problem)
VALUES (:id, :title, :body_id, :topic_id, :is_connected, :problem)
ON CONFLICT (id) DO UPDATE SET title = excluded.title, body_id = excluded.body_id, topic_id = excluded.topic_id,
    is_connected = excluded.is_connected, problem = excluded.problem;

-- name: list_group_chats
-- List all group chats by title.
-- Full scan: a cluster has a few.
SELECT * FROM group_chats ORDER BY title, id;

-- name: list_failed_post_subjects
-- List the records whose posts failed to reach a chat since :since, except posts that were taken back or repeated.
SELECT subject_type, subject_id FROM outbox
WHERE person_id = :person_id AND state = 'failed' AND finished_at >= :since
    AND recalled_at IS NULL AND replaces_message_id IS NULL AND subject_type IS NOT NULL
ORDER BY id;

-- name: update_chat_address!
-- Save the new Telegram id of a migrated group. No row is updated for a person, or if the id is taken.
UPDATE identities SET address = :address
WHERE person_id = :person_id AND channel = 'telegram'
  AND EXISTS (SELECT 1 FROM group_chats c WHERE c.id = :person_id)
  AND NOT EXISTS (SELECT 1 FROM identities other WHERE other.channel = 'telegram' AND other.address = :address);

-- name: clear_chat_message_ids!
-- Forget the message ids of a migrated group's posts. They are no longer valid, so the posts cannot be edited.
UPDATE outbox SET message_id = NULL WHERE person_id = :person_id AND message_id > 0;

-- name: delete_chat_parts!
-- Forget the message ids of the files that were posted in a migrated group.
DELETE FROM outbox_parts WHERE outbox_id IN (SELECT id FROM outbox WHERE person_id = :person_id);

-- name: fail_chat_edits!
-- Give up the edits for a migrated group, because in the new chat their ids would be those of other messages.
UPDATE outbox SET state = 'failed', reason = 'migrated', finished_at = :now
WHERE person_id = :person_id AND state IN ('ready', 'failed') AND replaces_message_id IS NOT NULL;

-- name: retry_chat_edits!
-- Queue a chat's failed edits again. Those without a body are skipped: a later edit has replaced them.
UPDATE outbox SET state = 'ready', reason = '', finished_at = NULL, not_before = :now
WHERE person_id = :person_id AND state = 'failed' AND reason <> 'migrated' AND replaces_message_id IS NOT NULL AND body <> '';

-- name: mark_post_lost!
-- Record that somebody deleted a post. Without a body it differs from whatever it should show, and so is sent anew.
UPDATE outbox SET message_id = NULL, body = ''
WHERE person_id = :person_id AND message_id = :message_id AND replaces_message_id IS NULL;
