-- name: delete_live_card_by_message!
-- Stop tracking a message that now shows something else.
DELETE FROM live_cards WHERE person_id = :person_id AND message_id = :message_id;

-- name: delete_live_card_by_callback!
-- Stop tracking a person's earlier message with the same card.
DELETE FROM live_cards WHERE person_id = :person_id AND callback_data = :callback_data;

-- name: insert_live_card!
-- Start tracking a message that shows a live card.
INSERT INTO live_cards (person_id, message_id, callback_data, digest, opened_at)
VALUES (:person_id, :message_id, :callback_data, :digest, :opened_at);

-- name: mark_live_card_dormant!
-- Make a card dormant, so that it is refreshed only after it is marked as stale.
UPDATE live_cards SET is_dormant = 1 WHERE person_id = :person_id AND message_id = :message_id;

-- name: mark_live_cards_stale!
-- Request one refresh of the dormant cards with this callback.
UPDATE live_cards SET digest = '', opened_at = :now WHERE callback_data = :callback_data AND is_dormant = 1;

-- name: mark_cards_with_marks_stale!
-- Request one refresh of the messages with secret marks on this card: one person's, or all for 0.
-- Full scan: only of the dormant cards, which are few and expire.
UPDATE live_cards SET digest = '' WHERE is_dormant = 1 AND digest = :source AND (person_id = :person_id OR :person_id = 0);

-- name: delete_old_dormant_cards!
-- Stop tracking dormant cards that have not changed for a long time.
DELETE FROM live_cards WHERE is_dormant = 1 AND opened_at < :before;

-- name: mark_live_card_buttons_removed!
-- Refresh a person's cards without buttons from now on; dormant cards keep theirs.
UPDATE live_cards SET has_lost_buttons = 1 WHERE person_id = :person_id AND has_lost_buttons = 0 AND is_dormant = 0;

-- name: list_live_cards_to_refresh
-- List the active cards and stale dormant ones, oldest first.
-- Without CROSS JOIN, SQLite would look up the cards of every account.
SELECT l.id, CAST(i.address AS BIGINT) AS telegram_id, l.message_id, l.callback_data, l.digest, l.has_lost_buttons, l.is_dormant, l.opened_at
FROM live_cards l CROSS JOIN identities i
WHERE (l.is_dormant = 0 OR l.digest = '') AND i.person_id = l.person_id AND i.channel = 'telegram'
ORDER BY l.id LIMIT :limit;

-- name: is_live_card_unchanged$
-- Return whether a card's row is still as it was read.
SELECT EXISTS (
    SELECT 1 FROM live_cards
    WHERE id = :id AND opened_at = :opened_at AND message_id = :message_id AND digest = :digest AND has_lost_buttons = :has_lost_buttons
);

-- name: update_live_card_digest!
-- Store the digest of a card's new content, unless the card has changed since it was read.
UPDATE live_cards SET digest = :new_digest WHERE id = :id AND opened_at = :opened_at AND digest = :digest;

-- name: delete_live_card!
-- Stop tracking a card, unless it has changed since it was read.
DELETE FROM live_cards WHERE id = :id AND opened_at = :opened_at AND digest = :digest;

-- name: delete_live_cards_for_person!
-- Stop tracking all cards of a person, for example on erasure.
DELETE FROM live_cards WHERE person_id = :person_id;
