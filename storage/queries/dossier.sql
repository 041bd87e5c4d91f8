-- name: update_cluster_profile!
-- Store what the dossier says about the cluster itself.
UPDATE cluster_settings
SET cluster_type = :cluster_type, specialisation = :specialisation, specialised_organisation = :specialised_organisation,
    registration_number = :registration_number, addressee = :addressee, about = :about, proposals = :proposals,
    signer_post = :signer_post, signer_name = :signer_name
WHERE id = 1;

-- name: list_file_hashes
-- List the names and hashes of the files in the JSON array :refs.
SELECT reference, name, sha256 FROM files WHERE reference IN (SELECT value FROM json_each(:refs));
