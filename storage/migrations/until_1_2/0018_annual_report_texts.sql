-- What staff write for the report on each year. For the fields, see bot/features/dossier/annual_report/models.py.
CREATE TABLE annual_report_texts (
    year BIGINT NOT NULL PRIMARY KEY,
    results TEXT NOT NULL,
    plans TEXT NOT NULL
);
