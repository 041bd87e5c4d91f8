-- name: update_absentee_progress!
-- Store the columns that only an absentee vote uses.
UPDATE meetings SET down_minutes = :down_minutes, is_extended = :is_extended, announced_result = :announced_result WHERE id = :id;

-- name: list_running_absentee_votes
-- List the absentee votes that were sent and are neither closed nor cancelled, the earliest deadline first.
SELECT * FROM meetings
WHERE is_remote = 1 AND called_at IS NOT NULL AND closed_at IS NULL AND cancel_reason IS NULL ORDER BY ends_at, id;

-- name: list_undecided_ballots
-- List the run-offs and ties of closed meetings and absentee votes that have no next round, oldest first.
-- Full scan: reads a partial index that holds only run-offs and ties.
SELECT b.* FROM ballots b JOIN meetings m ON m.id = b.meeting_id
WHERE b.verdict IN ('run_off', 'tie') AND b.cancel_reason IS NULL AND m.closed_at IS NOT NULL
    AND NOT EXISTS (SELECT 1 FROM ballots n WHERE n.previous_id = b.id AND n.cancel_reason IS NULL)
ORDER BY b.closed_at, b.id;

-- name: list_coming_agenda_items
-- List the agenda items of the meetings that have not ended, by time and position. Absentee votes are left out.
SELECT i.id, m.starts_at, i.title FROM meetings m JOIN agenda_items i ON i.meeting_id = m.id
WHERE m.is_remote = 0 AND m.ends_at > :now AND m.closed_at IS NULL AND m.cancel_reason IS NULL
ORDER BY m.starts_at, m.id, i.number;

-- name: list_absentee_roll
-- List the organisations on the rolls of an absentee vote's ballots, including those that were left out.
SELECT r.organisation_id, max(CASE WHEN r.is_left_out = 0 AND b.cancel_reason IS NULL THEN 1 ELSE 0 END) AS has_vote
FROM ballots b JOIN ballot_rolls r ON r.ballot_id = b.id
WHERE b.meeting_id = :id GROUP BY r.organisation_id ORDER BY r.organisation_id;

-- name: mark_absentee_responses!
-- Mark as answered each organisation in the JSON array :ids that has voted on every question on which it has a vote.
-- Full scan: reads the subquery, which has one row for each such organisation.
UPDATE responses SET answered_at = done.answered_at, answered_by = done.person_id, is_entered = done.is_entered
FROM (
    SELECT r.organisation_id AS voter_id, max(v.at) AS answered_at, max(v.person_id) AS person_id,
        max(CASE WHEN v.source = 'entered' THEN 1 ELSE 0 END) AS is_entered
    FROM ballots b
    JOIN ballot_rolls r ON r.ballot_id = b.id AND r.is_left_out = 0
    LEFT JOIN votes v ON v.ballot_id = b.id AND v.organisation_id = r.organisation_id
    WHERE b.meeting_id = :id AND b.cancel_reason IS NULL AND r.organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
    GROUP BY r.organisation_id HAVING count(v.at) = count(*)
) AS done
WHERE subject_type = :type AND subject_id = :id AND organisation_id = done.voter_id;

-- name: find_previous_ballot_id$
-- Find the same body's ballot that opened last before this one. A ballot that was cancelled, or held by hands and is
-- not final, does not count, because possibly nobody has read its notice.
SELECT p.id
FROM ballots b
JOIN meetings m ON m.id = b.meeting_id
JOIN meetings earlier ON earlier.body_id = m.body_id AND earlier.called_at IS NOT NULL
JOIN ballots p ON p.meeting_id = earlier.id AND p.cancel_reason IS NULL
    AND (earlier.is_remote = 1 OR p.is_pressed = 1 OR p.final_at IS NOT NULL)
WHERE b.id = :id AND p.opened_at <= b.opened_at
    AND (p.opened_at < b.opened_at OR p.id < b.id) AND (m.is_remote = 0 OR earlier.id <> m.id)
ORDER BY p.opened_at DESC, p.id DESC LIMIT 1;

-- name: list_roll_changes
-- List the organisations on only one of two rolls, and the representatives whom staff listed for the others between the
-- openings: directly, by promoting a contact, or by an invitation that was taken.
SELECT 'added' AS kind, r.name AS organisation, NULL AS person
FROM ballot_rolls r
WHERE r.ballot_id = :id
    AND NOT EXISTS (SELECT 1 FROM ballot_rolls x WHERE x.ballot_id = :previous_id AND x.organisation_id = r.organisation_id)
UNION ALL
SELECT 'removed', r.name, NULL
FROM ballot_rolls r
WHERE r.ballot_id = :previous_id
    AND NOT EXISTS (SELECT 1 FROM ballot_rolls x WHERE x.ballot_id = :id AND x.organisation_id = r.organisation_id)
UNION ALL
SELECT 'listed', r.name, COALESCE(l.name, p.name)
FROM ballot_rolls r
JOIN ballots b ON b.id = r.ballot_id
JOIN ballot_rolls x ON x.ballot_id = :previous_id AND x.organisation_id = r.organisation_id
JOIN ballots previous ON previous.id = x.ballot_id
JOIN listings l ON l.organisation_id = r.organisation_id
JOIN people p ON p.id = l.person_id
WHERE r.ballot_id = :id AND (l.ended_at IS NULL OR l.ended_at > b.opened_at) AND EXISTS (
    SELECT 1 FROM activity a
    JOIN organisers g ON g.person_id = CASE a.act WHEN 'person_listed' THEN l.listed_by ELSE a.actor_id END
        AND g.since <= a.at AND (g.ended_at IS NULL OR g.ended_at >= a.at)
    WHERE a.organisation_id = r.organisation_id AND a.listing_id = l.id AND a.at > previous.opened_at AND a.at <= b.opened_at AND (
        (a.act = 'person_listed' AND a.value <> 'contact')
        OR (a.act = 'role_changed' AND a.value <> 'contact' AND 'contact' = (
            SELECT e.value FROM activity e
            WHERE e.organisation_id = r.organisation_id AND e.listing_id = l.id AND e.id < a.id AND e.act IN ('person_listed', 'role_changed')
            ORDER BY e.id DESC LIMIT 1
        ))
    )
)
ORDER BY 1, 2, 3;
