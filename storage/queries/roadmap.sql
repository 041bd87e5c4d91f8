-- name: insert_milestone$
-- Returns no row if the template code is already in use. ON CONFLICT would skip a milestone number.
INSERT INTO milestones (code, title, yields, phase, due, organisation_id, offsets, status, done_on, project_id)
SELECT :code, :title, :yields, :phase, :due, :organisation_id, :offsets, :status, :done_on, :project_id
WHERE NOT EXISTS (SELECT 1 FROM milestones WHERE code = :code AND code <> '' AND status <> 'cancelled')
RETURNING id;

-- name: insert_milestone_prerequisite!
-- Duplicates are ignored.
INSERT INTO milestone_needs (milestone_id, needs_id) VALUES (:milestone_id, :needs_id)
ON CONFLICT DO NOTHING;

-- name: get_milestone^
-- A milestone in any status.
SELECT * FROM milestones WHERE id = :id;

-- name: list_milestones
-- All but cancelled milestones, by due date.
SELECT * FROM milestones WHERE status <> 'cancelled' ORDER BY due, id LIMIT :limit;

-- name: list_milestones_by_ids
-- Takes a JSON array of ids.
SELECT * FROM milestones WHERE id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) ORDER BY id;

-- name: list_project_milestones
-- All but cancelled milestones of the joint projects in the JSON array :ids, by due date.
SELECT * FROM milestones WHERE project_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND status <> 'cancelled' ORDER BY due, id;

-- name: list_milestone_project_titles
-- The id of each milestone that belongs to a joint project, and the project's title.
SELECT m.id, (SELECT p.title FROM projects p WHERE p.id = m.project_id) AS title FROM milestones m WHERE m.project_id > 0;

-- name: list_milestones_presumed_done
-- Template milestones that were created as done: nobody reported them, so `done_on` is only the due date.
-- Full scan: the roadmap shows every milestone; a few dozen.
SELECT m.id FROM milestones m
WHERE m.code <> '' AND m.status = 'done'
    AND NOT EXISTS (SELECT 1 FROM milestone_reports r WHERE r.milestone_id = m.id AND r.kind = 'done')
ORDER BY m.id;

-- name: list_milestone_prerequisites
-- Takes a JSON array of milestone ids.
SELECT milestone_id, needs_id FROM milestone_needs
WHERE milestone_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
ORDER BY milestone_id, needs_id;

-- name: update_milestone_status!
-- Also clears the reminder.
UPDATE milestones SET status = :status, done_on = :done_on, remind_at = NULL WHERE id = :id;

-- name: update_milestone_due_date!
-- Changes nothing unless the milestone is open.
UPDATE milestones SET due = :due, status = 'postponed' WHERE id = :id AND status IN ('planned', 'in_progress', 'postponed');

-- name: update_milestone_owner!
-- Changes nothing if the owner is the same or the milestone is finished.
UPDATE milestones SET organisation_id = :organisation_id
WHERE id = :id AND organisation_id <> :organisation_id AND status NOT IN ('done', 'cancelled');

-- name: update_milestone_reminder!
-- Set the next reminder time of an unfinished milestone.
UPDATE milestones SET remind_at = :remind_at WHERE id = :id AND status NOT IN ('done', 'cancelled');

-- name: find_next_milestone_reminder$
-- The earliest reminder time of all milestones.
SELECT remind_at FROM milestones WHERE remind_at IS NOT NULL ORDER BY remind_at LIMIT 1;

-- name: list_milestones_with_reminder_due
-- Earliest reminder first.
SELECT * FROM milestones WHERE remind_at <= :now ORDER BY remind_at, id;

-- name: insert_milestone_report$
-- Returns no row if a report of the same kind is pending. The organisation is set only if the author represents
-- the milestone's owner.
INSERT INTO milestone_reports (
    milestone_id, kind, by_person_id, at, note, file, was_due, new_due, settled_at, settled_by, is_accepted, source, organisation_id
)
VALUES (
    :milestone_id, :kind, :by, :at, :note, :file, :was_due, :new_due, :settled_at, :settled_by, :is_accepted, :source,
    (
        SELECT m.organisation_id FROM milestones m
        JOIN listings r ON r.organisation_id = m.organisation_id AND r.person_id = :by AND r.ended_at IS NULL
        WHERE m.id = :milestone_id
    )
)
ON CONFLICT DO NOTHING
RETURNING id;

-- name: list_milestone_reports
-- A milestone's history, oldest first, with the names of each author and their organisation.
SELECT * FROM named_milestone_reports WHERE milestone_id = :milestone_id
ORDER BY id;

-- name: resolve_milestone_report!
-- Accept or reject a report, unless it has already been answered.
UPDATE milestone_reports
SET settled_at = :at, settled_by = :by, is_accepted = :is_accepted, answer = :answer
WHERE id = :id AND settled_at IS NULL;

-- name: reject_pending_milestone_reports!
-- Run when a milestone is completed or cancelled.
UPDATE milestone_reports SET settled_at = :at, settled_by = :by, is_accepted = 0
WHERE milestone_id = :milestone_id AND settled_at IS NULL;

-- name: list_pending_milestone_reports
-- Completion reports and postponement requests that await an organiser, oldest first.
SELECT * FROM named_milestone_reports
WHERE settled_at IS NULL AND kind IN ('done', 'postponement') ORDER BY id LIMIT :limit;

-- name: list_open_milestones_for_organisations
-- Earliest due date first. :ids is a JSON array.
SELECT * FROM milestones
WHERE organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND status IN ('planned', 'in_progress', 'postponed')
ORDER BY due, id;
