-- name: upsert_secret_votes!
-- Replace all votes of a secret ballot.
INSERT INTO secret_votes (ballot_id, choices) VALUES (:ballot_id, :choices)
ON CONFLICT (ballot_id) DO UPDATE SET choices = excluded.choices;

-- name: find_secret_votes^
-- No row until the first vote.
SELECT choices FROM secret_votes WHERE ballot_id = :ballot_id;

-- name: list_secret_votes
-- Of every ballot.
-- Full scan: one row per secret ballot, a few a year.
SELECT choices FROM secret_votes;

-- name: list_unable_to_vote
-- Organisations without a representative who has a working channel among :channels.
-- Full scan: it reads every participant.
SELECT o.id, o.short_name FROM organisations o
WHERE o.status <> 'former' AND NOT EXISTS (
    SELECT 1 FROM listings r
    JOIN reachable_identities i ON i.person_id = r.person_id AND i.channel IN (SELECT value FROM json_each(:channels))
    WHERE r.organisation_id = o.id AND r.ended_at IS NULL AND r.role <> 'contact'
)
ORDER BY o.folded_name, o.id;

-- name: insert_paper_count!
-- Fails if the ballot has a count.
INSERT INTO paper_counts (ballot_id, issued, invalid, totals, ref, at)
VALUES (:ballot_id, :issued, :invalid, :totals, :ref, :at);

-- name: find_paper_count^
-- No row until the teller has entered the totals.
SELECT * FROM paper_counts WHERE ballot_id = :ballot_id;
