-- name: insert_action_item$
-- Returns the id.
INSERT INTO action_items (text, due, agenda_item_id, project_id, code)
VALUES (:text, :due, :agenda_item_id, :project_id, :code) RETURNING id;

-- name: update_action_item!
-- Overwrite every column that can change.
UPDATE action_items SET text = :text, due = :due, result = :result, organisation_id = :organisation_id, assignee_id = :person_id,
    is_for_everybody = :is_for_everybody, phase = :phase, state = :state, done_on = :done_on, decision_id = :decision_id,
    published_on = :published_on, is_assignee_notified = :is_assignee_notified, notified_stage = :notified_stage, notified_due = :notified_due,
    changed_by = :changed_by, has_owner_left_project = :has_owner_left_project
WHERE id = :id;

-- name: delete_action_item!
-- The id is never used again.
DELETE FROM action_items WHERE id = :id;

-- name: find_action_item^
-- With the names of its assignees.
SELECT * FROM action_items_with_assignees WHERE id = :id;

-- name: list_action_items_for_meeting
-- In the order of the agenda, without cancelled ones.
SELECT * FROM action_items_with_assignees WHERE meeting_id = :meeting_id AND state <> 'cancelled' ORDER BY item_number, id;

-- name: list_project_milestones
-- By due date, without cancelled ones.
SELECT * FROM action_items_with_assignees WHERE project_id = :project_id AND state <> 'cancelled' ORDER BY due, id;

-- name: list_milestones
-- By due date, without cancelled ones.
-- Full scan: the road map shows every milestone.
SELECT * FROM action_items_with_assignees
WHERE (phase IS NOT NULL OR project_id IS NOT NULL) AND state <> 'cancelled' ORDER BY due, id;

-- name: list_open_action_items
-- Published, open items by due date.
-- Full scan: partial index of open action items.
SELECT * FROM action_items_with_assignees WHERE state = 'open' AND published_on IS NOT NULL ORDER BY due, id;

-- name: list_current_action_items
-- What the road map shows, by due date.
-- Full scan: the road map shows every milestone.
SELECT * FROM action_items_with_assignees
WHERE published_on IS NOT NULL
    AND (state = 'open' OR due >= :since OR (state = 'done' AND (phase IS NOT NULL OR project_id IS NOT NULL)))
ORDER BY due, id;

-- name: list_action_items_to_tell
-- By due date.
-- Full scan: by a job, after a change and once a day.
SELECT * FROM action_items_with_assignees
WHERE published_on IS NOT NULL AND (state = 'open' OR state <> COALESCE(notified_stage, '')) ORDER BY due, id;

-- name: find_decision_citation^
-- For the card of the milestone that it completed.
SELECT number, decided_on, ballot_id FROM decisions WHERE id = :id;

-- name: insert_report$
-- Returns the id.
INSERT INTO reports (action_item_id, organisation_id, html, files, is_entered, at)
VALUES (:action_item_id, :organisation_id, :html, :files, :is_entered, :at) RETURNING id;

-- name: update_report!
-- What its form asks.
UPDATE reports SET html = :html, files = :files WHERE id = :id;

-- name: delete_report!
-- The id is never used again.
DELETE FROM reports WHERE id = :id;

-- name: find_report^
-- With the name of its organisation.
SELECT r.*, o.short_name AS organisation FROM reports r JOIN organisations o ON o.id = r.organisation_id WHERE r.id = :id;

-- name: list_reports
-- Those on one action item, newest first.
SELECT r.*, o.short_name AS organisation FROM reports r JOIN organisations o ON o.id = r.organisation_id
WHERE r.action_item_id = :id ORDER BY r.id DESC;
