"""Derives PostgreSQL's schema from SQLite's."""

from __future__ import annotations

import re

from storage.migrate import split_statements

_REFERENCES = r"REFERENCES \w+ \([\w, ]+\)(?: ON DELETE (?:CASCADE|SET NULL))?"
_TABLE_FOREIGN_KEY = re.compile(rf",\s+FOREIGN KEY \(([\w, ]+)\) ({_REFERENCES})")
_COLUMN_FOREIGN_KEY = re.compile(rf"(\w+) (?:BIGINT|TEXT)\b[^,]*? ({_REFERENCES})")
_ID_COUNTER = """
INSERT INTO last_deleted_ids VALUES ('{table}', 0);
CREATE TRIGGER record_deleted_ids AFTER DELETE ON {table} REFERENCING OLD TABLE AS deleted
FOR EACH STATEMENT EXECUTE FUNCTION record_deleted_ids();"""
_DROP_ID_COUNTER = "DELETE FROM last_deleted_ids WHERE table_name = '{table}';"


def translate(script: str) -> str:
    """Return an SQLite script in PostgreSQL's dialect. It must have no triggers.

    Text gets the "C" collation, so that it compares and sorts as in SQLite. Foreign keys and views
    come last, because they may name a later table. Foreign keys are deferrable, so that a backup
    can be loaded in any order of tables.
    """
    statements: list[str] = []
    postponed: list[str] = []
    for statement in split_statements(script):
        if table := re.match(r"(?:CREATE|ALTER) TABLE (\w+)", statement):
            definition, foreign_keys = _translate_table(table[1], statement)
            statements.append(definition)
            postponed += foreign_keys
        elif dropped := re.match(r"DROP TABLE (\w+)", statement):
            statements += [statement, _DROP_ID_COUNTER.format(table=dropped[1])]
        elif statement.startswith("CREATE VIEW"):
            postponed.append(statement)
        else:
            statements.append(statement)
    return "\n".join([*statements, *postponed])


def _translate_table(table: str, sql: str) -> tuple[str, list[str]]:
    """Return the statement without its foreign keys, and the statements that add them."""
    if "AUTOINCREMENT" in sql:
        sql = sql.replace("AUTOINCREMENT", f"DEFAULT next_id('{table}')")
        sql += _ID_COUNTER.format(table=table)
    sql = re.sub(r"\bINTEGER\b", "BIGINT", sql)
    sql = re.sub(r"(?<!AS) TEXT\b", ' TEXT COLLATE "C"', sql)
    foreign_keys = _COLUMN_FOREIGN_KEY.findall(sql) + _TABLE_FOREIGN_KEY.findall(sql)
    additions = [
        f"ALTER TABLE {table} ADD FOREIGN KEY ({columns}) {references} DEFERRABLE;"
        for columns, references in foreign_keys
    ]
    sql = _TABLE_FOREIGN_KEY.sub("", sql)
    sql = re.sub(f" {_REFERENCES}", "", sql)
    return sql, additions
