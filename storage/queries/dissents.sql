-- name: supersede_dissent!
-- Run before inserting the organisation's new dissent.
UPDATE dissents SET superseded_at = :at
WHERE ballot_id = :ballot_id AND organisation_id = :organisation_id AND superseded_at IS NULL;

-- name: insert_dissent!
-- Add an organisation's current dissent. It is a staff entry unless its author now represents the organisation.
INSERT INTO dissents (ballot_id, organisation_id, text, ref, at, is_staff_entry)
VALUES (:ballot_id, :organisation_id, :text, :ref, :at, CASE WHEN EXISTS (
    SELECT 1 FROM people p JOIN listings m ON m.person_id = p.id
    WHERE p.ref = :ref AND m.organisation_id = :organisation_id AND m.role <> 'contact' AND m.ended_at IS NULL
) THEN 0 ELSE 1 END);

-- name: list_dissents
-- A ballot's current dissents, by organisation name as at the closing.
SELECT d.ballot_id, d.organisation_id, COALESCE(r.name, o.short_name) AS name, d.text, d.at, d.is_staff_entry, (
    SELECT p.name FROM people p WHERE p.ref = d.ref AND d.is_staff_entry = 1
) AS entered_by
FROM dissents d JOIN organisations o ON o.id = d.organisation_id
JOIN ballot_rolls r ON r.ballot_id = d.ballot_id AND r.organisation_id = d.organisation_id
WHERE d.ballot_id = :ballot_id AND d.superseded_at IS NULL ORDER BY 3, d.organisation_id;

-- name: list_voters_against
-- One row per representative and organisation that voted against.
SELECT p.id AS person_id, p.language, o.id AS organisation_id, o.short_name, o.status = 'votes' AS votes,
    r.role = 'contact' AS is_contact
FROM votes v
JOIN organisations o ON o.id = v.organisation_id AND o.status <> 'former'
JOIN listings r ON r.organisation_id = o.id AND r.ended_at IS NULL
JOIN people p ON p.id = r.person_id
WHERE v.ballot_id = :ballot_id AND v.superseded_at IS NULL AND v.choice = 'against' AND r.role <> 'contact'
ORDER BY p.id, r.id;
