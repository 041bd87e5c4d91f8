-- name: insert_minutes!
-- Create the draft when a meeting is closed.
INSERT INTO minutes (meeting_id, body, chair, secretary, counted)
VALUES (:meeting_id, :body, COALESCE(:chair, ''), COALESCE(:secretary, ''), COALESCE(:counted, ''));

-- name: find_minutes^
-- Draft or approved minutes, with the time the meeting was closed.
SELECT p.*, m.settled_at AS closed_at FROM minutes p JOIN meetings m ON m.id = p.meeting_id
WHERE p.meeting_id = :meeting_id;

-- name: list_draft_minutes
-- Meeting ids, oldest first.
-- Full scan: partial index of drafts.
SELECT meeting_id FROM minutes WHERE approved_at IS NULL ORDER BY meeting_id;

-- name: list_unsigned_minutes
-- Meeting ids of approved minutes without a signed copy, newest first.
-- Full scan: partial index of unsigned minutes.
SELECT meeting_id FROM minutes WHERE approved_at IS NOT NULL AND signed_at IS NULL ORDER BY meeting_id DESC;

-- name: mark_minutes_signed!
-- A later signed copy overwrites the time.
UPDATE minutes SET signed_at = :at WHERE meeting_id = :meeting_id AND approved_at IS NOT NULL;

-- name: update_minutes_signatories!
-- COALESCE(:counted, '') holds the tellers. Updates no row after approval.
UPDATE minutes SET chair = COALESCE(:chair, ''), secretary = COALESCE(:secretary, ''), counted = COALESCE(:counted, '')
WHERE meeting_id = :meeting_id AND approved_at IS NULL;

-- name: update_minutes_body!
-- Set the governing body. Updates no row after approval.
UPDATE minutes SET body = :body WHERE meeting_id = :meeting_id AND approved_at IS NULL;

-- name: list_minutes_numbers
-- Numbers already used by a body in a year.
SELECT number FROM minutes WHERE body = :body AND year = :year;

-- name: count_earlier_draft_minutes$
-- Drafts of the same body and year whose meetings closed earlier; each reserves a number.
SELECT COUNT(*) FROM minutes p JOIN meetings m ON m.id = p.meeting_id JOIN meetings own ON own.id = :meeting_id
WHERE p.approved_at IS NULL AND p.body = :body AND m.minutes_year = own.minutes_year
AND m.minutes_number < own.minutes_number;

-- name: approve_minutes!
-- Updates no row if the minutes are already approved.
UPDATE minutes SET year = :year, number = :number, approved_at = :at, approved_by = :by
WHERE meeting_id = :meeting_id AND approved_at IS NULL;

-- name: list_minutes_to_publish
-- Meeting ids of approved minutes that have not been sent out.
SELECT meeting_id FROM minutes WHERE approved_at IS NOT NULL AND published_at IS NULL ORDER BY approved_at, meeting_id;

-- name: mark_minutes_published!
-- Updates no row if the minutes are a draft or already published.
UPDATE minutes SET published_at = :at WHERE meeting_id = :meeting_id AND published_at IS NULL AND approved_at IS NOT NULL;

-- name: insert_minutes_text$
-- Add a revision of one section of an item's notes; earlier revisions remain.
INSERT INTO minutes_texts (meeting_id, item, part, text, written_by, at)
VALUES (:meeting_id, :item, :section, :text, :by, :at) RETURNING id;

-- name: find_latest_minutes_text$
-- Id of the latest revision of a section.
SELECT MAX(id) FROM minutes_texts WHERE meeting_id = :meeting_id AND item = :item AND part = :section;

-- name: list_minutes_texts
-- The latest revision of each section, by item.
SELECT item, part, text FROM minutes_texts t WHERE meeting_id = :meeting_id AND id = (
    SELECT MAX(l.id) FROM minutes_texts l
    WHERE l.meeting_id = t.meeting_id AND l.item = t.item AND l.part = t.part
)
ORDER BY item, part;

-- name: insert_minutes_file$
-- :by is NULL for a file added by the bot.
INSERT INTO minutes_files (meeting_id, kind, reference, given_by, at)
VALUES (:meeting_id, :kind, :reference, :by, :at) RETURNING id;

-- name: list_minutes_files
-- Files that are not discarded, oldest first. `sha256` is empty until the content is stored.
-- The bot's renamed copy of an edited file has the uploader of the file before it.
SELECT f.id, f.kind, f.reference, f.at, COALESCE(k.name, '') AS name, COALESCE(k.sha256, '') AS sha256, (
    SELECT p.name FROM minutes_files u JOIN people p ON p.id = u.given_by
    WHERE u.meeting_id = f.meeting_id AND u.kind = f.kind AND u.id <= f.id AND u.dropped_at IS NULL
    ORDER BY u.id DESC LIMIT 1
) AS uploader
FROM minutes_files f LEFT JOIN files k ON k.reference = f.reference
WHERE f.meeting_id = :meeting_id AND f.dropped_at IS NULL ORDER BY f.id;

-- name: discard_minutes_file!
-- For a wrong or duplicate upload. Updates no row if it is already discarded.
UPDATE minutes_files SET dropped_at = :at WHERE id = :id AND meeting_id = :meeting_id AND dropped_at IS NULL;

-- name: insert_minutes_correction!
-- Record a correction to approved minutes.
INSERT INTO minutes_corrections (meeting_id, text, written_by, at) VALUES (:meeting_id, :text, :by, :at);

-- name: list_minutes_corrections
-- Oldest first.
SELECT text, at FROM minutes_corrections WHERE meeting_id = :meeting_id ORDER BY id;

-- name: insert_minutes_snapshot!
-- A snapshot is never replaced.
INSERT INTO minutes_snapshots (meeting_id, language, report) VALUES (:meeting_id, :language, :report)
ON CONFLICT DO NOTHING;

-- name: find_minutes_snapshot$
-- Returns no row for a draft.
SELECT report FROM minutes_snapshots WHERE meeting_id = :meeting_id AND language = :language;
