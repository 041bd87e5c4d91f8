-- name: find_outbox_email^
-- Find an outbox message with its recipient's ref and language.
SELECT d.id, d.person_id, d.body, d.subject_type, d.subject_id, p.ref, p.language
FROM outbox d JOIN people p ON p.id = d.person_id WHERE d.id = :id;

-- name: find_email_recipient^
-- Find a person with their email address, proved or not.
SELECT p.id AS person_id, p.ref, p.language, i.address, i.is_stopped, p.signed_in_at IS NOT NULL AS has_signed_in
FROM people p JOIN identities i ON i.person_id = p.id AND i.channel = 'email'
WHERE p.id = :person_id;

-- name: list_closed_addresses
-- List the participants' listings whose email address was stopped or has bounced.
SELECT l.id AS listing_id, o.short_name AS organisation, i.address, i.is_stopped
FROM identities i
CROSS JOIN listings l
CROSS JOIN organisations o
WHERE i.channel = 'email' AND i.unreachable_since IS NOT NULL
    AND l.person_id = i.person_id AND l.ended_at IS NULL AND o.id = l.organisation_id AND o.status <> 'former'
ORDER BY l.id;

-- name: list_refused_addresses
-- List the participants' listings whose open address has refused an email since :since, and has taken none after it.
-- Full scan: partial index of refused emails.
SELECT l.id AS listing_id, o.id AS organisation_id, o.short_name AS organisation, i.address, d.reason, a.detail AS reply
FROM outbox d
CROSS JOIN outbox_attempts a
CROSS JOIN identities i
CROSS JOIN listings l
CROSS JOIN organisations o
WHERE d.reason IN ('mailbox full', 'deferred', 'doubtful', 'refused', 'unconfirmed', 'bounced')
    AND a.id = (SELECT max(b.id) FROM outbox_attempts b WHERE b.outbox_id = d.id) AND a.started_at > :since
    AND i.person_id = d.person_id AND i.channel = 'email' AND i.unreachable_since IS NULL
    AND l.person_id = d.person_id AND l.ended_at IS NULL AND o.id = l.organisation_id AND o.status <> 'former'
    AND NOT EXISTS (
        SELECT 1 FROM outbox later
        WHERE later.person_id = d.person_id AND later.channel = 'email' AND later.state = 'sent' AND later.finished_at > a.started_at
    )
ORDER BY a.id;

-- name: is_emailed_broadcast_waiting$
-- Return a row if a broadcast is due to a listed person with an open address that has not put off an email.
SELECT 1 FROM outbox d
WHERE d.state = 'ready' AND d.priority = 1 AND d.not_before <= :now AND d.is_chat_only = 0
    AND EXISTS (SELECT 1 FROM listings l WHERE l.person_id = d.person_id)
    AND EXISTS (SELECT 1 FROM identities i WHERE i.person_id = d.person_id AND i.channel = 'email' AND i.unreachable_since IS NULL)
    AND NOT EXISTS (
        SELECT 1 FROM outbox refused
        WHERE refused.person_id = d.person_id AND refused.finished_at IS NULL
            AND refused.reason IN ('mailbox full', 'deferred', 'doubtful', 'refused', 'unconfirmed', 'bounced')
    )
LIMIT 1;

-- name: find_first_email_about^
-- Find the first earlier email to the person about the same record.
SELECT d.id, d.person_id, d.body, d.subject_type, d.subject_id, p.ref, p.language
FROM outbox d JOIN people p ON p.id = d.person_id
WHERE d.person_id = :person_id AND d.id < :id AND d.channel = 'email' AND (d.state = 'sent' OR d.uncertain_attempts > 0)
    AND d.subject_type = :subject_type AND d.subject_id = :subject_id
ORDER BY d.id LIMIT 1;

-- name: find_answered_email^
-- Find the verified emails of the inbox item that a receipt or an answer is about, if they are the recipient's.
SELECT i.email_ids, i.email_subject FROM inbox_items i
WHERE i.person_id = :person_id AND i.email_ids <> '' AND i.is_unverified = 0 AND i.id = CASE :subject_type
    WHEN 'inbox_item' THEN CAST(:subject_id AS BIGINT)
    WHEN 'inbox_answer' THEN (SELECT a.item_id FROM inbox_answers a WHERE a.id = :subject_id)
END;

-- name: route_deliveries_about!
-- Prefer a channel for a person's queued messages about a record.
UPDATE outbox SET preferred_channel = :channel
WHERE subject_type = :type AND subject_id = :id AND person_id = :person_id AND state = 'ready';

-- name: route_delivery!
-- Prefer a channel for one queued message.
UPDATE outbox SET preferred_channel = :preferred_channel
WHERE person_id = :person_id AND kind = :kind AND key = :key AND state = 'ready';

-- name: route_delivery_by_telegram!
-- Prefer Telegram for a message whose email was rejected, if the person is reachable there. No row is affected the
-- second time.
UPDATE outbox SET preferred_channel = 'telegram'
WHERE id = :id AND preferred_channel <> 'telegram'
    AND EXISTS (SELECT 1 FROM reachable_identities o WHERE o.person_id = outbox.person_id AND o.channel = 'telegram');

-- name: mark_email_bounced!
-- Requeue a bounced email for another channel, or fail it; affects no row the second time.
UPDATE outbox
SET state = :state, reason = :reason, preferred_channel = :preferred_channel, not_before = :now, finished_at = CASE :state WHEN 'failed' THEN CAST(:now AS BIGINT) END
WHERE id = :id AND state = 'sent' AND channel = 'email' AND recalled_at IS NULL;
