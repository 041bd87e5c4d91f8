-- name: list_organisers
-- Current organisers, longest-serving first.
SELECT p.id AS person_id, p.ref, p.name, p.language, o.since
FROM organisers o JOIN people p ON p.id = o.person_id
WHERE o.ended_at IS NULL
ORDER BY o.id LIMIT 100;

-- name: insert_organiser!
-- Changes no row if the person is already an organiser.
INSERT INTO organisers (person_id, since) VALUES (:person_id, :since)
ON CONFLICT DO NOTHING;

-- name: has_organiser$
-- Whether there is at least one current organiser.
SELECT EXISTS (SELECT 1 FROM organisers WHERE ended_at IS NULL LIMIT 1);

-- name: insert_appointment!
-- Appoint the owner of an address as a future organiser. Changes no row if already appointed.
INSERT INTO appointments (channel, address, at) VALUES (:channel, :value, :at)
ON CONFLICT DO NOTHING;

-- name: delete_appointment!
-- Run when an appointment is withdrawn or used.
DELETE FROM appointments WHERE channel = :channel AND address = :value;

-- name: is_appointed$
-- Whether an address has an unused appointment.
SELECT EXISTS (SELECT 1 FROM appointments WHERE channel = :channel AND address = :value);

-- name: list_appointments
-- Appointed addresses whose owners have not signed in yet.
SELECT channel, address FROM appointments ORDER BY channel, address LIMIT 100;

-- name: insert_setup_code!
-- Only the hash of the code is stored.
INSERT INTO organiser_codes (sha256, made_at, expires_at) VALUES (:sha256, :made_at, :expires_at);

-- name: void_setup_codes!
-- Mark all unused codes as used.
-- Full scan: one row per start until there is an organiser.
UPDATE organiser_codes SET used_at = :at WHERE used_at IS NULL;

-- name: redeem_setup_code!
-- Succeeds once, before expiry, and only while there is no organiser.
UPDATE organiser_codes SET used_at = :at
WHERE sha256 = :sha256 AND used_at IS NULL AND expires_at > :at
    AND NOT EXISTS (SELECT 1 FROM organisers WHERE ended_at IS NULL LIMIT 1);
