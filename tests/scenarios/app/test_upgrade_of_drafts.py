"""An upgrade moves what steers a draft out of its stored answers, and loses none of it."""

from __future__ import annotations

import json
from datetime import date
from pathlib import Path

import pytest

from bot.app.admin.startup import open_configured_database
from bot.framework.forms.draft import Control, Draft, FormState, Replacement
from bot.framework.forms.typed_messages import TypedMessage
from storage.store import Store
from tests.support.releases.saved import RELEASES_DIR, connect, install_release

PERSON_ID = 1
MESSAGE_ID = 987_654
INITIAL = {"files": "", "hidden": " guests", "preset": "7"}
WAITING = {"title": "Съезд", "hidden": "guests", "asked": "end", "source": "inbox_item:3"}
ANSWERS = {
    "title": "Совет",
    "hidden": "host  guests",
    "preset": "7",
    "warned": "4000000000",
    "silent": "yes",
    "typed_day": "2027-02-01",
    "added": "<b>Ещё</b>",
    "correction": "в 16",
    "asked": "end place",
    "waiting": json.dumps(WAITING),
    "late": "yes",
}
CONTROL_KEYS = ANSWERS.keys() - {"title"}
CONTROL = Control(
    hidden=frozenset({"guests", "host"}),
    preset="7",
    warned=4_000_000_000,
    is_silent=True,
    typed_day=date(2027, 2, 1),
    added="<b>Ещё</b>",
    correction="в 16",
    asked=frozenset({"end", "place"}),
    waiting=Replacement(
        FormState({"title": "Съезд"}, Control(frozenset({"guests"}), asked=frozenset({"end"}))),
        "inbox_item:3",
    ),
    is_late=True,
)
HANDS = {"selected": "1", "silent": "2 3"}


def insert_draft(form: str, subject: int, answers: dict[str, str], initial: dict[str, str]) -> str:
    return f"""INSERT INTO drafts
        (person_id, form, subject, step, answers, initial_answers, version, is_open, changed_at)
        VALUES ({PERSON_ID}, '{form}', {subject}, 'start', '{json.dumps(answers)}',
            '{json.dumps(initial)}', {subject}, 0, 0)"""


INSERT_MESSAGE = f"""INSERT INTO typed_messages
    (person_id, message_id, form, subject, step, given, earlier, fingerprints, record_type,
        record_id, changed_at)
    VALUES ({PERSON_ID}, {MESSAGE_ID}, 'meeting', 901, 'start', '{{"typed_day": "2027-02-01"}}',
        '{{"typed_day": null, "correction": "в 15", "end": "12"}}', '', '', 0, 0)"""


def check_converted(store: Store) -> None:
    initial_control = Control(frozenset({"guests"}), preset="7")
    full = Draft(
        "meeting", 901, "start", {"title": "Совет"}, 901, {"files": ""}, CONTROL, initial_control
    )
    assert store.drafts.find(PERSON_ID, "meeting", 901) == full
    assert not store.drafts.find(PERSON_ID, "meeting", 902).has_changes
    assert store.drafts.find(PERSON_ID, "hands", 903).state == FormState(HANDS)
    assert store.typed_messages.find(PERSON_ID, MESSAGE_ID) == TypedMessage(
        MESSAGE_ID,
        "meeting",
        901,
        "start",
        earlier={"end": "12"},
        given_control=Control(typed_day=date(2027, 2, 1)),
        earlier_control=Control(correction="в 15"),
    )


@pytest.mark.parametrize("release", ["1.3.0", "1.4.0", "1.5.0"])
async def test_each_control_key_leaves_the_stored_answers(release: str, tmp_path: Path):
    settings, _facts = install_release(RELEASES_DIR / release, tmp_path)
    with connect(settings) as connection:
        connection.execute(insert_draft("meeting", 901, ANSWERS, INITIAL))
        connection.execute(insert_draft("meeting", 902, INITIAL, INITIAL))
        connection.execute(insert_draft("hands", 903, HANDS, HANDS))
        connection.execute(INSERT_MESSAGE)

    database = await open_configured_database(settings)
    try:
        await database.transaction(check_converted)
    finally:
        await database.close()
