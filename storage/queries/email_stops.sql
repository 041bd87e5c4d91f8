-- name: insert_email_stop_key!
-- Store the key with which stopped addresses are hashed, unless there is one already.
INSERT INTO email_stop_key (id, key) VALUES (1, :key) ON CONFLICT DO NOTHING;

-- name: find_email_stop_key$
-- Return the key with which stopped addresses are hashed; no row before the first stop.
SELECT key FROM email_stop_key WHERE id = 1;

-- name: insert_email_stop!
-- Record that an address was stopped. A repeated stop changes nothing.
INSERT INTO email_stops (address_hash, stopped_at) VALUES (:hash, :at) ON CONFLICT DO NOTHING;

-- name: delete_email_stop!
-- Delete a stop, because the owner has proved the address.
DELETE FROM email_stops WHERE address_hash = :hash;

-- name: close_stopped_address!
-- Mark an email address as stopped and unreachable, if there is a stop for its hash.
UPDATE identities SET is_stopped = 1, unreachable_since = (SELECT stopped_at FROM email_stops WHERE address_hash = :hash)
WHERE channel = 'email' AND address = :address AND EXISTS (SELECT 1 FROM email_stops WHERE address_hash = :hash);

-- name: reopen_address!
-- Make an email address reachable again after a stop or a bounce.
UPDATE identities SET is_stopped = 0, unreachable_since = NULL
WHERE channel = 'email' AND address = :address AND unreachable_since IS NOT NULL;

-- name: list_email_stops
-- List all stops, each with the key of its hash.
-- Full scan: one short row for each stop.
SELECT k.key, s.address_hash, s.stopped_at FROM email_stops s JOIN email_stop_key k ON k.id = 1;

-- name: list_email_addresses
-- List all email addresses, so that the stopped ones can be closed again after a restore.
SELECT address FROM identities WHERE channel = 'email';
