-- name: find_outbox_email^
-- An outbox message with its recipient's ref and language.
SELECT d.id, d.person_id, d.kind, d.key, d.body, d.subject_type, d.subject_id, p.ref, p.language
FROM outbox d JOIN people p ON p.id = d.person_id WHERE d.id = :id;

-- name: find_email_recipient^
-- A person with their email address, proved or not.
SELECT p.id AS person_id, p.ref, p.language, i.address, i.is_stopped, p.signed_in_at IS NOT NULL AS has_signed_in
FROM people p JOIN identities i ON i.person_id = p.id AND i.channel = 'email'
WHERE p.id = :person_id;

-- name: list_closed_addresses
-- The participants' listings whose email address was stopped or has bounced.
SELECT l.id AS listing_id, o.short_name AS organisation, i.address, i.is_stopped
FROM identities i
CROSS JOIN listings l
CROSS JOIN organisations o
WHERE i.channel = 'email' AND i.unreachable_since IS NOT NULL
    AND l.person_id = i.person_id AND l.ended_at IS NULL AND o.id = l.organisation_id AND o.status <> 'former'
ORDER BY l.id;

-- name: find_first_email_in_thread^
-- The first earlier email to the person whose kind starts with :kind_prefix and whose key starts with :subject.
SELECT d.id, d.person_id, d.kind, d.key, d.body, d.subject_type, d.subject_id, p.ref, p.language
FROM outbox d JOIN people p ON p.id = d.person_id
WHERE d.person_id = :person_id AND d.id < :id AND d.channel = 'email' AND (d.state = 'sent' OR d.uncertain_attempts > 0)
    AND (d.kind = :kind_prefix OR d.kind LIKE :kind_prefix || ' %') AND (d.key = :subject OR d.key LIKE :subject || ':%')
ORDER BY d.id LIMIT 1;

-- name: find_first_email_about^
-- The first earlier email to the person about the same record.
SELECT d.id, d.person_id, d.kind, d.key, d.body, d.subject_type, d.subject_id, p.ref, p.language
FROM outbox d JOIN people p ON p.id = d.person_id
WHERE d.person_id = :person_id AND d.id < :id AND d.channel = 'email' AND (d.state = 'sent' OR d.uncertain_attempts > 0)
    AND d.subject_type = :subject_type AND d.subject_id = :subject_id
ORDER BY d.id LIMIT 1;

-- name: find_inquiry_email^
-- The Message-ID and subject of the verified email in which a person sent an inquiry.
SELECT letter, letter_subject FROM inquiries WHERE id = :id AND person_id = :person_id AND letter <> '' AND is_unverified = 0;

-- name: route_delivery!
-- Prefer a channel for one queued message.
UPDATE outbox SET preferred_channel = :preferred_channel
WHERE person_id = :person_id AND kind = :kind AND key = :key AND state = 'ready';

-- name: route_delivery_by_telegram!
-- For a rejected email; affects no row the second time.
UPDATE outbox SET preferred_channel = 'telegram'
WHERE id = :id AND preferred_channel <> 'telegram'
    AND EXISTS (SELECT 1 FROM reachable_identities o WHERE o.person_id = outbox.person_id AND o.channel = 'telegram');

-- name: mark_email_bounced!
-- Requeue a bounced email for another channel, or fail it; affects no row the second time.
UPDATE outbox
SET state = :state, reason = :reason, preferred_channel = :preferred_channel, not_before = :now, finished_at = CASE :state WHEN 'failed' THEN CAST(:now AS BIGINT) END
WHERE id = :id AND state = 'sent' AND channel = 'email' AND recalled_at IS NULL;
