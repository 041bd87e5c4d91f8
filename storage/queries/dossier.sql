-- name: update_cluster_profile!
-- Store what the dossier says about the cluster itself.
UPDATE cluster_settings
SET cluster_type = :cluster_type, specialisation = :specialisation, specialised_organisation = :specialised_organisation,
    registration_number = :registration_number, addressee = :addressee, about = :about, proposals = :proposals,
    signer_post = :signer_post, signer_name = :signer_name
WHERE id = 1;

-- name: list_status_changes
-- List when each organisation was added or changed its status, oldest first.
-- Full scan: a report needs the history of every organisation.
SELECT organisation_id, at, value AS status FROM activity WHERE act IN ('organisation_added', 'status_changed') ORDER BY id;

-- name: list_file_hashes
-- List the names and hashes of the files in the JSON array :refs.
SELECT reference, name, sha256 FROM files WHERE reference IN (SELECT value FROM json_each(:refs));
