-- name: insert_announcement$
-- Insert a draft and return its id.
INSERT INTO announcements (written_by, written_at, html, file, state)
VALUES (:written_by, :written_at, :html, :file, 'composed')
RETURNING id;

-- name: get_announcement^
-- One announcement with its number of selected organisations.
SELECT a.*, (SELECT count(*) FROM announcement_organisations c WHERE c.announcement_id = a.id) AS selected_count
FROM announcements a WHERE a.id = :id;

-- name: list_announcement_ids
-- Newest first, without discarded ones.
SELECT id FROM announcements WHERE state <> 'dropped' ORDER BY id DESC;

-- name: list_sent_announcement_ids
-- Most recently sent first, without withdrawn ones.
SELECT id FROM announcements WHERE state = 'sent' ORDER BY sent_at DESC, id DESC;

-- name: list_draft_announcements
-- An author's drafts, oldest first.
SELECT a.*, 0 AS selected_count FROM announcements a
WHERE a.state = 'composed' AND a.written_by = :written_by
ORDER BY a.id LIMIT 20;

-- name: update_announcement_content!
-- Replace the text and files of a draft or scheduled announcement.
UPDATE announcements SET html = :html, file = :file, version = version + 1
WHERE id = :id AND state IN ('composed', 'planned');

-- name: update_announcement_audience!
-- Set the audience of a draft.
UPDATE announcements SET audience = :audience, cluster_role = :cluster_role, version = version + 1
WHERE id = :id AND state = 'composed';

-- name: update_announcement_options!
-- Set the options of a draft.
UPDATE announcements SET importance = :importance, topic = :topic, voting_only = :voting_only,
    asks_acknowledgement = :asks_acknowledgement, version = version + 1
WHERE id = :id AND state = 'composed';

-- name: insert_announcement_organisation!
-- Select an organisation as a recipient, unless it is already selected.
INSERT INTO announcement_organisations (announcement_id, organisation_id)
VALUES (:announcement_id, :organisation_id)
ON CONFLICT DO NOTHING;

-- name: delete_announcement_organisation!
-- Deselect one organisation.
DELETE FROM announcement_organisations
WHERE announcement_id = :announcement_id AND organisation_id = :organisation_id;

-- name: delete_announcement_organisations!
-- Deselect all organisations.
DELETE FROM announcement_organisations WHERE announcement_id = :announcement_id;

-- name: insert_announcement_organisations!
-- Select the confirmed organisations among the JSON array of ids.
INSERT INTO announcement_organisations (announcement_id, organisation_id, source)
SELECT :announcement_id, o.id, :source FROM organisations o
WHERE o.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND o.status = 'confirmed'
ON CONFLICT DO NOTHING;

-- name: list_announcement_selection_sources
-- The audience options through which organisations were selected.
SELECT DISTINCT source FROM announcement_organisations WHERE announcement_id = :announcement_id AND source <> '';

-- name: prune_announcement_organisations!
-- Deselect organisations that their audience option no longer returns.
DELETE FROM announcement_organisations
WHERE announcement_id = :announcement_id AND source = :source
  AND organisation_id NOT IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: list_announcement_organisations
-- Ids of the selected organisations.
SELECT organisation_id FROM announcement_organisations WHERE announcement_id = :announcement_id;

-- name: discard_announcement!
-- Erase a draft's content. The row stays so that its number is not reused.
UPDATE announcements SET state = 'dropped', html = '', file = '' WHERE id = :id AND state = 'composed';

-- name: schedule_announcement!
-- Set or change the send time of an unsent announcement that has an audience.
UPDATE announcements SET state = 'planned', due_at = :due_at, sent_by = :actor_id
WHERE id = :id AND state IN ('composed', 'planned') AND audience <> '';

-- name: unschedule_announcement!
-- Turn a scheduled announcement back into a draft.
UPDATE announcements SET state = 'composed', due_at = NULL, sent_by = NULL, version = version + 1
WHERE id = :id AND state = 'planned';

-- name: mark_announcement_sent!
-- No row is updated if the announcement was sent or changed in the meantime.
UPDATE announcements SET state = 'sent', due_at = NULL, sent_at = :at, sent_by = :actor_id, opens_at = :opens_at, meant_for = :meant_for
WHERE id = :id AND version = :version AND state IN ('composed', 'planned') AND audience <> '';

-- name: withdraw_announcement!
-- Mark a sent announcement as withdrawn.
UPDATE announcements SET state = 'withdrawn', withdrawn_at = :at WHERE id = :id AND state = 'sent';

-- name: list_announcement_audience
-- Ids of the organisations that an announcement is addressed to: one condition per `AudienceScope`.
SELECT o.id FROM announcements a
JOIN organisations o ON o.status = 'confirmed' AND (
    a.audience = 'everybody'
    OR (a.audience = 'role' AND o.cluster_role = a.cluster_role)
    OR (a.audience = 'chosen' AND EXISTS (
        SELECT 1 FROM announcement_organisations c
        WHERE c.announcement_id = a.id AND c.organisation_id = o.id
    ))
)
WHERE a.id = :id;

-- name: count_announcement_reach^
-- Count the people and organisations that would and would not receive an announcement.
SELECT count(DISTINCT CASE WHEN m.topic IS NULL AND i.id IS NOT NULL THEN o.id END) AS organisations,
       count(DISTINCT CASE WHEN m.topic IS NULL AND i.id IS NOT NULL THEN p.id END) AS people,
       count(DISTINCT CASE WHEN m.topic IS NULL AND i.id IS NULL AND k.id IS NOT NULL THEN p.id END) AS unreachable,
       count(DISTINCT CASE WHEN m.topic IS NULL AND k.id IS NULL THEN p.id END) AS never_signed_in,
       count(DISTINCT m.person_id) AS muted
FROM announcements a
JOIN organisations o ON o.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:audience_ids))
LEFT JOIN representatives r ON r.organisation_id = o.id AND r.ended_at IS NULL
    AND (a.voting_only = 0 OR (r.is_voting = 1 AND o.votes = 1))
LEFT JOIN people p ON p.id = r.person_id
LEFT JOIN identities k ON k.id = (
    SELECT d.id FROM identities d WHERE d.person_id = p.id LIMIT 1
)
LEFT JOIN reachable_identities i ON i.id = (
    SELECT d.id FROM reachable_identities d WHERE d.person_id = p.id AND d.channel IN (SELECT value FROM json_each(:channels)) LIMIT 1
)
LEFT JOIN muted_topics m ON m.person_id = p.id AND m.topic = a.topic
WHERE a.id = :id;

-- name: list_unreachable_audience
-- Names of the addressed organisations in which no recipient has a working channel.
SELECT o.short_name FROM announcements a
JOIN organisations o ON o.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:audience_ids)) AND (a.voting_only = 0 OR o.votes = 1)
WHERE a.id = :id AND NOT EXISTS (
    SELECT 1 FROM representatives r
    JOIN reachable_identities d ON d.person_id = r.person_id AND d.channel IN (SELECT value FROM json_each(:channels))
    WHERE r.organisation_id = o.id AND r.ended_at IS NULL AND (a.voting_only = 0 OR r.is_voting = 1)
)
ORDER BY o.folded_name, o.id;

-- name: enqueue_announcement_deliveries!
-- Queue one message per current representative in the audience who has not muted the topic. It is delayed for
-- those who observe quiet hours.
INSERT INTO outbox (person_id, campaign_id, priority, min_level, kind, key, body, state, created_at, due_at, not_before)
SELECT DISTINCT r.person_id, a.id, 1, 2, 'announcement', :key,
       CASE p.language WHEN 'en' THEN :english ELSE :russian END, 'ready', CAST(:now AS BIGINT),
       CASE p.keeps_quiet_hours WHEN 1 THEN :opens_at ELSE :now END,
       CASE p.keeps_quiet_hours WHEN 1 THEN :opens_at ELSE :now END
FROM announcements a
JOIN organisations o ON o.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:audience_ids))
JOIN representatives r ON r.organisation_id = o.id AND r.ended_at IS NULL
    AND (a.voting_only = 0 OR (r.is_voting = 1 AND o.votes = 1))
JOIN people p ON p.id = r.person_id
LEFT JOIN muted_topics m ON m.person_id = p.id AND m.topic = a.topic
WHERE a.id = :id AND m.topic IS NULL
ORDER BY r.person_id
ON CONFLICT (kind, key, person_id) DO NOTHING;

-- name: cancel_announcement_deliveries!
-- Cancel an announcement's queued messages.
UPDATE outbox SET state = 'cancelled', finished_at = :now WHERE campaign_id = :id AND state = 'ready';

-- name: count_announcement_deliveries^
-- Count an announcement's messages by outcome, excluding group chats.
SELECT count(*) AS people,
       sum(CASE WHEN d.state = 'sent' THEN 1 ELSE 0 END) AS sent,
       sum(CASE WHEN d.state = 'sent' AND d.channel = 'email' THEN 1 ELSE 0 END) AS by_email,
       sum(CASE WHEN d.state IN ('ready', 'sending') THEN 1 ELSE 0 END) AS waiting,
       sum(CASE WHEN d.state = 'failed' AND d.reason IN ('blocked', 'unreachable') THEN 1 ELSE 0 END) AS blocked,
       sum(CASE WHEN d.state = 'failed' AND d.reason = 'never started' THEN 1 ELSE 0 END) AS never_started,
       sum(CASE WHEN d.state = 'cancelled' THEN 1 ELSE 0 END) AS cancelled,
       sum(CASE WHEN d.uncertain_attempts > 0 THEN 1 ELSE 0 END) AS maybe_duplicated,
       sum(CASE WHEN d.finished_at > :recent_since THEN 1 ELSE 0 END) AS recently_finished,
       count(k.at) AS acknowledged
FROM outbox d
LEFT JOIN acknowledgements k ON k.announcement_id = d.campaign_id AND k.person_id = d.person_id
WHERE d.campaign_id = :id AND NOT EXISTS (SELECT 1 FROM chats c WHERE c.person_id = d.person_id);

-- name: count_announcement_deliveries_by_organisation
-- The counts, grouped by the organisation that each person represented at the time of sending.
SELECT o.short_name, count(*) AS people,
       sum(CASE WHEN d.state = 'sent' THEN 1 ELSE 0 END) AS sent,
       sum(CASE WHEN d.state = 'sent' AND d.channel = 'email' THEN 1 ELSE 0 END) AS by_email,
       sum(CASE WHEN d.state IN ('ready', 'sending') THEN 1 ELSE 0 END) AS waiting,
       sum(CASE WHEN d.state = 'failed' AND d.reason IN ('blocked', 'unreachable') THEN 1 ELSE 0 END) AS blocked,
       sum(CASE WHEN d.state = 'failed' AND d.reason = 'never started' THEN 1 ELSE 0 END) AS never_started,
       sum(CASE WHEN d.state = 'cancelled' THEN 1 ELSE 0 END) AS cancelled,
       sum(CASE WHEN d.uncertain_attempts > 0 THEN 1 ELSE 0 END) AS maybe_duplicated,
       0 AS recently_finished,
       count(k.at) AS acknowledged,
       max(t.source) AS notified_via
FROM outbox d
JOIN announcements a ON a.id = d.campaign_id
LEFT JOIN acknowledgements k ON k.announcement_id = d.campaign_id AND k.person_id = d.person_id
JOIN representatives r ON r.person_id = d.person_id AND r.since <= a.sent_at
    AND (r.ended_at IS NULL OR r.ended_at > a.sent_at)
JOIN organisations o ON o.id = r.organisation_id
LEFT JOIN told_otherwise t ON t.announcement_id = a.id AND t.organisation_id = o.id
WHERE d.campaign_id = :id
GROUP BY o.id, o.short_name, o.folded_name
ORDER BY o.folded_name, o.id;

-- name: upsert_announcement_message!
-- Save one source message of an announcement.
INSERT INTO announcement_messages (person_id, message_id, announcement_id, written, at)
VALUES (:person_id, :message_id, :announcement_id, :written, :at)
ON CONFLICT (person_id, message_id) DO UPDATE
SET announcement_id = excluded.announcement_id, written = excluded.written, at = excluded.at;

-- name: delete_announcement_messages!
-- Delete the source messages of an announcement.
DELETE FROM announcement_messages WHERE announcement_id = :announcement_id;

-- name: list_announcement_messages
-- An announcement's source messages in chat order.
SELECT message_id, written FROM announcement_messages WHERE announcement_id = :announcement_id ORDER BY message_id;

-- name: find_announcement_by_message$
-- The id of the announcement that a source message belongs to.
SELECT announcement_id FROM announcement_messages WHERE person_id = :person_id AND message_id = :message_id;

-- name: find_recent_draft_announcement$
-- The id of the latest draft that a person wrote since the given time.
SELECT a.id FROM announcement_messages m JOIN announcements a ON a.id = m.announcement_id
WHERE m.person_id = :person_id AND m.at >= :since AND a.state = 'composed'
ORDER BY m.message_id DESC LIMIT 1;

-- name: erase_person_announcement_messages!
-- Delete a person's source messages. The announcements stay as official records.
DELETE FROM announcement_messages WHERE person_id = :person_id;

-- name: mark_announcement_stopped!
-- No row is updated if it is already stopped or has no pending messages.
UPDATE announcements SET stopped_at = :at
WHERE id = :id AND state = 'sent' AND stopped_at IS NULL AND EXISTS (
    SELECT 1 FROM outbox d WHERE d.campaign_id = announcements.id AND d.state IN ('ready', 'sending')
);

-- name: count_announcement_rejections^
-- The number of messages rejected for their content, and the latest reason.
SELECT count(DISTINCT d.id) AS times,
       (SELECT t.detail FROM outbox_attempts t
        JOIN outbox r ON r.id = t.outbox_id
        WHERE r.campaign_id = :id AND r.state = 'failed' AND r.reason = 'payload'
        ORDER BY t.id DESC LIMIT 1) AS reason
FROM outbox d
WHERE d.campaign_id = :id AND d.state = 'failed' AND d.reason = 'payload';
