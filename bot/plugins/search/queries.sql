-- Each query gives what one user may open, by the same rule as the policy of its type, and the latest first.
-- tests/scenarios/features/search/test_agrees_with_policies.py fails if a query and its policy differ.
-- :guest_id is the person whose meetings alone are searched, or 0 for all meetings.
-- The column "void" is a value of `Void` for a record that no longer holds, and otherwise NULL.

-- name: list_searched_decisions
-- Repealed ones too, each with the stored texts from which its resolution is worded.
-- Full scan: a search reads everything.
SELECT d.id, d.decided_on, d.minutes_number, COALESCE(b.question, d.text) AS title, d.correction, d.winners,
    b.resolution, b.subject_resolution, b.options, CASE WHEN d.repealed_by_id IS NOT NULL THEN 'repealed' END AS void
FROM cited_decisions d LEFT JOIN ballots b ON b.id = d.ballot_id
WHERE :guest_id = 0 OR d.meeting_id IN (SELECT meeting_id FROM meeting_guests WHERE person_id = :guest_id)
ORDER BY d.decided_on DESC, d.meeting_id DESC, d.id;

-- name: list_searched_meetings
-- Those in a hall, with a row for each item of the agenda.
SELECT m.id, m.starts_at AS at, m.title, m.place, i.title AS item, i.speaker,
    CASE WHEN m.cancel_reason IS NOT NULL THEN 'cancelled' END AS void
FROM meetings m LEFT JOIN agenda_items i ON i.meeting_id = m.id
WHERE m.is_remote = 0 AND (:guest_id = 0 OR m.id IN (SELECT meeting_id FROM meeting_guests WHERE person_id = :guest_id))
ORDER BY m.starts_at DESC, m.id DESC, i.number;

-- name: list_searched_minutes
-- The latest edition of each. The id is that of the meeting.
-- Full scan: a search reads everything.
SELECT n.meeting_id AS id, CASE m.is_remote WHEN 1 THEN COALESCE(m.closed_at, m.ends_at) ELSE m.starts_at END AS at,
    n.number, n.body_id, n.plain_text, CASE WHEN m.cancel_reason IS NOT NULL THEN 'cancelled' END AS void
FROM minutes n JOIN meetings m ON m.id = n.meeting_id
WHERE NOT EXISTS (SELECT 1 FROM minutes later WHERE later.meeting_id = n.meeting_id AND later.edition > n.edition)
    AND (:guest_id = 0 OR m.id IN (SELECT meeting_id FROM meeting_guests WHERE person_id = :guest_id))
ORDER BY n.meeting_id DESC;

-- name: list_searched_ballots
-- One that has become a decision is found as that. An absentee vote is for staff only until it is sent.
-- Full scan: a search reads everything.
SELECT b.id, COALESCE(b.opened_at, m.starts_at) AS at, b.question, b.correction, b.options,
    CASE m.is_remote WHEN 1 THEN m.title END AS title,
    CASE WHEN b.cancel_reason IS NOT NULL OR m.cancel_reason IS NOT NULL THEN 'cancelled' END AS void
FROM ballots b JOIN meetings m ON m.id = b.meeting_id
WHERE (:is_staff = 1 OR m.is_remote = 0 OR m.called_at IS NOT NULL)
    AND NOT EXISTS (SELECT 1 FROM decisions d WHERE d.ballot_id = b.id)
    AND (:guest_id = 0 OR m.id IN (SELECT meeting_id FROM meeting_guests WHERE person_id = :guest_id))
ORDER BY b.id DESC;

-- name: list_searched_polls
-- Every member reads all.
-- Full scan: a search reads everything.
SELECT id, closes_at AS at, question, options, CASE WHEN cancel_reason IS NOT NULL THEN 'withdrawn' END AS void
FROM polls ORDER BY id DESC;

-- name: list_searched_announcements
-- For a member, those sent to everybody or to an organisation in the JSON array :ids, and not cancelled.
-- Full scan: a search reads everything.
SELECT id, send_at AS at, subject, html, CASE WHEN cancel_reason IS NOT NULL THEN 'withdrawn' END AS void FROM announcements a
WHERE :is_staff = 1 OR (is_sent = 1 AND cancel_reason IS NULL AND (body_id = 1 OR EXISTS (
    SELECT 1 FROM announcement_organisations o
    WHERE o.announcement_id = a.id AND o.organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
)))
ORDER BY id DESC;

-- name: list_searched_projects
-- Every member reads all.
-- Full scan: a search reads everything.
SELECT id, title, goal, result, needs, roles, CASE stage WHEN 'closed' THEN 'closed' END AS void
FROM projects ORDER BY id DESC;

-- name: list_searched_action_items
-- Milestones too. One that was given at a meeting is published with the minutes.
-- Full scan: a search reads everything.
SELECT a.id, a.due, a.text, a.result, o.short_name, CASE a.state WHEN 'cancelled' THEN 'cancelled' END AS void
FROM action_items a LEFT JOIN organisations o ON o.id = a.organisation_id
WHERE a.published_on IS NOT NULL ORDER BY a.id DESC;

-- name: list_searched_documents
-- A row for the latest version that the user may open, and one for the version in force.
-- Drafts, and documents without a version, are for staff and for the drafters in the JSON array :ids.
-- A document is void if its card says so: see `document_status`.
-- Full scan: a search reads everything.
WITH drafted AS (
    SELECT id FROM documents
    WHERE :is_staff = 1 OR drafter_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
), readable AS (
    SELECT id, document_id, adopted_by_id, is_outdated, is_public, is_on_ballot, is_in_review
    FROM titled_document_versions
    WHERE cancel_reason IS NULL AND (is_public = 1 OR document_id IN (SELECT id FROM drafted))
), searched AS (
    SELECT max(id) AS id FROM readable GROUP BY document_id
    UNION SELECT id FROM readable WHERE adopted_by_id IS NOT NULL AND is_outdated = 0
), superseded AS (
    SELECT document_id FROM readable WHERE is_public = 1 AND is_outdated = 1
    EXCEPT SELECT document_id FROM readable
    WHERE is_outdated = 0 AND (adopted_by_id IS NOT NULL OR is_on_ballot = 1 OR is_in_review = 1)
)
SELECT d.id, d.title, v.note, v.text, CASE
    WHEN d.cancel_reason IS NOT NULL THEN 'withdrawn'
    WHEN v.id IS NULL AND EXISTS (SELECT 1 FROM document_versions c WHERE c.document_id = d.id) THEN 'withdrawn'
    WHEN d.id IN (SELECT document_id FROM superseded) THEN 'superseded'
END AS void
FROM documents d LEFT JOIN document_versions v
    ON v.document_id = d.id AND v.id IN (SELECT id FROM searched)
WHERE v.id IS NOT NULL OR d.id IN (SELECT id FROM drafted)
ORDER BY d.id DESC;

-- name: list_searched_contacts
-- For staff only. Everybody but group chats, erased people and records that were joined to another, with a row for each
-- present listing.
-- Full scan: a search reads everything.
SELECT p.id AS person_id, COALESCE(r.name, p.name) AS name, p.full_name, r.phone, r.id AS listing_id,
    (SELECT i.address FROM identities i WHERE i.person_id = p.id AND i.channel = 'email') AS email,
    o.short_name AS organisation, CASE o.status WHEN 'former' THEN 1 ELSE 0 END AS has_left,
    EXISTS (SELECT 1 FROM organisers g WHERE g.person_id = p.id AND g.ended_at IS NULL) AS is_organiser
FROM people p
LEFT JOIN listings r ON r.person_id = p.id AND r.ended_at IS NULL
LEFT JOIN organisations o ON o.id = r.organisation_id
WHERE p.erased_at IS NULL AND p.merged_into_id IS NULL AND NOT EXISTS (SELECT 1 FROM group_chats c WHERE c.id = p.id)
ORDER BY r.id IS NULL, p.name IS NULL, p.name, p.id, r.id;
