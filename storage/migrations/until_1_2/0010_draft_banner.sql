-- Whether the person has closed the website's reminder of this draft.
ALTER TABLE drafts ADD COLUMN is_banner_hidden BIGINT NOT NULL DEFAULT 0 CHECK (is_banner_hidden IN (0, 1));
