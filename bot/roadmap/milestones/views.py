"""The card of a milestone with all its buttons, and what is told of it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, tzinfo

from bot.people.directory.views import participant_rows
from bot.people.non_responders.rules import Contact
from bot.people.non_responders.views import silent_button, source_text, whom_to_phone
from bot.people.organisations.rules import Organisation
from bot.roadmap import callbacks
from bot.roadmap.milestones.rules import (
    OPEN,
    UNFINISHED,
    Dossier,
    Kind,
    Milestone,
    MilestoneStatus,
    Report,
    entered_as_done,
    standing,
)
from bot.ui.pending_responses import Matter
from bot.ui.screen import Button, Screen, Text, dated, in_rows, screen

PAGE_OF_HISTORY = 12
LONGEST_QUOTE = 300


def titled(milestone: Milestone) -> Text:
    """Return the title; titles of the template are in the reader's language."""
    if milestone.code:
        return Text(f"template-{milestone.code}")
    return Text.of("as-is", text=milestone.title)


def yields_of(milestone: Milestone) -> Text:
    if milestone.code:
        return Text(f"template-yields-{milestone.code}")
    return Text.of("as-is", text=milestone.yields)


def line_of(milestone: Milestone, *, today: date) -> Text:
    """Return one line of a list: number, title, due date, where it stands."""
    return Text.of(
        "milestone-line",
        number=milestone.id,
        title=titled(milestone),
        due=milestone.due,
        standing=standing_of(milestone, today),
    )


def card(dossier: Dossier, *, today: date, may_report: bool, may_decide: bool) -> Screen:
    """Show a milestone with the buttons for reporting, for deciding, or for both."""
    milestone = dossier.milestone
    buttons = [
        *(decision_buttons(dossier) if may_decide else []),
        *(report_buttons(milestone) if may_report else []),
        *(_aside(dossier) if may_report else []),
        *(upkeep_buttons(milestone) if may_decide else []),
        [Button(Text("milestone-history"), callbacks.OpenHistory(milestone.id)), roadmap_button()],
    ]
    return screen(*card_of(dossier, today=today), buttons=buttons)


def card_of(dossier: Dossier, *, today: date) -> tuple[Text, ...]:
    milestone = dossier.milestone
    head = Text.of(
        "milestone-card",
        number=milestone.id,
        title=titled(milestone),
        due=dated(milestone.due),
        left=_left(milestone, today),
        standing=standing_of(milestone, today),
        responsible=dossier.responsible,
    )
    about = [Text.of("milestone-about", phase=phase_of(milestone), yields=yields_of(milestone))]
    before = tuple(line_of(needed, today=today) for needed in dossier.needs)
    needs = [Text.of("milestone-needs", lines=before)] if before else []
    return (head, *about, *needs, *_said(dossier))


def phase_of(milestone: Milestone) -> Text:
    return Text(f"phase-{milestone.phase}")


def standing_of(milestone: Milestone, today: date) -> Text:
    if milestone.done_on:
        return Text.of("milestone-done-on", day=milestone.done_on)
    return Text(f"milestone-status-{standing(milestone, today)}")


def _left(milestone: Milestone, today: date) -> Text | str:
    if milestone.status not in UNFINISHED:
        return ""
    days = (milestone.due - today).days
    return Text.of("milestone-left-late" if days < 0 else "milestone-left", days=abs(days))


def _said(dossier: Dossier) -> list[Text]:
    problem, move = dossier.waiting(Kind.PROBLEM), dossier.waiting(Kind.POSTPONEMENT)
    done = dossier.achievement
    return [
        *(
            [Text.of("milestone-problem-is", at=problem.at, note=quoted(problem))]
            if problem
            else []
        ),
        *([_move_asked(move)] if move else []),
        *([Text.of("milestone-done-note", note=quoted(done))] if done and done.note else []),
    ]


def quoted(report: Report) -> str:
    """Return the words of a report, cut to fit the card."""
    note = report.note
    return note if len(note) <= LONGEST_QUOTE else f"{note[:LONGEST_QUOTE]}…"


def author(report: Report) -> Text:
    """Say who reported: for the responsible organisation, or as an organiser."""
    role = report.organisation or Text("milestone-organiser")
    if report.source:
        return Text.of("milestone-by-word", who=report.who, source=source_text(report.source))
    if not report.who:
        return Text.of("milestone-by-forgotten", role=role)
    kind = "representative" if report.organisation else "organiser"
    return Text.of(f"milestone-by-{kind}", who=report.who, role=role)


def _move_asked(report: Report) -> Text:
    day = dated(report.new_due or report.at.date())
    return Text.of("milestone-move-asked", day=day, by=author(report), note=quoted(report))


def report_buttons(milestone: Milestone) -> list[list[Button]]:
    """Return the buttons of the responsible, for the card and for reminders."""
    if milestone.status not in OPEN:
        return []
    start = [Button(Text("milestone-start"), callbacks.Start(milestone.id))]
    rest = [
        Button(Text("milestone-done"), callbacks.ReportDone(milestone.id)),
        Button(Text("milestone-problem"), callbacks.ReportProblem(milestone.id)),
        Button(Text("milestone-move"), callbacks.AskToMove(milestone.id)),
    ]
    begun = milestone.status is MilestoneStatus.IN_PROGRESS
    return [list(row) for row in in_rows(rest if begun else [*start, *rest])]


def _aside(dossier: Dossier) -> list[list[Button]]:
    number, done = dossier.milestone.id, dossier.achievement
    solved = Button(Text("milestone-problem-solved"), callbacks.SolveProblem(number))
    file = Button(Text("milestone-file"), callbacks.OpenFile(number))
    not_yet = Button(Text("milestone-not-yet"), callbacks.Start(number))
    return [
        *([[not_yet]] if entered_as_done(dossier) else []),
        *([[solved]] if dossier.waiting(Kind.PROBLEM) else []),
        *([[file]] if done and done.file else []),
    ]


def roadmap_button() -> Button:
    return Button(Text("menu-roadmap"), callbacks.OpenRoadmap(callbacks.View.NEXT, 0))


def open_button(milestone: Milestone) -> Button:
    return Button(
        Text.of("milestone-open", number=milestone.id), callbacks.OpenMilestone(milestone.id)
    )


def history(dossier: Dossier, *, zone: tzinfo | None) -> Screen:
    """List what was said and done about a milestone, the latest last."""
    latest = dossier.reports[-PAGE_OF_HISTORY:]
    lines = tuple(_event(report, zone=zone) for report in latest)
    number = dossier.milestone.id
    back = Button(Text("milestone-card-back"), callbacks.OpenMilestone(number))
    head = Text.of("milestone-history-of", number=number, title=titled(dossier.milestone))
    return screen(head, Text.of("lines", lines=lines), buttons=[[back]])


def own(milestone: Milestone, report: Report, *, zone: tzinfo | None) -> Text:
    """Say what a person once said or did, for the file of what is kept about them."""
    return Text.of("kept-report", title=titled(milestone), event=_event(report, zone=zone))


def _event(report: Report, *, zone: tzinfo | None) -> Text:
    outcome = "waiting" if report.is_accepted is None else "yes" if report.is_accepted else "no"
    note = Text.of("milestone-event-note", note=quoted(report)) if report.note else ""
    answer = Text.of("milestone-event-answer", answer=report.answer) if report.answer else ""
    return Text.of(
        f"milestone-event-{report.kind}",
        at=report.at.astimezone(zone).date(),
        was=report.was_due or "",
        new=report.new_due or "",
        by=author(report),
        outcome=Text(f"milestone-outcome-{outcome}"),
        note=note,
        answer=answer,
    )


def notice(key: str, milestone: Milestone, **values: object) -> Screen:
    """Tell what happened to a milestone, with a button to its card."""
    text = Text.of(key, number=milestone.id, title=titled(milestone), **values)
    return screen(text, buttons=[[open_button(milestone), roadmap_button()]])


def asked(key: str, dossier: Dossier, report: Report, *, today: date) -> Screen:
    """Bring a report to the organisers, above the card with the buttons that answer it."""
    number, note = dossier.milestone.id, quoted(report)
    head = Text.of(key, by=author(report), number=number, note=note)
    shown = card(dossier, today=today, may_report=False, may_decide=True)
    return screen(head, *shown.paragraphs[:1], *shown.paragraphs[2:], buttons=shown.buttons)


def file(milestone: Milestone, report: Report) -> Screen:
    text = Text.of("milestone-file-of", number=milestone.id)
    return Screen((text,), ((open_button(milestone),),), document=report.file)


def reached(dossier: Dossier, opened: Sequence[Milestone], *, on: date) -> Screen:
    """Tell everybody what was reached and what can begin now."""
    milestone = dossier.milestone
    head = Text.of(
        "milestone-reached",
        number=milestone.id,
        title=titled(milestone),
        day=on,
        name=dossier.responsible,
    )
    lines = tuple(line_of(each, today=on) for each in opened)
    more = [Text.of("milestone-opens", lines=lines)] if lines else []
    return screen(head, *more, buttons=[[open_button(milestone), roadmap_button()]])


def left_alone(organisation: Organisation, milestones: Sequence[Milestone]) -> Screen:
    """Ask the organisers to choose who is responsible now, a press for each milestone."""
    lines = tuple(
        Text.of("milestone-left-line", number=m.id, title=titled(m), due=m.due) for m in milestones
    )
    buttons = [
        Button(Text.of("milestone-left-button", number=m.id), callbacks.ChooseResponsible(m.id, 0))
        for m in milestones
    ]
    name = organisation.particulars.short_name
    said = Text.of("milestones-left-alone", name=name, lines=lines)
    return screen(said, buttons=in_rows(buttons, width=3))


def decision_buttons(dossier: Dossier) -> list[list[Button]]:
    """Return the buttons for the report that waits; one of done comes first."""
    number = dossier.milestone.id
    done, move = dossier.waiting(Kind.DONE), dossier.waiting(Kind.POSTPONEMENT)
    if done:
        yes = Button(Text("milestone-confirm"), callbacks.ConfirmDone(number, done.id))
        return [[yes, Button(Text("milestone-return"), callbacks.ReturnDone(number, done.id))]]
    if move:
        yes = Button(Text("milestone-approve"), callbacks.ApproveMove(number, move.id))
        return [[yes, Button(Text("milestone-keep-due"), callbacks.RefuseMove(number, move.id))]]
    return []


def upkeep_buttons(milestone: Milestone) -> list[list[Button]]:
    """Return what an organiser may change at any time."""
    if milestone.status is MilestoneStatus.DONE:
        return [[Button(Text("milestone-reopen"), callbacks.Reopen(milestone.id))]]
    if milestone.status not in UNFINISHED:
        return []
    other = Button(Text("milestone-responsible"), callbacks.ChooseResponsible(milestone.id, 0))
    return [[other, Button(Text("milestone-cancel"), callbacks.Cancel(milestone.id))]]


def for_organisers(shown: Screen, milestone: Milestone, lost: Sequence[Contact]) -> Screen:
    """Say first whom the bot cannot write to, and let the word of the responsible be entered."""
    enter = silent_button(Matter.MILESTONE, milestone.id, "milestones-silent-button")
    head, *others = shown.paragraphs
    rows = (
        *shown.buttons[:-1],
        *([(enter,)] if milestone.status in OPEN else []),
        *shown.buttons[-1:],
    )
    return replace(shown, paragraphs=(head, *whom_to_phone(lost), *others), buttons=rows)


def choose_responsible(found: Sequence[Organisation], milestone_id: int, *, page: int) -> Screen:
    rows = participant_rows(
        found,
        page=page,
        chosen=lambda organisation_id: callbacks.Assign(milestone_id, organisation_id),
        turned=lambda to: callbacks.ChooseResponsible(milestone_id, to),
    )
    return screen(Text.of("milestone-choose", number=milestone_id), buttons=rows)
