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

-- name: absorb_identities!
-- Move the source person's addresses, and so their sessions, to the target.
UPDATE identities SET person_id = :target_id WHERE person_id = :source_id;

-- name: absorb_consent!
-- Move the source person's consent to the target, unless the target has one in force.
UPDATE consents SET person_id = :target_id WHERE person_id = :source_id AND withdrawn_at IS NULL
    AND NOT EXISTS (SELECT 1 FROM consents t WHERE t.person_id = :target_id AND t.withdrawn_at IS NULL);

-- name: end_absorbed_consent!
-- End a consent that absorb_consent did not move, because the target's own covers the person.
UPDATE consents SET withdrawn_at = :now WHERE person_id = :source_id AND withdrawn_at IS NULL;

-- name: absorb_organiser!
-- Move the source person's term as an organiser to the target, unless the target is an organiser already.
UPDATE organisers SET person_id = :target_id WHERE person_id = :source_id AND ended_at IS NULL
    AND NOT EXISTS (SELECT 1 FROM organisers t WHERE t.person_id = :target_id AND t.ended_at IS NULL);

-- name: end_absorbed_organiser!
-- End a term that absorb_organiser did not move, because both records were organisers.
UPDATE organisers SET ended_at = :now WHERE person_id = :source_id AND ended_at IS NULL;

-- name: absorb_applications!
-- Move the source person's applications to the target. A person can have only one pending application, so a second one
-- stays with the source, for staff to refuse.
UPDATE applications SET person_id = :target_id WHERE person_id = :source_id AND (
    status <> 'pending'
    OR NOT EXISTS (SELECT 1 FROM applications t WHERE t.person_id = :target_id AND t.status = 'pending')
);

-- name: absorb_invitations!
-- Name the target as the maker of the invitations that the source person made.
-- Full scan: once when two accounts are joined.
UPDATE invitations SET made_by = :target_id WHERE made_by = :source_id;

-- name: absorb_inbox_items!
-- Move the source person's inbox items to the target, so that the answers reach them.
UPDATE inbox_items SET person_id = :target_id WHERE person_id = :source_id;

-- name: absorb_ballot_comments!
-- Make the target the author of the source person's comments under ballots.
UPDATE ballot_comments SET author_id = :target_id WHERE author_id = :source_id;

-- name: absorb_deliveries!
-- Move to the target the source person's unsent messages, and chat messages that may yet be corrected, unless the
-- target has the same one.
UPDATE outbox SET person_id = :target_id
WHERE person_id = :source_id AND (state = 'ready' OR (state = 'sent' AND channel = 'telegram')) AND NOT EXISTS (
    SELECT 1 FROM outbox t WHERE t.kind = outbox.kind AND t.key = outbox.key AND t.person_id = :target_id
);

-- name: cancel_absorbed_deliveries!
-- Cancel the queued messages that absorb_deliveries did not move, because the target has the same ones.
UPDATE outbox SET state = 'cancelled', finished_at = :now WHERE person_id = :source_id AND state = 'ready';

-- name: absorb_live_cards!
-- Move the source person's live cards to the target. They cannot clash: only one of the two has a Telegram account.
UPDATE live_cards SET person_id = :target_id WHERE person_id = :source_id;

-- name: mark_person_absorbed!
-- Point the source person at the target. Records that it absorbed earlier follow, so that merged_into_id is never a
-- chain.
UPDATE people SET merged_into_id = :target_id WHERE id = :source_id OR merged_into_id = :source_id;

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

-- name: find_sign_in_code_email$
-- Return the address that a code proves; no row if there is no such code.
SELECT email FROM sign_in_codes WHERE code_hash = :code_hash;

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
INSERT INTO account_messages (channel, address, body, not_before, expires_at)
VALUES (:channel, :value, :body, :now, :expires_at);

-- name: find_next_account_message^
-- Find the channel's account message that is due first.
SELECT id, address, body, not_before, expires_at FROM account_messages
WHERE channel = :channel ORDER BY not_before, id LIMIT 1;

-- name: postpone_account_message!
-- Postpone an account message after a failure that may be temporary.
UPDATE account_messages SET not_before = :until WHERE id = :id;

-- name: delete_account_message!
-- Delete an account message that was sent or given up.
DELETE FROM account_messages WHERE id = :id;

-- name: delete_all_account_messages!
-- Delete all queued account messages, after a restore.
DELETE FROM account_messages;

-- name: absorb_offices!
-- Make the target the chair or secretary wherever the source person is. That includes closed meetings, whose minutes
-- may still need a signature.
UPDATE meetings SET
    chair_id = CASE chair_id WHEN :source_id THEN :target_id ELSE chair_id END,
    secretary_id = CASE secretary_id WHEN :source_id THEN :target_id ELSE secretary_id END
WHERE chair_id = :source_id OR secretary_id = :source_id;

-- name: absorb_guest_places!
-- Make the target a guest in the source person's place, unless the target is a guest of that meeting too.
UPDATE meeting_guests SET person_id = :target_id
WHERE person_id = :source_id AND meeting_id NOT IN (SELECT t.meeting_id FROM meeting_guests t WHERE t.person_id = :target_id);

-- name: absorb_attendance!
-- Name the target as the attendee in the source person's place, so that they can still sign the minutes.
UPDATE seats SET attendee_id = :target_id WHERE attendee_id = :source_id;

-- name: absorb_unsigned_minutes!
-- Name the target in the source person's place in unsigned minutes. Whoever was asked to sign is thus still asked, and
-- whoever issued them still may not sign.
-- Full scan: once when two accounts are joined.
UPDATE minutes SET
    asked_id = CASE asked_id WHEN :source_id THEN :target_id ELSE asked_id END,
    issued_by = CASE issued_by WHEN :source_id THEN :target_id ELSE issued_by END
WHERE signed_at IS NULL AND (asked_id = :source_id OR issued_by = :source_id);
