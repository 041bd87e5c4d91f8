-- name: make_invitation$
-- A new link, as a hash.
INSERT INTO invitations (sha256, organisation_id, contact_id, made_by, made_at, expires_at)
VALUES (:sha256, :organisation_id, :contact_id, :made_by, :made_at, :expires_at)
RETURNING id;

-- name: find_invitation^
-- The invitation of a link.
SELECT * FROM invitations WHERE sha256 = :sha256;

-- name: get_invitation^
-- One invitation.
SELECT * FROM invitations WHERE id = :id;

-- name: list_invitations_to
-- The links of an organisation that nobody revoked, the newest first.
SELECT * FROM invitations
WHERE organisation_id = :organisation_id AND revoked_at IS NULL
ORDER BY id DESC LIMIT :many;

-- name: list_invited_organisers
-- The links for organisers that nobody revoked, the newest first.
SELECT * FROM invitations
WHERE organisation_id IS NULL AND revoked_at IS NULL
ORDER BY id DESC LIMIT :many;

-- name: list_invitations_of
-- What a person has made or taken, the newest first.
SELECT * FROM invitations
WHERE made_by = :person_id OR taken_by = :person_id
ORDER BY id DESC LIMIT 100;

-- name: count_open_invitations$
-- How many links of an organisation wait for somebody.
SELECT COUNT(*) FROM invitations
WHERE organisation_id = :organisation_id AND taken_by IS NULL AND revoked_at IS NULL AND expires_at > :at;

-- name: take_invitation!
-- It is one person's from now on; touches no row when somebody got there first, or it is over.
UPDATE invitations
SET taken_by = :person_id, taken_at = :at, contact_id = CASE WHEN :is_contact = 1 THEN contact_id END
WHERE id = :id AND taken_by IS NULL AND revoked_at IS NULL AND expires_at > :at AND made_by <> :person_id;

-- name: revoke_invitation!
-- It leads nowhere any more; touches no row when something has come of it, or it was revoked.
UPDATE invitations SET revoked_at = :at WHERE id = :id AND settled_at IS NULL AND revoked_at IS NULL;

-- name: settle_invitation!
-- What came of it in the end; touches no row when that was said.
UPDATE invitations SET settled_at = :at, is_confirmed = :is_confirmed
WHERE id = :id AND taken_by IS NOT NULL AND settled_at IS NULL AND revoked_at IS NULL;

-- name: has_come_by_invitation$
-- Whether somebody has come by an invitation to act for an organisation.
SELECT EXISTS (
    SELECT 1 FROM invitations
    WHERE taken_by = :person_id AND organisation_id = :organisation_id AND is_confirmed = 1
);

-- name: list_unrepresented
-- Participants for whom nobody acts, by name.
SELECT o.id FROM organisations o
WHERE o.status = 'confirmed' AND NOT EXISTS (
    SELECT 1 FROM representatives r
    WHERE r.organisation_id = o.id AND r.authority <> 'contact' AND r.ended_at IS NULL
)
ORDER BY o.folded_name LIMIT :many;

-- name: revoke_invitations_of!
-- A person is erased: nobody comes by the links that they made or that were made for them.
UPDATE invitations SET revoked_at = :at
WHERE taken_by IS NULL AND revoked_at IS NULL AND (
    made_by = :person_id OR contact_id IN (SELECT id FROM representatives WHERE person_id = :person_id)
);

-- name: drop_invitations_taken_by!
-- A person is erased: what they had begun comes to nothing.
UPDATE invitations SET settled_at = :at, is_confirmed = 0 WHERE taken_by = :person_id AND settled_at IS NULL;
