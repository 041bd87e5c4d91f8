-- Each query gives what one user may open, by the same rule as the policy of its type, and the latest first.
-- tests/scenarios/features/search/test_agrees_with_policies.py fails if a query and its policy differ.
-- :guest_id is the person whose meetings alone are searched, or 0 for all meetings.

-- name: list_searched_meetings
-- Those in a hall, with a row for each item of the agenda.
SELECT m.id, m.starts_at AS at, m.title, m.place, i.title AS item, i.speaker
FROM meetings m LEFT JOIN agenda_items i ON i.meeting_id = m.id
WHERE m.is_remote = 0 AND (:guest_id = 0 OR m.id IN (SELECT meeting_id FROM meeting_guests WHERE person_id = :guest_id))
ORDER BY m.starts_at DESC, m.id DESC, i.number;

-- name: list_searched_minutes
-- The latest edition of each. The id is that of the meeting.
-- Full scan: a search reads everything.
SELECT n.meeting_id AS id, CASE m.is_remote WHEN 1 THEN COALESCE(m.closed_at, m.ends_at) ELSE m.starts_at END AS at,
    n.number, n.body_id, n.plain_text
FROM minutes n JOIN meetings m ON m.id = n.meeting_id
WHERE NOT EXISTS (SELECT 1 FROM minutes later WHERE later.meeting_id = n.meeting_id AND later.edition > n.edition)
    AND (:guest_id = 0 OR m.id IN (SELECT meeting_id FROM meeting_guests WHERE person_id = :guest_id))
ORDER BY n.meeting_id DESC;

-- name: list_searched_ballots
-- One that has become a decision is found as that. An absentee vote is for staff only until it is sent.
-- Full scan: a search reads everything.
SELECT b.id, COALESCE(b.opened_at, m.starts_at) AS at, b.question, b.correction, b.options,
    CASE m.is_remote WHEN 1 THEN m.title END AS title
FROM ballots b JOIN meetings m ON m.id = b.meeting_id
WHERE (:is_staff = 1 OR m.is_remote = 0 OR m.called_at IS NOT NULL)
    AND NOT EXISTS (SELECT 1 FROM decisions d WHERE d.ballot_id = b.id)
    AND (:guest_id = 0 OR m.id IN (SELECT meeting_id FROM meeting_guests WHERE person_id = :guest_id))
ORDER BY b.id DESC;

-- name: list_searched_polls
-- Every member reads all.
-- Full scan: a search reads everything.
SELECT id, closes_at AS at, question, options FROM polls ORDER BY id DESC;

-- name: list_searched_announcements
-- For a member, those sent to everybody or to an organisation in the JSON array :ids, and not cancelled.
-- Full scan: a search reads everything.
SELECT id, send_at AS at, html FROM announcements a
WHERE :is_staff = 1 OR (is_sent = 1 AND cancel_reason IS NULL AND (body_id = 1 OR EXISTS (
    SELECT 1 FROM announcement_organisations o
    WHERE o.announcement_id = a.id AND o.organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
)))
ORDER BY id DESC;

-- name: list_searched_projects
-- Every member reads all.
-- Full scan: a search reads everything.
SELECT id, title, goal, result, needs, roles FROM projects ORDER BY id DESC;

-- name: list_searched_action_items
-- Milestones too. One that was given at a meeting is published with the minutes.
-- Full scan: a search reads everything.
SELECT a.id, a.due, a.text, a.result, o.short_name
FROM action_items a LEFT JOIN organisations o ON o.id = a.organisation_id
WHERE a.published_on IS NOT NULL AND a.state <> 'cancelled' ORDER BY a.id DESC;

-- name: list_searched_documents
-- A row for the latest version that the user may open, and one for the version in force.
-- Drafts, and documents without a version, are for staff and for the drafters in the JSON array :ids.
-- Full scan: a search reads everything.
WITH drafted AS (
    SELECT id FROM documents
    WHERE :is_staff = 1 OR drafter_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
), readable AS (
    SELECT id, document_id, adopted_by_id, is_outdated FROM titled_document_versions
    WHERE cancel_reason IS NULL AND (is_public = 1 OR document_id IN (SELECT id FROM drafted))
), searched AS (
    SELECT max(id) AS id FROM readable GROUP BY document_id
    UNION SELECT id FROM readable WHERE adopted_by_id IS NOT NULL AND is_outdated = 0
)
SELECT d.id, d.title, v.note, v.text
FROM documents d LEFT JOIN document_versions v
    ON v.document_id = d.id AND v.id IN (SELECT id FROM searched)
WHERE v.id IS NOT NULL OR d.id IN (SELECT id FROM drafted)
ORDER BY d.id DESC;
