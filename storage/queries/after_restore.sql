-- name: hold_everything_due!
-- Move due and in-flight messages to lane 2 (held), saving their lane in held_lane.
UPDATE deliveries SET held_lane = lane, lane = 2
WHERE state IN ('ready', 'sending') AND lane <> 2 AND due_at <= :now;

-- name: note_restoration!
-- 'restored from' is the time of the backup. 'restored at' and 'restored until' are both the time of the
-- restore; the first is deleted once an organiser has decided.
INSERT INTO counters (name, value) VALUES (:name, :moment)
ON CONFLICT (name) DO UPDATE SET value = excluded.value;

-- name: when_restored$
-- Returns no row once an organiser has decided on the held messages.
SELECT value FROM counters WHERE name = 'restored at';

-- name: when_copied$
-- When the most recently restored backup was made.
SELECT value FROM counters WHERE name = 'restored from';

-- name: is_lost$
-- Whether :moment lies between the backup and its restore.
SELECT 1 FROM counters AS made CROSS JOIN counters AS restored
WHERE made.name = 'restored from' AND made.value < :moment
  AND restored.name = 'restored until' AND restored.value >= :moment;

-- name: last_delivery$
-- NULL if the outbox is empty.
SELECT max(id) FROM deliveries;

-- name: hold_newer!
-- Hold the messages queued after delivery :id.
UPDATE deliveries SET held_lane = lane, lane = 2 WHERE id > :id AND state = 'ready' AND lane <> 2;

-- name: list_held
-- Held messages by kind and key, largest group first.
SELECT kind, about, count(*) AS people FROM deliveries
WHERE held_lane IS NOT NULL AND lane = 2 AND state = 'ready'
GROUP BY kind, about ORDER BY count(*) DESC, min(id);

-- name: let_go!
-- Marks them as possible duplicates: they may have been sent after the backup was made.
UPDATE deliveries SET lane = held_lane, held_lane = NULL, maybe = maybe + 1
WHERE held_lane IS NOT NULL AND lane = 2 AND state = 'ready';

-- name: drop_held!
-- Cancel all messages held after a restore.
UPDATE deliveries SET state = 'cancelled', why = 'restored', settled_at = :now
WHERE held_lane IS NOT NULL AND lane = 2 AND state = 'ready';

-- name: end_restoration!
-- Record that no decision on held messages is pending.
DELETE FROM counters WHERE name = 'restored at';
