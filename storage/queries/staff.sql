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


-- name: list_role_holders
-- Current secretaries, then guests, each by name.
SELECT h.person_id, h.role, p.name, h.since
FROM roles h JOIN people p ON p.id = h.person_id
WHERE h.ended_at IS NULL AND h.role IN ('secretary', 'guest') ORDER BY h.role DESC, p.name NULLS FIRST, p.id;

-- name: list_secretaries
-- Current secretaries, as message recipients.
SELECT p.id AS person_id, p.language
FROM roles h JOIN people p ON p.id = h.person_id
WHERE h.ended_at IS NULL AND h.role = 'secretary' ORDER BY p.id;

-- name: grant_role!
-- Changes no row if the person already has the role.
INSERT INTO roles (person_id, role, given_by, since) VALUES (:person_id, :role, :given_by, :since)
ON CONFLICT DO NOTHING;

-- name: revoke_role!
-- Changes no row if the person does not have the role.
UPDATE roles SET ended_at = :at WHERE person_id = :person_id AND role = :role AND ended_at IS NULL;

-- name: revoke_person_roles!
-- End all roles of a person whose data is erased.
UPDATE roles SET ended_at = :at WHERE person_id = :person_id AND ended_at IS NULL;

-- name: list_role_candidates
-- People by name or else sign-in email, except rows that stand for group chats, with one organisation each.
SELECT p.id AS person_id, COALESCE(p.name, e.address) AS name, p.language, COALESCE((
        SELECT MAX(o.short_name) FROM representatives r JOIN organisations o ON o.id = r.organisation_id
        WHERE r.person_id = p.id AND r.ended_at IS NULL AND o.status = 'confirmed'
    ), '') AS organisation,
    EXISTS (SELECT 1 FROM identities i WHERE i.person_id = p.id) AS has_account
FROM people p LEFT JOIN identities e ON e.person_id = p.id AND e.channel = 'email'
WHERE COALESCE(p.name, e.address) IS NOT NULL AND NOT EXISTS (SELECT 1 FROM group_chats c WHERE c.id = p.id)
ORDER BY p.id LIMIT 10000;
