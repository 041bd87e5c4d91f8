-- name: insert_pending_file!
-- Queue a download; a known file is unchanged, except that it becomes shared if no owner is given.
INSERT INTO files (reference, state, name, size, owner_id, sender_id, at, not_before, is_from_outsider)
VALUES (:reference, 'pending', :name, :size, :owner_id, :sender_id, :at, :at, CAST(:is_from_outsider AS INTEGER))
ON CONFLICT (reference) DO UPDATE SET owner_id = NULL WHERE excluded.owner_id IS NULL;

-- name: retry_failed_file!
-- Queue the download of a lost or rejected file again, because somebody has sent it again.
UPDATE files SET state = 'pending', refusals = 0, at = :at, not_before = :at, sender_id = :sender_id
WHERE reference = :reference AND state IN ('lost', 'rejected');

-- name: mark_file_downloaded!
-- Record that the content of a pending file is on disk.
UPDATE files SET state = 'stored', sha256 = :sha256, size = :size WHERE id = :id;

-- name: upsert_stored_file!
-- Record that the content of a file is on disk.
INSERT INTO files (reference, state, name, size, sha256, owner_id, sender_id, at, not_before, is_unverified, is_from_outsider)
VALUES (:reference, 'stored', :name, :size, :sha256, :owner_id, :owner_id, :at, :at, CAST(:is_unverified AS INTEGER), CAST(:is_from_outsider AS INTEGER))
ON CONFLICT (reference) DO UPDATE SET state = 'stored', sha256 = excluded.sha256, size = excluded.size;

-- name: list_pending_downloads
-- List the files due for a download attempt, earliest first.
SELECT *, '' AS channel_file_id FROM files
WHERE state = 'pending' AND not_before <= :now ORDER BY not_before, id LIMIT :limit;

-- name: find_next_download_time$
-- Return when the next download attempt is due, or NULL if no file is waiting.
SELECT min(not_before) FROM files WHERE state = 'pending';

-- name: count_late_downloads^
-- Count the files that have waited for their download since :before, although Telegram has not refused them.
-- Full scan: partial index of pending files.
SELECT count(*) AS total, min(at) AS first_at FROM files WHERE state = 'pending' AND refusals = 0 AND at <= :before;

-- name: postpone_file_download!
-- Set the time of the next download attempt.
UPDATE files SET not_before = :until, refusals = :refusals WHERE id = :id AND state = 'pending';

-- name: give_up_file_download!
-- Stop trying to download a file. :state is 'lost' or 'rejected'.
UPDATE files SET state = :state WHERE id = :id AND state = 'pending';

-- name: has_any_file_failed$
-- Return whether any file in the JSON array :refs is lost or rejected.
SELECT EXISTS (SELECT 1 FROM files WHERE reference IN (SELECT value FROM json_each(:refs)) AND state IN ('lost', 'rejected'));

-- name: is_any_file_pending$
-- Return whether any file in the JSON array :refs has not been downloaded yet.
SELECT EXISTS (SELECT 1 FROM files WHERE reference IN (SELECT value FROM json_each(:refs)) AND state = 'pending');

-- name: find_file^
-- Find a file by its reference, with its id on the given channel or ''.
SELECT f.*, COALESCE(r.channel_file_id, '') AS channel_file_id FROM files f
LEFT JOIN channel_files r ON r.file_id = f.id AND r.channel = :channel
WHERE f.reference = :reference;

-- name: upsert_channel_file!
-- Save the id that a channel gave an uploaded file.
INSERT INTO channel_files (file_id, channel, channel_file_id) VALUES (:file_id, :channel, :channel_file_id)
ON CONFLICT (file_id, channel) DO UPDATE SET channel_file_id = excluded.channel_file_id;

-- name: sum_owned_file_sizes$
-- Return the total bytes of a person's own files received after a given time.
SELECT COALESCE(SUM(size + is_from_outsider * :overhead), 0) FROM files
WHERE owner_id = :person_id AND at > :since AND is_unverified = :is_unverified;

-- name: sum_outsider_file_sizes$
-- Return the total bytes of outsiders' files.
SELECT COALESCE(SUM(size + :overhead), 0) FROM files WHERE is_from_outsider = 1;

-- name: list_outsider_file_owners
-- List the people who had no role when they sent a file.
SELECT DISTINCT owner_id FROM files WHERE is_from_outsider = 1 AND owner_id IS NOT NULL;

-- name: clear_outsider_file_flag!
-- Stop counting a person's files as an outsider's, because they now have a role.
UPDATE files SET is_from_outsider = 0 WHERE owner_id = :person_id;

-- name: list_old_outsider_files
-- List outsiders' files received before a given time.
SELECT reference FROM files WHERE is_from_outsider = 1 AND at <= :before;

-- name: list_possible_file_columns
-- List every column that could hold a file reference.
-- Full scan: reads the schema.
SELECT t.name AS table_name, c.name AS column_name FROM sqlite_master t, pragma_table_info(t.name) c
WHERE t.type = 'table' AND t.name NOT IN ('files', 'file_contents') AND c.type NOT IN ('INTEGER', 'BIGINT', 'BYTEA');

-- name: delete_file!
-- Delete a file's record; a worker removes the content later.
DELETE FROM files WHERE reference = :reference;

-- name: keep_outsider_file_sizes_for_person!
-- Add an ownerless row with only the size for each file that a person sent as an outsider. Run it before an erasure
-- deletes the files, so that they count against the shared limit until the purge.
INSERT INTO files (reference, state, name, size, at, not_before, is_from_outsider)
SELECT 'erased:' || owner_id || ':' || id, 'lost', '', size, at, at, 1 FROM files
WHERE owner_id = :person_id AND is_from_outsider = 1;

-- name: is_file_content_referenced$
-- Return whether any file has the content with this hash.
SELECT EXISTS (SELECT 1 FROM files WHERE sha256 = :sha256);

-- name: find_file_name$
-- Return the original name of a file.
SELECT name FROM files WHERE reference = :reference;

-- name: list_file_digests
-- List the hashes of all contents that should be stored.
-- Full scan: index only; for `check` and backups.
SELECT DISTINCT sha256 FROM files WHERE sha256 <> '' ORDER BY sha256;

-- name: list_files_by_reference
-- List the files in the JSON array :refs.
SELECT id, reference, name, sha256 FROM files WHERE reference IN (SELECT value FROM json_each(:refs));

-- name: clear_file_owner!
-- Make a file shared. It then has no owner, and so survives the erasure of its uploader's data.
UPDATE files SET owner_id = NULL WHERE reference = :reference;
