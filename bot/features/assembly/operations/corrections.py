"""The one gate for changes to a meeting's facts: attendance, notes, hands, papers and rounds.

It compares the results before and after (product rule 3). Usually nothing else has changed, and
nothing is asked. Otherwise the change is undone until the user has agreed to its consequences or,
if the record would be impossible, has undone what rests on it.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cached_property, wraps
from typing import TYPE_CHECKING

from bot.features.assembly.ballot_words import show_title, show_wording
from bot.features.assembly.callbacks import EnterPaperCount
from bot.features.assembly.counting import rules
from bot.features.assembly.counting.choices import winning_options
from bot.features.assembly.models import (
    Ballot,
    BallotBox,
    Meeting,
    Moment,
    Outcome,
    filter_standing,
)
from bot.features.assembly.operations.absentee import shorten
from bot.features.assembly.operations.ballots import list_earlier_rounds
from bot.features.assembly.operations.roll import load_turnout
from bot.features.assembly.views import join_texts
from bot.framework.confirmation import Confirmation, require_agreement
from bot.framework.records.callbacks import RemoveRecord
from bot.framework.request import Request
from bot.framework.screen import Button, Closing, Heading, Marker, Screen, Text, lines
from bot.lib.refusal import Refusal

if TYPE_CHECKING:
    from storage.ballots import StoredBox


@dataclass(frozen=True)
class Question:
    """How the gate asks, around the consequences that it lists."""

    heading: Text
    yes: Text
    preface: Text | None = None
    instead: Sequence[Button] = ()
    """Harmless things that the user may have meant. They are offered with a refusal too."""
    is_always_asked: bool = False
    """Whether it is asked even if the change has no further consequences."""


_USUAL_QUESTION = Question(Text("correction-question"), Text("correction-yes"))


@dataclass(frozen=True)
class _Count:
    """A ballot at one moment. It is counted only on demand, as most changes leave it alone."""

    ballot: Ballot
    stored: StoredBox

    @property
    def box(self) -> BallotBox:
        return self.stored.box

    @cached_property
    def outcome(self) -> Outcome:
        return rules.count_box(self.ballot, self.box)

    @property
    def surplus_papers(self) -> int:
        papers = self.ballot.paper_count
        return max(papers.issued - len(self.box.present), 0) if papers else 0

    @property
    def due_round(self) -> tuple[list[str], int] | None:
        """The options and seats of the round that follows from it; None if none does."""
        if not rules.may_have_next_round(self.ballot, self.outcome):
            return None
        due = rules.next_round(self.ballot, self.outcome)
        return due.option_keys, due.seats


@dataclass(frozen=True)
class _Facts:
    counts: Mapping[int, _Count]
    """The opened ballots that are not final, by id."""
    has_quorum: Mapping[Hashable, bool]
    """For each resolution without a vote, by a key that lasts while its item's words do."""


@contextmanager
def changing_facts(
    request: Request, subject: Meeting | Ballot, question: Question = _USUAL_QUESTION
) -> Iterator[None]:
    """Let the block change attendance, the agenda, or one ballot, whose own verdict may change.

    If the change has further consequences, the user is asked before it is kept.

    Raises:
        UnconfirmedError: If it would leave the record impossible.
    """
    meeting_id = subject.id
    own_id = None
    if isinstance(subject, Ballot):
        meeting_id = subject.meeting_id
        own_id = subject.id
    before = _read_facts(request, meeting_id)
    yield
    after = _read_facts(request, meeting_id)

    pairs = [(old, _count(request, id_, after)) for id_, old in before.counts.items()]
    pairs = [(old, new) for old, new in pairs if old != new]
    for old, new in pairs:
        _check_is_possible(request, old, new, question)
    consequences = _describe_ballots(
        request, [pair for pair in pairs if pair[0].ballot.id != own_id]
    )
    if any(before.has_quorum.get(key) and not has for key, has in after.has_quorum.items()):
        consequences.append(Text("correction-loses-quorum"))
    if before.counts.keys() - after.counts.keys():
        consequences += _describe_finality(request, meeting_id, [new.ballot for _old, new in pairs])
    own = _describe_ballots(request, [pair for pair in pairs if pair[0].ballot.id == own_id])
    # A ballot's own new verdict is what she meant, and is asked about only once it is minuted.
    is_minuted = own and request.store.minutes.find_latest(meeting_id)
    is_asked = consequences or is_minuted or question.is_always_asked
    if is_asked or any(_replaces_entries(old, new) for old, new in pairs):
        blocks = (Heading(question.heading), Closing(lines(question.preface, *own, *consequences)))
        warning = Confirmation(blocks, question.yes, marker=Marker.ERROR, instead=question.instead)
        require_agreement(request, warning)


def _replaces_entries(old: _Count, new: _Count) -> bool:
    """Return whether totals have replaced hands that were entered by name, or the reverse."""
    if old.ballot.has_hand_totals:
        return not new.ballot.has_hand_totals
    return new.ballot.has_hand_totals and bool(old.box.votes)


def changes_ballot(handler: Callable[..., Screen]) -> Callable[..., Screen]:
    """Run the whole of a handler, whose first record is a ballot, in `changing_facts`."""

    @wraps(handler)
    def guarded(request: Request, ballot: Ballot, *args: object, **kwargs: object) -> Screen:
        with changing_facts(request, ballot):
            return handler(request, ballot, *args, **kwargs)

    return guarded


def _read_facts(request: Request, meeting_id: int) -> _Facts:
    meeting = request.store.meetings.get(meeting_id)
    counts = {}
    for ballot in request.store.ballots.list_for_meeting(meeting_id):
        if ballot.opened_at and not ballot.is_final_or_cancelled:
            counts[ballot.id] = _load_count(request, ballot)
    return _Facts(counts, _check_quorums(request, meeting))


def _load_count(request: Request, ballot: Ballot) -> _Count:
    return _Count(ballot, request.store.votes.load_stored_box(ballot))


def _count(request: Request, ballot_id: int, facts: _Facts) -> _Count:
    """Return a ballot's count, even if it has just been cancelled or become final."""
    return facts.counts.get(ballot_id) or _load_count(request, request.store.ballots.get(ballot_id))


def _check_quorums(request: Request, meeting: Meeting) -> dict[Hashable, bool]:
    moments: dict[Hashable, Moment] = {}
    for item in request.store.agenda.list_for(meeting.id):
        for place, moment in enumerate(item.moments):
            # A draft follows those who leave, and its item asks about that: it gets a new key.
            moments[item.id, item.decided, place, moment.left_ids] = moment
    if not moments:
        return {}
    turnout = load_turnout(request, meeting)
    return {key: turnout.has_quorum(moment) for key, moment in moments.items()}


def _check_is_possible(request: Request, old: _Count, new: _Count, question: Question) -> None:
    """Refuse a change that leaves more votes than people, or a round that no longer follows."""
    ballot = new.ballot
    words = _name_ballot(request, ballot)
    if new.surplus_papers > old.surplus_papers:
        reason = Text.of("correction-surplus-papers", question=words, present=len(new.box.present))
        step = Button(Text("correction-mend-papers"), EnterPaperCount(ballot.id))
        refuse(request, reason, [*question.instead, step])
    if new.due_round == old.due_round:
        return
    later = request.store.ballots.find_next_round(ballot.id)
    if later and later.opened_at and new.due_round != (later.option_keys, later.seats):
        step = Button(Text("correction-cancel-round"), RemoveRecord.of(later))
        reason = Text.of("correction-breaks-round", question=words)
        refuse(request, reason, [*question.instead, step])


def check_may_become_final(request: Request, ballots: Sequence[Ballot]) -> None:
    """Raise Refusal, with the remedy, if a result that awaits the signature is impossible.

    No correction leaves one so, but upgraded data may have one.
    """
    for ballot in ballots:
        if not (ballot.awaits_signature and (ballot.paper_count or ballot.previous_id)):
            continue
        count = _load_count(request, ballot)
        words = _name_ballot(request, ballot)
        if count.surplus_papers:
            raise Refusal("correction-spoilt-papers", question=words)
        if ballot.previous_id:
            earlier = _load_count(request, request.store.ballots.get(ballot.previous_id))
            if earlier.due_round != (ballot.option_keys, ballot.seats):
                raise Refusal("correction-spoilt-round", question=words)


def refuse(request: Request, reason: Text, steps: Sequence[Button]) -> None:
    """Raise UnconfirmedError with no way to agree, but with the steps that can be taken."""
    blocks = (Heading(Text("correction-refused")), reason)
    require_agreement(request, Confirmation(blocks, None, marker=Marker.ERROR, instead=steps))


def _describe_ballots(request: Request, pairs: Sequence[tuple[_Count, _Count]]) -> list[Text]:
    """Name each ballot that loses a vote, is counted without somebody, or ends otherwise."""
    consequences = []
    for old, new in pairs:
        words = _name_ballot(request, new.ballot)
        is_overturned = rules.effect_of(old.outcome) != rules.effect_of(new.outcome)
        erased_count = len(old.box.votes.keys() - new.box.votes.keys())
        if erased_count:
            consequences.append(Text.of("correction-erases", question=words, count=erased_count))
        elif _replaces_entries(old, new):
            consequences.append(Text.of("correction-erases-totals", question=words))
        elif old.ballot.verdict and (is_overturned or set(old.box.present) - set(new.box.present)):
            present = new.outcome.took_part
            consequences.append(Text.of("correction-recounts", question=words, present=present))
        if old.ballot.verdict and is_overturned:
            consequences.append(
                Text.of("correction-overturns", old=_name_result(old), new=_name_result(new))
            )
    return consequences


def _describe_finality(request: Request, meeting_id: int, changed: Sequence[Ballot]) -> list[Text]:
    """Name the results that have just become final, and say if the minutes are issued with them.

    That happens too when the only question that was not final is cancelled.
    """
    store = request.store
    consequences = []
    for ballot in changed:
        following: Ballot | None = ballot if ballot.final_at else None
        while following:
            words = _name_ballot(request, following)
            consequences.append(Text.of("correction-makes-final", question=words))
            following = _find_decided_round(request, following)
    meeting = store.meetings.get(meeting_id)
    standing = filter_standing(store.ballots.list_for_meeting(meeting_id))
    is_all_final = bool(standing) and all(ballot.final_at for ballot in standing)
    if meeting.is_remote and is_all_final and store.minutes.find_latest(meeting_id) is None:
        consequences.append(Text("correction-issues-minutes"))
    return consequences


def _find_decided_round(request: Request, ballot: Ballot) -> Ballot | None:
    """Return the next round if it only waited for this one to be final."""
    later = request.store.ballots.find_next_round(ballot.id)
    if later is None or not later.awaits_signature:
        return None
    is_signed = request.store.minutes.find_last_signed(later.meeting_id)
    if is_signed or rules.is_final_at_once(later, request.store.votes.load_box(later)):
        return later
    return None


def _name_ballot(request: Request, ballot: Ballot) -> Text:
    number = len(list_earlier_rounds(request, ballot)) + 1
    return Text.of("correction-ballot", question=show_wording(ballot, shorten), round=number)


def _name_result(count: _Count) -> Text:
    ballot = count.ballot
    outcome = count.outcome
    options = winning_options(ballot, outcome)
    options += tuple(map(ballot.get_option, (*outcome.leaders, *outcome.tied)))
    verdict = Text.of("correction-verdict", verdict=outcome.verdict.value)
    if not options:
        return verdict
    titles = join_texts([show_title(option) for option in options])
    return Text.of("correction-verdict-with", verdict=verdict, options=titles)
