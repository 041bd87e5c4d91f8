-- name: stop_campaign!
-- Give up what waits, once; touches no row when nothing does.
UPDATE announcements SET stopped_at = :at
WHERE id = :id AND state = 'sent' AND stopped_at IS NULL AND EXISTS (
    SELECT 1 FROM deliveries d WHERE d.campaign_id = announcements.id AND d.state IN ('ready', 'sending')
);

-- name: find_refused^
-- How many messages of a campaign Telegram did not take, and what it said last.
SELECT count(DISTINCT d.id) AS times,
       (SELECT t.detail FROM attempts t
        JOIN deliveries r ON r.id = t.delivery_id
        WHERE r.campaign_id = :id AND r.state = 'failed' AND r.why = 'payload'
        ORDER BY t.id DESC LIMIT 1) AS reason
FROM deliveries d
WHERE d.campaign_id = :id AND d.state = 'failed' AND d.why = 'payload';
