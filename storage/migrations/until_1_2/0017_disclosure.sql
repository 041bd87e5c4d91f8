-- What was promised about a contract or a share of output; see bot/features/people/disclosure.py.
-- It is NULL until a value is given. All that are there already were given in confidence.
ALTER TABLE links ADD COLUMN contract_disclosure TEXT CHECK (contract_disclosure IN ('confidential', 'printed'));
ALTER TABLE organisations ADD COLUMN share_disclosure TEXT CHECK (share_disclosure IN ('confidential', 'printed'));
UPDATE links SET contract_disclosure = 'confidential' WHERE contract IS NOT NULL;
UPDATE organisations SET share_disclosure = 'confidential' WHERE cluster_share IS NOT NULL;

-- The forms that are being filled in have made the same promise. Their answers are JSON objects, and each gets one more
-- entry. The initial answers get it too, so that it does not count as a change.
UPDATE drafts SET answers = '{"preset": "confidential", ' || substr(answers, 2)
WHERE form IN ('link', 'link_edit', 'organisation', 'organisation_edit') AND answers <> '{}';
UPDATE drafts SET initial_answers = '{"preset": "confidential", ' || substr(initial_answers, 2)
WHERE form IN ('link', 'link_edit', 'organisation', 'organisation_edit') AND initial_answers <> '{}';
