-- =============================================================================
-- Erasure is complete, or says what is left
-- =============================================================================

-- A fingerprint is an HMAC-SHA256 under cluster_identity.random_value; see storage/people/fingerprints.py.

-- The names, telephones and addresses that a person's cards no longer show, so that erasure still knows them.
CREATE TABLE former_details (
    person_id BIGINT NOT NULL REFERENCES people (id),
    kind TEXT NOT NULL CHECK (kind IN ('name', 'contact')),
    fingerprint TEXT NOT NULL,
    PRIMARY KEY (person_id, fingerprint)
);

-- The telephones and addresses of erased people, about which an import asks. Nothing says whose they were.
CREATE TABLE erased_contacts (
    fingerprint TEXT NOT NULL PRIMARY KEY
);

-- The words in a record that staff have yet to judge after an erasure. The row goes once they have.
CREATE TABLE erasure_findings (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    subject_type TEXT NOT NULL,
    subject_id BIGINT NOT NULL,
    fingerprint TEXT NOT NULL
);

-- is_imported: an import made the column, or may have: nothing says how the existing ones were made.
ALTER TABLE register_columns ADD COLUMN is_imported BIGINT NOT NULL DEFAULT 0 CHECK (is_imported IN (0, 1));
UPDATE register_columns SET is_imported = 1;
