-- name: insert_body$
-- Insert a body and return its id; update_body stores the rest.
INSERT INTO bodies (name) VALUES (:name) RETURNING id;

-- name: update_body!
-- Overwrite every column of a body.
UPDATE bodies SET name = :name, quorum = :quorum, threshold = :threshold, base = :base, legal_force = :legal_force,
    has_chosen_force = :has_chosen_force, notice_days = :notice_days, min_ballot_days = :min_ballot_days, cancel_reason = :cancel_reason
WHERE id = :id;

-- name: delete_body!
-- Delete a body. Its members must be deleted first.
DELETE FROM bodies WHERE id = :id;

-- name: find_body
-- Find a body, even a dissolved one, with a row for each member.
SELECT b.*, o.id AS member_id, m.election_id FROM bodies b
LEFT JOIN body_members m ON m.body_id = b.id
LEFT JOIN organisations o ON o.id = m.organisation_id AND o.status <> 'former'
WHERE b.id = :id ORDER BY m.organisation_id;

-- name: list_bodies
-- List all bodies, even dissolved ones, with a row for each member. The general assembly comes first.
-- Full scan: a cluster has a few.
SELECT b.*, o.id AS member_id, m.election_id FROM bodies b
LEFT JOIN body_members m ON m.body_id = b.id
LEFT JOIN organisations o ON o.id = m.organisation_id AND o.status <> 'former'
ORDER BY b.id, m.organisation_id;

-- name: is_body_relied_on$
-- Return whether a meeting, an announcement, a poll or an election refers to a body.
-- Full scan: once for a card that staff open; each part stops at its first row.
SELECT EXISTS (
    SELECT 1 FROM meetings WHERE body_id = :id
    UNION ALL SELECT 1 FROM announcements WHERE body_id = :id
    UNION ALL SELECT 1 FROM polls WHERE body_id = :id
    UNION ALL SELECT 1 FROM ballots WHERE subject_kind IN ('body', 'by_election') AND subject_id = :id
);

-- name: list_body_members
-- List a body's present members by name.
-- Full scan: the general assembly's list is the register.
SELECT organisation_id, name, votes FROM current_body_members WHERE body_id = :body_id ORDER BY name, organisation_id;

-- name: count_body_members$
-- Count a body's present members, or with :only_voters those of them who vote.
-- Full scan: the general assembly's list is the register.
SELECT count(*) FROM current_body_members WHERE body_id = :body_id AND votes >= :only_voters;

-- name: list_body_members_among
-- List those of a body's members that are in the JSON array :ids, by name. This repeats the view current_body_members,
-- which SQLite would read whole before filtering.
SELECT o.id AS organisation_id, o.short_name AS name, CASE WHEN :body_id <> 1 OR o.status = 'votes' THEN 1 ELSE 0 END AS votes
FROM organisations o
WHERE o.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND o.status <> 'former'
    AND (:body_id = 1 OR EXISTS (SELECT 1 FROM body_members m WHERE m.body_id = :body_id AND m.organisation_id = o.id))
ORDER BY name, organisation_id;

-- name: delete_body_members!
-- Remove all members from a body.
DELETE FROM body_members WHERE body_id = :body_id;

-- name: insert_body_members!
-- Add members to a body. :rows is a JSON array of objects with organisation_id and election_id.
INSERT INTO body_members (body_id, organisation_id, election_id)
SELECT :body_id, CAST(value ->> 'organisation_id' AS BIGINT), CAST(value ->> 'election_id' AS BIGINT) FROM json_each(:rows);
