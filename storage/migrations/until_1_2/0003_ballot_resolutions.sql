-- What a choice resolves, with "___" in the place of the winners; NULL if it is worded from its question.
-- From this version on, an option in ballots.options is [key, title, hint, resolution]. The last two are null or [ru, en].
ALTER TABLE ballots ADD COLUMN resolution TEXT;
-- The same for an election, as the JSON array [ru, en]. The product words it when the ballot opens.
ALTER TABLE ballots ADD COLUMN subject_resolution TEXT;
