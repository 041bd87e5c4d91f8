-- name: is_identity_verified$
-- Whether the address is a sign-in method. A temporary recipient has no consent and does not count.
SELECT EXISTS (
    SELECT 1 FROM identities i
    JOIN consents c ON c.person_id = i.person_id AND c.channel = i.channel AND c.withdrawn_at IS NULL
    WHERE i.channel = :channel AND i.address = :value
);

-- name: update_linkable_until!
-- NULL means that no Telegram account is expected.
UPDATE identities SET linkable_until = :until WHERE channel = :channel AND address = :value;

-- name: insert_link_code!
-- Both addresses must be stored.
INSERT INTO link_codes (requester_id, recipient_id, sha256, attempts_left, made_at)
SELECT q.id, r.id, :sha256, :attempts, :now FROM identities q, identities r
WHERE q.channel = :channel AND q.address = :value AND r.channel = 'email' AND r.address = :email;

-- name: find_link_code^
-- The usable code that an address asked for.
SELECT c.sha256, c.attempts_left, r.address AS email FROM identities q
JOIN link_codes c ON c.requester_id = q.id
JOIN identities r ON r.id = c.recipient_id
WHERE q.channel = :channel AND q.address = :value AND c.attempts_left > 0 AND c.made_at > :since
    AND (r.credentials_revoked_at IS NULL OR r.credentials_revoked_at < c.made_at)
    AND NOT EXISTS (SELECT 1 FROM used_tokens s WHERE s.token_sha256 = c.sha256);

-- name: revoke_emailed_credentials!
-- Applies to the sign-in links and link codes sent to an address.
UPDATE identities SET credentials_revoked_at = :now WHERE channel = :channel AND address = :value;

-- name: is_credential_revoked$
-- Whether a credential sent to an address at a given time has been revoked since.
SELECT EXISTS (
    SELECT 1 FROM identities WHERE channel = :channel AND address = :value AND credentials_revoked_at >= :at
);

-- name: spend_link_code_attempts!
-- Applies to all codes that an address asked for.
UPDATE link_codes SET attempts_left = attempts_left - :count
WHERE requester_id = (SELECT id FROM identities WHERE channel = :channel AND address = :value);

-- name: delete_link_codes!
-- Those made up to a time.
-- Full scan: holds only the codes of 15 minutes.
DELETE FROM link_codes WHERE made_at <= :until;

-- name: list_withdrawn_consents
-- With the address that the person now has on that channel, if any. Must work on every supported schema.
-- Full scan: only on restore.
SELECT c.id, c.agreed_at, p.ref, c.channel, COALESCE(i.address, '') AS address
FROM consents c JOIN people p ON p.id = c.person_id
LEFT JOIN identities i ON i.person_id = c.person_id AND i.channel = c.channel
WHERE c.withdrawn_at IS NOT NULL;

-- name: find_owner_of_removed_identity$
-- Who still signs in under this consent with an address other than :address. Ids may differ after a restore.
SELECT p.id FROM consents c JOIN people p ON p.id = c.person_id
JOIN identities i ON i.person_id = c.person_id AND i.channel = c.channel
WHERE c.id = :id AND c.agreed_at = :agreed_at AND c.withdrawn_at IS NULL
    AND p.ref = :ref AND c.channel = :channel AND i.address <> :address;
