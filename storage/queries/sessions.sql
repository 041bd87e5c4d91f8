-- name: insert_session!
-- Affects no row if the address is not registered or the session exists.
INSERT INTO sessions (token_sha256, identity_id, created_at, seen_at, expires_at)
SELECT :token_sha256, i.id, :now, :now, :expires_at FROM identities i
WHERE i.channel = :channel AND i.address = :value
ON CONFLICT DO NOTHING;

-- name: is_session_active$
-- Whether this address has an unexpired session with this token.
SELECT EXISTS (
    SELECT 1 FROM sessions s JOIN identities i ON i.id = s.identity_id
    WHERE s.token_sha256 = :token_sha256 AND s.expires_at > :now AND i.channel = :channel AND i.address = :value
);

-- name: touch_session!
-- Update the last-seen time, unless it is recent.
UPDATE sessions SET seen_at = :now WHERE token_sha256 = :token_sha256 AND seen_at < :before;

-- name: delete_session!
-- Sign out one browser.
DELETE FROM sessions WHERE token_sha256 = :token_sha256;

-- name: delete_sessions_for_person!
-- Sign a person out everywhere.
DELETE FROM sessions WHERE identity_id IN (SELECT id FROM identities WHERE person_id = :person_id);

-- name: delete_all_sessions!
-- Sign everyone out.
-- Full scan: once after a restore.
DELETE FROM sessions;

-- name: is_person_signed_in$
-- Whether a person has any unexpired session.
SELECT EXISTS (
    SELECT 1 FROM sessions s JOIN identities i ON i.id = s.identity_id
    WHERE i.person_id = :person_id AND s.expires_at > :now
);

-- name: insert_used_token!
-- Mark a sign-in link or session token as used; affects no row if it already is.
INSERT INTO used_tokens (token_sha256, expires_at) VALUES (:token_sha256, :expires_at)
ON CONFLICT DO NOTHING;

-- name: is_token_used$
-- Whether a sign-in link was used or a session token was revoked.
SELECT EXISTS (SELECT 1 FROM used_tokens WHERE token_sha256 = :token_sha256);

-- name: delete_expired_sessions!
-- Delete sessions that are no longer valid.
DELETE FROM sessions WHERE expires_at <= :now;

-- name: delete_expired_used_tokens!
-- Delete used tokens that would be rejected as expired anyway.
DELETE FROM used_tokens WHERE expires_at <= :now;
