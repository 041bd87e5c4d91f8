-- During a broadcast, the backlog is measured every second and the delivery bar every three. With these columns in the
-- indexes, neither has to read thousands of messages with their bodies.

DROP INDEX outbox_unfinished;
CREATE INDEX outbox_unfinished ON outbox (person_id, id, state, priority, due_at) WHERE state IN ('ready', 'sending');

DROP INDEX outbox_by_subject;
CREATE INDEX outbox_by_subject ON outbox (subject_type, subject_id, kind, id, state, recalled_at, person_id)
    WHERE subject_type IS NOT NULL;
