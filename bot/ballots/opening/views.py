"""Screens and notices for creating, previewing and opening a ballot."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime

from bot.ballots import callbacks
from bot.ballots.opening.rules import AT_MEETING, MIN_OPTIONS, AgendaSlot, can_choose_legal_forms
from bot.ballots.overview.rules import Ballot, Option
from bot.ballots.overview.views import (
    adoption_rule_lines,
    details_buttons,
    eligible_count_text,
    manage_meeting_button,
    question_blocks,
    turnout_text,
)
from bot.ballots.voting.views import (
    ballot_button,
    ballot_list_button,
    ballot_text,
    choice_buttons,
    deadline_text,
    option_text,
    verdict_text,
)
from bot.meetings.overview.rules import AgendaItem, Meeting, MeetingStatus
from bot.ui.chat_layout import shorten_label
from bot.ui.forms.callbacks import ChooseAnswer, ResumeForm
from bot.ui.forms.engine import Draft
from bot.ui.screen import Button, Facts, Heading, Row, Screen, Table, Text, Value, screen


def manage_ballot_button(ballot: Ballot) -> Button:
    return Button(Text("ballot-open-card"), callbacks.ManageBallot(ballot.id))


def meeting_picker_screen(draft: Draft, meetings: Sequence[Meeting]) -> Screen:
    """Ask, within the ballot form, at which meeting the ballot will be held."""

    def to_row(meeting: Meeting) -> Row:
        choose = ChooseAnswer(draft.version, f"{AT_MEETING}:{meeting.id}")
        return Row(meeting.title, (meeting.plan.starts,), choose)

    heading = Heading(Text("ballot-which-meeting"))
    return screen(heading, Table(meetings, to_row), buttons=[_back_to_form_button(draft)])


def item_picker_screen(draft: Draft, meeting: Meeting, items: Sequence[AgendaItem]) -> Screen:
    """Ask, within the ballot form, which agenda item the ballot belongs to."""

    def to_row(item: AgendaItem) -> Row:
        slot = AgendaSlot(meeting.id, item.number, meeting.plan.starts)
        return Row(item.title, link=ChooseAnswer(draft.version, slot.answer))

    table = Table(items, to_row, caption=_meeting_text(meeting), is_numbered=True)
    return screen(Heading(Text("ballot-which-item")), table, buttons=[_back_to_form_button(draft)])


def _meeting_text(meeting: Meeting) -> Text:
    return Text.of("ballot-meeting-line", at=meeting.plan.starts, title=meeting.title)


def _back_to_form_button(draft: Draft) -> Button:
    return Button(Text("form-back"), ResumeForm(draft.subject, draft.form)).as_back()


def no_quorum_confirmation_screen(
    ballot: Ballot, meeting_id: int, *, present: int, eligible: int
) -> Screen:
    """Ask whether to open a ballot although too few organisations are present."""
    confirm = callbacks.PutToVoteWithoutQuorum(ballot.id, meeting_id)
    return screen(
        Heading(ballot_text("ballot-start-sure", ballot)),
        Text.of("ballot-start-sure-body", present=present, eligible=eligible),
        buttons=[Button(Text("ballot-start-yes"), confirm), manage_meeting_button(ballot)],
    )


def ballot_status_line(ballot: Ballot, present: int) -> Text:
    """Summarise a meeting's ballot: waiting, open with its turnout, or its verdict."""
    if not ballot.has_opened:
        return ballot_text("ballot-item-pending", ballot, item=ballot.item)
    if ballot.is_stopped:
        return ballot_text("ballot-stopped", ballot)
    if not ballot.verdict:
        return ballot_text(
            "ballot-item-open", ballot, item=ballot.item, turnout=turnout_text(ballot, present)
        )
    return ballot_text(
        "ballot-item-over", ballot, item=ballot.item, verdict=verdict_text(ballot, ballot.verdict)
    )


def view_ballot_button(ballot: Ballot) -> Button:
    """Return the button that shows the ballot's preview, card or result."""
    callback_type = callbacks.ShowBallot if ballot.has_opened else callbacks.ManageBallot
    label = Text.of("ballot-look", item=ballot.item, title=shorten_label(ballot.title))
    return Button(label, callback_type(ballot.id))


def ballot_preview_screen(
    ballot: Ballot, eligible: int, meeting: Meeting | None, item_title: str | None
) -> Screen:
    """Preview an unpublished ballot in which `eligible` organisations could vote now."""
    opens = ballot.opens_at or Text("ballot-opens-manually")
    facts: dict[str, Value] = {
        "label-ballot_opens": None if meeting else opens,
        "ballot-meeting": _meeting_text(meeting) if meeting else None,
        "ballot-agenda-item": item_title,
    }
    open_button = _open_button(ballot, meeting)
    choose_forms = Button(Text("ballot-choose-forms"), callbacks.ChooseLegalForms(ballot.id))
    early_label = Text("ballot-early-off" if ballot.may_close_early else "ballot-early-on")
    toggle_early = callbacks.SetEarlyClosing(ballot.id, int(not ballot.may_close_early))
    discard = Button(Text("ballot-discard"), callbacks.AskToDiscardBallot(ballot.id))
    return screen(
        Text("ballot-prepared" if open_button else "ballot-prepared-at"),
        *question_blocks(ballot),
        Facts(facts),
        Text.of("lines", lines=(deadline_text(ballot), eligible_count_text(eligible))),
        *adoption_rule_lines(ballot, eligible),
        buttons=[
            open_button,
            choose_forms if can_choose_legal_forms(ballot) else None,
            Button(Text("ballot-change"), callbacks.EditBallot(ballot.id)),
            Button(early_label, toggle_early) if ballot.needs_deadline else None,
            manage_meeting_button(ballot),
            discard.as_destructive(),
            ballot_list_button(),
        ],
        source=callbacks.ManageBallot(ballot.id),
    )


def _open_button(ballot: Ballot, meeting: Meeting | None) -> Button | None:
    if meeting is None:
        label = Text("ballot-open-at" if ballot.opens_at else "ballot-open-now")
        return Button(label, callbacks.PublishBallot(ballot.id)).as_primary()
    button = Button(Text("ballot-open-now"), callbacks.PutToVote(ballot.id, meeting.id))
    return button.as_primary() if meeting.status is MeetingStatus.REGISTRATION else None


def legal_form_picker_screen(ballot: Ballot, presets: Sequence[Option]) -> Screen:
    """List the predefined legal forms, ticking those that the ballot offers."""

    def to_row(option: Option) -> Row:
        is_offered = option.key in ballot.choices
        label = Text.of(
            "ballot-form-option", is_offered=int(is_offered), option=option_text(option)
        )
        toggle = callbacks.SetLegalForm(ballot.id, int(not is_offered), option.key)
        is_required = is_offered and len(ballot.options) <= MIN_OPTIONS
        return Row(label, link=None if is_required else toggle)

    return screen(
        Heading(Text("ballot-forms")),
        Text("ballot-forms-body"),
        Table(presets, to_row),
        buttons=[Button(Text("form-send-ballot"), callbacks.ManageBallot(ballot.id)).as_primary()],
        source=callbacks.ChooseLegalForms(ballot.id),
    )


def discard_confirmation_screen(ballot: Ballot) -> Screen:
    confirm = Button(Text("ballot-discard-yes"), callbacks.DiscardBallot(ballot.id))
    back = Button(Text("ballot-back"), callbacks.ManageBallot(ballot.id))
    text = ballot_text("ballot-discard-sure", ballot)
    return screen(text, buttons=[confirm.as_destructive(), back.as_back()])


def publication_receipt(ballot: Ballot, *, now: datetime) -> Screen:
    """Confirm to the organiser that the ballot is open, or say when it will open."""
    key = "ballot-opened-now" if ballot.opens_at == now else "ballot-scheduled"
    text = Text.of(key, title=ballot.title, at=ballot.opens_at, until=deadline_text(ballot))
    return screen(text, buttons=[ballot_button(ballot), ballot_list_button()])


def ballot_opened_notice(ballot: Ballot, names: Mapping[int, str]) -> Screen:
    """Build the invitation to vote, with the question, deadline and voting buttons.

    Args:
        names: Names of the organisations that the recipient votes for, by id; empty for a contact.
    """
    eligibility_note = Text("ballot-who-votes-there" if ballot.meeting_id else "ballot-who-votes")
    if ballot.is_on_paper:
        eligibility_note = Text("ballot-take-paper")
    if not names:
        eligibility_note = Text("ballot-for-contact")
    return screen(
        *question_blocks(ballot, "ballot-opened", votable_count=len(names)),
        Text.of("lines", lines=(deadline_text(ballot), eligibility_note)),
        buttons=[*choice_buttons(ballot, names), *details_buttons(ballot)],
    )
