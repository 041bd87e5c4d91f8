"""The screens of a meeting in progress: its current agenda item and the projector view."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial

from bot.ballots import callbacks as ballot_callbacks
from bot.ballots.closing_and_run_offs.views import repeat_button
from bot.ballots.manual_votes.rules import RollEntry
from bot.ballots.manual_votes.views import close_button, remaining_buttons
from bot.ballots.opening.views import ballot_status_line, view_ballot_button
from bot.ballots.overview.rules import Ballot
from bot.ballots.overview.views import paper_count_button, turnout_text
from bot.ballots.quorum_and_counting.rules import Outcome
from bot.ballots.results.chart import result_chart
from bot.ballots.results.selections import tie_text, winners_text
from bot.ballots.voting.views import verdict_text
from bot.meetings import callbacks
from bot.meetings.attendance.rules import Quorum
from bot.meetings.attendance.views import check_in_code_button, close_meeting_button, roll_button
from bot.meetings.minutes.views import item_record_lines
from bot.meetings.overview.rules import AgendaItem, Meeting
from bot.meetings.overview.views import back_to_manage_button, meeting_card_button, quorum_line
from bot.reports.checkin_poster import CheckinPoster, render_qr_png
from bot.reports.models import MinutesItem
from bot.ui.callbacks import Callback
from bot.ui.chat_layout import shorten_label
from bot.ui.screen import (
    Block,
    Button,
    Facts,
    Heading,
    LazyFile,
    Row,
    Screen,
    Table,
    Text,
    TextInput,
    screen,
)


@dataclass(frozen=True)
class CurrentItem:
    """The agenda item that a meeting is discussing."""

    meeting: Meeting
    agenda: Sequence[AgendaItem]
    item: AgendaItem
    record: MinutesItem
    """What the minutes say about the item so far."""
    quorum: Quorum
    ballots: Sequence[Ballot]
    """Those of this item, oldest first."""
    left_open: Sequence[Ballot]
    """Ballots of other items that are still open."""
    voters: Sequence[RollEntry] = ()
    """The roll of `open_ballot`."""
    tied_ballot: Ballot | None = None
    """The latest ballot, if it ended in a tie and the user can repeat it now."""

    @property
    def open_ballot(self) -> Ballot | None:
        under_way = (ballot for ballot in self.ballots if ballot.is_under_way)
        return next((ballot for ballot in under_way if not ballot.is_stopped), None)

    @property
    def latest_ballot(self) -> Ballot | None:
        """The open ballot, or else the counted one that opened last."""
        counted = [ballot for ballot in self.ballots if ballot.verdict]
        return self.open_ballot or max(counted, key=lambda ballot: ballot.number, default=None)

    @property
    def prepared_ballot(self) -> Ballot | None:
        return next((ballot for ballot in self.ballots if not ballot.called_at), None)


def current_item_screen(current: CurrentItem) -> Screen:
    """Build the live screen from which the chair and the secretary run the meeting."""
    meeting, item, present = current.meeting, current.item, current.quorum.registered
    ballot = current.open_ballot or current.prepared_ballot
    label = "running-question" if ballot and ballot.options else "running-motion"
    lines = item_record_lines(current.record)
    previous = callbacks.GoToItem(meeting.id, current.agenda[item.number - 2].id)
    other_motion = Button(Text("running-other-motion"), callbacks.StartMotion(meeting.id, item.id))
    source = callbacks.ManageMeeting(meeting.id)
    return screen(
        _heading(current),
        Facts({"running-speaker": item.speaker, label: ballot.question if ballot else None}),
        quorum_line(current.quorum),
        Text.of("lines", lines=tuple(lines)) if lines else Text("running-hint"),
        Table(current.ballots, lambda ballot: Row(ballot_status_line(ballot, present))),
        Table(
            current.left_open,
            lambda ballot: Row(ballot_status_line(ballot, present), buttons=[close_button(ballot)]),
            caption=Text("running-left-open"),
        ),
        buttons=[
            *_main_buttons(current),
            Button(Text("running-note"), callbacks.StartNote(meeting.id, item.id)),
            roll_button(meeting) if current.quorum.is_reached or current.open_ballot else None,
            Button(Text("action-give"), callbacks.StartAddActionItems(meeting.id, item.number)),
            Button(Text("running-edit"), callbacks.ShowItemNotes(meeting.id, item.number)),
            *map(view_ballot_button, current.ballots),
            other_motion if current.prepared_ballot and not current.open_ballot else None,
            Button(Text("running-previous"), previous) if item.number > 1 else None,
            Button(Text("notes-items"), callbacks.ChooseCurrentItem(meeting.id)).as_section(),
            Button(Text("running-projector"), callbacks.ShowProjector(meeting.id)),
            check_in_code_button(meeting),
            close_meeting_button(meeting).as_destructive(),
            meeting_card_button(meeting).as_back(),
        ],
        source=source,
        live=source,
        text_input=_note_input(current),
    )


def _note_input(current: CurrentItem) -> TextInput:
    target = callbacks.StartNote(current.meeting.id, current.item.id)
    return TextInput(target, Text("running-note-label"))


def _heading(current: CurrentItem) -> Heading:
    item, total = current.item, len(current.agenda)
    return Heading(Text.of("running-item", number=item.number, total=total, title=item.title))


def _main_buttons(current: CurrentItem) -> list[Button | None]:
    """Offer to finish the open ballot, or else to settle the item or move on."""
    meeting, has_quorum = current.meeting, current.quorum.is_reached
    ids = (meeting.id, current.item.id)
    next_item = Button(Text("running-next"), callbacks.NextItem(*ids))
    if ballot := current.open_ballot:
        hands = Button(Text("manual-button"), ballot_callbacks.ShowVoteEntry(ballot.id))
        close = close_button(ballot)
        if ballot.is_secret:
            finish = paper_count_button(ballot) if ballot.is_on_paper else close.as_primary()
            return [finish, next_item]
        if ballot.took_part < current.quorum.registered:
            rest = () if ballot.options else remaining_buttons(ballot, current.voters)
            return [hands.as_primary(), close, next_item, *rest]
        return [close.as_primary(), hands, next_item]

    vote: Callback = callbacks.StartMotion(*ids)
    adopt: Callback | None = callbacks.StartUnanimousMotion(*ids)
    if ballot := current.prepared_ballot:
        vote = ballot_callbacks.PutToVote(ballot.id, meeting.id)
        unanimous = ballot_callbacks.AskToAdoptUnanimously(ballot.id, meeting.id)
        adopt = None if ballot.options or ballot.is_secret else unanimous
    vote_button = Button(Text("running-vote"), vote)
    if not has_quorum:
        return [roll_button(meeting).as_primary(), next_item, vote_button]
    if current.tied_ballot:
        return [repeat_button(current.tied_ballot).as_primary(), next_item, vote_button]
    noted = Button(Text("notes-end-noted"), callbacks.MarkItemNoted(*ids))
    return [
        next_item.as_primary(),
        None if current.record.resolutions else noted,
        Button(Text("running-unanimous"), adopt) if adopt else None,
        vote_button,
    ]


def note_receipt(current: CurrentItem, revision_id: int) -> Screen:
    """Confirm a note. The item's main buttons are repeated, since its screen has scrolled away."""
    show = Button(Text("notes-item"), callbacks.ManageMeeting(current.meeting.id))
    controls = screen(
        buttons=[*_main_buttons(current), show.as_back()], text_input=_note_input(current)
    )
    return with_note_added(controls, current.meeting, current.item, revision_id)


def with_note_added(view: Screen, meeting: Meeting, item: AgendaItem, revision_id: int) -> Screen:
    undo = Button(Text("running-undo"), callbacks.UndoNote(meeting.id, item.id, revision_id))
    text = Text.of("running-note-added", number=item.number, title=shorten_label(item.title))
    return view.prepend(text).append_buttons(undo.as_option())


def with_last_note_offered(question: Screen, note: str, use: Callback) -> Screen:
    button = Button(Text("running-use-note"), use).as_option()
    return question.append(Text.of("running-last-note", text=note)).prepend_buttons(button)


def choose_item_screen(meeting: Meeting, agenda: Sequence[AgendaItem]) -> Screen:
    go_to = partial(callbacks.GoToItem, meeting.id)
    add = Button(Text("agenda-add"), callbacks.StartAddAgendaItems(meeting.id))
    return screen(
        Heading(Text("running-which")),
        Table(agenda, lambda item: Row(item.title, link=go_to(item.id)), is_numbered=True),
        buttons=[add, back_to_manage_button(meeting)],
        source=callbacks.ChooseCurrentItem(meeting.id),
    )


def confirm_unanimous_screen(meeting: Meeting, ballot: Ballot, present: int) -> Screen:
    adopt = ballot_callbacks.AdoptUnanimously(ballot.id, meeting.id)
    return screen(
        Heading(Text("running-unanimous-sure")),
        Facts({"running-motion": ballot.question}),
        Text.of("running-unanimous-effect", count=present),
        buttons=[
            Button(Text("running-unanimous-yes"), adopt).as_primary(),
            back_to_manage_button(meeting),
        ],
    )


def projector_screen(
    current: CurrentItem,
    ballot: Ballot | None,
    outcome: Outcome | None,
    poster: CheckinPoster | None,
) -> Screen:
    """Build the view for the hall. It has no notes and, until a ballot is counted, no tally.

    `outcome` is that of `ballot`, which may belong to the previous item. While a ballot is shown,
    the check-in code is only a line of text.
    """
    blocks: list[Block | None] = []
    if ballot:
        is_earlier = ballot.item != current.item.number
        kind = "question" if ballot.options else "motion"
        turnout = turnout_text(ballot, current.quorum.registered)
        blocks += [
            Text.of("running-projector-earlier", number=ballot.item) if is_earlier else None,
            Text.of(f"running-projector-{kind}", text=ballot.question),
            None if outcome else Text.of("running-projector-open", turnout=turnout),
        ]
    if ballot and outcome:
        blocks += [
            Text.of("running-projector-result", verdict=verdict_text(ballot, outcome.verdict)),
            winners_text(ballot, outcome) if ballot.options and outcome.winners else None,
            tie_text(ballot, outcome) if outcome.tied else None,
            Text(outcome.explanation_key, outcome.explanation_values),
            result_chart(ballot, outcome) if outcome.tallies else None,
        ]
    if not ballot:
        speaker = current.item.speaker
        blocks += [
            Text.of("running-projector-speaker", name=speaker) if speaker else None,
            LazyFile(f"{poster.code}.png", partial(render_qr_png, poster)) if poster else None,
        ]
    return screen(
        _heading(current),
        *blocks,
        quorum_line(current.quorum),
        Text.of("checkin", code=poster.code) if poster else None,
        buttons=[back_to_manage_button(current.meeting)],
        source=callbacks.ShowProjector(current.meeting.id),
    )


def idle_projector_screen(meeting: Meeting) -> Screen:
    """Build the view for the hall before check-in opens and after the meeting."""
    waiting = Text.of("attendance-not-open", at=meeting.plan.starts)
    return screen(
        Heading(meeting.title),
        Text("attendance-over") if meeting.is_over else waiting,
        buttons=[meeting_card_button(meeting).as_back()],
        source=callbacks.ShowProjector(meeting.id),
    )
