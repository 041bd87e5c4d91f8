"""The notice, the result message and the parts of the card of an absentee vote."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from bot.features.assembly import callbacks
from bot.features.assembly.ballots import views as ballot_views
from bot.features.assembly.ballots.roll_changes import roll_change_line
from bot.features.assembly.ballots.views import lines
from bot.features.assembly.counting.rules import may_have_next_round
from bot.features.assembly.models import AbsenteeVote, Ballot, Meeting, Outcome, Stage, Verdict
from bot.features.assembly.operations.roll import build_roll
from bot.features.assembly.views import body_name
from bot.framework.i18n import refusal_text
from bot.framework.request import Context
from bot.framework.screen import (
    Block,
    Button,
    Deadline,
    Heading,
    Screen,
    ShortTime,
    Status,
    Text,
    screen,
)
from bot.lib.refusal import Refusal

MAX_FULL_RESULTS = 2
"""With more questions, the result message has one line of numbers for each."""


def list_standing(vote: AbsenteeVote) -> list[Ballot]:
    return [ballot for ballot in vote.ballots if not ballot.cancel_reason]


def open_button(vote: Meeting) -> Button:
    return Button(Text("record-open"), callbacks.ShowAbsenteeVote(vote.id))


def status(vote: Meeting, now: datetime) -> Status:
    if vote.cancel_reason:
        return Status(Text("ballot-state-cancelled"), "bad")
    if vote.stage(now) is Stage.BEFORE:
        key = "absentee-state-scheduled" if vote.starts_at > now else "absentee-state-unsent"
        return Status(Text.of(key, at=ShortTime(vote.starts_at, now)))
    if vote.stage(now) is Stage.RUNNING:
        deadline = Deadline(ShortTime(vote.ends_at, now))
        return Status(Text.of("absentee-state-running", at=deadline), "active")
    return Status(
        Text.of("absentee-state-closed", at=ShortTime(vote.closed_at or vote.ends_at, now))
    )


def left_out_line(context: Context, vote: Meeting, ballot: Ballot) -> Text | None:
    if not ballot.left_out_ids:
        return None
    roll = context.store.votes.list_roll(ballot.id) or build_roll(context, vote, ballot)
    names = ", ".join(entry.name for entry in roll if entry.is_left_out)
    return (
        Text.of("absentee-left-out", names=names, reason=ballot.left_out_reason) if names else None
    )


def _numbered_question(number: int, ballot: Ballot) -> Text:
    if ballot.cancel_reason:  # its words may have been the mistake
        return Text.of("absentee-withdrawn", number=number, reason=ballot.cancel_reason)
    correction = Text.of("ballot-corrected", text=ballot.correction) if ballot.correction else None
    question = Text.of("absentee-numbered", number=number, question=ballot.question)
    return Text.of("lines", lines=tuple(filter(None, (question, correction))))


def question_blocks(
    context: Context, vote: AbsenteeVote, *, has_buttons: bool
) -> list[Block | None]:
    """Return every question with those who are left out of it.

    Args:
        has_buttons: The options of a single question are on buttons, and need no list.
    """
    if len(vote.ballots) == 1:
        [ballot] = vote.ballots
        lists_options = not has_buttons or ballot_views.has_long_options(ballot)
        wording = ballot_views.question_blocks(ballot, lists_options=lists_options)
        return [*wording, left_out_line(context, vote, ballot)]
    blocks: list[Block | None] = []
    for number, ballot in enumerate(vote.ballots, 1):
        options = "; ".join(option.title for option in ballot.options)
        details = [
            Text.of("absentee-options", options=options) if options else None,
            Text("absentee-is-secret") if ballot.is_secret else None,
            left_out_line(context, vote, ballot),
        ]
        question = _numbered_question(number, ballot)
        blocks.append(question if ballot.cancel_reason else lines(question, *details))
    return blocks


def takes_one_press(vote: AbsenteeVote) -> bool:
    first, *others = vote.ballots
    return not (others or first.is_secret or ballot_views.takes_several(first))


def voting_buttons(vote: AbsenteeVote) -> list[Button]:
    if takes_one_press(vote):
        return ballot_views.voting_buttons(vote.ballots[0])
    return [ballot_views.start_voting_button(vote)]


def reference_buttons(vote: AbsenteeVote) -> list[Button]:
    """Return the ways to what is being voted on: a document, or the guide to legal forms."""
    standing = list_standing(vote)
    buttons = [
        Button(Text(f"ballot-subject-{each.subject_kind}"), callbacks.ShowBallotSubject(each.id))
        for each in standing[:1]
        if each.subject_kind
    ]
    if any(ballot.is_on_legal_form for ballot in standing):
        buttons.append(Button(Text("guide"), callbacks.ShowGuide()))
    return buttons


def _heading(key: str, vote: AbsenteeVote) -> Heading:
    first, *others = vote.ballots
    return Heading(Text.of(key, number=str(first.id), count=1 + len(others)))


def heading(vote: AbsenteeVote) -> Heading:
    return _heading("absentee-heading", vote)


def _body_line(context: Context, vote: Meeting) -> Text | None:
    body = context.store.bodies.get(vote.body_id)
    return None if body.is_assembly else Text.of("absentee-body", body=body_name(body))


def notice(context: Context, vote: AbsenteeVote) -> Screen:
    """Return the one message that announces all questions. It loses its buttons at the close."""
    standing, is_open = list_standing(vote) or vote.ballots, not vote.closed_at
    first, has_buttons = standing[0], is_open and takes_one_press(vote)
    is_uniform = all(ballot.procedure is first.procedure for ballot in standing)
    deadline = Text.of("absentee-deadline", at=Deadline(vote.ends_at))
    return screen(
        heading(vote),
        *question_blocks(context, vote, has_buttons=has_buttons),
        lines(
            _body_line(context, vote),
            deadline if is_open else Text("absentee-is-over"),
            ballot_views.publicity_text(first) if is_open and is_uniform else None,
        ),
        roll_change_line(context, first),
        buttons=[
            *(voting_buttons(vote) if is_open else ()),
            *reference_buttons(vote),
            ballot_views.details_button(first),
            None if has_buttons else open_button(vote),
        ],
    )


def cancellation_notice(vote: AbsenteeVote) -> Screen:
    """Name the vote, which has been relied on, so that its voters know which one it was."""
    return screen(Text.of("absentee-cancelled-notice", title=vote.title, reason=vote.cancel_reason))


def extension_notice(vote: AbsenteeVote) -> Screen:
    text = Text.of("absentee-extended", title=vote.title, at=Deadline(vote.ends_at))
    return screen(text, buttons=[open_button(vote)])


def not_opened_notice(vote: AbsenteeVote, refusal: Refusal) -> Screen:
    text = Text.of("absentee-not-opened", title=vote.title)
    return screen(text, refusal_text(refusal), buttons=[open_button(vote)])


def result_blocks(vote: AbsenteeVote, outcomes: Mapping[int, Outcome]) -> list[Block | None]:
    """Return each question with its result. `outcomes` are by ballot id, for those that stand."""
    if len(vote.ballots) == 1:
        [ballot] = vote.ballots
        wording = ballot_views.question_blocks(ballot, lists_options=False)
        if ballot.cancel_reason:
            return [*wording, Text.of("ballot-cancelled-because", reason=ballot.cancel_reason)]
        return [*wording, *ballot_views.result_blocks(ballot, outcomes[ballot.id])]
    blocks: list[Block | None] = []
    for number, ballot in enumerate(vote.ballots, 1):
        question = _numbered_question(number, ballot)
        if ballot.cancel_reason:
            blocks.append(question)
        elif len(vote.ballots) <= MAX_FULL_RESULTS:
            blocks += [question, *ballot_views.result_blocks(ballot, outcomes[ballot.id])]
        else:
            blocks.append(lines(question, *short_result(ballot, outcomes[ballot.id])))
    return blocks


def short_result(ballot: Ballot, outcome: Outcome) -> list[Text]:
    verdict = Text.of("absentee-verdict", verdict=ballot_views.status(ballot).text)
    if outcome.is_withheld:
        return [verdict]
    leading = outcome.winners or (*outcome.leaders, *outcome.tied)
    keys = ballot.keys if ballot.is_for_or_against else leading
    tallies = [ballot_views.tally(ballot, outcome, key).text for key in keys]
    return [verdict, ballot_views.join_texts(tallies)] if tallies else [verdict]


def result_notice(context: Context, vote: AbsenteeVote, outcomes: Mapping[int, Outcome]) -> Screen:
    edition = context.store.minutes.find_latest(vote.id)
    is_awaiting = any(ballot.awaits_signature for ballot in vote.ballots)
    is_short = len(vote.ballots) > MAX_FULL_RESULTS  # a full result says that itself
    minutes = Button(Text("ballot-to-minutes"), callbacks.ShowMinutes(vote.id))
    return screen(
        _heading("absentee-result-heading", vote),
        _body_line(context, vote),
        *result_blocks(vote, outcomes),
        Text("absentee-awaits-signature") if is_awaiting and is_short else None,
        buttons=[minutes if edition and not is_awaiting else None, open_button(vote)],
    )


def next_round_buttons(
    context: Context, vote: AbsenteeVote, outcomes: Mapping[int, Outcome]
) -> list[Button]:
    """Offer the next round unless a question was rejected; its own card offers that."""
    return [
        Button(
            Text.of("absentee-next-round", number=number, count=len(vote.ballots)),
            callbacks.NextRound(ballot.id),
        )
        for number, ballot in enumerate(vote.ballots, 1)
        if ballot.id in outcomes
        and may_have_next_round(ballot, outcomes[ballot.id])
        and ballot.verdict is not Verdict.NOT_ADOPTED
        and not context.store.ballots.find_next_round(ballot.id)
    ][:MAX_FULL_RESULTS]
