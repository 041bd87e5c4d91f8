-- name: insert_ballot$
-- Insert a prepared ballot and return its id.
INSERT INTO ballots (
    meeting_id, agenda_item_id, question, kind, options, seats, max_marks, procedure, quorum, threshold, base, legal_force,
    is_procedural, left_out_ids, left_out_reason, previous_id, subject_kind, subject_id, milestone_id, resolution,
    elects_people, typed_moment
)
VALUES (
    :meeting_id, :agenda_item_id, :question, :kind, :options, :seats, :max_marks, :procedure, :quorum, :threshold, :base, :legal_force,
    :is_procedural, :left_out_ids, :left_out_reason, :previous_id, :subject_kind, :subject_id, :milestone_id, :resolution,
    :elects_people, :typed_moment
)
RETURNING id;

-- name: save_ballot_count!
-- Note a count that differs from the last, which becomes the earlier one.
UPDATE ballots SET earlier_count = last_count, last_count = :summary WHERE id = :id AND last_count <> :summary;

-- name: find_earlier_ballot_count$
-- Find the count that a recount has replaced.
SELECT earlier_count FROM ballots WHERE id = :id;

-- name: save_ballot_summary!
-- Store what the screens show of a count.
UPDATE ballots SET summary = :summary WHERE id = :id;

-- name: find_ballot_summary$
-- Find what the screens show of a count.
SELECT summary FROM ballots WHERE id = :id;

-- name: save_ballot_mismatches!
-- Note what a check has found, unless the last one found the same. :mismatches is empty if it passed.
UPDATE ballots SET mismatches = NULLIF(:mismatches, '') WHERE id = :id AND COALESCE(mismatches, '') <> :mismatches;

-- name: is_ballot_check_outdated$
-- Return whether the last check found other :mismatches, or a sound result still lacks its summary.
SELECT COALESCE(mismatches, '') <> :mismatches OR (mismatches IS NULL AND verdict IS NOT NULL AND summary IS NULL)
FROM ballots WHERE id = :id;

-- name: list_altered_ballots
-- List the ballots that failed their last check and are not cancelled.
-- Full scan: of an index that has only those that failed.
SELECT id, mismatches FROM ballots WHERE mismatches IS NOT NULL AND cancel_reason IS NULL ORDER BY id;

-- name: list_ballot_ids_to_verify
-- List the ballots that failed their last check, await a signature, or were counted without a summary.
-- Full scan: once an hour.
SELECT id FROM ballots
WHERE mismatches IS NOT NULL OR (verdict IS NOT NULL AND (summary IS NULL OR (final_at IS NULL AND cancel_reason IS NULL)))
ORDER BY id;

-- name: update_ballot!
-- Overwrite every column of a ballot that can change, unless the ballot is final.
UPDATE ballots SET agenda_item_id = :agenda_item_id, question = :question, correction = :correction, kind = :kind,
    options = :options, seats = :seats, max_marks = :max_marks, procedure = :procedure, quorum = :quorum,
    threshold = :threshold, base = :base, legal_force = :legal_force, is_procedural = :is_procedural,
    left_out_ids = :left_out_ids, left_out_reason = :left_out_reason, subject_kind = :subject_kind, subject_id = :subject_id,
    opened_at = :opened_at, is_pressed = :is_pressed, paper_count = :paper_count, closed_at = :closed_at, verdict = :verdict,
    wording_version = :wording_version, final_at = :final_at, file_sha256 = :file_sha256, cancel_reason = :cancel_reason,
    milestone_id = :milestone_id, resolution = :resolution, subject_resolution = :subject_resolution,
    decided_line_count = :decided_line_count, elects_people = :elects_people, typed_moment = :typed_moment
WHERE id = :id AND final_at IS NULL;

-- name: update_ballot_correction!
-- Set a ballot's editorial correction, which is the only thing that can change once it is final.
UPDATE ballots SET correction = :correction WHERE id = :id;

-- name: delete_ballot!
-- Delete a ballot. Its roll must be deleted first.
DELETE FROM ballots WHERE id = :id;

-- name: find_ballot^
-- Find a ballot in any state.
SELECT * FROM ballots WHERE id = :id;

-- name: find_next_round^
-- Find the round that follows a ballot, unless that round was cancelled.
SELECT * FROM ballots WHERE previous_id = :id AND cancel_reason IS NULL;

-- name: list_ballots_of_meeting
-- List a meeting's ballots by agenda item: the counted ones in the order of counting, then the open ones, then the
-- prepared ones. Of those that were counted together, an amendment comes first.
SELECT b.* FROM ballots b JOIN agenda_items i ON i.id = b.agenda_item_id
WHERE b.meeting_id = :meeting_id
ORDER BY i.number, b.closed_at IS NULL, b.closed_at, (b.closed_at IS NULL OR b.is_procedural = 0),
    b.opened_at IS NULL, b.opened_at, b.id;

-- name: list_ballots_on_subject
-- List the ballots on a subject, such as a body or a version of a document, oldest first.
SELECT * FROM ballots WHERE subject_kind = :kind AND subject_id = :id ORDER BY id;

-- name: list_unfinished_ballots
-- List the ballots that are open or await a signature, oldest first.
SELECT * FROM ballots WHERE opened_at IS NOT NULL AND final_at IS NULL AND cancel_reason IS NULL ORDER BY opened_at, id;

-- name: find_last_final_time$
-- Find when a result last became final or minutes were last signed; NULL if never.
SELECT MAX(final.at) FROM (
    SELECT MAX(final_at) AS at FROM ballots WHERE final_at IS NOT NULL
    UNION ALL
    SELECT MAX(signed_at) AS at FROM minutes WHERE signed_at IS NOT NULL
) final;

-- name: list_prepared_ballots
-- List the ballots that are neither opened nor cancelled, oldest first.
-- Full scan: it is asked only when a body's rules change.
SELECT * FROM ballots WHERE opened_at IS NULL AND cancel_reason IS NULL ORDER BY id;

-- name: list_opened_ballot_ids
-- List the ids of all ballots that have ever been opened.
-- Full scan: the integrity check reads every ballot.
SELECT id FROM ballots WHERE opened_at IS NOT NULL ORDER BY id;

-- name: insert_ballot_roll!
-- Insert a ballot's roll. :rows is a JSON array of objects with every column.
INSERT INTO ballot_rolls (ballot_id, organisation_id, name, is_left_out, is_present, representative_ids, place)
SELECT :ballot_id, CAST(value ->> 'organisation_id' AS BIGINT), value ->> 'name', CAST(value ->> 'is_left_out' AS BIGINT),
    CAST(value ->> 'is_present' AS BIGINT), value ->> 'representative_ids', CAST(value ->> 'place' AS BIGINT)
FROM json_each(:rows);

-- name: list_ballot_roll
-- List a ballot's roll by name.
SELECT * FROM ballot_rolls WHERE ballot_id = :ballot_id ORDER BY name, organisation_id;

-- name: list_part_of_ballot_roll
-- List a ballot's roll entries for the organisations in the JSON array :ids, by name.
SELECT * FROM ballot_rolls
WHERE ballot_id = :ballot_id AND organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
ORDER BY name, organisation_id;

-- name: list_page_of_voter_ids
-- List some of the organisations that have a vote in a ballot, by name.
SELECT organisation_id FROM ballot_rolls WHERE ballot_id = :ballot_id AND is_left_out = 0
ORDER BY place, name, organisation_id LIMIT :count OFFSET :start;

-- name: list_absent_voters
-- List the ballots of a meeting in which an organisation in the JSON array :ids had a vote, and was not in the hall.
SELECT r.ballot_id, r.organisation_id FROM ballots b JOIN ballot_rolls r ON r.ballot_id = b.id
WHERE b.meeting_id = :meeting_id AND r.is_left_out = 0 AND r.is_present = 0
    AND r.organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: list_left_out_of_ballot
-- List the members that have no vote in a ballot, by name.
SELECT name FROM ballot_rolls WHERE ballot_id = :ballot_id AND is_left_out = 1 ORDER BY name, organisation_id;

-- name: list_roll_difference
-- List a ballot's roll entries that another ballot lacks, or has with other representatives, by name.
SELECT r.* FROM ballot_rolls r LEFT JOIN ballot_rolls o ON o.ballot_id = :other_id AND o.organisation_id = r.organisation_id
WHERE r.ballot_id = :ballot_id AND COALESCE(o.representative_ids, '') <> r.representative_ids
ORDER BY r.name, r.organisation_id;

-- name: list_roll_with_organisers
-- List a ballot's roll entries of the organisations for which a present or former organiser was ever listed, by name.
-- Full scan: a cluster has had few organisers.
SELECT * FROM ballot_rolls WHERE ballot_id = :ballot_id AND organisation_id IN (
    SELECT l.organisation_id FROM organisers g CROSS JOIN people p CROSS JOIN listings l
    WHERE (p.id = g.person_id OR p.merged_into_id = g.person_id) AND l.person_id = p.id
)
ORDER BY name, organisation_id;

-- name: count_roll^
-- Count the organisations that have a vote in a ballot, those in the hall, and their votes by how they were cast.
SELECT count(*) AS eligible,
    count(CASE WHEN r.is_present = 1 THEN 1 END) AS present,
    count(v.source) AS voted,
    count(CASE WHEN v.source NOT IN ('entered', 'hand') THEN 1 END) AS pressed,
    count(CASE WHEN v.source = 'own' THEN 1 END) AS own
FROM ballot_rolls r LEFT JOIN votes v ON v.ballot_id = r.ballot_id AND v.organisation_id = r.organisation_id
WHERE r.ballot_id = :ballot_id AND r.is_left_out = 0;

-- name: count_roll_entries$
-- Count the organisations on a ballot's roll, including those that were left out.
SELECT count(*) FROM ballot_rolls WHERE ballot_id = :ballot_id;

-- name: count_turnout^
-- Count how many organisations have voted, and how many have a vote.
SELECT (SELECT count(*) FROM votes WHERE ballot_id = :ballot_id) AS voted,
    (SELECT count(*) FROM ballot_rolls WHERE ballot_id = :ballot_id AND is_left_out = 0) AS eligible;

-- name: list_turnouts
-- For each ballot in the JSON array :ids, count who has a vote, and who of them voted or was in the hall.
SELECT r.ballot_id, count(*) AS eligible, count(CASE WHEN r.is_present = 1 OR v.ballot_id IS NOT NULL THEN 1 END) AS took_part
FROM ballot_rolls r LEFT JOIN votes v ON v.ballot_id = r.ballot_id AND v.organisation_id = r.organisation_id
WHERE r.ballot_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND r.is_left_out = 0
GROUP BY r.ballot_id;

-- name: list_vote_totals
-- Count the votes for each choice of the ballots in the JSON array :ids. Secret choices are not in this table.
SELECT ballot_id, choice, count(*) AS total FROM votes
WHERE ballot_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) GROUP BY ballot_id, choice;

-- name: list_secret_votes_among
-- List the choices of the secret ballots in the JSON array :ids.
SELECT ballot_id, choices FROM secret_votes WHERE ballot_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: update_roll_presence!
-- Mark the organisations in the JSON array :ids as present or absent on a ballot's roll.
UPDATE ballot_rolls SET is_present = :is_present
WHERE ballot_id = :ballot_id AND organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: delete_ballot_roll!
-- Delete a ballot's roll. This fails if the ballot has votes or dissents.
DELETE FROM ballot_rolls WHERE ballot_id = :ballot_id;

-- name: upsert_votes!
-- Save votes, each in place of its organisation's earlier one. :rows is a JSON array of objects with the remaining
-- columns.
INSERT INTO votes (ballot_id, organisation_id, choice, source, person_id, at, tracking_code, salt)
SELECT :ballot_id, CAST(value ->> 'organisation_id' AS BIGINT), value ->> 'choice', value ->> 'source',
    CAST(value ->> 'person_id' AS BIGINT), CAST(value ->> 'at' AS BIGINT), value ->> 'tracking_code', value ->> 'salt'
FROM json_each(:rows) WHERE TRUE
ON CONFLICT (ballot_id, organisation_id) DO UPDATE SET choice = excluded.choice, source = excluded.source,
    person_id = excluded.person_id, at = excluded.at, tracking_code = excluded.tracking_code, salt = excluded.salt;

-- name: delete_votes!
-- Delete the votes that the organisations in the JSON array :ids have in a ballot.
DELETE FROM votes
WHERE ballot_id = :ballot_id AND organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids));

-- name: list_votes
-- List the votes that are in force in a ballot.
SELECT * FROM votes WHERE ballot_id = :ballot_id ORDER BY organisation_id;

-- name: list_part_of_votes
-- List a ballot's votes of the organisations in the JSON array :ids, and those that the people in :person_ids cast in it.
SELECT * FROM votes WHERE ballot_id = :ballot_id AND organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
UNION ALL
SELECT * FROM votes WHERE person_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:person_ids)) AND ballot_id = :ballot_id;

-- name: list_voter_names
-- List who pressed or entered the votes of the organisations in the JSON array :ids.
SELECT v.organisation_id, p.name FROM votes v JOIN people p ON p.id = v.person_id
WHERE v.ballot_id = :ballot_id AND v.organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
ORDER BY v.organisation_id;

-- name: find_ballot_id_by_code$
-- Find the ballot of the open vote with this tracking code. The codes of secret votes are not in this table.
SELECT ballot_id FROM votes WHERE tracking_code = :code;

-- name: find_choice_by_code$
-- Find the choice of the open vote with this tracking code.
SELECT choice FROM votes WHERE tracking_code = :code;

-- name: list_awaited_ballot_ids
-- List a meeting's ballots in which an organisation has a vote and has not cast it.
SELECT b.id FROM ballots b JOIN ballot_rolls r ON r.ballot_id = b.id
WHERE b.meeting_id = :meeting_id AND r.organisation_id = :organisation_id AND r.is_left_out = 0
    AND NOT EXISTS (SELECT 1 FROM votes v WHERE v.ballot_id = b.id AND v.organisation_id = r.organisation_id)
ORDER BY b.id;

-- name: upsert_secret_votes!
-- Replace all votes of a secret ballot.
INSERT INTO secret_votes (ballot_id, choices) VALUES (:ballot_id, :choices)
ON CONFLICT (ballot_id) DO UPDATE SET choices = excluded.choices;

-- name: find_secret_votes$
-- Return the JSON with the choices of a secret ballot; no row until the first vote.
SELECT choices FROM secret_votes WHERE ballot_id = :ballot_id;

-- name: list_secret_votes
-- List the choices of every secret ballot.
-- Full scan: one row per secret ballot, a few a year.
SELECT ballot_id, choices FROM secret_votes ORDER BY ballot_id;

-- name: list_organisers_since
-- List who is an organiser or was one at any time since :at, with the person to whom that record was joined.
-- Full scan: a cluster has had few organisers.
SELECT p.id, p.merged_into_id FROM organisers g CROSS JOIN people p
WHERE p.id = g.person_id AND (g.ended_at IS NULL OR g.ended_at >= :at);

-- name: list_restricted_listings
-- List the representatives on the rolls of these ballots who have been organisers, or were listed for a voter after an opening.
-- Full scan: reads the subquery, which has a row for each representative on the rolls.
WITH representatives AS (
    SELECT r.ballot_id, l.id AS listing_id, l.person_id, CASE
        WHEN l.person_id IN (SELECT person_id FROM organisers) THEN 1
        WHEN l.person_id IN (SELECT CAST(value AS BIGINT) FROM json_each(r.representative_ids)) THEN 0
        ELSE 1
    END AS is_restricted
    FROM ballot_rolls r JOIN listings l ON l.organisation_id = r.organisation_id AND l.ended_at IS NULL
    WHERE r.ballot_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND r.is_left_out = 0 AND l.role <> 'contact'
)
SELECT ballot_id, listing_id FROM representatives
WHERE person_id IN (SELECT person_id FROM representatives WHERE is_restricted = 1);

-- name: list_searched_ballots
-- One that has become a decision is found as that. An absentee vote is for staff only until it is sent.
-- :guest_id is the person whose meetings alone are searched, or 0 for all meetings.
-- Full scan: a search reads everything.
SELECT b.id, COALESCE(b.opened_at, m.starts_at) AS at, b.question, b.correction, b.options,
    CASE m.is_remote WHEN 1 THEN m.title END AS title,
    CASE WHEN b.cancel_reason IS NOT NULL OR m.cancel_reason IS NOT NULL THEN 'cancelled' END AS void
FROM ballots b JOIN meetings m ON m.id = b.meeting_id
WHERE (:is_staff = 1 OR m.is_remote = 0 OR m.called_at IS NOT NULL)
    AND NOT EXISTS (SELECT 1 FROM decisions d WHERE d.ballot_id = b.id)
    AND (:guest_id = 0 OR m.id IN (SELECT meeting_id FROM meeting_guests WHERE person_id = :guest_id))
ORDER BY b.id DESC;
