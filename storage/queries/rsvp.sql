-- name: supersede_rsvp!
-- Supersede the current RSVP if the answer differs, or the organisation confirms one that staff entered.
UPDATE meeting_replies SET superseded_at = :at
WHERE meeting_id = :meeting_id AND organisation_id = :organisation_id AND superseded_at IS NULL
  AND (answer <> :answer OR (source <> '' AND :source = ''));

-- name: insert_rsvp!
-- Inserts no row if supersede_rsvp left a current RSVP in place.
INSERT INTO meeting_replies (meeting_id, organisation_id, person_id, answer, at, source)
VALUES (:meeting_id, :organisation_id, :person_id, :answer, :at, :source)
ON CONFLICT DO NOTHING;

-- name: supersede_rsvps_by_answer!
-- Invalidate RSVPs after a change of plan. :answers is a JSON array.
UPDATE meeting_replies SET superseded_at = :at
WHERE meeting_id = :meeting_id AND superseded_at IS NULL AND answer IN (SELECT value FROM json_each(:answers));

-- name: list_rsvps
-- The current RSVPs of the organisations in the JSON array :ids.
SELECT organisation_id, person_id, answer, source FROM meeting_replies
WHERE meeting_id = :meeting_id AND superseded_at IS NULL AND organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
ORDER BY organisation_id;

-- name: count_promised_votes^
-- The participants with a vote, and those of them that promised to attend.
SELECT COUNT(*) AS eligible, COUNT(CASE WHEN s.answer <> 'declined' THEN 1 END) AS promised
FROM organisations o
LEFT JOIN meeting_replies s ON s.meeting_id = :meeting_id AND s.organisation_id = o.id AND s.superseded_at IS NULL
WHERE o.status = 'votes';

-- name: count_promises$
-- The participants, observers included, that promised to attend.
SELECT COUNT(*) FROM meeting_replies s JOIN organisations o ON o.id = s.organisation_id AND o.status <> 'former'
WHERE s.meeting_id = :meeting_id AND s.superseded_at IS NULL AND s.answer <> 'declined';

-- name: list_first_seats_by_answer
-- The first :limit participants, by name, whose current RSVP is :answer.
SELECT o.id AS organisation_id, o.short_name, o.status = 'votes' AS votes FROM organisations o
WHERE o.status <> 'former' AND :answer = (
    SELECT s.answer FROM meeting_replies s WHERE s.meeting_id = :meeting_id AND s.organisation_id = o.id AND s.superseded_at IS NULL
)
ORDER BY o.folded_name, o.id LIMIT :limit;
