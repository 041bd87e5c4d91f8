"""The upgrade from 1.0.0 marks the values that were given in confidence."""

from __future__ import annotations

import json
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from storage.migrate import create_schema, migrate

pytestmark = pytest.mark.sqlite_only

OLD_ROWS = """
INSERT INTO people (id, ref, language, created_at) VALUES (1, 'p', 'ru', 0);
INSERT INTO organisations (id, full_name, short_name, folded_name, status, cluster_share)
VALUES (1, 'A', 'A', 'a', 'votes', '20'), (2, 'B', 'B', 'b', 'votes', NULL);
INSERT INTO drafts
    (person_id, form, subject, step, answers, initial_answers, version, is_open, changed_at)
VALUES (1, 'organisation_edit', 1, 'review', '{"share": "30"}', '{"share": "20"}', 1, 0, 0);
"""


def test_shares_and_drafts_become_confidential(tmp_path: Path):
    database = tmp_path / "veche.db"
    with closing(sqlite3.connect(database, isolation_level=None)) as connection:
        create_schema(connection, version=1)
        connection.executescript(OLD_ROWS)

    migrate(database)

    with closing(sqlite3.connect(database)) as connection:
        shares = connection.execute("SELECT share_disclosure FROM organisations ORDER BY id")
        assert shares.fetchall() == [("confidential",), (None,)]
        [(answers, initial)] = connection.execute("SELECT answers, initial_answers FROM drafts")
    assert json.loads(answers) == {"preset": "confidential", "share": "30"}
    assert json.loads(initial) == {"preset": "confidential", "share": "20"}
