-- name: give_assignment$
-- Who does what by when.
INSERT INTO assignments (meeting_id, item, ballot_id, organisation_id, given_to, text, due, given_by, given_at, told_at)
VALUES (:meeting_id, :item, :ballot_id, :organisation_id, :person_id, :text, :due, :by, :at, :told_at) RETURNING id;

-- name: get_assignment^
-- One assignment, with the names of whoever has it.
SELECT * FROM held_assignments WHERE id = :id;

-- name: list_assignments_of_meeting
-- What was given at a meeting, but for what was dropped, in the order of the agenda.
SELECT * FROM held_assignments WHERE meeting_id = :meeting_id AND state <> 'dropped' ORDER BY item, id;

-- name: list_open_assignments
-- What is still to be done and was told, the nearest date first.
SELECT * FROM held_assignments WHERE state = 'open' AND told_at IS NOT NULL ORDER BY due, id;

-- name: list_assignments_awaiting
-- What an organisation has still to do, its own and what everybody has, the nearest date first.
SELECT * FROM held_assignments WHERE state = 'open' AND told_at IS NOT NULL AND (organisation_id = :organisation_id OR organisation_id IS NULL)
ORDER BY due, id;

-- name: list_assignments_of_person
-- What was given to one person by name and is still to be done, the nearest date first.
SELECT * FROM held_assignments WHERE state = 'open' AND told_at IS NOT NULL AND given_to = :person_id
ORDER BY due, id;

-- name: list_assignments_given_to
-- What a person was given, for the file of what is kept about them.
SELECT text, given_at AS at FROM assignments WHERE given_to = :person_id ORDER BY id;

-- name: note_assignments_told!
-- The minutes are approved: from now on their assignments are awaited.
UPDATE assignments SET told_at = :at WHERE meeting_id = :meeting_id AND told_at IS NULL AND state = 'open';

-- name: settle_assignment!
-- It is done or dropped; touches no row when it was before.
UPDATE assignments SET state = :state, settled_at = :at, settled_by = :by WHERE id = :id AND state = 'open';

-- name: reopen_assignment!
-- It is not done after all.
UPDATE assignments SET state = 'open', settled_at = NULL, settled_by = NULL WHERE id = :id AND state = 'done';
