-- name: list_announcement_recipients
-- Each recipient's delivery, by organisation and name. A person who represented two organisations appears twice.
SELECT o.short_name, o.folded_name, o.id AS organisation_id, p.name, d.state, d.reason, d.uncertain_attempts, d.finished_at,
       CASE WHEN d.state = 'sent' THEN d.channel ELSE '' END AS channel,
       k.at AS acknowledged_at, t.source, t.at AS notified_at
FROM outbox d
JOIN announcements a ON a.id = d.campaign_id
JOIN people p ON p.id = d.person_id
JOIN representatives r ON r.person_id = d.person_id AND r.since <= a.sent_at
    AND (r.ended_at IS NULL OR r.ended_at > a.sent_at)
JOIN organisations o ON o.id = r.organisation_id
LEFT JOIN acknowledgements k ON k.announcement_id = a.id AND k.person_id = d.person_id
LEFT JOIN told_otherwise t ON t.announcement_id = a.id AND t.organisation_id = o.id
WHERE d.campaign_id = :id
ORDER BY o.folded_name, o.id, p.name NULLS FIRST, p.id;

-- name: list_announcement_unreached_organisations
-- The addressed organisations with no delivered or pending copy.
SELECT o.id, o.short_name, o.folded_name, t.source, t.at AS notified_at,
       o.id IN (
           SELECT r.organisation_id FROM outbox d
           JOIN representatives r ON r.person_id = d.person_id AND r.since <= :sent_at
               AND (r.ended_at IS NULL OR r.ended_at > :sent_at)
           WHERE d.campaign_id = :id
       ) AS was_written_to
FROM announcements a
JOIN organisations o ON o.status = 'confirmed' AND (
    o.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:audience_ids))
    OR o.id IN (
        SELECT r.organisation_id FROM outbox d
        JOIN representatives r ON r.person_id = d.person_id AND r.since <= :sent_at
            AND (r.ended_at IS NULL OR r.ended_at > :sent_at)
        WHERE d.campaign_id = :id
    )
)
LEFT JOIN told_otherwise t ON t.announcement_id = a.id AND t.organisation_id = o.id
WHERE a.id = :id AND o.id NOT IN (
    SELECT r.organisation_id FROM outbox d
    JOIN representatives r ON r.person_id = d.person_id AND r.since <= :sent_at
        AND (r.ended_at IS NULL OR r.ended_at > :sent_at)
    WHERE d.campaign_id = :id AND d.state IN ('sent', 'ready', 'sending')
)
ORDER BY o.folded_name, o.id;

-- name: insert_manual_notification!
-- Record, once, that an organisation was notified outside the bot.
INSERT INTO told_otherwise (announcement_id, organisation_id, source, at, by_person_id)
VALUES (:announcement_id, :organisation_id, :source, :at, :by_person_id)
ON CONFLICT DO NOTHING;

-- name: list_stale_announcement_copies
-- The recipients whose copy could not be corrected or withdrawn; those without a withdrawal notice first.
SELECT p.name, EXISTS (SELECT 1 FROM chats c WHERE c.person_id = p.id) AS is_chat,
       COALESCE((SELECT o.short_name FROM representatives r JOIN organisations o ON o.id = r.organisation_id
                 WHERE r.person_id = p.id ORDER BY r.ended_at IS NOT NULL, r.id LIMIT 1), '') AS organisation,
       (SELECT r.phone FROM representatives r WHERE r.person_id = p.id AND r.phone IS NOT NULL
        ORDER BY r.ended_at IS NOT NULL, r.id LIMIT 1) AS phone,
       EXISTS (SELECT 1 FROM outbox n
               WHERE n.follows = :id AND n.kind = 'announcement withdrawn' AND n.person_id = p.id AND n.state = 'sent') AS is_notified
FROM people p
WHERE p.erased_at IS NULL AND p.id IN (
    SELECT d.person_id FROM announcements a JOIN outbox d ON d.follows = a.id
    WHERE a.id = :id AND d.state NOT IN ('sent', 'ready', 'sending', 'cancelled') AND CASE a.state
        WHEN 'withdrawn' THEN d.kind = 'announcement taken back'
        ELSE d.kind IN ('announcement corrected', 'announcement correction') AND d.key = a.id || ':' || a.version
            AND NOT (d.kind = 'announcement corrected' AND d.reason = 'payload')
    END
)
ORDER BY is_notified, organisation, p.name NULLS FIRST, p.id;

-- name: insert_acknowledgement!
-- Record, once, that a person has read an announcement.
INSERT INTO acknowledgements (announcement_id, person_id, at) VALUES (:announcement_id, :person_id, :at)
ON CONFLICT DO NOTHING;

-- name: mark_acknowledged_delivery_sent!
-- An acknowledgement proves that an uncertain delivery arrived, so it is not repeated.
UPDATE outbox SET state = 'sent', reason = '', finished_at = coalesce(finished_at, :now)
WHERE campaign_id = :announcement_id AND person_id = :person_id
  AND (state = 'quarantined' OR (state = 'ready' AND uncertain_attempts > 0));

-- name: mark_delivery_sent_if_acknowledged!
-- Skip the retry of a message that was acknowledged during the last attempt.
UPDATE outbox SET state = 'sent', reason = '', finished_at = :now
WHERE id = :id AND state = 'ready' AND uncertain_attempts > 0 AND EXISTS (
    SELECT 1 FROM acknowledgements k
    WHERE k.announcement_id = outbox.campaign_id AND k.person_id = outbox.person_id
);

-- name: find_acknowledgement_time$
-- When a person acknowledged an announcement.
SELECT at FROM acknowledgements WHERE announcement_id = :announcement_id AND person_id = :person_id;

-- name: is_announcement_recipient$
-- Whether an announcement was addressed to an insider. A cancelled delivery counts only if it may have arrived:
-- after an attempt with an unknown outcome, or before a backup was restored.
SELECT 1 FROM outbox WHERE kind = 'announcement' AND key = :key AND person_id = :person_id
  AND (state <> 'cancelled' OR uncertain_attempts > 0 OR reason = 'restored')
  AND EXISTS (SELECT 1 FROM insiders i WHERE i.person_id = :person_id);

-- name: count_informed_organisations^
-- Count recipient organisations: all, informed, and notified outside the bot. All are 0 unless acknowledgement
-- is asked.
SELECT count(DISTINCT r.organisation_id) AS organisations,
       count(DISTINCT CASE WHEN k.at IS NOT NULL OR t.at IS NOT NULL THEN r.organisation_id END) AS informed,
       count(DISTINCT CASE WHEN t.at IS NOT NULL THEN r.organisation_id END) AS noted
FROM announcements a
JOIN outbox d ON d.campaign_id = a.id
JOIN representatives r ON r.person_id = d.person_id AND r.since <= a.sent_at
    AND (r.ended_at IS NULL OR r.ended_at > a.sent_at)
LEFT JOIN acknowledgements k ON k.announcement_id = a.id AND k.person_id = d.person_id
LEFT JOIN told_otherwise t ON t.announcement_id = a.id AND t.organisation_id = r.organisation_id
WHERE a.id = :id AND a.asks_acknowledgement = 1;

-- name: list_unacknowledged_organisations
-- The recipient organisations in which nobody has acknowledged, by name.
SELECT o.id, o.short_name, COALESCE(max(t.source), '') AS source
FROM announcements a
JOIN outbox d ON d.campaign_id = a.id
JOIN representatives r ON r.person_id = d.person_id AND r.since <= a.sent_at
    AND (r.ended_at IS NULL OR r.ended_at > a.sent_at)
JOIN organisations o ON o.id = r.organisation_id
LEFT JOIN acknowledgements k ON k.announcement_id = a.id AND k.person_id = d.person_id
LEFT JOIN told_otherwise t ON t.announcement_id = a.id AND t.organisation_id = o.id
WHERE a.id = :id
GROUP BY o.id, o.short_name, o.folded_name
HAVING count(k.at) = 0
ORDER BY o.folded_name, o.id;

-- name: list_acknowledgement_reminder_recipients
-- Reachable recipients, with ids from :first_id to :last_id, whose organisation has neither acknowledged nor been
-- notified outside the bot.
SELECT DISTINCT p.id AS person_id, p.language
FROM people p
JOIN announcements a ON a.id = :id AND a.asks_acknowledgement = 1 AND a.state = 'sent'
JOIN representatives r ON r.person_id = p.id AND r.ended_at IS NULL
WHERE p.id BETWEEN :first_id AND :last_id
AND EXISTS (SELECT 1 FROM outbox d WHERE d.campaign_id = :id AND d.person_id = p.id AND (d.state = 'sent' OR d.uncertain_attempts > 0))
AND EXISTS (SELECT 1 FROM reachable_identities i WHERE i.person_id = p.id)
AND NOT EXISTS (
    SELECT 1 FROM representatives q
    JOIN acknowledgements k ON k.announcement_id = :id AND k.person_id = q.person_id
    WHERE q.organisation_id = r.organisation_id AND q.since <= a.sent_at AND (q.ended_at IS NULL OR q.ended_at > a.sent_at)
) AND NOT EXISTS (SELECT 1 FROM told_otherwise t WHERE t.announcement_id = :id AND t.organisation_id = r.organisation_id)
ORDER BY p.id;

-- name: list_unacknowledged_announcements
-- Announcements that a person received and has yet to acknowledge.
SELECT DISTINCT a.id
FROM outbox d
JOIN announcements a ON a.id = d.campaign_id AND a.asks_acknowledgement = 1 AND a.state = 'sent'
WHERE d.person_id = :person_id AND (d.state = 'sent' OR d.uncertain_attempts > 0) AND NOT EXISTS (
    SELECT 1 FROM acknowledgements k WHERE k.announcement_id = a.id AND k.person_id = d.person_id
)
ORDER BY a.id;

-- name: cancel_resent_announcement_copies!
-- Cancel queued copies that recipients requested again.
UPDATE outbox SET state = 'cancelled', finished_at = :now
WHERE kind = 'announcement shown' AND key >= :first AND key < :last AND state = 'ready';

-- name: list_person_acknowledgements
-- All announcements that a person acknowledged.
SELECT CAST(announcement_id AS TEXT) AS number, at FROM acknowledgements WHERE person_id = :person_id ORDER BY announcement_id;
