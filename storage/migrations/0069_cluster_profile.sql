-- What the dossier says about the cluster itself.
ALTER TABLE cluster_settings ADD COLUMN cluster_type TEXT CHECK (cluster_type IN ('industrial', 'innovative', 'regional'));
ALTER TABLE cluster_settings ADD COLUMN specialisation TEXT;
ALTER TABLE cluster_settings ADD COLUMN specialised_organisation TEXT;
ALTER TABLE cluster_settings ADD COLUMN registration_number TEXT;
ALTER TABLE cluster_settings ADD COLUMN council_ballot_id BIGINT REFERENCES ballots (id);
