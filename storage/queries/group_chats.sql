-- name: find_group_chat_by_address^
-- One chat by its Telegram id.
SELECT c.* FROM identities i JOIN group_chats c ON c.id = i.person_id
WHERE i.channel = 'telegram' AND i.address = :address;

-- name: find_group_chat^
-- One chat, whatever its status.
SELECT * FROM group_chats WHERE id = :id;

-- name: upsert_group_chat!
-- Insert a chat, or overwrite one that the bot had left.
INSERT INTO group_chats (id, title, kind, status) VALUES (:id, :title, :kind, :status)
ON CONFLICT (id) DO UPDATE SET title = excluded.title, status = excluded.status;

-- name: list_group_chats
-- By title.
-- Full scan: a cluster has a few.
SELECT * FROM group_chats ORDER BY title, id;

-- name: update_group_chat_status!
-- No row is updated if the status is unchanged.
UPDATE group_chats SET status = :status WHERE id = :id AND status <> :status;

-- name: rename_group_chat!
-- Save a chat's current title.
UPDATE group_chats SET title = :title WHERE id = :id;

-- name: update_chat_address!
-- Save the new Telegram id of a migrated group. No row is updated for a person, or if the id is taken.
UPDATE identities SET address = :address
WHERE person_id = :person_id AND channel = 'telegram'
  AND EXISTS (SELECT 1 FROM group_chats c WHERE c.id = :person_id)
  AND NOT EXISTS (SELECT 1 FROM identities other WHERE other.channel = 'telegram' AND other.address = :address);

-- name: clear_chat_message_ids!
-- Message ids become invalid when a group migrates, so its old posts can no longer be edited.
UPDATE outbox SET message_id = NULL WHERE person_id = :person_id AND message_id > 0;

-- name: delete_chat_parts!
-- The same for the files of those posts.
DELETE FROM outbox_parts WHERE outbox_id IN (SELECT id FROM outbox WHERE person_id = :person_id);
