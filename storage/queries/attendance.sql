-- name: set_guests_present!
-- Mark the guests in the JSON array :ids as present or absent. Only rows that change are affected.
UPDATE meeting_guests SET is_present = :is_present
WHERE meeting_id = :meeting_id AND is_present <> :is_present
    AND person_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: update_guest_rsvp!
-- Save a guest's answer to an invitation.
UPDATE meeting_guests SET rsvp = :rsvp, rsvp_at = :now, is_rsvp_entered = :is_entered
WHERE meeting_id = :meeting_id AND person_id = :person_id;

-- name: clear_guest_rsvps!
-- Forget these guests' answers to an invitation.
UPDATE meeting_guests SET rsvp = NULL, rsvp_at = NULL, is_rsvp_entered = 0
WHERE meeting_id = :meeting_id AND person_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: list_attendee_names
-- List who attended a meeting for each organisation, by the name under which it last listed them, or else their own.
SELECT s.organisation_id, COALESCE((
    SELECT l.name FROM listings l WHERE l.organisation_id = s.organisation_id AND l.person_id = p.id
    ORDER BY l.id DESC LIMIT 1
), p.name) AS name
FROM seats s JOIN people p ON p.id = s.attendee_id WHERE s.meeting_id = :meeting_id ORDER BY s.organisation_id;

-- name: list_rsvps_among
-- List the RSVPs that some organisations gave to some meetings. Both parameters are JSON arrays of ids.
SELECT meeting_id, rsvp FROM seats
WHERE meeting_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:meeting_ids)) AND rsvp IS NOT NULL
    AND organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:organisation_ids));

-- name: find_hall_order^
-- Find the order in which the hall's lists number a meeting's invitees.
SELECT hall_order FROM meetings WHERE id = :meeting_id;

-- name: update_hall_order!
-- Save that order. :keys is a JSON array.
UPDATE meetings SET hall_order = :keys WHERE id = :meeting_id;
