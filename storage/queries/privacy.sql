-- name: list_personal_details
-- Everyone's current and former names, telephone numbers and addresses.
-- Full scan: only on erasure.
WITH details (person_id, value) AS (
    SELECT person_id, value FROM current_details
    UNION SELECT person_id, value FROM former_details
    UNION SELECT person_id, address FROM identities
    UNION SELECT id, name FROM people
    UNION SELECT person_id, json_each.value FROM applications, json_each(answers) WHERE key IN ('phone', 'email')
)
SELECT person_id, value FROM details WHERE value <> ''
ORDER BY person_id, value;

-- name: list_current_details
-- Of everyone who has or had a mandate or a role, with their sign-in addresses.
-- Full scan: only on erasure.
SELECT value FROM current_details WHERE value <> ''
UNION SELECT address FROM identities WHERE person_id IN (SELECT person_id FROM admitted_people);

-- name: has_had_meeting_role$
-- Current or ended.
SELECT EXISTS (SELECT 1 FROM meeting_roles WHERE person_id = :person_id);

-- name: is_known_to_cluster$
-- Without a mandate or role: a name typed at check-in, or an applicant who replaced an imported contact.
SELECT EXISTS (SELECT 1 FROM admitted_people WHERE person_id = :person_id)
    OR EXISTS (SELECT 1 FROM former_details WHERE person_id = :person_id);

-- name: list_former_details
-- Oldest first.
SELECT value FROM former_details WHERE person_id = :person_id
AND value NOT IN (SELECT value FROM current_details WHERE person_id = :person_id AND value <> '') ORDER BY id;

-- name: delete_former_details!
-- The last step of erasing a person, because the other steps add rows.
DELETE FROM former_details WHERE person_id = :person_id;

-- name: list_official_names
-- What identifies organisations, meetings and ballots.
-- Full scan: only on erasure.
SELECT short_name AS value FROM organisations UNION SELECT full_name FROM organisations
UNION SELECT inn FROM organisations UNION SELECT address FROM organisations
UNION SELECT title FROM meetings UNION SELECT place FROM meetings UNION SELECT link FROM meetings
UNION SELECT title FROM ballots UNION SELECT question FROM ballots;

-- name: list_typed_attendees
-- Each name typed at check-in. Its first row gives it a pseudonym that is the same in every backup.
SELECT 'attendee-' || MIN(id) || '-' || MIN(at) AS ref, name FROM attendance WHERE name IS NOT NULL GROUP BY name;

-- name: erase_typed_attendee!
-- Approved minutes have their own copy.
UPDATE attendance SET name = NULL, position = NULL, proxy_number = CASE WHEN proxy_number <> '' THEN '[…]' END
WHERE name = :name;

-- name: erase_person_attendance!
-- Approved minutes have their own copy.
UPDATE attendance SET proxy_number = '[…]' WHERE person_id = :person_id AND proxy_number <> '';

-- name: list_notices_to_redact
-- Stored messages, except those about a record. Only a representative or contact can be named in messages
-- older than their own row, such as the preview of their import.
-- Full scan: only on erasure.
SELECT id, person_id, mentions_id, kind, body, finished_at FROM outbox
WHERE (finished_at IS NULL OR finished_at >= COALESCE((SELECT created_at FROM people WHERE id = :person_id AND NOT EXISTS (
    SELECT 1 FROM representatives r JOIN people p ON p.id = r.person_id
    WHERE p.id = :person_id OR p.successor_id = :person_id
)), 0)) AND subject_type IS NULL AND body <> '';

-- name: list_parsed_uploads
-- Spreadsheets that await a decision.
-- Full scan: only on erasure.
SELECT id, content FROM uploads WHERE state = 'read';

-- name: insert_former_detail!
-- Triggers add the values that are edited or removed.
INSERT INTO former_details (person_id, value) VALUES (:person_id, :value) ON CONFLICT DO NOTHING;

-- name: set_contact_successor!
-- erased_at is set again when the successor is erased.
UPDATE people SET successor_id = :successor_id, erased_at = NULL WHERE id = :id;

-- name: list_duplicate_contacts
-- Contacts without an account who have a person's name, and also their organisation or sign-in email.
-- Full scan: only on erasure.
SELECT DISTINCT c.ref FROM people p
JOIN identities i ON i.person_id = p.id
JOIN people c ON c.name = p.name
JOIN representatives r ON r.person_id = c.id
WHERE p.id = :person_id AND NOT EXISTS (SELECT 1 FROM identities o WHERE o.person_id = c.id) AND (
    lower(r.email) = lower(i.address)
    OR r.organisation_id IN (SELECT organisation_id FROM representatives WHERE person_id = p.id)
)
ORDER BY c.ref;

-- name: list_all_searches
-- Everyone's saved directory searches.
-- Full scan: only on erasure.
SELECT id, words FROM searches;

-- name: delete_search!
-- A redacted search would be useless, and might equal another.
DELETE FROM searches WHERE id = :id;
