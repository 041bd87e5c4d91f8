"""Sends labelled texts to the bot as an organiser would, and scores what its forms make of them.

In the texts of tests/fixtures/typed, now is Monday 1 February 2027, 09:00 in Moscow, and a move is
of a meeting on 18 February, 15:00 to 17:00. A field that a text states is *filled* if the draft has
the labelled value, *offered* if a button gives it, and otherwise *missed*. Any other filled
value is *wrong*.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

from bot.features.absentee.rules import split_questions
from bot.features.meetings.agenda.parser import decode_agenda
from bot.features.meetings.rules import URL
from bot.features.roadmap import forms as roadmap_forms
from bot.features.roadmap.rows import read_rows
from bot.framework.forms import engine, reading
from bot.framework.forms.engine import Draft
from bot.framework.forms.services import load_route
from bot.lib.parsing.text_folding import fold_words
from tests.support.labels import ru
from tests.support.paths import ROOT
from tests.support.steps.meetings import call_meeting
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER, add_accounts
from tests.support.world import Clock, World, make_settings

ZONE = ZoneInfo("Europe/Moscow")
NOW = datetime(2027, 2, 1, 9, tzinfo=ZONE)
FIXTURES = ROOT / "tests/fixtures/typed"
MOVED_TITLE = "Переносимое собрание"

_PRESSES = {
    "meeting": ["shortcut-meeting"],
    "date_poll": ["typed-to-vote", "ballot-kind-date_poll"],
    "opinion_poll": ["typed-to-vote", "ballot-kind-opinion_poll"],
    "choice_ballot": ["typed-to-vote", "ballot-kind-choice"],
    "motions": ["typed-to-vote", "ballot-kind-motion"],
    "milestones": ["typed-to-roadmap"],
    "move": ["typed-change-meeting"],
}
_FIELDS = {
    "meeting_title": "title",
    "meeting_start": "start",
    "meeting_until": "end",
    "meeting_place": "place",
    "meeting_link": "link",
    "meeting_agenda": "agenda",
    "meeting_reply_by": "reply_by",
    "poll_question": "question",
    "poll_dates": "options",
    "poll_options": "options",
    "poll_until": "deadline",
    "ballot_question": "question",
    "ballot_options": "options",
    "absentee_open_until": "deadline",
}
_MAX_CHARS = {"title": 120, "place": 150, "question": 200}
Case = Mapping[str, Any]


class Verdict(StrEnum):
    FILLED = "filled"
    OFFERED = "offered"
    MISSED = "missed"
    WRONG = "wrong"


@dataclass(frozen=True)
class Finding:
    field: str
    verdict: Verdict
    got: object
    wanted: object


def load_cases(path: Path) -> list[Case]:
    cases = json.loads(path.read_text(encoding="utf-8"))
    return [case for case in cases if case["job"] in _PRESSES]


async def open_cluster(folder: Path) -> World:
    """Start a cluster in Moscow, with voters and the meeting that the texts move."""
    world = await World.open(make_settings(folder, time_zone=ZONE), clock=Clock(NOW))
    add_accounts(world.telegram)
    await add_voters(world, 2, 3)
    await call_meeting(world, title=MOVED_TITLE, when="18.02.2027 15:00-17:00", link="")
    return world


async def return_to_menu(world: World) -> None:
    """Delete the draft that the last text has left, and open the menu."""
    if draft := await _find_draft(world):
        await as_organiser(world, lambda r: r.store.drafts.delete(r.actor.id, draft))
    world.app.update_receiver._dispatcher._throttle._buckets.clear()
    await world.says(ORGANISER, "/menu")


async def send_to_job(world: World, case: Case) -> None:
    """Send a text, and press its job."""
    await world.says(ORGANISER, case["text"])
    await world.presses(ORGANISER, *map(ru, _PRESSES[case["job"]]))
    if case["job"] == "move":
        await world.presses(ORGANISER, MOVED_TITLE)


async def score(world: World, case: Case) -> list[Finding]:
    """Send a text to its job, and judge the draft."""
    await return_to_menu(world)
    await send_to_job(world, case)
    draft = await _find_draft(world)
    wanted = {key.removesuffix("_words"): value for key, value in case["want"].items()}
    if draft is None:
        return [Finding(field, Verdict.MISSED, None, value) for field, value in wanted.items()]
    if case["job"] == "milestones":
        return list(_judge_rows(draft, case["text"], wanted["rows"]))
    return list(_judge_fields(case, await _list_readings(world, draft), wanted))


async def _find_draft(world: World) -> Draft | None:
    return await as_organiser(world, lambda r: r.store.drafts.find_open(r.actor.id))


async def _list_readings(world: World, draft: Draft) -> list[dict[str, str]]:
    """Return the changed answers of the draft as it is, and then as each offer would leave it."""

    def take_each(request: Any) -> list[Draft]:
        form = load_route(request, draft).form
        drafts = [draft]
        for question in form.questions:
            for number in reading.list_offers(draft.answers, question.key):
                at_question = engine.Draft(**{**vars(draft), "step": question.key})
                drafts.append(reading.take_offer(request, form, at_question, number))
        return drafts

    readings = []
    for each in await as_organiser(world, take_each):
        changed = dict(each.answers.items() - each.initial_answers.items())
        if day := changed.get(engine.known_day_key("meeting_start")):
            changed.setdefault("meeting_start", day)
        readings.append({_FIELDS[key]: changed[key] for key in changed.keys() & _FIELDS.keys()})
    return readings


def _judge_fields(case: Case, readings: list[dict[str, str]], wanted: Case) -> Iterator[Finding]:
    if case["job"] == "motions":
        readings = [
            {"motions" if key == "question" else key: value for key, value in each.items()}
            for each in readings
        ]
    filled = dict(readings[0])
    if case["job"] == "date_poll" and "question" not in wanted:  # it is rarely labelled
        filled.pop("question", None)
    for field in {**wanted, **filled}:
        want = wanted.get(field)
        offered = [each[field] for each in readings[1:] if field in each]
        if field in filled:
            is_right = want is not None and _matches(field, filled[field], want)
            verdict = Verdict.FILLED if is_right else Verdict.WRONG
            if not is_right and field == "start" and len(filled[field]) == len("2027-02-01"):
                verdict = Verdict.MISSED if str(want).startswith(filled[field]) else verdict
            yield Finding(field, verdict, filled[field], want)
        elif any(_matches(field, value, want) for value in offered):
            yield Finding(field, Verdict.OFFERED, offered, want)
        else:
            yield Finding(field, Verdict.MISSED, list(dict.fromkeys(offered)), want)


def _fold(text: str) -> str:
    return " ".join(fold_words(text))


def _matches(field: str, got: str, want: Any) -> bool:
    if field in _MAX_CHARS:
        is_clean = len(got) <= _MAX_CHARS[field] and not re.search(r"\d:\d\d|://", got)
        return is_clean and all(_fold(word) in _fold(got) for word in want)
    if field == "link":
        return URL.findall(got) == [want]
    if isinstance(want, str):
        local = (
            got
            if "T" not in got
            else f"{datetime.fromisoformat(got).astimezone(ZONE):%Y-%m-%dT%H:%M}"
        )
        return local == want or (field != "start" and local == f"{want}T18:00")
    items = got.splitlines()
    if field == "agenda":
        items = [line.title for line in decode_agenda(got)]
    elif field == "motions":
        items = [re.sub("(?i)^that ", "", each) for each in split_questions(got)[0]]
        want = [re.sub("(?i)^that ", "", each) for each in want]
    elif re.match(r"\d\d\.\d\d\.20", got):
        items = [
            re.sub(r"(\d\d)\.(\d\d)\.(\d{4}) ?([\d:]*).*", r"\3-\2-\1T\4", each) for each in items
        ]
        return [item.rstrip("T") for item in items] == sorted(want)
    pairs = zip(items, want, strict=False)
    return len(items) == len(want) and all(_fold(a).startswith(_fold(b)) for a, b in pairs)


def _judge_rows(draft: Draft, text: str, wanted: list[Case]) -> Iterator[Finding]:
    """Judge a road map. Its owners are no participants, so a name counts if it was read."""
    stored = draft.answers.get(roadmap_forms.TEXT, "")
    rows = []
    if roadmap_forms.is_list(draft.answers):
        rows = list(filter(roadmap_forms.is_milestone, read_rows(stored, NOW)))
    elif roadmap_forms.DUE in draft.answers:
        rows = read_rows(text, NOW)
        assert (rows[0].title, rows[0].due) == (
            stored,
            date.fromisoformat(draft.answers[roadmap_forms.DUE]),
        )
    unmatched = list(rows)
    for want in wanted:
        row = next(
            (row for row in unmatched if _matches("title", row.title, want["title_words"])), None
        )
        if row is None:
            yield from (Finding(f"row {key}", Verdict.MISSED, None, want[key]) for key in want)
            continue
        unmatched.remove(row)
        yield Finding("row title", Verdict.FILLED, row.title, want["title_words"])
        verdict = Verdict.FILLED if str(row.due) == want.get("due") else Verdict.WRONG
        yield Finding("row due", verdict, row.due, want.get("due"))
        if "owner" in want:
            is_found = _fold(want["owner"]) in map(_fold, row.names)
            yield Finding(
                "row owner",
                Verdict.FILLED if is_found else Verdict.MISSED,
                row.names,
                want["owner"],
            )
    for row in unmatched:
        yield Finding("row title", Verdict.WRONG, row.title, None)
