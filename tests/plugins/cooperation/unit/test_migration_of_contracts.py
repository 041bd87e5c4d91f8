"""The upgrade from 1.0.0 marks the contracts that were given in confidence."""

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
INSERT INTO organisations (id, full_name, short_name, folded_name, status)
VALUES (1, 'A', 'A', 'a', 'votes'), (2, 'B', 'B', 'b', 'votes');
INSERT INTO links (supplier_id, customer_id, kind, subject, is_active, contract, state, is_entered)
VALUES (1, 2, 'supply', 'Lenses', 1, '20', 'confirmed', 1),
    (2, 1, 'supply', 'Glass', 1, NULL, 'confirmed', 1);
INSERT INTO drafts
    (person_id, form, subject, step, answers, initial_answers, version, is_open, changed_at)
VALUES (1, 'link_edit', 1, 'review', '{"contract": "30"}', '{"contract": "20"}', 1, 0, 0);
"""


def test_contracts_and_drafts_become_confidential(tmp_path: Path):
    database = tmp_path / "veche.db"
    with closing(sqlite3.connect(database, isolation_level=None)) as connection:
        create_schema(connection, version=1)
        connection.executescript(OLD_ROWS)

    migrate(database)

    with closing(sqlite3.connect(database)) as connection:
        contracts = connection.execute("SELECT contract_disclosure FROM links ORDER BY id")
        assert contracts.fetchall() == [("confidential",), (None,)]
        [(answers, initial)] = connection.execute("SELECT answers, initial_answers FROM drafts")
    assert json.loads(answers) == {"preset": "confidential", "contract": "30"}
    assert json.loads(initial) == {"preset": "confidential", "contract": "20"}
