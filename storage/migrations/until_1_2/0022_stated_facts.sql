-- The answer to "Is there a signed contract?". NULL until somebody answers, whatever was typed as the contract.
ALTER TABLE links ADD COLUMN has_contract INTEGER CHECK (has_contract IN (0, 1));

-- achieved_result: what staff entered as a milestone's outcome. The column "result" is only what was expected.
-- is_unassigned: it has no owner yet, and is not the staff's either.
DROP VIEW action_items_with_assignees;
ALTER TABLE action_items ADD COLUMN achieved_result TEXT;
ALTER TABLE action_items ADD COLUMN is_unassigned INTEGER NOT NULL DEFAULT 0 CHECK (is_unassigned IN (0, 1));

CREATE VIEW action_items_with_assignees AS
SELECT a.*, i.meeting_id, i.number AS item_number, m.body_id, o.short_name AS organisation, p.name AS person, j.title AS project,
CASE WHEN a.organisation_id IS NULL THEN a.assignee_id ELSE (
    SELECT r.person_id FROM listings r
    WHERE r.organisation_id = a.organisation_id AND r.person_id = a.assignee_id
        AND r.role <> 'contact' AND r.ended_at IS NULL
) END AS person_id,
CASE WHEN o.status = 'former' THEN 1 ELSE a.has_owner_left_project END AS has_owner_left,
CASE WHEN o.status = 'observes' THEN 1 ELSE 0 END AS is_for_observer,
COALESCE((
    SELECT min(CASE WHEN s.answered_at IS NULL THEN 0 ELSE 1 END)
    FROM responses s JOIN organisations asked ON asked.id = s.organisation_id AND asked.status <> 'former'
    WHERE s.subject_type = 'action_item' AND s.subject_id = a.id
), 0) AS is_reported
FROM action_items a
LEFT JOIN agenda_items i ON i.id = a.agenda_item_id
LEFT JOIN meetings m ON m.id = i.meeting_id
LEFT JOIN organisations o ON o.id = a.organisation_id
LEFT JOIN people p ON p.id = a.assignee_id
LEFT JOIN projects j ON j.id = a.project_id;

-- Observers owe no reports.
DELETE FROM responses
WHERE subject_type = 'action_item' AND answered_at IS NULL
    AND organisation_id IN (SELECT id FROM organisations WHERE status = 'observes');
