-- name: insert_handled_update!
-- Record an update as handled. No row is affected if it already was.
INSERT INTO handled_updates (bot_id, update_id, handled_at, error_code) VALUES (:bot_id, :update_id, :handled_at, :error_code)
ON CONFLICT (bot_id, update_id) DO NOTHING;

-- name: delete_old_updates!
-- Delete updates that are too old to be redelivered.
DELETE FROM handled_updates WHERE handled_at < :before;

-- name: upsert_pending_reply!
-- Record that a chat waits for a reply. A chat is answered in order, so only its latest update is needed.
INSERT INTO pending_replies (chat_id, update_id, language) VALUES (:chat_id, :update_id, :language)
ON CONFLICT (chat_id) DO UPDATE SET update_id = excluded.update_id, language = excluded.language;

-- name: delete_pending_replies!
-- Delete the rows of the updates that have been answered. :answered is a JSON array of {chat_id, update_id}. A chat
-- that now waits for a later reply keeps its row.
DELETE FROM pending_replies WHERE (chat_id, update_id) IN (
    SELECT CAST(value ->> 'chat_id' AS BIGINT), CAST(value ->> 'update_id' AS BIGINT) FROM json_each(:answered)
);

-- name: list_pending_replies
-- List all chats that wait for a reply, oldest update first.
-- Full scan: read once at start-up, normally empty.
SELECT chat_id, update_id, language FROM pending_replies ORDER BY update_id;
