-- name: hold_due_deliveries!
-- Move due and in-flight messages to lane 2 (held), saving their lane in held_lane.
UPDATE deliveries SET held_lane = lane, lane = 2
WHERE state IN ('ready', 'sending') AND lane <> 2 AND due_at <= :now;

-- name: upsert_restore_time!
-- 'restored from' is the time of the backup. 'restored at' and 'restored until' are both the time of the
-- restore; the first is deleted once an organiser has decided.
INSERT INTO counters (name, value) VALUES (:name, :at)
ON CONFLICT (name) DO UPDATE SET value = excluded.value;

-- name: find_pending_restore_time$
-- Returns no row once an organiser has decided on the held messages.
SELECT value FROM counters WHERE name = 'restored at';

-- name: get_restored_backup_time$
-- When the most recently restored backup was made.
SELECT value FROM counters WHERE name = 'restored from';

-- name: is_in_lost_period$
-- Whether :at lies between the backup and its restore.
SELECT 1 FROM counters AS made CROSS JOIN counters AS restored
WHERE made.name = 'restored from' AND made.value < :at
  AND restored.name = 'restored until' AND restored.value >= :at;

-- name: get_last_delivery_id$
-- NULL if the outbox is empty.
SELECT max(id) FROM deliveries;

-- name: hold_deliveries_after!
-- Hold the messages queued after delivery :id.
UPDATE deliveries SET held_lane = lane, lane = 2 WHERE id > :id AND state = 'ready' AND lane <> 2;

-- name: list_held_delivery_groups
-- Held messages by kind and key, largest group first.
SELECT kind, about, count(*) AS recipient_count FROM deliveries
WHERE held_lane IS NOT NULL AND lane = 2 AND state = 'ready'
GROUP BY kind, about ORDER BY count(*) DESC, min(id);

-- name: release_held_deliveries!
-- Marks them as possible duplicates: they may have been sent after the backup was made.
UPDATE deliveries SET lane = held_lane, held_lane = NULL, maybe = maybe + 1
WHERE held_lane IS NOT NULL AND lane = 2 AND state = 'ready';

-- name: cancel_held_deliveries!
-- Cancel all messages held after a restore.
UPDATE deliveries SET state = 'cancelled', why = 'restored', settled_at = :now
WHERE held_lane IS NOT NULL AND lane = 2 AND state = 'ready';

-- name: delete_pending_restore!
-- Record that no decision on held messages is pending.
DELETE FROM counters WHERE name = 'restored at';
