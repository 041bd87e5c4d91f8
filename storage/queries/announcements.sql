-- name: insert_announcement$
-- Insert an announcement and return its id, which is also the number that people see.
INSERT INTO announcements (html, send_at) VALUES (:html, :send_at) RETURNING id;

-- name: update_announcement!
-- Overwrite every column of an announcement.
UPDATE announcements
SET subject = :subject, html = :html, files = :files, body_id = :body_id,
    send_at = :send_at, is_sent = CAST(:is_sent AS INTEGER),
    asks_acknowledgement = CAST(:asks_acknowledgement AS INTEGER), acknowledge_by = :acknowledge_by,
    corrected_at = :corrected_at, cancel_reason = :cancel_reason
WHERE id = :id;

-- name: delete_announcement!
-- Delete an announcement. Its audience must be deleted first.
DELETE FROM announcements WHERE id = :id;

-- name: find_announcement^
-- Find one announcement, without its audience. due_at is the deadline of its responses, which follows the time zone.
SELECT a.*, COALESCE((
    SELECT max(s.due_at) FROM responses s
    WHERE s.subject_type = 'announcement' AND s.subject_id = a.id AND a.acknowledge_by IS NOT NULL
), a.acknowledge_by) AS due_at
FROM announcements a WHERE a.id = :id;

-- name: list_announcements
-- List all announcements, the latest time first, so that the scheduled ones lead.
-- Full scan: the list shows every announcement; a few hundred a year.
SELECT id, subject, html, send_at, is_sent, cancel_reason FROM announcements ORDER BY send_at DESC, id DESC;

-- name: list_unsent_announcements
-- List the announcements that are neither sent nor cancelled, the earliest time first.
SELECT id, subject, html, send_at, is_sent, cancel_reason FROM announcements
WHERE is_sent = 0 AND cancel_reason IS NULL ORDER BY send_at, id;

-- name: list_announcements_sent_to
-- List the sent, uncancelled announcements for the general assembly or for any organisation in the JSON array :ids.
SELECT id, subject, html, send_at, is_sent, cancel_reason FROM announcements a
WHERE is_sent = 1 AND cancel_reason IS NULL AND (body_id = 1 OR EXISTS (
    SELECT 1 FROM announcement_organisations o
    WHERE o.announcement_id = a.id AND o.organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
))
ORDER BY send_at DESC, id DESC;

-- name: list_announcement_organisations$
-- Return the ids of the organisations that an announcement is for, as one JSON array in any order. Fetching thousands
-- of rows takes many times as long, and competes with the other threads for the interpreter at each row.
SELECT COALESCE(CAST(json_group_array(organisation_id) AS TEXT), '[]') FROM announcement_organisations
WHERE announcement_id = :id;

-- name: insert_announcement_organisations!
-- Add the organisations in the JSON array :ids to an announcement's audience.
INSERT INTO announcement_organisations (announcement_id, organisation_id)
SELECT :id, CAST(value AS BIGINT) FROM json_each(:ids);

-- name: delete_announcement_organisations!
-- Remove all organisations from an announcement's audience.
DELETE FROM announcement_organisations WHERE announcement_id = :id;

-- name: list_announcement_groups
-- List the ids of the group chats in which an announcement is posted.
SELECT group_chat_id FROM announcement_groups WHERE announcement_id = :id ORDER BY group_chat_id;

-- name: insert_announcement_groups!
-- Add the group chats in the JSON array :ids to an announcement's audience.
INSERT INTO announcement_groups (announcement_id, group_chat_id)
SELECT :id, CAST(value AS BIGINT) FROM json_each(:ids);

-- name: delete_announcement_groups!
-- Remove all group chats from an announcement's audience.
DELETE FROM announcement_groups WHERE announcement_id = :id;

-- name: list_searched_announcements
-- For a member, those sent to everybody or to an organisation in the JSON array :ids, and not cancelled.
-- Full scan: a search reads everything.
SELECT id, send_at AS at, subject, html, CASE WHEN cancel_reason IS NOT NULL THEN 'withdrawn' END AS void FROM announcements a
WHERE :is_staff = 1 OR (is_sent = 1 AND cancel_reason IS NULL AND (body_id = 1 OR EXISTS (
    SELECT 1 FROM announcement_organisations o
    WHERE o.announcement_id = a.id AND o.organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
)))
ORDER BY id DESC;
