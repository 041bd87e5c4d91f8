"""The notices of an absentee vote, and the parts that its page shares with them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import (
    show_question,
    show_titles,
)
from bot.features.assembly.ballots import question, results
from bot.features.assembly.ballots import views as ballot_views
from bot.features.assembly.ballots.roll_changes import roll_change_line
from bot.features.assembly.ballots.views import lines
from bot.features.assembly.counting.rules import list_evenly_split, may_have_next_round
from bot.features.assembly.models import AbsenteeVote, Ballot, Meeting, Outcome, Stage, Verdict
from bot.features.assembly.views import body_name, covering_text
from bot.framework import dates
from bot.framework.i18n import refusal_text
from bot.framework.records.models import Change, Response
from bot.framework.request import Context
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    Facts,
    Heading,
    Meta,
    Screen,
    Status,
    Text,
    joined,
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


def status(context: Context, vote: Meeting) -> Status:
    if vote.cancel_reason:
        return Status(Text("ballot-state-cancelled"))
    if vote.stage(context.now) is Stage.BEFORE:
        return ballot_views.unsent_status(context, vote)
    if vote.stage(context.now) is Stage.RUNNING:
        return Status(Text("ballot-state-open"), "active")
    day = dates.local_day(context, vote.closed_at or vote.ends_at)
    return Status(Text.of("absentee-state-closed", at=dates.short_day(context, day)))


def _numbered_question(number: int, ballot: Ballot) -> Text:
    if ballot.cancel_reason:  # its words may have been the mistake
        return Text.of("absentee-withdrawn", number=number, reason=ballot.cancel_reason)
    wording = [Text.of("absentee-numbered", number=number, question=show_question(ballot.question))]
    if ballot.correction:
        wording.append(Text.of("ballot-corrected", text=ballot.correction))
    return Text.of("lines", lines=tuple(wording))


def _describe_questions(context: Context, vote: AbsenteeVote) -> list[Block | None]:
    """Return each of several questions, with its options and those who are left out of it."""
    blocks: list[Block | None] = []
    common_terms = find_common_terms(context, vote)
    for number, ballot in enumerate(vote.ballots, 1):
        words = _numbered_question(number, ballot)
        if ballot.cancel_reason:
            blocks.append(words)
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
        left_out = ballot_views.left_out_line(context, vote, ballot)
        blocks.append(lines(words, *details, own_terms, left_out))
    blocks.append(common_terms)
    return blocks


def find_common_terms(context: Context, vote: AbsenteeVote) -> Text | None:
    """Return the line with the quorum and the majority, if it is the same for every question."""
    notes = [ballot_views.terms_note(context, ballot) for ballot in list_standing(vote)]
    if notes and all(note == notes[0] for note in notes):
        return notes[0]
    return None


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


def heading(vote: AbsenteeVote) -> Heading:
    """Return a title that says only what it is, and how many questions it has if several."""
    return Heading(Text.of("absentee-heading", count=len(vote.ballots)))


def list_meta(context: Context, vote: AbsenteeVote) -> list[Meta]:
    """Return the deadline and, if that is the same for all questions, how votes are published."""
    meta = [question.deadline_meta(context, vote)]
    first, *others = list_standing(vote) or vote.ballots
    if all(ballot.procedure is first.procedure for ballot in others):
        meta.append(question.publicity_meta(first))
    return meta


def _find_body_name(context: Context, vote: Meeting) -> str | None:
    """Return the name of the body that votes; None for the general assembly."""
    return context.store.bodies.get(vote.body_id).name


def email_kind(context: Context, vote: Meeting, kind: Text | None = None) -> Text | None:
    """Return the line above an email's title. Unlike a chat, it names the general assembly too."""
    body = context.store.bodies.get(vote.body_id)
    return joined(kind or Text("record-name-absentee_vote"), body_name(body))


def notice(context: Context, vote: AbsenteeVote) -> Screen:
    """Return the one message that announces all questions. It loses its buttons at the close."""
    first = (list_standing(vote) or vote.ballots)[0]
    body = _find_body_name(context, vote)
    if len(vote.ballots) == 1:
        title = Heading(
            question.title(first),
            eyebrow=joined(heading(vote).text, body),
            summary=question.summary(first),
        )
        part = question.notice_part(context, vote, first)
    else:
        title = replace(heading(vote), eyebrow=body)
        part = screen(*_describe_questions(context, vote), buttons=reference_buttons(vote))

    buttons = [*part.buttons, open_button(vote), ballot_views.details_button(first)]
    opening = None
    if vote.closed_at:
        title = replace(title, status=Status(Text("absentee-is-over")))
    else:
        title = replace(title, meta=list_meta(context, vote))
        opening = covering_text(vote) or Text("absentee-covering-text")
        if len(vote.ballots) > 1 or not ballot_views.takes_one_press(first):
            buttons.insert(0, ballot_views.start_voting_button(vote))
    roll_note = Aside(roll_change_line(context, first))
    message = screen(title, opening, *part.blocks, roll_note, buttons=buttons)
    day = dates.short_day(context, dates.local_day(context, vote.ends_at))
    subject = Text.of("email-subject-vote", day=day, questions=_name_questions(vote))
    if vote.closed_at:  # an email that was held up may go only now
        subject = Text.of("email-subject-vote-is-over", questions=_name_questions(vote))
        opening = Text("email-vote-is-over")
    email_heading = replace(title, eyebrow=email_kind(context, vote))
    if len(vote.ballots) == 1:
        return replace(message, email_subject=subject, email_heading=email_heading)
    email_title = Text.of("email-title-questions", count=len(vote.ballots))
    email_heading = replace(email_heading, text=email_title)
    questions = [Heading(Text("email-questions")), *part.blocks]
    return message.reworded_for_email(
        email_heading, opening, *questions, roll_note, subject=subject
    )


def describe_open_questions(context: Context, awaited: Sequence[Response]) -> Text | None:
    """Name the questions on which these organisations have yet to vote, unless that is all."""
    vote_id = awaited[0].subject.id
    open_ids: set[int] = set()
    for response in awaited:
        open_ids.update(
            context.store.votes.list_awaited_ballot_ids(vote_id, response.organisation_id)
        )
    ballots = context.store.ballots.list_for_meeting(vote_id)
    if all(ballot.id in open_ids or ballot.cancel_reason for ballot in ballots):
        return None
    questions = []
    for number, ballot in enumerate(ballots, 1):
        if ballot.id in open_ids:
            questions.append(_numbered_question(number, ballot))
    opening = Text.of("absentee-reminder-open-questions", count=len(questions))
    return Text.of("lines", lines=(opening, *questions))


def add_questions_to_email(vote: AbsenteeVote, part: Screen) -> Screen:
    """Make a reminder's email list the questions, if its title cannot name them all."""
    if len(vote.ballots) == 1:
        return part
    questions = [_numbered_question(*numbered) for numbered in enumerate(vote.ballots, 1)]
    return replace(part, email_body=(Heading(Text("email-questions")), *questions, *part.blocks))


def _name_questions(vote: AbsenteeVote) -> Text:
    """Return the questions in one line, for the subject of an email."""
    return ballot_views.join_texts(map(question.title, list_standing(vote) or vote.ballots))


def amend_correction(
    _context: Context, vote: AbsenteeVote, _changes: Sequence[Change], message: Screen
) -> Screen:
    """Give the questions in full, since the correction has the buttons that vote on them."""
    if len(vote.ballots) == 1:
        title = Text.of("record-changed", title=question.title(vote.ballots[0]))
        message = message.amend_heading(text=title)
    else:
        for number, ballot in enumerate(vote.ballots, 1):
            message = message.append(_numbered_question(number, ballot))
    if vote.closed_at:
        return message
    return message.append(Text("absentee-votes-stand"))


def cancellation_notice(vote: AbsenteeVote) -> Screen:
    """Return the notice of a cancellation. It names the vote, so that voters know which it was."""
    heading = Heading(Text.of("absentee-cancelled-title", title=show_question(vote.title)))
    message = screen(
        heading,
        Text.of("absentee-was-announced", at=vote.starts_at),
        Text.of("absentee-cancelled-notice", reason=vote.cancel_reason),
    )
    facts = Facts({"email-was-announced": vote.starts_at, "email-reason": vote.cancel_reason})
    return message.reworded_for_email(heading, Text("email-vote-cancelled"), facts)


def extension_notice(context: Context, vote: AbsenteeVote) -> Screen:
    return screen(
        Heading(Text.of("absentee-extended-title", title=show_question(vote.title))),
        Text.of("absentee-extended", until=dates.until_time(context, vote.ends_at)),
        buttons=[open_button(vote)],
    )


def not_opened_notice(vote: AbsenteeVote, refusal: Refusal) -> Screen:
    return screen(
        Heading(Text.of("absentee-not-opened-title", title=show_question(vote.title))),
        refusal_text(refusal),
        Text("absentee-not-opened"),
        buttons=[open_button(vote)],
    )


def _describe_only_result(
    context: Context, ballot: Ballot, outcome: Outcome | None
) -> list[Block | None]:
    """Return the result of a vote's only question, which has no outcome if it was cancelled."""
    if outcome is None:
        return [ballot_views.cancelled_callout(ballot.cancel_reason or "")]
    blocks: list[Block | None] = [*results.result_blocks(ballot, outcome)]
    if ballot.options:
        blocks.append(question.full_words(ballot))
    blocks.append(ballot_views.round_note(context, ballot))
    return blocks


def _describe_results(
    context: Context, vote: AbsenteeVote, outcomes: Mapping[int, Outcome]
) -> list[Block | None]:
    """Return each question with its result. `outcomes` are by ballot id, for those that stand."""
    blocks: list[Block | None] = []
    for number, ballot in enumerate(vote.ballots, 1):
        words = lines(_numbered_question(number, ballot), ballot_views.round_note(context, ballot))
        if ballot.cancel_reason:
            blocks.append(words)
        elif len(vote.ballots) <= MAX_FULL_RESULTS:
            blocks += [words, *results.result_blocks(ballot, outcomes[ballot.id])]
        else:
            blocks.append(lines(words, *short_result(ballot, outcomes[ballot.id])))
    return blocks


def _describe_results_for_email(
    context: Context, vote: AbsenteeVote, outcomes: Mapping[int, Outcome]
) -> list[Block | None]:
    """Do what `_describe_results` does, with each question that is short enough as a heading."""
    blocks: list[Block | None] = []
    for number, ballot in enumerate(vote.ballots, 1):
        words = _numbered_question(number, ballot)
        if question.fits_title(ballot):
            blocks.append(Heading(words))
        else:
            blocks.append(words)
        if ballot.cancel_reason:
            continue
        blocks.append(ballot_views.round_note(context, ballot))
        if len(vote.ballots) <= MAX_FULL_RESULTS:
            blocks += results.result_blocks(ballot, outcomes[ballot.id])
        else:
            blocks.append(lines(*short_result(ballot, outcomes[ballot.id])))
    return blocks


def short_result(ballot: Ballot, outcome: Outcome) -> list[Text]:
    """Return the verdict, and a line with the numbers of a motion or of the leading options."""
    result = [Text.of("absentee-verdict", verdict=ballot_views.status(ballot).text)]
    if tallies := list_tallies(ballot, outcome):
        result.append(tallies)
    return result


def list_tallies(ballot: Ballot, outcome: Outcome) -> Text | None:
    if outcome.is_withheld:
        return None
    if ballot.is_for_or_against:
        keys = ballot.keys
    else:
        keys = outcome.winners or (*outcome.leaders, *outcome.tied)
        keys += list_evenly_split(ballot, outcome)
    if not keys:
        return None
    return ballot_views.join_texts(results.tally_text(ballot, outcome, key) for key in keys)


def result_notice(context: Context, vote: AbsenteeVote, outcomes: Mapping[int, Outcome]) -> Screen:
    body = _find_body_name(context, vote)
    blocks: list[Block | None]
    if len(vote.ballots) == 1:
        [only] = vote.ballots
        title = Text.of("absentee-result-title", question=question.title(only))
        summary = question.summary(only)
        blocks = _describe_only_result(context, only, outcomes.get(only.id))
    else:
        title = Text("absentee-results-title")
        summary = None
        blocks = _describe_results(context, vote, outcomes)
    head = Heading(title, eyebrow=body, summary=summary)
    buttons = []
    ending = None
    if any(ballot.awaits_signature for ballot in vote.ballots):
        if len(vote.ballots) > MAX_FULL_RESULTS:  # a full result says that itself
            ending = Text("absentee-awaits-signature")
    elif context.store.minutes.find_latest(vote.id):
        buttons.append(Button(Text("ballot-to-minutes"), callbacks.ShowMinutes(vote.id)))
    buttons.append(open_button(vote))
    message = screen(head, *blocks, ending, buttons=buttons)
    opening = lines(Text("email-results-opening"), summary)
    subject = Text.of("email-subject-results", questions=_name_questions(vote))
    if len(vote.ballots) == 1:
        kind = email_kind(context, vote, Text("absentee-results-title"))
        email_heading = Heading(question.title(vote.ballots[0]), eyebrow=kind, summary=opening)
        return replace(message, email_subject=subject, email_heading=email_heading)
    email_heading = Heading(title, eyebrow=email_kind(context, vote), summary=opening)
    email_blocks = _describe_results_for_email(context, vote, outcomes)
    return message.reworded_for_email(email_heading, *email_blocks, ending, subject=subject)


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
