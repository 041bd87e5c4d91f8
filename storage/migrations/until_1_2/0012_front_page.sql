-- What a visitor who is not signed in sees: the secretary's text, and whether the cluster's figures stand beside it.
ALTER TABLE cluster_settings ADD COLUMN front_text TEXT NOT NULL DEFAULT '';
ALTER TABLE cluster_settings ADD COLUMN shows_figures BIGINT NOT NULL DEFAULT 0 CHECK (shows_figures IN (0, 1));
