-- Each query gives what one user may open, by the same rule as the policy of its type, and the latest first.
-- tests/plugins/search/scenarios/test_agrees_with_policies.py fails if a query and its policy differ.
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

-- name: list_searched_minutes
-- The latest edition of each. The id is that of the meeting.
-- Full scan: a search reads everything.
SELECT n.meeting_id AS id, CASE m.is_remote WHEN 1 THEN COALESCE(m.closed_at, m.ends_at) ELSE m.starts_at END AS at,
    n.number, n.body_id, m.minutes_body, n.plain_text,
    CASE WHEN m.cancel_reason IS NOT NULL THEN 'cancelled' END AS void
FROM minutes n JOIN meetings m ON m.id = n.meeting_id
WHERE NOT EXISTS (SELECT 1 FROM minutes later WHERE later.meeting_id = n.meeting_id AND later.edition > n.edition)
    AND (:guest_id = 0 OR m.id IN (SELECT meeting_id FROM meeting_guests WHERE person_id = :guest_id))
ORDER BY n.meeting_id DESC;

-- name: list_searched_contacts
-- For staff only. Everybody but group chats, erased people and records that were joined to another, with a row for each
-- present listing.
-- Full scan: a search reads everything.
SELECT p.id AS person_id, COALESCE(r.name, p.name) AS name, p.full_name, r.phone, r.unconfirmed_email, r.id AS listing_id,
    (SELECT i.address FROM identities i WHERE i.person_id = p.id AND i.channel = 'email') AS email,
    o.short_name AS organisation, CASE o.status WHEN 'former' THEN 1 ELSE 0 END AS has_left,
    EXISTS (SELECT 1 FROM organisers g WHERE g.person_id = p.id AND g.ended_at IS NULL) AS is_organiser
FROM people p
LEFT JOIN listings r ON r.person_id = p.id AND r.ended_at IS NULL
LEFT JOIN organisations o ON o.id = r.organisation_id
WHERE p.erased_at IS NULL AND p.merged_into_id IS NULL AND NOT EXISTS (SELECT 1 FROM group_chats c WHERE c.id = p.id)
ORDER BY r.id IS NULL, p.name IS NULL, p.name, p.id, r.id;
