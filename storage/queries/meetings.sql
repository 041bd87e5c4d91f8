-- name: insert_meeting$
-- Insert an announced meeting, with a copy of the cluster's rules, and return its id.
INSERT INTO meetings (ref, title, starts_at, place, link, reply_by, status, called_by, called_at,
    quorum, threshold, whole, decision_class, notice_days)
SELECT :ref, :title, :starts_at, COALESCE(:place, ''), COALESCE(:link, ''), :reply_by, 'announced', :called_by, :called_at,
    quorum, threshold, whole, decision_class, notice_days
FROM cluster_settings WHERE id = 1
RETURNING id;

-- name: insert_agenda_item$
-- :is_added marks an item added after the meeting notice.
INSERT INTO agenda_items (meeting_id, number, title, speaker, minutes, is_added)
VALUES (:meeting_id, :number, :title, COALESCE(:speaker, ''), COALESCE(:minutes, 0), :is_added) RETURNING id;

-- name: get_meeting^
-- One meeting, with the number of its minutes if they are approved.
SELECT id, ref, title, starts_at, place, link, reply_by, status, edition, called_at, opened_at, reason,
    quorum, threshold, whole, decision_class, notice_days,
    (SELECT number FROM minutes WHERE meeting_id = meetings.id) AS minutes_number
FROM meetings WHERE id = :id;

-- name: list_meeting_ids
-- Active meetings, earliest first, then closed and cancelled ones, latest first.
-- Full scan: ids only, a few dozen a year.
SELECT id FROM meetings
ORDER BY CASE WHEN status IN ('closed', 'cancelled') THEN 1 ELSE 0 END,
    CASE WHEN status IN ('closed', 'cancelled') THEN -starts_at ELSE starts_at END, id;

-- name: list_active_meetings
-- The meetings that are announced or in progress, earliest first.
SELECT quorum, threshold, whole, decision_class, notice_days,
    id, ref, title, starts_at, place, link, reply_by, status, edition, called_at, opened_at, reason, minutes_number
FROM meetings WHERE status IN ('announced', 'registration') ORDER BY starts_at, id;

-- name: list_agenda_items
-- The current agenda. For a retitled item, `noticed` is its title in the first snapshot (the meeting notice).
SELECT id, number, title, speaker, NULLIF(minutes, 0) AS minutes, is_added, reason,
CASE WHEN is_added = 0 THEN '' ELSE COALESCE((
    SELECT value ->> 'title' FROM json_each((
        SELECT agenda FROM agenda_changes WHERE meeting_id = :meeting_id ORDER BY id LIMIT 1
    )) WHERE CAST(value ->> 'id' AS BIGINT) = agenda_items.id
), '') END AS noticed
FROM agenda_items WHERE meeting_id = :meeting_id AND number IS NOT NULL ORDER BY number;

-- name: list_seats
-- Confirmed organisations, by name.
-- Full scan: it reads every participant.
SELECT id AS organisation_id, short_name, status = 'votes' AS votes FROM organisations WHERE status <> 'former' ORDER BY folded_name, id;

-- name: list_meeting_invitees
-- One row per current representative and participant.
-- Full scan: it reads every present listing.
SELECT p.id AS person_id, p.language, o.id AS organisation_id, o.short_name, o.status = 'votes' AS votes,
    r.role = 'contact' AS is_contact
FROM organisations o
JOIN listings r ON r.organisation_id = o.id AND r.ended_at IS NULL
JOIN people p ON p.id = r.person_id
WHERE o.status <> 'former'
ORDER BY p.id, r.id;

-- name: insert_meeting_change!
-- Save the current plan as history before it is updated.
INSERT INTO meeting_changes (meeting_id, edition, starts_at, place, link, reply_by, changed_at, changed_by)
SELECT id, edition, starts_at, place, link, reply_by, :changed_at, :changed_by
FROM meetings WHERE id = :id AND edition = :edition AND status = 'announced';

-- name: list_meeting_changes
-- Each earlier start and when it was replaced, latest first.
SELECT starts_at, changed_at FROM meeting_changes WHERE meeting_id = :meeting_id ORDER BY edition DESC;

-- name: update_meeting_plan!
-- Updates no row if the meeting was changed, opened or cancelled in the meantime.
UPDATE meetings
SET starts_at = :starts_at, place = COALESCE(:place, ''), link = COALESCE(:link, ''), reply_by = :reply_by, edition = edition + 1
WHERE id = :id AND edition = :edition AND status = 'announced';

-- name: cancel_meeting!
-- Updates no row unless the meeting is announced.
UPDATE meetings
SET status = 'cancelled', reason = :reason, settled_at = :at, settled_by = :by, edition = edition + 1
WHERE id = :id AND status = 'announced';

-- name: open_meeting_check_in!
-- Updates no row unless the meeting is announced.
UPDATE meetings SET status = 'registration', opened_at = :at WHERE id = :id AND status = 'announced';

-- name: undo_open_meeting_check_in!
-- Updates no row unless check-in is open.
UPDATE meetings SET status = 'announced', opened_at = NULL, current_item_id = NULL WHERE id = :id AND status = 'registration';

-- name: close_meeting!
-- `minutes_number` is only the order of closing within the year; the minutes are numbered on approval.
UPDATE meetings
SET status = 'closed', settled_at = :at, settled_by = :by, minutes_year = :year, minutes_number = 1 + COALESCE(
    (SELECT MAX(m.minutes_number) FROM meetings m WHERE m.minutes_year = :year AND m.minutes_number IS NOT NULL), 0
)
WHERE id = :id AND status = 'registration';

-- name: list_meeting_role_holders
-- Current role holders in order of assignment.
SELECT m.person_id, p.language, p.name, m.role
FROM active_meeting_roles m JOIN people p ON p.id = m.person_id
WHERE m.meeting_id = :meeting_id ORDER BY m.id;

-- name: list_meeting_roles_for_person
-- A person's current roles, newest meeting first.
SELECT meeting_id, role FROM active_meeting_roles WHERE person_id = :person_id ORDER BY meeting_id DESC, id;

-- name: end_replaced_meeting_role!
-- A meeting has one chair and one minute taker, so end the previous holder's role.
UPDATE meeting_roles SET ended_at = :at
WHERE meeting_id = :meeting_id AND role = :role AND role IN ('chair', 'minute_taker') AND person_id <> :person_id AND ended_at IS NULL;

-- name: insert_meeting_role!
-- Changes no row if the person already holds the role and it is active.
INSERT INTO meeting_roles (meeting_id, person_id, role, given_by, since, min_level)
VALUES (:meeting_id, :person_id, :role, :given_by, :since, (SELECT level FROM access_levels WHERE person_id = :person_id))
ON CONFLICT (meeting_id, person_id, role) WHERE ended_at IS NULL
DO UPDATE SET min_level = excluded.min_level WHERE meeting_roles.min_level > excluded.min_level;

-- name: end_meeting_role!
-- Updates no row if the person does not hold the role.
UPDATE meeting_roles SET ended_at = :at
WHERE meeting_id = :meeting_id AND person_id = :person_id AND role = :role AND ended_at IS NULL;

-- name: list_meeting_role_candidates
-- People by name or else email, except rows that stand for group chats, with one organisation each.
SELECT p.id AS person_id, COALESCE(p.name, e.address) AS name, p.language, COALESCE((
        SELECT MAX(o.short_name) FROM listings r JOIN organisations o ON o.id = r.organisation_id
        WHERE r.person_id = p.id AND r.ended_at IS NULL AND o.status <> 'former'
    ), '') AS organisation
FROM people p LEFT JOIN identities e ON e.person_id = p.id AND e.channel = 'email'
WHERE COALESCE(p.name, e.address) IS NOT NULL AND NOT EXISTS (SELECT 1 FROM group_chats c WHERE c.id = p.id)
ORDER BY p.id LIMIT 10000;

-- name: count_seats$
-- The participants, with or without a vote.
-- Full scan: it counts every participant.
SELECT COUNT(*) FROM organisations WHERE status <> 'former';

-- name: count_joined_organisations$
-- The participants for which somebody has signed in.
-- Full scan: it reads every participant.
SELECT COUNT(*) FROM organisations o WHERE o.status <> 'former' AND EXISTS (
    SELECT 1 FROM listings r JOIN people p ON p.id = r.person_id
    WHERE r.organisation_id = o.id AND r.ended_at IS NULL AND p.signed_in_at IS NOT NULL
);
