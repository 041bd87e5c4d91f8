-- name: insert_ballot$
-- Returns the id.
INSERT INTO ballots (
    meeting_id, agenda_item_id, question, kind, options, seats, max_marks, procedure, quorum, threshold, base, legal_force,
    is_procedural, left_out_ids, left_out_reason, previous_id, subject_kind, subject_id, milestone_id
)
VALUES (
    :meeting_id, :agenda_item_id, :question, :kind, :options, :seats, :max_marks, :procedure, :quorum, :threshold, :base, :legal_force,
    :is_procedural, :left_out_ids, :left_out_reason, :previous_id, :subject_kind, :subject_id, :milestone_id
)
RETURNING id;

-- name: update_ballot!
-- Overwrite every column that can change, unless it is final.
UPDATE ballots SET agenda_item_id = :agenda_item_id, question = :question, correction = :correction, kind = :kind,
    options = :options, seats = :seats, max_marks = :max_marks, procedure = :procedure, quorum = :quorum,
    threshold = :threshold, base = :base, legal_force = :legal_force, is_procedural = :is_procedural,
    left_out_ids = :left_out_ids, left_out_reason = :left_out_reason, subject_kind = :subject_kind, subject_id = :subject_id,
    opened_at = :opened_at, is_pressed = :is_pressed, paper_count = :paper_count, closed_at = :closed_at, verdict = :verdict,
    wording_version = :wording_version, final_at = :final_at, file_sha256 = :file_sha256, cancel_reason = :cancel_reason,
    milestone_id = :milestone_id
WHERE id = :id AND final_at IS NULL;

-- name: update_ballot_correction!
-- The only thing that can change in a final ballot.
UPDATE ballots SET correction = :correction WHERE id = :id;

-- name: delete_ballot!
-- After its roll.
DELETE FROM ballots WHERE id = :id;

-- name: find_ballot^
-- In any state.
SELECT * FROM ballots WHERE id = :id;

-- name: find_next_round^
-- Unless it was cancelled.
SELECT * FROM ballots WHERE previous_id = :id AND cancel_reason IS NULL;

-- name: list_ballots_of_meeting
-- By agenda item: the counted ones in the order of counting, then the open ones, then the prepared ones.
-- Of those that were counted together, an amendment comes first.
SELECT b.* FROM ballots b JOIN agenda_items i ON i.id = b.agenda_item_id
WHERE b.meeting_id = :meeting_id
ORDER BY i.number, b.closed_at IS NULL, b.closed_at, (b.closed_at IS NULL OR b.is_procedural = 0),
    b.opened_at IS NULL, b.opened_at, b.id;

-- name: list_ballots_on_subject
-- Oldest first.
SELECT * FROM ballots WHERE subject_kind = :kind AND subject_id = :id ORDER BY id;

-- name: list_unfinished_ballots
-- Those that are open or await a signature, oldest first.
SELECT * FROM ballots WHERE opened_at IS NOT NULL AND final_at IS NULL AND cancel_reason IS NULL ORDER BY opened_at, id;

-- name: list_opened_ballot_ids
-- Full scan: the integrity check reads every ballot.
SELECT id FROM ballots WHERE opened_at IS NOT NULL ORDER BY id;

-- name: insert_ballot_roll!
-- :rows is a JSON array of objects with every column.
INSERT INTO ballot_rolls (ballot_id, organisation_id, name, is_left_out, is_present, representative_ids)
SELECT :ballot_id, CAST(value ->> 'organisation_id' AS BIGINT), value ->> 'name', CAST(value ->> 'is_left_out' AS BIGINT),
    CAST(value ->> 'is_present' AS BIGINT), value ->> 'representative_ids'
FROM json_each(:rows);

-- name: list_ballot_roll
-- By name.
SELECT * FROM ballot_rolls WHERE ballot_id = :ballot_id ORDER BY name, organisation_id;

-- name: list_part_of_ballot_roll
-- The organisations in the JSON array :ids, by name.
SELECT * FROM ballot_rolls
WHERE ballot_id = :ballot_id AND organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
ORDER BY name, organisation_id;

-- name: count_turnout^
-- How many organisations have voted, and how many have a vote.
SELECT (SELECT count(*) FROM votes WHERE ballot_id = :ballot_id) AS voted,
    (SELECT count(*) FROM ballot_rolls WHERE ballot_id = :ballot_id AND is_left_out = 0) AS eligible;

-- name: update_roll_presence!
-- :ids is a JSON array of organisations.
UPDATE ballot_rolls SET is_present = :is_present
WHERE ballot_id = :ballot_id AND organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: update_roll_names!
-- Take over names that were corrected while the ballot was open.
UPDATE ballot_rolls SET name = (SELECT o.short_name FROM organisations o WHERE o.id = ballot_rolls.organisation_id)
WHERE ballot_id = :ballot_id;

-- name: delete_ballot_roll!
-- Fails if it has votes or dissents.
DELETE FROM ballot_rolls WHERE ballot_id = :ballot_id;

-- name: upsert_votes!
-- :rows is a JSON array of objects with the remaining columns.
INSERT INTO votes (ballot_id, organisation_id, choice, source, person_id, at, tracking_code, salt)
SELECT :ballot_id, CAST(value ->> 'organisation_id' AS BIGINT), value ->> 'choice', value ->> 'source',
    CAST(value ->> 'person_id' AS BIGINT), CAST(value ->> 'at' AS BIGINT), value ->> 'tracking_code', value ->> 'salt'
FROM json_each(:rows) WHERE TRUE
ON CONFLICT (ballot_id, organisation_id) DO UPDATE SET choice = excluded.choice, source = excluded.source,
    person_id = excluded.person_id, at = excluded.at, tracking_code = excluded.tracking_code, salt = excluded.salt;

-- name: delete_votes!
-- :ids is a JSON array of organisations.
DELETE FROM votes
WHERE ballot_id = :ballot_id AND organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: list_votes
-- The votes in force.
SELECT * FROM votes WHERE ballot_id = :ballot_id ORDER BY organisation_id;

-- name: list_part_of_votes
-- Those of the organisations in the JSON array :ids, and those that a person cast.
SELECT * FROM votes WHERE ballot_id = :ballot_id AND organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
UNION ALL
SELECT * FROM votes WHERE person_id = :person_id AND ballot_id = :ballot_id;

-- name: list_voter_names
-- Who pressed or entered each vote.
SELECT v.organisation_id, p.name FROM votes v JOIN people p ON p.id = v.person_id
WHERE v.ballot_id = :ballot_id ORDER BY v.organisation_id;

-- name: find_ballot_id_by_code$
-- Only an open vote has its code here.
SELECT ballot_id FROM votes WHERE tracking_code = :code;

-- name: list_awaited_ballot_ids
-- A meeting's ballots in which an organisation has a vote and has not cast it.
SELECT b.id FROM ballots b JOIN ballot_rolls r ON r.ballot_id = b.id
WHERE b.meeting_id = :meeting_id AND r.organisation_id = :organisation_id AND r.is_left_out = 0
    AND NOT EXISTS (SELECT 1 FROM votes v WHERE v.ballot_id = b.id AND v.organisation_id = r.organisation_id)
ORDER BY b.id;

-- name: upsert_secret_votes!
-- Replace all votes of a secret ballot.
INSERT INTO secret_votes (ballot_id, choices) VALUES (:ballot_id, :choices)
ON CONFLICT (ballot_id) DO UPDATE SET choices = excluded.choices;

-- name: find_secret_votes$
-- No row until the first vote.
SELECT choices FROM secret_votes WHERE ballot_id = :ballot_id;

-- name: list_secret_votes
-- Of every ballot.
-- Full scan: one row per secret ballot, a few a year.
SELECT ballot_id, choices FROM secret_votes ORDER BY ballot_id;

-- name: has_been_organiser_since$
-- Now, or at any time after :at.
SELECT EXISTS (SELECT 1 FROM organisers WHERE person_id = :person_id AND (ended_at IS NULL OR ended_at >= :at));
