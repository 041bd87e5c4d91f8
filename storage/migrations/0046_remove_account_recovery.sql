-- Account recovery is removed. Unsettled claims are undone; settled ones stay in effect.
--
-- Linking a claim swapped the Telegram identities of the owner (person_id) and the claimant
-- (claimed_by), and their email identities too if the claim came by email. Every swapped identity
-- got verified_at = linked_at.

CREATE TEMPORARY TABLE linked_claims AS
SELECT * FROM account_claims WHERE settled_at IS NULL AND linked_at IS NOT NULL;

CREATE TEMPORARY TABLE affected_people AS
SELECT person_id, linked_at FROM linked_claims
UNION
SELECT claimed_by, linked_at FROM linked_claims;

-- One row per claim and swapped channel. A claimant with several linked claims passed each owner's
-- identity on to the next owner.
CREATE TEMPORARY TABLE swaps AS
SELECT c.person_id, c.claimed_by, c.linked_at, channels.channel,
    LAG(c.person_id) OVER by_claimant AS previous_owner,
    LEAD(c.person_id) OVER by_claimant AS next_owner
FROM linked_claims c
JOIN (SELECT 'telegram' AS channel UNION SELECT 'email') AS channels
    ON channels.channel IN ('telegram', c.channel)
WINDOW by_claimant AS (PARTITION BY c.claimed_by, channels.channel ORDER BY c.linked_at, c.id);

CREATE TEMPORARY TABLE swapped_identities AS
SELECT i.*, COALESCE(s.previous_owner, s.claimed_by) AS original_person_id
FROM swaps s
JOIN identities i ON i.person_id = s.person_id AND i.channel = s.channel AND i.verified_at = s.linked_at
UNION ALL
SELECT i.*, s.person_id
FROM swaps s
JOIN identities i ON i.person_id = s.claimed_by AND i.channel = s.channel AND i.verified_at = s.linked_at
WHERE s.next_owner IS NULL;

-- Foreign keys are not enforced during migrations, so sessions are deleted explicitly.
DELETE FROM sessions WHERE identity_id IN (
    SELECT i.id FROM identities i JOIN affected_people a ON a.person_id = i.person_id
);
DELETE FROM door_codes WHERE person_id IN (SELECT person_id FROM affected_people);
DELETE FROM live_cards WHERE person_id IN (SELECT person_id FROM affected_people);
DELETE FROM drafts WHERE EXISTS (
    SELECT 1 FROM affected_people a WHERE a.person_id = drafts.person_id AND a.linked_at <= drafts.changed_at
);
UPDATE invitations SET revoked_at = made_at
WHERE taken_by IS NULL AND revoked_at IS NULL AND EXISTS (
    SELECT 1 FROM linked_claims c WHERE c.person_id = invitations.made_by AND c.linked_at <= invitations.made_at
);

-- Remove a mailbox that was added to the owner after the link. Only the journal says when that
-- happened: a mailbox may be unverified, or verified earlier by a person who was then merged in.
DELETE FROM identities WHERE channel = 'email' AND person_id IN (
    SELECT c.person_id
    FROM linked_claims c
    JOIN people p ON p.id = c.person_id
    JOIN journal linked ON linked.entry LIKE '%"act":"account linked"%'
        AND linked.entry LIKE '%{"claim":' || c.id || '}%'
    JOIN journal added ON added.id > linked.id AND added.entry LIKE '%"person":"' || p.ref || '"%'
    WHERE added.entry LIKE '%"act":"door opened"%' OR added.entry LIKE '%"act":"people joined"%'
);

-- Swap back. The old account has used the claimant's row since the link: if it applied or got a
-- role there, the claimant must not inherit that row, and starts again as a stranger.
DELETE FROM identities
WHERE id IN (SELECT id FROM swapped_identities)
    OR (person_id, channel) IN (SELECT person_id, channel FROM swaps);

INSERT INTO identities (id, person_id, channel, address, verified_at, unreachable_since)
SELECT id, original_person_id, channel, address, verified_at, unreachable_since
FROM swapped_identities
WHERE original_person_id IN (SELECT person_id FROM linked_claims) OR original_person_id NOT IN (
    SELECT person_id FROM representatives WHERE ended_at IS NULL
    UNION SELECT person_id FROM organisers WHERE ended_at IS NULL
    UNION SELECT person_id FROM roles WHERE ended_at IS NULL
    UNION SELECT person_id FROM applications WHERE status IN ('sent', 'asked')
)
ON CONFLICT DO NOTHING;

-- Consents for channels that a person no longer has are void.
UPDATE consents SET withdrawn_at = agreed_at
WHERE withdrawn_at IS NULL AND person_id IN (SELECT person_id FROM affected_people)
    AND (person_id, channel) NOT IN (SELECT person_id, channel FROM identities);

-- A person without identities can sign in by the email on their card, which the claimant could edit.
UPDATE representatives SET email = ''
WHERE person_id IN (SELECT person_id FROM linked_claims) AND person_id NOT IN (SELECT person_id FROM identities);

-- Discard the feature's pending work. Queued messages on the outcome of a settled claim are still true.
UPDATE deliveries SET state = 'cancelled', settled_at = created_at, leased_until = NULL
WHERE state IN ('ready', 'sending') AND (
    kind IN ('account claimed', 'account to confirm')
    OR (kind = 'receipt' AND about LIKE 'claim:%')
    OR (kind IN ('account linked', 'account unlinked') AND about IN (SELECT CAST(id AS TEXT) FROM linked_claims))
);
DELETE FROM due_work WHERE kind = 'account awake';
DELETE FROM drafts WHERE form = 'lost_account';
DELETE FROM sent_messages WHERE form = 'lost_account';
DELETE FROM live_cards WHERE press LIKE 'eo:%' OR press LIKE '=eo:%';

INSERT INTO due_work (kind, about, due_at, not_before, state)
SELECT 'recovery cancelled', id || ':' || person_id || ':' || claimed_by, claimed_at, claimed_at, 'waiting'
FROM account_claims WHERE settled_at IS NULL;

DROP TABLE swapped_identities;
DROP TABLE swaps;
DROP TABLE affected_people;
DROP TABLE linked_claims;
DROP TABLE account_claims;
