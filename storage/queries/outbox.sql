-- name: plan_delivery$
-- Plan one message to one person, once for each kind and subject; nothing comes back the second time.
INSERT INTO deliveries (person_id, of_person_id, kind, about, policy, body, state, created_at, due_at, not_before, expires_at, lane)
VALUES (:person_id, :of_person_id, :kind, :about, 'must', :body, 'ready', :created_at, :due_at, :due_at, :expires_at, :lane)
ON CONFLICT (kind, about, person_id) DO NOTHING
RETURNING id;

-- name: expire_deliveries!
-- Give up what nobody needs any more.
UPDATE deliveries SET state = 'expired', settled_at = :now WHERE state = 'ready' AND expires_at <= :now;

-- name: drop_needless!
-- Give up what is not true any more, or not needed.
UPDATE deliveries SET state = 'expired', why = 'needless', settled_at = :now WHERE id = :id AND state = 'ready';

-- name: next_deliveries
-- The first messages of a lane that may go now by a door: nobody's second before their first, none to a resting chat.
-- People choose one of the open doors; the next is taken where nothing arrives, or while a whole door is down. Only a chat lets an earlier message
-- be changed. Whoever has no address at all is given up by the first door.
SELECT d.*, i.address, p.language, i.unreachable_since,
       CASE WHEN d.maybe < :maybe THEN 0
            ELSE (SELECT count(*) FROM attempts AS a WHERE a.delivery_id = d.id AND a.outcome = 'died')
       END AS deaths
FROM deliveries AS d
JOIN people AS p ON p.id = d.person_id
LEFT JOIN identities AS i ON i.id = COALESCE((
    SELECT a.id FROM identities AS a
    WHERE d.door <> '' AND a.person_id = d.person_id AND a.channel = d.door
      AND a.verified_at IS NOT NULL AND a.unreachable_since IS NULL
      AND d.door IN (SELECT value FROM json_each(:doors)) AND d.door NOT IN (SELECT value FROM json_each(:down))
), (
    SELECT a.id FROM identities AS a
    WHERE a.person_id = d.person_id AND a.verified_at IS NOT NULL
      AND a.channel IN (SELECT value FROM json_each(:doors)) AND (d.edits IS NULL OR a.channel = 'telegram')
    ORDER BY a.unreachable_since IS NOT NULL, a.channel IN (SELECT value FROM json_each(:down)), a.is_preferred DESC, a.id LIMIT 1
))
WHERE d.state = 'ready'
  AND (i.channel = :channel OR (i.id IS NULL AND :is_first = 1))
  AND d.lane = :lane
  AND d.not_before <= :now
  AND (i.address IS NULL OR i.address NOT IN (SELECT value FROM json_each(:resting)))
  AND NOT EXISTS (SELECT 1 FROM deliveries AS other WHERE other.person_id = d.person_id AND other.state = 'sending')
  AND NOT EXISTS (
      SELECT 1
      FROM deliveries AS earlier
      WHERE earlier.person_id = d.person_id
        AND earlier.id < d.id
        AND earlier.state IN ('ready', 'sending')
        AND earlier.lane = d.lane
        AND earlier.due_at <= :now
  )
ORDER BY d.not_before, d.id
LIMIT :many;

-- name: lease_delivery!
-- Take a waiting message for sending by a door.
UPDATE deliveries SET state = 'sending', leased_until = :leased_until, channel = :channel WHERE id = :id AND state = 'ready';

-- name: record_attempt$
-- Write down that a message is about to be sent.
INSERT INTO attempts (delivery_id, started_at) VALUES (:delivery_id, :now) RETURNING id;

-- name: finish_attempt!
-- Write down what became of an attempt, once.
UPDATE attempts
SET ended_at = :now, outcome = :outcome, detail = :detail
WHERE id = :attempt_id AND ended_at IS NULL;

-- name: conclude_delivery!
-- Set the state that follows from an attempt.
UPDATE deliveries
SET state = :state,
    not_before = coalesce(:not_before, not_before),
    maybe = maybe + :maybe,
    tries = tries + :tries,
    message_id = :message_id,
    settled_at = :settled_at,
    why = :why,
    leased_until = NULL
WHERE id = :id AND state = 'sending';

-- name: list_beside
-- What is due for the same person after a message of the same kind.
SELECT id, person_id, kind, about, body FROM deliveries
WHERE person_id = :person_id AND id > :id AND state IN ('ready', 'sending') AND state = 'ready'
  AND kind = :kind AND not_before <= :now AND lane <> 2
ORDER BY id;

-- name: keep_words!
-- What a person really read, unless it has been erased meanwhile.
UPDATE deliveries SET body = :body WHERE id = :id AND body <> '';

-- name: settle_together!
-- What was said in one message with another shares its fate.
UPDATE deliveries SET state = :state, why = :why, settled_at = :now
WHERE id IN (SELECT value FROM json_each(:ids)) AND state = 'ready';

-- name: keep_delivery_message!
-- A message that went before the last one of a delivery: a file of several.
INSERT INTO delivery_messages (delivery_id, message_id, sent_at) VALUES (:delivery_id, :message_id, :now)
ON CONFLICT DO NOTHING;

-- name: give_up_for_excluded!
-- An announcement that waits does not go to people who act for no participant any more.
UPDATE deliveries SET state = 'expired', why = 'excluded', settled_at = :now
WHERE state IN ('ready', 'sending') AND state = 'ready' AND campaign_id IS NOT NULL
  AND person_id IN (SELECT r.person_id FROM representatives r WHERE r.organisation_id = :organisation_id AND r.ended_at IS NULL)
  AND NOT EXISTS (
      SELECT 1 FROM representatives q CROSS JOIN organisations o
      WHERE q.person_id = deliveries.person_id AND q.ended_at IS NULL
        AND o.id = q.organisation_id AND o.status = 'confirmed'
  );

-- name: put_later_ones_off!
-- What waits for its person behind a message that is tried again need not be looked at before.
UPDATE deliveries SET not_before = :not_before
WHERE person_id = :person_id AND id > :id AND state IN ('ready', 'sending') AND state = 'ready'
  AND lane = (SELECT first.lane FROM deliveries AS first WHERE first.id = :id) AND not_before < :not_before;

-- name: cancel_if_withdrawn!
-- Do not try again what was withdrawn or stopped while it was on its way, nor a correction or a reminder of what was withdrawn.
UPDATE deliveries SET state = 'cancelled', settled_at = :now
WHERE id = :id AND state = 'ready' AND EXISTS (
    SELECT 1 FROM announcements a
    WHERE (a.state = 'withdrawn' OR (a.stopped_at IS NOT NULL AND a.id = deliveries.campaign_id)) AND a.id = CASE
        WHEN deliveries.kind IN ('announcement corrected', 'announcement correction', 'announcement reminder')
        THEN deliveries.follows
        ELSE deliveries.campaign_id
    END
);

-- name: stranded_deliveries
-- Messages whose sender has not been heard of since its lease ended.
SELECT d.*, i.address, p.language,
       (SELECT max(a.id) FROM attempts AS a WHERE a.delivery_id = d.id) AS attempt_id
FROM deliveries AS d
JOIN people AS p ON p.id = d.person_id
LEFT JOIN identities AS i ON i.person_id = d.person_id AND i.channel = d.channel
WHERE d.state = 'sending' AND d.leased_until <= :now AND d.channel = :channel
ORDER BY d.leased_until;

-- name: count_refused_alike^
-- The campaign of a message and how many of its messages with the same words Telegram would not take.
SELECT d.campaign_id, count(*) AS refused
FROM deliveries AS d
JOIN deliveries AS alike ON alike.campaign_id = d.campaign_id AND alike.state = 'failed'
WHERE d.id = :id AND alike.why = 'payload' AND alike.body = d.body
GROUP BY d.campaign_id;

-- name: count_deaths$
-- How many times a process ended in the middle of sending this message.
SELECT count(*) FROM attempts WHERE delivery_id = :delivery_id AND outcome = 'died';

-- name: fail_waiting!
-- Give up everything that waits for a person who cannot be reached, or has never been here (the longer list names the index).
UPDATE deliveries
SET state = 'failed', settled_at = :now, why = CASE
    WHEN EXISTS (SELECT 1 FROM identities i WHERE i.person_id = :person_id) THEN 'unreachable' ELSE 'never started'
END
WHERE person_id = :person_id AND state IN ('ready', 'sending') AND state = 'ready';

-- name: cancel_deliveries!
-- Take back messages that have not been sent.
UPDATE deliveries
SET state = 'cancelled', settled_at = :now
WHERE id IN (SELECT value FROM json_each(:ids)) AND state = 'ready';

-- name: count_waiting_deliveries$
-- How many messages a person has not got yet.
SELECT count(*) FROM deliveries WHERE person_id = :person_id AND state IN ('ready', 'sending');

-- name: is_delivery_due$
-- Whether any message is due that is not held.
SELECT 1 FROM deliveries WHERE state = 'ready' AND lane IN (0, 1) AND not_before <= :now LIMIT 1;

-- name: purge_texts!
-- Forget the words of old messages; that there was a message stays known.
UPDATE deliveries SET body = '' WHERE settled_at <= :before AND body <> '';

-- name: purge_attempts!
-- Forget old attempts.
DELETE FROM attempts WHERE ended_at <= :before;

-- name: list_messages_to
-- What a person was sent, and how it was changed later. A receipt was needless once the answer itself had arrived.
SELECT message_id, edits, body, settled_at FROM deliveries
WHERE person_id = :person_id AND body <> '' AND (state = 'sent' OR (state = 'cancelled' AND kind = 'receipt'))
ORDER BY id;

-- name: list_notices
-- The latest messages to a person as they read now, those that wait for a sending too.
-- What a chat changes in place and a letter says once more is one text on a page, whether it arrived or not.
SELECT d.id, d.due_at AS at, d.kind, d.about, COALESCE((
    SELECT e.body FROM deliveries e
    WHERE e.person_id = d.person_id AND e.state <> 'cancelled' AND e.body <> '' AND (
        (d.message_id > 0 AND e.edits = d.message_id)
        OR (e.id > d.id AND e.kind IN ('announcement correction', 'announcement withdrawn') AND e.follows = CASE
            WHEN d.kind = 'announcement correction' THEN d.follows ELSE d.campaign_id
        END)
    )
    ORDER BY e.edits IS NULL, e.id DESC LIMIT 1
), d.body) AS body
FROM deliveries d
WHERE d.person_id = :person_id AND d.body <> '' AND d.edits IS NULL AND d.due_at <= :now AND d.lane <> 2
    AND d.state IN ('ready', 'sending', 'sent', 'unknown', 'failed')
ORDER BY d.id DESC LIMIT :many OFFSET :skipped;

-- name: get_notice^
-- One message to a person.
SELECT id, due_at AS at, body FROM deliveries WHERE id = :id AND person_id = :person_id;

-- name: reword_notice!
-- What stands under a message now.
UPDATE deliveries SET body = :body WHERE id = :id AND person_id = :person_id AND body <> '';
