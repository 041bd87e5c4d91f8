-- name: get_cluster_settings^
-- Return the cluster's settings and profile, which are the table's only row.
SELECT * FROM cluster_settings WHERE id = 1;

-- name: update_cluster_settings!
-- Replace every setting except the profile.
UPDATE cluster_settings
SET name = :name, time_zone = :time_zone, country = :country, language = :language, operator_name = :operator_name,
    operator_address = :operator_address, logo = :logo, requires_identifiers = :requires_identifiers,
    has_had_organiser = :has_had_organiser
WHERE id = 1;
