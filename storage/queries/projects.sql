-- name: insert_project$
-- The other details are added later.
INSERT INTO projects (lead_id, title, goal) VALUES (:lead_id, :title, :goal) RETURNING id;

-- name: update_project!
-- All columns.
UPDATE projects SET lead_id = :lead_id, title = :title, goal = :goal, stage = :stage, budget = :budget,
    starts_on = :starts_on, ends_on = :ends_on, result = :result, needs = :needs, priority = :priority
WHERE id = :id;

-- name: get_project^
-- With the name of its lead.
SELECT p.*, o.short_name AS lead_name FROM projects p JOIN organisations o ON o.id = p.lead_id WHERE p.id = :id;

-- name: list_projects
-- By priority, then oldest first; closed ones last.
-- Full scan: the list and the export show every project; a few dozen.
SELECT p.*, o.short_name AS lead_name FROM projects p JOIN organisations o ON o.id = p.lead_id
ORDER BY p.stage = 'closed', p.priority IS NULL, p.priority, p.id;

-- name: clear_project_priorities!
-- Before saving the result of a newer ballot.
-- Full scan: once for each priority ballot.
UPDATE projects SET priority = NULL;

-- name: update_project_priority!
-- 1 is the highest.
UPDATE projects SET priority = :priority WHERE id = :id;

-- name: insert_project_role$
-- The organisation must have no current role in the project.
INSERT INTO project_roles (project_id, organisation_id, description, state)
VALUES (:project_id, :organisation_id, :description, :state)
RETURNING id;

-- name: update_project_role!
-- The organisation and the project never change.
UPDATE project_roles SET description = :description, state = :state WHERE id = :id;

-- name: get_project_role^
-- In any state.
SELECT * FROM named_project_roles WHERE id = :id;

-- name: list_project_roles
-- The current roles in one project, the lead's first.
SELECT * FROM named_project_roles WHERE project_id = :project_id AND is_current ORDER BY organisation_id <> lead_id, id;

-- name: list_roles_of_all_projects
-- The current roles, those of leads first.
SELECT * FROM named_project_roles WHERE is_current ORDER BY organisation_id <> lead_id, id;

-- name: list_project_roles_to_answer
-- Invitations to the organisations in the JSON array :ids, then requests to join the projects that they lead.
SELECT * FROM named_project_roles WHERE organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND state = 'invited' AND is_current
UNION ALL
SELECT * FROM named_project_roles WHERE lead_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND state = 'requested' AND is_current
ORDER BY state, id;

-- name: list_project_requests
-- The unanswered requests to join any project.
SELECT * FROM named_project_roles WHERE state = 'requested' AND is_current
ORDER BY id;
