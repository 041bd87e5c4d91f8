-- name: insert_poll$
-- Insert a poll and return its id.
INSERT INTO polls (body_id, question, is_on_dates, is_anonymous, options, last_key, allows_several, closes_at)
VALUES (:body_id, :question, CAST(:is_on_dates AS INTEGER), CAST(:is_anonymous AS INTEGER), :options, :last_key,
    CAST(:allows_several AS INTEGER), :closes_at) RETURNING id;

-- name: update_poll!
-- Overwrite every column of a poll but its kind, has_totals and called_meeting.
UPDATE polls SET body_id = :body_id, question = :question, options = :options, last_key = :last_key,
    is_anonymous = CAST(:is_anonymous AS INTEGER), allows_several = CAST(:allows_several AS INTEGER),
    closes_at = :closes_at, cancel_reason = :cancel_reason
WHERE id = :id;

-- name: settle_poll_totals!
-- Record whether an anonymous poll shows its totals. No row is affected if that is settled already.
UPDATE polls SET has_totals = CAST(:has_totals AS INTEGER) WHERE id = :id AND is_anonymous = 1 AND has_totals IS NULL;

-- name: save_poll_meeting!
-- Record the meeting that was called from a poll.
UPDATE polls SET called_meeting = :meeting_id WHERE id = :id;

-- name: list_meetings_after_poll
-- List the meeting that was called from a poll, and then the others of its body that were called since its close.
-- Cancelled ones are left out.
SELECT m.id, m.starts_at, CASE WHEN m.id = p.called_meeting THEN 1 ELSE 0 END AS is_from_poll
FROM polls p CROSS JOIN meetings m
WHERE p.id = :id AND m.is_remote = 0 AND m.cancel_reason IS NULL
    AND (m.id = p.called_meeting OR (m.body_id = p.body_id AND m.called_at >= p.closes_at))
ORDER BY is_from_poll DESC, m.id;

-- name: count_poll_respondents$
-- Count the different people who gave a poll's answers, without those who were organisers at any moment from its
-- sending to its close. Records that were joined are one person.
-- Full scan: a cluster has had few organisers.
SELECT count(DISTINCT COALESCE(p.merged_into_id, p.id))
FROM poll_answers a
JOIN responses s
    ON s.subject_type = 'poll' AND s.subject_id = a.poll_id AND s.organisation_id = a.organisation_id AND s.is_entered = 0
JOIN people p ON p.id = s.answered_by
WHERE a.poll_id = :id AND a.marks <> '' AND COALESCE(p.merged_into_id, p.id) NOT IN (
    SELECT COALESCE(holder.merged_into_id, holder.id) FROM organisers g CROSS JOIN people holder
    WHERE holder.id = g.person_id AND g.since <= :closes_at AND (g.ended_at IS NULL OR g.ended_at >= (
        SELECT COALESCE(min(c.at), 0) FROM changes c WHERE c.subject_type = 'poll' AND c.subject_id = :id
    ))
);

-- name: delete_poll!
-- Delete a poll. Its answers must be deleted first.
DELETE FROM polls WHERE id = :id;

-- name: find_poll^
-- Find one poll, without its answers.
SELECT * FROM polls WHERE id = :id;

-- name: list_polls
-- List all polls, the latest deadline first.
-- Full scan: the list shows every poll; a few dozen a year.
SELECT * FROM polls ORDER BY closes_at DESC, id DESC;

-- name: list_open_polls
-- List the polls that still take answers, the nearest deadline first.
-- Full scan: a few dozen polls a year.
SELECT * FROM polls WHERE closes_at > :now AND cancel_reason IS NULL ORDER BY closes_at, id;

-- name: list_open_poll_ids
-- List the polls that still take answers.
-- Full scan: a few dozen polls a year.
SELECT id FROM polls WHERE closes_at > :now AND cancel_reason IS NULL ORDER BY id;

-- name: list_poll_answers
-- List a poll's answers, given or not, by name. An organisation's present status does not matter: a closed poll keeps
-- those who have left or been merged since.
SELECT a.organisation_id, o.short_name AS name, a.marks, a.dropped, a.has_vote, s.answered_by AS given_by
FROM poll_answers a JOIN organisations o ON o.id = a.organisation_id
LEFT JOIN responses s
    ON s.subject_type = 'poll' AND s.subject_id = a.poll_id AND s.organisation_id = a.organisation_id AND s.is_entered = 0
WHERE a.poll_id = :poll_id
ORDER BY o.folded_name, o.id;

-- name: insert_poll_answers!
-- Insert answers to a poll. :rows is a JSON array of objects with an organisation's id, its marks, its dropped answer
-- and whether it has a vote.
INSERT INTO poll_answers (poll_id, organisation_id, marks, dropped, has_vote)
SELECT :poll_id, CAST(value ->> 'id' AS BIGINT), value ->> 'marks', value ->> 'dropped', CAST(value ->> 'has_vote' AS BIGINT)
FROM json_each(:rows);

-- name: update_poll_marks!
-- Overwrite one organisation's marks, and forget its dropped answer.
UPDATE poll_answers SET marks = :marks, dropped = NULL WHERE poll_id = :poll_id AND organisation_id = :organisation_id;

-- name: delete_poll_answers!
-- Delete all answers to a poll.
DELETE FROM poll_answers WHERE poll_id = :poll_id;

-- name: list_searched_polls
-- Every member reads all.
-- Full scan: a search reads everything.
SELECT id, closes_at AS at, question, options, CASE WHEN cancel_reason IS NOT NULL THEN 'withdrawn' END AS void
FROM polls ORDER BY id DESC;
