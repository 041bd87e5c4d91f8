-- =============================================================================
-- A scan of minutes can be replaced
-- =============================================================================

-- An edition may be signed both by a press and on paper. `signed_at` is the first of the two, and never changes.
--   pressed_at, scanned_at: when "Sign" was pressed, and when the present scan came; NULL if before these columns were added.
--   awaited_scan_reason: why the awaited scan is to replace the present one.
ALTER TABLE minutes ADD COLUMN pressed_at BIGINT;
ALTER TABLE minutes ADD COLUMN scanned_at BIGINT;
ALTER TABLE minutes ADD COLUMN awaited_scan_reason TEXT;

-- The scans that staff have replaced or withdrawn. The names outlast an erasure, as a signature does.
--   scan: the references of its files, separated by spaces.
CREATE TABLE replaced_scans (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    meeting_id BIGINT NOT NULL,
    edition BIGINT NOT NULL,
    scan TEXT NOT NULL,
    scanner_name TEXT,
    scanned_at BIGINT,
    replacer_name TEXT NOT NULL,
    replaced_at BIGINT NOT NULL,
    reason TEXT NOT NULL,
    is_withdrawn BIGINT NOT NULL CHECK (is_withdrawn IN (0, 1)),
    FOREIGN KEY (meeting_id, edition) REFERENCES minutes (meeting_id, edition)
);
CREATE INDEX replaced_scans_by_edition ON replaced_scans (meeting_id, edition);

-- =============================================================================
-- A note from before 1.5 is a plain note
-- =============================================================================

-- Before 1.5, the notes that were typed under no heading were kept in `spoke`.
--   has_unsorted_notes: `spoke` has such notes, which issued minutes print as speeches. Only they still call them so.
ALTER TABLE agenda_items ADD COLUMN has_unsorted_notes BIGINT NOT NULL DEFAULT 0 CHECK (has_unsorted_notes IN (0, 1));

-- The time of the upgrade to 1.5 was not stored. A meeting keeps its speeches if it has a plain note, which only 1.5
-- could take, or if it began or was entered after something that only 1.5 stores.
UPDATE agenda_items SET has_unsorted_notes = 1
WHERE spoke <> '' AND meeting_id NOT IN (SELECT meeting_id FROM agenda_items WHERE remarks <> '') AND NOT EXISTS (
    SELECT 1 FROM meetings m CROSS JOIN (
        SELECT MIN(asked_at) AS at FROM text_targets
        UNION ALL
        SELECT MIN(issued_at) FROM minutes WHERE replace(content, '"remarks":', '') <> content
    ) trace
    WHERE m.id = agenda_items.meeting_id AND (
        COALESCE(m.began_at, m.starts_at) >= trace.at
        OR EXISTS (
            SELECT 1 FROM changes c
            WHERE c.subject_type = 'meeting' AND c.subject_id = m.id AND c.action = 'created' AND c.at >= trace.at
        )
    )
);

UPDATE agenda_items SET remarks = spoke, spoke = '', has_unsorted_notes = 0
WHERE has_unsorted_notes = 1 AND meeting_id NOT IN (SELECT meeting_id FROM minutes);
