"""Takes labelled texts through the bot as a secretary would, and scores the records that result.

`python -m tests.support.typed_texts FILE.json...` prints the score of each set, and what was wrong
or missed. With `--offers` it also prints every offer, for a person to read.

`typed_labels` describes the labels and the verdicts, and `typed_secretary` how she answers. In all
texts, now is Monday 1 February 2027, 09:00 in Moscow, and a move is of a meeting in a hall on
18 February, 15:00 to 17:00.
"""

from __future__ import annotations

import argparse
import asyncio
import json
import sys
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory
from textwrap import indent
from typing import Any

from bot.features.absentee.rules import usual_deadline
from bot.features.assembly.models import MeetingFormat
from bot.features.meetings import rules as meeting_rules
from bot.features.polls.rules import default_deadline
from bot.framework.request import Request
from tests.support import engines
from tests.support.labels import ru
from tests.support.paths import ROOT
from tests.support.steps.meetings import PLACE, call_meeting
from tests.support.steps.people import add_by_name, as_organiser
from tests.support.steps.voters import add_voters
from tests.support.typed_labels import (
    TIME_FIELDS,
    ZONE,
    Dialogue,
    Finding,
    Record,
    Values,
    Verdict,
    judge,
    to_labelled_date,
    to_local,
)
from tests.support.typed_secretary import Secretary
from tests.support.users import ORGANISER, add_accounts
from tests.support.world import Clock, World, make_settings

NOW = datetime(2027, 2, 1, 9, tzinfo=ZONE)
FIXTURES = ROOT / "tests/fixtures/typed"
MOVED_TITLE = "Переносимое собрание"

_MOVED_ID = 1
_MOVED_START = datetime(2027, 2, 18, 15, tzinfo=ZONE)
_MOVED_LENGTH = timedelta(hours=2)
_PRESSES = {
    "meeting": ["shortcut-meeting"],
    "date_poll": ["typed-to-vote", "ballot-kind-date_poll"],
    "opinion_poll": ["typed-to-vote", "ballot-kind-opinion_poll"],
    "choice_ballot": ["typed-to-vote", "ballot-kind-choice"],
    "motions": ["typed-to-vote", "ballot-kind-motion"],
    "milestones": ["typed-to-roadmap"],
    "move": ["typed-change-meeting"],
}
Case = Mapping[str, Any]


@dataclass(frozen=True)
class Outcome:
    """What became of one text."""

    case: Case
    findings: list[Finding]
    dialogue: Dialogue
    dead_end: str = ""
    """The screen from which she found no way on. Nothing was saved then, and all is missed."""

    def list_findings(self, *verdicts: Verdict) -> list[Finding]:
        return [each for each in self.findings if each.verdict in verdicts]

    @property
    def has_wrong_date(self) -> bool:
        fields = {*TIME_FIELDS, "row due"}
        if self.case["job"] == "date_poll":
            fields.add("options")
        return any(each.field in fields for each in self.list_findings(Verdict.WRONG))

    @property
    def is_complete_invitation(self) -> bool:
        """Whether the text has a title, a start with its hour, and a place or link."""
        want = self.case["want"]
        has_where = "place_words" in want or "link" in want
        has_hour = "T" in want.get("start", "")
        return self.case["job"] == "meeting" and "title_words" in want and has_hour and has_where

    @property
    def needed_typing(self) -> bool:
        """Whether she typed anything that the text states, or could not send it at all."""
        return bool(self.dead_end or self.dialogue.typed & _list_wanted(self.case).keys())


class Cluster(World):
    """A world that can go back to its first state, and that delivers nothing after that."""

    _first_state = b""

    async def keep_state(self) -> None:
        path = self.settings.database_path
        self._first_state = await engines.current.dump(self.app.database, path)

    async def reset(self) -> None:
        """Forget the drafts and records of earlier texts. The chat keeps its messages."""
        path = self.settings.database_path
        await engines.current.load(self.app.database, path, self._first_state)
        self.app.update_receiver._dispatcher._throttle._buckets.clear()

    async def _run_workers(self) -> bool:
        if not self._first_state:
            return await super()._run_workers()
        await self.app.update_receiver.drain()
        return False


def load_cases(path: Path) -> list[Case]:
    cases = json.loads(path.read_text(encoding="utf-8"))
    return [case for case in cases if case["job"] in _PRESSES]


async def open_cluster(folder: Path) -> Cluster:
    """Start a cluster in Moscow, with a voter and the meeting that the texts move."""
    world = await Cluster.open(make_settings(folder, time_zone=ZONE), clock=Clock(NOW))
    add_accounts(world.telegram)
    await add_voters(world, 2)
    when = f"{_MOVED_START:%d.%m.%Y %H:%M}-{_MOVED_START + _MOVED_LENGTH:%H:%M}"
    await call_meeting(world, title=MOVED_TITLE, when=when, link="", agenda="Разное")
    await world.says(ORGANISER, "/menu")
    await world.keep_state()
    return world


async def send_to_job(world: World, case: Case) -> None:
    """Send a text, and press its job."""
    await world.says(ORGANISER, case["text"])
    await world.presses(ORGANISER, *map(ru, _PRESSES[case["job"]]))
    if case["job"] == "move":
        await world.presses(ORGANISER, MOVED_TITLE)


async def score(world: Cluster, case: Case) -> Outcome:
    """Take a text to its saved record, and judge that. A row's owner is made a participant."""
    wanted = _list_wanted(case)
    await world.reset()
    if owners := {row["owner"] for row in wanted.get("rows", ()) if row.get("owner")}:
        await add_by_name(world, *sorted(owners))
    with suppress(LookupError):  # without the job's button there is no form, which is a dead end
        await send_to_job(world, case)
    secretary = Secretary(world, wanted)
    dialogue = secretary.dialogue
    if not await secretary.finish_form():
        labels = [each for each in judge(Record({"rows": []}), wanted, dialogue) if each.wanted]
        missed = [Finding(each.field, Verdict.MISSED, None, each.wanted) for each in labels]
        return Outcome(case, missed, dialogue, dead_end=world.screen(ORGANISER))
    record = await as_organiser(world, lambda request: _read_record(request, case))
    return Outcome(case, list(judge(record, wanted, dialogue)), dialogue)


async def score_all(folder: Path, cases: Sequence[Case]) -> list[Outcome]:
    """Score these texts in a new cluster, whose data go into `folder`."""
    world = await open_cluster(folder)
    try:
        return [await score(world, case) for case in cases]
    finally:
        await world.close()


def _list_wanted(case: Case) -> Values:
    wanted = {key.removesuffix("_words"): label for key, label in case["want"].items() if label}
    if case["job"] == "move" and "T" not in wanted.get("start", "T"):  # a new day keeps the hour
        wanted["start"] += f"T{_MOVED_START:%H:%M}"
    return wanted


# The saved record. Each text begins with one meeting, and with no poll or milestone.


def _read_record(request: Request, case: Case) -> Record:
    match case["job"]:
        case "meeting":
            return _read_meeting(request)
        case "move":
            return _read_move(request)
        case "date_poll" | "opinion_poll":
            return _read_poll(request, is_question_labelled="question_words" in case["want"])
        case "milestones":
            return _read_milestones(request)
        case _:
            return _read_ballots(request)


def _list_ids(request: Request, table: str) -> list[int]:
    cursor = request.store.sql._connection.execute(f"SELECT id FROM {table} ORDER BY id")
    return [row[0] for row in cursor.fetchall()]


def _read_meeting(request: Request) -> Record:
    _moved_id, meeting_id = _list_ids(request, "meetings")
    meeting = request.store.meetings.get(meeting_id)
    agenda = meeting_rules.to_lines(request.store.agenda.list_for(meeting_id))
    values = {
        "title": meeting.title,
        "start": to_local(meeting.starts_at),
        "end": to_local(meeting.ends_at),
        "place": meeting.place,
        "link": meeting.link,
        "agenda": [line.title for line in agenda],
        "reply_by": to_local(meeting.reply_by),
    }
    return Record(values, {"end": to_local(meeting_rules.default_end(meeting.starts_at, agenda))})


def _read_move(request: Request) -> Record:
    meeting = request.store.meetings.get(_MOVED_ID)
    values = {
        "start": to_local(meeting.starts_at),
        "end": to_local(meeting.ends_at),
        "place": meeting.place,
        "link": meeting.link,
        "reply_by": to_local(meeting.reply_by),
    }
    defaults = {"start": to_local(_MOVED_START), "end": to_local(meeting.starts_at + _MOVED_LENGTH)}
    if meeting.format != MeetingFormat.ONLINE:
        defaults["place"] = PLACE
    return Record(values, defaults)


def _read_poll(request: Request, *, is_question_labelled: bool) -> Record:
    """A date poll's question is rarely labelled, and without a label it is not judged."""
    [poll] = map(request.store.polls.find, _list_ids(request, "polls"))
    dates = poll.titles if poll.is_on_dates else []
    values: dict[str, object] = {
        "options": list(map(to_labelled_date, dates)) or poll.titles,
        "deadline": to_local(poll.closes_at),
    }
    if is_question_labelled or not poll.is_on_dates:
        values["question"] = poll.question
    usual = default_deadline(dates, request.local_now, request.app.calendar)
    return Record(values, {"deadline": to_local(usual)})


def _read_ballots(request: Request) -> Record:
    _moved_id, vote_id = _list_ids(request, "meetings")
    vote = request.store.meetings.get(vote_id)
    ballots = request.store.ballots.list_for_meeting(vote_id)
    values: dict[str, object] = {"deadline": to_local(vote.ends_at)}
    if ballots[0].options:
        values["question"] = ballots[0].question
        values["options"] = [option.title for option in ballots[0].options]
    else:
        values["motions"] = [ballot.question for ballot in ballots]
    days = request.store.bodies.get(vote.body_id).min_ballot_days
    usual = usual_deadline(request.app.calendar, vote.starts_at, days)
    return Record(values, {"deadline": to_local(usual)})


def _read_milestones(request: Request) -> Record:
    rows = []
    for item in map(request.store.action_items.get, _list_ids(request, "action_items")):
        owner = None
        if item.organisation_id:
            owner = request.store.organisations.get(item.organisation_id).name
        rows.append({"title": item.text, "due": item.due.isoformat(), "owner": owner})
    return Record({"rows": rows})


# The command


def summarise(outcomes: Sequence[Outcome]) -> str:
    """Return the figures of a set. A value that the text does not state is not a field of it."""
    fields = [each for outcome in outcomes for each in outcome.findings if each.wanted]
    given = [each for each in fields if each.verdict in {Verdict.FILLED, Verdict.OFFERED}]
    invitations = [each for each in outcomes if each.is_complete_invitation]
    untyped = [each for each in invitations if not each.needed_typing]
    wrong = [each for each in outcomes if each.list_findings(Verdict.WRONG)]
    return (
        f"Fields filled or offered: {_share(len(given), len(fields))}\n"
        f"Complete invitations without typing: {_share(len(untyped), len(invitations))}\n"
        f"Texts with a wrong value: {len(wrong)}\n"
        f"Texts with a wrong date: {sum(each.has_wrong_date for each in outcomes)}"
    )


def _share(part: int, whole: int) -> str:
    return f"{part} of {whole} ({part / (whole or 1):.1%})"


def describe(outcome: Outcome, *verdicts: Verdict, with_offers: bool = False) -> str:
    """Return a text with its findings of these verdicts; "" if there is nothing to say."""
    lines = []
    if outcome.dead_end:
        lines.append(f"NOT SAVED, at the screen {outcome.dead_end!r}")
    for each in outcome.list_findings(*verdicts):
        lines.append(f"{each.verdict.name} {each.field}: {each.got!r}, labelled {each.wanted!r}")
    if with_offers:
        lines += [f"offer for {name}: {text!r}" for name, text in outcome.dialogue.offers]
    if not lines:
        return ""
    case = outcome.case
    heading = f"{case['id']} (awkward)" if case.get("awkward") else case["id"]
    return "\n".join([heading, indent(case["text"], "  | "), indent("\n".join(lines), "  ")])


def main() -> None:
    parser = argparse.ArgumentParser(description="Score sets of labelled texts.")
    parser.add_argument("files", nargs="+", type=Path, metavar="FILE.json")
    parser.add_argument("--offers", action="store_true", help="also print every offer")
    parser.add_argument("--asked", action="store_true", help="also print what had to be typed")
    arguments = parser.parse_args()
    verdicts = [Verdict.WRONG, Verdict.MISSED]
    if arguments.asked:
        verdicts.append(Verdict.ASKED)
    for path in arguments.files:
        with TemporaryDirectory() as folder:
            outcomes = asyncio.run(score_all(Path(folder), load_cases(path)))
        sys.stdout.write(f"{path}: {len(outcomes)} texts\n{summarise(outcomes)}\n\n")
        for outcome in outcomes:
            if description := describe(outcome, *verdicts, with_offers=arguments.offers):
                sys.stdout.write(f"{description}\n\n")


if __name__ == "__main__":
    main()
