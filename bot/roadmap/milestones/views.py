"""The milestone card, its history, its buttons and notices about it."""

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
    """Return the title; those of template milestones are localised."""
    if milestone.code:
        return Text(f"template-{milestone.code}")
    return Text.of("as-is", text=milestone.title)


def yields_of(milestone: Milestone) -> Text:
    if milestone.code:
        return Text(f"template-yields-{milestone.code}")
    return Text.of("as-is", text=milestone.yields)


def line_of(milestone: Milestone, *, today: date) -> Text:
    """Return a list line with the number, title, due date and status."""
    return Text.of(
        "milestone-line",
        number=milestone.id,
        title=titled(milestone),
        due=milestone.due,
        standing=standing_of(milestone, today),
    )


def card(dossier: Dossier, *, today: date, may_report: bool, may_decide: bool) -> Screen:
    """Show a milestone with the owner's (`may_report`) and organiser's (`may_decide`) buttons."""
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
    """Return the completion date if the milestone is done, else its status or "overdue"."""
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
    note = report.note
    return note if len(note) <= LONGEST_QUOTE else f"{note[:LONGEST_QUOTE]}…"


def author(report: Report) -> Text:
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
    """Return the owner's buttons (start, done, problem, postpone); empty unless it is open."""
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
    """List the milestone's latest reports and events in chronological order."""
    latest = dossier.reports[-PAGE_OF_HISTORY:]
    lines = tuple(_event(report, zone=zone) for report in latest)
    number = dossier.milestone.id
    back = Button(Text("milestone-card-back"), callbacks.OpenMilestone(number))
    head = Text.of("milestone-history-of", number=number, title=titled(dossier.milestone))
    return screen(head, Text.of("lines", lines=lines), buttons=[[back]])


def own(milestone: Milestone, report: Report, *, zone: tzinfo | None) -> Text:
    """Describe a report for its author's `/mydata` file."""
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
    """Build a notice from the locale message `key`, with buttons to the card and roadmap.

    The message receives the milestone's `number` and `title` in addition to `values`.
    """
    text = Text.of(key, number=milestone.id, title=titled(milestone), **values)
    return screen(text, buttons=[[open_button(milestone), roadmap_button()]])


def asked(key: str, dossier: Dossier, report: Report, *, today: date) -> Screen:
    """Build the organisers' notice of a report: a heading, the card and their buttons."""
    number, note = dossier.milestone.id, quoted(report)
    head = Text.of(key, by=author(report), number=number, note=note)
    shown = card(dossier, today=today, may_report=False, may_decide=True)
    return screen(head, *shown.paragraphs[:1], *shown.paragraphs[2:], buttons=shown.buttons)


def file(milestone: Milestone, report: Report) -> Screen:
    """Return a screen that sends the file attached to the report."""
    text = Text.of("milestone-file-of", number=milestone.id)
    return Screen((text,), ((open_button(milestone),),), document=report.file)


def reached(dossier: Dossier, opened: Sequence[Milestone], *, on: date) -> Screen:
    """Announce a completed milestone and the milestones that can now begin."""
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
    """List a departed organisation's milestones, each with a button to reassign it."""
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
    """Return accept and reject buttons for a pending completion, or else a postponement."""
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
    """Return the organiser's buttons: reassign and cancel if unfinished, reopen if done."""
    if milestone.status is MilestoneStatus.DONE:
        return [[Button(Text("milestone-reopen"), callbacks.Reopen(milestone.id))]]
    if milestone.status not in UNFINISHED:
        return []
    other = Button(Text("milestone-responsible"), callbacks.ChooseResponsible(milestone.id, 0))
    return [[other, Button(Text("milestone-cancel"), callbacks.Cancel(milestone.id))]]


def for_organisers(shown: Screen, milestone: Milestone, lost: Sequence[Contact]) -> Screen:
    """Extend a card with contacts to phone and, if open, a button to follow up with the owner."""
    enter = silent_button(Matter.MILESTONE, milestone.id, "milestones-silent-button")
    head, *others = shown.paragraphs
    rows = (
        *shown.buttons[:-1],
        *([(enter,)] if milestone.status in OPEN else []),
        *shown.buttons[-1:],
    )
    return replace(shown, paragraphs=(head, *whom_to_phone(lost), *others), buttons=rows)


def choose_responsible(found: Sequence[Organisation], milestone_id: int, *, page: int) -> Screen:
    """Ask which organisation takes over the milestone."""
    rows = participant_rows(
        found,
        page=page,
        chosen=lambda organisation_id: callbacks.Assign(milestone_id, organisation_id),
        turned=lambda to: callbacks.ChooseResponsible(milestone_id, to),
    )
    return screen(Text.of("milestone-choose", number=milestone_id), buttons=rows)
