-- Staff say whether a column's numbers are added up.
ALTER TABLE register_columns ADD COLUMN is_summed BIGINT NOT NULL DEFAULT 1 CHECK (is_summed IN (0, 1));

-- Until now the name decided: averages (but not an average headcount), years, ratings, ages, shares and ratios had no total.
-- They must not gain one by an upgrade. SQLite's lower() knows only Latin letters, so the Russian words are spelled in each case.
UPDATE register_columns SET is_summed = 0 WHERE kind = 'number' AND id IN (
    SELECT id FROM (
        SELECT id, ' ' || replace(replace(lower(name), '(', ' '), ')', ' ') || ' ' AS words FROM register_columns
    ) AS names
    WHERE (
        (words LIKE '% средн%' OR words LIKE '% Средн%' OR words LIKE '% СРЕДН%')
        AND words NOT LIKE '%редн% численност%' AND words NOT LIKE '%РЕДН% ЧИСЛЕННОСТ%'
        AND words NOT LIKE '%реднеспис%' AND words NOT LIKE '%РЕДНЕСПИС%'
    ) OR (
        (words LIKE '% average %' OR words LIKE '% mean %' OR words LIKE '% median %')
        AND words NOT LIKE '% average headcount%' AND words NOT LIKE '% average number of%'
    ) OR (
        (substr(words, 2, 4) IN ('год ', 'Год ', 'ГОД ') AND substr(words, 6, 1) NOT IN ('1', '2'))
        OR (words LIKE ' year %' AND substr(words, 7, 1) NOT IN ('1', '2'))
    )
    OR substr(words, 2, 5) IN ('доля ', 'Доля ', 'ДОЛЯ ')
    OR substr(words, 2, 6) IN ('место ', 'Место ', 'МЕСТО ')
    OR substr(words, 2, 7) IN ('рейтинг', 'Рейтинг', 'РЕЙТИНГ', 'возраст', 'Возраст', 'ВОЗРАСТ')
    OR words LIKE '%оэффициент%' OR words LIKE '%КОЭФФИЦИЕНТ%'
    OR words LIKE '% на одного %' OR words LIKE '% на одну %' OR words LIKE '% на 1 %'
    OR words LIKE ' founding year%' OR words LIKE ' founded%' OR words LIKE ' rating%' OR words LIKE ' rank%'
    OR words LIKE ' age %' OR words LIKE ' share of%' OR words LIKE '% ratio %'
    OR words LIKE '% per employee%' OR words LIKE '% per person%'
);
