-- name: list_organisers
-- Who is an organiser now, the eldest first.
SELECT p.id AS person_id, p.ref, p.name, p.language, o.since
FROM organisers o JOIN people p ON p.id = o.person_id
WHERE o.ended_at IS NULL
ORDER BY o.id LIMIT 100;

-- name: add_organiser!
-- Begin a role; touches no row when the person has it.
INSERT INTO organisers (person_id, since) VALUES (:person_id, :since)
ON CONFLICT DO NOTHING;

-- name: has_organiser$
-- Whether the cluster has an organiser.
SELECT EXISTS (SELECT 1 FROM organisers WHERE ended_at IS NULL LIMIT 1);

-- name: appoint!
-- Appoint whoever will come by an address; touches no row when it is appointed.
INSERT INTO appointments (channel, address, at) VALUES (:channel, :value, :at)
ON CONFLICT DO NOTHING;

-- name: drop_unproved_address!
-- Nobody has come by this address: whose it is, its reader says.
DELETE FROM identities WHERE channel = :channel AND address = :value AND verified_at IS NULL;

-- name: withdraw_appointment!
-- Take an appointment back, or use it up.
DELETE FROM appointments WHERE channel = :channel AND address = :value;

-- name: is_appointed$
-- Whether an address is appointed, and nobody has come by it yet.
SELECT EXISTS (SELECT 1 FROM appointments WHERE channel = :channel AND address = :value);

-- name: list_appointments
-- The addresses that are appointed and by which nobody has come.
SELECT channel, address FROM appointments ORDER BY channel, address LIMIT 100;

-- name: keep_code!
-- A new one-time code, as a hash.
INSERT INTO organiser_codes (sha256, made_at, expires_at) VALUES (:sha256, :made_at, :expires_at);

-- name: kill_codes!
-- End every code that is still good.
UPDATE organiser_codes SET used_at = :at WHERE used_at IS NULL;

-- name: use_code!
-- Single use, before it expires, and dead once an organiser exists.
UPDATE organiser_codes SET used_at = :at
WHERE sha256 = :sha256 AND used_at IS NULL AND expires_at > :at
    AND NOT EXISTS (SELECT 1 FROM organisers WHERE ended_at IS NULL LIMIT 1);


-- name: list_role_holders
-- Who is a secretary or a guest now, by role and name.
SELECT h.person_id, h.role, p.name, h.since
FROM roles h JOIN people p ON p.id = h.person_id
WHERE h.ended_at IS NULL AND h.role IN ('secretary', 'guest') ORDER BY h.role DESC, p.name, p.id;

-- name: list_secretaries
-- The secretaries, to be written to.
SELECT p.id AS person_id, p.language
FROM roles h JOIN people p ON p.id = h.person_id
WHERE h.ended_at IS NULL AND h.role = 'secretary' ORDER BY p.id;

-- name: give_role!
-- Begin a role; touches no row when the person has it.
INSERT INTO roles (person_id, role, given_by, since) VALUES (:person_id, :role, :given_by, :since)
ON CONFLICT DO NOTHING;

-- name: take_role!
-- End a role; touches no row when the person has it no more.
UPDATE roles SET ended_at = :at WHERE person_id = :person_id AND role = :role AND ended_at IS NULL;

-- name: end_roles_of!
-- End every role of a person who is forgotten.
UPDATE roles SET ended_at = :at WHERE person_id = :person_id AND ended_at IS NULL;

-- name: list_somebody
-- Everybody with a name and the organisation that they act for, and whether they come to the bot themselves.
SELECT p.id AS person_id, p.name, p.language, COALESCE((
        SELECT MAX(o.short_name) FROM representatives r JOIN organisations o ON o.id = r.organisation_id
        WHERE r.person_id = p.id AND r.ended_at IS NULL AND o.status = 'confirmed'
    ), '') AS organisation,
    EXISTS (SELECT 1 FROM identities i WHERE i.person_id = p.id) AS is_here
FROM people p
WHERE p.erased_at IS NULL AND p.name <> '' AND NOT EXISTS (SELECT 1 FROM chats c WHERE c.person_id = p.id)
ORDER BY p.id LIMIT 10000;
