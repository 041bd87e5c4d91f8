-- The Word file of an edition of minutes in one language. A row is written once and never changed.
CREATE TABLE minutes_files (
    meeting_id BIGINT NOT NULL,
    edition BIGINT NOT NULL,
    language TEXT NOT NULL,
    file TEXT NOT NULL REFERENCES files (reference),
    PRIMARY KEY (meeting_id, edition, language),
    FOREIGN KEY (meeting_id, edition) REFERENCES minutes (meeting_id, edition)
);
CREATE INDEX minutes_files_by_file ON minutes_files (file);

-- Version 1.0.0 printed the signature and later dissents in the file. The files of its editions print those that were
-- there at the upgrade, which are the ones up to this time. It is NULL in later editions.
ALTER TABLE minutes ADD COLUMN printed_until BIGINT;
UPDATE minutes SET printed_until = (
    SELECT MAX(events.at) FROM (
        SELECT COALESCE(signed_at, issued_at) AS at FROM minutes UNION ALL SELECT at FROM dissents
    ) AS events
);
