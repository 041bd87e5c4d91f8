-- Whether the bot started a message or a job by itself. Only such messages wait for a working morning.
ALTER TABLE outbox ADD COLUMN is_automatic BIGINT NOT NULL DEFAULT 0 CHECK (is_automatic IN (0, 1));
ALTER TABLE jobs ADD COLUMN is_automatic BIGINT NOT NULL DEFAULT 0 CHECK (is_automatic IN (0, 1));
CREATE INDEX outbox_automatic ON outbox (due_at) WHERE state = 'ready' AND is_automatic = 1;

UPDATE outbox SET is_automatic = 1 WHERE state = 'ready' AND kind IN (
    'absentee result', 'absentee vote extended', 'group result', 'meeting reminder', 'minutes reminder', 'poll closed',
    'power of attorney ends', 'reminder', 'weekly note'
);
-- What a person sent stops waiting for the morning.
UPDATE outbox SET due_at = created_at, not_before = created_at WHERE state = 'ready' AND is_automatic = 0 AND due_at > created_at;

UPDATE jobs SET is_automatic = 1 WHERE kind IN (
    'close meeting', 'close poll', 'notify of review deadline', 'queue weekly notes', 'remind of meeting',
    'remind of minutes', 'remind of request', 'warn of power of attorney', 'watch absentee vote'
);

-- One morning job told both of reached milestones and of open ones. The open ones get a job of their own.
INSERT INTO jobs (kind, key, due_at, not_before, state, is_automatic)
SELECT 'remind of milestones', '', due_at, not_before, 'waiting', 1 FROM jobs
WHERE kind = 'notify of action items' AND key = 'milestones' AND state IN ('waiting', 'failed');

-- So do new items, which the job for other items told too.
INSERT INTO jobs (kind, key, due_at, not_before, state)
SELECT kind, 'assigned', due_at, not_before, 'waiting' FROM jobs
WHERE kind = 'notify of action items' AND key = 'other items' AND state IN ('waiting', 'failed');
