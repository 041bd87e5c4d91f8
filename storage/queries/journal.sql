-- name: find_last_journal_entry^
-- The head of the hash chain.
SELECT id, hash FROM journal ORDER BY id DESC LIMIT 1;

-- name: insert_journal_entry!
-- Append an entry; the caller computes its number and hash.
INSERT INTO journal (id, entry, previous, hash) VALUES (:id, :entry, :previous, :hash);

-- name: list_journal_entries
-- A batch of entries after the given number, in order.
SELECT id, entry, previous, hash FROM journal WHERE id > :after ORDER BY id LIMIT :limit;
