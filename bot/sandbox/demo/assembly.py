"""What the demo cluster is about, a fortnight after its first assembly.

It has found that it needs an organisation of its own, a poll asks in which legal form, and the
second assembly is to hear the answer. The road map has the same days.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

from bot.reports.spreadsheet_writer import Table, render_xlsx
from bot.sandbox.demo.buttons import word
from bot.sandbox.demo.driver import Stage

TITLE = "Второе общее собрание участников кластера"
PLACE = "Медицинский технопарк, ул. Примерная, д. 1, конференц-зал"
LINK = "https://meet.example.org/assembly"
AGENDA = (
    "Об итогах опроса об организационно-правовой форме — рабочая группа — 20\n"
    "О карте кластера и совместных проектах — генеральный директор технопарка — 20\n"
    "О сроках дорожной карты — руководитель центра кластерного развития — 15\n"
    "Об уставе специализированной организации — рабочая группа — 25"
)
REPLIES = ("in_person",) * 9 + ("online",) * 3 + ("declined",) * 2
PROGRAMME = "Программа собрания.xlsx"
XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
SATURDAY = 5
PROPOSAL = "О специализированной организации"
PROPOSED = "Признать необходимым формирование специализированной организации кластера?"
AT_ITEM = ("Сроки дорожной карты", "Утвердить сроки дорожной карты до конца года?")
FOR_IT = ("for",) * 12 + ("abstain",)
FORMS = ("association",) * 5 + ("ano",) * 3 + ("ooo", "existing_org")
SINCE_FIRST_ASSEMBLY = timedelta(days=15)
UNTIL_POLL_ENDS = timedelta(days=9)
"""Together the 24 days that the template of the road map gives to the poll."""

LATE = "Рассылка протокола первого собрания"
LATE_YIELDS = "Протокол у каждого участника"
RESPONSIBLE = ("АО «Обской медтехнопарк»", "ЦКР НСО (демо)", "Минэкономразвития НСО (демо)")


async def call_assembly(
    stage: Stage, organiser: int, people: Sequence[int], *, today: datetime
) -> None:
    """Call a meeting for next week, a working day at ten; some of the invited reply."""
    day = today + timedelta(days=11)
    day += timedelta(days=max(0, 7 - day.weekday()) if day.weekday() >= SATURDAY else 0)
    reply_by = today + timedelta(days=8)
    await stage.says(organiser, "/meetings")
    await stage.presses(organiser, word(stage, "meetings-call"))
    await stage.says(organiser, TITLE, f"{day:%d.%m.%Y} 10:00")
    await stage.presses(organiser, word(stage, "meeting-form-mixed"))
    await stage.says(organiser, PLACE, LINK, AGENDA, f"{reply_by:%d.%m.%Y} 18:00")
    await stage.sends_file(organiser, PROGRAMME, _programme(today), mime=XLSX)
    await stage.presses(organiser, word(stage, "materials-whole"))
    await stage.presses(organiser, word(stage, "form-send-meeting"))
    for person, reply in zip(people, REPLIES, strict=False):
        await stage.presses(person, word(stage, f"meeting-answer-{reply}"))


def _programme(today: datetime) -> bytes:
    """Draw the agenda as the table that people print."""
    rows = tuple(tuple(line.split(" — ")) for line in AGENDA.splitlines())
    head = ("Вопрос", "Докладчик", "Минут")
    return render_xlsx(Table("Программа", head, rows, created_at=today))


async def prepare_ballot(stage: Stage, organiser: int) -> None:
    """Prepare a ballot that the assembly opens at its item on the road map."""
    await stage.says(organiser, "/ballots")
    await stage.presses(organiser, word(stage, "ballot-new"))
    kind, rule = word(stage, "ballot-kind-for_against"), word(stage, "ballot-rules-ordinary")
    await stage.says(organiser, kind, *AT_ITEM, rule)
    await stage.presses(
        organiser, word(stage, "ballot-opens-at_meeting"), "3. О сроках дорожной карты"
    )
    await stage.presses(organiser, word(stage, "ballot-lasts-by_hand"))


async def make_road_map(stage: Stage, organiser: int, *, today: datetime) -> None:
    """Take the template, counted from the first assembly: what lies before it is done.

    One milestone more is due tomorrow, so that it is overdue when the demo is looked at.
    """
    await stage.says(organiser, "/roadmap")
    await stage.presses(organiser, word(stage, "roadmap-template"))
    await stage.says(organiser, f"{today - SINCE_FIRST_ASSEMBLY:%d.%m.%Y}")
    for name in RESPONSIBLE:
        await choose(stage, organiser, name)
    await stage.presses(organiser, word(stage, "roadmap-make"))
    await stage.presses(organiser, word(stage, "roadmap-new"))
    await choose(stage, organiser, RESPONSIBLE[0])
    await stage.says(organiser, LATE)
    await stage.presses(organiser, word(stage, "phase-assembly"))
    await stage.says(organiser, f"{today + timedelta(days=1):%d.%m.%Y}", LATE_YIELDS)
    for _ in ("needs_done", "offsets"):
        await stage.presses(organiser, word(stage, "form-skip"))
    await stage.presses(organiser, word(stage, "form-send-milestone"))


async def choose(stage: Stage, person: int, label: str) -> None:
    """Turn the pages of a list until the button is there, and press it."""
    while label not in stage.labels(person):
        await stage.presses(person, word(stage, "page-later"))
    await stage.presses(person, label)


async def decide_on_organisation(
    stage: Stage, organiser: int, people: Sequence[int], *, today: datetime
) -> None:
    """Open the ballot that closes within the hour; most of the cluster votes for the proposal."""
    proposal = word(stage, "ballot-kind-for_against")
    closes = f"{today + timedelta(hours=1):%d.%m.%Y %H:%M}"
    await _open_ballot(stage, organiser, proposal, PROPOSAL, PROPOSED, closes=closes)
    await _vote(stage, people, [word(stage, f"ballot-choice-{choice}") for choice in FOR_IT])


async def ask_about_legal_form(
    stage: Stage, organiser: int, people: Sequence[int], *, today: datetime
) -> None:
    """Open the ballot on the legal form until its milestone is due; half of the votes are in."""
    preset = word(stage, "ballot-kind-legal_form")
    closes = f"{today + UNTIL_POLL_ENDS:%d.%m.%Y} 18:00"
    await _open_ballot(stage, organiser, preset, closes=closes)
    await _vote(stage, people, [word(stage, f"ballot-option-{choice}") for choice in FORMS])


async def _open_ballot(stage: Stage, organiser: int, *answers: str, closes: str) -> None:
    await stage.says(organiser, "/ballots")
    await stage.presses(organiser, word(stage, "ballot-new"))
    rule, now = word(stage, "ballot-rules-ordinary"), word(stage, "ballot-opens-now")
    await stage.says(organiser, *answers, rule, now, closes)
    await stage.presses(organiser, word(stage, "ballot-call-now"))


async def _vote(stage: Stage, people: Sequence[int], choices: Sequence[str]) -> None:
    for person, choice in zip(people, choices, strict=False):
        await stage.presses(person, choice, word(stage, "ballot-confirm"))
