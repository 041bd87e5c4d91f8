-- name: find_standing^
-- Who somebody that comes by this address is to the cluster now; no row before they agreed to this door.
-- CROSS JOIN keeps the order: from the person to its organisations, not through all confirmed ones.
SELECT
    p.id, p.ref, p.name, p.language,
    EXISTS (SELECT 1 FROM organisers o WHERE o.person_id = p.id AND o.ended_at IS NULL) AS is_organiser,
    (
        SELECT MAX(o.votes)
        FROM representatives r
        CROSS JOIN organisations o
        WHERE r.person_id = p.id AND r.ended_at IS NULL
            AND o.id = r.organisation_id AND o.status = 'confirmed'
    ) AS votes,
    EXISTS (SELECT 1 FROM applications a WHERE a.person_id = p.id) AS has_applied,
    EXISTS (SELECT 1 FROM roles h WHERE h.person_id = p.id AND h.role = 'secretary' AND h.ended_at IS NULL) AS is_secretary,
    EXISTS (SELECT 1 FROM roles h WHERE h.person_id = p.id AND h.role = 'guest' AND h.ended_at IS NULL) AS is_guest,
    EXISTS (SELECT 1 FROM meeting_roles m WHERE m.person_id = p.id AND m.ended_at IS NULL) AS serves_meetings
FROM identities i
JOIN people p ON p.id = i.person_id
JOIN consents c ON c.person_id = i.person_id AND c.channel = i.channel AND c.withdrawn_at IS NULL
WHERE i.channel = :channel AND i.address = :value;

-- name: get_person^
-- One person, perhaps erased.
SELECT id, ref, name, language FROM people WHERE id = :id;

-- name: find_person_by_address^
-- Whose address this is.
SELECT p.id, p.ref, p.name, p.language FROM identities i JOIN people p ON p.id = i.person_id
WHERE i.channel = :channel AND i.address = :value;

-- name: find_person_by_ref^
-- Somebody who has not been erased, by the random name that the journal knows.
SELECT id, ref, name, language FROM people WHERE ref = :ref AND erased_at IS NULL;

-- name: list_erased
-- The random names of people who were erased since a moment, and when.
SELECT ref FROM people WHERE erased_at >= :since;

-- name: enter_person^
-- Somebody new: a person who has just agreed, or a contact whom others named.
INSERT INTO people (ref, name, language, created_at)
VALUES (:ref, :name, :language, :created_at)
RETURNING id, ref, name, language;

-- name: keep_address!
-- By which address a person comes; touches no row when the address is somebody's, or they have one of its kind.
INSERT INTO identities (person_id, channel, address, verified_at)
VALUES (:person_id, :channel, :value, :verified_at)
ON CONFLICT DO NOTHING;

-- name: take_address_away!
-- Delete a person's identity on one channel, and with it its sessions.
DELETE FROM identities WHERE person_id = :person_id AND channel = :channel;

-- name: move_address!
-- Another person comes by this address now, and stays logged in.
UPDATE identities SET person_id = :successor, is_preferred = 0 WHERE person_id = :person_id AND channel = :channel;

-- name: prefer_door!
-- One door at most is preferred.
UPDATE identities SET is_preferred = CASE WHEN channel = :channel THEN 1 ELSE 0 END WHERE person_id = :person_id;

-- name: has_door$
-- Whether a person can be reached by one of the open doors.
SELECT EXISTS (
    SELECT 1 FROM open_doors
    WHERE person_id = :person_id AND channel IN (SELECT value FROM json_each(:doors))
);

-- name: list_identities
-- Every address of a person, the oldest first.
SELECT channel, address, verified_at, unreachable_since, is_preferred FROM identities WHERE person_id = :person_id ORDER BY id;

-- name: erase_addresses_of!
-- Forget by which addresses a person came.
DELETE FROM identities WHERE person_id = :person_id;

-- name: record_consent!
-- Which text a person agreed to, and when.
INSERT INTO consents (person_id, channel, version, language, sha256, agreed_at)
VALUES (:person_id, :channel, :version, :language, :sha256, :agreed_at);

-- name: share_consent!
-- What was agreed to for a door holds for whoever comes by it now.
INSERT INTO consents (person_id, channel, version, language, sha256, agreed_at)
SELECT :successor, channel, version, language, sha256, agreed_at FROM consents
WHERE person_id = :person_id AND channel = :channel AND withdrawn_at IS NULL
ON CONFLICT DO NOTHING;

-- name: list_consents
-- The consents in force, one for each door.
SELECT version, language, sha256, agreed_at, channel FROM consents
WHERE person_id = :person_id AND withdrawn_at IS NULL ORDER BY id;

-- name: replace_consent!
-- End the consent to a door: a newer one takes its place.
UPDATE consents SET withdrawn_at = :at WHERE person_id = :person_id AND channel = :channel AND withdrawn_at IS NULL;

-- name: withdraw_consent!
-- End every consent; that it was given stays on record.
UPDATE consents SET withdrawn_at = :at WHERE person_id = :person_id AND withdrawn_at IS NULL;

-- name: rename_person!
-- Keep the name that a person gave.
UPDATE people SET name = :name WHERE id = :id;

-- name: choose_language!
-- Keep the language that a person chose.
UPDATE people SET language = :language WHERE id = :id;

-- name: mark_unreachable!
-- Note since when nothing reaches a person at an address.
UPDATE identities SET unreachable_since = :at
WHERE person_id = :person_id AND channel = :channel AND unreachable_since IS NULL;

-- name: mark_reachable!
-- Note that a person is back; touches no row when they were never away.
UPDATE identities SET unreachable_since = NULL
WHERE person_id = :person_id AND channel = :channel AND unreachable_since IS NOT NULL;

-- name: erase_person!
-- The row stays as the tombstone of its ref; nothing in it names anybody.
UPDATE people SET name = '', erased_at = :at, keeps_quiet_hours = 1
WHERE id = :id AND erased_at IS NULL;

-- name: erase_drafts_of!
-- Forget every form that a person began.
DELETE FROM drafts WHERE person_id = :person_id;

-- name: erase_applications_of!
-- What the person and others wrote of them goes; that an application was made and decided stays.
UPDATE applications SET answers = '{}', question = '', reply = '', reason = ''
WHERE person_id = :person_id;

-- name: withdraw_applications_of!
-- Take back what a person still waits for.
UPDATE applications SET status = 'withdrawn', decided_at = :at, decided_by = NULL
WHERE person_id = :person_id AND status IN ('sent', 'asked');

-- name: erase_representatives_of!
-- End every mandate of a person and forget what it said of them.
UPDATE representatives
SET position = '', phone = '', email = '', proxy_number = '', proxy_scan = '', is_voting = 0, ended_at = COALESCE(ended_at, :at)
WHERE person_id = :person_id;

-- name: erase_deliveries_of!
-- Forget every message to a person, with its attempts.
DELETE FROM deliveries WHERE person_id = :person_id;

-- name: silence_deliveries_of!
-- What was written to others about the person: its words go, and what has not gone out stays here.
UPDATE deliveries
SET body = '', state = CASE WHEN state IN ('ready', 'sending') THEN 'cancelled' ELSE state END,
    settled_at = COALESCE(settled_at, :at)
WHERE of_person_id = :person_id;

-- name: end_organiser!
-- End a role; touches no row when the person has none.
UPDATE organisers SET ended_at = :at WHERE person_id = :person_id AND ended_at IS NULL;

-- name: count_strangers!
-- One more account that looked in and did not agree.
INSERT INTO counters (name, value) VALUES ('strangers', 1)
ON CONFLICT (name) DO UPDATE SET value = counters.value + 1;

-- name: list_votes_of
-- Every vote that one person cast for an organisation, by the person's ref.
SELECT v.ballot_id, o.short_name AS organisation, v.choice, v.at
FROM votes v JOIN organisations o ON o.id = v.organisation_id WHERE v.ref = :ref ORDER BY v.id;

-- name: list_written_by
-- Every announcement that one person wrote.
SELECT id, written_at AS at, html FROM announcements WHERE written_by = :person_id AND html <> '' ORDER BY id;
