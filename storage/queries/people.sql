-- name: find_role_facts^
-- Find the owner of an address and the facts that determine their roles; no row unless they proved it and consented.
SELECT p.*, i.unreachable_since IS NOT NULL AS is_unreachable
FROM identities i
JOIN people_with_roles p ON p.id = i.person_id
WHERE i.channel = :channel AND i.address = :value
    AND i.verified_at IS NOT NULL AND p.has_signed_in AND p.is_shared_mailbox = 0;

-- name: get_role_facts^
-- Find the facts that determine a person's roles, whether or not they have signed in.
SELECT *, 0 AS is_unreachable FROM people_with_roles WHERE id = :id;

-- name: get_person^
-- Find a person by id, even an erased one.
SELECT *, signed_in_at IS NOT NULL AS has_signed_in FROM people WHERE id = :id;

-- name: was_address_ever_listed$
-- Return a row if the owner of an address is or was listed for an organisation, an organiser or a meeting's guest.
SELECT 1 FROM identities i
WHERE i.channel = :channel AND i.address = :value AND (
    EXISTS (SELECT 1 FROM listings r WHERE r.person_id = i.person_id)
    OR EXISTS (SELECT 1 FROM organisers g WHERE g.person_id = i.person_id)
    OR EXISTS (SELECT 1 FROM meeting_guests m WHERE m.person_id = i.person_id)
);

-- name: find_person_by_address^
-- Find the owner of an address, who may be a group chat or somebody who has never signed in.
SELECT p.*, p.signed_in_at IS NOT NULL AS has_signed_in FROM identities i JOIN people p ON p.id = i.person_id
WHERE i.channel = :channel AND i.address = :value;

-- name: list_similar_email_addresses
-- List the email addresses that sort from :first to :last once their dots, hyphens and underscores are left out: proven
-- ones first, then the oldest. The expression is that of the index identities_by_bare_address.
SELECT address FROM identities
WHERE channel = 'email' AND REPLACE(REPLACE(REPLACE(address, '.', ''), '-', ''), '_', '') BETWEEN :first AND :last
ORDER BY verified_at IS NULL, id;

-- name: count_known_addresses$
-- Count how many of the JSON array :addresses belong to somebody.
SELECT COUNT(*) FROM identities WHERE channel = :channel AND address IN (SELECT value FROM json_each(:addresses));

-- name: find_person_by_ref^
-- Find a person by their pseudonym in the journal, unless they are erased.
SELECT *, signed_in_at IS NOT NULL AS has_signed_in FROM people WHERE ref = :ref AND erased_at IS NULL;

-- name: list_erased_person_refs
-- List the journal pseudonyms of people erased at or after a time.
SELECT ref FROM people WHERE erased_at >= :since;

-- name: insert_person^
-- Insert a person who has just consented, or whom others have entered, and return the row.
INSERT INTO people (ref, name, language, created_at, is_shared_mailbox)
VALUES (:ref, :name, :language, :created_at, :is_shared_mailbox)
RETURNING *, 0 AS has_signed_in;

-- name: release_address!
-- Take an address from whoever has it, and so end the sessions that it opened.
DELETE FROM identities WHERE channel = :channel AND address = :value;

-- name: mark_signed_in!
-- Record when a person signed in, unless they have done so before.
UPDATE people SET signed_in_at = :at WHERE id = :id AND signed_in_at IS NULL;

-- name: insert_identity!
-- Give a person an address, unless it is taken or the person already has one on this channel.
INSERT INTO identities (person_id, channel, address, verified_at)
VALUES (:person_id, :channel, :value, :verified_at)
ON CONFLICT DO NOTHING;

-- name: is_person_reachable$
-- Return whether a person is reachable on any channel in the JSON array :channels.
SELECT EXISTS (
    SELECT 1 FROM reachable_identities
    WHERE person_id = :person_id AND channel IN (SELECT value FROM json_each(:channels))
);

-- name: list_identities
-- List a person's addresses, oldest first.
SELECT channel, address, verified_at, unreachable_since
FROM identities WHERE person_id = :person_id ORDER BY id;

-- name: insert_consent!
-- Record which text a person accepted, and when.
INSERT INTO consents (person_id, version, language, sha256, agreed_at)
VALUES (:person_id, :version, :language, :sha256, :agreed_at);

-- name: update_person_name!
-- Set the display name. The full name for minutes belongs to the earlier one, if there was one, and goes with it.
UPDATE people SET full_name = CASE WHEN name <> COALESCE(:name, '') THEN NULL ELSE full_name END, name = :name WHERE id = :id;

-- name: find_person_full_name$
-- Return the name that minutes print for a person whose own name is not a full one.
SELECT full_name FROM people WHERE id = :id;

-- name: update_person_full_name!
-- Remember the name that minutes print for a person whose own name is not a full one.
UPDATE people SET full_name = :full_name WHERE id = :id AND erased_at IS NULL;

-- name: update_person_language!
-- Set the interface language.
UPDATE people SET language = :language WHERE id = :id;

-- name: mark_identity_unreachable!
-- Mark a person's address on a channel as unreachable, keeping the time of the first failure.
UPDATE identities SET unreachable_since = :at
WHERE person_id = :person_id AND channel = :channel AND unreachable_since IS NULL;

-- name: mark_identity_reachable!
-- Mark a person's address on a channel as reachable again, unless its owner has stopped the mail.
UPDATE identities SET unreachable_since = NULL
WHERE person_id = :person_id AND channel = :channel AND unreachable_since IS NOT NULL AND is_stopped = 0;

-- name: find_command_menu_hash$
-- Find the hash of the command menu that was last set in a chat.
SELECT command_menu_hash FROM identities WHERE channel = :channel AND address = :value;

-- name: save_command_menu_hash!
-- Record which command menu a chat was given.
UPDATE identities SET command_menu_hash = :menu_hash WHERE channel = :channel AND address = :value;

-- name: forget_command_menus!
-- Forget which command menus the chats were given.
-- Full scan: it concerns every chat, and runs only after a restore.
UPDATE identities SET command_menu_hash = NULL WHERE command_menu_hash IS NOT NULL;

-- name: withdraw_all_consents!
-- Mark a person's consents as withdrawn. The rows remain as evidence that consent was given.
UPDATE consents SET withdrawn_at = :at WHERE person_id = :person_id AND withdrawn_at IS NULL;
