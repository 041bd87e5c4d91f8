-- The round of an election or by-election that seated the member; NULL if staff added it.
ALTER TABLE body_members ADD COLUMN election_id BIGINT REFERENCES ballots (id);

-- The body that an act concerns, from which its list on an earlier day is worked out. It is no foreign key, because the
-- log outlasts a deleted body.
ALTER TABLE activity ADD COLUMN body_id BIGINT;

-- Until now the log had only the name that the body then had.
UPDATE activity SET body_id = (
    SELECT max(b.id) FROM bodies b
    WHERE (b.name = activity.value OR EXISTS (
        SELECT 1 FROM changes c
        WHERE c.subject_type = 'body' AND c.subject_id = b.id AND c.field = 'body_name' AND c.old_value = activity.value
    )) AND NOT EXISTS (
        SELECT 1 FROM changes c
        WHERE c.subject_type = 'body' AND c.subject_id = b.id AND c.action = 'created' AND c.at > activity.at
    )
)
WHERE act LIKE 'body%';

-- A list that staff had not edited came from one election.
UPDATE body_members SET election_id = (SELECT b.election_id FROM bodies b WHERE b.id = body_members.body_id);

-- An edit made the body forget its election. That had replaced the whole list, so it seated whomever staff have not
-- added since.
UPDATE body_members SET election_id = (
    SELECT e.id FROM ballots e
    WHERE e.subject_kind = 'body' AND e.subject_id = body_members.body_id AND e.final_at IS NOT NULL
        AND EXISTS (SELECT 1 FROM decisions d WHERE d.ballot_id = e.id)
        AND NOT EXISTS (
            SELECT 1 FROM activity a
            WHERE a.organisation_id = body_members.organisation_id AND a.body_id = body_members.body_id
                AND a.act = 'body_joined' AND a.at >= e.final_at
        )
    ORDER BY e.closed_at DESC, e.id DESC LIMIT 1
)
WHERE election_id IS NULL;

ALTER TABLE bodies DROP COLUMN election_id;

-- A ballot's form that was begun while there was no body to elect hid that question for good.
UPDATE drafts SET
    answers = replace(answers, 'ballot_correction ballot_elected_body', 'ballot_correction'),
    initial_answers = replace(initial_answers, 'ballot_correction ballot_elected_body', 'ballot_correction')
WHERE form IN ('ballot', 'absentee_vote', 'absentee_question', 'proposal');
