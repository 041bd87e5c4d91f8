-- name: get_mandate_holder^
-- Returns no row if the mandate has ended.
SELECT r.*, o.legal_form, p.ref, p.name, p.language, n.name AS named_by_name,
    EXISTS (SELECT 1 FROM identities i WHERE i.person_id = r.person_id) AS has_account,
    EXISTS (SELECT 1 FROM powers w WHERE w.representative_id = r.id AND w.settled_at IS NULL) AS is_unchecked,
    COALESCE((
        SELECT d.channel FROM reachable_identities d WHERE d.person_id = r.person_id ORDER BY d.is_preferred DESC, d.id LIMIT 1
    ), 'none') AS channel
FROM representatives r
JOIN organisations o ON o.id = r.organisation_id
JOIN people p ON p.id = r.person_id
LEFT JOIN people n ON n.id = r.named_by
WHERE r.id = :id AND r.ended_at IS NULL;

-- name: can_admit$
-- True for the voting representative, and for anyone if the organisation never had a representative.
SELECT COALESCE(MAX(CASE WHEN person_id = :person_id AND ended_at IS NULL THEN is_voting ELSE 0 END), 1)
FROM representative_history WHERE organisation_id = :organisation_id;

-- name: find_last_representative$
-- The voting representative, or else whoever stayed longest.
SELECT person_id FROM representative_history WHERE organisation_id = :organisation_id
ORDER BY is_voting DESC, ended_at DESC NULLS FIRST, id LIMIT 1;

-- name: can_return_to_vacant_place$
-- Whether an ended mandate had the vote, and nobody has represented the organisation since.
-- False if returning would get round a second approval: of the dismissal, or of a voting right given since.
SELECT e.had_vote = 1 AND NOT EXISTS (
    SELECT 1 FROM proposals p WHERE p.organisation_id = r.organisation_id AND p.is_confirmed = 1 AND (
        (p.act = 'dismissal' AND p.person_id = r.person_id AND p.settled_at >= e.ended_at)
        OR (p.act = 'vote' AND p.settled_at > e.ended_at AND COALESCE(p.settled_by, 0) <> p.proposed_by)
    )
) AND NOT EXISTS (
    SELECT 1 FROM representative_history s LEFT JOIN ended_mandates later ON later.representative_id = s.id
    WHERE s.organisation_id = r.organisation_id
        AND (s.ended_at IS NULL OR s.ended_at > e.ended_at OR later.id > e.id)
)
FROM ended_mandates e JOIN representatives r ON r.id = e.representative_id WHERE e.id = :id;

-- name: has_had_other_representative$
-- Present or former.
SELECT EXISTS (SELECT 1 FROM representative_history WHERE organisation_id = :organisation_id AND person_id <> :person_id);

-- name: find_last_mandate_ended_by$
-- Ignores contacts and restored mandates.
SELECT e.ended_by FROM representative_history r JOIN ended_mandates e ON e.representative_id = r.id
WHERE r.organisation_id = :organisation_id AND e.given_back_at IS NULL ORDER BY e.id DESC LIMIT 1;

-- name: end_mandate!
-- Changes no row if the mandate has already ended.
UPDATE representatives SET ended_at = :at, is_voting = 0 WHERE id = :id AND ended_at IS NULL;

-- name: insert_ended_mandate$
-- Record who ended a mandate and why, so that it can be restored.
INSERT INTO ended_mandates (representative_id, had_vote, reason, ended_by, ended_at)
VALUES (:id, :had_vote, :reason, :by, :at)
RETURNING id;

-- name: get_ended_mandate^
-- Includes the former holder.
SELECT e.id, e.representative_id, r.organisation_id, r.person_id, p.name, p.language, e.had_vote, e.reason, e.ended_at, e.given_back_at
FROM ended_mandates e
JOIN representatives r ON r.id = e.representative_id
JOIN people p ON p.id = r.person_id
WHERE e.id = :id;

-- name: list_ended_mandates_by_person
-- Oldest first.
SELECT o.short_name, e.reason, e.ended_at
FROM representatives r
JOIN ended_mandates e ON e.representative_id = r.id
JOIN organisations o ON o.id = r.organisation_id
WHERE r.person_id = :person_id
ORDER BY e.id;

-- name: mark_mandate_restored!
-- Changes no row if it is already restored, or the holder is erased or has a new mandate there.
UPDATE ended_mandates SET given_back_by = :by, given_back_at = :at
WHERE id = :id AND given_back_at IS NULL AND EXISTS (
    SELECT 1 FROM representatives r
    JOIN people p ON p.id = r.person_id AND p.erased_at IS NULL
    WHERE r.id = ended_mandates.representative_id AND NOT EXISTS (
        SELECT 1 FROM representatives s
        WHERE s.organisation_id = r.organisation_id AND s.person_id = r.person_id AND s.ended_at IS NULL
    )
);

-- name: unset_voting_representative!
-- Take the vote from the current voting representative.
UPDATE representatives SET is_voting = 0 WHERE organisation_id = :organisation_id AND is_voting = 1 AND ended_at IS NULL;

-- name: set_voting_representative!
-- Run unset_voting_representative first: only one can hold the vote.
UPDATE representatives SET is_voting = 1 WHERE id = :id;

-- name: restore_mandate!
-- Make a mandate current again, without the vote.
UPDATE representatives SET ended_at = NULL, is_voting = 0 WHERE id = :id;

-- name: erase_person_mandate_end_reasons!
-- Part of erasing a person's data.
UPDATE ended_mandates SET reason = ''
WHERE representative_id IN (SELECT id FROM representatives WHERE person_id = :person_id);

-- name: insert_handover$
-- Returns no row if another offer is pending or nobody has the vote.
INSERT INTO handovers (organisation_id, from_id, to_id, offered_at)
SELECT :organisation_id, r.id, :to_id, :at FROM representatives r
WHERE r.organisation_id = :organisation_id AND r.is_voting = 1 AND r.ended_at IS NULL
ON CONFLICT DO NOTHING
RETURNING id;

-- name: get_handover^
-- Includes the person ids and names of both parties.
SELECT h.*, f.person_id AS from_person_id, g.name AS from_name, t.person_id AS to_person_id, k.name AS to_name
FROM handovers h
JOIN representatives f ON f.id = h.from_id JOIN people g ON g.id = f.person_id
JOIN representatives t ON t.id = h.to_id JOIN people k ON k.id = t.person_id
WHERE h.id = :id;

-- name: find_pending_handover$
-- Ignores an offer if either party has left or its sender no longer has the vote.
SELECT h.id FROM handovers h
JOIN representatives f ON f.id = h.from_id AND f.ended_at IS NULL AND f.is_voting = 1
JOIN representatives t ON t.id = h.to_id AND t.ended_at IS NULL
WHERE h.organisation_id = :organisation_id AND h.settled_at IS NULL;

-- name: close_open_handovers!
-- Those of one organisation, without moving its vote.
UPDATE handovers SET settled_at = :at, is_accepted = 0 WHERE organisation_id = :organisation_id AND settled_at IS NULL;

-- name: close_handover!
-- Record that an offer was accepted, declined or withdrawn. Changes no row if already closed.
UPDATE handovers SET settled_at = :at, is_accepted = :is_accepted WHERE id = :id AND settled_at IS NULL;

-- name: close_all_handovers!
-- Without moving any vote.
-- Full scan: once after a restore.
UPDATE handovers SET settled_at = :at, is_accepted = 0 WHERE settled_at IS NULL;
