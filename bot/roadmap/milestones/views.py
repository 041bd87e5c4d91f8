"""The milestone card, its history, its buttons and notices about it."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import date, tzinfo
from functools import partial

from bot.people.models import Organisation
from bot.people.non_responders.rules import PhoneContact
from bot.people.non_responders.views import (
    non_responders_button,
    response_source_text,
    unreachable_contacts_paragraphs,
)
from bot.roadmap import callbacks
from bot.roadmap.milestones import rules
from bot.roadmap.milestones.rules import (
    Milestone,
    MilestoneDetails,
    MilestoneReport,
    MilestoneStatus,
    ReportKind,
)
from bot.ui.callbacks import Callback
from bot.ui.pending_responses import ResponseKind
from bot.ui.screen import (
    Button,
    Facts,
    Heading,
    Row,
    Screen,
    Status,
    StatusTone,
    Table,
    Text,
    Value,
    date_with_weekday,
    screen,
)

MILESTONE_COLUMNS = ("table-milestone", "table-due", "table-status")
MAX_NOTICE_MILESTONES = 16
MAX_EXCERPT_CHARS = 300
_STATUS_TONES: dict[str, StatusTone] = {
    MilestoneStatus.IN_PROGRESS: "active",
    MilestoneStatus.REPORTED: "warning",
    MilestoneStatus.DONE: "good",
    rules.OVERDUE: "bad",
}


def milestone_title(milestone: Milestone) -> Text:
    """Return the title; those of template milestones are localised, others name any project."""
    if project := milestone.project_title:
        return Text.of("milestone-of-project", title=milestone.title, project=project)
    if milestone.code:
        return Text(f"template-{milestone.code}")
    return Text.of("as-is", text=milestone.title)


def milestone_text(key: str, milestone: Milestone, **values: object) -> Text:
    """Return the message `key` with the milestone's `number` and `title` added to `values`."""
    return Text.of(key, number=milestone.id, title=milestone_title(milestone), **values)


def numbered_title(milestone: Milestone) -> Text:
    return milestone_text("milestone-title", milestone)


def milestones_table(
    milestones: Sequence[Milestone], today: date, caption: Text | None = None
) -> Table[Milestone]:
    """List milestones with their due dates and statuses; a row opens the card."""

    def to_row(milestone: Milestone) -> Row:
        cells = (milestone.due, status_badge(milestone, today))
        return Row(numbered_title(milestone), cells, callbacks.ShowMilestone(milestone.id))

    return Table(milestones, to_row, MILESTONE_COLUMNS, caption=caption)


def milestone_card_screen(
    details: MilestoneDetails,
    unreachable: Sequence[PhoneContact],
    *,
    today: date,
    may_report: bool,
    may_decide: bool,
) -> Screen:
    """Show a milestone with the owner's (`may_report`) and organiser's (`may_decide`) buttons."""
    milestone = details.milestone
    yields = Text(f"template-yields-{milestone.code}") if milestone.code else milestone.yields
    facts: dict[str, Value] = {
        "table-due": _due_text(milestone, today),
        "table-status": status_badge(milestone, today),
        "table-owner": details.owner_name,
        "table-phase": phase_text(milestone),
        "label-yields": yields,
    }
    history = Button(Text("milestone-history"), callbacks.ShowMilestoneHistory(milestone.id))
    return screen(
        Heading(numbered_title(milestone)),
        Facts(facts),
        *_report_paragraphs(details),
        *unreachable_contacts_paragraphs(unreachable),
        milestones_table(details.prerequisites, today, Text("milestone-needs")),
        buttons=[
            *(_review_buttons(details) if may_decide else []),
            *(report_buttons(details) if may_report else []),
            *(_management_buttons(milestone) if may_decide else []),
            history.as_section(),
            roadmap_button(),
        ],
        source=callbacks.ShowMilestone(milestone.id),
    )


def phase_text(milestone: Milestone) -> Text:
    return Text("phase-projects" if milestone.project_title else f"phase-{milestone.phase}")


def status_text(milestone: Milestone, today: date) -> Text:
    """Return the completion date if it is known, else its status or "overdue"."""
    if milestone.done_on:
        return Text.of("milestone-done-on", day=milestone.done_on)
    return Text(f"milestone-status-{rules.display_status(milestone, today)}")


def status_badge(milestone: Milestone, today: date) -> Status:
    tone = _STATUS_TONES.get(rules.display_status(milestone, today), "neutral")
    return Status(status_text(milestone, today), tone)


def _due_text(milestone: Milestone, today: date) -> Text:
    due, days = date_with_weekday(milestone.due), (milestone.due - today).days
    key = "milestone-left-late" if days < 0 else "milestone-left"
    return Text.of(key, due=due, days=abs(days)) if milestone.is_unfinished else due


def _report_paragraphs(details: MilestoneDetails) -> list[Text]:
    paragraphs = []
    if problem := details.pending_report(ReportKind.PROBLEM):
        note = _note_excerpt(problem)
        paragraphs.append(Text.of("milestone-problem-is", at=problem.at, note=note))
    if postponement := details.pending_report(ReportKind.POSTPONEMENT):
        day = date_with_weekday(postponement.new_due or postponement.at.date())
        by, note = _author_text(postponement), _note_excerpt(postponement)
        paragraphs.append(Text.of("milestone-move-asked", day=day, by=by, note=note))
    completion = details.completion_report
    if completion and completion.note:
        paragraphs.append(Text.of("milestone-done-note", note=_note_excerpt(completion)))
    return paragraphs


def _note_excerpt(report: MilestoneReport) -> str:
    note = report.note
    return note if len(note) <= MAX_EXCERPT_CHARS else f"{note[:MAX_EXCERPT_CHARS]}…"


def _author_text(report: MilestoneReport) -> Text:
    role = report.organisation or Text("milestone-organiser")
    if report.source:
        source = response_source_text(report.source)
        return Text.of("milestone-by-word", who=report.who, source=source)
    if not report.who:
        return Text.of("milestone-by-forgotten", role=role)
    kind = "representative" if report.organisation else "organiser"
    return Text.of(f"milestone-by-{kind}", who=report.who, role=role)


def report_buttons(details: MilestoneDetails) -> list[Button | None]:
    """Return the owner's buttons for the reports that can be made or withdrawn now."""
    milestone, is_open = details.milestone, details.milestone.is_open
    done = Button(Text("milestone-done"), callbacks.ReportCompletion(milestone.id))
    start = Button(Text("milestone-start"), callbacks.MarkInProgress(milestone.id))
    not_yet = Button(Text("milestone-not-yet"), callbacks.MarkInProgress(milestone.id))
    problem = Button(Text("milestone-problem"), callbacks.ReportProblem(milestone.id))
    solved = Button(Text("milestone-problem-solved"), callbacks.ResolveProblem(milestone.id))
    move = Button(Text("milestone-move"), callbacks.ChangeDueDate(milestone.id))
    has_problem = details.pending_report(ReportKind.PROBLEM)
    return [
        done.as_primary() if is_open else None,
        start if is_open and milestone.status is not MilestoneStatus.IN_PROGRESS else None,
        not_yet if rules.find_manual_completion_report(details) else None,
        solved if has_problem else None,
        problem if is_open and not has_problem else None,
        move if is_open and not details.pending_report(ReportKind.POSTPONEMENT) else None,
        _file_button(details),
    ]


def _file_button(details: MilestoneDetails) -> Button | None:
    button = Button(Text("milestone-file"), callbacks.DownloadCompletionFile(details.milestone.id))
    return button if details.completion_report and details.completion_report.file else None


def roadmap_button() -> Button:
    return Button(Text("menu-roadmap"), callbacks.ShowRoadmap()).as_back()


def milestone_button(milestone: Milestone) -> Button:
    label = Text.of("milestone-open", number=milestone.id)
    return Button(label, callbacks.ShowMilestone(milestone.id))


def history_screen(details: MilestoneDetails, *, zone: tzinfo | None) -> Screen:
    """List the milestone's reports and events, the latest first."""
    milestone_id = details.milestone.id
    return screen(
        Heading(milestone_text("milestone-history-of", details.milestone)),
        Table(details.reports[::-1], lambda report: Row(history_line(report, zone=zone))),
        buttons=[_back_to_card_button(milestone_id)],
        source=callbacks.ShowMilestoneHistory(milestone_id),
    )


def _back_to_card_button(milestone_id: int) -> Button:
    return Button(Text("milestone-card-back"), callbacks.ShowMilestone(milestone_id)).as_back()


def history_line(report: MilestoneReport, *, zone: tzinfo | None) -> Text:
    outcome = "waiting" if report.is_accepted is None else "yes" if report.is_accepted else "no"
    note = Text.of("milestone-event-note", note=_note_excerpt(report)) if report.note else ""
    answer = Text.of("milestone-event-answer", answer=report.answer) if report.answer else ""
    return Text.of(
        f"milestone-event-{report.kind}",
        at=report.at.astimezone(zone).date(),
        was=report.was_due or "",
        new=report.new_due or "",
        by=_author_text(report),
        outcome=Text(f"milestone-outcome-{outcome}"),
        note=note,
        answer=answer,
    )


def milestone_notice(
    key: str, milestone: Milestone, facts: Mapping[str, Value] | None = None, **values: object
) -> Screen:
    """Build a notice headed by `milestone_text`, with buttons to the card and the roadmap."""
    return screen(
        Heading(milestone_text(key, milestone, **values)),
        Facts(facts) if facts else None,
        buttons=[milestone_button(milestone).as_primary(), roadmap_button()],
    )


def report_review_notice(details: MilestoneDetails, *, today: date) -> Screen:
    """Build the organisers' notice of the latest report, with the buttons that answer it."""
    milestone, report = details.milestone, details.reports[-1]
    facts: dict[str, Value] = {
        "table-milestone": milestone_title(milestone),
        "table-due": _due_text(milestone, today),
        "table-owner": details.owner_name,
    }
    heading = milestone_text(
        f"milestone-reported-{report.kind}", milestone, by=_author_text(report)
    )
    return screen(
        Heading(heading),
        Facts(facts),
        *_report_paragraphs(details),
        buttons=[*_review_buttons(details), _file_button(details), milestone_button(milestone)],
    )


def milestone_reached_notice(
    details: MilestoneDetails, unblocked: Sequence[Milestone], *, done_on: date
) -> Screen:
    """Announce a completed milestone and the milestones that can now begin."""
    facts = {"table-owner": details.owner_name}
    notice = milestone_notice("milestone-reached", details.milestone, facts, day=done_on)
    return notice.append(
        milestones_table(unblocked[:MAX_NOTICE_MILESTONES], done_on, Text("milestone-opens"))
    )


def reassignment_needed_notice(
    organisation: Organisation, milestones: Sequence[Milestone]
) -> Screen:
    """List a departed organisation's milestones, each with a button to reassign it."""

    def to_row(milestone: Milestone) -> Row:
        link = callbacks.ChooseMilestoneOwner(milestone.id)
        return Row(numbered_title(milestone), (milestone.due,), link)

    return screen(
        Heading(Text.of("milestones-left-alone", name=organisation.details.short_name)),
        Table(milestones[:MAX_NOTICE_MILESTONES], to_row, ("table-milestone", "table-due")),
        omitted_milestones_text(milestones),
        buttons=[roadmap_button()],
    )


def omitted_milestones_text(milestones: Sequence[Milestone]) -> Text | None:
    """Count the milestones that do not fit in a notice."""
    count = len(milestones) - MAX_NOTICE_MILESTONES
    return Text.of("reminder-more", count=count) if count > 0 else None


def _review_buttons(details: MilestoneDetails) -> list[Button]:
    """Return accept and reject buttons for a pending completion, or else a postponement."""
    answers: dict[str, Callback] = {}
    if report := details.pending_report(ReportKind.DONE):
        answers["milestone-confirm"] = callbacks.ConfirmCompletion(report.milestone_id, report.id)
        answers["milestone-return"] = callbacks.RejectCompletion(report.milestone_id, report.id)
    elif report := details.pending_report(ReportKind.POSTPONEMENT):
        answers["milestone-approve"] = callbacks.ApprovePostponement(report.milestone_id, report.id)
        answers["milestone-keep-due"] = callbacks.RejectPostponement(report.milestone_id, report.id)
    return [Button(Text(label), answer).as_option() for label, answer in answers.items()]


def _management_buttons(milestone: Milestone) -> list[Button | None]:
    if milestone.status is MilestoneStatus.DONE:
        return [Button(Text("milestone-reopen"), callbacks.ReopenMilestone(milestone.id))]
    if not milestone.is_unfinished:
        return []
    return [
        follow_up_button(milestone.id) if milestone.is_open else None,
        Button(Text("milestone-responsible"), callbacks.ChooseMilestoneOwner(milestone.id)),
        Button(Text("milestone-cancel"), callbacks.CancelMilestone(milestone.id)).as_destructive(),
    ]


def follow_up_button(milestone_id: int = 0) -> Button:
    """Return the staff's button to remind the owner or enter its answer; 0 means all overdue."""
    return non_responders_button(ResponseKind.MILESTONE, milestone_id, "milestones-pending-button")


def owners_table(
    organisations: Sequence[Organisation], select: Callable[[int], Callback]
) -> Table[Organisation]:
    return Table(organisations, lambda owner: Row(owner.details.short_name, link=select(owner.id)))


def owner_picker_screen(organisations: Sequence[Organisation], milestone: Milestone) -> Screen:
    """Ask which other organisation takes over the milestone."""
    others = [other for other in organisations if other.id != milestone.organisation_id]
    return screen(
        Heading(milestone_text("milestone-choose", milestone)),
        owners_table(others, partial(callbacks.ReassignMilestone, milestone.id)),
        buttons=[_back_to_card_button(milestone.id)],
        source=callbacks.ChooseMilestoneOwner(milestone.id),
    )


def assignment_notice(milestone: Milestone, owner_name: str) -> Screen:
    """Build the notice that names the milestone's new owner."""
    facts = {"table-due": date_with_weekday(milestone.due)}
    return milestone_notice("milestone-assigned", milestone, facts, name=owner_name)
