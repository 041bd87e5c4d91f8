-- name: insert_proposal$
-- Returns no row if an equivalent proposal is open.
INSERT INTO proposals (act, organisation_id, application_id, person_id, ballot_id, terms, reason, proposed_by, proposed_at)
VALUES (:act, :organisation_id, :application_id, :person_id, :ballot_id, :terms, :reason, :proposed_by, :proposed_at)
ON CONFLICT DO NOTHING
RETURNING id;

-- name: get_proposal^
-- By id, open or decided.
SELECT * FROM named_proposals WHERE id = :id;

-- name: list_open_proposals
-- Oldest first.
SELECT * FROM named_proposals WHERE settled_at IS NULL ORDER BY id LIMIT 200;

-- name: list_open_proposals_for_organisation
-- Oldest first.
SELECT * FROM named_proposals WHERE organisation_id = :organisation_id AND settled_at IS NULL ORDER BY id;

-- name: find_open_proposal_for_application^
-- The mandate proposal for an applicant whom no colleague can admit.
SELECT * FROM named_proposals WHERE application_id = :application_id AND settled_at IS NULL;

-- name: mark_proposal_announced!
-- Set when the proposal takes effect automatically.
UPDATE proposals SET takes_effect_at = :takes_effect_at WHERE id = :id AND settled_at IS NULL;

-- name: decide_proposal!
-- Changes nothing if the proposal is already decided.
UPDATE proposals SET settled_by = :settled_by, settled_at = :settled_at, is_confirmed = :is_confirmed
WHERE id = :id AND settled_at IS NULL;

-- name: drop_proposals_for_application!
-- Used when the application is decided or withdrawn.
UPDATE proposals SET settled_at = :at, is_confirmed = 0
WHERE application_id = :application_id AND settled_at IS NULL;

-- name: drop_proposals_for_applicant!
-- Part of erasing a person.
UPDATE proposals SET settled_at = :at, is_confirmed = 0
WHERE application_id IN (SELECT id FROM applications WHERE person_id = :person_id) AND settled_at IS NULL;

-- name: drop_proposals_for_organisation!
-- Used when the organisation is excluded or withdraws.
UPDATE proposals SET settled_at = :at, is_confirmed = 0
WHERE organisation_id = :organisation_id AND settled_at IS NULL;

-- name: drop_proposals_for_ballot!
-- Used when the ballot is discarded or replaced by an edited copy.
UPDATE proposals SET settled_at = :at, is_confirmed = 0 WHERE ballot_id = :id AND settled_at IS NULL;

-- name: find_proposal_for_ballot^
-- Open or applied.
SELECT * FROM named_proposals WHERE ballot_id = :ballot_id AND COALESCE(is_confirmed, 1) = 1
ORDER BY id;

-- name: list_proposal_conflicts
-- The current people of the organisation, and the applicant, of each proposal in the JSON array :ids.
SELECT p.id, r.person_id FROM proposals p JOIN representatives r ON r.organisation_id = p.organisation_id AND r.ended_at IS NULL
WHERE p.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
UNION ALL
SELECT p.id, a.person_id FROM proposals p JOIN applications a ON a.id = p.application_id
WHERE p.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
ORDER BY 1, 2;

-- name: list_proposed_voter_names
-- :ids is a JSON array of person ids.
SELECT id, name FROM people WHERE id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) ORDER BY id;

-- name: list_applied_proposals
-- Newest first, without the voting rights of the founding list.
SELECT * FROM named_proposals WHERE is_confirmed = 1 AND NOT (act = 'vote' AND COALESCE(settled_by, 0) = COALESCE(proposed_by, 0))
ORDER BY settled_at DESC, id DESC LIMIT 200;

-- name: list_staff_appointments
-- Naming a chair or teller does not count if they represented a voting organisation, other than the appointer's,
-- before the meeting was called. Nor does any role given to an organiser, or a proposer could disqualify them.
-- The appointer's organisations include those that they left during the period.
-- Full scan: a few dozen roles a year.
SELECT made_by AS given_by, taken_by AS person_id FROM invitations
WHERE organisation_id IS NULL AND is_confirmed = 1 AND settled_at >= :since
UNION
SELECT proposed_by, person_id FROM proposals WHERE act = 'organiser' AND is_confirmed = 1 AND settled_at >= :since
UNION
SELECT g.given_by, g.person_id FROM roles g WHERE g.role = 'secretary' AND g.since >= :since
    AND NOT EXISTS (SELECT 1 FROM organisers s WHERE s.person_id = g.person_id AND s.since <= g.since AND s.ended_at IS NULL)
UNION
SELECT g.given_by, g.person_id FROM meeting_roles g JOIN meetings m ON m.id = g.meeting_id
WHERE g.role <> 'invited' AND g.since >= :since
    AND NOT EXISTS (SELECT 1 FROM organisers s WHERE s.person_id = g.person_id AND s.since <= g.since AND s.ended_at IS NULL)
    AND NOT (g.role IN ('chair', 'teller') AND EXISTS (
    SELECT 1 FROM representatives r JOIN organisations o ON o.id = r.organisation_id AND o.votes = 1 AND o.status = 'confirmed'
    WHERE r.person_id = g.person_id AND r.authority <> 'contact' AND r.since <= m.called_at AND r.ended_at IS NULL
        AND NOT EXISTS (
            SELECT 1 FROM representatives a
            WHERE a.organisation_id = r.organisation_id AND a.person_id = g.given_by
                AND (a.ended_at IS NULL OR a.ended_at >= :since)
        )
));
