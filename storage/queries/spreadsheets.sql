-- name: add_upload$
-- A spreadsheet that waits to be read.
INSERT INTO uploads (file, sent_by, sent_at, state) VALUES (:file, :sent_by, :sent_at, 'sent') RETURNING id;

-- name: get_upload^
-- One upload, whatever became of it.
SELECT * FROM uploads WHERE id = :id;

-- name: list_uploads_to_read
-- What waits to be read, the oldest first.
SELECT * FROM uploads WHERE state = 'sent' ORDER BY id LIMIT 20;

-- name: list_uploads_of
-- What a person sent, the oldest first.
SELECT * FROM uploads WHERE sent_by = :person_id ORDER BY id;

-- name: note_upload_read!
-- Keep what a file says; touches no row when it is not awaited any more.
UPDATE uploads SET state = 'read', content = :content, file = '' WHERE id = :id AND state = 'sent';

-- name: settle_upload!
-- The list is kept or dropped, and its content goes; touches no row when it was decided before.
UPDATE uploads SET state = :state, content = '', file = '', organisations = :organisations
WHERE id = :id AND state IN ('sent', 'read');

-- name: keep_upload_of_console$
-- A list that whoever runs the bot has loaded: organisers say whether its organisations vote.
INSERT INTO uploads (sent_at, state, organisations, awaits_votes)
VALUES (:now, 'kept', :organisations, :organisations <> '[]') RETURNING id;

-- name: list_uploads_awaiting_votes
-- Lists whose organisations nobody has proposed for a vote yet.
SELECT * FROM uploads WHERE awaits_votes = 1 ORDER BY id;

-- name: note_votes_proposed!
-- Organisers have said what they want; touches no row when a colleague was first.
UPDATE uploads SET awaits_votes = 0 WHERE id = :id AND awaits_votes = 1;

-- name: drop_old_uploads!
-- Lists that nobody decided on hold names and telephones: they do not stay.
UPDATE uploads SET state = 'dropped', content = '', file = ''
WHERE state IN ('sent', 'read') AND sent_at < :before;

-- name: drop_uploads_of!
-- A person is erased, and so is what they sent and did not decide on.
UPDATE uploads SET state = 'dropped', content = '', file = ''
WHERE sent_by = :person_id AND state IN ('sent', 'read');
