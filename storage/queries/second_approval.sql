-- name: propose$
-- A proposal; nothing when one like it is open for the organisation.
INSERT INTO proposals (act, organisation_id, application_id, reason, proposed_by, proposed_at)
VALUES (:act, :organisation_id, :application_id, :reason, :proposed_by, :proposed_at)
ON CONFLICT DO NOTHING
RETURNING id;

-- name: get_proposal^
-- One proposal, open or settled.
SELECT * FROM proposals WHERE id = :id;

-- name: list_open_proposals
-- What waits for a second organiser, the oldest first.
SELECT * FROM proposals WHERE settled_at IS NULL ORDER BY id LIMIT 200;

-- name: list_proposals_about
-- What is proposed for an organisation.
SELECT * FROM proposals WHERE organisation_id = :organisation_id AND settled_at IS NULL ORDER BY id;

-- name: find_proposal_of^
-- The proposal to accept an application that nobody of the organisation can accept.
SELECT * FROM proposals WHERE application_id = :application_id AND settled_at IS NULL;

-- name: announce_proposal!
-- Everybody is told: from this moment on it takes effect by itself.
UPDATE proposals SET takes_effect_at = :takes_effect_at WHERE id = :id AND settled_at IS NULL;

-- name: settle_proposal!
-- Confirm or drop a proposal; touches no row when somebody got there first.
UPDATE proposals SET settled_by = :settled_by, settled_at = :settled_at, is_confirmed = :is_confirmed
WHERE id = :id AND settled_at IS NULL;

-- name: drop_proposals_of!
-- An application is decided or taken back: nothing is proposed about it any more.
UPDATE proposals SET settled_at = :at, is_confirmed = 0
WHERE application_id = :application_id AND settled_at IS NULL;

-- name: drop_proposals_of_applicant!
-- A person is erased, and nothing is proposed about them any more.
UPDATE proposals SET settled_at = :at, is_confirmed = 0
WHERE application_id IN (SELECT id FROM applications WHERE person_id = :person_id) AND settled_at IS NULL;

-- name: drop_proposals_about!
-- An organisation is excluded: nothing else is proposed for it any more.
UPDATE proposals SET settled_at = :at, is_confirmed = 0
WHERE organisation_id = :organisation_id AND settled_at IS NULL;
