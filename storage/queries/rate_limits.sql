-- name: insert_rate_limit_event!
-- Count an event against a limit. The row refers to no person, so an erasure leaves it in place.
INSERT INTO rate_limit_events (kind, address_hash, expires_at) VALUES (:kind, :hash, :until);

-- name: count_rate_limit_events$
-- Count an address's unexpired events of one kind.
SELECT COUNT(*) FROM rate_limit_events WHERE kind = :kind AND address_hash = :hash AND expires_at > :now;

-- name: delete_expired_rate_limit_events!
-- Delete the expired events of all kinds.
DELETE FROM rate_limit_events WHERE expires_at <= :now;

-- name: count_expiring_rate_limit_events$
-- Count a key's events of one kind that expire within a period.
SELECT COUNT(*) FROM rate_limit_events
WHERE kind = :kind AND address_hash = :hash AND expires_at > :after AND expires_at <= :until;

-- name: delete_latest_rate_limit_event!
-- Take back a key's newest event of one kind.
DELETE FROM rate_limit_events
WHERE id = (SELECT max(id) FROM rate_limit_events WHERE kind = :kind AND address_hash = :hash);
