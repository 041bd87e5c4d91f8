-- name: give_assignment$
-- :told_at is NULL until the item is published, i.e. its assignees are notified.
INSERT INTO assignments (meeting_id, item, ballot_id, organisation_id, given_to, text, due, given_by, given_at, told_at)
VALUES (:meeting_id, :item, :ballot_id, :organisation_id, :person_id, :text, :due, :by, :at, :told_at) RETURNING id;

-- name: get_assignment^
-- One action item with the names of its assignees.
SELECT * FROM held_assignments WHERE id = :id;

-- name: list_assignments_of_meeting
-- In agenda order, without cancelled items.
SELECT * FROM held_assignments WHERE meeting_id = :meeting_id AND state <> 'dropped' ORDER BY item, id;

-- name: list_open_assignments
-- Published, open items by due date.
SELECT * FROM held_assignments WHERE state = 'open' AND told_at IS NOT NULL ORDER BY due, id;

-- name: list_assignments_awaiting
-- Published, open items that name this organisation or none, by due date.
SELECT * FROM held_assignments WHERE state = 'open' AND told_at IS NOT NULL AND (organisation_id = :organisation_id OR organisation_id IS NULL)
ORDER BY due, id;

-- name: list_assignments_of_person
-- Published, open items originally assigned to the person, by due date.
SELECT * FROM held_assignments WHERE state = 'open' AND told_at IS NOT NULL AND given_to = :person_id
ORDER BY due, id;

-- name: list_assignments_given_to
-- Everything ever assigned to the person, for /mydata.
SELECT text, given_at AS at FROM assignments WHERE given_to = :person_id ORDER BY id;

-- name: note_assignments_told!
-- Run when the meeting's minutes are published.
UPDATE assignments SET told_at = :at WHERE meeting_id = :meeting_id AND told_at IS NULL AND state = 'open';

-- name: settle_assignment!
-- Mark as done or dropped. Updates no row unless the item is open.
UPDATE assignments SET state = :state, settled_at = :at, settled_by = :by WHERE id = :id AND state = 'open';

-- name: reopen_assignment!
-- Updates no row unless the item is done.
UPDATE assignments SET state = 'open', settled_at = NULL, settled_by = NULL WHERE id = :id AND state = 'done';
