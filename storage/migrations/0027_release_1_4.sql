-- All changes of release 1.4, by subject. It may be edited until that release; see docs/contributing/changing-the-schema.md.

-- =============================================================================
-- The annual report is gone
-- =============================================================================

DROP TABLE annual_report_texts;

-- The drafts of its form. SQLite does not cascade during a migration.
DELETE FROM typed_messages WHERE form = 'report_period';
DELETE FROM drafts WHERE form = 'report_period';

-- =============================================================================
-- Word files are no longer read or compared
-- =============================================================================

-- =============================================================================
-- What only the data of release 1.2 needed
-- =============================================================================

-- The key of the road map's news ends with a fingerprint of its items and their ids; see bot/features/roadmap/news.py.
-- The keys of 1.2.0 have neither. They get the fingerprint of no items, so that their messages keep their words.
UPDATE outbox SET key = key || ' 223132457' WHERE kind IN ('roadmap news', 'milestones soon') AND key NOT LIKE '% %';
