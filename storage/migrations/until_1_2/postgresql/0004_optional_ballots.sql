-- A decision or a dissent need no longer belong to a ballot: a resolution can be typed without one.
ALTER TABLE decisions ALTER COLUMN ballot_id DROP NOT NULL;

ALTER TABLE dissents DROP CONSTRAINT dissents_pkey;
ALTER TABLE dissents ALTER COLUMN ballot_id DROP NOT NULL;
ALTER TABLE dissents ADD UNIQUE (ballot_id, organisation_id);
