-- name: insert_file_version$
-- Add the next version of a material, under the name of the uploaded file.
INSERT INTO material_editions (material_id, edition, reference, name, note, sent_at, sent_by, told_at)
VALUES (
    :material_id, 1 + COALESCE((SELECT MAX(e.edition) FROM material_editions e WHERE e.material_id = :material_id), 0),
    :reference, COALESCE((SELECT f.name FROM files f WHERE f.reference = :reference), ''), :note, :at, :by, :told_at
)
RETURNING edition;

-- name: clear_file_owner!
-- A shared file has no owner, so it survives the erasure of its uploader's data.
UPDATE files SET owner_id = NULL WHERE reference = :reference;
