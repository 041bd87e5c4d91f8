-- name: supersede_reply!
-- The reply that stood is history, unless it says the same; what an organisation says itself counts more than its echo.
UPDATE meeting_replies SET superseded_at = :at
WHERE meeting_id = :meeting_id AND organisation_id = :organisation_id AND superseded_at IS NULL
  AND (answer <> :answer OR (source <> '' AND :source = ''));

-- name: record_reply!
-- A reply; touches no row when one stands, which then says the same.
INSERT INTO meeting_replies (meeting_id, organisation_id, person_id, answer, at, source)
VALUES (:meeting_id, :organisation_id, :person_id, :answer, :at, :source)
ON CONFLICT DO NOTHING;

-- name: supersede_replies!
-- Some answers to a meeting are history: its time or place is another now.
UPDATE meeting_replies SET superseded_at = :at
WHERE meeting_id = :meeting_id AND superseded_at IS NULL AND answer IN (SELECT value FROM json_each(:answers));

-- name: list_replies
-- The replies that stand.
SELECT organisation_id, person_id, answer, source FROM meeting_replies WHERE meeting_id = :meeting_id AND superseded_at IS NULL;

-- name: list_replies_of
-- Every reply that a person gave, oldest first.
SELECT m.title, m.starts_at, o.short_name AS organisation, r.answer, r.at, r.source
FROM meeting_replies r JOIN meetings m ON m.id = r.meeting_id JOIN organisations o ON o.id = r.organisation_id
WHERE r.person_id = :person_id ORDER BY r.id;
