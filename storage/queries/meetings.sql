-- name: insert_meeting$
-- Insert a meeting or an absentee vote and return its id; update_meeting stores the rest.
INSERT INTO meetings (ref, body_id, is_remote, title, starts_at, ends_at, files)
VALUES (:ref, :body_id, :is_remote, :title, :starts_at, :ends_at, '') RETURNING id;

-- name: update_meeting!
-- Overwrite every column of a meeting that can change, apart from its real times and the state of its roll.
UPDATE meetings SET body_id = :body_id, title = :title, starts_at = :starts_at, ends_at = :ends_at, format = :format,
    place = :place, link = :link, files = :files, chair_id = :chair_id, secretary_id = :secretary_id,
    current_item_id = :current_item_id, covering_text = :covering_text, called_at = :called_at, closed_at = :closed_at,
    reply_by = :reply_by, cancel_reason = :cancel_reason
WHERE id = :id;

-- name: update_meeting_real_times!
-- Save when a meeting really began and ended. update_meeting leaves these columns alone.
UPDATE meetings SET began_at = :began_at, ended_at = :ended_at, last_business_at = :last_business_at WHERE id = :id;

-- name: update_meeting_roll_state!
-- Save a meeting's quorum rule, the force of its decisions and the version of its roll. update_meeting leaves these columns alone.
UPDATE meetings SET quorum = :quorum, legal_force = :legal_force, roll_version = :roll_version WHERE id = :id;

-- name: delete_meeting!
-- Delete a meeting. Its agenda, seats and guests must be deleted first.
DELETE FROM meetings WHERE id = :id;

-- name: find_meeting^
-- Find a meeting or an absentee vote.
SELECT * FROM meetings WHERE id = :id;

-- name: list_meetings
-- List either the meetings or the absentee votes, the latest start first.
SELECT * FROM meetings WHERE is_remote = :is_remote ORDER BY starts_at DESC, id DESC;

-- name: has_any_meeting$
-- Return whether there is any meeting or, with :is_remote, any absentee vote; optionally only a closed one.
SELECT EXISTS (SELECT 1 FROM meetings WHERE is_remote = :is_remote AND (:must_be_closed = 0 OR closed_at IS NOT NULL));

-- name: list_meeting_ids_of_guest
-- List the meetings, past ones too, of which a person is a guest.
SELECT meeting_id FROM meeting_guests WHERE person_id = :person_id ORDER BY 1;

-- name: delete_meeting_guests!
-- Remove all guests from a meeting.
DELETE FROM meeting_guests WHERE meeting_id = :meeting_id;

-- name: insert_agenda_item$
-- Insert an agenda item and return its id.
INSERT INTO agenda_items (
    meeting_id, number, title, speaker, duration_minutes, files, is_late, is_reached, heard, spoke, remarks, decided
)
VALUES (
    :meeting_id, :number, :title, :speaker, :duration_minutes, :files, :is_late, :is_reached, :heard, :spoke, :remarks, :decided
)
RETURNING id;

-- name: update_agenda_item!
-- Overwrite every column of an agenda item that can change.
UPDATE agenda_items SET number = :number, title = :title, speaker = :speaker, duration_minutes = :duration_minutes,
    files = :files, is_late = :is_late, is_reached = :is_reached, heard = :heard, spoke = :spoke, decided = :decided,
    remarks = :remarks, roll_versions = :roll_versions
WHERE id = :id;

-- name: delete_agenda_item!
-- Delete an agenda item. Its ballots must be deleted first.
DELETE FROM agenda_items WHERE id = :id;

-- name: delete_agenda!
-- Delete all agenda items of a meeting. Their ballots must be deleted first.
DELETE FROM agenda_items WHERE meeting_id = :meeting_id;

-- name: find_agenda_item^
-- Find an agenda item.
SELECT * FROM agenda_items WHERE id = :id;

-- name: list_agenda_items
-- List a meeting's items in the order of the agenda.
SELECT * FROM agenda_items WHERE meeting_id = :meeting_id ORDER BY number, id;

-- name: list_seats
-- List a meeting's stored seats by name.
SELECT * FROM seats WHERE meeting_id = :meeting_id ORDER BY name, organisation_id;

-- name: list_seats_among
-- List a meeting's stored seats of the organisations in the JSON array :ids, by name.
SELECT * FROM seats
WHERE meeting_id = :meeting_id AND organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
ORDER BY name, organisation_id;

-- name: count_voting_seats^
-- Count the RSVPs and attendance of the body's voting members or, once the meeting is closed, of its stored voting
-- seats. :promises is a JSON array of the RSVPs that mean attending. In the general assembly (body 1) nearly everybody
-- votes, so it is three times quicker to leave out the few others than to look up each member's seat.
-- Full scan: the general assembly's list is the register.
SELECT CASE
        WHEN :is_closed = 1 THEN count(*)
        WHEN :body_id = 1 THEN (SELECT count(*) FROM organisations WHERE status = 'votes')
        ELSE (SELECT count(*) FROM current_body_members WHERE body_id = :body_id)
    END AS eligible,
    count(*) FILTER (WHERE rsvp IN (SELECT value FROM json_each(:promises))) AS promised,
    count(*) FILTER (WHERE rsvp = 'online') AS promised_online,
    count(*) FILTER (WHERE is_present = 1 AND has_left = 0) AS in_hall,
    count(*) FILTER (WHERE is_present = 1) AS present
FROM seats
WHERE meeting_id = :meeting_id AND CASE
    WHEN :is_closed = 1 THEN votes = 1
    WHEN :body_id = 1 THEN organisation_id NOT IN (SELECT id FROM organisations WHERE status <> 'votes')
    ELSE organisation_id IN (SELECT organisation_id FROM current_body_members WHERE body_id = :body_id)
END;

-- name: upsert_seats!
-- Insert or overwrite seats of a meeting. :rows is a JSON array of objects with every column.
INSERT INTO seats (
    meeting_id, organisation_id, name, votes, rsvp, rsvp_by, is_present, is_online, has_left, is_entered,
    attendee_id, attendee_name, attendee_position, roll_version, check_in_group, business_since_mark
)
SELECT :meeting_id, CAST(value ->> 'organisation_id' AS BIGINT), value ->> 'name', CAST(value ->> 'votes' AS BIGINT),
    value ->> 'rsvp', CAST(value ->> 'rsvp_by' AS BIGINT), CAST(value ->> 'is_present' AS BIGINT),
    CAST(value ->> 'is_online' AS BIGINT), CAST(value ->> 'has_left' AS BIGINT), CAST(value ->> 'is_entered' AS BIGINT),
    CAST(value ->> 'attendee_id' AS BIGINT), value ->> 'attendee_name', value ->> 'attendee_position',
    CAST(value ->> 'roll_version' AS BIGINT), CAST(value ->> 'check_in_group' AS BIGINT),
    CAST(value ->> 'business_since_mark' AS BIGINT)
FROM json_each(:rows) WHERE TRUE
ON CONFLICT (meeting_id, organisation_id) DO UPDATE SET name = excluded.name, votes = excluded.votes,
    rsvp = excluded.rsvp, rsvp_by = excluded.rsvp_by, is_present = excluded.is_present, is_online = excluded.is_online,
    has_left = excluded.has_left, is_entered = excluded.is_entered, attendee_id = excluded.attendee_id,
    attendee_name = excluded.attendee_name, attendee_position = excluded.attendee_position,
    roll_version = excluded.roll_version, check_in_group = excluded.check_in_group,
    business_since_mark = excluded.business_since_mark;

-- name: count_business_in_seats!
-- Count one more step of business for every organisation that came to a meeting.
UPDATE seats SET business_since_mark = business_since_mark + 1 WHERE meeting_id = :meeting_id AND is_present = 1;

-- name: find_last_voted_roll_version$
-- Return the latest version of a meeting's roll with which a ballot has opened; 0 if none has. A ballot that was
-- cancelled before its count is not minuted, and is left out.
SELECT coalesce(max(s.roll_version), 0)
FROM ballots b
JOIN ballot_rolls r ON r.ballot_id = b.id
JOIN seats s ON s.meeting_id = b.meeting_id AND s.organisation_id = r.organisation_id
WHERE b.meeting_id = :meeting_id AND (b.cancel_reason IS NULL OR b.verdict IS NOT NULL);

-- name: delete_seats!
-- Delete all seats of a meeting.
DELETE FROM seats WHERE meeting_id = :meeting_id;

-- name: list_unclosed_meetings
-- List the meetings, but not absentee votes, that are neither closed nor cancelled, the earliest start first.
SELECT * FROM meetings WHERE is_remote = 0 AND closed_at IS NULL AND cancel_reason IS NULL ORDER BY starts_at, id;

-- name: list_body_ids_of_person
-- List the bodies with a member for which a person is listed.
SELECT 1 AS body_id FROM listings r JOIN organisations o ON o.id = r.organisation_id
WHERE r.person_id = :person_id AND r.ended_at IS NULL AND o.status <> 'former'
UNION
SELECT m.body_id FROM listings r JOIN body_members m ON m.organisation_id = r.organisation_id
WHERE r.person_id = :person_id AND r.ended_at IS NULL
ORDER BY 1;

-- name: list_meeting_guests
-- List a meeting's guests in the order in which they became known to the cluster.
SELECT g.person_id, COALESCE(p.name, '') AS name, g.is_present, g.rsvp, g.rsvp_at, g.is_rsvp_entered,
    (SELECT i.address FROM identities i WHERE i.person_id = p.id AND i.channel = 'email') AS email
FROM meeting_guests g JOIN people p ON p.id = g.person_id WHERE g.meeting_id = :meeting_id ORDER BY g.person_id;

-- name: delete_other_meeting_guests!
-- Remove a meeting's guests who are not in the JSON array :ids.
DELETE FROM meeting_guests
WHERE meeting_id = :meeting_id AND person_id NOT IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: insert_meeting_guests!
-- Add the people in the JSON array :ids to a meeting's guests. Those who are guests already stay as they are.
INSERT INTO meeting_guests (meeting_id, person_id, listed_at)
SELECT :meeting_id, CAST(value AS BIGINT), :now FROM json_each(:ids) WHERE TRUE
ON CONFLICT (meeting_id, person_id) DO NOTHING;

-- name: find_guest_without_address$
-- Return the id of a guest of any meeting who has this name and no address.
SELECT min(p.id) FROM meeting_guests g JOIN people p ON p.id = g.person_id
WHERE p.name = :name AND NOT EXISTS (SELECT 1 FROM identities i WHERE i.person_id = p.id);

-- name: list_invited_person_ids
-- List a meeting's guests, and its chair and secretary while they belong to the cluster, if they have an address.
SELECT DISTINCT i.person_id FROM identities i
WHERE i.person_id IN (
    SELECT person_id FROM meeting_guests WHERE meeting_id = :meeting_id
    UNION ALL SELECT person_id FROM insiders WHERE person_id IN (:chair_id, :secretary_id)
)
ORDER BY i.person_id;

-- name: list_possible_officers
-- List everybody who has a name, with the first participant for which they are listed.
-- Full scan: a picker offers all of them.
SELECT p.id, p.name,
    (
        SELECT min(o.short_name) FROM listings r JOIN organisations o ON o.id = r.organisation_id
        WHERE r.person_id = p.id AND r.ended_at IS NULL AND o.status <> 'former'
    ) AS organisation,
    EXISTS (SELECT 1 FROM insiders i WHERE i.person_id = p.id) AS is_insider,
    EXISTS (SELECT 1 FROM meeting_guests g WHERE g.person_id = p.id) AS is_guest
FROM people p WHERE p.name IS NOT NULL AND NOT EXISTS (SELECT 1 FROM group_chats c WHERE c.id = p.id)
ORDER BY p.name, p.id;

-- name: list_searched_meetings
-- Those in a hall, with a row for each item of the agenda. Keep it in step with `may_see`.
-- :guest_id is the person whose meetings alone are searched, or 0 for all meetings.
SELECT m.id, m.starts_at AS at, m.title, m.place, i.title AS item, i.speaker,
    CASE WHEN m.cancel_reason IS NOT NULL THEN 'cancelled' END AS void
FROM meetings m LEFT JOIN agenda_items i ON i.meeting_id = m.id
WHERE m.is_remote = 0 AND (:guest_id = 0 OR m.id IN (SELECT meeting_id FROM meeting_guests WHERE person_id = :guest_id))
ORDER BY m.starts_at DESC, m.id DESC, i.number;
