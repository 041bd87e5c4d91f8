-- What a choice resolves, with "___" in the place of the winners; NULL if it is worded from its question.
-- From this version on, an option in ballots.options is [key, title, hint, resolution]. The last two are null or [ru, en].
ALTER TABLE ballots ADD COLUMN resolution TEXT;
