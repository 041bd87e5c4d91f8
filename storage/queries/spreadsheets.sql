-- name: insert_upload$
-- Queue a spreadsheet for parsing.
INSERT INTO uploads (file, sent_by, sent_at, state) VALUES (:file, :sent_by, :sent_at, 'sent') RETURNING id;

-- name: get_upload^
-- An upload in any state.
SELECT * FROM uploads WHERE id = :id;

-- name: list_queued_uploads
-- Uploads that await parsing, oldest first.
SELECT * FROM uploads WHERE state = 'sent' ORDER BY id LIMIT 20;

-- name: list_uploads_by_person
-- Oldest first.
SELECT * FROM uploads WHERE sent_by = :person_id ORDER BY id;

-- name: mark_upload_parsed!
-- Changes no row if the upload is no longer queued.
UPDATE uploads SET state = 'read', content = :content WHERE id = :id AND state = 'sent';

-- name: requeue_upload!
-- Queue a parsed upload for parsing with another layout.
UPDATE uploads SET state = 'sent', content = '', layout = :layout, revision = revision + 1
WHERE id = :id AND state = 'read';

-- name: finish_upload!
-- Mark an upload as imported or discarded and erase its content. Changes no row if already finished.
UPDATE uploads SET state = :state, content = '', file = '', organisations = :organisations
WHERE id = :id AND state IN ('sent', 'read');

-- name: insert_console_upload$
-- Record a command-line import, so that organisers can decide on voting rights.
INSERT INTO uploads (sent_at, state, organisations, awaits_votes)
VALUES (:now, 'kept', :organisations, CASE :organisations WHEN '[]' THEN 0 ELSE 1 END) RETURNING id;

-- name: list_uploads_awaiting_votes
-- Command-line imports whose voting rights are undecided.
-- Full scan: partial index of pending rows.
SELECT * FROM uploads WHERE awaits_votes = 1 ORDER BY id;

-- name: mark_upload_votes_decided!
-- Changes no row if another organiser has already decided.
UPDATE uploads SET awaits_votes = 0 WHERE id = :id AND awaits_votes = 1;

-- name: discard_expired_uploads!
-- Undecided uploads contain personal data and must not be stored indefinitely.
UPDATE uploads SET state = 'dropped', content = '', file = ''
WHERE state IN ('sent', 'read') AND sent_at < :before;
