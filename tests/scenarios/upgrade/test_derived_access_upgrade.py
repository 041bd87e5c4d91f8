"""The upgrade ends access that rested only on a listed address or on a removed contact."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from storage.sqlite import open_database
from tests.support.legacy_data import unpack_data_folder

pytestmark = pytest.mark.sqlite_only

OLD_DATA = """
    INSERT INTO people (id, ref, language, created_at)
    VALUES (901, 'signed in', 'ru', 1), (902, 'only listed', 'ru', 1), (903, 'removed', 'ru', 1);
    INSERT INTO identities (person_id, channel, address, verified_at)
    VALUES (901, 'email', 'a@example.org', 9000000000000000), (902, 'email', 'b@example.org', NULL);
    INSERT INTO representatives
    (id, organisation_id, person_id, position, phone, email, authority, is_voting, since, source)
    SELECT id, 1, id, '', '', '', 'contact', 0, 1, 'a list' FROM people WHERE id > 900;
    UPDATE representatives SET ended_at = 2 WHERE id = 903;
    INSERT INTO invitations (id, sha256, organisation_id, contact_id, made_by, made_at, expires_at)
    SELECT id, ref, 1, id, 1, 1, 9000000000000000 FROM people WHERE id > 900;
"""


async def test_only_the_listed_contact_and_their_invitation_remain(tmp_path: Path) -> None:
    path = unpack_data_folder(tmp_path).database_path
    with closing(sqlite3.connect(path)) as connection:
        connection.executescript(OLD_DATA)
    await (await open_database(path)).close()
    with closing(sqlite3.connect(path)) as connection:
        for query, expected in (
            ("SELECT id FROM representatives WHERE id > 900 AND ended_at IS NULL", 902),
            ("SELECT id FROM invitations WHERE id > 900 AND revoked_at IS NULL", 902),
            ("SELECT person_id FROM identities WHERE person_id > 900", 901),
        ):
            assert connection.execute(query).fetchall() == [(expected,)]
