"""Hostile input in the meeting, ballot, milestone and announcement forms."""

from __future__ import annotations

from collections.abc import AsyncIterator, Callable
from dataclasses import dataclass
from typing import Any

import pytest

from tests.support import users
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps import absentee, meetings
from tests.support.steps.meetings import MANUFACTURER, set_up_members
from tests.support.steps.roadmap import add_item
from tests.support.world import World

ORGANISER, MEMBER = users.ORGANISER, users.APPLICANT
ORGANISATION_NAME = users.participant(MANUFACTURER).short_name
INVISIBLE_TEXT = "\u200b\u202e\u2066 \u2060\ufeff\u00ad"
TOO_LONG, EMPTY = "слишком длинн", "Ответ пуст"
OPEN_STEP = "SELECT form, step FROM drafts WHERE is_open = 1"
NEEDS_TEXT, NEEDS_CHOICE = "Здесь нужен ответ текстом", "Выберите один из ответов на кнопках"
FILE_LISTED = "Файлы: photo.jpg"
POLL: dict[str, Any] = {
    "poll": {
        "id": "1",
        "question": "Кто за?",
        "options": [{"text": "Я", "voter_count": 1, "persistent_id": "1"}],
        "total_voter_count": 1,
        "is_closed": False,
        "is_anonymous": True,
        "type": "regular",
        "allows_multiple_answers": False,
        "allows_revoting": False,
        "members_only": False,
    },
    "forward_origin": {"type": "hidden_user", "sender_user_name": "Чужой", "date": 1},
}
EXPECTED_REPLIES = {
    "text": (TOO_LONG, EMPTY, EMPTY, NEEDS_TEXT, NEEDS_TEXT, NEEDS_TEXT),
    "choice": (NEEDS_CHOICE, NEEDS_CHOICE, NEEDS_CHOICE, NEEDS_CHOICE, NEEDS_CHOICE, NEEDS_CHOICE),
    "text or files": (TOO_LONG, EMPTY, EMPTY, FILE_LISTED, NEEDS_TEXT, NEEDS_TEXT),
    "choice or files": (*[NEEDS_CHOICE] * 3, FILE_LISTED, NEEDS_CHOICE, NEEDS_CHOICE),
    "formatted": ("Текст длиннее", EMPTY, EMPTY, FILE_LISTED, NEEDS_TEXT, NEEDS_TEXT),
}
"""By question kind: replies to long, blank, invisible text, a photo, poll and sticker."""


async def send_hostile_inputs(world: World, person: int) -> AsyncIterator[str]:
    """Send each hostile input in turn and yield the bot's reply."""
    telegram = world.telegram
    senders: tuple[Callable[[], object], ...] = (
        lambda: telegram.say(person, "и" * 4090),
        lambda: telegram.say(person, "\u00a0 \u3000\n "),
        lambda: telegram.say(person, INVISIBLE_TEXT),
        lambda: telegram.send_file(person, "a.jpg", b"x", mime="image/jpeg", as_photo=True),
        lambda: telegram._send_message(person, kind="poll", content=POLL),
        lambda: telegram.send_sticker(person),
    )
    for send_input in senders:
        world.clock.tick(seconds=10)
        before = len(world.messages(person))
        send_input()
        await world.settle()
        assert len(world.messages(person)) == before + 1, "exactly one reply per input"
        yield world.screen(person)


@dataclass(frozen=True)
class FormCase:
    """A form and the valid answers that complete it."""

    name: str
    path: tuple[str, ...]
    """The command and button labels that open the form."""
    answers: tuple[tuple[str, str], ...]
    """(question kind, valid answer) pairs, in order."""
    review_line: str
    """Text expected on the final screen."""
    person: int = ORGANISER


FORM_CASES = (
    FormCase(
        "a meeting",
        ("/meetings", ru("meeting-new")),
        (
            ("text or files", meetings.TITLE),
            ("text or files", meetings.WHEN),
            ("choice or files", ru("meeting-mode-hall")),
            ("text or files", meetings.PLACE),
            ("text or files", meetings.AGENDA),
        ),
        f"{meetings.PLACE}",
    ),
    FormCase(
        "a ballot",
        ("/ballots", ru("absentee-new"), ru("ballot-kind-motion")),
        (("text or files", "Провести собрание в Бердске"),),
        "Провести собрание в Бердске",
    ),
    FormCase(
        "a milestone",
        ("/roadmap", ru("roadmap-add")),
        (("text", "Выставка кластера"), ("text", "15.08.2026")),
        "15 августа",
    ),
    FormCase(
        "a report",
        ("/roadmap", "Каталог", ru("report-new")),
        (("formatted", "Каталог издан", "вчера"),),
        "Каталог издан",
        MEMBER,
    ),
)


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """A cluster with a scheduled meeting and one milestone."""
    await set_up_members(world)
    await meetings.call_meeting(world)
    await world.presses(MEMBER, ru("rsvp-coming"))
    await add_item(world, "Каталог", ORGANISATION_NAME, "01.08.2026", ru("phase-initiation"))
    return world


async def _navigate(world: World, person: int, command: str, *labels: str) -> str:
    await world.says(person, command)
    return await world.presses(person, *labels)


@pytest.mark.parametrize("form", FORM_CASES, ids=lambda form: form.name)
async def test_form_survives_hostile_input_at_every_question(
    cluster: World, form: FormCase
) -> None:
    prompt = await _navigate(cluster, form.person, *form.path)
    for kind, *answers in form.answers:
        step = await cluster.rows(OPEN_STEP)
        replies = [text async for text in send_hostile_inputs(cluster, form.person)]
        for reply, expected in zip(replies, EXPECTED_REPLIES[kind], strict=True):
            assert expected in reply
        assert await cluster.rows(OPEN_STEP) == step != []
        cluster.clock.tick(seconds=10)
        prompt = await cluster.says(form.person, *answers)
    if ru("form-skip") in cluster.labels(form.person):
        prompt = await cluster.presses(form.person, ru("form-skip"))
    assert form.review_line in prompt


SHORT_FORMS = {
    "meeting cancellation": (
        "text",
        ORGANISER,
        ("/meetings", meetings.TITLE, ru("meeting-cancel")),
    ),
    "an announcement": ("formatted", ORGANISER, ("/announce",)),
}


@pytest.mark.parametrize(("kind", "person", "path"), SHORT_FORMS.values(), ids=SHORT_FORMS)
async def test_hostile_input_does_not_submit_a_short_form(
    cluster: World, kind: str, person: int, path: tuple[str, ...]
) -> None:
    before = await _snapshot(cluster)
    await _navigate(cluster, person, *path)
    step = await cluster.rows(OPEN_STEP)
    replies = [text async for text in send_hostile_inputs(cluster, person)]
    for reply, expected in zip(replies, EXPECTED_REPLIES[kind], strict=True):
        assert expected in reply
    assert await cluster.rows(OPEN_STEP) == step != []
    assert await _snapshot(cluster) == before


async def _snapshot(world: World) -> list[tuple[object, ...]]:
    rows = [
        await world.rows(f"SELECT * FROM {table}")
        for table in ("meetings", "action_items", "reports", "announcements")
    ]
    return [row for table in rows for row in table]


async def test_report_accepts_a_photo_and_rejects_bad_files(cluster: World) -> None:
    await _navigate(cluster, MEMBER, "/roadmap", "Каталог", ru("report-new"))
    await cluster.says(MEMBER, "Каталог издан")
    for name, error in (("a.exe", "не принят"), ("a.pdf", "Файл пуст")):
        content = b"" if "пуст" in error else b"text"
        assert error in await cluster.sends_file(MEMBER, name, content, mime="application/pdf")
    photo = await cluster.sends_file(MEMBER, "a.jpg", b"x", mime="image/jpeg", as_photo=True)
    assert "Файлы: photo" in photo


async def test_button_of_one_form_does_not_answer_another(cluster: World) -> None:
    await _navigate(cluster, ORGANISER, "/menu", ru("shortcut-meeting"))
    prompt = await cluster.says(ORGANISER, "Выставка", "20 марта в 11:00")
    old_button = await cluster._find_button(ORGANISER, ru("meeting-mode-hall"))
    cluster.clock.tick(seconds=1)
    await _navigate(cluster, ORGANISER, "/ballots", ru("absentee-new"))
    cluster.telegram.press(ORGANISER, *old_button)
    await cluster.settle()
    next_prompt = cluster.screen(ORGANISER)
    assert ru("meeting-say-later") in cluster.labels(ORGANISER), "the meeting's form continues"
    cluster.clock.tick(seconds=3)  # any sooner, it would be a double tap
    for _ in range(2):
        cluster.telegram.press(ORGANISER, *old_button)
        await cluster.settle()
        assert "Эта кнопка устарела" in cluster.alert(ORGANISER)
    review = await absentee.compose_vote(cluster)
    assert absentee.QUESTION in review
    assert prompt not in review
    await _navigate(cluster, ORGANISER, "/menu", ru("shortcut-meeting"), ru("form-resume"))
    assert cluster.screen(ORGANISER).endswith(next_prompt.rpartition("\n\n")[2])
