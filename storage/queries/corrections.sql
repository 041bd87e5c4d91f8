-- name: insert_announcement_correction$
-- Save an unapplied correction for one version of an announcement.
INSERT INTO corrections (announcement_id, based_on, html, message_id, written_by, written_at)
VALUES (:announcement_id, :based_on, :html, :message_id, :written_by, :written_at)
RETURNING id;

-- name: get_announcement_correction^
-- One correction by id.
SELECT * FROM corrections WHERE id = :id;

-- name: find_correction_by_message^
-- The latest correction made from a chat message.
SELECT * FROM corrections WHERE written_by = :person_id AND message_id = :message_id ORDER BY id DESC LIMIT 1;

-- name: mark_correction_applied!
-- Mark a correction as applied, once, and save the text that it replaces.
UPDATE corrections
SET made_by = :actor_id, made_at = :at,
    replaced = (SELECT a.html FROM announcements a WHERE a.id = corrections.announcement_id)
WHERE id = :id AND made_at IS NULL;

-- name: correct_announcement!
-- Copy a correction's text into its announcement, if that is still at the version it was written for.
UPDATE announcements
SET html = (SELECT c.html FROM corrections c WHERE c.id = :id), version = version + 1, corrected_at = :at
WHERE id = (SELECT c.announcement_id FROM corrections c WHERE c.id = :id)
  AND version = (SELECT c.based_on FROM corrections c WHERE c.id = :id)
  AND state = 'sent';

-- name: update_pending_announcement_bodies!
-- Put the new text into queued messages, and into those in flight in case they are retried.
UPDATE outbox
SET body = CASE
        WHEN EXISTS (SELECT 1 FROM chats c WHERE c.person_id = outbox.person_id) THEN :posted
        WHEN EXISTS (SELECT 1 FROM people p WHERE p.id = outbox.person_id AND p.language = 'en') THEN :english
        ELSE :russian
    END,
    carries = CASE state WHEN 'ready' THEN :version ELSE carries END
WHERE campaign_id = :id AND state IN ('ready', 'sending');

-- name: enqueue_correction_edits!
-- Queue an edit of each outdated copy that was delivered exactly once and has a message id.
INSERT INTO outbox (person_id, follows, priority, min_level, kind, key, body, state, created_at, due_at, not_before, replaces_message_id)
SELECT d.person_id, :id, 1, 2, 'announcement corrected', :key,
       CASE
           WHEN EXISTS (SELECT 1 FROM chats c WHERE c.person_id = p.id) THEN :posted
           WHEN p.language = 'en' THEN :english
           ELSE :russian
       END, 'ready', :now, :now, :now, d.message_id
FROM outbox d
JOIN people p ON p.id = d.person_id
JOIN insiders i ON i.person_id = d.person_id
WHERE d.campaign_id = :id AND d.state = 'sent' AND d.carries < :version AND d.uncertain_attempts = 0 AND d.message_id > 0
ORDER BY d.id
ON CONFLICT (kind, key, person_id) DO NOTHING;

-- name: enqueue_separate_corrections!
-- Queue a new message where the copy is uncertain, has no message id, or Telegram rejected the edit.
INSERT INTO outbox (person_id, follows, priority, min_level, kind, key, body, state, created_at, due_at, not_before)
SELECT d.person_id, :id, 1, 2, 'announcement correction', :key,
       CASE
           WHEN EXISTS (SELECT 1 FROM chats c WHERE c.person_id = p.id) THEN :posted
           WHEN p.language = 'en' THEN :english
           ELSE :russian
       END, 'ready', :now, :now, :now
FROM outbox d
JOIN people p ON p.id = d.person_id
JOIN insiders i ON i.person_id = d.person_id
WHERE d.campaign_id = :id AND d.carries < :version AND (
    (d.uncertain_attempts > 0 AND d.state NOT IN ('ready', 'sending'))
    OR (d.state = 'sent' AND d.message_id IS NULL)
    OR EXISTS (
        SELECT 1 FROM outbox e
        WHERE e.kind = 'announcement corrected' AND e.key = :key AND e.person_id = d.person_id
          AND e.state = 'failed' AND e.reason = 'payload'
    )
)
ORDER BY d.id
ON CONFLICT (kind, key, person_id) DO NOTHING;

-- name: list_acknowledged_correction_deliveries
-- Queued corrections for people who acknowledged the announcement, with the time they did.
SELECT d.id AS delivery_id, k.at AS acknowledged_at, p.language, d.kind = 'announcement correction' AS is_separate
FROM acknowledgements k
JOIN people p ON p.id = k.person_id
JOIN outbox d ON d.person_id = k.person_id
    AND d.kind IN ('announcement corrected', 'announcement correction') AND d.key = :key
WHERE k.announcement_id = :id AND d.state = 'ready';

-- name: update_correction_delivery_body!
-- Replace the body of one queued correction.
UPDATE outbox SET body = :body WHERE id = :id AND state = 'ready';

-- name: count_pending_corrections$
-- Outdated copies that may still arrive, plus edits that may still be rejected.
SELECT (SELECT count(*) FROM outbox d
        WHERE d.campaign_id = :id AND d.state IN ('ready', 'sending') AND d.carries < :version)
     + (SELECT count(*) FROM outbox d
        WHERE d.follows = :id AND d.kind = 'announcement corrected' AND d.key = :key
          AND d.state IN ('ready', 'sending'));

-- name: count_correction_outcomes^
-- Count the messages of the latest correction by outcome.
SELECT sum(CASE WHEN d.kind = 'announcement corrected' AND d.state = 'sent' THEN 1 ELSE 0 END) AS edited,
       sum(CASE WHEN d.kind = 'announcement correction' AND d.state = 'sent' THEN 1 ELSE 0 END) AS separate,
       sum(CASE WHEN d.state IN ('ready', 'sending') THEN 1 ELSE 0 END) AS waiting,
       sum(CASE WHEN d.state IN ('sent', 'ready', 'sending', 'cancelled') THEN 0
                WHEN d.kind = 'announcement corrected' AND d.reason = 'payload' THEN 0
                ELSE 1 END) AS unchanged
FROM outbox d
JOIN announcements a ON a.id = d.follows
WHERE d.follows = :id AND d.kind IN ('announcement corrected', 'announcement correction')
  AND d.key = :id || ':' || a.version;

-- name: list_announcement_corrections_by_author
-- All corrections that a person wrote.
SELECT announcement_id AS id, written_at AS at, html FROM corrections WHERE written_by = :person_id ORDER BY id;

-- name: enqueue_announcement_removals!
-- Queue the removal of each delivered copy, separate corrections and resent copies included. Recent ones are
-- deleted; older ones are edited to a placeholder.
INSERT INTO outbox (person_id, follows, priority, kind, key, body, state, created_at, due_at, not_before, replaces_message_id, is_deletion)
SELECT d.person_id, CAST(:id AS BIGINT), 1, 'announcement taken back', CAST(:id AS BIGINT) || ':' || d.message_id,
       CASE p.language WHEN 'en' THEN :english ELSE :russian END, 'ready', :now, :now, :now,
       d.message_id, CASE WHEN d.finished_at > :deletable_since THEN 1 ELSE 0 END
FROM outbox d
JOIN people p ON p.id = d.person_id
WHERE d.state = 'sent' AND d.message_id > 0 AND d.replaces_message_id IS NULL AND d.id IN (
    SELECT c.id FROM outbox c WHERE c.campaign_id = :id
    UNION ALL
    SELECT c.id FROM outbox c WHERE c.follows = :id AND c.kind = 'announcement correction'
    UNION ALL
    SELECT c.id FROM outbox c
    WHERE c.kind = 'announcement shown' AND c.key >= :id || ':' AND c.key < :id || ';'
)
ORDER BY d.id
ON CONFLICT (kind, key, person_id) DO NOTHING;

-- name: enqueue_announcement_file_removals!
-- Queue the deletion of files sent ahead of the text. Those too old to delete stay: they have no text to
-- replace.
INSERT INTO outbox (person_id, follows, priority, kind, key, body, state, created_at, due_at, not_before, replaces_message_id, is_deletion)
SELECT d.person_id, CAST(:id AS BIGINT), 1, 'announcement file taken back', CAST(:id AS BIGINT) || ':' || m.message_id, :body, 'ready', :now, :now, :now,
       m.message_id, 1
FROM outbox d
JOIN outbox_parts m ON m.outbox_id = d.id
WHERE m.sent_at > :deletable_since AND d.id IN (
    SELECT c.id FROM outbox c WHERE c.campaign_id = :id
    UNION ALL
    SELECT c.id FROM outbox c WHERE c.follows = :id AND c.kind = 'announcement correction'
    UNION ALL
    SELECT c.id FROM outbox c
    WHERE c.kind = 'announcement shown' AND c.key >= :id || ':' AND c.key < :id || ';'
)
ORDER BY d.id, m.message_id
ON CONFLICT (kind, key, person_id) DO NOTHING;

-- name: enqueue_withdrawal_notices!
-- Queue a notice for everybody who received, or may have received, the announcement.
INSERT INTO outbox (person_id, follows, priority, kind, key, body, state, created_at, due_at, not_before)
SELECT d.person_id, :id, 1, 'announcement withdrawn', d.key,
       CASE p.language WHEN 'en' THEN :english ELSE :russian END, 'ready', :now, :now, :now
FROM outbox d
JOIN people p ON p.id = d.person_id
WHERE d.campaign_id = :id AND (d.state = 'sent' OR (d.uncertain_attempts > 0 AND d.state NOT IN ('ready', 'sending')))
ORDER BY d.id
ON CONFLICT (kind, key, person_id) DO NOTHING;

-- name: count_pending_announcement_copies$
-- Count the copies and corrections that are queued or in flight.
SELECT (SELECT count(*) FROM outbox d WHERE d.campaign_id = :id AND d.state IN ('ready', 'sending'))
     + (SELECT count(*) FROM outbox d
        WHERE d.follows = :id AND d.kind IN ('announcement corrected', 'announcement correction')
          AND d.state IN ('ready', 'sending'))
     + (SELECT count(*) FROM outbox d
        WHERE d.kind = 'announcement shown' AND d.key >= :id || ':' AND d.key < :id || ';'
          AND d.state IN ('ready', 'sending'));

-- name: count_withdrawal_outcomes^
-- Count removals by outcome. A message id of 0 means that the copy was deleted.
SELECT sum(CASE WHEN d.state = 'sent' AND d.message_id = 0 THEN 1 ELSE 0 END) AS deleted,
       sum(CASE WHEN d.state = 'sent' AND d.message_id > 0 THEN 1 ELSE 0 END) AS replaced,
       sum(CASE WHEN d.state IN ('ready', 'sending') THEN 1 ELSE 0 END) AS waiting,
       sum(CASE WHEN d.state NOT IN ('sent', 'ready', 'sending') THEN 1 ELSE 0 END) AS unchanged
FROM outbox d
WHERE d.follows = :id AND d.kind = 'announcement taken back';

-- name: cancel_correction_deliveries!
-- Cancel an announcement's queued corrections.
UPDATE outbox SET state = 'cancelled', finished_at = :now
WHERE follows = :id AND kind IN ('announcement corrected', 'announcement correction') AND state = 'ready';
