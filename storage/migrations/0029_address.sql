-- =============================================================================
-- An address is not a person
-- =============================================================================

-- Says that whoever holds a listing is not the owner of an email address, because one of them has succeeded the other.
-- The row goes when the address leaves its owner.
--   is_successor: 1 if the listing is the successor's, and the predecessor still has the address; 0 if it is the
--     predecessor's, and the address has passed on.
--   proved_at: when the listing's holder entered a code for the address; NULL unless that is a task for staff.
CREATE TABLE successions (
    identity_id BIGINT NOT NULL REFERENCES identities (id) ON DELETE CASCADE,
    listing_id BIGINT NOT NULL REFERENCES listings (id),
    is_successor BIGINT NOT NULL CHECK (is_successor IN (0, 1)),
    proved_at BIGINT,
    PRIMARY KEY (identity_id, listing_id)
);
CREATE INDEX successions_by_listing ON successions (listing_id);

-- listed_identity_id: the listed address that a browser has proved, until its owner consents. The session ends with it.
ALTER TABLE sessions ADD COLUMN listed_identity_id BIGINT REFERENCES identities (id) ON DELETE CASCADE;
CREATE INDEX sessions_by_listed_identity ON sessions (listed_identity_id);
