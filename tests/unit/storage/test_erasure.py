"""Whoever adds a column that names a person has to decide what erasure does with it."""

from __future__ import annotations

from zoneinfo import ZoneInfo

from bot.framework.i18n import Translator
from bot.lib.plugins import list_installed
from storage.people.privacy import ERASURE, list_references
from storage.plugin_tables import read_owners
from tests.support.database import MINUTE, NOW, DatabaseHarness

# Rows of an organisation or the cluster. They stay, and name a person who has no name.
KEPT = """
action_items.changed_by action_items.assignee_id activity.actor_id activity.person_id
changes.author_id dissents.author_id group_chats.id inbox_answers.author_id invitations.made_by
listings.listed_by meetings.chair_id meetings.secretary_id minutes.asked_id minutes.issued_by
minutes.scanned_by minutes.signed_by people.merged_into_id responses.answered_by
minutes.awaited_scan_by seats.attendee_id seats.rsvp_by votes.person_id ballot_comments.author_id
"""


def test_erasure_knows_every_column_that_names_a_person():
    kept = {tuple(name.split(".")) for name in KEPT.split()}

    assert kept.isdisjoint(ERASURE)
    assert kept | ERASURE.keys() == list_references().keys()


def test_every_table_that_names_a_person_has_a_title_and_no_secret_has_a_label():
    texts = Translator(ZoneInfo("UTC"))
    installed = list_installed()
    always_empty = {table for table, owner in read_owners().items() if owner not in installed}
    untitled = {"group_chats", *always_empty}
    for (table, _column), columns in list_references().items():
        assert table in untitled or texts.choose_key(f"data-table-{table}", ""), table
        for column in columns:
            if any(word in column for word in ("sha256", "hash", "token", "salt", "code", "body")):
                assert not texts.choose_key(f"data-column-{column}", ""), column


async def test_erasure_is_idempotent_and_leaves_others_alone(db: DatabaseHarness):
    def dump() -> list[object]:
        return [db.rows(f"SELECT * FROM {table} ORDER BY 1") for table, _column in ERASURE]

    erased, colleague = await db.add_people(2)
    await db.add_representative(await db.add_organisation(), erased)
    await db.run(lambda s: s.privacy.erase(erased, NOW))
    before = dump()
    await db.run(lambda s: s.privacy.erase(erased, NOW + MINUTE))

    assert dump() == before
    assert db.rows("SELECT name FROM people ORDER BY id") == [(None,), ("Имя-1",)]
    assert db.rows("SELECT person_id FROM identities") == [(colleague,)]
