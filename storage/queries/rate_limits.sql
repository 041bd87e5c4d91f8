-- name: insert_rate_limit_event!
-- Refers to no person, so an erasure leaves it in place.
INSERT INTO rate_limit_events (kind, address_hash, expires_at) VALUES (:kind, :hash, :until);

-- name: count_rate_limit_events$
-- Those that still count.
SELECT COUNT(*) FROM rate_limit_events WHERE kind = :kind AND address_hash = :hash AND expires_at > :now;

-- name: delete_expired_rate_limit_events!
-- Of all kinds.
DELETE FROM rate_limit_events WHERE expires_at <= :now;
