"""A ballot's question, voting buttons and result, for its card and for the screens of others."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import reduce
from string import ascii_uppercase

from bot.features.assembly import callbacks
from bot.features.assembly.counting.ballot_file import check_code
from bot.features.assembly.counting.choices import choice_from_keys, selected_keys, winning_options
from bot.features.assembly.models import (
    BUILT_IN_CHOICES,
    AbsenteeVote,
    Ballot,
    BallotKind,
    Outcome,
    Threshold,
    Verdict,
)
from bot.framework.chat_layout import MAX_LABEL_WIDTH, label_width, shorten_label
from bot.framework.records.models import Response
from bot.framework.screen import (
    Bars,
    Block,
    Button,
    Heading,
    Progress,
    Screen,
    Status,
    Text,
    screen,
)

MAX_RESULT_OPTIONS = 7
"""A result has bars for so many options, so that it fits a phone. The details have all."""


def lines(*texts: Text | None) -> Text | None:
    """Return the texts that are not None as one paragraph; None if there are none."""
    present = tuple(filter(None, texts))
    return Text.of("lines", lines=present) if present else None


def join_texts(texts: Iterable[Text]) -> Text:
    """Join at least one text with semicolons, since titles may contain commas."""
    return reduce(lambda before, last: Text.of("ballot-and", before=before, last=last), texts)


def number(ballot: Ballot) -> Text:
    return Text.of("ballot-heading", number=str(ballot.id))


def short_question(ballot: Ballot) -> str:
    return shorten_label(" ".join(ballot.question.split()))


def mark_if_procedural(ballot: Ballot, question: str) -> Text:
    """Return a ballot's words for a list, saying so if it is only minuted."""
    if ballot.is_procedural:
        return Text.of("ballot-marked-procedural", question=question)
    return Text.of("as-is", text=question)


def key_text(ballot: Ballot, key: str) -> Text:
    """Return the label of one of `Ballot.keys`."""
    if key in BUILT_IN_CHOICES:
        return Text(f"ballot-choice-{key}")
    return Text.of("as-is", text=next(each.title for each in ballot.options if each.key == key))


def choice_text(ballot: Ballot, choice: str) -> Text:
    """Return a vote's choice in words; a ranking has its places."""
    titles = [key_text(ballot, key) for key in selected_keys(ballot, choice)]
    if ballot.kind is BallotKind.RANKING and choice not in BUILT_IN_CHOICES:
        titles = [_numbered(place, title) for place, title in enumerate(titles, 1)]
    return join_texts(titles)


def _numbered(place: int, option: Text | str) -> Text:
    return Text.of("ballot-numbered-option", place=place, option=option)


def status(ballot: Ballot) -> Status:
    """Return a ballot's state in a word or two, for lists."""
    if ballot.cancel_reason:
        return Status(Text("ballot-state-cancelled"), "bad")
    if ballot.verdict is None:
        is_open = ballot.is_open
        return Status(Text("ballot-state-open"), "active") if is_open else _PREPARED
    verdict = verdict_text(ballot, ballot.verdict)
    if ballot.awaits_signature and ballot.verdict is not Verdict.NO_QUORUM:
        return Status(Text.of("ballot-state-unsigned", verdict=verdict), "warning")
    return Status(verdict, "good" if ballot.verdict is Verdict.ADOPTED else "neutral")


_PREPARED = Status(Text("ballot-state-prepared"))


def verdict_text(ballot: Ballot, verdict: Verdict) -> Text:
    if ballot.is_procedural and verdict in {Verdict.ADOPTED, Verdict.NOT_ADOPTED}:
        return Text(f"ballot-verdict-procedural-{verdict}")
    return Text(f"ballot-verdict-{verdict}")


# The question


def question_blocks(ballot: Ballot, *, lists_options: bool = True) -> list[Block]:
    """Return the wording with its correction. A single candidate is always named."""
    correction = Text.of("ballot-corrected", text=ballot.correction) if ballot.correction else None
    options: Sequence[Text] = ()
    if len(ballot.options) == 1:
        options = [Text.of("ballot-single-option", option=ballot.options[0].title)]
    elif lists_options:
        options = [Text.of("ballot-listed-option", option=each.title) for each in ballot.options]
    mark = Text("ballot-procedural") if ballot.is_procedural else None
    question = lines(Text.of("as-is", text=ballot.question), correction, mark)
    return list(filter(None, (question, lines(*options))))


def has_long_options(ballot: Ballot) -> bool:
    """Return whether a phone would cut the title of an option on its button."""
    return any(label_width(f"✓ 1. {each.title}") > MAX_LABEL_WIDTH for each in ballot.options)


def publicity_text(ballot: Ballot) -> Text:
    """Say whether votes are published by name, and whether they can be changed."""
    return Text(f"ballot-publicity-{ballot.procedure}")


def takes_several(ballot: Ballot) -> bool:
    """Return whether a vote can name several options, and is therefore built press by press."""
    return not ballot.is_for_or_against and ballot.max_marks > 1


def marking_hint(ballot: Ballot) -> Text | None:
    if not takes_several(ballot):
        return None
    if ballot.kind is BallotKind.RANKING:
        return Text("ballot-how-to-rank")
    return Text.of("ballot-how-to-mark", most=ballot.max_marks)


# Voting


def voting_buttons(ballot: Ballot) -> list[Button]:
    """Return the buttons of a notice, which are the same for every recipient.

    In an email they become links. Those are logged, and each would undo the marks before it, so
    only a vote that takes one press is offered there.
    """
    if ballot.is_on_paper:
        return []
    if ballot.is_secret or takes_several(ballot):
        return [Button(Text("ballot-go-vote"), callbacks.ShowBallot(ballot.id)).as_primary()]
    return choice_buttons(ballot, 0)


def choice_buttons(ballot: Ballot, organisation_id: int, chosen: str = "") -> list[Button]:
    """Return a button for each choice. Where a vote takes several, it toggles one in `chosen`.

    Args:
        organisation_id: 0 to find out at the press; never in a secret ballot, because the question
            "For which organisation?" is stored together with the button.
    """
    marks = chosen if chosen.isupper() else ""
    buttons = []
    for index, key in enumerate(ballot.keys):
        label, choice = key_text(ballot, key), choice_from_keys(ballot, [key])
        is_toggle = takes_several(ballot) and key not in BUILT_IN_CHOICES
        is_chosen = choice == chosen
        if is_toggle:
            letter = ascii_uppercase[index]
            is_chosen = letter in marks
            choice = marks.replace(letter, "") if is_chosen else marks + letter
            if is_chosen and ballot.kind is BallotKind.RANKING:
                label = _numbered(marks.index(letter) + 1, label)
        callback = (
            callbacks.Choose(ballot.id, organisation_id, choice)
            if is_toggle or ballot.is_secret
            else callbacks.CastVote(ballot.id, organisation_id, ballot.wording_version, choice)
        )
        buttons.append(Button(label, callback).as_ballot_option(is_chosen=is_chosen))
    return buttons


def details_button(ballot: Ballot) -> Button:
    return Button(Text("ballot-details"), callbacks.ShowBallotDetails(ballot.id))


def card_button(ballot: Ballot) -> Button:
    return Button(Text("ballot-to-card"), callbacks.ShowBallot(ballot.id))


def voting_notice(ballot: Ballot) -> Screen:
    """Return the message that asks for a vote in one ballot."""
    buttons = voting_buttons(ballot)
    lists_options = len(buttons) <= 1 or has_long_options(ballot)
    return screen(
        Heading(number(ballot)),
        *question_blocks(ballot, lists_options=lists_options),
        publicity_text(ballot),
        buttons=[*buttons, details_button(ballot)],
    )


def start_voting_button(vote: AbsenteeVote) -> Button:
    """Return the button that leads to the first question that the user has not answered."""
    return Button(Text("ballot-go-vote"), callbacks.StartVoting(vote.id, 0)).as_primary()


def entry_button(vote: AbsenteeVote, response: Response) -> Button:
    """Return the call list's button with which staff enter or correct a phoned vote."""
    label = Text("ballot-correct-entry" if response.answered_at else "ballot-enter-vote")
    return Button(label, callbacks.StartVoting(vote.id, response.organisation_id))


# The result


def result_blocks(ballot: Ballot, outcome: Outcome, *, sha256: str | None = None) -> list[Block]:
    """Return the verdict, bars and numbers of a counted ballot, without its question.

    Args:
        sha256: That of the ballot file, for the check code of a result that is not final yet.
    """
    shown, hidden_count = _list_shown_keys(ballot, outcome)
    sha256 = ballot.file_sha256 or sha256
    figures = lines(
        Text.of("result-more-options", count=hidden_count) if hidden_count else None,
        *_figures(ballot, outcome),
        Text.of("result-check-code", code=check_code(sha256)) if sha256 else None,
    )
    bars = Bars([tally(ballot, outcome, key, is_short=True) for key in shown]) if shown else None
    return list(filter(None, (_verdict_lines(ballot, outcome), bars, figures)))


def _verdict_lines(ballot: Ballot, outcome: Outcome) -> Text | None:
    def named(label: str, keys: Sequence[str]) -> Text | None:
        titles = (key_text(ballot, key) for key in keys)
        return Text.of(label, options=join_texts(titles), count=len(keys)) if keys else None

    winners = [option.title for option in winning_options(ballot, outcome)]
    winners_key = "result-elected" if ballot.subject_kind == "body" else "result-winners"
    return lines(
        Text.of(
            "result-verdict",
            verdict=verdict_text(ballot, outcome.verdict),
            state=_result_state(ballot, outcome),
        ),
        Text.of(winners_key, options="; ".join(winners)) if winners else None,
        named("result-leaders", outcome.leaders),
        named("result-tied", outcome.tied),
    )


def _result_state(ballot: Ballot, outcome: Outcome) -> str:
    """Only a decision takes effect with the signature; other results merely become final."""
    if ballot.cancel_reason:
        return "cancelled"
    if outcome.verdict is Verdict.NO_QUORUM:
        return "undecided"
    if ballot.final_at:
        return "final"
    is_decision = bool(outcome.winners) or outcome.verdict is Verdict.ORDERED
    return "unsigned" if is_decision and not ballot.is_procedural else "correctable"


def list_ordered_keys(ballot: Ballot, outcome: Outcome) -> list[str]:
    """Return the options from the best to the worst; none for a motion or a withheld outcome."""
    if ballot.is_for_or_against or outcome.is_withheld:
        return []
    if outcome.order:
        return [key for place in outcome.order for key in place]
    return sorted((each.key for each in ballot.options), key=lambda key: -outcome.tallies[key])


def _list_shown_keys(ballot: Ballot, outcome: Outcome) -> tuple[list[str], int]:
    """Return the keys that get a bar, and the number of options that do not."""
    if outcome.is_withheld:
        return [], 0
    options = list_ordered_keys(ballot, outcome)
    built_in = [key for key in ballot.built_in_choices if outcome.tallies[key] or not options]
    return [*options[:MAX_RESULT_OPTIONS], *built_in], len(options[MAX_RESULT_OPTIONS:])


def tally(ballot: Ballot, outcome: Outcome, key: str, *, is_short: bool = False) -> Progress:
    """Return the votes for a key or, since first preferences mislead, its place in a ranking."""
    votes = outcome.tallies[key]
    if key in BUILT_IN_CHOICES:
        label = Text(f"result-choice-{key}")
        return Progress(Text.of("result-tally", choice=label, votes=votes), votes, outcome.voted)
    title = next(each.title for each in ballot.options if each.key == key)
    title = shorten_label(title) if is_short else title
    if ballot.kind is not BallotKind.RANKING:
        return Progress(Text.of("result-tally", choice=title, votes=votes), votes, outcome.voted)
    index = next(index for index, place in enumerate(outcome.order) if key in place)
    above, below = (sum(map(len, part)) for part in (outcome.order[:index], outcome.order[index:]))
    beaten = below - len(outcome.order[index])
    return Progress(_numbered(above + 1, title), beaten, len(ballot.options) - 1)


def _figures(ballot: Ballot, outcome: Outcome) -> list[Text | None]:
    turnout = Text.of(
        "result-turnout",
        took_part=outcome.took_part,
        eligible=outcome.eligible,
        quorum=outcome.quorum,
    )
    if outcome.is_withheld:
        return [turnout, Text("result-withheld")]
    silent_count = outcome.took_part - outcome.voted
    has_threshold = ballot.terms.threshold is not Threshold.PLURALITY
    is_decisive = outcome.verdict not in {Verdict.NO_QUORUM, Verdict.ORDERED}
    empty_seats = ballot.seats - len(outcome.winners) if outcome.winners else 0
    return [
        turnout,
        Text.of("result-silent", count=silent_count)
        if silent_count and not ballot.is_on_paper
        else None,
        Text.of("result-invalid", count=outcome.invalid) if outcome.invalid else None,
        Text.of("result-needed", needed=outcome.needed) if has_threshold and is_decisive else None,
        Text.of("result-empty-seats", count=empty_seats)
        if empty_seats > 0 and ballot.has_selection
        else None,
    ]
