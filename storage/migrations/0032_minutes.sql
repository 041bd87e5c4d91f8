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
