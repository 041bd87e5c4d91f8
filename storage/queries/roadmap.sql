-- name: insert_action_item$
-- Insert an action item and return its id; update_action_item stores the rest.
INSERT INTO action_items (text, due, agenda_item_id, project_id, code)
VALUES (:text, :due, :agenda_item_id, :project_id, :code) RETURNING id;

-- name: update_action_item!
-- Overwrite every column of an action item that can change.
UPDATE action_items SET text = :text, due = :due, result = :result, organisation_id = :organisation_id, assignee_id = :person_id,
    is_for_everybody = :is_for_everybody, phase = :phase, state = :state, done_on = :done_on, decision_id = :decision_id,
    published_on = :published_on, is_assignee_notified = :is_assignee_notified, notified_stage = :notified_stage, notified_due = :notified_due,
    changed_by = :changed_by, has_owner_left_project = :has_owner_left_project, achieved_result = :achieved_result,
    is_unassigned = :is_unassigned, is_move_public = :is_move_public, started_on = :started_on,
    private_reason_id = :private_reason_id, public_reason_id = :public_reason_id, is_due_chosen = :is_due_chosen
WHERE id = :id;

-- name: delete_action_item!
-- Delete an action item.
DELETE FROM action_items WHERE id = :id;

-- name: find_action_item^
-- Find an action item, with the names of its assignees.
SELECT * FROM action_items_with_assignees WHERE id = :id;

-- name: list_action_items_for_meeting
-- List a meeting's action items in the order of the agenda, without cancelled ones.
SELECT * FROM action_items_with_assignees WHERE meeting_id = :meeting_id AND state <> 'cancelled' ORDER BY item_number, id;

-- name: list_milestones
-- List the milestones of the cluster and its projects by due date, without cancelled ones.
-- Full scan: the road map shows every milestone.
SELECT * FROM action_items_with_assignees
WHERE (phase IS NOT NULL OR project_id IS NOT NULL) AND state <> 'cancelled' ORDER BY due, id;

-- name: list_done_by_repealed_decisions
-- List the items that are done by a decision which has since been repealed, by due date.
-- Full scan: nothing indexes so rare a case, and only its rows are loaded.
SELECT * FROM action_items_with_assignees
WHERE state = 'done' AND decision_id IN (SELECT id FROM decisions WHERE repealed_by_id IS NOT NULL) ORDER BY due, id;

-- name: list_open_action_items
-- List the published, open items by due date.
-- Full scan: partial index of open action items.
SELECT * FROM action_items_with_assignees WHERE state = 'open' AND published_on IS NOT NULL ORDER BY due, id;

-- name: list_current_action_items
-- List what the road map shows, by due date: the published items that are open, due from :since, or done milestones.
-- Full scan: the road map shows every milestone.
SELECT * FROM action_items_with_assignees
WHERE published_on IS NOT NULL
    AND (state = 'open' OR due >= :since OR (state = 'done' AND (phase IS NOT NULL OR project_id IS NOT NULL)))
ORDER BY due, id;

-- name: list_assignment_ids
-- List the published items that were given at a meeting or are no milestones, without cancelled ones: first the open
-- ones by due date, then the others with the latest first.
-- Full scan: the list has those of all years.
SELECT id FROM action_items
WHERE published_on IS NOT NULL AND state <> 'cancelled' AND (agenda_item_id IS NOT NULL OR (phase IS NULL AND project_id IS NULL))
ORDER BY state <> 'open', CASE state WHEN 'open' THEN due ELSE '' END, due DESC, id;

-- name: list_action_items_among
-- List the action items in the JSON array :ids.
SELECT * FROM action_items_with_assignees WHERE id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: list_action_items_to_tell
-- List the published action items that are open, or of whose end nobody has been told, by due date.
-- Full scan: only a job runs it, after a change and once a day.
SELECT * FROM action_items_with_assignees
WHERE published_on IS NOT NULL AND (state = 'open' OR state <> COALESCE(notified_stage, '')) ORDER BY due, id;

-- name: list_action_item_edits
-- List the fields of action items that were edited, with the answers that they had before.
SELECT subject_id, field, old_value FROM changes WHERE subject_type = 'action_item' AND action = 'edited';

-- name: insert_report$
-- Insert a report on an action item and return its id.
INSERT INTO reports (action_item_id, organisation_id, html, files, is_entered, at, done_on, is_public)
VALUES (:action_item_id, :organisation_id, :html, :files, :is_entered, :at, :done_on, :is_public) RETURNING id;

-- name: update_report!
-- Overwrite a report's text, files and day, and whether staff entered them.
UPDATE reports SET html = :html, files = :files, done_on = :done_on, is_entered = :is_entered WHERE id = :id;

-- name: delete_report!
-- Delete a report.
DELETE FROM reports WHERE id = :id;

-- name: find_report^
-- Find a report, with the name of its organisation.
SELECT r.*, o.short_name AS organisation FROM reports r JOIN organisations o ON o.id = r.organisation_id WHERE r.id = :id;

-- name: list_reports
-- List the reports on an action item, newest first.
SELECT r.*, o.short_name AS organisation FROM reports r JOIN organisations o ON o.id = r.organisation_id
WHERE r.action_item_id = :id ORDER BY r.id DESC;

-- name: list_searched_action_items
-- Milestones too. One that was given at a meeting is published with the minutes.
-- Full scan: a search reads everything.
SELECT a.id, a.due, a.text, a.result, o.short_name, CASE a.state WHEN 'cancelled' THEN 'cancelled' END AS void
FROM action_items a LEFT JOIN organisations o ON o.id = a.organisation_id
WHERE a.published_on IS NOT NULL ORDER BY a.id DESC;
