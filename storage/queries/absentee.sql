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

-- name: list_closed_ballots
-- List the counted ballots and the cancelled ones that had been sent, the latest first. Procedural ones are only minuted.
-- Full scan: the list shows every result; about a hundred a year.
SELECT b.id, b.question, b.correction, b.verdict, b.final_at, b.cancel_reason, COALESCE(b.closed_at, b.opened_at) AS at,
    m.is_remote, COALESCE(m.minutes_body, o.name) AS body, d.winners
FROM ballots b
JOIN meetings m ON m.id = b.meeting_id
JOIN bodies o ON o.id = m.body_id
LEFT JOIN decisions d ON d.ballot_id = b.id
WHERE b.is_procedural = 0 AND b.opened_at IS NOT NULL
    AND (b.closed_at IS NOT NULL OR (b.cancel_reason IS NOT NULL AND m.is_remote = 1))
ORDER BY COALESCE(b.closed_at, b.opened_at) DESC, b.id;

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

-- name: filter_on_absentee_roll
-- List those of the organisations in the JSON array :ids that are on a roll of an absentee vote, even if left out.
SELECT r.organisation_id FROM ballot_rolls r
WHERE r.organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
    AND EXISTS (SELECT 1 FROM ballots b WHERE b.id = r.ballot_id AND b.meeting_id = :id);

-- name: list_absentee_informed_ids
-- List the people of the organisations on an absentee vote's rolls who can vote on none of its questions.
SELECT l.person_id
FROM ballots b
JOIN ballot_rolls r ON r.ballot_id = b.id
JOIN listings l ON l.organisation_id = r.organisation_id AND l.ended_at IS NULL
WHERE b.meeting_id = :id
GROUP BY l.person_id
HAVING max(CASE WHEN r.is_left_out = 0 AND b.cancel_reason IS NULL AND l.role <> 'contact' THEN 1 ELSE 0 END) = 0;

-- name: mark_absentee_responses!
-- Mark as answered each organisation in the JSON array :ids that has voted on every question on which it has a vote.
-- The joins begin with :ids, or SQLite would read the whole roll for each vote.
-- Full scan: reads its JSON parameter and the subquery, which has one row for each such organisation.
UPDATE responses SET answered_at = done.answered_at, answered_by = done.person_id, is_entered = done.is_entered
FROM (
    SELECT r.organisation_id AS voter_id, max(v.at) AS answered_at, max(v.person_id) AS person_id,
        max(CASE WHEN v.source = 'entered' THEN 1 ELSE 0 END) AS is_entered
    FROM json_each(:ids) AS voter CROSS JOIN ballots b CROSS JOIN ballot_rolls r
    LEFT JOIN votes v ON v.ballot_id = r.ballot_id AND v.organisation_id = r.organisation_id
    WHERE b.meeting_id = :id AND b.cancel_reason IS NULL
        AND r.ballot_id = b.id AND r.organisation_id = CAST(voter.value AS BIGINT) AND r.is_left_out = 0
    GROUP BY r.organisation_id HAVING count(v.at) = count(*)
) AS done
WHERE subject_type = :type AND subject_id = :id AND organisation_id = done.voter_id;

-- name: find_last_counted_ballot_id$
-- Find the same body's latest ballot that had been counted when this one opened. Staff can count a ballot in a hall
-- without anybody's knowledge. So it is found only if its minutes had been signed or, by a ballot of the same meeting,
-- if it was sent to the hall and not cancelled.
SELECT p.id
FROM ballots b
JOIN meetings m ON m.id = b.meeting_id
JOIN meetings earlier ON earlier.body_id = m.body_id AND earlier.called_at IS NOT NULL
JOIN ballots p ON p.meeting_id = earlier.id AND p.closed_at <= b.opened_at
WHERE b.id = :id AND (p.opened_at < b.opened_at OR p.id < b.id) AND (
    (earlier.is_remote = 1 AND earlier.id <> m.id)
    OR (earlier.is_remote = 0 AND p.final_at <= b.opened_at)
    OR (earlier.is_remote = 0 AND earlier.id = m.id AND p.cancel_reason IS NULL AND EXISTS (
        SELECT 1 FROM outbox o WHERE o.subject_type = 'ballot' AND o.subject_id = p.id AND o.kind = 'hall ballot' AND o.state = 'sent'
    ))
)
ORDER BY p.opened_at DESC, p.id DESC LIMIT 1;

-- name: list_roll_listings
-- List the present and ended listings of the organisations in the JSON array :ids, in the order in which they were made.
-- A listing is by staff if its maker was an organiser then, or at any time between :since and then.
SELECT l.organisation_id, l.person_id AS record_id, COALESCE(p.merged_into_id, p.id) AS person_id,
    COALESCE(l.name, joined.name, p.name) AS name, COALESCE(maker.merged_into_id, maker.id) AS listed_by, l.listed_at,
    EXISTS (
        SELECT 1 FROM organisers g
        WHERE g.person_id IN (p.id, p.merged_into_id) AND (g.ended_at IS NULL OR g.ended_at >= l.listed_at)
    ) AS is_organiser,
    EXISTS (
        SELECT 1 FROM organisers g
        WHERE g.person_id IN (maker.id, maker.merged_into_id) AND g.since <= l.listed_at
            AND (g.ended_at IS NULL OR g.ended_at >= :since)
    ) AS is_listed_by_staff
FROM listings l
JOIN people p ON p.id = l.person_id
LEFT JOIN people joined ON joined.id = p.merged_into_id
LEFT JOIN people maker ON maker.id = l.listed_by
WHERE l.organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
ORDER BY l.listed_at, l.id;
