-- name: insert_authority_claim$
-- Copies the current authority into the was_* columns. Returns no row if the mandate has ended.
INSERT INTO powers (
    representative_id, authority, proxy_number, proxy_date, proxy_until, proxy_scan,
    was_authority, was_number, was_date, was_until, was_scan, was_verified_by, was_verified_at, stated_at, holds_from
)
SELECT id,
    :authority, COALESCE(:proxy_number, ''), COALESCE(:proxy_date, ''), COALESCE(:proxy_until, ''), COALESCE(:proxy_scan, ''),
    authority, COALESCE(proxy_number, ''), COALESCE(proxy_date, ''), COALESCE(proxy_until, ''), COALESCE(proxy_scan, ''),
    verified_by, verified_at, :at, :holds_from
FROM representatives WHERE id = :id AND ended_at IS NULL
RETURNING id;

-- name: supersede_authority_claim!
-- Close a representative's pending claim before a new one is saved.
UPDATE powers SET settled_at = :at, is_accepted = 0 WHERE representative_id = :id AND settled_at IS NULL;

-- name: copy_previous_authority!
-- Rejecting claim :id must not restore the unreviewed claim :from_id that it superseded.
UPDATE powers SET (was_authority, was_number, was_date, was_until, was_scan, was_verified_by, was_verified_at) = (
    SELECT w.was_authority, w.was_number, w.was_date, w.was_until, w.was_scan, w.was_verified_by, w.was_verified_at
    FROM powers w WHERE w.id = :from_id
)
WHERE id = :id;

-- name: get_authority_claim^
-- Includes the reviewer's name.
SELECT w.*, p.name AS reviewer_name
FROM powers w LEFT JOIN people p ON p.id = w.settled_by
WHERE w.id = :id;

-- name: find_pending_authority_claim^
-- :id is a representative id.
SELECT w.*, NULL AS reviewer_name FROM powers w WHERE w.representative_id = :id AND w.settled_at IS NULL;

-- name: was_last_authority_claim_rejected$
-- :id is a representative id. A superseded claim has no reviewer. Returns no row if none was reviewed.
SELECT is_accepted = 0 FROM powers WHERE representative_id = :id AND settled_by IS NOT NULL ORDER BY id DESC LIMIT 1;

-- name: list_pending_authority_claims
-- Only for current mandates at confirmed organisations, oldest first.
SELECT w.*, NULL AS reviewer_name
FROM powers w
JOIN representatives r ON r.id = w.representative_id AND r.ended_at IS NULL
JOIN organisations o ON o.id = r.organisation_id AND o.status = 'confirmed'
WHERE w.settled_at IS NULL ORDER BY w.id LIMIT 200;

-- name: activate_authority_claim!
-- Changes no row if the claim is already in effect or was rejected.
UPDATE powers SET began_at = :at WHERE id = :id AND began_at IS NULL AND (is_accepted IS NULL OR is_accepted = 1);

-- name: review_authority_claim!
-- Accept or reject a claim. Changes no row if it is no longer pending.
UPDATE powers SET settled_by = :by, settled_at = :at, is_accepted = :is_accepted, reason = :reason
WHERE id = :id AND settled_at IS NULL;

-- name: update_representative_authority!
-- Also clears the verification. Someone who becomes a contact person loses the vote.
UPDATE representatives
SET authority = :authority, proxy_number = :proxy_number, proxy_date = :proxy_date, proxy_until = :proxy_until,
    proxy_scan = :proxy_scan, verified_by = NULL, verified_at = NULL,
    is_voting = CASE WHEN :authority = 'contact' THEN 0 ELSE is_voting END
WHERE id = :id AND ended_at IS NULL;

-- name: restore_authority_verification!
-- As it was before the rejected claim.
UPDATE representatives SET (verified_by, verified_at) = (SELECT was_verified_by, was_verified_at FROM powers WHERE id = :claim_id)
WHERE id = :id;

-- name: mark_authority_verified!
-- :id is a representative id.
UPDATE representatives SET verified_by = :by, verified_at = :at WHERE id = :id;

-- name: find_authority_verifier_name^
-- :id is a representative id.
SELECT p.name FROM representatives r JOIN people p ON p.id = r.verified_by WHERE r.id = :id;

-- name: list_expiring_powers_of_attorney
-- Representatives of confirmed organisations whose power of attorney ends by :day, earliest first.
SELECT r.id FROM representatives r
JOIN organisations o ON o.id = r.organisation_id AND o.status = 'confirmed'
WHERE r.ended_at IS NULL AND r.authority = 'proxy' AND r.proxy_until <= :day
ORDER BY r.proxy_until, r.id LIMIT 200;

-- name: erase_person_authority_claims!
-- Clear document numbers, scans and rejection reasons; the claims remain.
UPDATE powers SET proxy_number = '', proxy_scan = '', was_number = '', was_scan = '', reason = ''
WHERE representative_id IN (SELECT id FROM representatives WHERE person_id = :person_id);

-- name: list_authority_claims_by_person
-- Oldest first.
SELECT w.*, p.name AS reviewer_name
FROM powers w
JOIN representatives r ON r.id = w.representative_id
LEFT JOIN people p ON p.id = w.settled_by
WHERE r.person_id = :person_id ORDER BY w.id;
