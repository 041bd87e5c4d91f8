-- =============================================================================
-- The reason for a move reaches only the audience of its press
-- =============================================================================

-- The entries of `changes` with the reasons that are still to be told: to the owner alone, and to everybody.
ALTER TABLE action_items ADD COLUMN private_reason_id BIGINT;
ALTER TABLE action_items ADD COLUMN public_reason_id BIGINT;

-- =============================================================================
-- An announcement that has missed its time is a task for staff
-- =============================================================================

CREATE INDEX unsent_announcements ON announcements (send_at) WHERE is_sent = 0;
