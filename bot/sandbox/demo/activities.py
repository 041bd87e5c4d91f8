"""Seeds the demo's meeting, ballots, road map and announcement.

Two weeks after its first assembly the cluster has decided that it needs a legal entity. A ballot on
the legal form is open, and the second assembly will discuss the result. The road map's dates match.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from bot.reports.spreadsheet_writer import Table, render_xlsx
from bot.sandbox.demo.content import load_content
from bot.sandbox.demo.driver import ChatDriver, button_label
from bot.work_calendar import WorkCalendar

MEETING_LINK = "https://meet.example.org/assembly"
RSVPS = ("in_person",) * 9 + ("online",) * 3 + ("declined",) * 2
XLSX_MIME = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
MOTION_VOTES = ("for",) * 12 + ("abstain",)
LEGAL_FORM_VOTES = ("association",) * 5 + ("ano",) * 3 + ("ooo", "existing_org")
POLL_ANSWERS = ((0, 1), (1,), (1, 2), (0, 1), (1,), (2,)) + ((1,),) * 6
"""For each user, the positions of the dates that suit them."""
PREFERENCES = ((0, 1, 2),) * 5 + ((1, 2, 0),) * 2 + ((2, 0, 1),) * 2 + ((3, 0, 1), (1, 3, 0))
"""Each voter's favourite options by position, in the ballots with marks or rankings."""
SINCE_FIRST_ASSEMBLY = timedelta(days=18)
SINCE_PREPARATION = timedelta(days=4)
POLL_DURATION = timedelta(days=24)
"""From the first assembly, as in the road map template."""


@dataclass(frozen=True)
class DemoDates:
    first_assembly: date
    preparation: date
    """The day on which the organisers create the road map, the meeting and the ballots."""
    poll_end: date
    second_assembly: date


def plan_dates(today: date, calendar: WorkCalendar) -> DemoDates:
    """Return working days for a demo first opened `today`: two in the past and two ahead."""
    first_assembly = calendar.working_day_on_or_after(today - SINCE_FIRST_ASSEMBLY)
    preparation = calendar.working_day_on_or_before(today - SINCE_PREPARATION)
    poll_end = calendar.working_day_on_or_after(first_assembly + POLL_DURATION)
    return DemoDates(first_assembly, preparation, poll_end, calendar.add_working_days(poll_end, 2))


async def seed_meeting(
    driver: ChatDriver, organiser_id: int, user_ids: Sequence[int], *, day: date
) -> None:
    """Schedule the second assembly with an agenda and a programme; some users RSVP."""
    content = load_content(driver.language)
    rows = tuple(tuple(line.split(" — ")) for line in content.agenda)
    title, now = content.programme_title, driver.telegram.now()
    programme = render_xlsx(Table(title, content.programme_header, rows, created_at=now))
    await driver.says(organiser_id, "/meetings")
    await driver.presses_keys(organiser_id, "meetings-new")
    await driver.says(organiser_id, content.meeting_title, f"{day:%d.%m.%Y} 10:00")
    await driver.presses_keys(organiser_id, "meeting-form-mixed")
    await driver.says(organiser_id, content.meeting_place, MEETING_LINK, "\n".join(content.agenda))
    await driver.sends_file(organiser_id, f"{title}.xlsx", programme, mime=XLSX_MIME)
    await driver.presses_keys(organiser_id, "materials-whole", "form-send-meeting")
    for user_id, rsvp in zip(user_ids, RSVPS, strict=False):
        await driver.presses_keys(user_id, f"meeting-answer-{rsvp}")


async def seed_announcement(driver: ChatDriver, organiser_id: int) -> None:
    await driver.says(organiser_id, "/announce", load_content(driver.language).announcement)
    await driver.presses_keys(
        organiser_id, "label-announcement_send_at", "send-time-now", "form-send-announcement"
    )


async def seed_agenda_ballot(driver: ChatDriver, organiser_id: int) -> None:
    """Create a ballot to be opened at the demo meeting's agenda item on the road map."""
    content = load_content(driver.language)
    item, _speaker, _minutes = content.agenda[2].split(" — ")
    await driver.says(organiser_id, "/ballots")
    await driver.presses_keys(organiser_id, "ballot-new")
    kind = button_label(driver, "ballot-kind-for_against")
    rule = button_label(driver, "ballot-rules-ordinary")
    await driver.says(organiser_id, kind, *content.agenda_ballot, rule)
    await driver.presses(
        organiser_id, button_label(driver, "ballot-opens-at_meeting"), f"3. {item}"
    )
    await driver.presses_keys(organiser_id, "ballot-lasts-by_hand", "ballot-procedure-open")


async def seed_roadmap(
    driver: ChatDriver, organiser_id: int, owners: Sequence[str], dates: DemoDates
) -> None:
    """Create the demo road map from the template, dated from the first assembly.

    `owners` are the names of the organisations for the template's roles. One extra milestone is
    overdue when seeding ends.
    """
    title, result = load_content(driver.language).overdue_milestone
    await driver.says(organiser_id, "/roadmap")
    await driver.presses_keys(organiser_id, "roadmap-template")
    await driver.says(organiser_id, f"{dates.first_assembly:%d.%m.%Y}")
    await driver.presses(organiser_id, *owners)
    await driver.presses_keys(organiser_id, "roadmap-make", "roadmap-new")
    await driver.presses(organiser_id, owners[0])
    await driver.says(organiser_id, title)
    await driver.presses_keys(organiser_id, "phase-assembly")
    await driver.says(organiser_id, f"{dates.preparation:%d.%m.%Y}", result)
    await driver.presses_keys(organiser_id, "form-skip", "form-skip", "form-send-milestone")


async def seed_legal_entity_ballot(
    driver: ChatDriver, organiser_id: int, user_ids: Sequence[int], *, today: datetime
) -> None:
    """Open a one-hour ballot on founding a legal entity; most users vote in favour."""
    kind = button_label(driver, "ballot-kind-for_against")
    rule = button_label(driver, "ballot-rules-ordinary")
    closes = f"{today + timedelta(hours=1):%d.%m.%Y %H:%M}"
    title, question = load_content(driver.language).legal_entity_ballot
    await _open_ballot(driver, organiser_id, kind, title, question, rule, closes=closes)
    for user_id, choice in zip(user_ids, MOTION_VOTES, strict=False):
        await driver.presses_keys(user_id, f"ballot-choice-{choice}", "ballot-confirm")


async def seed_legal_form_ballot(
    driver: ChatDriver, organiser_id: int, user_ids: Sequence[int], *, last_day: date
) -> None:
    """Open a ballot on the legal form; the first ten users vote."""
    preset = button_label(driver, "ballot-kind-legal_form")
    closes = f"{last_day:%d.%m.%Y} 18:00"
    rule = button_label(driver, "ballot-rules-ordinary")
    await _open_ballot(driver, organiser_id, preset, rule, closes=closes)
    for user_id, choice in zip(user_ids, LEGAL_FORM_VOTES, strict=False):
        await driver.presses_keys(user_id, f"ballot-option-{choice}", "ballot-confirm")


async def seed_date_poll(
    driver: ChatDriver, organiser_id: int, user_ids: Sequence[int], *, after: date
) -> None:
    """Send a poll on three working days; the second would reach a quorum."""
    calendar = driver.app.context.calendar
    days = [f"{calendar.add_working_days(after, days):%d.%m.%Y} 11:00" for days in (3, 4, 5)]
    await driver.says(
        organiser_id, "\n".join([f"/poll {load_content(driver.language).date_poll}", *days])
    )
    await driver.presses_keys(organiser_id, "poll-send")
    for user_id, positions in zip(user_ids, POLL_ANSWERS, strict=False):
        labels = driver.labels(user_id)
        await driver.presses(user_id, *(labels[position] for position in positions))


async def seed_selection_ballots(
    driver: ChatDriver, organiser_id: int, user_ids: Sequence[int], *, today: datetime
) -> None:
    """Open a multiple choice, a ranking and a secret election for an hour; a quorum votes."""
    ballots = load_content(driver.language).selection_ballots
    closes = f"{today + timedelta(hours=1):%d.%m.%Y %H:%M}"
    voters = dict(zip(user_ids, PREFERENCES, strict=False))
    plurality = button_label(driver, "ballot-seat-rule-plurality")
    for kind, terms, procedure in (
        ("multiple_choice", (button_label(driver, "ballot-number-order"), "2"), "open"),
        ("ranked", ("1",), "open"),
        ("election", ("2", plurality), "secret"),
    ):
        title, question, *options = ballots[kind]
        answers = button_label(driver, f"ballot-kind-{kind}"), title, question, "\n".join(options)
        await _open_ballot(
            driver, organiser_id, *answers, *terms, closes=closes, procedure=procedure
        )
        if procedure == "secret":
            await driver.all_press_keys(voters, "ballot-go-vote")
        for step in range(3 if kind == "ranked" else 2):
            await driver.all_press({user: options[order[step]] for user, order in voters.items()})
        await driver.all_press_keys(voters, "ballot-confirm")


async def _open_ballot(
    driver: ChatDriver, organiser_id: int, *answers: str, closes: str, procedure: str = "open"
) -> None:
    await driver.says(organiser_id, "/ballots")
    await driver.presses_keys(organiser_id, "ballot-new")
    await driver.says(organiser_id, *answers, button_label(driver, "ballot-opens-now"), closes)
    await driver.presses_keys(organiser_id, f"ballot-procedure-{procedure}", "ballot-open-now")
