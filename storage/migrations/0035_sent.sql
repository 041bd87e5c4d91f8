-- =============================================================================
-- The reason for a move reaches only the audience of its press
-- =============================================================================

-- The entries of `changes` with the reasons that are still to be told: to the owner alone, and to everybody.
ALTER TABLE action_items ADD COLUMN private_reason_id BIGINT;
ALTER TABLE action_items ADD COLUMN public_reason_id BIGINT;

-- =============================================================================
-- Recalculating the template's dates keeps those that were moved by hand
-- =============================================================================

ALTER TABLE action_items ADD COLUMN is_due_chosen BIGINT NOT NULL DEFAULT 0 CHECK (is_due_chosen IN (0, 1));

-- A recalculation edited several dates at one moment. A date whose last edit stands alone was moved by hand.
UPDATE action_items SET is_due_chosen = 1 WHERE (
    SELECT max(c.at) FROM changes c
    WHERE c.subject_type = 'action_item' AND c.subject_id = action_items.id AND c.field = 'action_due'
) IN (
    SELECT c.at FROM changes c WHERE c.subject_type = 'action_item' AND c.field = 'action_due'
    GROUP BY c.at HAVING count(DISTINCT c.subject_id) = 1
);
