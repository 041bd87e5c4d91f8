-- name: get_holder^
-- Whoever holds a mandate now.
SELECT r.*, o.legal_form, p.ref, p.name, p.language, n.name AS named_by_name,
    EXISTS (SELECT 1 FROM powers w WHERE w.representative_id = r.id AND w.settled_at IS NULL) AS is_unchecked,
    COALESCE((
        SELECT d.channel FROM open_doors d WHERE d.person_id = r.person_id ORDER BY d.is_preferred DESC, d.id LIMIT 1
    ), 'none') AS door
FROM representatives r
JOIN organisations o ON o.id = r.organisation_id
JOIN people p ON p.id = r.person_id
LEFT JOIN people n ON n.id = r.named_by
WHERE r.id = :id AND r.ended_at IS NULL;

-- name: end_mandate!
-- Somebody does not act for an organisation any more; touches no row when that is over already.
UPDATE representatives SET ended_at = :at, is_voting = 0 WHERE id = :id AND ended_at IS NULL;

-- name: record_ended_mandate$
-- Who ended a mandate and why, so that it can be given back.
INSERT INTO ended_mandates (representative_id, had_vote, reason, ended_by, ended_at)
VALUES (:id, :had_vote, :reason, :by, :at)
RETURNING id;

-- name: get_ended_mandate^
-- A mandate that was ended, with its holder.
SELECT e.id, e.representative_id, r.organisation_id, r.person_id, p.name, p.language, e.had_vote, e.reason, e.given_back_at
FROM ended_mandates e
JOIN representatives r ON r.id = e.representative_id
JOIN people p ON p.id = r.person_id
WHERE e.id = :id;

-- name: list_ended_of
-- Every mandate of a person that somebody ended, oldest first.
SELECT o.short_name, e.reason, e.ended_at
FROM representatives r
JOIN ended_mandates e ON e.representative_id = r.id
JOIN organisations o ON o.id = r.organisation_id
WHERE r.person_id = :person_id
ORDER BY e.id;

-- name: record_given_back!
-- Touches no row when the mandate was given back, or its holder acts again or is gone.
UPDATE ended_mandates SET given_back_by = :by, given_back_at = :at
WHERE id = :id AND given_back_at IS NULL AND EXISTS (
    SELECT 1 FROM representatives r
    JOIN people p ON p.id = r.person_id AND p.erased_at IS NULL
    WHERE r.id = ended_mandates.representative_id AND NOT EXISTS (
        SELECT 1 FROM representatives s
        WHERE s.organisation_id = r.organisation_id AND s.person_id = r.person_id AND s.ended_at IS NULL
    )
);

-- name: clear_vote!
-- Whoever votes for an organisation does so no more: the vote goes back.
UPDATE representatives SET is_voting = 0 WHERE organisation_id = :organisation_id AND is_voting = 1 AND ended_at IS NULL;

-- name: revive_mandate!
-- A mandate holds again as it was.
UPDATE representatives SET ended_at = NULL, is_voting = :had_vote WHERE id = :id;

-- name: erase_ended_mandates_of!
-- What was written of a person when their mandate ended.
UPDATE ended_mandates SET reason = ''
WHERE representative_id IN (SELECT id FROM representatives WHERE person_id = :person_id);

-- name: offer_vote$
-- Offer the vote of an organisation to a colleague; nothing when it is offered already.
INSERT INTO handovers (organisation_id, from_id, to_id, offered_at)
SELECT :organisation_id, r.id, :to_id, :at FROM representatives r
WHERE r.organisation_id = :organisation_id AND r.is_voting = 1 AND r.ended_at IS NULL
ON CONFLICT DO NOTHING
RETURNING id;

-- name: get_handover^
-- One offer, with both people.
SELECT h.*, f.person_id AS from_person, g.name AS giver, t.person_id AS to_person, k.name AS taker
FROM handovers h
JOIN representatives f ON f.id = h.from_id JOIN people g ON g.id = f.person_id
JOIN representatives t ON t.id = h.to_id JOIN people k ON k.id = t.person_id
WHERE h.id = :id;

-- name: find_offered_vote$
-- The offer that waits for an answer; none whose giver or taker has left, or that does not vote any more.
SELECT h.id FROM handovers h
JOIN representatives f ON f.id = h.from_id AND f.ended_at IS NULL AND f.is_voting = 1
JOIN representatives t ON t.id = h.to_id AND t.ended_at IS NULL
WHERE h.organisation_id = :organisation_id AND h.settled_at IS NULL;

-- name: drop_lapsed_handovers!
-- An offer whose giver or taker has left means nothing any more.
UPDATE handovers SET settled_at = :at, is_accepted = 0
WHERE organisation_id = :organisation_id AND settled_at IS NULL AND NOT EXISTS (
    SELECT 1 FROM representatives f, representatives t
    WHERE f.id = handovers.from_id AND f.ended_at IS NULL AND f.is_voting = 1
        AND t.id = handovers.to_id AND t.ended_at IS NULL
);

-- name: settle_handover!
-- Taken, declined or taken back; touches no row when somebody got there first.
UPDATE handovers SET settled_at = :at, is_accepted = :is_accepted WHERE id = :id AND settled_at IS NULL;
