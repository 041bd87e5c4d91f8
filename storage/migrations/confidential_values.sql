-- No migration, but what must be empty before 0026_release_1_3.sql, after which papers print every contract and share.
-- Lists the records that have one which was given in confidence, each as its name and the path of its page.
-- Ended links and merged organisations are left out: they cannot be edited, and no paper prints their values.
SELECT short_name || ' (/participants/' || id || ')' FROM organisations
WHERE cluster_share <> '' AND COALESCE(share_disclosure, '') <> 'printed' AND merged_into_id IS NULL
UNION ALL
SELECT subject || ' (/links/' || id || ')' FROM links
WHERE contract <> '' AND COALESCE(contract_disclosure, '') <> 'printed' AND state <> 'ended'
    -- The demo has two invented ones in each language, which were promised to nobody. Their dates vary.
    AND (id, subject, substr(contract, 1, 7)) NOT IN (
        VALUES (4, 'Газовая стерилизация партий', '№ 32 от'), (18, 'Клинические испытания эндопротезов', '№ 12-КИ'),
            (4, 'Gas sterilisation of batches', 'No. 32 '), (18, 'Clinical trials of endoprostheses', 'No. 12-')
    )
ORDER BY 1;
