-- name: insert_link$
-- Returns the id.
INSERT INTO links (supplier_id, customer_id, kind, subject, is_active, contract, state, asked_id, is_entered)
VALUES (
    :supplier_id, :customer_id, :kind, :subject, CAST(:is_active AS INTEGER), :contract,
    :state, :asked_id, CAST(:is_entered AS INTEGER)
)
RETURNING id;

-- name: update_link!
-- Overwrite every column.
UPDATE links
SET supplier_id = :supplier_id, customer_id = :customer_id, kind = :kind, subject = :subject,
    is_active = CAST(:is_active AS INTEGER), contract = :contract,
    state = :state, asked_id = :asked_id, is_entered = CAST(:is_entered AS INTEGER)
WHERE id = :id;

-- name: delete_link!
-- The id is never used again.
DELETE FROM links WHERE id = :id;

-- name: find_link^
-- In any state, with the names of its sides.
SELECT l.*, s.short_name AS supplier_name, c.short_name AS customer_name
FROM links l JOIN organisations s ON s.id = l.supplier_id JOIN organisations c ON c.id = l.customer_id
WHERE l.id = :id;

-- name: list_current_links
-- A link is listed and counted only while both sides are participants.
-- Full scan: the map needs every link; a few for each organisation.
SELECT l.*, s.short_name AS supplier_name, c.short_name AS customer_name
FROM links l JOIN organisations s ON s.id = l.supplier_id JOIN organisations c ON c.id = l.customer_id
WHERE l.state <> 'ended' AND s.status <> 'former' AND c.status <> 'former'
ORDER BY s.folded_name, c.folded_name, l.id;

-- name: insert_project$
-- Returns the id.
INSERT INTO projects (title, goal, lead_id, roles, stage, budget, starts_on, ends_on, result, needs, priority)
VALUES (:title, :goal, :lead_id, :roles, :stage, :budget, :starts_on, :ends_on, :result, :needs, :priority)
RETURNING id;

-- name: update_project!
-- Overwrite every column.
UPDATE projects
SET title = :title, goal = :goal, lead_id = :lead_id, roles = :roles, stage = :stage, budget = :budget,
    starts_on = :starts_on, ends_on = :ends_on, result = :result, needs = :needs, priority = :priority
WHERE id = :id;

-- name: delete_project!
-- Its participants must be deleted first.
DELETE FROM projects WHERE id = :id;

-- name: has_project_milestones$
-- Cancelled ones count too.
SELECT EXISTS (SELECT 1 FROM action_items WHERE project_id = :id);

-- name: find_project
-- At most one row, with the name of the lead.
SELECT p.*, o.short_name AS lead_name FROM projects p JOIN organisations o ON o.id = p.lead_id WHERE p.id = :id;

-- name: list_projects
-- By priority, then oldest first; closed ones last.
-- Full scan: the list shows every project; a few dozen.
SELECT p.*, o.short_name AS lead_name FROM projects p JOIN organisations o ON o.id = p.lead_id
ORDER BY p.stage = 'closed', p.priority IS NULL, p.priority, p.id;

-- name: list_project_participants
-- Of the projects in the JSON array :ids, by name.
SELECT m.project_id, o.id, o.short_name
FROM project_participants m JOIN organisations o ON o.id = m.organisation_id
WHERE m.project_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND o.status <> 'former'
ORDER BY o.folded_name, o.id;

-- name: insert_project_participants!
-- :ids is a JSON array.
INSERT INTO project_participants (project_id, organisation_id)
SELECT :id, CAST(value AS BIGINT) FROM json_each(:ids);

-- name: delete_project_participants!
-- All those of one project.
DELETE FROM project_participants WHERE project_id = :id;

-- name: close_links_between_merged!
-- An organisation cannot supply itself. They end, and keep both names.
UPDATE links SET state = 'ended'
WHERE supplier_id IN (:duplicate_id, :survivor_id) AND customer_id IN (:duplicate_id, :survivor_id);

-- name: delete_responses_to_ended_links!
-- Nobody is asked about a link that a merge has ended.
DELETE FROM responses
WHERE subject_type = 'link' AND answered_at IS NULL AND subject_id IN (
    SELECT id FROM links WHERE state = 'ended' AND supplier_id IN (:duplicate_id, :survivor_id)
);

-- name: move_links!
-- On either side. Ended ones keep the name under which they were stated.
UPDATE links SET
    supplier_id = CASE supplier_id WHEN :duplicate_id THEN :survivor_id ELSE supplier_id END,
    customer_id = CASE customer_id WHEN :duplicate_id THEN :survivor_id ELSE customer_id END,
    asked_id = CASE asked_id WHEN :duplicate_id THEN :survivor_id ELSE asked_id END
WHERE (supplier_id = :duplicate_id OR customer_id = :duplicate_id) AND state <> 'ended';

-- name: move_projects!
-- Those that it leads.
UPDATE projects SET lead_id = :survivor_id WHERE lead_id = :duplicate_id;

-- name: move_project_participants!
-- Unless the survivor takes part too. The row that stays is hidden, as that of any former participant.
UPDATE project_participants SET organisation_id = :survivor_id
WHERE organisation_id = :duplicate_id AND NOT EXISTS (
    SELECT 1 FROM project_participants s WHERE s.project_id = project_participants.project_id AND s.organisation_id = :survivor_id
);
