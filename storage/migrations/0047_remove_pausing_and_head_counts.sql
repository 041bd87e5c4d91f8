-- Announcements can no longer be paused. A paused one with unsent messages is stopped as of the time of the pause.
UPDATE announcements SET stopped_at = paused_at
WHERE paused_at IS NOT NULL AND state = 'sent' AND EXISTS (
    SELECT 1 FROM deliveries d WHERE d.campaign_id = announcements.id AND d.state IN ('ready', 'sending')
);

-- A message in the state 'sending' is left to the outbox, which does not retry it for a stopped announcement.
UPDATE deliveries
SET state = 'cancelled', settled_at = (SELECT a.paused_at FROM announcements a WHERE a.id = deliveries.campaign_id)
WHERE state = 'ready' AND campaign_id IN (SELECT id FROM announcements WHERE paused_at IS NOT NULL);

-- This job writes the journal entry and notifies the sender.
INSERT INTO due_work (kind, about, due_at, not_before, state)
SELECT 'paused announcement stopped', CAST(id AS TEXT), paused_at, paused_at, 'waiting'
FROM announcements WHERE paused_at IS NOT NULL AND stopped_at IS NOT NULL;

-- The columns paused_at, paused_why and resumed_at are unused from here on.
UPDATE announcements SET paused_at = NULL, paused_why = '' WHERE paused_at IS NOT NULL;
DROP INDEX announcements_paused;

-- Head counts can no longer be entered. Recording one also closed its ballot, so the table headcounts stays as it is.
-- An unconfirmed count is only a draft: its ballot was never opened and can still be put to the vote.
DELETE FROM drafts WHERE form IN ('headcount', 'hands_added');
