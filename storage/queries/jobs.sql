-- name: upsert_job!
-- Schedule a job, or reschedule the one with the same kind and key. If a person caused either, the job is not automatic.
INSERT INTO jobs (kind, key, due_at, not_before, state, is_automatic)
VALUES (:kind, :key, :due_at, :due_at, 'waiting', :is_automatic)
ON CONFLICT (kind, key) DO UPDATE
SET due_at = excluded.due_at, not_before = excluded.not_before, state = 'waiting', failed_attempts = 0, finished_at = NULL,
    is_automatic = CASE WHEN jobs.state = 'waiting' AND jobs.is_automatic = 0 THEN 0 ELSE excluded.is_automatic END;

-- name: find_earlier_job_time$
-- Return when a job is due, if it is waiting and will run by :at.
SELECT due_at FROM jobs WHERE kind = :kind AND key = :key AND state = 'waiting' AND not_before <= :at;

-- name: cancel_job!
-- Cancel a job. No row is affected unless it is waiting or was given up.
UPDATE jobs SET state = 'cancelled', finished_at = :at
WHERE kind = :kind AND key = :key AND state IN ('waiting', 'failed');

-- name: list_due_jobs
-- List the waiting jobs whose time has come, earliest first.
SELECT id, kind, key, due_at, failed_attempts, is_automatic FROM jobs
WHERE state = 'waiting' AND not_before <= :now
ORDER BY not_before, id LIMIT :limit;

-- name: find_next_job_time$
-- Return when the first waiting job may run, or NULL if none is waiting.
SELECT min(not_before) FROM jobs WHERE state = 'waiting';

-- name: count_failed_jobs^
-- Count the jobs that were given up, and return when the first of them was.
-- Full scan: of the index that has only the failed jobs.
SELECT count(*) AS total, min(finished_at) AS first_at FROM jobs WHERE state = 'failed';

-- name: list_failed_jobs
-- List the jobs that were given up, the latest first.
-- Full scan: of the index that has only the failed jobs.
SELECT id, kind, key, due_at, failed_attempts, is_automatic FROM jobs WHERE state = 'failed' ORDER BY finished_at DESC, id;

-- name: list_retried_jobs
-- List the waiting jobs that have failed before.
-- Full scan: of the index that has only the waiting jobs.
SELECT id, kind, key, due_at, failed_attempts, is_automatic FROM jobs
WHERE state = 'waiting' AND failed_attempts > 0 ORDER BY not_before, id;

-- name: resume_job!
-- Let a job that was given up wait again. This counts its last failure, which giving up did not.
UPDATE jobs SET state = 'waiting', not_before = :now, finished_at = NULL, failed_attempts = failed_attempts + 1
WHERE id = :id AND state = 'failed';

-- name: finish_job!
-- Set the final state; affects no row unless the job is waiting.
UPDATE jobs SET state = :state, finished_at = :at WHERE id = :id AND state = 'waiting';

-- name: postpone_job!
-- Count a failure and set the time of the retry.
UPDATE jobs SET not_before = :not_before, failed_attempts = failed_attempts + 1 WHERE id = :id AND state = 'waiting';

-- name: defer_job!
-- Let a job wait longer, without counting a failure.
UPDATE jobs SET not_before = :not_before WHERE id = :id AND state = 'waiting';

-- name: cancel_jobs_of_kind!
-- Cancel all waiting jobs of one kind.
UPDATE jobs SET state = 'cancelled', finished_at = :at WHERE kind = :kind AND state = 'waiting';

-- name: list_waiting_jobs_of_kind
-- List the waiting jobs of one kind, due or not, earliest first.
SELECT id, kind, key, due_at, failed_attempts, is_automatic FROM jobs WHERE kind = :kind AND state = 'waiting' ORDER BY not_before, id;
