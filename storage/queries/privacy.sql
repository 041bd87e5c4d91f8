-- name: list_known_people
-- List everybody by name, except group chats, erased people and records that were joined to another.
-- Full scan: staff's list of everybody.
SELECT p.id, p.name, p.created_at,
    (SELECT i.address FROM identities i WHERE i.person_id = p.id AND i.channel = 'email') AS email,
    (
        SELECT o.short_name FROM listings r JOIN organisations o ON o.id = r.organisation_id
        WHERE r.person_id = p.id ORDER BY r.ended_at IS NOT NULL, r.id DESC LIMIT 1
    ) AS organisation,
    EXISTS (SELECT 1 FROM listings r WHERE r.person_id = p.id AND r.ended_at IS NULL) AS is_listed
FROM people p
WHERE p.erased_at IS NULL AND p.merged_into_id IS NULL AND NOT EXISTS (SELECT 1 FROM group_chats c WHERE c.id = p.id)
ORDER BY p.name IS NULL, p.name, p.id;

-- name: list_joined_people
-- List a person, and whoever was joined to them directly or through others.
-- Full scan: only of the few rows found.
WITH RECURSIVE joined (id) AS (
    SELECT id FROM people WHERE id = :id
    UNION SELECT p.id FROM joined j JOIN people p ON p.merged_into_id = j.id
)
SELECT p.*, p.signed_in_at IS NOT NULL AS has_signed_in FROM people p
WHERE p.id IN (SELECT id FROM joined) ORDER BY p.id;

-- name: count_journal_entries_with_ref$
-- Count the journal entries that name a person, as the actor or among the details.
-- Full scan: only for /mydata.
SELECT COUNT(*) FROM journal WHERE entry LIKE :pattern;

-- name: erase_history_of_person!
-- Erase the old and new values from the history of a person's listings. Who changed which field, and when, remains.
UPDATE changes SET old_value = NULL, new_value = NULL, is_erased = 1
WHERE subject_type = 'listing' AND action = 'edited' AND subject_id IN (SELECT id FROM listings WHERE person_id = :id);

-- name: erase_invitation_takers!
-- Erase a person's name from the invitations that they took, which belong to their listings.
UPDATE invitations SET taker_name = NULL WHERE listing_id IN (SELECT id FROM listings WHERE person_id = :id);

-- name: delete_messages_about_person!
-- Delete the outbox messages about a person or their listings, sent or not, whoever they were for.
DELETE FROM outbox
WHERE (subject_type = 'person' AND subject_id = :id)
    OR (subject_type = 'listing' AND subject_id IN (SELECT id FROM listings WHERE person_id = :id));

-- name: erase_unconfirmed_copies_of_email!
-- Clear a person's email address from the listings of others, which have it as plain text.
-- Full scan: once for an erasure, or when somebody gives up their address.
UPDATE listings SET unconfirmed_email = NULL
WHERE unconfirmed_email IN (SELECT address FROM identities WHERE person_id = :id AND channel = 'email');

-- name: erase_history_of_unconfirmed_copies!
-- Erase the edits of any listing that quote a person's email address.
UPDATE changes SET old_value = NULL, new_value = NULL, is_erased = 1
WHERE subject_type = 'listing' AND field = 'listing_email' AND EXISTS (
    SELECT 1 FROM identities i
    WHERE i.person_id = :id AND i.channel = 'email' AND i.address IN (changes.old_value, changes.new_value)
);

-- name: list_personal_details
-- List the names, email addresses and telephones of the people in the JSON array :ids, with the earlier ones in the
-- history of their listings.
-- Full scan: only of the few rows found.
WITH ids (id) AS (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
SELECT kind, value FROM (
    SELECT 'name' AS kind, name AS value FROM people WHERE id IN (SELECT id FROM ids)
    UNION SELECT 'name', full_name FROM people WHERE id IN (SELECT id FROM ids)
    UNION SELECT 'email', address FROM identities WHERE person_id IN (SELECT id FROM ids) AND channel = 'email'
    UNION SELECT 'name', name FROM listings WHERE person_id IN (SELECT id FROM ids)
    UNION SELECT 'email', unconfirmed_email FROM listings WHERE person_id IN (SELECT id FROM ids)
    UNION SELECT 'phone', phone FROM listings WHERE person_id IN (SELECT id FROM ids)
    UNION SELECT REPLACE(c.field, 'listing_', ''), c.old_value
    FROM listings r JOIN changes c ON c.subject_type = 'listing' AND c.subject_id = r.id
    WHERE r.person_id IN (SELECT id FROM ids) AND c.field IN ('listing_name', 'listing_email', 'listing_phone')
) details WHERE value <> '' ORDER BY kind, value;

-- name: list_organisations_that_listed
-- List the ids of the organisations for which the people in the JSON array :ids are or were listed, and of those that
-- have been merged with them.
-- Full scan: once for an erasure.
SELECT id FROM organisations WHERE COALESCE(merged_into_id, id) IN (
    SELECT COALESCE(o.merged_into_id, o.id) FROM listings r JOIN organisations o ON o.id = r.organisation_id
    WHERE r.person_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
) ORDER BY id;

-- name: erase_one_change!
-- Erase the old and new values of one edit.
UPDATE changes SET old_value = NULL, new_value = NULL, is_erased = 1 WHERE id = :id;

-- name: list_details_of_others
-- List the names, addresses and telephones of all listed people and organisers but those in the JSON array :ids. An
-- unconfirmed copy of one of their addresses does not count, because it is erased with them.
-- Full scan: once for an erasure.
WITH ids (id) AS (SELECT CAST(value AS BIGINT) FROM json_each(:ids)),
others AS (SELECT * FROM current_listings WHERE person_id NOT IN (SELECT id FROM ids))
SELECT organisation_id, kind, value FROM (
    SELECT organisation_id, 'name' AS kind, name AS value FROM others
    UNION SELECT organisation_id, 'phone', phone FROM others
    UNION SELECT organisation_id, 'email', email FROM others
    UNION SELECT organisation_id, 'email', unconfirmed_email FROM others
    WHERE unconfirmed_email NOT IN (SELECT address FROM identities WHERE person_id IN (SELECT id FROM ids))
    UNION SELECT 0, 'email', i.address FROM organisers g JOIN identities i ON i.person_id = g.person_id AND i.channel = 'email'
    WHERE g.ended_at IS NULL AND g.person_id NOT IN (SELECT id FROM ids)
) details WHERE value <> '' ORDER BY organisation_id, kind, value;

-- name: list_unused_records
-- List the people who were listed for the organisations in the JSON array :ids, never signed in, and have no listing,
-- role or place as a guest now.
-- Full scan: once for an erasure.
SELECT p.*, 0 AS has_signed_in FROM people p
WHERE p.signed_in_at IS NULL AND p.erased_at IS NULL AND p.merged_into_id IS NULL
    AND p.id IN (SELECT person_id FROM listings WHERE organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)))
    AND p.id NOT IN (
        SELECT person_id FROM listings WHERE ended_at IS NULL
        UNION ALL SELECT person_id FROM organisers WHERE ended_at IS NULL
        UNION ALL SELECT person_id FROM meeting_guests
    )
ORDER BY p.id;

-- name: list_organisations_with_erasure
-- List the ids of the organisations for which an erased person was listed, or those into which they were merged.
-- Full scan: once for the preview of an import.
SELECT DISTINCT COALESCE(o.merged_into_id, o.id) AS id
FROM listings r JOIN people p ON p.id = r.person_id JOIN organisations o ON o.id = r.organisation_id
WHERE p.erased_at IS NOT NULL ORDER BY 1;

-- name: get_fingerprint_key$
-- Return the key of all fingerprints.
SELECT random_value FROM cluster_identity WHERE id = 1;

-- name: insert_former_details!
-- Remember the fingerprints in the JSON array :values as a person's. "WHERE true" lets SQLite parse the ON CONFLICT.
INSERT INTO former_details (person_id, kind, fingerprint)
SELECT :id, :kind, value FROM json_each(:values) WHERE true ON CONFLICT DO NOTHING;

-- name: list_former_details
-- List the fingerprints of the former names or contacts of the people in the JSON array :ids.
SELECT fingerprint FROM former_details
WHERE kind = :kind AND person_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) ORDER BY 1;

-- name: insert_erased_contacts!
-- Remember the fingerprints in the JSON array :values as those of an erased person's contacts.
INSERT INTO erased_contacts (fingerprint) SELECT value FROM json_each(:values) WHERE true ON CONFLICT DO NOTHING;

-- name: list_erased_contacts
-- List the fingerprints of all erased people's contacts.
-- Full scan: a few short rows for each erasure.
SELECT fingerprint FROM erased_contacts ORDER BY 1;

-- name: insert_erasure_findings!
-- Insert what staff have to judge. :rows is a JSON array of {type, id, fingerprint}.
INSERT INTO erasure_findings (subject_type, subject_id, fingerprint)
SELECT value ->> 'type', CAST(value ->> 'id' AS BIGINT), value ->> 'fingerprint' FROM json_each(:rows);

-- name: list_erasure_findings
-- List all that staff have yet to judge.
-- Full scan: their page shows all of it.
SELECT * FROM erasure_findings ORDER BY id;

-- name: find_last_erasure_finding$
-- Return the id of the latest finding; NULL if there is none.
SELECT MAX(id) FROM erasure_findings;

-- name: delete_erasure_findings!
-- Delete the findings up to :last_id, which staff have judged.
DELETE FROM erasure_findings WHERE id <= :last_id;
