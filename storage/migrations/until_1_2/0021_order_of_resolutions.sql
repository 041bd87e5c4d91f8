-- ballots.decided_line_count: how many lines its agenda item had under "Decided" when it opened. Minutes print those first.
ALTER TABLE ballots ADD COLUMN decided_line_count BIGINT NOT NULL DEFAULT 0;
