-- name: hold_due_deliveries!
-- Move due and in-flight messages to priority 2 (held), saving their priority in held_priority.
-- Full scan: once after a restore; partial index of pending rows.
UPDATE outbox SET held_priority = priority, priority = 2
WHERE state IN ('ready', 'sending') AND priority <> 2 AND due_at <= :now;

-- name: upsert_restore_time!
-- Store one of three times. 'backup' is the time of the backup. 'pending restore' and 'restore' are both the time of
-- the restore; the first is deleted once an organiser has decided.
INSERT INTO restore_times (name, at) VALUES (:name, :at)
ON CONFLICT (name) DO UPDATE SET at = excluded.at;

-- name: find_pending_restore_time$
-- Return when the backup was restored; no row once an organiser has decided on the held messages.
SELECT at FROM restore_times WHERE name = 'pending restore';

-- name: find_last_restore_time$
-- Return when a backup was last restored; no row if none ever was.
SELECT at FROM restore_times WHERE name = 'restore';

-- name: get_restored_backup_time$
-- Return when the most recently restored backup was made.
SELECT at FROM restore_times WHERE name = 'backup';

-- name: is_in_lost_period$
-- Return whether :at lies between the backup and its restore.
SELECT 1 FROM restore_times AS made CROSS JOIN restore_times AS restored
WHERE made.name = 'backup' AND made.at < :at
  AND restored.name = 'restore' AND restored.at >= :at;

-- name: get_last_delivery_id$
-- Return the id of the newest outbox message, or NULL if the outbox is empty.
SELECT max(id) FROM outbox;

-- name: hold_deliveries_after!
-- Hold the messages queued after delivery :id.
UPDATE outbox SET held_priority = priority, priority = 2 WHERE id > :id AND state = 'ready' AND priority <> 2;

-- name: count_held_deliveries
-- Count the held messages by the type of record that they are about.
SELECT subject_type, count(*) AS total FROM outbox
WHERE held_priority IS NOT NULL AND priority = 2 AND state = 'ready'
GROUP BY subject_type ORDER BY min(id);

-- name: release_held_deliveries!
-- Release the held messages, marked as possible duplicates: they may have been sent after the backup was made.
UPDATE outbox SET priority = held_priority, held_priority = NULL, uncertain_attempts = uncertain_attempts + 1
WHERE held_priority IS NOT NULL AND priority = 2 AND state = 'ready';

-- name: cancel_held_deliveries!
-- Cancel all messages held after a restore.
UPDATE outbox SET state = 'cancelled', reason = 'restored', finished_at = :now
WHERE held_priority IS NOT NULL AND priority = 2 AND state = 'ready';

-- name: delete_pending_restore!
-- Record that no decision on held messages is pending.
DELETE FROM restore_times WHERE name = 'pending restore';
