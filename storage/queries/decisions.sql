-- name: insert_decision$
-- Insert a decision under the next number of its year, and return its id.
INSERT INTO decisions (year, number, ballot_id, decided_on, winners)
VALUES (:year, 1 + COALESCE((SELECT MAX(d.number) FROM decisions d WHERE d.year = :year), 0), :ballot_id, :decided_on, :winners)
RETURNING id;

-- name: insert_typed_decision$
-- Insert a resolution that was typed without a ballot, and return its id.
INSERT INTO decisions (year, number, agenda_item_id, decided_on, winners, clause, text)
VALUES (
    :year, 1 + COALESCE((SELECT MAX(d.number) FROM decisions d WHERE d.year = :year), 0), :agenda_item_id, :decided_on, '',
    :clause, :text
)
RETURNING id;

-- name: update_decision_citation!
-- Record where the latest edition of the minutes has a decision.
UPDATE decisions SET minutes_day = :minutes_day, clause = :clause WHERE id = :id;

-- name: update_cited_body!
-- Record what the latest edition of a meeting's minutes calls the body.
UPDATE meetings SET minutes_body = :name WHERE id = :id;

-- name: list_cited_bodies
-- List the name under which each meeting's body is cited.
-- Full scan: a few dozen meetings a year.
SELECT m.id, COALESCE(m.minutes_body, y.name) AS name FROM meetings m JOIN bodies y ON y.id = m.body_id ORDER BY m.id;

-- name: update_decision_correction!
-- Set the editorial correction that stands beside a decision's words.
UPDATE decisions SET correction = :correction WHERE id = :id;

-- name: update_decision_repeal!
-- Record which decision repealed this one. NULL takes a mistaken repeal back.
UPDATE decisions SET repealed_by_id = :repealed_by_id WHERE id = :id;

-- name: find_decision^
-- Find one entry of the register of decisions.
SELECT * FROM cited_decisions WHERE id = :id;

-- name: find_decision_of_ballot^
-- Find a ballot's decision; no row unless the ballot is final and adopted something.
SELECT * FROM cited_decisions WHERE ballot_id = :ballot_id;

-- name: list_typed_decisions
-- List the decisions that were typed at a meeting, oldest first.
SELECT c.* FROM agenda_items i JOIN decisions d ON d.agenda_item_id = i.id JOIN cited_decisions c ON c.id = d.id
WHERE i.meeting_id = :meeting_id ORDER BY d.id;

-- name: list_all_typed_decisions
-- List the decisions that were typed at any meeting.
SELECT * FROM cited_decisions WHERE ballot_id IS NULL;

-- name: list_register_entries
-- List what is needed to sort and filter all decisions.
-- Full scan: the register is sorted whole.
SELECT id, meeting_id, body_id, decided_on, clause, ballot_id FROM cited_decisions;

-- name: list_ballots_of_decisions
-- List the ballots of the decisions in the JSON array :ids.
SELECT b.* FROM decisions d JOIN ballots b ON b.id = d.ballot_id
WHERE d.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: list_decisions
-- List the decisions in the JSON array :ids.
SELECT * FROM cited_decisions WHERE id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: list_dissents_of_decisions
-- List the dissents from each of the decisions in the JSON array :ids, oldest first.
SELECT n.id AS decision_id, d.*, r.name AS organisation FROM decisions n
JOIN dissents d ON d.ballot_id = n.ballot_id
JOIN ballot_rolls r ON r.ballot_id = d.ballot_id AND r.organisation_id = d.organisation_id
WHERE n.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
UNION ALL
SELECT n.id, d.*, COALESCE(s.name, o.short_name) FROM decisions n
JOIN dissents d ON d.agenda_item_id = n.agenda_item_id
JOIN agenda_items i ON i.id = d.agenda_item_id
JOIN organisations o ON o.id = d.organisation_id
LEFT JOIN seats s ON s.meeting_id = i.meeting_id AND s.organisation_id = d.organisation_id
WHERE n.id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
ORDER BY at, organisation_id;

-- name: list_latest_decisions
-- List the decisions that were registered last and have not been repealed, the newest first.
SELECT * FROM cited_decisions WHERE repealed_by_id IS NULL ORDER BY id DESC LIMIT :limit;

-- name: list_dissents_of_meeting
-- List the dissents to a meeting's ballots and typed resolutions, oldest first.
-- The roll always has the row: LEFT JOIN only keeps SQLite from starting with the whole roll.
SELECT d.*, r.name AS organisation FROM ballots b
JOIN dissents d ON d.ballot_id = b.id
LEFT JOIN ballot_rolls r ON r.ballot_id = d.ballot_id AND r.organisation_id = d.organisation_id
WHERE b.meeting_id = :meeting_id
UNION ALL
SELECT d.*, COALESCE(s.name, o.short_name) FROM agenda_items i
JOIN dissents d ON d.agenda_item_id = i.id
JOIN organisations o ON o.id = d.organisation_id
LEFT JOIN seats s ON s.meeting_id = i.meeting_id AND s.organisation_id = d.organisation_id
WHERE i.meeting_id = :meeting_id
ORDER BY at, ballot_id, agenda_item_id, organisation_id;

-- name: insert_dissent!
-- Insert a dissent to a ballot or to the typed resolutions of an agenda item.
INSERT INTO dissents (ballot_id, agenda_item_id, organisation_id, text, author_id, is_entered, at)
VALUES (:ballot_id, :agenda_item_id, :organisation_id, :text, :author_id, :is_entered, :at);

-- name: delete_dissent!
-- Delete a dissent. Minutes that printed it keep their copy.
DELETE FROM dissents
WHERE (ballot_id = :ballot_id AND organisation_id = :organisation_id)
    OR (agenda_item_id = :agenda_item_id AND organisation_id = :organisation_id);
