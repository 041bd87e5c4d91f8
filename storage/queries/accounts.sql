-- name: find_owner_of_email^
-- The one person on whose cards an address stands now; nobody when it stands on those of several.
SELECT p.id, p.ref, p.name, p.language FROM people p
WHERE p.id = (
    SELECT MIN(r.person_id) FROM representatives r
    WHERE lower(r.email) = :email AND r.ended_at IS NULL AND r.email <> ''
    GROUP BY lower(r.email) HAVING COUNT(DISTINCT r.person_id) = 1
);

-- name: find_own_email$
-- The address that stands on a person's newest card.
SELECT r.email FROM representatives r
WHERE r.person_id = :person_id AND r.ended_at IS NULL AND r.email <> ''
ORDER BY r.id DESC LIMIT 1;

-- name: is_door_open$
-- Whether somebody comes by an address.
SELECT EXISTS (SELECT 1 FROM identities WHERE channel = :channel AND address = :value AND verified_at IS NOT NULL);

-- name: verify_address!
-- Somebody has come by an address, and agreed to this door: it is theirs.
UPDATE identities SET verified_at = :now
WHERE channel = :channel AND address = :value AND verified_at IS NULL AND EXISTS (
    SELECT 1 FROM consents c
    WHERE c.person_id = identities.person_id AND c.channel = identities.channel AND c.withdrawn_at IS NULL
);

-- name: close_door!
-- A person does not come by this door any more; touches no row for the last one.
DELETE FROM identities
WHERE person_id = :person_id AND channel = :channel
    AND EXISTS (SELECT 1 FROM identities o WHERE o.person_id = :person_id AND o.channel <> :channel AND o.verified_at IS NOT NULL);

-- name: keep_door_code!
-- A new code; what the person made before is used up.
INSERT INTO door_codes (sha256, person_id, expires_at) VALUES (:sha256, :person_id, :expires_at);

-- name: use_door_codes_of!
-- End the codes of a person.
UPDATE door_codes SET used_at = :now WHERE person_id = :person_id AND used_at IS NULL;

-- name: find_by_door_code^
-- Who made a code that is still good.
SELECT p.id, p.ref, p.name, p.language FROM door_codes c JOIN people p ON p.id = c.person_id
WHERE c.sha256 = :sha256 AND c.used_at IS NULL AND c.expires_at > :now AND p.erased_at IS NULL;

-- name: erase_door_codes_of!
-- A person is erased.
DELETE FROM door_codes WHERE person_id = :person_id;
