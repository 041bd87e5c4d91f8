-- name: insert_link$
-- Insert a link and return its id.
INSERT INTO links (
    supplier_id, customer_id, kind, subject, is_active, contract, state, asked_id, is_entered,
    has_contract, is_changed, has_supplier_confirmed, has_customer_confirmed
)
VALUES (
    :supplier_id, :customer_id, :kind, :subject, CAST(:is_active AS INTEGER), :contract,
    :state, :asked_id, CAST(:is_entered AS INTEGER), CAST(:has_contract AS INTEGER), CAST(:is_changed AS INTEGER),
    CAST(:has_supplier_confirmed AS INTEGER), CAST(:has_customer_confirmed AS INTEGER)
)
RETURNING id;

-- name: update_link!
-- Overwrite every column of a link.
UPDATE links
SET supplier_id = :supplier_id, customer_id = :customer_id, kind = :kind, subject = :subject,
    is_active = CAST(:is_active AS INTEGER), contract = :contract,
    state = :state, asked_id = :asked_id, is_entered = CAST(:is_entered AS INTEGER),
    has_contract = CAST(:has_contract AS INTEGER), is_changed = CAST(:is_changed AS INTEGER),
    has_supplier_confirmed = CAST(:has_supplier_confirmed AS INTEGER),
    has_customer_confirmed = CAST(:has_customer_confirmed AS INTEGER)
WHERE id = :id;

-- name: delete_link!
-- Delete a link.
DELETE FROM links WHERE id = :id;

-- name: find_link^
-- Find a link in any state, with the names of its sides.
SELECT l.*, s.short_name AS supplier_name, c.short_name AS customer_name
FROM links l JOIN organisations s ON s.id = l.supplier_id JOIN organisations c ON c.id = l.customer_id
WHERE l.id = :id;

-- name: list_current_links
-- List the links that have not ended and whose sides are both still participants.
-- Full scan: the map needs every link; a few for each organisation.
SELECT l.*, s.short_name AS supplier_name, c.short_name AS customer_name
FROM links l JOIN organisations s ON s.id = l.supplier_id JOIN organisations c ON c.id = l.customer_id
WHERE l.state <> 'ended' AND s.status <> 'former' AND c.status <> 'former'
ORDER BY s.folded_name, c.folded_name, l.id;

-- name: list_links_of_two
-- List the links that have not ended and have either of two organisations as a side.
SELECT l.*, s.short_name AS supplier_name, c.short_name AS customer_name
FROM links l JOIN organisations s ON s.id = l.supplier_id JOIN organisations c ON c.id = l.customer_id
WHERE l.state <> 'ended' AND (l.supplier_id IN (:first_id, :second_id) OR l.customer_id IN (:first_id, :second_id))
ORDER BY l.id;

-- name: list_old_link_subjects
-- List the subjects that links had before they were edited.
SELECT subject_id, old_value FROM changes WHERE subject_type = 'link' AND field = 'link_subject' AND old_value IS NOT NULL;

-- name: insert_project$
-- Insert a project and return its id.
INSERT INTO projects (title, goal, lead_id, roles, stage, budget, starts_on, ends_on, result, needs, priority)
VALUES (:title, :goal, :lead_id, :roles, :stage, :budget, :starts_on, :ends_on, :result, :needs, :priority)
RETURNING id;

-- name: update_project!
-- Overwrite every column of a project.
UPDATE projects
SET title = :title, goal = :goal, lead_id = :lead_id, roles = :roles, stage = :stage, budget = :budget,
    starts_on = :starts_on, ends_on = :ends_on, result = :result, needs = :needs, priority = :priority
WHERE id = :id;

-- name: delete_project!
-- Delete a project. Its participants must be deleted first.
DELETE FROM projects WHERE id = :id;

-- name: has_project_milestones$
-- Return whether a project has any milestone, even a cancelled one.
SELECT EXISTS (SELECT 1 FROM action_items WHERE project_id = :id);

-- name: find_project
-- Find a project, with the name of its lead.
SELECT p.*, o.short_name AS lead_name FROM projects p JOIN organisations o ON o.id = p.lead_id WHERE p.id = :id;

-- name: list_projects
-- List all projects by priority, then oldest first; closed ones last.
-- Full scan: the list shows every project; a few dozen.
SELECT p.*, o.short_name AS lead_name FROM projects p JOIN organisations o ON o.id = p.lead_id
ORDER BY p.stage = 'closed', p.priority IS NULL, p.priority, p.id;

-- name: list_project_participants
-- List the participants of the projects in the JSON array :ids by name, with those that have left the cluster.
SELECT m.project_id, o.id, o.short_name, o.status
FROM project_participants m JOIN organisations o ON o.id = m.organisation_id
WHERE m.project_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND o.merged_into_id IS NULL AND o.deleted_at IS NULL
ORDER BY o.folded_name, o.id;

-- name: insert_project_participants!
-- Add the organisations in the JSON array :ids to a project.
INSERT INTO project_participants (project_id, organisation_id)
SELECT :id, CAST(value AS BIGINT) FROM json_each(:ids) WHERE true
ON CONFLICT DO NOTHING;

-- name: delete_project_participants!
-- Remove all participants from a project.
DELETE FROM project_participants WHERE project_id = :id;

-- name: delete_present_project_participants!
-- Remove from a project the participants that its form lists. Those that have left the cluster stay on record.
DELETE FROM project_participants
WHERE project_id = :id AND (SELECT o.status FROM organisations o WHERE o.id = organisation_id) <> 'former';

-- name: list_projects_with_changed_partners
-- List the ids of the projects whose participants have been changed since they were created.
SELECT DISTINCT subject_id FROM changes WHERE subject_type = 'project' AND field = 'project_participants';

-- name: list_projects_without_lead
-- List the open projects whose lead has left the cluster.
SELECT p.*, o.short_name AS lead_name FROM projects p JOIN organisations o ON o.id = p.lead_id
WHERE p.stage <> 'closed' AND o.status = 'former' ORDER BY p.id;

-- name: list_project_milestones
-- List a project's milestones by due date, without cancelled ones.
SELECT * FROM action_items_with_assignees WHERE project_id = :project_id AND state <> 'cancelled' ORDER BY due, id;

-- name: list_searched_projects
-- Every member reads all.
-- Full scan: a search reads everything.
SELECT id, title, goal, result, needs, roles, CASE stage WHEN 'closed' THEN 'closed' END AS void
FROM projects ORDER BY id DESC;
