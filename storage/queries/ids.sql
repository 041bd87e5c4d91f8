-- name: list_last_ids
-- List the highest id that each table has given out.
-- Full scan: one row per table, read by backups.
SELECT name, seq FROM sqlite_sequence WHERE seq > 0 ORDER BY name;
