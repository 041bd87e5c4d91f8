"""The scripts that the registry cannot suggest: long inputs, and the costliest use of a route.

A plug-in's `tests/plugins/NAME/bench.py` may add to them with `SCRIPTS`.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date, timedelta

from bot.features.assembly.callbacks import ShowAgendaItem, ShowMinutes
from bot.features.minutes.callbacks import SignMinutes
from bot.features.people import callbacks as people
from bot.features.roadmap.callbacks import NewRoadmapItem
from bot.features.roadmap.rows import MAX_ROWS
from bot.framework.confirmation import Confirm
from bot.framework.feature import Command
from bot.framework.forms.callbacks import SubmitForm
from bot.framework.forms.engine import Widget
from bot.runtime.inbound.events import MAX_RICH_TEXT_CHARS
from tests.bench.features.clusters import FIRST_ADDED, ISSUED, RUNNING, Size
from tests.bench.features.scripts import CHAT, WEBSITE, Paste, Script, Sql, Wait
from tests.bench.features.seeded import SEED, list_companies
from tests.bench.features.texts import MESSAGE_CHARS, list_long_texts
from tests.support.crawl.roles import LEFT, Role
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
                page_steps += list_long_texts(question.max_page_chars, question.key)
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
