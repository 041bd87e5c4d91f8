-- name: insert_delivery$
-- Queue a message; returns no row if the person already has one with this kind and key.
INSERT INTO outbox (person_id, kind, key, body, state, created_at, due_at, not_before, expires_at, priority, is_chat_only)
VALUES (:person_id, :kind, :key, :body, 'ready', :created_at, :due_at, :due_at, :expires_at, :priority, :is_chat_only)
ON CONFLICT (kind, key, person_id) DO NOTHING
RETURNING id;

-- name: insert_deliveries!
-- Queue many messages in order, skipping duplicates. It returns no ids, because SQLite would first copy every row.
-- :messages is {body: [message]}, so that a text shared by thousands of messages is passed once.
-- Full scan: reads its JSON parameter.
INSERT INTO outbox (person_id, mentions_id, kind, key, body, state, created_at, due_at, not_before, is_automatic, expires_at,
    subject_type, subject_id, replaces_message_id, is_deletion, is_chat_only, priority, needs_access)
SELECT CAST(m.value ->> 'person_id' AS BIGINT), CAST(m.value ->> 'mentions_id' AS BIGINT), m.value ->> 'kind', m.value ->> 'key',
    shared.key, 'ready', :now, :now, :now, CAST(m.value ->> 'is_automatic' AS BIGINT),
    CAST(m.value ->> 'expires_at' AS BIGINT), m.value ->> 'subject_type', CAST(m.value ->> 'subject_id' AS BIGINT),
    CAST(m.value ->> 'replaces_message_id' AS BIGINT), CAST(m.value ->> 'is_deletion' AS BIGINT),
    CASE WHEN m.value ->> 'replaces_message_id' IS NULL THEN 0 ELSE 1 END, CAST(m.value ->> 'priority' AS BIGINT),
    (SELECT count(*) FROM insiders WHERE person_id = CAST(m.value ->> 'person_id' AS BIGINT))
FROM json_each(:messages) AS shared, json_each(shared.value) AS m
ORDER BY CAST(m.value ->> 'position' AS BIGINT)
ON CONFLICT (kind, key, person_id) DO NOTHING;

-- name: expire_deliveries!
-- Drop queued messages that are past their expiry time.
UPDATE outbox SET state = 'expired', finished_at = :now WHERE state = 'ready' AND expires_at <= :now;

-- name: postpone_automatic_deliveries!
-- Put off the due messages that the bot started, if they will still be of use at :useful_at.
UPDATE outbox SET due_at = :until, not_before = :until
WHERE state = 'ready' AND is_automatic = 1 AND due_at <= :now AND (expires_at IS NULL OR expires_at >= :useful_at);

-- name: release_overtaken_deliveries!
-- Let a message that the bot started go now, if a person has since sent its recipient one about the same record.
-- Full scan: partial index of unsent automatic messages.
UPDATE outbox SET is_automatic = 0, due_at = :now, not_before = :now
WHERE state = 'ready' AND is_automatic = 1 AND EXISTS (
    SELECT 1 FROM outbox AS later
    WHERE later.person_id = outbox.person_id AND later.id > outbox.id AND later.state IN ('ready', 'sending')
      AND later.subject_type || ':' || later.subject_id = outbox.subject_type || ':' || outbox.subject_id
      AND later.is_automatic = 0 AND later.replaces_message_id IS NULL
);

-- name: was_recipient_told_since$
-- Return a row if, since :since, a message's recipient has had its record's notice or a message like it. The subject is
-- compared as one string, so that the index by person is used and not the one with every member's copy.
SELECT 1 FROM outbox AS message JOIN outbox AS earlier ON earlier.person_id = message.person_id AND earlier.id < message.id
WHERE message.id = :id AND earlier.state = 'sent' AND COALESCE(earlier.finished_at, 0) >= :since
  AND earlier.subject_type || ':' || earlier.subject_id = message.subject_type || ':' || message.subject_id
  AND (earlier.kind = 'notice' OR earlier.kind = message.kind)
LIMIT 1;

-- name: expire_obsolete_delivery!
-- Drop a message that its before_send hook rejected, or whose recipient has lost access.
UPDATE outbox SET state = 'expired', reason = 'obsolete', finished_at = :now WHERE id = :id AND state = 'ready';

-- name: expire_waiting_deliveries
-- Drop the messages of one kind about a record that the bot started and has not sent yet, and list their recipients.
UPDATE outbox SET state = 'expired', reason = 'obsolete', finished_at = :now
WHERE subject_type = :type AND subject_id = :id AND kind = :kind AND state = 'ready' AND is_automatic = 1
RETURNING person_id;

-- name: list_next_deliveries
-- List the messages of one priority that a channel may send now: each person's earliest, skipping the chats in
-- :skip_chats. A message goes by its preferred channel or else by Telegram, and by the other channel if that one is
-- unreachable or down. A message that only a chat can take, such as an edit, does not hold up emails. Messages to
-- people without an address go to the first channel, which fails them. A message whose body names a file in :uploading waits.
-- If :only_type is not empty, messages about other types of record are ignored.
SELECT d.*, i.address, p.language, i.unreachable_since,
       (SELECT g.topic_id FROM group_chats g WHERE g.id = d.person_id) AS topic_id,
       EXISTS (SELECT 1 FROM group_chats g WHERE g.id = d.person_id) AS is_for_group,
       CASE WHEN d.uncertain_attempts < :min_crashes THEN 0
            ELSE (SELECT count(*) FROM outbox_attempts AS a WHERE a.outbox_id = d.id AND a.outcome = 'crashed')
       END AS crash_count
FROM outbox AS d
JOIN people AS p ON p.id = d.person_id
LEFT JOIN identities AS i ON i.id = COALESCE((
    SELECT a.id FROM identities AS a
    WHERE d.preferred_channel <> '' AND a.person_id = d.person_id AND a.channel = d.preferred_channel
      AND a.unreachable_since IS NULL
      AND d.preferred_channel IN (SELECT value FROM json_each(:channels)) AND d.preferred_channel NOT IN (SELECT value FROM json_each(:down))
), (
    SELECT a.id FROM identities AS a
    WHERE a.person_id = d.person_id
      AND a.channel IN (SELECT value FROM json_each(:channels)) AND (d.is_chat_only = 0 OR a.channel = 'telegram')
    ORDER BY a.unreachable_since IS NOT NULL, a.channel IN (SELECT value FROM json_each(:down)), a.channel <> 'telegram', a.id LIMIT 1
))
WHERE d.state = 'ready'
  AND d.is_outdated = 0
  AND CASE WHEN i.id IS NOT NULL THEN i.channel = :channel ELSE :is_first = 1 END
  AND d.priority = :priority
  AND (:only_type = '' OR d.subject_type = :only_type)
  AND d.not_before <= :now
  AND CASE i.channel WHEN 'telegram' THEN i.address ELSE CAST(d.person_id AS TEXT) END
      NOT IN (SELECT value FROM json_each(:skip_chats))
  AND (:uploading = '[]' OR NOT EXISTS (SELECT value FROM json_each(:uploading) WHERE replace(d.body, value, '') <> d.body))
  AND NOT EXISTS (SELECT 1 FROM outbox AS other WHERE other.person_id = d.person_id AND other.state = 'sending')
  AND NOT EXISTS (
      SELECT 1
      FROM outbox AS earlier
      WHERE earlier.person_id = d.person_id
        AND earlier.id < d.id
        AND earlier.state IN ('ready', 'sending')
        AND earlier.priority = d.priority
        AND (:only_type = '' OR earlier.subject_type = :only_type)
        AND earlier.due_at <= :now
        AND (earlier.is_chat_only = 0 OR :channel = 'telegram')
  )
ORDER BY d.not_before, d.id
LIMIT :limit;

-- name: lease_delivery!
-- Claim a queued message for sending through a channel.
UPDATE outbox SET state = 'sending', leased_until = :leased_until, channel = :channel WHERE id = :id AND state = 'ready';

-- name: insert_attempt$
-- Record that a message is about to be sent.
INSERT INTO outbox_attempts (outbox_id, started_at) VALUES (:delivery_id, :now) RETURNING id;

-- name: finish_attempt!
-- Save the outcome of an attempt; affects no row the second time.
UPDATE outbox_attempts
SET ended_at = :now, outcome = :outcome, detail = :detail
WHERE id = :attempt_id AND ended_at IS NULL;

-- name: update_delivery_after_attempt!
-- Apply the result of an attempt and release the lease.
UPDATE outbox
SET state = :state,
    not_before = coalesce(:not_before, not_before),
    uncertain_attempts = uncertain_attempts + :uncertain_attempts,
    failed_attempts = failed_attempts + :failed_attempts,
    message_id = :message_id,
    finished_at = :finished_at,
    reason = :reason,
    leased_until = NULL
WHERE id = :id AND state = 'sending';

-- name: update_delivery_body!
-- Save the body that was actually sent, unless the message was erased meanwhile.
UPDATE outbox SET body = :body WHERE id = :id AND body <> '';

-- name: insert_outbox_part!
-- Record a chat message sent ahead of a delivery's main one, such as one of several files.
INSERT INTO outbox_parts (outbox_id, message_id) VALUES (:delivery_id, :message_id)
ON CONFLICT DO NOTHING;

-- name: postpone_later_deliveries!
-- Postpone the person's messages behind a retried one, so that claims need not scan them until then.
UPDATE outbox SET not_before = :not_before
WHERE person_id = :person_id AND id > :id AND state IN ('ready', 'sending') AND state = 'ready'
  AND priority = (SELECT first.priority FROM outbox AS first WHERE first.id = :id) AND not_before < :not_before;

-- name: list_interrupted_deliveries
-- List a channel's messages that are still being sent although their lease has expired.
SELECT d.*, i.address, p.language, NULL AS topic_id,
       (SELECT max(a.id) FROM outbox_attempts AS a WHERE a.outbox_id = d.id) AS attempt_id
FROM outbox AS d
JOIN people AS p ON p.id = d.person_id
LEFT JOIN identities AS i ON i.person_id = d.person_id AND i.channel = d.channel
WHERE d.state = 'sending' AND d.leased_until <= :now AND d.channel = :channel
ORDER BY d.leased_until;

-- name: count_crashed_attempts$
-- Count how many attempts to send this message were cut off by a crash.
SELECT count(*) FROM outbox_attempts WHERE outbox_id = :delivery_id AND outcome = 'crashed';

-- name: fail_queued_deliveries!
-- Fail the messages to a person who is unreachable or has no address; the redundant IN selects the index.
UPDATE outbox
SET state = 'failed', finished_at = :now, reason = CASE
    WHEN EXISTS (SELECT 1 FROM identities i WHERE i.person_id = :person_id) THEN 'unreachable' ELSE 'never started'
END
WHERE person_id = :person_id AND state IN ('ready', 'sending') AND state = 'ready'
    AND (is_chat_only = 1 OR :only_chat = 0);

-- name: cancel_deliveries!
-- Cancel the given messages if they are still queued.
UPDATE outbox
SET state = 'cancelled', finished_at = :now
WHERE id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND state = 'ready';

-- name: is_delivery_due$
-- Return a row if any message is due and not held.
SELECT 1 FROM outbox WHERE state = 'ready' AND priority IN (0, 1) AND not_before <= :now LIMIT 1;

-- name: find_next_outbox_time$
-- Return when a message next becomes due or expires, or a lease of the channel ends. Each part reads one index.
SELECT min(at) FROM (
    SELECT min(not_before) AS at FROM outbox WHERE state = 'ready' AND priority = 0
    UNION ALL
    SELECT min(not_before) FROM outbox WHERE state = 'ready' AND priority = 1
    UNION ALL
    SELECT min(expires_at) FROM outbox WHERE state = 'ready' AND expires_at IS NOT NULL
    UNION ALL
    SELECT min(leased_until) FROM outbox WHERE state = 'sending' AND channel = :channel
) AS times;

-- name: measure_outbox_backlog^
-- Summarise the unsent messages that are not held. A retry does not change due_at; quiet hours do.
-- first_due_at leaves out the people whose mailbox has put off an email: that is a task for staff, and no fault of ours.
-- Full scan: partial index of unsent messages.
SELECT count(CASE WHEN due_at <= :now THEN 1 END) AS due_count,
       min(CASE WHEN person_id NOT IN (
           SELECT person_id FROM outbox
           WHERE reason IN ('mailbox full', 'deferred', 'doubtful', 'refused', 'unconfirmed', 'bounced') AND finished_at IS NULL
       ) THEN due_at END) AS first_due_at,
       min(CASE WHEN due_at > :now THEN due_at END) AS next_due_at
FROM outbox WHERE state IN ('ready', 'sending') AND priority <> 2;

-- name: count_given_up_messages^
-- Count the messages that recently failed for good although their recipients are reachable.
-- A refused deletion is expected after 48 hours, and the record's history lists who still has the message.
SELECT count(*) AS total, min(finished_at) AS first_at FROM outbox
WHERE (state = 'quarantined' OR reason = 'payload') AND finished_at > :since
    AND (state = 'quarantined' OR is_deletion = 0);

-- name: erase_old_delivery_bodies!
-- Erase the bodies of old messages, keeping their rows.
UPDATE outbox SET body = '', emailed_title = NULL WHERE finished_at <= :before AND body <> '';

-- name: erase_finished_bodies_of_kind!
-- Erase the bodies of the messages of one kind that were sent or given up, keeping their rows.
UPDATE outbox SET body = '' WHERE kind = :kind AND state NOT IN ('ready', 'sending') AND body <> '';

-- name: delete_old_attempts!
-- Delete attempts that are past their retention period.
DELETE FROM outbox_attempts WHERE ended_at <= :before;

-- name: retry_unreached_corrections!
-- Queue again the edits, deletions and messages of the kinds in :kinds that a person's closed address kept from them.
UPDATE outbox SET state = 'ready', reason = '', finished_at = NULL, due_at = :now, not_before = :now
WHERE person_id = :person_id AND state = 'failed' AND reason IN ('blocked', 'unreachable') AND finished_at >= :since
    AND recalled_at IS NULL AND body <> ''
    AND (replaces_message_id IS NOT NULL OR kind IN (SELECT value FROM json_each(:kinds)));
