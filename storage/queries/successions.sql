-- Who is not the owner of an email address, because one has succeeded the other. See the table `successions`.

-- name: insert_successor!
-- Record that a listing's holder has succeeded the owner of an email address. Adds nothing if it is theirs or nobody's.
INSERT INTO successions (identity_id, listing_id, is_successor)
SELECT i.id, r.id, 1 FROM identities i JOIN listings r ON r.id = :listing_id
WHERE i.channel = 'email' AND i.address = :email AND i.person_id <> r.person_id
ON CONFLICT DO NOTHING;

-- name: insert_predecessor!
-- Record on each listing of a person that an email address has passed from them to its present owner.
INSERT INTO successions (identity_id, listing_id, is_successor)
SELECT i.id, r.id, 0 FROM identities i JOIN listings r ON r.person_id = :person_id
WHERE i.channel = 'email' AND i.address = :email AND i.person_id <> r.person_id
ON CONFLICT DO NOTHING;

-- name: copy_successions!
-- Let a listing have the predecessors of the one that it continues.
INSERT INTO successions (identity_id, listing_id, is_successor)
SELECT s.identity_id, r.id, 1 FROM successions s
JOIN identities i ON i.id = s.identity_id
JOIN listings r ON r.id = :target_id
WHERE s.listing_id = :source_id AND s.is_successor = 1 AND i.person_id <> r.person_id
ON CONFLICT DO NOTHING;

-- name: find_succession$
-- Find the latest listing by which a person, or a record joined to them, is not the owner of an email address.
SELECT s.listing_id FROM identities i
JOIN successions s ON s.identity_id = i.id
JOIN listings r ON r.id = s.listing_id
JOIN people p ON p.id = r.person_id
WHERE i.channel = 'email' AND i.address = :email AND COALESCE(p.merged_into_id, p.id) = :person_id
    AND i.person_id <> :person_id
ORDER BY s.listing_id DESC LIMIT 1;

-- name: mark_succession_proved!
-- Record that a listing's holder has entered a code for the address, which is a task for staff.
UPDATE successions SET proved_at = :now
WHERE listing_id = :listing_id AND identity_id IN (SELECT id FROM identities WHERE channel = 'email' AND address = :email);

-- name: clear_proofs_of_person!
-- Forget that a person has entered a code for somebody else's address.
UPDATE successions SET proved_at = NULL WHERE proved_at IS NOT NULL AND listing_id IN (
    SELECT r.id FROM listings r JOIN people p ON p.id = r.person_id WHERE p.id = :person_id OR p.merged_into_id = :person_id
);

-- name: delete_successions!
-- Forget that a person is not the owner of an email address.
DELETE FROM successions
WHERE identity_id IN (SELECT id FROM identities WHERE channel = 'email' AND address = :email) AND listing_id IN (
    SELECT r.id FROM listings r JOIN people p ON p.id = r.person_id WHERE p.id = :person_id OR p.merged_into_id = :person_id
);

-- name: list_address_claims
-- List the addresses for which somebody other than their owner has entered a code, oldest first.
-- Full scan: one short row for each replaced person.
SELECT claimant.id AS person_id, claimant.name, i.address AS email, holder.name AS owner_name, s.is_successor
FROM successions s
CROSS JOIN identities i
CROSS JOIN people holder
CROSS JOIN listings r
CROSS JOIN people p
CROSS JOIN people claimant
WHERE s.proved_at IS NOT NULL AND i.id = s.identity_id AND holder.id = i.person_id AND r.id = s.listing_id
    AND p.id = r.person_id AND claimant.id = COALESCE(p.merged_into_id, p.id)
    AND claimant.erased_at IS NULL AND claimant.id <> holder.id
ORDER BY s.proved_at, s.listing_id;
