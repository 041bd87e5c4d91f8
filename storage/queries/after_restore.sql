-- name: hold_everything_due!
-- Let what was due before a backup was restored wait; what is being sent comes back to where it waits.
UPDATE deliveries SET held_lane = lane, lane = 2
WHERE state IN ('ready', 'sending') AND lane <> 2 AND due_at <= :now;

-- name: note_restoration!
-- Remember when ('restored at', 'restored until') and of when the backup is ('restored from'): what was due before is still to be served, and its messages wait as well.
INSERT INTO counters (name, value) VALUES (:name, :moment)
ON CONFLICT (name) DO UPDATE SET value = excluded.value;

-- name: when_restored$
-- When the backup was restored whose messages still wait for an organiser's word.
SELECT value FROM counters WHERE name = 'restored at';

-- name: when_copied$
-- Of when the backup is that was restored last.
SELECT value FROM counters WHERE name = 'restored from';

-- name: is_lost$
-- Whether a moment lies between a backup and its restoration.
SELECT 1 FROM counters AS made CROSS JOIN counters AS restored
WHERE made.name = 'restored from' AND made.value < :moment
  AND restored.name = 'restored until' AND restored.value >= :moment;

-- name: last_delivery$
-- The id of the newest message.
SELECT max(id) FROM deliveries;

-- name: hold_newer!
-- Let the messages wait that were planned after another one.
UPDATE deliveries SET held_lane = lane, lane = 2 WHERE id > :id AND state = 'ready' AND lane <> 2;

-- name: list_held
-- What waits for an organiser's word, by kind and subject, the largest first.
SELECT kind, about, count(*) AS people FROM deliveries
WHERE held_lane IS NOT NULL AND lane = 2 AND state = 'ready'
GROUP BY kind, about ORDER BY count(*) DESC, min(id);

-- name: let_go!
-- Send what waits, marked: people may have got it after the backup was made.
UPDATE deliveries SET lane = held_lane, held_lane = NULL, maybe = maybe + 1
WHERE held_lane IS NOT NULL AND lane = 2 AND state = 'ready';

-- name: drop_held!
-- Send nothing of what waits.
UPDATE deliveries SET state = 'cancelled', why = 'restored', settled_at = :now
WHERE held_lane IS NOT NULL AND lane = 2 AND state = 'ready';

-- name: end_restoration!
-- An organiser has decided.
DELETE FROM counters WHERE name = 'restored at';
