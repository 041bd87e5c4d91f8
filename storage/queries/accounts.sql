-- name: save_verified_identity!
-- Save an address as proved and reachable. It keeps the time of its first proof, and is never taken from somebody else.
INSERT INTO identities (person_id, channel, address, verified_at) VALUES (:person_id, :channel, :value, :now)
ON CONFLICT (channel, address) DO UPDATE
SET verified_at = COALESCE(identities.verified_at, excluded.verified_at), unreachable_since = NULL, is_stopped = 0
WHERE identities.person_id = excluded.person_id;

-- name: find_verified_identity^
-- Find a person's proven address on a channel.
SELECT id AS identity_id, verified_at FROM identities
WHERE person_id = :person_id AND channel = :channel AND verified_at IS NOT NULL;

-- name: delete_identity!
-- Delete a person's address on a channel. Its sessions are deleted with it.
DELETE FROM identities WHERE person_id = :person_id AND channel = :channel;

-- name: list_address_removals
-- List the journal entries that may record the removal of an address. The caller checks each entry's action.
-- Full scan: only on restore.
SELECT entry FROM journal WHERE entry LIKE :pattern ORDER BY id;

-- name: find_removed_identity^
-- Find an address that must be removed again after a restore. The time of its proof tells it from another row with the
-- same id, which is possible after a database was lost.
SELECT person_id, channel FROM identities WHERE id = :identity_id AND verified_at = :verified_at;

-- name: insert_sign_in_code!
-- Add a sign-in code. A requester may have several.
INSERT INTO sign_in_codes (requester, email, code_hash, attempts_left, expires_at)
VALUES (:requester, :email, :code_hash, :attempts_left, :expires_at);

-- name: list_sign_in_codes
-- List the codes that a requester can still enter, oldest first.
SELECT email, code_hash, attempts_left FROM sign_in_codes
WHERE requester = :requester AND attempts_left > 0 AND expires_at > :now ORDER BY id;

-- name: spend_sign_in_code_attempt!
-- Take one attempt from each of a requester's codes, since a guess is tried against all of them.
UPDATE sign_in_codes SET attempts_left = attempts_left - 1 WHERE requester = :requester;

-- name: delete_sign_in_codes_of!
-- Delete all of a requester's codes, once one of them has been entered.
DELETE FROM sign_in_codes WHERE requester = :requester;

-- name: delete_sign_in_codes_sent_to!
-- Delete the codes that were sent to an email address.
-- Full scan: the table holds only recent codes.
DELETE FROM sign_in_codes WHERE email = :email;

-- name: list_sign_in_code_emails
-- List the addresses to which codes were sent, as they were typed.
-- Full scan: the table holds only recent codes.
SELECT DISTINCT email FROM sign_in_codes ORDER BY email;

-- name: list_all_sign_in_codes
-- List each code's hash with the address that it proves.
-- Full scan: the table holds only recent codes, and an email may have thousands of numbers to compare.
SELECT code_hash, email FROM sign_in_codes;

-- name: delete_sign_in_code!
-- Delete one code, because it came back quoted in an email or was never sent.
DELETE FROM sign_in_codes WHERE code_hash = :code_hash;

-- name: delete_expired_sign_in_codes!
-- Delete the codes that have expired.
-- Full scan: the table holds only recent codes.
DELETE FROM sign_in_codes WHERE expires_at <= :now;

-- name: delete_all_sign_in_codes!
-- Delete all codes, after a restore.
DELETE FROM sign_in_codes;

-- name: insert_account_message!
-- Queue a message for one exact address. It is due at once.
INSERT INTO account_messages (channel, address, body, not_before, expires_at, uncertain_attempts)
VALUES (:channel, :value, :body, :now, :expires_at, :uncertain_attempts);

-- name: find_next_account_message^
-- Find the channel's account message that is due first. Of those that are due now, one to a stranger goes last.
SELECT m.id, m.address, m.body, m.not_before, m.expires_at, m.uncertain_attempts FROM account_messages m
WHERE m.channel = :channel
ORDER BY CASE WHEN m.not_before <= :now AND EXISTS (
    SELECT 1 FROM identities i WHERE i.channel = m.channel AND i.address = m.address
) THEN 0 ELSE 1 END, m.not_before, m.id
LIMIT 1;

-- name: postpone_account_message!
-- Postpone an account message after a failure that may be temporary.
UPDATE account_messages SET not_before = :until, uncertain_attempts = uncertain_attempts + :uncertain_attempts WHERE id = :id;

-- name: delete_account_message!
-- Delete an account message that was sent or given up.
DELETE FROM account_messages WHERE id = :id;

-- name: delete_account_messages_to!
-- Delete the account messages that are queued for one address.
DELETE FROM account_messages WHERE channel = :channel AND address = :value;

-- name: delete_all_account_messages!
-- Delete all queued account messages, after a restore.
DELETE FROM account_messages;
