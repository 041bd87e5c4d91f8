ALTER TABLE staff_entries RENAME COLUMN was_told TO was_notified;
ALTER TABLE result_reviews RENAME COLUMN untold TO not_notified;

-- Entries as the journal commits to them.
CREATE VIEW stored_staff_entries AS
SELECT e.*, v.ballot_id, p.ref AS answered_by_ref
FROM staff_entries e LEFT JOIN votes v ON v.id = e.vote_id LEFT JOIN people p ON p.id = e.answered_by;

-- Commit to the existing entries and reviews, before every other job.
DELETE FROM due_work WHERE kind = 'ballot commitment';
INSERT INTO due_work (kind, about, due_at, not_before, state)
SELECT 'ballot commitment', '', 0, 0, 'waiting'
WHERE EXISTS (SELECT 1 FROM journal WHERE ballot_id IS NOT NULL) OR EXISTS (SELECT 1 FROM staff_entries);
