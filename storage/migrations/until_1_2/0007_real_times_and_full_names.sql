-- When a meeting in a hall really began and ended; NULL if that is not known. starts_at and ends_at are the plan.
ALTER TABLE meetings ADD COLUMN began_at BIGINT;
ALTER TABLE meetings ADD COLUMN ended_at BIGINT;
-- When it last took a note, went on to an item, or opened or counted a ballot.
ALTER TABLE meetings ADD COLUMN last_business_at BIGINT;

-- What is known of earlier meetings. One that was recorded after the event was entered with its real start.
UPDATE meetings SET began_at = starts_at WHERE is_remote = 0 AND called_at IS NULL;
-- Only a person closes a meeting before its announced end.
UPDATE meetings SET ended_at = closed_at WHERE is_remote = 0 AND called_at IS NOT NULL AND closed_at <= ends_at;
-- One that is running has begun no later than its first ballot.
UPDATE meetings SET began_at = (SELECT MIN(b.opened_at) FROM ballots b WHERE b.meeting_id = meetings.id)
WHERE is_remote = 0 AND called_at IS NOT NULL AND closed_at IS NULL;

-- The name that minutes print for somebody whose own is only a first name or a nickname.
ALTER TABLE people ADD COLUMN full_name TEXT;
