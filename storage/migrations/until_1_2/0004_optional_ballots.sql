-- A decision or a dissent need no longer belong to a ballot: a resolution can be typed without one.
-- SQLite cannot drop NOT NULL, so both tables are built again. PostgreSQL has a file of its own.

-- begin SQLite only

CREATE TABLE old_decisions AS SELECT * FROM decisions;
DROP TABLE decisions;
CREATE TABLE decisions (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    year BIGINT NOT NULL,
    number BIGINT NOT NULL,
    ballot_id BIGINT UNIQUE REFERENCES ballots (id),
    decided_on TEXT NOT NULL,
    winners TEXT NOT NULL,
    repealed_by_id BIGINT REFERENCES decisions (id),
    UNIQUE (year, number)
);
INSERT INTO decisions SELECT * FROM old_decisions;
DROP TABLE old_decisions;

CREATE TABLE old_dissents AS SELECT * FROM dissents;
DROP TABLE dissents;
CREATE TABLE dissents (
    ballot_id BIGINT,
    organisation_id BIGINT NOT NULL,
    text TEXT NOT NULL CHECK (text <> ''),
    author_id BIGINT NOT NULL REFERENCES people (id),
    is_entered BIGINT NOT NULL CHECK (is_entered IN (0, 1)),
    at BIGINT NOT NULL,
    UNIQUE (ballot_id, organisation_id),
    FOREIGN KEY (ballot_id, organisation_id) REFERENCES ballot_rolls (ballot_id, organisation_id)
);
CREATE INDEX dissents_by_author ON dissents (author_id);
INSERT INTO dissents SELECT * FROM old_dissents;
DROP TABLE old_dissents;
-- end SQLite only
