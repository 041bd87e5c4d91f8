-- name: insert_staff_entry$
-- Save a vote, check-in or removal that staff entered.
INSERT INTO staff_entries (organisation_id, kind, meeting_id, vote_id, author_id, at, was_notified)
VALUES (:organisation_id, :kind, :meeting_id, :vote_id, :author_id, :at, :was_notified)
RETURNING id;

-- name: get_staff_entry^
-- Returns no row for a vote that has been replaced.
SELECT * FROM current_staff_entries WHERE id = :id;

-- name: find_staff_entry_organisation$
-- Also for a vote that has been replaced.
SELECT organisation_id FROM staff_entries WHERE id = :id;

-- name: list_open_staff_entries
-- An organisation's unanswered entries, oldest first.
SELECT * FROM current_staff_entries WHERE organisation_id = :organisation_id AND state = 'open' ORDER BY id;

-- name: list_missed_staff_entries
-- Unanswered entries that reached nobody, while their meeting or ballot can still be affected.
SELECT e.* FROM current_staff_entries e
WHERE e.organisation_id = :id AND e.state = 'open' AND e.was_notified = 0
    AND (
        EXISTS (SELECT 1 FROM ballots b WHERE b.id = e.ballot_id AND b.final_at IS NULL)
        OR EXISTS (SELECT 1 FROM meetings m WHERE m.id = e.meeting_id AND m.status = 'registration')
        OR EXISTS (SELECT 1 FROM ballots b WHERE b.meeting_id = e.meeting_id AND b.verdict <> '' AND b.final_at IS NULL)
    )
ORDER BY e.id;

-- name: list_attendance_entries
-- A meeting's check-ins and removals, oldest first.
SELECT * FROM current_staff_entries WHERE meeting_id = :meeting_id AND kind <> 'vote' ORDER BY id;

-- name: list_vote_entries
-- A ballot's current votes that staff entered, and replaced ones that are still disputed.
SELECT * FROM current_staff_entries WHERE ballot_id = :ballot_id ORDER BY id;

-- name: list_staff_entries_for_person
-- Those that the person made or answered.
SELECT * FROM current_staff_entries WHERE author_id = :person_id OR answered_by = :person_id ORDER BY id;

-- name: get_stored_staff_entry^
-- Also a vote that has been replaced.
SELECT * FROM stored_staff_entries WHERE id = :id;

-- name: list_stored_staff_entries
-- A ballot's entered votes, replaced ones included, and a meeting's check-ins and removals.
SELECT * FROM stored_staff_entries WHERE ballot_id = :ballot_id
UNION ALL SELECT * FROM stored_staff_entries WHERE meeting_id = :meeting_id AND kind <> 'vote';

-- name: answer_staff_entry!
-- Confirm or dispute an entry.
UPDATE staff_entries SET state = :state, answered_by = :person_id WHERE id = :id;

-- name: was_staff_entry_received$
-- Whether its notice was delivered to somebody who is still listed, and so can dispute it.
SELECT EXISTS (
    SELECT 1 FROM outbox d JOIN staff_entries e ON e.id = :id
    JOIN listings r ON r.person_id = d.person_id AND r.organisation_id = e.organisation_id AND r.ended_at IS NULL
    WHERE d.kind = 'staff entry' AND d.key = CAST(:id AS TEXT) AND d.state = 'sent'
);

-- name: upsert_result_review!
-- Save the state of a provisional result.
INSERT INTO result_reviews (ballot_id, state, due_at, authors, not_notified, reviewer_id, reason, names)
VALUES (:ballot_id, :state, :due_at, :authors, :not_notified, :reviewer_id, :reason, :names)
ON CONFLICT (ballot_id) DO UPDATE SET state = excluded.state, due_at = excluded.due_at, authors = excluded.authors,
    not_notified = excluded.not_notified, reviewer_id = excluded.reviewer_id, reason = excluded.reason, names = excluded.names;

-- name: list_review_names
-- The current names of the people behind a result.
SELECT id, name FROM people WHERE id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND name IS NOT NULL ORDER BY id;

-- name: list_not_notified_names
-- The organisations that could not be told of their entries.
SELECT short_name FROM organisations WHERE id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) ORDER BY id;

-- name: find_result_review^
-- Returns no row if the result was never provisional.
SELECT * FROM result_reviews WHERE ballot_id = :ballot_id;

-- name: find_stored_result_review^
-- Without the reason, which erasure may redact.
SELECT state, due_at, authors, not_notified, reviewer_id, names FROM result_reviews WHERE ballot_id = :ballot_id;

-- name: list_provisional_ballot_ids
-- In order of closing.
SELECT b.id FROM result_reviews r JOIN ballots b ON b.id = r.ballot_id
WHERE r.state IN ('waiting', 'blocked') AND b.final_at IS NULL AND b.verdict <> '' ORDER BY b.closed_at, b.id;

-- name: find_paper_count_author$
-- The id of the person who entered a ballot's paper totals.
SELECT p.id FROM paper_counts c JOIN people p ON p.ref = c.ref WHERE c.ballot_id = :ballot_id;
