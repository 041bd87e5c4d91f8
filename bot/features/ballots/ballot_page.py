"""The one page of a ballot in every state. While the ballot is open, people vote on it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.counting.rules import is_unsettled, may_have_next_round
from bot.features.assembly.models import AbsenteeVote, Ballot, BallotBox, Meeting, MeetingStage
from bot.features.assembly.operations import ballots, votes
from bot.features.assembly.policies import runs_meeting
from bot.features.assembly.views import body_name, covering_text, load_named_body
from bot.features.ballots import question_heading, status_and_terms
from bot.features.ballots.callbacks import EnterVote
from bot.features.ballots.links import (
    details_button,
    list_correction_buttons,
    material_buttons,
    next_round_button,
    reading_row,
    result_rows,
    subject_button,
)
from bot.features.ballots.options_panel import takes_several
from bot.features.ballots.result_section import result_part
from bot.features.ballots.voter_card import find_sole_voter, show_parent, voter_card
from bot.features.ballots.voters import may_enter_any
from bot.features.ballots.voting_section import code_line, vote_line, voting_part
from bot.features.decisions import views as decisions
from bot.framework import dates
from bot.framework.callbacks import Callback
from bot.framework.parts import page_parts
from bot.framework.records.callbacks import EditRecord
from bot.framework.records.cards import card
from bot.framework.records.files import file_table
from bot.framework.request import Request
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    ButtonKind,
    Callout,
    ChatOnly,
    Closing,
    Heading,
    Icon,
    Meta,
    NotInChat,
    Row,
    Screen,
    Sidebar,
    Status,
    Table,
    Text,
    by_channel,
    joined,
    lines,
    screen,
)

MAX_DISSENTS_ON_CARD = 2


def show_card(request: Request, ballot: Ballot) -> Screen:
    """Show a ballot. The only question of an absentee vote also has all that concerns the vote."""
    meeting = request.store.meetings.get(ballot.meeting_id)
    if isinstance(meeting, AbsenteeVote):
        question_count = len(request.store.ballots.list_for_meeting(meeting.id))
        if question_count == 1:
            return show_absentee_vote(request, meeting)
    own_card = card(request, ballot)
    back = Button(Text("form-back"), show_parent(request, meeting, ballot)).as_back()
    buttons = [button for button in own_card.buttons if button.kind is not ButtonKind.BACK]
    return build_page(request, meeting, ballot, screen(buttons=[*buttons, back]))


def show_absentee_vote(request: Request, absentee_vote: AbsenteeVote) -> Screen:
    """Show the vote's page through its route, since this package may not import `absentee`."""
    callback = callbacks.ShowAbsenteeVote(absentee_vote.id)
    return request.app.routes[type(callback)].handler(request, callback)


def build_page(request: Request, meeting: Meeting, ballot: Ballot, record_part: Screen) -> Screen:
    """Return a ballot's page.

    Args:
        record_part: What the page has from its record, which is the ballot or its absentee vote:
            buttons such as Edit and Back, and blocks for the aside.
    """
    box = votes.load_own_box(request, ballot)
    if voter := find_sole_voter(request, meeting, ballot, box):
        return voter_card(request, ballot, box, voter)
    if ballot.verdict:
        part = result_part(request, meeting, ballot).append(_own_receipts(request, ballot, box))
    elif ballot.is_open:
        part = voting_part(request, meeting, ballot, box)
    else:
        roll = question_heading.describe_roll(request, meeting, ballot)
        blocks = question_heading.list_blocks(request, meeting, ballot, roll)
        part = screen(*blocks, question_heading.option_list(ballot))

    dissent_buttons = []
    if not ballot.cancel_reason:
        dissent_buttons = decisions.dissent_buttons(request, ballot, box)
    opening = None
    if meeting.is_remote and ballot.is_prepared:
        opening = NotInChat(covering_text(meeting))
    page = screen(
        _heading(request, meeting, ballot, box),
        _state_callout(ballot),
        opening,
        *part.blocks,
        Aside(_materials(request, meeting, ballot)),
        Sidebar(*record_part.blocks, *_dissent_blocks(request, ballot, dissent_buttons)),
        *page_parts(request, callbacks.ShowBallot(ballot.id)).blocks,
        source=callbacks.ShowBallot(ballot.id),
    )

    buttons = [*_list_staff_buttons(request, meeting, ballot, box), *record_part.buttons]
    buttons.append(details_button(ballot))
    if request.is_in_chat or not ballot.is_open:  # an open ballot's page has them in the details
        buttons += dissent_buttons
    buttons += part.buttons
    if request.is_in_chat:
        page = page.for_chat()
        buttons = _fix_rows(request, meeting, ballot, buttons, dissent_buttons)
    else:
        buttons = [button for button in buttons if button.is_elsewhere]
    page = replace(page, buttons=_with_one_main_action(page, buttons))
    if ballot.is_open and request.actor.is_organiser:
        return replace(page, live=page.source)
    return page


def _heading(request: Request, meeting: Meeting, ballot: Ballot, box: BallotBox) -> Heading:
    body = body_name(load_named_body(request, meeting))
    eyebrow = Text.of("ballot-in-hall", body=body)
    if meeting.is_remote:
        eyebrow = Text.of("ballot-remote", body=body)

    heading = replace(question_heading.heading(request, meeting, ballot), eyebrow=eyebrow)
    status = status_and_terms.status(ballot)
    in_chat = None
    if ballot.cancel_reason:
        heading = replace(heading, meta=[])
    elif ballot.closed_at:
        day = ballots.decision_date(request, ballot)
        status = Status(Text.of("absentee-state-closed", at=dates.short_day(request, day)))
        in_chat = joined(
            Text.of("ballot-closed-on", day=day), load_named_body(request, meeting).name
        )
        heading = replace(heading, meta=[_describe_own_vote(request, ballot, box)])
    if meeting.is_remote and meeting.stage(request.now) is MeetingStage.BEFORE:
        return replace(heading, status=status_and_terms.unsent_status(request, meeting))
    return replace(
        heading, status=replace(status, text=by_channel(chat=in_chat, elsewhere=status.text))
    )


def _describe_own_vote(request: Request, ballot: Ballot, box: BallotBox) -> Meta:
    """Say how the reader's only organisation voted in a counted ballot, if that is public."""
    if ballot.is_secret:
        return question_heading.publicity_meta(ballot)
    own_ids = request.list_own_ids()
    own_votes = [vote for vote in box.votes.values() if vote.organisation_id in own_ids]
    if len(own_votes) != 1 or takes_several(ballot):
        return Meta(Icon.CHECK, None)
    choice = status_and_terms.choice_text(ballot, own_votes[0].choice)
    return Meta(Icon.CHECK, by_channel(elsewhere=Text.of("ballot-meta-own-vote", choice=choice)))


def _own_receipts(request: Request, ballot: Ballot, box: BallotBox) -> Block:
    """Repeat the reader's votes, since in a chat the result may replace their receipt."""
    own_ids = request.list_own_ids()
    receipts: list[Text | None] = []
    for entry in box.voters:
        vote = box.votes.get(entry.organisation_id)
        if vote is None or vote.organisation_id not in own_ids:
            continue
        if ballot.is_secret:
            receipts.append(Text.of("ballot-secret-cast", name=entry.name))
        else:
            line = Text.of("ballot-ticked", text=vote_line(ballot, vote, entry.name))
            receipts.append(lines(line, code_line(vote)))
    return ChatOnly(Closing(*receipts))


def _state_callout(ballot: Ballot) -> Callout | None:
    if ballot.cancel_reason:
        return status_and_terms.cancelled_callout(ballot.cancel_reason)
    if not ballot.opened_at:
        return Callout("neutral", Text("ballot-is-prepared"))
    return None


def _materials(request: Request, meeting: Meeting, ballot: Ballot) -> Table[Row]:
    """List what helps to decide: the ballot's subject, the legal forms, and a vote's files."""
    rows = []
    if not request.is_in_chat:  # a chat has buttons for these
        buttons = material_buttons(request, ballot)
        if not ballot.verdict:
            buttons += question_heading.list_resolutions_links(ballot)
        for button in buttons:
            rows.append(Row(button.label, link=button.callback, lead=Icon.FILE))
    if meeting.is_remote and meeting.files:
        files = file_table(request, meeting)
        rows += map(files.to_row, files.items)
    return Table(rows, lambda row: row, caption=Text("ballot-materials"))


def _dissent_blocks(request: Request, ballot: Ballot, buttons: Sequence[Button]) -> list[Block]:
    """Return the dissents. If a result has none, whoever may add one is told so."""
    lines = decisions.dissent_blocks(request, ballot)
    if len(lines) > MAX_DISSENTS_ON_CARD:
        lines = [Text.of("result-dissents", count=len(lines))]
    if not lines and ballot.verdict and buttons and not request.is_in_chat:
        lines = [Text("result-no-dissents")]
    if not lines:
        return []
    caption = Heading(Text("ballot-dissents"))
    if buttons:
        caption = replace(caption, link=replace(buttons[0], label=Text("ballot-state-dissent")))
    return [caption, *lines]


def _with_one_main_action(page: Screen, buttons: Sequence[Button]) -> tuple[Button, ...]:
    """Return each button once, the primary ones first.

    Only one stays primary, and none if the blocks have options or a main action of their own.
    """
    main_kinds = {ButtonKind.PRIMARY, ButtonKind.OPTION}
    has_main_action = any(button.kind in main_kinds for button in page.block_buttons)
    kept: dict[Callback | None, Button] = {}
    for button in sorted(buttons, key=lambda each: each.kind is not ButtonKind.PRIMARY):
        if has_main_action:
            kept.setdefault(button.callback, button.demoted())
        else:
            kept.setdefault(button.callback, button)
        has_main_action = has_main_action or button.kind is ButtonKind.PRIMARY
    return tuple(kept.values())


def _fix_rows(
    request: Request,
    meeting: Meeting,
    ballot: Ballot,
    buttons: Sequence[Button],
    dissent_buttons: Sequence[Button],
) -> list[Button]:
    """Return a chat's buttons. Those without a row, but for the main one, go under "More"."""
    last_rows = reading_row(request, meeting, ballot)
    if ballot.verdict:
        has_minutes = any(isinstance(each.callback, callbacks.ShowMinutes) for each in buttons)
        last_rows = result_rows(ballot, has_minutes=has_minutes, dissent=dissent_buttons[:1])
    placed = []
    for button in buttons:
        if isinstance(button.callback, EnterVote):
            placed.append(replace(button, kind=ButtonKind.SECONDARY, row=1))
        elif isinstance(button.callback, EditRecord) and not ballot.verdict:
            placed.append(button.in_row(1))
        elif button.is_in_chat:
            placed.append(button)
    if subject := subject_button(request, ballot):
        placed.append(subject)
    return [*last_rows, *placed]


def _next_round_button(request: Request, meeting: Meeting, ballot: Ballot) -> Button | None:
    """Offer a next round after a count that has left the question open, unless there is one."""
    if not ballot.verdict or request.store.ballots.find_next_round(ballot.id):
        return None
    outcome = ballots.count(request, ballot)
    if meeting.is_remote or meeting.stage(request.now) is MeetingStage.AFTER:
        if request.actor.is_organiser and may_have_next_round(ballot, outcome):
            return Button(Text("ballot-call-next-round"), callbacks.NextRound(ballot.id))
    elif is_unsettled(ballot, outcome):
        return next_round_button(ballot)
    return None


def _list_staff_buttons(
    request: Request, meeting: Meeting, ballot: Ballot, box: BallotBox
) -> list[Button]:
    """Return the buttons of those who run the meeting."""
    if ballot.cancel_reason or meeting.cancel_reason or not runs_meeting(request, meeting):
        return []
    buttons = []
    is_staff = request.actor.is_organiser
    next_round = _next_round_button(request, meeting, ballot)
    if next_round:
        buttons.append(next_round.as_primary())
    if ballot.final_at:
        return buttons

    if not meeting.is_remote:
        show_hands = callbacks.ShowHands(ballot.id)
        buttons += [button.in_row(1) for button in list_correction_buttons(ballot)]
        if ballot.has_hand_totals:
            buttons.append(Button(Text("hall-mark-hands"), show_hands).as_rare())
        if ballot.opened_at:
            show_hall = callbacks.ShowBallotHall(ballot.id)
            buttons.append(Button(Text("hall-who-was-there"), show_hall).as_rare())
        if not ballot.verdict:
            buttons.append(Button(Text("ballot-hold"), show_hands).as_primary())
    elif is_staff and may_enter_any(request, ballot, box):
        enter_vote = EnterVote(ballot.id, 0)
        if ballot.verdict:
            buttons.append(Button(Text("ballot-correct-entry"), enter_vote))
        else:
            buttons.append(Button(Text("ballot-enter-vote"), enter_vote).as_primary())
    return buttons
