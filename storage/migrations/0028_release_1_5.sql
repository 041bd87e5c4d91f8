-- All changes of release 1.5, by subject. See docs/contributing/changing-the-schema.md.

-- =============================================================================
-- Text that comes late is reviewed
-- =============================================================================

-- asked_at: when the screen that takes the text was shown; NULL if that was before this column was added.
ALTER TABLE text_targets ADD COLUMN asked_at BIGINT;
