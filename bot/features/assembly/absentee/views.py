"""The notice, the result message and the parts of the card of an absentee vote."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import (
    show_question,
    show_titles,
)
from bot.features.assembly.ballots import views as ballot_views
from bot.features.assembly.ballots.roll_changes import roll_change_line
from bot.features.assembly.ballots.views import lines
from bot.features.assembly.counting.rules import list_evenly_split, may_have_next_round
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
"""With more questions than this, a result message has only one line of numbers for each."""


def list_standing(vote: AbsenteeVote) -> list[Ballot]:
    """Return the ballots that have not been cancelled."""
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
    closed_at = ShortTime(vote.closed_at or vote.ends_at, now)
    return Status(Text.of("absentee-state-closed", at=closed_at))


def left_out_line(context: Context, vote: Meeting, ballot: Ballot) -> Text | None:
    if not ballot.left_out_ids:
        return None
    roll = context.store.votes.list_roll(ballot.id) or build_roll(context, vote, ballot)
    names = ", ".join(entry.name for entry in roll if entry.is_left_out)
    if not names:
        return None
    return Text.of("absentee-left-out", names=names, reason=ballot.left_out_reason)


def _numbered_question(number: int, ballot: Ballot) -> Text:
    if ballot.cancel_reason:  # its words may have been the mistake
        return Text.of("absentee-withdrawn", number=number, reason=ballot.cancel_reason)
    wording = [Text.of("absentee-numbered", number=number, question=show_question(ballot.question))]
    if ballot.correction:
        wording.append(Text.of("ballot-corrected", text=ballot.correction))
    return Text.of("lines", lines=tuple(wording))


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
        wording = ballot_views.question_blocks(context, ballot, lists_options=lists_options)
        return [*wording, left_out_line(context, vote, ballot)]
    blocks: list[Block | None] = []
    common_terms = _find_common_terms(context, vote)
    for number, ballot in enumerate(vote.ballots, 1):
        question = _numbered_question(number, ballot)
        if ballot.cancel_reason:
            blocks.append(question)
            continue
        details = ballot_views.list_notes(context, ballot)
        if any(option.hint for option in ballot.options):
            details += [ballot_views.option_line(option) for option in ballot.options]
        elif ballot.options:
            details.append(Text.of("absentee-options", options=show_titles(ballot.options)))
        if ballot.is_secret:
            details.append(Text("absentee-is-secret"))
        own_terms = None
        if common_terms is None:
            own_terms = ballot_views.terms_note(context, ballot)
        blocks.append(lines(question, *details, own_terms, left_out_line(context, vote, ballot)))
    blocks.append(common_terms)
    return blocks


def _find_common_terms(context: Context, vote: AbsenteeVote) -> Text | None:
    """Return the line with the quorum and the majority, if it is the same for every question."""
    notes = [ballot_views.terms_note(context, ballot) for ballot in list_standing(vote)]
    if notes and all(note == notes[0] for note in notes):
        return notes[0]
    return None


def takes_one_press(vote: AbsenteeVote) -> bool:
    """Return whether one press casts the whole vote, so that a notice can offer the choices."""
    first, *others = vote.ballots
    return not (others or first.is_secret or ballot_views.takes_several(first))


def voting_buttons(vote: AbsenteeVote) -> list[Button]:
    if takes_one_press(vote):
        return ballot_views.voting_buttons(vote.ballots[0])
    return [ballot_views.start_voting_button(vote)]


def reference_buttons(vote: AbsenteeVote) -> list[Button]:
    """Return the ways to what is being voted on: a document, or what helps to choose."""
    standing = list_standing(vote)
    if not standing:
        return []
    buttons = []
    subject_button = ballot_views.subject_button(standing[0])
    if subject_button:
        buttons.append(subject_button)
    for ballot in standing:
        if reading_buttons := ballot_views.reading_buttons(ballot):
            return buttons + reading_buttons  # those of further questions are on their cards
    return buttons


def _heading(key: str, vote: AbsenteeVote) -> Heading:
    return Heading(Text.of(key, number=str(vote.ballots[0].id), count=len(vote.ballots)))


def heading(vote: AbsenteeVote) -> Heading:
    return _heading("absentee-heading", vote)


def _body_line(context: Context, vote: Meeting) -> Text | None:
    body = context.store.bodies.get(vote.body_id)
    return None if body.is_assembly else Text.of("absentee-body", body=body_name(body))


def notice(context: Context, vote: AbsenteeVote) -> Screen:
    """Return the one message that announces all questions. It loses its buttons at the close."""
    standing = list_standing(vote) or vote.ballots
    first = standing[0]
    is_open = not vote.closed_at
    has_choices = is_open and takes_one_press(vote)

    terms = [_body_line(context, vote)]
    buttons = []
    if is_open:
        terms.append(Text.of("absentee-deadline", at=Deadline(vote.ends_at)))
        if all(ballot.procedure is first.procedure for ballot in standing):
            terms.append(ballot_views.publicity_text(first))
        buttons += voting_buttons(vote)
    else:
        terms.append(Text("absentee-is-over"))
    buttons += reference_buttons(vote)
    buttons.append(ballot_views.details_button(first))
    if not has_choices:
        buttons.append(open_button(vote))
    return screen(
        heading(vote),
        *question_blocks(context, vote, has_buttons=has_choices),
        lines(*terms),
        roll_change_line(context, first),
        buttons=buttons,
    )


def cancellation_notice(vote: AbsenteeVote) -> Screen:
    """Return the notice of a cancellation. It names the vote, so that voters know which it was."""
    return screen(
        Text.of(
            "absentee-cancelled-notice", title=show_question(vote.title), reason=vote.cancel_reason
        )
    )


def extension_notice(vote: AbsenteeVote) -> Screen:
    text = Text.of("absentee-extended", title=show_question(vote.title), at=Deadline(vote.ends_at))
    return screen(text, buttons=[open_button(vote)])


def not_opened_notice(vote: AbsenteeVote, refusal: Refusal) -> Screen:
    text = Text.of("absentee-not-opened", title=show_question(vote.title))
    return screen(text, refusal_text(refusal), buttons=[open_button(vote)])


def result_blocks(
    context: Context, vote: AbsenteeVote, outcomes: Mapping[int, Outcome]
) -> list[Block | None]:
    """Return each question with its result. `outcomes` are by ballot id, for those that stand."""
    if len(vote.ballots) == 1:
        [ballot] = vote.ballots
        wording = ballot_views.question_blocks(context, ballot, lists_options=False)
        if ballot.cancel_reason:
            return [*wording, Text.of("ballot-cancelled-because", reason=ballot.cancel_reason)]
        return [*wording, *ballot_views.result_blocks(ballot, outcomes[ballot.id])]
    blocks: list[Block | None] = []
    for number, ballot in enumerate(vote.ballots, 1):
        question = lines(
            _numbered_question(number, ballot), ballot_views.round_note(context, ballot)
        )
        if ballot.cancel_reason:
            blocks.append(question)
        elif len(vote.ballots) <= MAX_FULL_RESULTS:
            blocks += [question, *ballot_views.result_blocks(ballot, outcomes[ballot.id])]
        else:
            blocks.append(lines(question, *short_result(ballot, outcomes[ballot.id])))
    return blocks


def short_result(ballot: Ballot, outcome: Outcome) -> list[Text]:
    """Return the verdict, and a line with the numbers of a motion or of the leading options."""
    result = [Text.of("absentee-verdict", verdict=ballot_views.status(ballot).text)]
    if outcome.is_withheld:
        return result
    if ballot.is_for_or_against:
        keys = ballot.keys
    else:
        keys = outcome.winners or (*outcome.leaders, *outcome.tied)
        keys += list_evenly_split(ballot, outcome)
    if keys:
        tallies = [ballot_views.tally(ballot, outcome, key).text for key in keys]
        result.append(ballot_views.join_texts(tallies))
    return result


def result_notice(context: Context, vote: AbsenteeVote, outcomes: Mapping[int, Outcome]) -> Screen:
    blocks = [
        _heading("absentee-result-heading", vote),
        _body_line(context, vote),
        *result_blocks(context, vote, outcomes),
    ]
    buttons = []
    if any(ballot.awaits_signature for ballot in vote.ballots):
        if len(vote.ballots) > MAX_FULL_RESULTS:  # a full result says that itself
            blocks.append(Text("absentee-awaits-signature"))
    elif context.store.minutes.find_latest(vote.id):
        buttons.append(Button(Text("ballot-to-minutes"), callbacks.ShowMinutes(vote.id)))
    buttons.append(open_button(vote))
    return screen(*blocks, buttons=buttons)


def next_round_buttons(
    context: Context, vote: AbsenteeVote, outcomes: Mapping[int, Outcome]
) -> list[Button]:
    """Return the buttons that call a next round for the first undecided questions.

    A rejected question gets none here; its own card offers to repeat it.
    """
    buttons = []
    for number, ballot in enumerate(vote.ballots, 1):
        outcome = outcomes.get(ballot.id)
        if outcome is None or ballot.verdict is Verdict.NOT_ADOPTED:
            continue
        if not may_have_next_round(ballot, outcome):
            continue
        if not context.store.ballots.find_next_round(ballot.id):
            label = Text.of("absentee-next-round", number=number, count=len(vote.ballots))
            buttons.append(Button(label, callbacks.NextRound(ballot.id)))
    return buttons[:MAX_FULL_RESULTS]
