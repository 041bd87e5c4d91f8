-- The secretary's texts for the dossier. For the fields, see bot/features/dossier/models.py.
ALTER TABLE cluster_settings ADD COLUMN addressee TEXT;
ALTER TABLE cluster_settings ADD COLUMN about TEXT;
ALTER TABLE cluster_settings ADD COLUMN proposals TEXT;
ALTER TABLE cluster_settings ADD COLUMN signer_post TEXT;
ALTER TABLE cluster_settings ADD COLUMN signer_name TEXT;
