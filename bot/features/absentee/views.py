"""The notices of an absentee vote, and the parts that its page shares with them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import (
    show_question,
    show_titles,
    show_wording,
)
from bot.features.assembly.counting.choices import winning_options
from bot.features.assembly.counting.rules import list_evenly_split
from bot.features.assembly.models import (
    AbsenteeVote,
    Ballot,
    Meeting,
    MeetingStage,
    Outcome,
    Verdict,
    filter_standing,
)
from bot.features.assembly.operations.ballots import may_add_next_round
from bot.features.assembly.views import body_name, covering_text, join_texts, load_named_body
from bot.features.ballots import question_heading, status_and_terms, verdict_and_bars
from bot.features.ballots.links import (
    details_button,
    reading_buttons,
    result_rows,
    start_voting_button,
    subject_button,
)
from bot.features.ballots.options_panel import takes_one_press
from bot.features.ballots.roll_changes import roll_change_line
from bot.features.ballots.voting_section import NOT_OWN_EXPLANATIONS, code_line, vote_line
from bot.features.decisions.wording import voted_resolution
from bot.framework import dates
from bot.framework.i18n import refusal_text
from bot.framework.records.declaration import GivenAnswer
from bot.framework.records.models import Audience, Change, Response
from bot.framework.request import Context
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    ChatOnly,
    Closing,
    Facts,
    Folded,
    Group,
    Heading,
    Icon,
    Marker,
    Meta,
    NotInChat,
    Row,
    Screen,
    Status,
    Table,
    Text,
    by_channel,
    joined,
    lines,
    screen,
)
from bot.lib.refusal import Refusal

MAX_FULL_RESULTS = 2
"""With more questions than this, a result message has only one line of numbers for each."""


def list_standing(vote: AbsenteeVote) -> list[Ballot]:
    """Return the ballots that have not been cancelled."""
    return filter_standing(vote.ballots)


def _list_shown(vote: AbsenteeVote) -> Sequence[Ballot]:
    """Return the ballots that stand or, if none does, all of them."""
    return list_standing(vote) or vote.ballots


def open_button(vote: Meeting) -> Button:
    label = by_channel(chat=Text("ballot-to-card"), elsewhere=Text("record-open"))
    return Button(label, callbacks.ShowAbsenteeVote(vote.id))


def status(context: Context, vote: Meeting) -> Status:
    if vote.cancel_reason:
        return Status(Text("ballot-state-cancelled"))
    if vote.stage(context.now) is MeetingStage.BEFORE:
        return status_and_terms.unsent_status(context, vote)
    if vote.stage(context.now) is MeetingStage.RUNNING:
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
    for number, ballot in enumerate(vote.ballots, 1):
        words = _numbered_question(number, ballot)
        if ballot.cancel_reason:
            blocks.append(words)
            continue
        if ballot.is_election and ballot.subject_resolution:  # ready-made, and in its details
            details = status_and_terms.list_rule_notes(context, ballot)
        else:
            details = status_and_terms.list_notes(context, ballot)
        if any(option.hint for option in ballot.options):
            details += [status_and_terms.option_line(option) for option in ballot.options]
        elif ballot.options:
            details.append(Text.of("absentee-options", options=show_titles(ballot.options)))
        if ballot.is_secret:
            details.append(Text("absentee-is-secret"))
        left_out = status_and_terms.left_out_line(context, vote, ballot)
        blocks.append(lines(words, *details, left_out))
    return blocks


def find_common_terms(context: Context, vote: AbsenteeVote) -> Text | None:
    """Return the line with the quorum and the majority, if it is the same for every question."""
    notes = [status_and_terms.terms_note(context, ballot) for ballot in list_standing(vote)]
    if notes and all(note == notes[0] for note in notes):
        return notes[0]
    return None


def reference_buttons(context: Context, vote: AbsenteeVote) -> list[Button]:
    """Return the ways to what is being voted on: its subject, or what helps to choose."""
    standing = list_standing(vote)
    if not standing:
        return []
    buttons = []
    show_subject = subject_button(context, standing[0])
    if show_subject:
        buttons.append(show_subject)
    for ballot in standing:
        if ways_to_read := reading_buttons(ballot):
            return buttons + ways_to_read  # those of further questions are on their cards
    return buttons


def heading(vote: AbsenteeVote) -> Heading:
    """Return a title that says only what it is, and how many questions it has if several."""
    return Heading(Text.of("absentee-heading", count=len(vote.ballots)))


def list_meta(context: Context, vote: AbsenteeVote) -> list[Meta]:
    """Return the deadline and, if that is the same for all questions, how votes are published."""
    body = Meta(Icon.BODY, by_channel(chat=_find_body_name(context, vote)))
    meta = [question_heading.deadline_meta(context, vote), body]
    first, *others = _list_shown(vote)
    if all(ballot.procedure is first.procedure for ballot in others):
        meta.append(question_heading.publicity_meta(first))
    return meta


def _find_body_name(context: Context, vote: Meeting) -> str | None:
    """Return the name of the body that votes; None for the general assembly."""
    return load_named_body(context, vote).name


def email_kind(context: Context, vote: Meeting, kind: Text | None = None) -> Text | None:
    """Return the line above an email's title. Unlike a chat, it names the general assembly too."""
    body = load_named_body(context, vote)
    return joined(kind or Text("record-name-absentee_vote"), body_name(body))


def _questions_part(context: Context, vote: AbsenteeVote, first: Ballot) -> Screen:
    """Return a notice's blocks on several questions. In a chat, their numbers open their cards."""

    def to_row(ballot: Ballot) -> Row:
        link = callbacks.ShowBallot(ballot.id)
        if ballot.cancel_reason:
            return withdrawn_row(ballot)
        return Row(
            show_wording(ballot), [status_and_terms.left_out_line(context, vote, ballot)], link=link
        )

    advisory = status_and_terms.advisory_note(*vote.ballots)
    changes = roll_change_line(context, first)
    links = [button.not_in_chat() for button in reference_buttons(context, vote)]
    return screen(
        NotInChat(*_describe_questions(context, vote), advisory, Aside(changes)),
        ChatOnly(Table(vote.ballots, to_row), advisory, changes, Folded(covering_text(vote))),
        buttons=[*links, details_button(first).chat_only()],
    )


def notice(context: Context, vote: AbsenteeVote) -> Screen:
    """Return the one message that announces all questions."""
    first = _list_shown(vote)[0]
    body = _find_body_name(context, vote)
    start = start_voting_button(vote)
    if len(vote.ballots) == 1:
        title = replace(
            question_heading.heading(context, vote, first), eyebrow=joined(heading(vote).text, body)
        )
        part = question_heading.notice_part(context, vote, first)
        start = start.not_in_chat()
    else:
        title = replace(heading(vote), eyebrow=body, meta=list_meta(context, vote))
        part = _questions_part(context, vote, first)

    buttons = [
        *part.buttons,
        open_button(vote).not_in_chat(),
        details_button(first).not_in_chat(),
    ]
    opening = None
    if vote.closed_at:
        title = replace(title, status=Status(Text("absentee-is-over")), meta=[])
    else:
        opening = covering_text(vote) or Text("absentee-covering-text")
        if len(vote.ballots) > 1 or not takes_one_press(first):
            buttons.insert(0, start)
    message = screen(title, NotInChat(opening), *part.blocks, buttons=buttons)
    day = dates.short_day(context, dates.local_day(context, vote.ends_at))
    subject = Text.of("email-subject-vote", day=day, questions=_name_questions(vote))
    if vote.closed_at:  # an email that was held up may go only now
        subject = Text.of("email-subject-vote-is-over", questions=_name_questions(vote))
        opening = Text("email-vote-is-over")
    email_heading = replace(title, eyebrow=email_kind(context, vote))
    if len(vote.ballots) == 1:
        return message.amend_email(subject=subject, heading=email_heading)
    email_title = Text.of("email-title-questions", count=len(vote.ballots))
    email_heading = replace(email_heading, text=email_title)
    questions = [Heading(Text("email-questions")), *part.blocks]
    return message.reworded_for_email(email_heading, opening, *questions, subject=subject)


def for_late_representative(vote: AbsenteeVote, message: Screen) -> Screen:
    """Reword a notice or a correction for somebody who can neither cast nor change the vote."""
    if vote.closed_at:
        return message
    explanation = Text("absentee-voted-before-you")
    heading = message.email.heading or Heading(show_question(vote.title))
    heading = replace(heading, meta=[replace(meta, note=None) for meta in heading.meta])
    questions = [_numbered_question(*numbered) for numbered in enumerate(vote.ballots, 1)]
    subject = Text.of("email-subject-vote-is-cast", questions=_name_questions(vote))
    return message.append(Closing(explanation)).reworded_for_email(
        heading, explanation, covering_text(vote), *questions, subject=subject
    )


def has_receipt_on_notice(vote: AbsenteeVote) -> bool:
    """Return whether a vote is pressed on the notice itself, which then holds its tracking code."""
    return len(vote.ballots) == 1 and not vote.ballots[0].is_secret


def list_receipts(context: Context, vote: AbsenteeVote) -> list[tuple[Audience, GivenAnswer]]:
    """Return the receipts that a corrected notice keeps, each for the person who pressed it."""
    if not has_receipt_on_notice(vote):
        return []
    [ballot] = vote.ballots
    box = context.store.votes.load_box(ballot)
    receipts = []
    for entry in box.voters:
        if box.has_pressed(entry.organisation_id):
            cast = box.votes[entry.organisation_id]
            remark = NOT_OWN_EXPLANATIONS.get(cast.source)
            receipt = lines(vote_line(ballot, cast, entry.name), code_line(cast), remark)
            pressed = callbacks.CastVote(ballot.id, 0, ballot.wording_version, cast.choice)
            answer = GivenAnswer(by_channel(chat=receipt), pressed)
            receipts.append((Audience(person_ids=[cast.person_id]), answer))
    return receipts


def describe_open_questions(context: Context, awaited: Sequence[Response]) -> Text | None:
    """Name the questions on which these organisations have yet to vote, unless that is all."""
    vote_id = awaited[0].subject.id
    open_ids: set[int] = set()
    for response in awaited:
        open_ids.update(
            context.store.votes.list_awaited_ballot_ids(vote_id, response.organisation_id)
        )
    ballots = context.store.ballots.list_for_meeting(vote_id)
    if all(ballot.id in open_ids for ballot in filter_standing(ballots)):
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
    return part.amend_email(body=(Heading(Text("email-questions")), *questions, *part.blocks))


def _name_questions(vote: AbsenteeVote) -> Text:
    """Return the questions in one line, for the subject of an email."""
    return join_texts(map(question_heading.title, _list_shown(vote)))


def amend_correction(
    _context: Context, vote: AbsenteeVote, _changes: Sequence[Change], message: Screen
) -> Screen:
    """Give the questions in full, since the correction has the buttons that vote on them."""
    if len(vote.ballots) == 1:
        title = question_heading.title(vote.ballots[0])
        changed = Text.of("record-changed", title=title)
        message = message.amend_heading(text=by_channel(chat=title, elsewhere=changed))
    else:
        for number, ballot in enumerate(vote.ballots, 1):
            message = message.append(NotInChat(_numbered_question(number, ballot)))
    if vote.closed_at:
        return message
    return message.append(Text("absentee-votes-stand"))


def cancellation_notice(vote: AbsenteeVote) -> Screen:
    """Return the notice of a cancellation. It names the vote, so that voters know which it was."""
    heading = Heading(Text.of("absentee-cancelled-title", title=show_question(vote.title)))
    message = screen(
        Text("ballot-cancelled-title"),
        Heading(show_question(vote.title)),
        Text.of("absentee-was-announced", at=vote.starts_at),
        Text.of("absentee-cancelled-notice", reason=vote.cancel_reason),
    ).marked(Marker.BALLOT)
    facts = Facts({"email-was-announced": vote.starts_at, "email-reason": vote.cancel_reason})
    return message.reworded_for_email(heading, Text("email-vote-cancelled"), facts)


def extension_notice(context: Context, vote: AbsenteeVote) -> Screen:
    return screen(
        Heading(Text.of("absentee-extended-title", title=show_question(vote.title))),
        Text.of("absentee-extended", until=dates.until_time(context, vote.ends_at)),
        buttons=[open_button(vote)],
    ).marked(Marker.BALLOT)


def not_opened_notice(vote: AbsenteeVote, refusal: Refusal) -> Screen:
    return screen(
        Heading(Text.of("absentee-not-opened-title", title=show_question(vote.title))),
        refusal_text(refusal),
        Text("absentee-not-opened"),
        buttons=[open_button(vote)],
    ).marked(Marker.BALLOT)


def _describe_only_result(
    context: Context, ballot: Ballot, outcome: Outcome | None
) -> list[Block | None]:
    """Return the result of a vote's only question, which has no outcome if it was cancelled."""
    if outcome is None:
        return [status_and_terms.cancelled_callout(ballot.cancel_reason or "")]
    blocks: list[Block | None] = [*verdict_and_bars.result_blocks(ballot, outcome)]
    if ballot.options:
        blocks.append(question_heading.full_words(ballot))
    blocks.append(status_and_terms.round_note(context, ballot))
    return blocks


def _tell_only_result(context: Context, ballot: Ballot, outcome: Outcome) -> list[Block | None]:
    """Open a chat message with the verdict, above the resolution or else the question."""
    words = show_question(ballot.question)
    if winners := winning_options(ballot, outcome):
        words = voted_resolution(ballot, winners)
    winner = show_titles(winners) if len(winners) == 1 else None
    return [
        Heading(verdict_and_bars.chat_verdict(ballot, outcome, winner)),
        Group(
            lines(words, question_heading.summary(ballot)),
            status_and_terms.round_note(context, ballot),
        ),
        verdict_and_bars.chat_numbers(ballot, outcome),
    ]


def _tell_results(vote: AbsenteeVote, outcomes: Mapping[int, Outcome]) -> list[Block | None]:
    """List the questions with their verdicts for a chat. Their numbers open the whole results."""

    def to_row(ballot: Ballot) -> Row:
        link = callbacks.ShowBallot(ballot.id)
        if ballot.cancel_reason:
            return withdrawn_row(ballot)
        return Row(show_wording(ballot), short_result(ballot, outcomes[ballot.id]), link=link)

    return [Heading(Text("absentee-results-title")), Table(vote.ballots, to_row)]


def withdrawn_row(ballot: Ballot) -> Row:
    """Return a cancelled question. Unless it was counted, its words may have been the mistake."""
    news = Text("absentee-question-withdrawn")
    reason = Text.of("record-reason", reason=ballot.cancel_reason)
    link = callbacks.ShowBallot(ballot.id)
    if ballot.verdict:
        return Row(show_wording(ballot), [news, reason], link=link)
    return Row(news, [reason], link=link)


def _describe_results_for_email(
    context: Context, vote: AbsenteeVote, outcomes: Mapping[int, Outcome]
) -> list[Block | None]:
    """Return each question, as a heading if it is short enough, with its result."""
    blocks: list[Block | None] = []
    for number, ballot in enumerate(vote.ballots, 1):
        words = _numbered_question(number, ballot)
        if question_heading.fits_title(ballot):
            blocks.append(Heading(words))
        else:
            blocks.append(words)
        if ballot.cancel_reason:
            continue
        blocks.append(status_and_terms.round_note(context, ballot))
        if len(vote.ballots) <= MAX_FULL_RESULTS:
            blocks += verdict_and_bars.result_blocks(ballot, outcomes[ballot.id])
        else:
            blocks.append(lines(*short_result(ballot, outcomes[ballot.id])))
    return blocks


def short_result(ballot: Ballot, outcome: Outcome) -> list[Text]:
    """Return the verdict, and a line with the numbers of a motion or of the leading options."""
    result = [Text.of("absentee-verdict", verdict=status_and_terms.status(ballot).text)]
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
    return join_texts(verdict_and_bars.tally_text(ballot, outcome, key) for key in keys)


def result_notice(context: Context, vote: AbsenteeVote, outcomes: Mapping[int, Outcome]) -> Screen:
    """Tell the result. `outcomes` are by ballot id, for the questions that stand."""
    first, *others = vote.ballots
    is_unsigned = any(ballot.awaits_signature for ballot in vote.ballots)
    has_minutes = not is_unsigned and bool(context.store.minutes.find_latest(vote.id))
    buttons = [open_button(vote)]
    if has_minutes:
        label = by_channel(chat=Text("ballot-minutes"), elsewhere=Text("ballot-to-minutes"))
        buttons.insert(0, Button(label, callbacks.ShowMinutes(vote.id)))
    if others or first.cancel_reason:
        blocks = _tell_results(vote, outcomes)
    else:
        blocks = _tell_only_result(context, first, outcomes[first.id])
        dissent = Button(Text("dissent-button"), callbacks.AddDissent(first.id, 0))
        buttons = [button.not_in_chat() for button in buttons]
        buttons += result_rows(first, has_minutes=has_minutes, dissent=[dissent])
    body = Facts({"ballot-fact-body": _find_body_name(context, vote)})
    message = screen(*blocks, body, buttons=buttons).marked(Marker.BALLOT)

    title = Text("absentee-results-title")
    opening = Text("email-results-opening")
    if others:
        head = Heading(title, eyebrow=email_kind(context, vote), summary=opening)
        blocks = _describe_results_for_email(context, vote, outcomes)
    else:
        summary = lines(opening, question_heading.summary(first))
        head = Heading(question_heading.title(first), email_kind(context, vote, title), summary)
        blocks = _describe_only_result(context, first, outcomes.get(first.id))
    subject = Text.of("email-subject-results", questions=_name_questions(vote))
    return message.reworded_for_email(head, *blocks, subject=subject)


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
        if may_add_next_round(context, ballot, outcome):
            label = Text.of("absentee-next-round", number=number, count=len(vote.ballots))
            buttons.append(Button(label, callbacks.NextRound(ballot.id)))
    if buttons:
        buttons[0] = buttons[0].as_primary()
    return buttons[:MAX_FULL_RESULTS]
