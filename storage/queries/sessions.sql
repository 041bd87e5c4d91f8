-- name: insert_session!
-- Insert a session or a sign-in link. It has no identity if the address is not stored.
INSERT INTO sessions (token_sha256, identity_id, is_link, expires_at)
VALUES (:token, (SELECT id FROM identities WHERE channel = :channel AND address = :value), :is_link, :expires_at);

-- name: tie_session_to_listed_address!
-- Let a session from before consent end when a listed address leaves its owner.
UPDATE sessions SET listed_identity_id = (SELECT id FROM identities WHERE channel = :channel AND address = :value)
WHERE token_sha256 = :token;

-- name: find_session^
-- Find an unexpired session or link, with its address if it has one.
SELECT i.channel, i.address FROM sessions s LEFT JOIN identities i ON i.id = s.identity_id
WHERE s.token_sha256 = :token AND s.is_link = :is_link AND s.expires_at > :now;

-- name: attach_session!
-- Let a session act under an address: after consent, or when the address that it was opened with is replaced.
UPDATE sessions
SET identity_id = (SELECT id FROM identities WHERE channel = :channel AND address = :value), listed_identity_id = NULL,
    expires_at = :expires_at
WHERE token_sha256 = :token;

-- name: detach_session!
-- Detach a session from its identity, so that it is not deleted together with it.
UPDATE sessions SET identity_id = NULL WHERE token_sha256 = :token;

-- name: delete_session!
-- Sign out one browser, or use up a link.
DELETE FROM sessions WHERE token_sha256 = :token;

-- name: delete_sessions_for_person!
-- Sign a person out everywhere.
DELETE FROM sessions WHERE identity_id IN (SELECT id FROM identities WHERE person_id = :person_id);

-- name: delete_all_sessions!
-- Sign everyone out.
DELETE FROM sessions;

-- name: is_person_signed_in$
-- Return whether a person has any unexpired session or link.
SELECT EXISTS (
    SELECT 1 FROM sessions s JOIN identities i ON i.id = s.identity_id
    WHERE i.person_id = :person_id AND s.expires_at > :now
);

-- name: delete_expired_sessions!
-- Delete sessions and links that are no longer valid.
DELETE FROM sessions WHERE expires_at <= :now;
