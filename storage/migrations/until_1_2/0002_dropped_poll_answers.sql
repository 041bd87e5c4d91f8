-- The answer as it was before an edit of the poll's options took marks from it, so that undoing the edit brings it back.
-- A JSON object with the fields of DroppedAnswer; NULL once the organisation has answered again.
ALTER TABLE poll_answers ADD COLUMN dropped TEXT;
