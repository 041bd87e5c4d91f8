-- The comments under a remote ballot.
--   organisation_names: those for which the author acted, as they were called then; NULL for staff who acted for none.
--   text: NULL once staff have removed the comment.
CREATE TABLE ballot_comments (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    ballot_id BIGINT NOT NULL REFERENCES ballots (id),
    author_id BIGINT NOT NULL REFERENCES people (id),
    organisation_names TEXT,
    text TEXT,
    written_at BIGINT NOT NULL,
    edited_at BIGINT
);
CREATE INDEX ballot_comments_by_ballot ON ballot_comments (ballot_id, id);
CREATE INDEX ballot_comments_by_author ON ballot_comments (author_id);
