-- name: list_last_ids
-- List the highest id that each table has given out.
-- Full scan: one row per table, read by backups.
SELECT name, seq FROM sqlite_sequence WHERE seq > 0 ORDER BY name;

-- name: list_record_keys
-- List a kind and an identity for each thing that people would miss. A changed vote or answer gets a new identity.
-- Full scan: only for a restore, which compares two databases.
SELECT 'signed_minutes', meeting_id || ' ' || edition || ' ' || signed_at FROM minutes WHERE signed_at IS NOT NULL
UNION ALL SELECT 'issued_minutes', meeting_id || ' ' || edition || ' ' || issued_at FROM minutes
UNION ALL SELECT 'decisions', CAST(id AS TEXT) FROM decisions
UNION ALL SELECT 'votes', ballot_id || ' ' || organisation_id || ' ' || at || ' ' || choice FROM votes
UNION ALL SELECT 'dissents', COALESCE(ballot_id, 0) || ' ' || COALESCE(agenda_item_id, 0) || ' ' || organisation_id || ' ' || at FROM dissents
UNION ALL SELECT 'ballots', CAST(id AS TEXT) FROM ballots
UNION ALL SELECT 'meetings', CAST(id AS TEXT) FROM meetings
UNION ALL SELECT 'check_ins', meeting_id || ' ' || organisation_id FROM seats WHERE is_present = 1
UNION ALL SELECT 'polls', CAST(id AS TEXT) FROM polls
UNION ALL SELECT 'answers', subject_type || ' ' || subject_id || ' ' || organisation_id || ' ' || answered_at FROM responses
    WHERE answered_at IS NOT NULL AND subject_type NOT IN ('absentee_vote', 'action_item')
UNION ALL SELECT 'announcements', CAST(id AS TEXT) FROM announcements
UNION ALL SELECT 'action_items', CAST(id AS TEXT) FROM action_items
UNION ALL SELECT 'reports', CAST(id AS TEXT) FROM reports
UNION ALL SELECT 'organisations', CAST(id AS TEXT) FROM organisations
UNION ALL SELECT 'listings', CAST(id AS TEXT) FROM listings
UNION ALL SELECT 'applications', CAST(id AS TEXT) FROM applications
UNION ALL SELECT 'messages', id || ' ' || message_count FROM inbox_items WHERE state <> 'held'
UNION ALL SELECT 'files', CAST(id AS TEXT) FROM files
UNION ALL SELECT 'other_records', subject_type || ' ' || subject_id FROM changes
    WHERE action = 'created' AND subject_type NOT IN (
        'ballot', 'meeting', 'absentee_vote', 'poll', 'announcement', 'action_item', 'report', 'organisation', 'listing', 'application'
    )
UNION ALL SELECT 'edits', id || ' ' || at FROM changes WHERE action = 'edited'
UNION ALL SELECT 'journal_entries', hash FROM journal;
