-- name: update_cluster_profile!
-- Store what the dossier says about the cluster itself.
UPDATE cluster_settings
SET cluster_type = :cluster_type, specialisation = :specialisation, specialised_organisation = :specialised_organisation,
    registration_number = :registration_number, addressee = :addressee, about = :about, proposals = :proposals,
    signer_post = :signer_post, signer_name = :signer_name, legal_form = :legal_form
WHERE id = 1;

-- name: list_entered_shares
-- List the organisations with a share of output, unless its last change was made by somebody who was listed for them.
-- Full scan: the dossier has all organisations.
SELECT o.id FROM organisations o
WHERE o.cluster_share IS NOT NULL AND NOT EXISTS (
    SELECT 1 FROM listings l WHERE l.organisation_id = o.id AND l.person_id = (
        SELECT c.author_id FROM changes c
        WHERE c.subject_type = 'organisation' AND c.subject_id = o.id AND c.field = 'organisation_cluster_share'
        ORDER BY c.id DESC LIMIT 1
    )
);

-- name: list_scans_of_latest_minutes
-- List the meetings whose latest minutes have a scan, with its files.
-- Full scan: the dossier has all minutes.
SELECT n.meeting_id, m.title, n.scan AS files
FROM latest_minutes n JOIN meetings m ON m.id = n.meeting_id
WHERE n.scan <> '' ORDER BY n.meeting_id;
