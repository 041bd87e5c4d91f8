"""A ballot's status, options and terms in words, for its page and for the screens of others."""

from __future__ import annotations

from bot.features.assembly.ballot_words import (
    bilingual_text,
    in_both_languages,
    show_title,
    show_wording,
)
from bot.features.assembly.counting.choices import selected_keys
from bot.features.assembly.counting.majorities import (
    apply_body_terms,
    asks_for_too_little,
    needs_more_than_simple_majority,
    quorum_needed,
)
from bot.features.assembly.counting.rules import list_evenly_split
from bot.features.assembly.models import (
    ABSTAIN,
    AGAINST,
    AGAINST_ALL,
    BUILT_IN_CHOICES,
    FOR,
    WINNER_PLACE,
    Ballot,
    BallotKind,
    Bilingual,
    LegalForce,
    Meeting,
    Option,
    Procedure,
    Verdict,
    VotingTerms,
)
from bot.features.assembly.operations.absentee import shorten
from bot.features.assembly.operations.ballots import (
    count,
    get_body_terms,
    list_earlier_rounds,
    must_be_edited,
)
from bot.features.assembly.operations.roll import build_roll
from bot.features.assembly.views import join_texts
from bot.features.decisions.wording import voted_resolution
from bot.framework.request import Context
from bot.framework.screen import (
    Callout,
    ShortTime,
    Status,
    StatusTone,
    Text,
)

_CHOICE_LABELS = {
    FOR: Text("ballot-choice-for"),
    AGAINST: Text("ballot-choice-against"),
    ABSTAIN: Text("ballot-choice-abstain"),
    AGAINST_ALL: Text("ballot-choice-against_all"),
}
_NEXT_ROUND_REASONS = {
    Verdict.RUN_OFF: Text("ballot-round-after-run_off"),
    Verdict.TIE: Text("ballot-round-after-tie"),
    Verdict.NO_QUORUM: Text("ballot-round-after-no_quorum"),
    Verdict.NOT_ADOPTED: Text("ballot-round-after-not_adopted"),
}
_VERDICT_LABELS = {
    Verdict.ADOPTED: Text("ballot-verdict-adopted"),
    Verdict.NOT_ADOPTED: Text("ballot-verdict-not_adopted"),
    Verdict.NO_QUORUM: Text("ballot-verdict-no_quorum"),
    Verdict.RUN_OFF: Text("ballot-verdict-run_off"),
    Verdict.TIE: Text("ballot-verdict-tie"),
    Verdict.ORDERED: Text("ballot-verdict-ordered"),
}
_PROCEDURAL_VERDICT_LABELS = _VERDICT_LABELS | {
    Verdict.ADOPTED: Text("ballot-verdict-procedural-adopted"),
    Verdict.NOT_ADOPTED: Text("ballot-verdict-procedural-not_adopted"),
}
_ADVISORY_VERDICT_LABELS = _VERDICT_LABELS | {
    Verdict.ADOPTED: Text("ballot-verdict-advisory-adopted"),
    Verdict.NOT_ADOPTED: Text("ballot-verdict-advisory-not_adopted"),
    Verdict.ORDERED: Text("ballot-verdict-advisory-ordered"),
}
_VERDICT_TONES: dict[Verdict, StatusTone] = {Verdict.ADOPTED: "good", Verdict.NOT_ADOPTED: "bad"}
_PUBLICITY_TEXTS = {
    Procedure.OPEN: Text("ballot-publicity-open"),
    Procedure.SECRET: Text("ballot-publicity-secret"),
    Procedure.PAPER: Text("ballot-publicity-paper"),
}


def short_question(ballot: Ballot) -> Text:
    return show_wording(ballot, shorten)


def mark_if_procedural(ballot: Ballot, question: Text) -> Text:
    """Return a ballot's words for a list, saying so if it is only minuted."""
    if ballot.is_procedural:
        return Text.of("ballot-marked-procedural", question=question)
    return question


def key_text(ballot: Ballot, key: str) -> Text:
    """Return the label of one of `Ballot.keys`."""
    if key in BUILT_IN_CHOICES:
        return _CHOICE_LABELS[key]
    return show_title(ballot.get_option(key))


def choice_text(ballot: Ballot, choice: str) -> Text:
    """Return a vote's choice in words; a ranking has its places."""
    titles = [key_text(ballot, key) for key in selected_keys(ballot, choice)]
    if ballot.kind is BallotKind.RANKING and choice not in BUILT_IN_CHOICES:
        titles = [numbered(place, title) for place, title in enumerate(titles, 1)]
    return join_texts(titles)


def numbered(place: int, option: Text | str) -> Text:
    return Text.of("ballot-numbered-option", place=place, option=option)


def status(ballot: Ballot) -> Status:
    """Return a ballot's state in a word or two, for lists."""
    if ballot.cancel_reason:
        return Status(Text("ballot-state-cancelled"))
    if ballot.verdict is None:
        if ballot.is_open:
            return Status(Text("ballot-state-open"), "active")
        return Status(Text("ballot-state-prepared"))
    if ballot.mismatches:
        return Status(Text("ballot-altered-title"), "bad")
    verdict = verdict_text(ballot, ballot.verdict)
    if _is_unsigned(ballot):
        return Status(mark_if_unsigned(ballot, verdict), "warning")
    return Status(verdict, _VERDICT_TONES.get(ballot.verdict, "neutral"))


def _is_unsigned(ballot: Ballot) -> bool:
    return ballot.awaits_signature and ballot.verdict is not Verdict.NO_QUORUM


def mark_if_unsigned(ballot: Ballot, verdict: Text) -> Text:
    """Return a result's one line of status: its verdict, and that it awaits a signature."""
    if _is_unsigned(ballot):
        return Text.of("ballot-state-unsigned", verdict=verdict)
    return verdict


def unsent_status(context: Context, vote: Meeting) -> Status:
    """Return the state of an absentee vote that is still to be sent, or could not be."""
    if vote.starts_at > context.now:
        return Status(
            Text.of("absentee-state-scheduled", at=ShortTime(vote.starts_at, context.now))
        )
    return Status(Text("absentee-state-unsent"), "warning")


def cancelled_callout(reason: str) -> Callout:
    return Callout(
        "neutral", Text("ballot-cancelled-title"), text=Text.of("record-reason", reason=reason)
    )


def verdict_text(ballot: Ballot, verdict: Verdict) -> Text:
    if ballot.is_procedural:
        return _PROCEDURAL_VERDICT_LABELS[verdict]
    if is_advisory(ballot):
        return _ADVISORY_VERDICT_LABELS[verdict]
    return _VERDICT_LABELS[verdict]


def is_advisory(ballot: Ballot) -> bool:
    return ballot.terms.legal_force is LegalForce.ADVISORY and not ballot.is_procedural


def advisory_note(*ballots: Ballot) -> Text | None:
    """Say that these ballots will only recommend; None unless all the open ones will.

    A prepared ballot's rules are not fixed yet, and a counted one says so in its verdict.
    """
    deciding = [ballot for ballot in ballots if ballot.is_open and not ballot.is_procedural]
    if deciding and all(map(is_advisory, deciding)):
        return Text("ballot-is-advisory")
    return None


# The question


def describe_option(option: Option) -> Text | None:
    """Return the line that stands beside an option: a resolution that staff typed, else its hint.

    Typed words may say anything, so nobody votes for them without having them in view.
    """
    if option.typed_resolution:
        return Text.of("as-is", text=option.typed_resolution)
    if option.hint:
        return bilingual_text(option.hint)
    return None


def option_line(option: Option) -> Text:
    description = describe_option(option)
    if description is None:
        return Text.of("ballot-listed-option", option=show_title(option))
    return Text.of("ballot-hinted-option", option=show_title(option), hint=description)


def list_notes(context: Context, ballot: Ballot) -> list[Text]:
    """Return what a voter should know besides the question and the options."""
    notes = list_rule_notes(context, ballot)
    if draft := find_draft_resolution(ballot):
        notes.append(Text.of("ballot-resolution", text=draft))
    return notes


def list_rule_notes(context: Context, ballot: Ballot) -> list[Text]:
    """Say what is special about a ballot: its round, its seats, and a majority that it needs."""
    notes = [round_note(context, ballot)]
    if ballot.is_election and not ballot.is_procedural:
        notes += [_seats_note(context, ballot), _election_note(ballot)]
    notes.append(_majority_note(context, ballot))
    return [note for note in notes if note is not None]


def list_left_out_names(context: Context, meeting: Meeting, ballot: Ballot) -> list[str]:
    """Return the members that have no vote in a ballot, or would have none if it opened now."""
    if ballot.opened_at:
        return context.store.votes.list_left_out_names(ballot.id)
    return [entry.name for entry in build_roll(context, meeting, ballot) if entry.is_left_out]


def left_out_line(context: Context, meeting: Meeting, ballot: Ballot) -> Text | None:
    if not ballot.left_out_ids:
        return None
    names = list_left_out_names(context, meeting, ballot)
    if not names:
        return None
    return Text.of(
        "absentee-left-out", names=", ".join(names), count=len(names), reason=ballot.left_out_reason
    )


def round_note(context: Context, ballot: Ballot) -> Text | None:
    """Say which round a ballot is, and why the one before did not settle it; None for the first."""
    earlier_rounds = list_earlier_rounds(context, ballot)
    if not earlier_rounds:
        return None

    previous = earlier_rounds[-1]
    if list_evenly_split(previous, count(context, previous)):
        reason = _NEXT_ROUND_REASONS[Verdict.TIE]
    elif previous.verdict in _NEXT_ROUND_REASONS:
        reason = _NEXT_ROUND_REASONS[previous.verdict]
    elif previous.seats > 1:
        reason = Text("ballot-round-after-empty-seats")
    else:
        reason = Text("ballot-round-after-recount")
    note = Text.of("ballot-round", number=len(earlier_rounds) + 1, reason=reason)
    if previous.holds_up_next_round and previous.meeting_id != ballot.meeting_id:
        return Text.of("lines", lines=(note, Text("ballot-awaits-earlier-round")))
    return note


def find_draft_resolution(ballot: Ballot) -> Text | None:
    """Return what an uncounted choice will resolve, if that is one text for every winner."""
    if ballot.verdict:
        return None
    has_resolution = ballot.resolution or ballot.subject_resolution or ballot.has_option_resolutions
    if len(ballot.options) == 1 and has_resolution:
        return voted_resolution(ballot, ballot.options)
    if ballot.subject_resolution:
        return _name_winner_place(ballot, ballot.subject_resolution)
    if ballot.has_option_resolutions:
        return None
    return find_common_resolution(ballot)


def find_common_resolution(ballot: Ballot) -> Text | None:
    """Return the resolution that was typed for the options that have none of their own."""
    if not ballot.resolution:
        return None
    return _name_winner_place(ballot, Bilingual(ru=ballot.resolution, en=ballot.resolution))


def _name_winner_place(ballot: Ballot, words: Bilingual) -> Text:
    """Turn "To meet in ___." into "To meet in (the winning option)."."""
    key = "ballot-winners-place" if ballot.seats > 1 else "ballot-winner-place"
    place = in_both_languages(key)
    ru = words.ru.replace(WINNER_PLACE, place.ru)
    en = words.en.replace(WINNER_PLACE, place.en)
    return bilingual_text(Bilingual(ru=ru, en=en))


def majority_text(terms: VotingTerms) -> Text:
    return Text.of("ballot-rule-majority", rule=terms.threshold.value, base=terms.base.value)


def describe_majority(ballot: Ballot) -> Text:
    """Say what it takes to win, which in a ranking is not a share of the votes."""
    if not ballot.seats:
        return Text("ballot-rule-order-only")
    if ballot.is_ranked:
        return Text("ballot-rule-schulze")
    return majority_text(ballot.terms)


def terms_note(context: Context, ballot: Ballot) -> Text | None:
    """State an open ballot's quorum and majority in one line; None if it is not open."""
    if not ballot.is_open:
        return None
    _voted, eligible = context.store.votes.count_turnout(ballot.id)
    needed = quorum_needed(ballot.terms.quorum, eligible)
    quorum = Text.of("ballot-quorum", needed=needed, eligible=eligible)
    if not ballot.seats:
        return quorum
    return Text.of("ballot-quorum-and-majority", quorum=quorum, majority=describe_majority(ballot))


def _majority_note(context: Context, ballot: Ballot) -> Text | None:
    """Say that leading is not enough, in a prepared choice that needs a special majority.

    If the body's rules have changed since the ballot was prepared, say what that means for it.
    """
    if ballot.is_for_or_against or not ballot.is_prepared:
        return None
    if must_be_edited(context, ballot):
        return Text("ballot-ranking-must-change")
    body_terms = get_body_terms(context, ballot)
    terms = apply_body_terms(ballot, body_terms)
    if asks_for_too_little(ballot, body_terms):
        return Text.of("ballot-most-votes-overruled", majority=majority_text(terms))
    if ballot.seats and needs_more_than_simple_majority(terms):
        return Text.of("ballot-needs-majority", majority=majority_text(terms))
    return None


def _seats_note(context: Context, ballot: Ballot) -> Text:
    """Say how many seats an election fills, and in which body unless its own words say that."""
    shows_resolution = ballot.subject_resolution and ballot.verdict is Verdict.ADOPTED
    if shows_resolution or not ballot.subject_id:
        return Text.of("ballot-seats", seats=ballot.seats)
    body = context.store.bodies.get(ballot.subject_id)
    if body.name and body.name.casefold() in ballot.question.casefold():
        return Text.of("ballot-seats", seats=ballot.seats)
    return Text.of("ballot-seats-in-body", seats=ballot.seats, body=body.name)


def _election_note(ballot: Ballot) -> Text:
    """Say whether the winners replace the body's members or join them."""
    if ballot.is_by_election:
        return Text("ballot-is-by-election")
    if ballot.previous_id:
        return Text("ballot-is-election-round")
    return Text("ballot-is-election")


def publicity_text(ballot: Ballot) -> Text:
    """Say whether votes are published by name, and whether they can be changed."""
    if ballot.has_hand_totals:
        return Text("ballot-hand-totals")
    return _PUBLICITY_TEXTS[ballot.procedure]


# Voting
