-- name: update_cluster_profile!
-- Store what the dossier says about the cluster itself.
UPDATE cluster_settings
SET cluster_type = :cluster_type, specialisation = :specialisation, specialised_organisation = :specialised_organisation,
    registration_number = :registration_number, addressee = :addressee, about = :about, proposals = :proposals,
    signer_post = :signer_post, signer_name = :signer_name
WHERE id = 1;

-- name: list_scans_of_latest_minutes
-- List the meetings whose latest minutes have a scan, with its files.
-- Full scan: the dossier has all minutes.
SELECT n.meeting_id, m.title, n.scan AS files
FROM latest_minutes n JOIN meetings m ON m.id = n.meeting_id
WHERE n.scan <> '' ORDER BY n.meeting_id;
