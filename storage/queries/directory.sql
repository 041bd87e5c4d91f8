-- name: list_changed_cards
-- Organisations that need reindexing.
SELECT o.* FROM changed_cards c JOIN organisations o ON o.id = c.organisation_id LIMIT :limit;

-- name: delete_card_typo_variants!
-- Only for stems that no other card has.
DELETE FROM slips WHERE stem IN (
    SELECT w.stem FROM card_words w WHERE w.organisation_id = :organisation_id AND NOT EXISTS (
        SELECT 1 FROM card_words x WHERE x.stem = w.stem AND x.organisation_id <> :organisation_id
    )
);

-- name: delete_card_stems!
-- Remove an organisation from the search index.
DELETE FROM card_words WHERE organisation_id = :organisation_id;

-- name: insert_card_stems!
-- Index one field of a card; :stems is a JSON array.
INSERT INTO card_words (stem, part, organisation_id) SELECT value, :part, :organisation_id FROM json_each(:stems);

-- name: list_stems_without_typo_variants
-- Filters the JSON array :stems.
SELECT value AS stem FROM json_each(:stems) WHERE value NOT IN (SELECT s.stem FROM slips s WHERE s.stem = value);

-- name: insert_typo_variants!
-- :variants is a JSON array of the stem and its one-character deletions.
INSERT INTO slips (slip, stem) SELECT value, :stem FROM json_each(:variants);

-- name: mark_card_indexed!
-- Remove an organisation from the reindexing queue.
DELETE FROM changed_cards WHERE organisation_id = :organisation_id;

-- name: list_similar_stems
-- Indexed stems that have any of the typo variants in :variants.
SELECT DISTINCT stem FROM slips WHERE slip IN (SELECT value FROM json_each(:variants)) ORDER BY stem;

-- name: count_stem_occurrences
-- Index entries that start with any of :stems, counted up to 1000.
SELECT COUNT(*) FROM (
    SELECT w.organisation_id FROM json_each(:stems) AS prefix
    CROSS JOIN card_words AS w
    WHERE w.stem >= prefix.value AND w.stem < prefix.value || :max_char AND w.part >= :min_part
    LIMIT 1000
) AS counted;

-- name: search_cards
-- Confirmed organisations that match at least :min_terms terms, best first. :words maps each spelling to the number
-- of its term. Of more than 100 matches, those with a stem of :candidate_stems in the highest-weighted fields are ranked.
-- A partner search (:part <> 0) ranks by the number of matching terms, then prefers :part to :second_part.
-- Fields below :min_part are not searched. `spellings` is materialized so that the JSON is not parsed again for every card.
-- Full scan: a hundred participants at most, found by an index.
WITH spellings AS MATERIALIZED (SELECT key AS stem, key || :max_char AS stem_end, value AS term FROM json_each(:words))
SELECT o.id AS organisation_id, MAX(w.part) AS part
FROM (
    SELECT hit.organisation_id
    FROM (
        SELECT c.organisation_id, c.part FROM json_each(:candidate_stems) AS prefix
        CROSS JOIN card_words AS c
        WHERE c.stem >= prefix.value AND c.stem < prefix.value || :max_char
            AND c.part >= :min_part AND (:part = 0 OR c.part IN (:part, :second_part))
        ORDER BY c.part DESC, c.organisation_id LIMIT 1000
    ) AS hit
    CROSS JOIN organisations AS p
    WHERE p.id = hit.organisation_id AND p.status = 'confirmed'
        AND (:min_terms = 1 OR :min_terms <= (
            SELECT COUNT(DISTINCT s.term) FROM spellings AS s
            CROSS JOIN card_words AS x
            WHERE x.organisation_id = p.id AND x.stem >= s.stem AND x.stem < s.stem_end AND x.part >= :min_part
        ))
    GROUP BY hit.organisation_id ORDER BY MAX(hit.part) DESC, hit.organisation_id LIMIT 100
) AS candidate
CROSS JOIN spellings AS s
CROSS JOIN card_words AS w
CROSS JOIN organisations AS o
WHERE w.organisation_id = candidate.organisation_id AND w.stem >= s.stem AND w.stem < s.stem_end
    AND w.part >= :min_part AND (:part = 0 OR w.part IN (:part, :second_part)) AND o.id = candidate.organisation_id
GROUP BY o.id
ORDER BY CASE WHEN :part = 0 THEN 0 ELSE COUNT(DISTINCT s.term) END DESC,
    COUNT(CASE WHEN w.part = :part THEN 1 END) DESC,
    SUM(w.part * CASE WHEN w.stem = s.stem THEN 2 ELSE 1 END) DESC, o.folded_name, o.id;

-- name: list_directory_ids
-- Active organisations by name. An empty cluster role matches all.
SELECT id FROM organisations
WHERE status = 'confirmed' AND (:cluster_role = '' OR cluster_role = :cluster_role) ORDER BY folded_name, id;

-- name: list_directory_texts
-- Active organisations by name, each with its first person. Contact persons count only if :with_contacts.
SELECT o.id, o.cluster_role, o.short_name, o.inn, o.specialisation, o.offers, o.address, (
    SELECT p.name FROM representatives r JOIN people p ON p.id = r.person_id
    WHERE r.organisation_id = o.id AND r.ended_at IS NULL AND (:with_contacts = 1 OR r.authority <> 'contact')
    ORDER BY r.is_voting DESC, r.authority = 'contact', r.id LIMIT 1
) AS person
FROM organisations o WHERE o.status = 'confirmed' ORDER BY o.folded_name, o.id;

-- name: upsert_search$
-- Repeating a search reuses its row.
INSERT INTO searches (person_id, words, cluster_role, part, looked_at)
VALUES (:person_id, :words, '', :part, :looked_at)
ON CONFLICT (person_id, words, cluster_role, part) DO UPDATE SET looked_at = excluded.looked_at
RETURNING id;

-- name: find_search_owner$
-- Who made a search.
SELECT person_id FROM searches WHERE id = :id;

-- name: get_search^
-- A saved search by id.
SELECT words, part FROM searches WHERE id = :id;

-- name: list_searches_by_person
-- Searches with a text query, oldest first.
SELECT words, looked_at FROM searches WHERE person_id = :person_id AND words <> '' ORDER BY looked_at, id;

-- name: delete_expired_searches!
-- Searches last made before :before.
DELETE FROM searches WHERE looked_at < :before;

-- name: erase_person_searches!
-- Part of erasing a person's data.
DELETE FROM searches WHERE person_id = :person_id;
