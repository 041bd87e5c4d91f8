-- name: find_outbox_email^
-- An outbox message with its recipient's ref and language.
SELECT d.id, d.person_id, d.kind, d.about, d.body, p.ref, p.language
FROM deliveries d JOIN people p ON p.id = d.person_id WHERE d.id = :id;

-- name: find_first_email_in_thread^
-- The first earlier email to the person whose kind starts with :kind_prefix and whose key starts with :subject.
SELECT d.id, d.person_id, d.kind, d.about, d.body, p.ref, p.language
FROM deliveries d JOIN people p ON p.id = d.person_id
WHERE d.person_id = :person_id AND d.id < :id AND d.channel = 'email' AND (d.state = 'sent' OR d.maybe > 0)
    AND (d.kind = :kind_prefix OR d.kind LIKE :kind_prefix || ' %') AND (d.about = :subject OR d.about LIKE :subject || ':%')
ORDER BY d.id LIMIT 1;

-- name: find_inquiry_email^
-- The Message-ID and subject of the verified email in which a person sent an inquiry.
SELECT letter, letter_subject FROM inquiries WHERE id = :id AND person_id = :person_id AND letter <> '' AND is_unverified = 0;

-- name: route_delivery!
-- Prefer a channel for one queued message.
UPDATE deliveries SET door = :door
WHERE person_id = :person_id AND kind = :kind AND about = :about AND state = 'ready';

-- name: route_delivery_by_telegram!
-- For a rejected email; affects no row the second time.
UPDATE deliveries SET door = 'telegram'
WHERE id = :id AND door <> 'telegram'
    AND EXISTS (SELECT 1 FROM open_doors o WHERE o.person_id = deliveries.person_id AND o.channel = 'telegram');

-- name: mark_email_bounced!
-- Requeue a bounced email for another channel, or fail it; affects no row the second time.
UPDATE deliveries
SET state = :state, why = :why, door = :door, not_before = :now, settled_at = CASE :state WHEN 'failed' THEN CAST(:now AS BIGINT) END
WHERE id = :id AND state = 'sent' AND channel = 'email';
