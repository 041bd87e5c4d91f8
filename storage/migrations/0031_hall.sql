-- =============================================================================
-- Who was in the hall
-- =============================================================================

--   seats.check_in_group: the same number for the organisations that one press has checked in.
--   seats.business_since_mark: how many steps of business there have been since it came or left.
ALTER TABLE seats ADD COLUMN check_in_group INTEGER NOT NULL DEFAULT 0;
ALTER TABLE seats ADD COLUMN business_since_mark INTEGER NOT NULL DEFAULT 0;
