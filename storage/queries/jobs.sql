-- name: upsert_job!
-- Schedule a job, or reschedule the one with the same kind and key.
INSERT INTO due_work (kind, about, due_at, not_before, state)
VALUES (:kind, :about, :due_at, :due_at, 'waiting')
ON CONFLICT (kind, about) DO UPDATE
SET due_at = excluded.due_at, not_before = excluded.not_before, state = 'waiting', tries = 0, settled_at = NULL;

-- name: ensure_recurring_job!
-- Start or restart a recurring job; affects no row if it is waiting and due by :latest.
INSERT INTO due_work (kind, about, due_at, not_before, state) VALUES (:kind, '', :due_at, :due_at, 'waiting')
ON CONFLICT (kind, about) DO UPDATE
SET due_at = excluded.due_at, not_before = excluded.not_before, state = 'waiting', tries = 0, settled_at = NULL
WHERE due_work.state <> 'waiting' OR due_work.due_at > :latest;

-- name: cancel_job!
-- Affects no row unless the job is waiting.
UPDATE due_work SET state = 'dropped', settled_at = :at
WHERE kind = :kind AND about = :about AND state = 'waiting';

-- name: list_due_jobs
-- Waiting jobs whose time has come, earliest first.
SELECT id, kind, about, due_at, tries FROM due_work
WHERE state = 'waiting' AND not_before <= :now
ORDER BY not_before, id LIMIT :limit;

-- name: find_next_job_time$
-- NULL if no job is waiting.
SELECT min(not_before) FROM due_work WHERE state = 'waiting';

-- name: finish_job!
-- Set the final state; affects no row unless the job is waiting.
UPDATE due_work SET state = :state, settled_at = :at WHERE id = :id AND state = 'waiting';

-- name: postpone_job!
-- Count a failure and set the time of the retry.
UPDATE due_work SET not_before = :not_before, tries = tries + 1 WHERE id = :id AND state = 'waiting';
