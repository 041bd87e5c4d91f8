-- name: insert_meeting_roll!
-- Snapshot the participants; later membership changes do not affect the roll.
-- Full scan: it reads every participant.
INSERT INTO meeting_roll (meeting_id, organisation_id, votes)
SELECT :meeting_id, id, CASE status WHEN 'votes' THEN 1 ELSE 0 END FROM organisations WHERE status <> 'former';

-- name: insert_meeting_roll_as_of!
-- Snapshot the participants at :at, according to the activity log. Merged and deleted rows were mistakes, and are left out.
-- Full scan: once for a meeting that is recorded afterwards.
INSERT INTO meeting_roll (meeting_id, organisation_id, votes)
SELECT :meeting_id, id, CASE status WHEN 'votes' THEN 1 ELSE 0 END FROM (
    SELECT o.id, (
        SELECT a.value FROM activity a
        WHERE a.organisation_id = o.id AND a.at <= :at AND a.act IN ('organisation_added', 'status_changed')
        ORDER BY a.id DESC LIMIT 1
    ) AS status
    FROM organisations o WHERE o.merged_into_id IS NULL AND o.deleted_at IS NULL
) AS earlier
WHERE status <> 'former';

-- name: delete_meeting_roll!
-- Used when the opening of check-in is undone.
DELETE FROM meeting_roll WHERE meeting_id = :meeting_id;

-- name: has_attendance$
-- Whether the meeting has any check-in, including withdrawn ones.
SELECT EXISTS (SELECT 1 FROM attendance WHERE meeting_id = :meeting_id);

-- name: count_meeting_quorum^
-- The voting organisations on the roll, and those of them that are checked in. Observers are few, so they are subtracted.
SELECT COUNT(CASE WHEN l.votes = 1 THEN 1 END) AS eligible, (
    SELECT COUNT(organisation_id) FROM attendance WHERE meeting_id = :meeting_id AND withdrawn_at IS NULL
) - COUNT(CASE WHEN l.votes = 0 AND EXISTS (
    SELECT 1 FROM attendance a
    WHERE a.meeting_id = l.meeting_id AND a.organisation_id = l.organisation_id AND a.withdrawn_at IS NULL
) THEN 1 END) AS registered
FROM meeting_roll l WHERE l.meeting_id = :meeting_id;

-- name: count_meeting_roll$
-- Observers included.
SELECT COUNT(*) FROM meeting_roll WHERE meeting_id = :meeting_id;

-- name: count_expected_attendees$
-- The organisations on the roll that promised to attend and are not checked in.
SELECT COUNT(*) FROM meeting_replies s
JOIN meeting_roll l ON l.meeting_id = s.meeting_id AND l.organisation_id = s.organisation_id
WHERE s.meeting_id = :meeting_id AND s.superseded_at IS NULL AND s.answer <> 'declined' AND NOT EXISTS (
    SELECT 1 FROM attendance a
    WHERE a.meeting_id = s.meeting_id AND a.organisation_id = s.organisation_id AND a.withdrawn_at IS NULL
);

-- name: list_meeting_roll_names
-- By name.
SELECT o.id, o.short_name FROM meeting_roll l JOIN organisations o ON o.id = l.organisation_id
WHERE l.meeting_id = :meeting_id ORDER BY o.folded_name, o.id;

-- name: list_first_on_meeting_roll
-- The first :limit on the roll, by name, of those who promised to attend (:has_promised is 1) or of the others (0).
SELECT o.id FROM organisations o
WHERE :has_promised = (
    SELECT COUNT(*) FROM meeting_replies s
    WHERE s.meeting_id = :meeting_id AND s.organisation_id = o.id AND s.superseded_at IS NULL AND s.answer <> 'declined'
) AND EXISTS (SELECT 1 FROM meeting_roll l WHERE l.meeting_id = :meeting_id AND l.organisation_id = o.id)
ORDER BY o.folded_name, o.id LIMIT :limit;

-- name: list_meeting_roll_entries
-- The organisations in the JSON array :ids that are on the roll, with current RSVPs and check-ins.
SELECT o.id AS organisation_id, o.short_name, o.legal_form, l.votes, s.answer, a.mode, a.authority, a.proxy_number, a.proxy_date, a.proxy_until, a.at,
    a.person_id, COALESCE(a.name, p.name) AS name, COALESCE(a.position, (
        SELECT r.position FROM listings r
        WHERE r.organisation_id = a.organisation_id AND r.person_id = a.person_id ORDER BY r.id DESC LIMIT 1
    )) AS position
FROM meeting_roll l
JOIN organisations o ON o.id = l.organisation_id
LEFT JOIN attendance a ON a.meeting_id = l.meeting_id AND a.organisation_id = l.organisation_id AND a.withdrawn_at IS NULL
LEFT JOIN people p ON p.id = a.person_id
LEFT JOIN meeting_replies s ON s.meeting_id = l.meeting_id AND s.organisation_id = l.organisation_id AND s.superseded_at IS NULL
WHERE l.meeting_id = :meeting_id AND l.organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
ORDER BY l.organisation_id;

-- name: list_counted_departures
-- A closed meeting's check-ins that a ballot counted and that were then withdrawn, oldest first. Leaves out the false ones:
-- those that the organisation disputed, and all of an organisation that was removed after the closing.
SELECT a.id, c.id AS current_id,
    o.id AS organisation_id, o.short_name, o.legal_form, l.votes, NULL AS answer, a.mode, a.authority, a.proxy_number, a.proxy_date, a.proxy_until, a.at,
    a.person_id, COALESCE(a.name, p.name) AS name, COALESCE(a.position, (
        SELECT r.position FROM listings r
        WHERE r.organisation_id = a.organisation_id AND r.person_id = a.person_id ORDER BY r.id DESC LIMIT 1
    )) AS position
FROM meetings m
JOIN attendance a ON a.meeting_id = m.id AND a.withdrawn_at IS NOT NULL
JOIN meeting_roll l ON l.meeting_id = m.id AND l.organisation_id = a.organisation_id
JOIN organisations o ON o.id = a.organisation_id
LEFT JOIN people p ON p.id = a.person_id
LEFT JOIN attendance c ON c.meeting_id = m.id AND c.organisation_id = a.organisation_id AND c.withdrawn_at IS NULL
WHERE m.id = :meeting_id AND m.settled_at IS NOT NULL AND EXISTS (
    SELECT 1 FROM ballots b
    WHERE b.meeting_id = m.id AND b.verdict NOT IN ('', 'void') AND b.closed_at >= a.at AND b.closed_at < a.withdrawn_at
) AND NOT EXISTS (
    SELECT 1 FROM staff_entries e
    WHERE e.meeting_id = m.id AND e.organisation_id = a.organisation_id AND e.kind = 'check_in' AND e.at = a.at AND e.state = 'disputed'
) AND (c.id IS NOT NULL OR NOT EXISTS (
    SELECT 1 FROM attendance x WHERE x.meeting_id = m.id AND x.organisation_id = a.organisation_id AND x.withdrawn_at >= m.settled_at
))
ORDER BY a.id;

-- name: count_most_present_at_ballot$
-- The most voting organisations that were present when one ballot closed. Of withdrawn check-ins, only :ids count.
SELECT COUNT(*) FROM ballots b
JOIN attendance a ON a.meeting_id = b.meeting_id AND a.at <= b.closed_at AND (
    a.withdrawn_at IS NULL OR (a.withdrawn_at > b.closed_at AND a.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)))
)
JOIN meeting_roll l ON l.meeting_id = a.meeting_id AND l.organisation_id = a.organisation_id AND l.votes = 1
WHERE b.meeting_id = :meeting_id AND b.verdict NOT IN ('', 'void')
GROUP BY b.id ORDER BY 1 DESC LIMIT 1;

-- name: list_meeting_guests
-- In order of arrival. Withdrawn and erased guests have no name.
SELECT *, NULL AS legal_form FROM attendance
WHERE meeting_id = :meeting_id AND organisation_id IS NULL AND name IS NOT NULL ORDER BY id;

-- name: withdraw_guest!
-- Clear the entry and keep its row.
UPDATE attendance SET withdrawn_at = :at, name = NULL, position = NULL
WHERE id = :id AND meeting_id = :meeting_id AND organisation_id IS NULL AND withdrawn_at IS NULL;

-- name: insert_attendance!
-- Inserts no row if the organisation is already checked in.
INSERT INTO attendance (
    meeting_id, organisation_id, person_id, name, position, registered_by, mode, authority, proxy_number, proxy_date, proxy_until, at
)
VALUES (
    :meeting_id, :organisation_id, :person_id, :name, :position, :registered_by, :mode, :authority,
    :proxy_number, :proxy_date, :proxy_until, :at
)
ON CONFLICT DO NOTHING;

-- name: detach_attendance!
-- Turn a person's check-ins into ones with a typed name.
UPDATE attendance SET person_id = NULL, name = :name, position = :position WHERE person_id = :person_id;

-- name: withdraw_attendance!
-- Updates no row if the organisation is not checked in.
UPDATE attendance SET withdrawn_at = :at
WHERE meeting_id = :meeting_id AND organisation_id = :organisation_id AND withdrawn_at IS NULL;

-- name: restore_attendance!
-- Restore the attendee's last check-in withdrawn after the meeting closed, unless the organisation is checked in.
UPDATE attendance SET withdrawn_at = NULL, position = :position,
    proxy_number = :proxy_number, proxy_date = :proxy_date, proxy_until = :proxy_until
WHERE id = (
    SELECT MAX(id) FROM attendance
    WHERE meeting_id = :meeting_id AND organisation_id = :organisation_id AND (person_id = :person_id OR name = :name)
        AND authority = :authority AND withdrawn_at >= (SELECT m.settled_at FROM meetings m WHERE m.id = :meeting_id)
)
AND NOT EXISTS (
    SELECT 1 FROM attendance a
    WHERE a.meeting_id = :meeting_id AND a.organisation_id = :organisation_id AND a.withdrawn_at IS NULL
);

-- name: is_present$
-- Whether an organisation is currently checked in.
SELECT EXISTS (
    SELECT 1 FROM attendance
    WHERE meeting_id = :meeting_id AND organisation_id = :organisation_id AND withdrawn_at IS NULL
);

-- name: list_present_at
-- Organisations that were checked in at :at, regardless of later changes.
SELECT organisation_id FROM attendance
WHERE meeting_id = :meeting_id AND organisation_id IS NOT NULL AND at <= :at AND (withdrawn_at IS NULL OR withdrawn_at > :at);

-- name: list_active_check_in_codes
-- Codes of the meetings whose check-in is open.
SELECT d.meeting_id, d.code, d.link FROM hall_codes d
JOIN meetings m ON m.id = d.meeting_id AND m.status = 'registration'
ORDER BY d.meeting_id;

-- name: insert_check_in_code!
-- :link is the deep-link payload in the QR code.
INSERT INTO hall_codes (meeting_id, code, link) VALUES (:meeting_id, :code, :link);

-- name: delete_check_in_code!
-- Delete the code left from an opening that was undone.
DELETE FROM hall_codes WHERE meeting_id = :meeting_id;

-- name: find_failed_code_attempts^
-- A person's consecutive wrong codes, if the last was after :since.
SELECT many, at FROM wrong_codes WHERE person_id = :person_id AND at > :since;

-- name: upsert_failed_code_attempts!
-- :count is the new total.
INSERT INTO wrong_codes (person_id, many, at) VALUES (:person_id, :count, :at)
ON CONFLICT (person_id) DO UPDATE SET many = excluded.many, at = excluded.at;

-- name: delete_all_failed_code_attempts!
-- Run when a new code is created, since earlier guesses reveal nothing about it.
DELETE FROM wrong_codes;

-- name: delete_failed_code_attempts!
-- Run after a correct code, and when a person's data is erased.
DELETE FROM wrong_codes WHERE person_id = :person_id;

-- name: count_attendance
-- Number of meetings attended, per organisation.
-- Full scan: index only, a few thousand rows, if quorum is at risk.
SELECT organisation_id, COUNT(*) AS meeting_count FROM attendance
WHERE withdrawn_at IS NULL AND organisation_id IS NOT NULL GROUP BY organisation_id;
