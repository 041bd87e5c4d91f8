"""Reference data of the assembly of July 2016: agenda, RSVPs, ballots and minutes."""

from __future__ import annotations

import json
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

from bot.sandbox.demo.cluster import DemoParticipant, load_participants
from tests.support.labels import ru
from tests.support.paths import FIXTURES

ZONE = ZoneInfo("Asia/Novosibirsk")
TITLE = "Общее собрание потенциальных участников медико-технологического кластера"
PLACE = "Медицинский технопарк, конференц-зал"
LINK = "https://meet.example.org/cluster-2016"
AGENDA = """Открытие собрания. Избрание председателя и секретаря — Генеральный директор — 15
О создании медико-технологического кластера — Генеральный директор технопарка — 25
Об изменениях в кластерной политике — Руководитель центра кластерного развития — 20
О функциональной связанности участников — Руководитель центра кластерного развития — 15
О мероприятиях и сроках «дорожной карты» — Представитель министерства — 15
О специализированной организации кластера — Генеральный директор технопарка — 35
О разработке стратегических документов — Руководитель центра кластерного развития — 15
Разное. Подведение итогов и поручения — Председательствующий — 10"""
ONLINE = {5, 9, 17, 22}
"""Numbers of demo organisations, as in the next three sets."""
DECLINED = {8, 16}
NON_RESPONDERS = {12, 21}
ABSENT = DECLINED | NON_RESPONDERS
LAST_NUMBER = 25
"""Demo organisations with higher numbers are not in the records of 2016."""
BALLOTS_FILE = FIXTURES / "ballots_of_2016.json"
RSVP_LABELS = {
    "in_person": ru("rsvp-coming"),
    "online": ru("rsvp-online"),
    "declined": ru("rsvp-not_coming"),
}
THRESHOLD_LABELS = {
    "participating": ru("ballot-majority-body"),
    "eligible": ru("ballot-majority-two_thirds_of_all"),
}
CHOICE_LABELS = {
    "for": ru("ballot-choice-for"),
    "against": ru("ballot-choice-against"),
    "abstain": ru("ballot-choice-abstain"),
    "association": ru("guide-option-association"),
    "ano": ru("guide-option-ano"),
    "ooo": ru("guide-option-ooo"),
    "existing_organisation": ru("guide-option-existing_organisation"),
}


def novosibirsk_time(text: str) -> datetime:
    """Parse an ISO time as local to Novosibirsk, whose offset changed on 24 July 2016."""
    return datetime.fromisoformat(text).replace(tzinfo=ZONE)


@dataclass(frozen=True)
class ReferenceBallot:
    """A ballot from the fixture file, with its votes and expected result."""

    record: dict[str, Any]
    item: int
    """The number of the agenda item, or 0 for a ballot outside the meeting."""

    @property
    def question(self) -> str:
        return self.record["question"]["ru"]

    @property
    def threshold_label(self) -> str:
        return THRESHOLD_LABELS[self.record["threshold"]["base"]]

    @property
    def opens_at(self) -> datetime:
        return datetime.fromisoformat(self.record["opens_at"])

    @property
    def closes_at(self) -> datetime:
        return datetime.fromisoformat(self.record["closes_at"])

    @property
    def expected(self) -> dict[str, Any]:
        """The expected result of the first round."""
        return self.record["rounds"][0]["expected"]

    def votes(self, round_: int = 1) -> dict[int, str]:
        """Return organisation number -> choice for a round, counted from 1."""
        votes = self.record["rounds"][round_ - 1]["votes"]
        return {int(v["org"].removeprefix("org-")): v["option"] for v in votes}

    @property
    def vote_line(self) -> str:
        """How the line begins that reports the adopted result in the minutes."""
        tallies = self.expected["tallies"]
        votes = f"«за» — {tallies['for']}, «против» — {tallies['against']}"
        return f"Голосовали: {votes}, «воздержались» — {tallies['abstain']}. Решение принято"


def load_ballot(name: str, *, item: int = 0) -> ReferenceBallot:
    """Load a ballot by its id in the fixture file, such as "ballot-01"."""
    [record] = [
        b for b in json.loads(BALLOTS_FILE.read_text("utf-8"))["ballots"] if b["id"] == name
    ]
    return ReferenceBallot(record, item)


REFERENCE_MINUTES = json.loads((FIXTURES / "minutes_of_2016.json").read_text("utf-8"))
"""The expected number, attendance, sections, action items and annexes."""


def reference_resolutions() -> dict[int, tuple[str, str]]:
    """Return agenda item number -> (resolution, vote counts or "" without a vote)."""
    resolutions = {}
    for section in REFERENCE_MINUTES["sections"]:
        number, _, body = section.partition(". СЛУШАЛИ: ")
        text, _, votes = body.partition("\nРЕШИЛИ: ")[2].partition(" Голосовали: ")
        if text:
            resolutions[int(number)] = (f"{text[0].upper()}{text[1:]}", votes)
    return resolutions


def reference_action_items() -> list[tuple[str, str, str]]:
    """Return (assignee's name, text, ISO due date) for each action item."""
    names = {f"org-{p.number:02}": p.short_name for p in load_participants()}
    action_items = REFERENCE_MINUTES["assignments"]
    return [(names.get(a["who"], "Все участники"), a["text"], a["due"]) for a in action_items]


AGENDA_ITEM_BY_BALLOT = {"ballot-01": 1, "ballot-04": 5, "ballot-02": 6}
MEETING_BALLOTS = [load_ballot(name, item=item) for name, item in AGENDA_ITEM_BY_BALLOT.items()]
TIED_BALLOT = load_ballot("ballot-10", item=1)
LEGAL_FORM_BALLOT = load_ballot("ballot-03")


def members() -> list[DemoParticipant]:
    """Return the demo organisations of 2016: 20 voting members and 3 observers."""
    return [p for p in load_participants() if p.status == "listed" and p.number <= LAST_NUMBER]


def rsvp_of(participant: DemoParticipant) -> str | None:
    """Return an organisation's RSVP as a key of `RSVP_LABELS`, or None if it gave none."""
    if participant.number in NON_RESPONDERS:
        return None
    if participant.number in DECLINED:
        return "declined"
    return "online" if participant.number in ONLINE else "in_person"
