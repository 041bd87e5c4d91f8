-- name: insert_invitations
-- :invitations is a JSON array of objects, whose code is hashed.
-- A trigger clears emailed_to when the contact is removed or gets another address.
INSERT INTO invitations (sha256, organisation_id, contact_id, sent_to, emailed_to, made_by, made_on, made_at, expires_at)
SELECT value ->> 'code', CAST(value ->> 'organisation_id' AS BIGINT), CAST(value ->> 'contact_id' AS BIGINT),
    CAST(value ->> 'contact_id' AS BIGINT), CAST(value ->> 'emailed_to' AS BIGINT),
    CAST(value ->> 'made_by' AS BIGINT), value ->> 'made_on', :made_at, :expires_at
FROM json_each(:invitations) ORDER BY CAST(key AS BIGINT)
RETURNING *;

-- name: find_invitation_by_hash^
-- In any state.
SELECT * FROM invitations WHERE sha256 = :sha256;

-- name: get_invitation^
-- By id, in any state.
SELECT * FROM invitations WHERE id = :id;

-- name: list_invitations_for_organisation
-- Except revoked ones, newest first.
SELECT * FROM invitations WHERE organisation_id = :id AND revoked_at IS NULL ORDER BY id DESC LIMIT 100;

-- name: list_unconfirmed_organiser_invitations
-- Accepted but not decided, newest first.
SELECT * FROM invitations
WHERE organisation_id IS NULL AND taken_by IS NOT NULL AND settled_at IS NULL AND revoked_at IS NULL ORDER BY id DESC;

-- name: list_invitations_for_person
-- Those that the person created or accepted, newest first.
SELECT * FROM invitations
WHERE made_by = :person_id OR taken_by = :person_id
ORDER BY id DESC LIMIT 100;

-- name: count_open_invitations
-- The invitations that can still be accepted, for each organisation in the JSON array :ids that has any.
SELECT organisation_id, COUNT(*) AS total FROM invitations
WHERE organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND taken_by IS NULL AND revoked_at IS NULL AND expires_at > :at
GROUP BY organisation_id ORDER BY organisation_id;

-- name: reserve_invitation!
-- Changes nothing if the invitation is no longer open or the person created it.
UPDATE invitations
SET taken_by = :person_id, taken_at = :at, contact_id = CASE WHEN :is_contact = 1 THEN contact_id END
WHERE id = :id AND taken_by IS NULL AND revoked_at IS NULL AND expires_at > :at AND made_by <> :person_id;

-- name: revoke_invitation!
-- Changes nothing if the invitation is already completed or revoked.
UPDATE invitations SET revoked_at = :at WHERE id = :id AND settled_at IS NULL AND revoked_at IS NULL;

-- name: complete_invitation!
-- Changes nothing unless the invitation is accepted and still in progress.
UPDATE invitations SET settled_at = :at, is_confirmed = :is_confirmed
WHERE id = :id AND taken_by IS NOT NULL AND settled_at IS NULL AND revoked_at IS NULL;

-- name: has_completed_invitation$
-- Whether the person has completed an invitation to this organisation.
SELECT EXISTS (
    SELECT 1 FROM invitations
    WHERE taken_by = :person_id AND organisation_id = :organisation_id AND is_confirmed = 1
);

-- name: list_unrepresented_organisation_ids
-- Active organisations that have no people except contacts, by name.
SELECT o.id FROM organisations o
WHERE o.status = 'confirmed' AND NOT EXISTS (
    SELECT 1 FROM representatives r
    WHERE r.organisation_id = o.id AND r.authority <> 'contact' AND r.ended_at IS NULL
)
ORDER BY o.folded_name, o.id LIMIT :limit;

-- name: revoke_all_invitations!
-- Except completed ones.
-- Full scan: once after a restore.
UPDATE invitations SET revoked_at = :at WHERE settled_at IS NULL AND revoked_at IS NULL;

-- name: decline_invitations_reserved_by_person!
-- On erasure: close the invitations that the person accepted but did not complete.
UPDATE invitations SET settled_at = :at, is_confirmed = 0 WHERE taken_by = :person_id AND settled_at IS NULL;

-- name: list_email_contacts
-- Participants' contacts who have an address but no account; one per address and organisation.
SELECT r.id, r.person_id, p.language, r.organisation_id, o.short_name AS organisation_name, r.email, r.source, r.named_by,
    i.id AS invitation_id, CASE WHEN i.taken_by IS NULL AND i.revoked_at IS NULL THEN e.code END AS code, CASE
        WHEN i.id IS NULL THEN 'unsent'
        WHEN e.is_stopped = 1 THEN 'revoked'
        WHEN (
            SELECT d.state FROM outbox d WHERE d.person_id = p.id AND d.kind = 'contact email' ORDER BY d.id DESC LIMIT 1
        ) IN ('failed', 'quarantined') THEN 'failed'
        WHEN i.revoked_at IS NOT NULL OR i.contact_id IS NULL OR (i.taken_by IS NULL AND i.expires_at <= :now) THEN 'expired'
        ELSE 'sent'
    END AS status
FROM organisations o
JOIN representatives r ON r.organisation_id = o.id AND r.ended_at IS NULL AND r.authority = 'contact' AND r.email IS NOT NULL
JOIN people p ON p.id = r.person_id
LEFT JOIN contact_emails e ON e.contact_id = r.id
LEFT JOIN invitations i ON i.id = e.invitation_id AND i.settled_at IS NULL
WHERE o.status = 'confirmed' AND NOT EXISTS (SELECT 1 FROM identities a WHERE a.person_id = p.id) AND NOT EXISTS (
    SELECT 1 FROM representatives s
    WHERE s.organisation_id = o.id AND s.ended_at IS NULL AND lower(s.email) = lower(r.email)
        AND (s.id < r.id OR s.authority <> 'contact')
)
ORDER BY o.folded_name, r.id;

-- name: upsert_emailed_invitations!
-- :codes is {invitation id: code}. Each replaces an earlier invitation to the same contact.
INSERT INTO contact_emails (contact_id, invitation_id, code)
SELECT i.contact_id, i.id, value FROM json_each(:codes), invitations i WHERE i.id = CAST(key AS BIGINT)
ON CONFLICT (contact_id) DO UPDATE SET invitation_id = excluded.invitation_id, code = excluded.code, is_stopped = 0;

-- name: stop_contact_emails!
-- Changes nothing unless this is the latest invitation emailed to a contact.
UPDATE contact_emails SET is_stopped = 1 WHERE invitation_id = :id;

-- name: list_contact_ids_by_email
-- Contacts without an account, in any organisation.
SELECT r.id FROM representatives r
WHERE lower(r.email) = :lower_email AND r.authority = 'contact' AND r.ended_at IS NULL
    AND NOT EXISTS (SELECT 1 FROM identities a WHERE a.person_id = r.person_id)
ORDER BY r.id;

-- name: list_recent_contact_emails
-- The emails to all contacts with these addresses that were due after :since or will be.
-- :emails is {address: its lower-case form}.
SELECT json_each.key AS email, d.id, d.key, d.state, d.due_at
FROM json_each(:emails) CROSS JOIN representatives r JOIN outbox d ON d.person_id = r.person_id
WHERE lower(r.email) = value AND r.authority = 'contact' AND r.ended_at IS NULL
    AND d.kind = 'contact email' AND d.state <> 'cancelled' AND d.due_at > :since
ORDER BY d.id;

-- name: extend_invitations!
-- :until is {invitation id: time}. Never shortens one.
UPDATE invitations SET expires_at = CAST(value AS BIGINT)
FROM json_each(:until) WHERE invitations.id = CAST(key AS BIGINT) AND expires_at < CAST(value AS BIGINT);

-- name: attach_contacts_to_proposal!
-- The addresses that an organisation's contacts have when its voting right is proposed.
INSERT INTO contact_emails (contact_id, proposal_id)
SELECT id, :proposal_id FROM representatives
WHERE organisation_id = :organisation_id AND ended_at IS NULL AND authority = 'contact' AND email IS NOT NULL
ON CONFLICT (contact_id) DO UPDATE SET proposal_id = excluded.proposal_id;

-- name: can_email_invitation$
-- Its contact still has the same address, and nobody has stopped their emails.
SELECT EXISTS (
    SELECT 1 FROM invitations i JOIN contact_emails e ON e.contact_id = i.emailed_to WHERE i.id = :id AND e.is_stopped = 0
);

-- name: is_invitation_preapproved$
-- The bot emailed it to an address that a second organiser approved.
SELECT EXISTS (
    SELECT 1 FROM invitations i JOIN contact_emails e ON e.contact_id = i.emailed_to JOIN proposals p ON p.id = e.proposal_id
    WHERE i.id = :id AND p.is_confirmed = 1 AND p.settled_by <> p.proposed_by
);

-- name: get_joining_progress^
-- Counts active organisations. Whoever has joined counts as invited.
SELECT COUNT(*) AS total, COUNT(*) FILTER (WHERE has_joined) AS joined, COUNT(*) FILTER (WHERE has_joined OR has_link) AS invited
FROM (
    SELECT
        EXISTS (
            SELECT 1 FROM representatives r WHERE r.organisation_id = o.id AND r.authority <> 'contact' AND r.ended_at IS NULL
        ) AS has_joined,
        EXISTS (SELECT 1 FROM invitations i WHERE i.organisation_id = o.id AND i.revoked_at IS NULL) AS has_link
    FROM organisations o WHERE o.status = 'confirmed'
) AS participants;
