CREATE TABLE projects (
    id INTEGER PRIMARY KEY,
    lead_id BIGINT NOT NULL REFERENCES organisations (id),
    title TEXT NOT NULL CHECK (title <> ''),
    goal TEXT NOT NULL,
    stage TEXT NOT NULL DEFAULT 'idea' CHECK (stage IN ('idea', 'development', 'pilot', 'production', 'closed')),
    budget TEXT,
    starts_on TEXT,
    ends_on TEXT,
    result TEXT,
    -- One per line, like organisations.needs.
    needs TEXT,
    priority BIGINT CHECK (priority > 0),
    CHECK (starts_on <= ends_on)
);
CREATE INDEX projects_by_lead ON projects (lead_id);

-- Ended roles stay, so that an old button can never answer a newer proposal.
CREATE TABLE project_roles (
    id INTEGER PRIMARY KEY,
    project_id BIGINT NOT NULL REFERENCES projects (id),
    organisation_id BIGINT NOT NULL REFERENCES organisations (id),
    description TEXT,
    state TEXT NOT NULL CHECK (state IN ('invited', 'requested', 'confirmed', 'declined', 'ended'))
);
CREATE UNIQUE INDEX project_roles_current ON project_roles (project_id, organisation_id)
WHERE state IN ('invited', 'requested', 'confirmed');
CREATE INDEX project_roles_by_state ON project_roles (state);
CREATE INDEX project_roles_by_project ON project_roles (project_id);
CREATE INDEX project_roles_by_organisation ON project_roles (organisation_id);

CREATE VIEW named_project_roles AS
SELECT r.*, o.short_name AS organisation_name, o.inn, p.title AS project_title, p.lead_id, l.short_name AS lead_name,
    r.state IN ('invited', 'requested', 'confirmed') AND o.status = 'confirmed'
        AND (r.state = 'confirmed' OR p.stage <> 'closed') AS is_current
FROM project_roles r
JOIN organisations o ON o.id = r.organisation_id
JOIN projects p ON p.id = r.project_id
JOIN organisations l ON l.id = p.lead_id;

ALTER TABLE milestones ADD COLUMN project_id BIGINT REFERENCES projects (id);
CREATE INDEX milestones_by_project ON milestones (project_id);

-- Whom a weekly digest told of which need. The need itself is only on its card or project.
CREATE TABLE announced_needs (
    fingerprint BIGINT NOT NULL,
    partner_id BIGINT NOT NULL REFERENCES organisations (id),
    owner_id BIGINT NOT NULL REFERENCES organisations (id),
    announced_on TEXT NOT NULL,
    PRIMARY KEY (fingerprint, partner_id)
);
CREATE INDEX announced_needs_by_partner ON announced_needs (partner_id, announced_on);
