-- name: insert_ballot$
-- Add an unpublished ballot. Returns no row for a second run-off of the same ballot.
INSERT INTO ballots (
    title, question, kind, options, quorum, threshold, whole, decision_class, may_change,
    opens_at, closes_at, run_off_of, repeats, meeting_id, agenda_item, minutes_open, prepared_by,
    seats, max_marks, procedure, may_close_early, subject_kind, subject_id
)
VALUES (
    :title, :question, :kind, :options, :quorum, :threshold, :whole, :decision_class, :may_change,
    :opens_at, :closes_at, :run_off_of, :repeats, :meeting_id, :agenda_item, :minutes_open, :prepared_by,
    :seats, :max_marks, :procedure, :may_close_early, :subject_kind, :subject_id
)
ON CONFLICT (run_off_of) DO NOTHING
RETURNING id;

-- name: get_ballot^
-- A ballot in any state except discarded.
SELECT * FROM ballot_records WHERE id = :id AND discarded_at IS NULL;

-- name: get_ballot_visibility^
-- What the policies check on every button press.
SELECT procedure, called_at FROM ballots WHERE id = :id AND discarded_at IS NULL;

-- name: list_ballots
-- Those in the JSON array :ids.
SELECT * FROM ballot_records WHERE id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) ORDER BY id;

-- name: list_subject_ballots
-- Newest first, including unpublished ones.
SELECT id FROM ballots WHERE subject_kind = :kind AND subject_id = :id AND discarded_at IS NULL ORDER BY id DESC;

-- name: find_run_off_ballot^
-- The second round of a ballot.
SELECT * FROM ballot_records WHERE run_off_of = :id AND discarded_at IS NULL;

-- name: find_repeat_ballot^
-- The ballot that repeats the given one.
SELECT * FROM ballot_records WHERE repeats = :id AND discarded_at IS NULL;

-- name: extend_ballot!
-- Move the deadline later, unless the ballot is closed or already extended.
UPDATE ballots SET first_closes_at = closes_at, closes_at = :closes_at
WHERE id = :id AND closed_at IS NULL AND first_closes_at IS NULL AND closes_at < :closes_at;

-- name: list_published_ballot_ids
-- Unclosed ballots by opening time, then closed ones, newest first.
-- Full scan: ids only, a few dozen a year.
SELECT id FROM ballots WHERE called_at IS NOT NULL AND (procedure <> 'poll' OR :with_polls = 1)
ORDER BY CASE WHEN closed_at IS NULL THEN 0 ELSE 1 END,
    CASE WHEN closed_at IS NULL THEN opens_at ELSE -opens_at END, id;

-- name: list_formal_ballots
-- Published or not, oldest first.
-- Full scan: the dossier looks at every ballot.
SELECT id FROM ballots WHERE discarded_at IS NULL AND procedure <> 'poll' ORDER BY id;

-- name: list_unpublished_ballots
-- Newest first.
-- Full scan: partial index of drafts.
SELECT * FROM ballot_records WHERE called_at IS NULL AND discarded_at IS NULL AND procedure <> 'poll' ORDER BY id DESC;

-- name: update_ballot_options!
-- Changes nothing if the ballot is published.
UPDATE ballots SET options = :options WHERE id = :id AND called_at IS NULL;

-- name: update_ballot_kind!
-- Changes nothing if the ballot is published.
UPDATE ballots SET kind = :kind, max_marks = :max_marks WHERE id = :id AND called_at IS NULL;

-- name: count_poll_choices
-- For each current answer, how many gave it, and how many of those would count towards a meeting's quorum.
SELECT v.choice, COUNT(*) AS total, COUNT(CASE WHEN o.status = 'votes' THEN 1 END) AS voters
FROM votes v JOIN organisations o ON o.id = v.organisation_id
WHERE v.ballot_id = :id AND v.superseded_at IS NULL GROUP BY v.choice ORDER BY v.choice;

-- name: list_poll_names
-- The first :limit, by name, of those whose current answer is in the JSON array :choices.
SELECT (SELECT COALESCE(r.name, o.short_name) FROM ballot_rolls r WHERE r.ballot_id = :id AND r.organisation_id = o.id) AS name
FROM organisations o WHERE (
    SELECT v.choice FROM votes v WHERE v.ballot_id = :id AND v.organisation_id = o.id AND v.superseded_at IS NULL
) IN (SELECT value FROM json_each(:choices))
ORDER BY o.folded_name, o.id LIMIT :limit;

-- name: list_poll_answers
-- Those of the organisations in the JSON array :ids that were asked, by name; choice is NULL without an answer.
SELECT r.organisation_id, COALESCE(r.name, o.short_name) AS name, v.choice
FROM ballot_rolls r
JOIN organisations o ON o.id = r.organisation_id
LEFT JOIN votes v ON v.ballot_id = r.ballot_id AND v.organisation_id = r.organisation_id AND v.superseded_at IS NULL
WHERE r.ballot_id = :id AND r.organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids))
ORDER BY o.folded_name, o.id;

-- name: update_ballot_early_closing!
-- Only before publication, because the notice states it.
UPDATE ballots SET may_close_early = :is_allowed WHERE id = :id AND called_at IS NULL AND meeting_id IS NULL;

-- name: discard_ballot!
-- Soft-delete an unpublished ballot.
-- run_off_of is unique, so it is released for an edited copy.
UPDATE ballots SET discarded_at = :at, run_off_of = NULL WHERE id = :id AND called_at IS NULL AND discarded_at IS NULL;

-- name: publish_ballot!
-- Changes nothing if the ballot is already published or discarded.
UPDATE ballots SET called_at = :called_at, opens_at = :opens_at, closes_at = COALESCE(:closes_at, closes_at),
    has_weaker_terms = :is_weaker
WHERE id = :id AND called_at IS NULL AND discarded_at IS NULL;

-- name: unpublish_ballot!
-- Only before the opening. A deadline derived from minutes_open is cleared.
UPDATE ballots SET called_at = NULL, closes_at = CASE WHEN minutes_open > 0 THEN NULL ELSE closes_at END
WHERE id = :id AND called_at IS NOT NULL AND roll_hash = '';

-- name: insert_ballot_withdrawal!
-- Record the number and roll hash of a ballot that is being withdrawn.
INSERT INTO ballots_taken_back (number, ballot_id, roll_hash, opened_at, at, by_ref)
SELECT number, id, roll_hash, opens_at, :at, :ref FROM ballots WHERE id = :id AND number = :number;

-- name: withdraw_ballot!
-- Reset an opened ballot to unpublished, unless it has a vote or is closed.
UPDATE ballots
SET called_at = NULL, opens_at = NULL, number = NULL, roll_hash = '', eligible = 0, first_closes_at = NULL,
    closes_at = CASE WHEN minutes_open > 0 THEN NULL ELSE closes_at END
WHERE id = :id AND number = :number AND closed_at IS NULL AND took_part = 0;

-- name: delete_ballot_roll!
-- A withdrawn ballot gets a new roll when it opens again.
DELETE FROM ballot_rolls WHERE ballot_id = :id;

-- name: list_ballot_roll_entries
-- The roll with current votes, by name; at a meeting, only those checked in. An attendee needs manual entry if
-- someone else checked them in and they sent no RSVP through the bot.
SELECT o.short_name, r.organisation_id, v.id, v.choice, v.ref, v.at, v.version, v.tracking_code, v.salt, v.ground AS manual_source,
    COALESCE(a.registered_by <> a.person_id, a.id IS NOT NULL) AND NOT EXISTS (
        SELECT 1 FROM meeting_replies p
        WHERE p.meeting_id = a.meeting_id AND p.organisation_id = a.organisation_id
          AND p.person_id = a.person_id AND p.source = ''
    ) AS needs_manual_entry
FROM ballots b
JOIN ballot_rolls r ON r.ballot_id = b.id
JOIN organisations o ON o.id = r.organisation_id AND (o.status <> 'former' OR :is_retroactive = 1)
LEFT JOIN attendance a
    ON a.meeting_id = b.meeting_id AND a.organisation_id = r.organisation_id AND a.withdrawn_at IS NULL
LEFT JOIN votes v ON v.ballot_id = b.id AND v.organisation_id = r.organisation_id AND v.superseded_at IS NULL
WHERE b.id = :ballot_id AND (b.meeting_id IS NULL OR a.id IS NOT NULL)
ORDER BY o.folded_name, o.id;

-- name: next_ballot_number$
-- Numbers of withdrawn ballots are not reused.
SELECT 1 + COALESCE(
    (
        SELECT number FROM ballots_taken_back
        WHERE number > COALESCE((SELECT MAX(number) FROM ballots), 0) ORDER BY number DESC LIMIT 1
    ),
    (SELECT MAX(number) FROM ballots),
    0
);

-- name: count_ballot_eligible$
-- The number of rows of list_ballot_eligible_ids.
SELECT COUNT(*) FROM organisations WHERE status = 'votes';

-- name: list_ballot_eligible_ids
-- The organisations that would be on the roll of a ballot opening now.
SELECT id FROM organisations WHERE status = 'votes' ORDER BY id;

-- name: list_meeting_ballot_eligible_ids
-- The voting organisations on a meeting's roll. If it is recorded afterwards, their present status does not matter.
SELECT o.id FROM meeting_roll l JOIN organisations o ON o.id = l.organisation_id
WHERE l.meeting_id = :meeting_id AND l.votes = 1 AND (o.status = 'votes' OR :is_retroactive = 1)
ORDER BY o.id;

-- name: list_meeting_ballots
-- In agenda order, including unpublished ballots.
SELECT id FROM ballots WHERE meeting_id = :meeting_id AND discarded_at IS NULL ORDER BY agenda_item, id;

-- name: upsert_detached_ballot!
-- Record the meeting and agenda item of a ballot that is being detached.
INSERT INTO ballots_given_back (ballot_id, meeting_id, agenda_item, minutes_open)
SELECT id, meeting_id, agenda_item, minutes_open FROM ballots
WHERE id = :id AND meeting_id IS NOT NULL AND called_at IS NULL AND discarded_at IS NULL
ON CONFLICT (ballot_id) DO UPDATE
SET meeting_id = excluded.meeting_id, agenda_item = excluded.agenda_item, minutes_open = excluded.minutes_open;

-- name: detach_ballot_from_meeting!
-- Applies only to an unpublished ballot. Without a hall, a paper ballot becomes an electronic secret one.
UPDATE ballots SET meeting_id = NULL, agenda_item = NULL, minutes_open = 0, procedure = REPLACE(procedure, 'paper', 'secret')
WHERE id = :id AND meeting_id IS NOT NULL AND called_at IS NULL AND discarded_at IS NULL;

-- name: count_checked_in_ballot_eligible$
-- The voting organisations currently checked in at a meeting.
SELECT COUNT(*) FROM meeting_roll l
JOIN organisations o ON o.id = l.organisation_id AND (o.status = 'votes' OR :is_retroactive = 1)
JOIN attendance a ON a.meeting_id = l.meeting_id AND a.organisation_id = l.organisation_id AND a.withdrawn_at IS NULL
WHERE l.meeting_id = :meeting_id AND l.votes = 1;

-- name: insert_ballot_roll!
-- Takes a JSON array of organisation ids.
INSERT INTO ballot_rolls (ballot_id, organisation_id)
SELECT :ballot_id, CAST(value AS BIGINT) FROM json_each(:organisations);

-- name: mark_ballot_opened!
-- Changes nothing if the ballot has already opened or is not published.
UPDATE ballots SET number = :number, roll_hash = :roll_hash, eligible = :eligible
WHERE id = :id AND roll_hash = '' AND called_at IS NOT NULL;

-- name: list_ballot_roll
-- The ids of the organisations entitled to vote.
SELECT organisation_id FROM ballot_rolls WHERE ballot_id = :ballot_id ORDER BY organisation_id;

-- name: is_on_ballot_roll$
-- Whether an organisation is entitled to vote.
SELECT EXISTS (SELECT 1 FROM ballot_rolls WHERE ballot_id = :ballot_id AND organisation_id = :organisation_id);

-- name: list_ballot_seats_without_vote
-- Those of the organisations in the JSON array :ids that are on the roll and have no current vote.
SELECT o.id AS organisation_id, o.short_name, o.status = 'votes' AS votes FROM ballot_rolls b JOIN organisations o ON o.id = b.organisation_id
WHERE b.ballot_id = :ballot_id AND b.organisation_id IN (SELECT CAST(value AS BIGINT) FROM json_each(:ids)) AND NOT EXISTS (
    SELECT 1 FROM votes v WHERE v.ballot_id = b.ballot_id AND v.organisation_id = o.id AND v.superseded_at IS NULL
)
ORDER BY b.organisation_id;

-- name: find_vote^
-- An organisation's current vote.
SELECT id, organisation_id, choice, ref, at, version, tracking_code, salt, ground AS manual_source FROM votes
WHERE ballot_id = :ballot_id AND organisation_id = :organisation_id AND superseded_at IS NULL;

-- name: supersede_vote!
-- Changes nothing if the given vote is no longer the current one.
UPDATE votes SET superseded_at = :at
WHERE ballot_id = :ballot_id AND organisation_id = :organisation_id AND id = :seen AND superseded_at IS NULL;

-- name: insert_vote^
-- Returns no row if the organisation has a current vote or the ballot is not open. 1000000 microseconds is
-- CLOSING_GRACE.
INSERT INTO votes (ballot_id, organisation_id, version, choice, ref, at, ground, tracking_code, salt)
SELECT
    b.id, :organisation_id,
    (
        SELECT COALESCE(MAX(v.version), 0) + 1 FROM votes v
        WHERE v.ballot_id = b.id AND v.organisation_id = :organisation_id
    ),
    :choice, :ref, :at, :ground, :tracking_code, :salt
FROM ballots b
WHERE b.id = :ballot_id AND b.roll_hash <> '' AND b.closed_at IS NULL
    AND (b.closes_at IS NULL OR :at < b.closes_at + 1000000)
ON CONFLICT DO NOTHING
RETURNING id, organisation_id, choice, ref, at, version, tracking_code, salt, ground AS manual_source;

-- name: increment_ballot_turnout!
-- Run after an organisation's first vote.
UPDATE ballots SET took_part = took_part + 1 WHERE id = :ballot_id;

-- name: count_ballot_present$
-- The organisations on the roll that are currently checked in at the ballot's meeting.
SELECT COUNT(*)
FROM ballots b
JOIN attendance a ON a.meeting_id = b.meeting_id AND a.withdrawn_at IS NULL
JOIN ballot_rolls r ON r.ballot_id = b.id AND r.organisation_id = a.organisation_id
WHERE b.id = :ballot_id;

-- name: list_votes
-- A ballot's current votes.
SELECT id, organisation_id, choice, ref, at, version, tracking_code, salt, ground AS manual_source FROM votes
WHERE ballot_id = :ballot_id AND superseded_at IS NULL
ORDER BY organisation_id;

-- name: list_roll_call_votes
-- The roll with votes and attendance at the closing.
-- A show-of-hands vote of an online attendee is reported as 'online'.
SELECT COALESCE(r.name, o.short_name) AS name, COALESCE(v.choice, '') AS choice,
    CASE WHEN v.ground = 'hand' AND a.mode = 'online' THEN 'online' ELSE COALESCE(v.ground, '') END AS manual_source,
    a.id IS NOT NULL AS was_there
FROM ballot_rolls r
JOIN ballots b ON b.id = r.ballot_id
JOIN organisations o ON o.id = r.organisation_id
LEFT JOIN votes v
    ON v.ballot_id = r.ballot_id AND v.organisation_id = r.organisation_id AND v.superseded_at IS NULL
LEFT JOIN attendance a ON a.id = (
    SELECT MAX(t.id) FROM attendance t
    WHERE t.meeting_id = b.meeting_id AND t.organisation_id = r.organisation_id
        AND t.at <= b.closed_at AND (t.withdrawn_at IS NULL OR t.withdrawn_at > b.closed_at)
)
WHERE r.ballot_id = :ballot_id AND b.verdict <> 'void'
ORDER BY r.organisation_id;

-- name: close_ballot!
-- Changes nothing if the ballot is already closed or never opened.
UPDATE ballots SET closed_at = :closed_at WHERE id = :id AND closed_at IS NULL AND roll_hash <> '';

-- name: freeze_ballot_roll_names!
-- Results show the names as at the closing.
UPDATE ballot_rolls SET name = (SELECT o.short_name FROM organisations o WHERE o.id = ballot_rolls.organisation_id)
WHERE ballot_id = :id AND EXISTS (SELECT 1 FROM ballots b WHERE b.id = :id AND b.closed_at IS NULL);

-- name: update_ballot_verdict!
-- Applies only to a closed formal ballot without a verdict.
UPDATE ballots SET verdict = :verdict, took_part = :took_part
WHERE id = :id AND closed_at IS NOT NULL AND verdict = '' AND procedure <> 'poll';

-- name: stop_ballot!
-- Close an opened ballot and remove any verdict that it was given. One that the journal gives a :number
-- is formal again if it was turned into a poll, under that number unless another ballot has taken it.
UPDATE ballots
SET stopped_at = :at, closed_at = COALESCE(closed_at, :at), verdict = '', final_at = NULL, file_sha256 = NULL,
    procedure = CASE WHEN procedure = 'poll' AND CAST(:number AS BIGINT) IS NOT NULL THEN 'open' ELSE procedure END,
    number = COALESCE(number, (SELECT MAX(number) + 1 FROM ballots WHERE :number IN (SELECT number FROM ballots)), :number)
WHERE id = :id AND roll_hash <> '';

-- name: void_ballot!
-- Applies only to a closed ballot that is not final.
UPDATE ballots SET verdict = 'void', void_reason = :reason, final_at = :at, stopped_at = NULL
WHERE id = :id AND closed_at IS NOT NULL AND final_at IS NULL;

-- name: delete_ballot_decision!
-- A ballot that is not final can only have a forged one.
DELETE FROM decisions WHERE ballot_id = :id;

-- name: list_stopped_ballots
-- Those that wait to be voided.
SELECT * FROM ballot_records WHERE stopped_at IS NOT NULL AND verdict = '' ORDER BY stopped_at, id;

-- name: list_all_votes
-- A ballot's votes, including superseded ones.
SELECT id, organisation_id, choice, ref, at, version, tracking_code, salt, ground AS manual_source FROM votes
WHERE ballot_id = :ballot_id ORDER BY organisation_id, version;

-- name: list_ballot_roll_names
-- The names are NULL until the closing.
SELECT organisation_id, name FROM ballot_rolls WHERE ballot_id = :ballot_id ORDER BY organisation_id;

-- name: find_ballot_id_by_number$
-- By the public number.
SELECT id FROM ballots WHERE number = :number;

-- name: mark_ballot_final!
-- Applies only to a counted ballot that is not final.
UPDATE ballots SET final_at = :at WHERE id = :id AND verdict <> '' AND final_at IS NULL;

-- name: list_ballot_voters
-- One row per representative and participant on the roll.
SELECT p.id AS person_id, p.language, o.id AS organisation_id, o.short_name, o.status = 'votes' AS votes,
    r.role = 'contact' AS is_contact
FROM ballot_rolls b
JOIN organisations o ON o.id = b.organisation_id
JOIN listings r ON r.organisation_id = o.id AND r.ended_at IS NULL
JOIN people p ON p.id = r.person_id
WHERE b.ballot_id = :ballot_id AND o.status <> 'former'
ORDER BY p.id, r.id;

-- name: list_ballot_non_voters
-- Representatives of organisations on the roll that have not voted; at a meeting, only those checked in.
SELECT p.id AS person_id, p.language, o.id AS organisation_id, o.short_name, o.status = 'votes' AS votes,
    r.role = 'contact' AS is_contact
FROM ballot_rolls b
JOIN organisations o ON o.id = b.organisation_id
JOIN listings r ON r.organisation_id = o.id AND r.ended_at IS NULL
JOIN people p ON p.id = r.person_id
WHERE b.ballot_id = :ballot_id AND o.status <> 'former'
    AND NOT EXISTS (SELECT 1 FROM votes v WHERE v.ballot_id = b.ballot_id AND v.organisation_id = o.id)
    AND NOT EXISTS (SELECT 1 FROM ballots m WHERE m.id = b.ballot_id AND m.meeting_id IS NOT NULL AND NOT EXISTS (
        SELECT 1 FROM attendance a WHERE a.meeting_id = m.meeting_id AND a.organisation_id = o.id AND a.withdrawn_at IS NULL
    ))
ORDER BY p.id, r.id;

-- name: list_ballot_non_voters_for_person
-- The rows of list_ballot_non_voters for one person.
SELECT p.id AS person_id, p.language, o.id AS organisation_id, o.short_name, o.status = 'votes' AS votes,
    r.role = 'contact' AS is_contact
FROM people p
JOIN listings r ON r.person_id = p.id AND r.ended_at IS NULL
JOIN organisations o ON o.id = r.organisation_id AND o.status <> 'former'
JOIN ballot_rolls b ON b.organisation_id = o.id AND b.ballot_id = :ballot_id
WHERE p.id = :person_id
    AND NOT EXISTS (SELECT 1 FROM votes v WHERE v.ballot_id = b.ballot_id AND v.organisation_id = o.id)
    AND NOT EXISTS (SELECT 1 FROM ballots m WHERE m.id = b.ballot_id AND m.meeting_id IS NOT NULL AND NOT EXISTS (
        SELECT 1 FROM attendance a WHERE a.meeting_id = m.meeting_id AND a.organisation_id = o.id AND a.withdrawn_at IS NULL
    ))
ORDER BY r.id;

-- name: list_ballot_result_recipients
-- Representatives of all participants, including observers.
-- Full scan: it reads every present listing.
SELECT DISTINCT p.id AS person_id, p.language
FROM organisations o
JOIN listings r ON r.organisation_id = o.id AND r.ended_at IS NULL
JOIN people p ON p.id = r.person_id
WHERE o.status <> 'former'
ORDER BY p.id;

-- name: list_pending_votes
-- Open ballots, once for each organisation that has no vote and that the person can vote for now.
SELECT b.*, o.short_name AS organisation
FROM listings r
JOIN organisations o ON o.id = r.organisation_id AND o.status <> 'former'
JOIN ballot_rolls br ON br.organisation_id = o.id
JOIN ballot_records b ON b.id = br.ballot_id AND b.procedure <> 'poll'
WHERE r.person_id = :person_id AND r.ended_at IS NULL
    AND r.role <> 'contact' AND b.procedure <> 'paper'
    AND b.closed_at IS NULL AND (b.closes_at IS NULL OR :now < b.closes_at + 1000000)
    AND NOT EXISTS (SELECT 1 FROM votes v WHERE v.ballot_id = b.id AND v.organisation_id = o.id)
    AND (b.meeting_id IS NULL OR EXISTS (
        SELECT 1 FROM attendance a
        WHERE a.meeting_id = b.meeting_id AND a.organisation_id = o.id AND a.withdrawn_at IS NULL
    ))
ORDER BY b.id, r.id LIMIT 20;

-- name: find_previous_ballot_id$
-- The formal ballot that opened last before this one. Polls have no number.
SELECT id FROM ballots WHERE number < (SELECT b.number FROM ballots b WHERE b.id = :id) ORDER BY number DESC LIMIT 1;

-- name: list_roll_changes
-- Organisations on only one of two rolls, and the representatives whom staff listed for the others between the openings:
-- directly, by promoting a contact, or by an invitation that was taken.
SELECT 'added' AS kind, COALESCE(r.name, o.short_name) AS organisation, NULL AS person
FROM ballot_rolls r JOIN organisations o ON o.id = r.organisation_id
WHERE r.ballot_id = :id
    AND NOT EXISTS (SELECT 1 FROM ballot_rolls x WHERE x.ballot_id = :previous_id AND x.organisation_id = o.id)
UNION ALL
SELECT 'removed', COALESCE(r.name, o.short_name), NULL
FROM ballot_rolls r JOIN organisations o ON o.id = r.organisation_id
WHERE r.ballot_id = :previous_id
    AND NOT EXISTS (SELECT 1 FROM ballot_rolls x WHERE x.ballot_id = :id AND x.organisation_id = o.id)
UNION ALL
SELECT 'listed', COALESCE(r.name, o.short_name), COALESCE(l.name, p.name)
FROM ballot_rolls r
JOIN ballots b ON b.id = r.ballot_id
JOIN ballot_rolls x ON x.ballot_id = :previous_id AND x.organisation_id = r.organisation_id
JOIN ballots previous ON previous.id = x.ballot_id
JOIN organisations o ON o.id = r.organisation_id
JOIN listings l ON l.organisation_id = o.id
JOIN people p ON p.id = l.person_id
WHERE r.ballot_id = :id AND (l.ended_at IS NULL OR l.ended_at > b.opens_at) AND EXISTS (
    SELECT 1 FROM activity a
    JOIN organisers g ON g.person_id = CASE a.act WHEN 'person_listed' THEN l.listed_by ELSE a.actor_id END
        AND g.since <= a.at AND (g.ended_at IS NULL OR g.ended_at >= a.at)
    WHERE a.organisation_id = o.id AND a.listing_id = l.id AND a.at > previous.opens_at AND a.at <= b.opens_at AND (
        (a.act = 'person_listed' AND a.value <> 'contact')
        OR (a.act = 'role_changed' AND a.value <> 'contact' AND 'contact' = (
            SELECT e.value FROM activity e
            WHERE e.organisation_id = o.id AND e.listing_id = l.id AND e.id < a.id AND e.act IN ('person_listed', 'role_changed')
            ORDER BY e.id DESC LIMIT 1
        ))
    )
)
ORDER BY 1, 2, 3;
