-- name: insert_change!
-- Add an entry to a record's history.
INSERT INTO changes (subject_type, subject_id, action, field, old_value, new_value, needs_notice, author_id, at)
VALUES (:type, :id, :action, :field, :old_value, :new_value, :needs_notice, :author_id, :at);

-- name: insert_edits!
-- Add the edits in the JSON array :edits to the histories of their records.
INSERT INTO changes (subject_type, subject_id, action, field, old_value, new_value, author_id, at)
SELECT value ->> 'type', CAST(value ->> 'id' AS BIGINT), 'edited', value ->> 'field', value ->> 'old', value ->> 'new', :author_id, :at
FROM json_each(:edits);

-- name: list_changes
-- List a record's history, newest first.
SELECT c.*, p.name AS author_name FROM changes c LEFT JOIN people p ON p.id = c.author_id
WHERE c.subject_type = :type AND c.subject_id = :id ORDER BY c.id DESC;

-- name: find_change^
-- Find the first entry of a record with this action.
SELECT c.*, p.name AS author_name FROM changes c LEFT JOIN people p ON p.id = c.author_id
WHERE c.subject_type = :type AND c.subject_id = :id AND c.action = :action ORDER BY c.id LIMIT 1;

-- name: find_last_author$
-- Find the present record of the person who made the newest entry of a record's history.
SELECT COALESCE(p.merged_into_id, p.id) FROM changes c JOIN people p ON p.id = c.author_id
WHERE c.subject_type = :type AND c.subject_id = :id ORDER BY c.id DESC LIMIT 1;

-- name: list_changes_to_tell
-- List the edits of a record that its recipients have yet to hear of, oldest first.
SELECT c.*, p.name AS author_name FROM changes c LEFT JOIN people p ON p.id = c.author_id
WHERE c.subject_type = :type AND c.subject_id = :id AND c.needs_notice = 1 ORDER BY c.id;

-- name: mark_changes_told!
-- Record that the message about a record's edits has been queued.
UPDATE changes SET needs_notice = 0 WHERE subject_type = :type AND subject_id = :id AND needs_notice = 1;

-- name: erase_change_values!
-- Erase the old and new values of a record's edits. The reason of a cancellation stays.
UPDATE changes SET old_value = NULL, new_value = NULL, is_erased = 1
WHERE subject_type = :type AND subject_id = :id AND action = 'edited';

-- name: delete_cancellation!
-- Delete a cancellation from a record's history. The journal still has it.
DELETE FROM changes WHERE subject_type = :type AND subject_id = :id AND action = 'cancelled';

-- name: list_addressees
-- List the people who are listed for the participants in :organisation_ids, and those in :person_ids. Both are JSON
-- arrays.
SELECT p.id AS person_id, p.language
FROM people p
WHERE p.id IN (
    SELECT r.person_id FROM organisations o JOIN listings r ON r.organisation_id = o.id AND r.ended_at IS NULL
    WHERE o.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:organisation_ids)) AND o.status <> 'former'
    UNION ALL SELECT CAST(value AS BIGINT) FROM json_each(:person_ids)
)
ORDER BY p.id;

-- name: list_copies
-- List the messages about a record that have not been recalled, except edits and deletions of other messages.
-- Those for groups are picked by id, from the indexes alone, so that the message to each member is not read.
SELECT o.id, o.person_id, p.language, o.kind, o.state, o.body, o.message_id, o.uncertain_attempts, o.due_at, o.emailed_title,
    o.emailed_title IS NOT NULL AS is_retitled,
    EXISTS (SELECT 1 FROM group_chats g WHERE g.id = o.person_id) AS is_group,
    (o.needs_access = 0 OR EXISTS (SELECT 1 FROM insiders WHERE person_id = o.person_id)) AS has_access
FROM outbox o JOIN people p ON p.id = o.person_id
WHERE o.subject_type = :type AND o.subject_id = :id AND o.recalled_at IS NULL AND o.replaces_message_id IS NULL
    AND (:only_groups = 0 OR o.id IN (SELECT m.id FROM outbox m WHERE m.person_id IN (SELECT id FROM group_chats)))
ORDER BY o.id;

-- name: find_notice_sent_time$
-- Return when the first of the notices that were queued at :queued_at was sent; NULL if none was.
SELECT min(finished_at) FROM outbox
WHERE subject_type = :type AND subject_id = :id AND kind = 'notice' AND created_at = :queued_at AND state = 'sent';

-- name: list_sent_corrections
-- List when each message about a record's edits was queued, and when its first copy was sent. Oldest first.
SELECT created_at, min(finished_at) AS sent_at FROM outbox
WHERE subject_type = :type AND subject_id = :id AND kind = 'notice changed' AND state = 'sent'
GROUP BY created_at ORDER BY created_at;

-- name: list_copy_parts
-- List the chat messages, such as files, that were sent ahead of the messages about a record.
SELECT m.outbox_id, m.message_id FROM outbox o JOIN outbox_parts m ON m.outbox_id = o.id
WHERE o.subject_type = :type AND o.subject_id = :id ORDER BY m.message_id;

-- name: update_copy_bodies!
-- Set the body of the messages in the JSON array :ids.
UPDATE outbox SET body = :body WHERE id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: update_emailed_title!
-- Note the title with which the emails in the JSON array :ids went out.
UPDATE outbox SET emailed_title = :title WHERE id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: erase_emailed_titles!
-- Erase the earlier titles of the emails about a record.
UPDATE outbox SET emailed_title = '' WHERE subject_type = :type AND subject_id = :id AND emailed_title IS NOT NULL;

-- name: mark_copies_outdated!
-- Mark the messages in the JSON array :ids as outdated, and clear that mark on the record's other messages.
UPDATE outbox SET is_outdated = CASE WHEN id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) THEN 1 ELSE 0 END
WHERE subject_type = :type AND subject_id = :id
    AND (is_outdated = 1 OR id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)));

-- name: is_copy_outdated$
-- Return whether a message is marked as outdated.
SELECT is_outdated FROM outbox WHERE id = :id;

-- name: mark_copies_listed!
-- Count the queued notices in the JSON array :ids as sent, because one message lists their records instead.
UPDATE outbox SET state = 'sent', reason = 'listed', finished_at = :now
WHERE id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: mark_copies_recalled!
-- Mark the messages in the JSON array :ids as recalled, erase their bodies and cancel the queued ones. None of them may
-- be in the middle of being sent.
UPDATE outbox
SET recalled_at = :now, body = '', emailed_title = NULL, finished_at = COALESCE(finished_at, :now),
    state = CASE state WHEN 'ready' THEN 'cancelled' ELSE state END
WHERE id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: move_recalled_copies!
-- Reassign the recalled messages about one record, and their deletions, to another record.
UPDATE outbox SET subject_type = :new_type, subject_id = :new_id
WHERE subject_type = :type AND subject_id = :id AND (recalled_at IS NOT NULL OR is_deletion = 1);

-- name: cancel_replacements!
-- Cancel and erase the earlier edits of some chat messages. An edit that is being sent keeps its text, because it may
-- be retried; the newer edit is sent after it anyway.
UPDATE outbox
SET body = '', finished_at = COALESCE(finished_at, :now), state = CASE state WHEN 'ready' THEN 'cancelled' ELSE state END
WHERE subject_type = :type AND subject_id = :id AND kind = 'notice replacement' AND state <> 'sending'
    AND person_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:person_ids))
    AND replaces_message_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:message_ids));

-- name: list_recalled_notice_holder_ids
-- List the people whom a record's notice may have reached before it was recalled or replaced.
SELECT DISTINCT person_id FROM outbox
WHERE subject_type = :type AND subject_id = :id AND kind = 'notice' AND recalled_at >= :since
    AND (state = 'sent' OR uncertain_attempts > 0)
ORDER BY person_id;

-- name: list_recalled_copy_holders
-- List the people who had a recalled message about a record, and whether they may still have it. A successful deletion
-- is stored with the message id 0. If the id is higher, only the text was replaced, and any file is still in the chat.
-- Full scan: reads its own subquery, which uses an index.
WITH holders AS (
    SELECT o.person_id,
        max(CASE WHEN o.is_deletion = 0 AND o.state = 'sent' AND o.channel = 'email' THEN 1 ELSE 0 END) AS has_email,
        max(CASE WHEN o.is_outdated = 1 OR o.state IN ('ready', 'sending') THEN 1 ELSE 0 END) AS is_waiting,
        max(CASE
            WHEN o.is_outdated = 1 OR o.state IN ('ready', 'sending') THEN 0
            WHEN o.is_deletion = 0 THEN CASE WHEN o.uncertain_attempts > 0 OR (o.state = 'sent' AND o.message_id IS NULL) THEN 1 ELSE 0 END
            WHEN o.state <> 'sent' OR (o.kind = 'file removal' AND o.message_id > 0) THEN 1
            ELSE 0
        END) AS has_undeleted_copy
    FROM outbox o
    WHERE o.subject_type = :type AND o.subject_id = :id AND (
        o.is_deletion = 1 OR o.is_outdated = 1
        OR (o.recalled_at IS NOT NULL AND (o.state = 'sent' OR o.uncertain_attempts > 0))
    )
    GROUP BY o.person_id
)
SELECT p.name, n.short_name AS organisation, r.phone, h.has_email, h.is_waiting, h.has_undeleted_copy
FROM holders h
JOIN people p ON p.id = h.person_id
LEFT JOIN listings r ON r.id = (
    SELECT q.id FROM listings q WHERE q.person_id = p.id ORDER BY q.ended_at IS NOT NULL, q.id LIMIT 1
)
LEFT JOIN organisations n ON n.id = r.organisation_id
ORDER BY n.folded_name NULLS FIRST, p.name NULLS FIRST, p.id;

-- name: count_progress^
-- Count the participants in the JSON array :ids, those whom a record's notice has reached (as in list_delivered), and
-- their responses to it.
SELECT count(*) AS total,
    count(CASE WHEN n.id IN (
        SELECT r.organisation_id FROM listings r WHERE r.ended_at IS NULL AND r.person_id IN (
            SELECT person_id FROM outbox
            WHERE subject_type = :type AND subject_id = :id AND kind = 'notice' AND recalled_at IS NULL AND state = 'sent'
            UNION ALL SELECT author_id FROM changes WHERE subject_type = :type AND subject_id = :id
        )
    ) THEN 1 END) AS arrived,
    count(CASE WHEN n.id IN (
        SELECT r.organisation_id FROM listings r WHERE r.ended_at IS NULL AND r.person_id IN (
            SELECT person_id FROM outbox
            WHERE subject_type = :type AND subject_id = :id AND kind = 'notice' AND recalled_at IS NULL
                AND state IN ('ready', 'sending', 'sent')
            UNION ALL SELECT author_id FROM changes WHERE subject_type = :type AND subject_id = :id
        )
    ) THEN 1 END) AS arrived_or_queued,
    count(s.organisation_id) AS asked,
    count(s.answered_at) AS answered,
    count(CASE WHEN s.is_entered = 1 THEN 1 END) AS entered
FROM organisations n
LEFT JOIN responses s ON s.subject_type = :type AND s.subject_id = :id AND s.organisation_id = n.id
WHERE n.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND n.status <> 'former';

-- name: list_delivered
-- List whether a record's notice has reached, or is queued for, each participant in the JSON array :ids. Whoever wrote
-- or edited the record counts as reached, although they were sent no notice.
SELECT n.id AS organisation_id,
    max(CASE WHEN r.person_id IN (
        SELECT person_id FROM outbox
        WHERE subject_type = :type AND subject_id = :id AND kind = 'notice' AND recalled_at IS NULL AND state = 'sent'
        UNION ALL SELECT author_id FROM changes WHERE subject_type = :type AND subject_id = :id
    ) THEN 1 ELSE 0 END) AS has_arrived,
    max(CASE WHEN r.person_id IN (
        SELECT person_id FROM outbox
        WHERE subject_type = :type AND subject_id = :id AND kind = 'notice' AND state IN ('ready', 'sending')
    ) THEN 1 ELSE 0 END) AS is_waiting
FROM organisations n
LEFT JOIN listings r ON r.organisation_id = n.id AND r.ended_at IS NULL
WHERE n.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND n.status <> 'former'
GROUP BY n.id ORDER BY n.id;

-- name: find_message_subject^
-- Find the subject of the outbox message that a chat message is, or is a part of.
SELECT o.subject_type, o.subject_id FROM outbox o
WHERE o.person_id = :person_id AND (
    o.message_id = :message_id
    OR EXISTS (SELECT 1 FROM outbox_parts m WHERE m.outbox_id = o.id AND m.message_id = :message_id)
)
ORDER BY o.id;

-- name: upsert_responses!
-- Await a response from each organisation in the JSON array :ids. Those that were asked before get the new deadline.
INSERT INTO responses (subject_type, subject_id, organisation_id, due_at)
SELECT :type, :id, CAST(value AS BIGINT), :due_at FROM json_each(:ids) WHERE true
ON CONFLICT (subject_type, subject_id, organisation_id) DO UPDATE SET due_at = excluded.due_at;

-- name: list_request_deadlines
-- List the requests that are due after a moment.
-- Full scan: only when the time zone is changed.
SELECT subject_type, subject_id, max(due_at) AS due_at FROM responses WHERE due_at > :after
GROUP BY subject_type, subject_id ORDER BY subject_type, subject_id;

-- name: update_request_deadline!
-- Set the deadline of all responses to a record.
UPDATE responses SET due_at = :due_at WHERE subject_type = :type AND subject_id = :id;

-- name: delete_other_missing_responses!
-- Stop awaiting the responses of the organisations that are not in the JSON array :ids.
DELETE FROM responses
WHERE subject_type = :type AND subject_id = :id AND answered_at IS NULL
    AND organisation_id NOT IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: delete_responses!
-- Delete all responses to a record, given or missing.
DELETE FROM responses WHERE subject_type = :type AND subject_id = :id;

-- name: list_responses
-- List the participants' responses to a record, given or missing.
SELECT s.* FROM responses s JOIN organisations o ON o.id = s.organisation_id AND o.status <> 'former'
WHERE s.subject_type = :type AND s.subject_id = :id ORDER BY s.organisation_id;

-- name: list_missing_responses
-- List the responses that the organisations in the JSON array :ids owe, most urgent first.
SELECT * FROM responses
WHERE organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND answered_at IS NULL AND due_at >= :since
ORDER BY due_at, subject_type, subject_id, organisation_id;

-- name: list_given_responses
-- List the responses that the organisations in the JSON array :ids have given, by deadline.
SELECT * FROM responses
WHERE organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND answered_at IS NOT NULL AND due_at >= :since
ORDER BY due_at, subject_type, subject_id, organisation_id;

-- name: list_responses_awaited_from
-- List the responses owed by the participants for which a person is listed, most urgent first.
SELECT s.* FROM listings r
JOIN responses s ON s.organisation_id = r.organisation_id AND s.answered_at IS NULL AND s.due_at >= :since
WHERE r.person_id = :person_id AND r.ended_at IS NULL
    AND (SELECT o.status FROM organisations o WHERE o.id = r.organisation_id) <> 'former'
ORDER BY s.due_at, s.subject_type, s.subject_id;

-- name: is_response_entered$
-- Return whether staff entered the response of an organisation for which a person is listed.
SELECT EXISTS (
    SELECT 1 FROM listings r JOIN responses s ON s.organisation_id = r.organisation_id
    WHERE r.person_id = :person_id AND r.ended_at IS NULL AND s.subject_type = :type AND s.subject_id = :id AND s.is_entered = 1
);

-- name: count_overdue_responses
-- Count the missing responses of each record that was due between :since and :now, the longest overdue first.
SELECT s.subject_type, s.subject_id, count(*) AS missing
FROM responses s JOIN organisations o ON o.id = s.organisation_id AND o.status IN ('votes', 'observes')
WHERE s.answered_at IS NULL AND s.due_at BETWEEN :since AND :now
GROUP BY s.subject_type, s.subject_id ORDER BY min(s.due_at), s.subject_type, s.subject_id;

-- name: list_response_turnouts
-- Count the given and all responses of each record that still awaits one and is due after :now, the nearest first.
-- Full scan: only of the few open requests found.
SELECT awaited.subject_type, awaited.subject_id, awaited.due_at, count(s.answered_at) AS answered, count(*) AS total
FROM (
    SELECT DISTINCT subject_type, subject_id, due_at FROM responses WHERE answered_at IS NULL AND due_at > :now
) AS awaited
CROSS JOIN responses s
CROSS JOIN organisations o
WHERE s.subject_type = awaited.subject_type AND s.subject_id = awaited.subject_id
    AND o.id = s.organisation_id AND o.status IN ('votes', 'observes')
GROUP BY awaited.subject_type, awaited.subject_id, awaited.due_at
ORDER BY awaited.due_at, awaited.subject_type, awaited.subject_id;

-- name: mark_response_given!
-- Record a response. No row is affected if there is one already, unless staff entered it and the new one is the
-- organisation's own.
UPDATE responses SET answered_at = :now, answered_by = :person_id, is_entered = :is_entered
WHERE subject_type = :type AND subject_id = :id AND organisation_id = :organisation_id
    AND (answered_at IS NULL OR is_entered > :is_entered);

-- name: find_response^
-- Find one organisation's response to a request, given or missing.
SELECT * FROM responses WHERE subject_type = :type AND subject_id = :id AND organisation_id = :organisation_id;

-- name: renew_own_response!
-- Update who answered and when, after an organisation has changed or repeated its own answer.
UPDATE responses SET answered_at = :now, answered_by = :person_id
WHERE subject_type = :type AND subject_id = :id AND organisation_id = :organisation_id AND is_entered = 0 AND answered_at IS NOT NULL;

-- name: clear_entered_response!
-- Take back a response that staff entered. An organisation's own response stays.
UPDATE responses SET answered_at = NULL, answered_by = NULL, is_entered = 0
WHERE subject_type = :type AND subject_id = :id AND organisation_id = :organisation_id AND is_entered = 1;

-- name: clear_responses!
-- Await the responses of the organisations in the JSON array :ids again, whoever gave them.
UPDATE responses SET answered_at = NULL, answered_by = NULL, is_entered = 0
WHERE subject_type = :type AND subject_id = :id AND organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: count_responses
-- Count the participants' responses to a record: all, and those that have been given.
SELECT count(*) AS asked, count(s.answered_at) AS answered
FROM responses s JOIN organisations o ON o.id = s.organisation_id AND o.status <> 'former'
WHERE s.subject_type = :type AND s.subject_id = :id;

-- name: count_responses_to_remind
-- Count the participants' missing responses to a record; 0 if staff have reminded by hand at :since or later.
SELECT count(*) FROM responses s JOIN organisations o ON o.id = s.organisation_id AND o.status <> 'former'
WHERE s.subject_type = :type AND s.subject_id = :id AND s.answered_at IS NULL
    AND NOT EXISTS (
        SELECT 1 FROM responses r WHERE r.subject_type = :type AND r.subject_id = :id AND r.reminded_at >= :since
    );

-- name: mark_responses_reminded!
-- Record that staff have reminded, by hand, those whose response to a record is missing.
UPDATE responses SET reminded_at = :at WHERE subject_type = :type AND subject_id = :id AND answered_at IS NULL;

-- name: list_call_contacts
-- List whom to call at each organisation in the JSON array :ids: the main representative, or else the next person with
-- a telephone.
SELECT o.id AS organisation_id, o.short_name AS organisation, p.name, r.phone,
    (SELECT i.address FROM identities i WHERE i.person_id = r.person_id AND i.channel = 'email') AS email
FROM organisations o
LEFT JOIN listings r ON r.id = (
    SELECT q.id FROM listings q WHERE q.organisation_id = o.id AND q.ended_at IS NULL
    ORDER BY q.phone IS NULL, q.role <> 'main', q.id LIMIT 1
)
LEFT JOIN people p ON p.id = r.person_id
WHERE o.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
ORDER BY o.folded_name, o.id;
