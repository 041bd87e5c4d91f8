-- name: find_last_journal_entry^
-- Find the head of the hash chain.
SELECT id, hash FROM journal ORDER BY id DESC LIMIT 1;

-- name: insert_journal_entry!
-- Append an entry; the caller computes its number and hash.
INSERT INTO journal (id, entry, previous_hash, hash, ballot_id)
VALUES (:id, :entry, :previous_hash, :hash, :ballot_id);

-- name: list_journal_entries
-- List a batch of entries after the given number, in order.
SELECT * FROM journal WHERE id > :after ORDER BY id LIMIT :limit;

-- name: find_last_restore_hash$
-- Return the hash of the latest restore's entry. An entry's keys are sorted, so "action" comes first.
SELECT hash FROM journal WHERE entry LIKE '{"action":"database restored",%' ORDER BY id DESC LIMIT 1;

-- name: find_last_journal_entry_like^
-- Return the text of the latest entry that matches a pattern.
SELECT id, entry FROM journal WHERE entry LIKE :pattern ORDER BY id DESC LIMIT 1;

-- name: list_ballot_journal_entries
-- List the entries about a ballot, in order.
SELECT id, entry FROM journal WHERE ballot_id = :ballot_id ORDER BY id;

-- name: list_typed_decision_journal_entries
-- List the entries that registered a typed resolution, in order.
-- Full scan: only for `journal verify`.
SELECT id, entry FROM journal WHERE entry LIKE '{"action":"typed decision registered",%' ORDER BY id;

-- name: list_journal_ballot_ids
-- List every ballot that the journal or the table of ballots knows.
-- Full scan: only for `journal verify`.
SELECT ballot_id FROM journal WHERE ballot_id IS NOT NULL UNION SELECT id FROM ballots ORDER BY 1;
