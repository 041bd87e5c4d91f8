-- name: insert_decision$
-- Insert a decision under the next number of its year, and return its id.
INSERT INTO decisions (year, number, ballot_id, decided_on, winners)
VALUES (:year, 1 + COALESCE((SELECT MAX(d.number) FROM decisions d WHERE d.year = :year), 0), :ballot_id, :decided_on, :winners)
RETURNING id;

-- name: update_decision_repeal!
-- Record which decision repealed this one. NULL takes a mistaken repeal back.
UPDATE decisions SET repealed_by_id = :repealed_by_id WHERE id = :id;

-- name: find_decision^
-- Find one entry of the register of decisions.
SELECT * FROM worded_decisions WHERE id = :id;

-- name: find_decision_of_ballot^
-- Find a ballot's decision; no row unless the ballot is final and adopted something.
SELECT * FROM worded_decisions WHERE ballot_id = :ballot_id;

-- name: list_decisions
-- List all decisions, the latest first.
-- Full scan: the register is shown and searched whole.
SELECT * FROM worded_decisions ORDER BY decided_on DESC, id DESC;

-- name: list_dissents_of_meeting
-- List the dissents to a meeting's ballots, oldest first.
SELECT d.*, r.name AS organisation FROM ballots b
JOIN dissents d ON d.ballot_id = b.id
JOIN ballot_rolls r ON r.ballot_id = d.ballot_id AND r.organisation_id = d.organisation_id
WHERE b.meeting_id = :meeting_id ORDER BY d.at, d.ballot_id, d.organisation_id;

-- name: list_all_dissents
-- List all dissents, oldest first.
-- Full scan: the dossier has all minutes.
SELECT d.*, r.name AS organisation FROM dissents d
JOIN ballot_rolls r ON r.ballot_id = d.ballot_id AND r.organisation_id = d.organisation_id
ORDER BY d.at, d.ballot_id, d.organisation_id;

-- name: upsert_dissent!
-- Save a dissent in place of the organisation's earlier one to the same ballot.
INSERT INTO dissents (ballot_id, organisation_id, text, author_id, is_entered, at)
VALUES (:ballot_id, :organisation_id, :text, :author_id, :is_entered, :at)
ON CONFLICT (ballot_id, organisation_id) DO UPDATE
SET text = excluded.text, author_id = excluded.author_id, is_entered = excluded.is_entered, at = excluded.at;

-- name: delete_dissent!
-- Delete a dissent. Minutes that printed it keep their copy.
DELETE FROM dissents WHERE ballot_id = :ballot_id AND organisation_id = :organisation_id;
