-- Runs just before ../0026_release_1_3.sql, in the same transaction. That file forgets which contracts and shares of output
-- were given in confidence, and papers then print every one that is on a card.

-- Such a share moves to its organisation's history, which no paper prints. The entry takes the time of the last one.
INSERT INTO changes (subject_type, subject_id, action, field, old_value, new_value, at)
SELECT 'organisation', id, 'edited', 'organisation_cluster_share', cluster_share, '',
    (SELECT COALESCE(MAX(c.at), 0) FROM changes c WHERE c.subject_type = 'organisation' AND c.subject_id = organisations.id)
FROM organisations WHERE cluster_share <> '' AND COALESCE(share_disclosure, '') <> 'printed' ORDER BY id;
UPDATE organisations SET cluster_share = NULL WHERE COALESCE(share_disclosure, '') <> 'printed';

-- The next file does the same with the contracts that are marked. One without a mark was not printed either.
UPDATE links SET contract_disclosure = 'confidential' WHERE contract_disclosure IS NULL;
