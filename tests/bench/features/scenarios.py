"""The scripts that the registry cannot suggest: long inputs, and the costliest use of a route.

A plug-in's `tests/plugins/NAME/bench.py` may add to them with `SCRIPTS`.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date, timedelta

from bot.features.announcements.callbacks import Acknowledge, Place
from bot.features.assembly.callbacks import (
    CallMeetingFromPoll,
    CastVote,
    ShowAgendaItem,
    ShowMinutes,
)
from bot.features.assembly.models import ASSEMBLY_ID, FOR, Presence, Rsvp
from bot.features.bodies import forms as bodies
from bot.features.inbox.callbacks import FileItem, SendToOrganisers, ShowInboxItem
from bot.features.meetings.attendance.callbacks import RecordRsvp, SetGuestPresence
from bot.features.minutes.callbacks import FixMinutesTypo, SignMinutes
from bot.features.people import callbacks as people
from bot.features.polls.callbacks import AnswerPoll
from bot.features.roadmap.callbacks import NewRoadmapItem
from bot.features.roadmap.rows import MAX_ROWS
from bot.framework.confirmation import Confirm
from bot.framework.feature import Command
from bot.framework.forms.callbacks import EditAnswer, SubmitForm
from bot.framework.forms.question_types import Widget
from bot.framework.records.callbacks import EditRecord
from bot.runtime.inbound.events import MAX_RICH_TEXT_CHARS
from tests.bench.features.clusters import (
    FIRST_ADDED,
    ISSUED,
    OPEN_VOTE,
    PLANNED,
    RUNNING,
    SAMPLE,
    Size,
)
from tests.bench.features.scripts import CHAT, GROUP, WEBSITE, Paste, Script, Sql, Wait, describe
from tests.bench.features.seeded import SEED, list_companies
from tests.bench.features.texts import MESSAGE_CHARS, list_long_texts
from tests.support.crawl import assembly as crawled
from tests.support.crawl.cluster import SENT_NEWS
from tests.support.crawl.roles import LEFT, NEIGHBOUR, Role
from tests.support.plugins import ALL_FEATURES, collect_items
from tests.support.years import Texts

STAFF = Role.ORGANISER
CHAT_LENGTHS = (1000, MESSAGE_CHARS, MAX_RICH_TEXT_CHARS)
"""Many questions refuse more than the first unread. The last is that of a rich message."""
_END_BUSINESS = (
    "UPDATE meetings SET closed_at = starts_at WHERE closed_at IS NULL",
    "UPDATE ballots SET cancel_reason = 'Отменено' WHERE closed_at IS NULL",
)
"""Organisations on the roll of an open meeting or ballot cannot be merged."""
_GUEST_ID = list(Role).index(Role.GUEST)
"""People are numbered in the order of their roles, but LISTED comes last."""
_PENDING_APPLICATION_ID = 2
_NEXT_INBOX_ITEM_ID = 7000
_SET_NEXT_INBOX_ITEM_ID = (
    f"UPDATE sqlite_sequence SET seq = {_NEXT_INBOX_ITEM_ID - 1} WHERE name = 'inbox_items'"
)


def _make_road_map(size: Size) -> str:
    """Return 5 rows at the usual size, and the most that are accepted at ten times the items."""
    texts, rows = Texts(SEED), []
    for number in range(min(size.items // 2, MAX_ROWS)):
        due = date(2026, 5, 4) + timedelta(weeks=number)
        owner = list_companies()[number % 20].name
        rows.append(f"{texts.sentence(3)} — {owner} — {due:%d.%m.%Y}")
    return "\n".join(rows)


SCRIPTS = (
    Script("pasted road map", STAFF, [NewRoadmapItem(), Paste(_make_road_map), SubmitForm]),
    Script("CastVote in a hall", Role.MAIN, [CastVote(RUNNING, 0, 0, FOR)]),
    Script("CastVote remotely", Role.MAIN, [CastVote(OPEN_VOTE, 0, 0, FOR)]),
    Script("CastVote for a member", STAFF, [CastVote(OPEN_VOTE, NEIGHBOUR, 0, FOR)]),
    Script("RecordRsvp for a member", STAFF, [RecordRsvp(PLANNED, Rsvp.COMING, NEIGHBOUR)]),
    Script("SignMinutes", Role.MAIN, [ShowMinutes(ISSUED), SignMinutes]),
    Script(
        "MergeOrganisations with a voter",
        STAFF,
        [people.MergeOrganisations(LEFT, FIRST_ADDED), Confirm],
        setup=[(STAFF, Sql(statement)) for statement in _END_BUSINESS],
    ),
    Script(
        "notes in a meeting",
        STAFF,
        [ShowAgendaItem(RUNNING + 1), "Слушали доклад о плане", "Решили: утвердить план"],
        interfaces=[CHAT],
    ),
    Script(
        "FixMinutesTypo",
        STAFF,
        [FixMinutesTypo(ISSUED), "медицинских", "врачебных", SubmitForm],
        form="minutes_typo",
    ),
    Script(
        "EditRecord of the assembly",
        STAFF,
        [EditRecord(ASSEMBLY_ID, "body"), EditAnswer(0, bodies.NOTICE_DAYS), "12", SubmitForm],
        form="body_edit",
    ),
    Script(
        "WriteToApplicant",
        STAFF,
        [people.WriteToApplicant(_PENDING_APPLICATION_ID), "Пришлите устав", SubmitForm],
        form="application_message",
    ),
    Script(
        "FileItem",
        STAFF,
        [ShowInboxItem(_NEXT_INBOX_ITEM_ID), FileItem],
        setup=[
            (STAFF, Sql(_SET_NEXT_INBOX_ITEM_ID)),
            (Role.THIRD_MEMBER, Command("menu")),
            (Role.THIRD_MEMBER, "Мы согласны"),
            (Role.THIRD_MEMBER, SendToOrganisers),
        ],
    ),
    Script("CallMeetingFromPoll", STAFF, [CallMeetingFromPoll(SAMPLE, "2026-03-20T12:00+07:00")]),
    Script(
        "SetGuestPresence", STAFF, [SetGuestPresence(crawled.RUNNING, _GUEST_ID, Presence.ABSENT)]
    ),
    Script("the jobs of eight days", STAFF, [Wait(8)], interfaces=[CHAT]),
    *collect_items("bench", "SCRIPTS"),
)


def list_long_messages() -> Iterator[Script]:
    """Yield the longest messages that members and strangers can send outside a form."""
    for role in (Role.MAIN, Role.OUTSIDER, Role.STRANGER):
        steps = []
        for length in CHAT_LENGTHS:
            for text in list_long_texts(length):
                steps += [Command("menu"), text]
        yield Script("long messages", role, steps, interfaces=[CHAT], may_be_refused=True)


def list_group_scripts() -> Iterator[Script]:
    """Yield the presses that act in a group, and the longest replies and commands there."""
    texts = list_long_texts(MESSAGE_CHARS)
    commands = [
        replace(each, text=f"/start {each.text}"[:MESSAGE_CHARS], question="/start")
        for each in texts
    ]
    for role in (Role.MAIN, Role.STRANGER):
        for button in (RecordRsvp, AnswerPoll, Acknowledge(SENT_NEWS, 0, Place.CARD)):
            yield Script(f"{describe(button)} in a group", role, [button], interfaces=[GROUP])
        yield Script("long messages in a group", role, texts + commands, interfaces=[GROUP])


def list_long_answers(scripts: Iterable[Script]) -> Iterator[Script]:
    """Yield the longest answers to each typed question that a member or stranger is asked."""
    by_form = {each.form: each for each in scripts if each.form and each.role is not STAFF}
    for route in ALL_FEATURES.forms:
        if route.form.name not in by_form:
            continue
        script = by_form[route.form.name]
        chat_steps, page_steps = [], []
        for question in route.form.questions:
            is_typed = question.widget in {Widget.LINE, Widget.TEXTAREA}
            if is_typed or question.key == route.form.questions[0].key:
                page_steps += list_long_texts(question.text.max_page_chars, question.key)
                for length in CHAT_LENGTHS:
                    chat_steps += list_long_texts(length, question.key)
        for interface, steps in ((CHAT, chat_steps), (WEBSITE, page_steps)):
            if interface in script.interfaces:
                yield replace(
                    script,
                    name=f"long answers to {script.name}",
                    setup=[*script.setup, (script.role, script.steps[0])],
                    steps=steps,
                    interfaces=[interface],
                    may_be_refused=True,
                )
