"""Screens for closing a meeting, and for reading and editing its minutes."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial, reduce

from bot.ballots.callbacks import ChooseDissenter, CloseItemBallot, RewordDecision, ShowBallot
from bot.ballots.overview.rules import Ballot, Choice
from bot.ballots.quorum_and_counting.majorities import QuorumRule
from bot.ballots.quorum_and_counting.rules import Verdict
from bot.meetings import callbacks
from bot.meetings.attendance.rules import Quorum
from bot.meetings.minutes.rules import ItemOutcome, MinutesCorrection, NotesSection, Proceedings
from bot.meetings.minutes_approval.views import minutes_files_button
from bot.meetings.overview.rules import AgendaItem, Meeting
from bot.meetings.overview.views import (
    back_to_manage_button,
    back_to_record_button,
    draft_minutes_button,
    meeting_card_button,
    optional_list,
    quorum_line,
)
from bot.reports.models import Attendee, MinutesItem, MinutesReport, Resolution, Signatory
from bot.ui.mailto import email_text_button
from bot.ui.screen import (
    Block,
    Button,
    Facts,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    screen,
)


def unfinished_ballot_screen(meeting: Meeting, ballot: Ballot) -> Screen:
    """Explain that a running ballot must end before the meeting can be closed."""
    is_closable = ballot.has_opened and ballot.closes_at is None and ballot.closed_at is None
    is_closable = is_closable and not ballot.is_on_paper
    close_button = Button(Text("ballot-close"), CloseItemBallot(ballot.id))
    progress_button = Button(Text("ballot-progress"), ShowBallot(ballot.id))
    back = back_to_manage_button(meeting)
    text = Text.of("minutes-ballot-first", title=ballot.title)
    return screen(text, buttons=[close_button if is_closable else progress_button, back])


def confirm_close_meeting_screen(
    meeting: Meeting, quorum: Quorum, unopened_ballots: Sequence[Ballot]
) -> Screen:
    """Ask whether to close the meeting, showing the quorum and any unopened ballots."""
    confirm = Button(Text("meeting-close-yes"), callbacks.CloseMeeting(meeting.id))
    back = back_to_manage_button(meeting)
    ballot_lines = tuple(
        Text.of("minutes-ballot-left", item=ballot.item, title=ballot.title)
        for ballot in unopened_ballots
    )
    return screen(
        Heading(Text("meeting-close-sure")),
        Text("meeting-close-sure-text"),
        quorum_line(quorum),
        *optional_list("minutes-ballots-left", ballot_lines),
        buttons=[confirm.as_primary(), back],
    )


def meeting_closed_notice(meeting: Meeting) -> Screen:
    """Build the notice to organisers that a meeting is closed and its draft is ready."""
    return screen(
        Heading(Text("meeting-closed")),
        Text.of("meeting-closed-text", title=meeting.title),
        buttons=[draft_minutes_button(meeting.id).as_primary()],
    )


def draft_minutes_screen(
    meeting: Meeting,
    minutes: MinutesReport,
    unresolved_numbers: Sequence[int],
    delay: Text | None,
    *,
    can_edit: bool,
) -> Screen:
    """Build the draft's text, followed by what is still missing.

    `unresolved_numbers` are the agenda items without a recorded outcome, and `delay` says why
    the minutes cannot be approved yet.
    """
    todo = [delay] if delay else []
    if unresolved_numbers:
        numbers = ", ".join(map(str, unresolved_numbers))
        todo.append(Text.of("minutes-gaps", items=numbers, count=len(unresolved_numbers)))
    has_signers = minutes.chair and minutes.secretary
    signers = Button(Text("minutes-signers"), callbacks.StartEditSignatories(meeting.id))
    if not has_signers:
        todo.append(Text("minutes-no-signers"))
    approve = Button(Text("minutes-approve"), callbacks.AskToApproveMinutes(meeting.id))
    edit_buttons = [
        None if delay else approve.as_primary(),
        None if has_signers else signers,
        Button(Text("minutes-correct"), callbacks.ShowMinutesItems(meeting.id)),
        _action_items_button(meeting),
        minutes_files_button(meeting.id),
        Button(Text("attendee-button"), callbacks.ShowRoll(meeting.id)),
        signers if has_signers else None,
    ]
    return screen(
        *minutes_paragraphs(minutes),
        Text.of("lines", lines=(*todo, Text("minutes-draft-hidden"))),
        buttons=[*(edit_buttons if can_edit else []), meeting_card_button(meeting).as_back()],
        source=callbacks.ShowMinutes(meeting.id),
    )


def approved_minutes_screen(
    meeting: Meeting,
    paragraphs: Sequence[Block],
    corrections: Sequence[MinutesCorrection],
    *,
    can_correct: bool,
) -> Screen:
    """Build a permanent message with the approved text and any later corrections."""
    correct = Button(Text("minutes-wrong"), callbacks.StartMinutesCorrection(meeting.id))
    result = screen(
        *append_corrections(paragraphs, corrections),
        buttons=[
            minutes_files_button(meeting.id).as_primary(),
            _action_items_button(meeting),
            correct if can_correct else None,
            email_text_button(callbacks.DownloadMinutesText(meeting.id)) if can_correct else None,
            meeting_card_button(meeting).as_back(),
        ],
        source=callbacks.ShowMinutes(meeting.id),
    )
    return replace(result, permanent=True)


def append_corrections(
    paragraphs: Sequence[Block], corrections: Sequence[MinutesCorrection]
) -> Sequence[Block]:
    lines = [Text.of("minutes-correction", at=entry.at, text=entry.text) for entry in corrections]
    return (*paragraphs, *optional_list("minutes-corrections", lines))


def _action_items_button(meeting: Meeting) -> Button:
    return Button(Text("action-button"), callbacks.ShowActionItems(meeting.id))


def minutes_paragraphs(minutes: MinutesReport) -> tuple[Block, ...]:
    """Return the same facts as the DOCX file. Lists are text, so that they are never paged."""
    time_and_venue = (minutes.body, minutes.hours, minutes.place, minutes.form)
    details = [Text.of("as-is", text=detail) for detail in time_and_venue if detail]
    heading = Text.of(
        "minutes-draft-head" if minutes.is_draft else "minutes-head",
        number=minutes.number or 0,
        date=minutes.held_on,
    )
    action_items = tuple(
        Text.of("minutes-action", who=item.assignee, text=item.text, due=item.due)
        for item in minutes.action_items
    )
    annexes = tuple(
        Text.of("minutes-annex", number=number, title=Text(f"minutes-annex-{annex}"))
        for number, annex in enumerate(minutes.annexes, 1)
    )
    signers = {"chair": minutes.chair, "secretary": minutes.secretary}
    signatures = {role: person.name if person else "" for role, person in signers.items()}
    signatories = {f"minutes-label-{role}": _names(person) for role, person in signers.items()}
    signatories["minutes-label-tellers"] = _names(*minutes.vote_counters)
    quorum = minutes.quorum
    turnout = quorum and Quorum(quorum.registered, quorum.eligible, QuorumRule(quorum.rule))
    return (
        Heading(heading),
        Text.of("lines", lines=tuple(details)),
        Facts(signatories),
        *attendance_paragraphs(minutes),
        *([Text.of("as-is", text=minutes.apologies)] if minutes.apologies else []),
        *([quorum_line(turnout)] if turnout else []),
        *([Text.of("as-is", text=quorum.remark)] if quorum and quorum.remark else []),
        *map(minutes_item_text, minutes.items),
        *optional_list("minutes-actions", action_items),
        Text.of("lines", lines=tuple(Text.of("as-is", text=remark) for remark in minutes.remarks)),
        *optional_list("minutes-annexes", annexes),
        Text.of("minutes-signatures", **signatures),
    )


def _names(*people: Signatory | None) -> str | None:
    parts = (part for person in people if person for part in (person.name, person.position))
    return ", ".join(filter(None, parts)) or None


def attendance_paragraphs(minutes: MinutesReport) -> list[Text]:
    """List voting attendees, then observers and guests, with their names and authority."""
    voting = [attendee for attendee in minutes.attendees if attendee.has_vote]
    observers = [attendee for attendee in minutes.attendees if not attendee.has_vote]
    online_count = sum(attendee.is_online for attendee in voting)
    text = Text.of(
        "minutes-present",
        count=len(voting),
        in_person=len(voting) - online_count,
        online=online_count,
        lines=tuple(map(_attendee_line, voting)),
    )
    return [text, *optional_list("minutes-invited", map(_attendee_line, observers))]


def _attendee_line(attendee: Attendee) -> Text:
    representative = ", ".join(part for part in (attendee.person, attendee.position) if part)
    mode = "online" if attendee.is_online else "in_person"
    return Text.of(
        "minutes-line",
        name=attendee.organisation,
        mode=Text(f"minutes-mode-{mode}"),
        representative=f"{representative}; " if representative else "",
        authority=f"; {attendee.authority}" if attendee.authority else "",
        remark=f"; {attendee.remark}" if attendee.remark else "",
    )


def minutes_item_text(item: MinutesItem) -> Text:
    """Return one item of the minutes: presentation, discussion, resolutions, dissents."""
    speaker = Text.of("agenda-speaker", name=item.speaker) if item.speaker else ""
    key = "minutes-heard" if item.was_heard else "minutes-not-heard"
    heading = Text.of(key, number=item.number, title=item.title, speaker=speaker)
    return Text.of("lines", lines=(heading, *item_record_lines(item)))


def item_record_lines(item: MinutesItem) -> list[Text]:
    """Return what the minutes say under an item's title."""
    lines = _late_item_lines(item)
    if item.report:
        lines.append(Text.of("as-is", text=item.report))
    discussion = [Text.of("as-is", text=entry) for entry in item.discussion]
    lines += optional_list("minutes-spoke", discussion)
    for resolution in item.resolutions:
        lines += _resolution_lines(resolution)
    if item.no_decision_text:
        lines.append(Text.of("as-is", text=item.no_decision_text))
    lines += [
        Text.of("minutes-opinion", who=entry.author, text=entry.text) for entry in item.dissents
    ]
    return lines


def _late_item_lines(item: MinutesItem) -> list[Text]:
    """Say that an item was added or retitled after the notice, with the chair's reason."""
    if item.original_title:
        reason = (
            [Text.of("minutes-admitted", reason=item.change_reason)] if item.change_reason else []
        )
        return [Text.of("minutes-reworded", was=item.original_title), *reason]
    if item.change_reason:
        return [Text.of("minutes-added", reason=item.change_reason)]
    return [Text("minutes-added-late")] if item.is_added else []


def _resolution_lines(resolution: Resolution) -> list[Text]:
    key = "minutes-resolved" if resolution.is_adopted else "minutes-proposed"
    lines = [Text.of(key, text=resolution.text)]
    if resolution.tallies:
        votes = reduce(
            lambda before, tally: Text.of("minutes-and", before=before, tally=tally),
            (Text.of("minutes-tally", choice=choice, votes=n) for choice, n in resolution.tallies),
        )
        lines.append(Text.of("minutes-votes", votes=votes, verdict=resolution.outcome))
    elif resolution.outcome:
        lines.append(Text.of("as-is", text=resolution.outcome))
    if entered := tuple(
        Text.of("minutes-entered-vote", name=v.organisation, choice=v.choice, basis=v.manual_basis)
        for v in resolution.manual_votes
    ):
        lines.append(Text.of("minutes-entered", lines=entered))
    if resolution.against:
        lines.append(Text.of("minutes-against", names=", ".join(resolution.against)))
    return lines


def minutes_items_screen(meeting: Meeting, agenda: Sequence[AgendaItem]) -> Screen:
    """Build the list of agenda items from which to choose one to edit in the minutes."""
    show = partial(callbacks.ShowItemNotes, meeting.id)
    return screen(
        Heading(Text("notes-which")),
        Table(agenda, lambda item: Row(item.title, link=show(item.number)), is_numbered=True),
        buttons=[back_to_record_button(meeting)],
        source=callbacks.ShowMinutesItems(meeting.id),
    )


def item_notes_screen(meeting: Meeting, item: MinutesItem, proceedings: Proceedings) -> Screen:
    """Build the screen of one item of the minutes, with editing buttons until they are approved."""
    ids, lines = (meeting.id, item.number), item_record_lines(item)
    buttons = [] if proceedings.minutes.is_approved else _edit_buttons(item.number, proceedings)
    add_action_items = Button(Text("action-give"), callbacks.StartAddActionItems(*ids))
    all_items = Button(Text("notes-items"), callbacks.ShowMinutesItems(meeting.id))
    return screen(
        Heading(Text.of("approval-item", number=item.number, title=item.title)),
        Text.of("lines", lines=tuple(lines)) if lines else None,
        buttons=[*buttons, add_action_items, all_items, back_to_record_button(meeting)],
        source=callbacks.ShowItemNotes(*ids),
    )


def _edit_buttons(number: int, proceedings: Proceedings) -> list[Button]:
    """Resolutions that were voted on are reworded in the decision register, not in the notes."""
    ids = (proceedings.minutes.meeting_id, number)
    records = [record for record in proceedings.ballot_records if record.ballot.item == number]
    decided_ids = [record.ballot.id for record in records if record.decision]
    resolution = proceedings.notes.get((number, NotesSection.RESOLVED))
    is_under_vote = number in proceedings.items_under_vote
    can_resolve = not is_under_vote and (resolution or not decided_ids)
    buttons = [
        Button(Text(f"notes-{section}"), callbacks.StartEditNotes(*ids, section))
        for section in NotesSection
        if section is not NotesSection.RESOLVED or can_resolve
    ]
    key = "notes-wording" if len(decided_ids) == 1 else "notes-wording-several"
    for position, ballot_id in enumerate(decided_ids, 1):
        buttons.append(Button(Text.of(key, number=position), RewordDecision(ballot_id)))
    needs_outcome = resolution is not None or number in proceedings.unresolved_item_numbers()
    if needs_outcome and not (records or is_under_vote):
        offered = {ItemOutcome.NOTED: not resolution, ItemOutcome.NONE: resolution != ""}
        buttons += [
            Button(Text(f"notes-end-{each}"), callbacks.SetItemOutcome(*ids, each)).as_option()
            for each in ItemOutcome
            if offered[each]
        ]
    return buttons + [
        Button(Text("dissent-button"), ChooseDissenter(record.ballot.id))
        for record in records
        if record.outcome.verdict is Verdict.ADOPTED
        and record.outcome.tallies.get(Choice.AGAINST)
        and not record.ballot.is_provisional
    ]
