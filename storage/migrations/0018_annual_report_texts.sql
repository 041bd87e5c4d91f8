-- What staff write for the report on each year.
CREATE TABLE annual_report_texts (
    year BIGINT NOT NULL PRIMARY KEY,
    results TEXT NOT NULL,
    plans TEXT NOT NULL
);
