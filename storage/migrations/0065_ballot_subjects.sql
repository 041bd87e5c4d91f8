-- What a ballot decides outside the ballots domain, such as the version of a document that it adopts.
ALTER TABLE ballots ADD COLUMN subject_kind TEXT;
ALTER TABLE ballots ADD COLUMN subject_id BIGINT;
CREATE INDEX ballots_by_subject ON ballots (subject_kind, subject_id) WHERE subject_kind IS NOT NULL;
