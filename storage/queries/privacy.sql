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
