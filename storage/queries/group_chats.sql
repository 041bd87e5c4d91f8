-- name: find_chat^
-- One chat by its Telegram id.
SELECT c.* FROM identities i JOIN chats c ON c.person_id = i.person_id
WHERE i.channel = 'telegram' AND i.address = :address;

-- name: get_chat^
-- One chat with the name of the person who added the bot.
SELECT c.*, b.name AS added_by_name FROM chats c LEFT JOIN people b ON b.id = c.brought_by
WHERE c.person_id = :person_id;

-- name: upsert_offered_chat!
-- Insert or reset a chat as awaiting an organiser's decision.
INSERT INTO chats (person_id, title, kind, status, brought_by, changed_at)
VALUES (:person_id, :title, :kind, 'offered', :actor_id, :at)
ON CONFLICT (person_id) DO UPDATE
SET title = excluded.title, status = excluded.status, brought_by = excluded.brought_by, changed_at = excluded.changed_at;

-- name: list_offered_chats
-- Chats awaiting a decision, newest first.
SELECT * FROM chats WHERE status = 'offered' ORDER BY changed_at DESC, person_id DESC LIMIT 50;

-- name: update_chat_status!
-- No row is updated if the status is unchanged.
UPDATE chats SET status = :status, changed_at = :at
WHERE person_id = :person_id AND status <> :status;

-- name: rename_chat!
-- Save a chat's current title.
UPDATE chats SET title = :title WHERE person_id = :person_id;

-- name: update_chat_address!
-- Save the new Telegram id of a migrated group. No row is updated for a person, or if the id is taken.
UPDATE identities SET address = :address
WHERE person_id = :person_id AND channel = 'telegram'
  AND EXISTS (SELECT 1 FROM chats c WHERE c.person_id = :person_id)
  AND NOT EXISTS (SELECT 1 FROM identities other WHERE other.channel = 'telegram' AND other.address = :address);

-- name: clear_chat_message_ids!
-- Message ids become invalid when a group migrates, so its old posts can no longer be edited.
UPDATE outbox SET message_id = NULL WHERE person_id = :person_id AND message_id > 0;

-- name: list_linked_chats
-- Chats approved for announcements, by title.
SELECT * FROM chats WHERE status = 'linked' ORDER BY title, person_id LIMIT 50;

-- name: list_announcement_chats
-- The chats selected for an announcement, with the delivery state in each.
SELECT c.*, d.state FROM announcement_chats a
JOIN chats c ON c.person_id = a.person_id
LEFT JOIN outbox d ON d.kind = 'announcement' AND d.key = :key AND d.person_id = a.person_id
WHERE a.announcement_id = :announcement_id
ORDER BY c.title, c.person_id;

-- name: insert_announcement_chat!
-- Select a linked chat for an unsent announcement, unless it is already selected.
INSERT INTO announcement_chats (announcement_id, person_id)
SELECT n.id, c.person_id FROM announcements n JOIN chats c ON c.person_id = :person_id
WHERE n.id = :announcement_id AND n.state IN ('composed', 'planned') AND c.status = 'linked'
ON CONFLICT DO NOTHING;

-- name: delete_announcement_chat!
-- Deselect a chat for an unsent announcement.
DELETE FROM announcement_chats
WHERE announcement_id = :announcement_id AND person_id = :person_id
    AND EXISTS (SELECT 1 FROM announcements n WHERE n.id = :announcement_id AND n.state IN ('composed', 'planned'));

-- name: enqueue_chat_posts!
-- Queue one message for each selected chat that is still linked.
INSERT INTO outbox (person_id, campaign_id, priority, kind, key, body, state, created_at, due_at, not_before)
SELECT a.person_id, a.announcement_id, 1, 'announcement', :key, :body, 'ready', :now, :opens_at, :opens_at
FROM announcement_chats a
JOIN chats c ON c.person_id = a.person_id AND c.status = 'linked'
WHERE a.announcement_id = :announcement_id
ORDER BY a.person_id
ON CONFLICT (kind, key, person_id) DO NOTHING;
