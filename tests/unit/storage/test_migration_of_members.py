"""What the upgrade from 1.0.0 works out about the members of bodies."""

from __future__ import annotations

import json
import shutil
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from storage.migrate import list_migrations, migrate

pytestmark = pytest.mark.sqlite_only

HIDDEN = json.dumps({"hidden": "ballot_correction ballot_elected_body"})
OLD_ROWS = f"""
INSERT INTO people (id, ref, language, created_at) VALUES (1, 'p', 'ru', 0);
INSERT INTO organisations (id, full_name, short_name, folded_name, status)
VALUES (1, 'A', 'A', 'a', 'votes'), (2, 'B', 'B', 'b', 'votes');
INSERT INTO bodies (id, name) VALUES (2, 'Elected'), (3, 'Edited'), (4, 'Listed');
INSERT INTO body_members VALUES (2, 1), (3, 1), (3, 2), (4, 1);
INSERT INTO meetings (id, ref, body_id, is_remote, title, starts_at, ends_at, files)
VALUES (1, 'm', 1, 0, 'Meeting', 0, 9, '');
INSERT INTO agenda_items (id, meeting_id, number, title, files, is_late, is_reached, heard, spoke, decided)
VALUES (1, 1, 1, 'Elections', '', 0, 1, '', '', '');
INSERT INTO ballots (
    id, meeting_id, agenda_item_id, question, kind, options, seats, max_marks, procedure, quorum, threshold, base,
    legal_force, is_procedural, left_out_ids, subject_kind, subject_id, opened_at, closed_at, verdict, final_at, file_sha256
)
SELECT id, 1, 1, 'Elect', 'choice', '[]', 1, 1, 'open', 'none', 'majority', 'participating',
    'advisory', 0, '', 'body', id, 1, 2, 'adopted', 10, 'sha'
FROM bodies WHERE id IN (2, 3);
INSERT INTO decisions (year, number, ballot_id, decided_on, winners) SELECT 2026, id, id, '2026-03-02', 'A' FROM ballots;
UPDATE bodies SET election_id = 2 WHERE id = 2;
INSERT INTO changes (subject_type, subject_id, action, field, old_value, at)
VALUES ('body', 3, 'edited', 'body_name', 'Old name', 30);
INSERT INTO activity (at, act, is_by_organiser, organisation_id, value) VALUES
    (5, 'organisation_added', 1, 1, 'votes'), (5, 'body_joined', 1, 1, 'Old name'), (5, 'body_joined', 1, 1, 'Listed'),
    (10, 'body_elected', 0, 1, 'Elected'), (20, 'body_joined', 1, 2, 'Old name');
INSERT INTO drafts (person_id, form, subject, step, answers, version, is_open, changed_at, initial_answers)
VALUES (1, 'ballot', 1, 'review', '{HIDDEN}', 1, 0, 0, '{HIDDEN}');
"""  # noqa: E501 - SQL with constants


def test_each_member_gets_its_election_and_each_act_its_body(tmp_path: Path):
    released = tmp_path / "migrations"
    released.mkdir()
    for _version, path in list_migrations():
        if path.name.endswith("_how_members_came.sql"):
            break
        shutil.copy(path, released)
    database = tmp_path / "veche.db"
    migrate(database, released)
    with closing(sqlite3.connect(database)) as connection:
        connection.executescript(OLD_ROWS)

    migrate(database)

    with closing(sqlite3.connect(database)) as connection:
        members = connection.execute("SELECT * FROM body_members ORDER BY 1, 2").fetchall()
        acts = connection.execute("SELECT body_id FROM activity ORDER BY id").fetchall()
        [(answers,)] = connection.execute("SELECT answers FROM drafts").fetchall()
    assert members == [(2, 1, 2), (3, 1, 3), (3, 2, None), (4, 1, None)]
    assert acts == [(None,), (3,), (4,), (2,), (3,)]
    assert json.loads(answers) == {"hidden": "ballot_correction"}
