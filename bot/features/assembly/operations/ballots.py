"""The life of a ballot: opening, counting, finality and cancellation. Nothing here is sent."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date

from bot.features.assembly.ballot_subjects import BallotSubject
from bot.features.assembly.counting import rules
from bot.features.assembly.counting.majorities import (
    apply_body_terms,
    fit_to_body,
    is_forbidden_ranking,
)
from bot.features.assembly.counting.models import CountSummary
from bot.features.assembly.counting.summary import summarise_count
from bot.features.assembly.models import (
    Ballot,
    BallotBox,
    BallotKind,
    Meeting,
    Outcome,
    Procedure,
    VotingTerms,
    filter_standing,
)
from bot.features.assembly.operations import integrity, times
from bot.features.assembly.operations.cards import redraw_business
from bot.features.assembly.operations.roll import (
    build_roll,
    fix_roll,
    get_meeting_terms,
    release_newcomers,
)
from bot.features.roadmap.lifecycle import close as close_milestone
from bot.framework.records import copies
from bot.framework.records.models import Subject
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.refusal import Refusal

NEXT_ROUND_JOB = "finalise next round"
"""The job that lets a round of another meeting take effect, once the earlier round has."""
RESULT_JOB = "send absentee result"
"""The job that announces an absentee vote's result again after a recount or a cancellation."""


def count(context: Context, ballot: Ballot) -> Outcome:
    """Return a closed ballot's count. Any other is counted as it stands: never show that."""
    if ballot.verdict:
        return get_summary(context, ballot).outcome
    return rules.count_box(ballot, context.store.votes.load_box(ballot))


def get_summary(context: Context, ballot: Ballot) -> CountSummary:
    """Return a counted ballot's summary, which is counted anew if none is stored.

    A migration may clear the summaries, and a stop may come before all are stored again.
    """
    stored = context.store.ballots.find_summary(ballot.id)
    return stored or summarise_count(ballot, context.store.votes.load_box(ballot))


def list_counted(ballots: Sequence[Ballot]) -> list[Ballot]:
    """Return those that were counted and not cancelled, in the order of their counts."""
    counted = [ballot for ballot in filter_standing(ballots) if ballot.closed_at]
    return sorted(counted, key=lambda ballot: (ballot.closed_at, ballot.id))


def list_earlier_rounds(context: Context, ballot: Ballot) -> list[Ballot]:
    """Return a ballot's earlier rounds, from the first. They may be of other meetings."""
    if ballot.previous_id is None:
        return []
    previous = context.store.ballots.get(ballot.previous_id)
    return [*list_earlier_rounds(context, previous), previous]


def find_subject(context: Context, ballot: Ballot) -> BallotSubject | None:
    """Return the hooks of what the ballot decides outside the meeting, if there is such a thing."""
    if ballot.subject_kind is None:
        return None
    return context.app.features.select_extensions(BallotSubject).get(ballot.subject_kind)


def get_body_terms(context: Context, ballot: Ballot) -> VotingTerms:
    """Return the present rules of a saved ballot's body, with the quorum of its meeting."""
    return get_meeting_terms(context, context.store.meetings.get(ballot.meeting_id))


def must_be_edited(context: Context, ballot: Ballot) -> bool:
    """Return whether a prepared ballot is a ranking that its body's rules no longer allow."""
    if not ballot.is_prepared:
        return False
    return is_forbidden_ranking(ballot, get_body_terms(context, ballot))


def check_is_unfinished(ballot: Ballot) -> None:
    """Raise Refusal if the ballot is final or cancelled."""
    if ballot.final_at:
        raise Refusal("ballot-is-final")
    if ballot.cancel_reason:
        raise Refusal("ballot-is-cancelled", reason=ballot.cancel_reason)


def check_is_intact(context: Context, ballot: Ballot) -> None:
    """Raise Refusal if the ballot differs from the journal. It can then only be cancelled.

    The rehearsal of a review goes by the last check, as every screen does.
    """
    is_rehearsal = context.rehearsed is not None
    mismatches = ballot.mismatches if is_rehearsal else integrity.verify(context, ballot.id)
    if mismatches:
        raise Refusal("ballot-differs-from-journal", number=str(ballot.id))


def check_may_be_shown(ballot: Ballot) -> None:
    """Refuse to show a reader the votes of a ballot that failed its last check."""
    if ballot.mismatches:
        raise Refusal("ballot-altered")


def save_check(context: Context, ballot_id: int) -> None:
    """Compare a ballot with the journal, and store the finding for its screens."""
    store = context.store
    mismatches = integrity.find_mismatches(store, ballot_id)
    if store.ballots.save_mismatches(ballot_id, mismatches):
        with suppress(*integrity.GARBAGE_ERRORS):  # an unreadable ballot has no card to draw
            _refresh_cards(context, store.ballots.get(ballot_id))
    if store.ballots.is_check_outdated(ballot_id, mismatches):  # only its summary is missing now
        store.ballots.save_summary(ballot_id, get_summary(context, store.ballots.get(ballot_id)))


def check_takes_paper_count(ballot: Ballot) -> None:
    """Raise Refusal unless it is on paper, or is a show of hands without a pressed vote."""
    check_is_unfinished(ballot)
    if ballot.procedure is Procedure.SECRET:
        raise Refusal("ballot-secret-no-entry")
    if ballot.is_pressed:
        raise Refusal("ballot-has-pressed-votes")


def open_ballot(context: Context, ballot: Ballot) -> Ballot:
    """Fix a prepared ballot's roll and rules, and return it as opened.

    Raises:
        Refusal: If it was opened before, nobody could vote, or its body or subject forbids it.
    """
    check_is_unfinished(ballot)
    if ballot.opened_at:
        raise Refusal("ballot-is-opened")
    store = context.store
    meeting = context.store.meetings.get(ballot.meeting_id)
    meeting.check_is_not_cancelled()
    check_follows_count(context, ballot)
    roll = build_roll(context, meeting, ballot)
    if all(entry.is_left_out for entry in roll):
        raise Refusal("ballot-has-no-voters")
    subject = find_subject(context, ballot)
    if subject:
        subject.check_may_open(context, ballot)
        ballot = replace(ballot, subject_resolution=subject.word_resolution(context, ballot))
    if must_be_edited(context, ballot):
        raise Refusal("ballot-ranking-must-change")

    terms = apply_body_terms(ballot, get_body_terms(context, ballot))
    item = store.agenda.get(ballot.agenda_item_id)
    line_count = len(item.decided.splitlines())
    ballot = replace(ballot, terms=terms, opened_at=context.now, decided_line_count=line_count)
    store.ballots.update(ballot)
    store.votes.add_roll(ballot.id, roll)
    context.app.cache.clear()  # a preview may have opened it with another roll, and rolled back
    store.agenda.update(replace(item, is_reached=True))
    if not ballot.typed_moment:  # otherwise its roll was fixed when it was typed
        fix_roll(context, meeting.id)
    times.record_business(context, meeting.id)
    integrity.commit(context, "ballot opened", ballot, "definition")
    redraw_business(context, meeting.id)
    if subject:
        subject.on_opened(context, ballot)
    return ballot


def close_ballot(context: Context, ballot: Ballot) -> Ballot:
    """End the voting and count. A remote result may be final at once: see `is_final_at_once`.

    Raises:
        Refusal: If it is not open, or is on paper and has no totals yet.
    """
    check_is_unfinished(ballot)
    if not ballot.is_open:
        raise Refusal("ballot-is-not-open")
    if ballot.is_on_paper and not ballot.paper_count:
        raise Refusal("ballot-needs-totals")
    meeting = context.store.meetings.get(ballot.meeting_id)
    closed_at = context.now
    if meeting.is_remote:  # the closing job may run after the deadline
        closed_at = min(closed_at, meeting.ends_at)
    times.record_business(context, meeting.id)
    return _save_count(context, meeting, replace(ballot, closed_at=closed_at))


def recount(context: Context, ballot: Ballot) -> Ballot:
    """Count again after a correction, if the ballot is closed, and return it as saved.

    Call `check_is_intact` before the correction: the new commitment would cover up a mismatch.
    """
    if not ballot.closed_at:
        _refresh_cards(context, ballot)
        return ballot
    meeting = context.store.meetings.get(ballot.meeting_id)
    schedule_result(context, meeting)
    return _save_count(context, meeting, ballot)


def _save_count(context: Context, meeting: Meeting, ballot: Ballot) -> Ballot:
    box = context.store.votes.load_box(ballot)
    earlier = context.store.ballots.find_summary(ballot.id)
    summary = summarise_count(ballot, box)
    context.store.ballots.save_summary(ballot.id, summary)
    outcome = summary.outcome
    tallies = dict(outcome.tallies)
    if outcome.is_withheld or ballot.kind is BallotKind.RANKING:
        tallies = {}
    has_changed = context.store.ballots.save_count(ballot.id, outcome.verdict, tallies)
    if earlier and earlier.outcome.order != outcome.order:  # a ranking has no tallies to compare
        has_changed = True
    if ballot.verdict and (has_changed or meeting.is_remote):
        _remark_on_result(context, ballot, Text("card-result-corrected"))
    ballot = replace(ballot, verdict=outcome.verdict)
    context.store.ballots.update(ballot)
    integrity.commit(context, "ballot counted", ballot, "result")
    _refresh_cards(context, ballot)
    return finalise_if_decided(context, meeting, ballot, box)


def finalise_if_decided(
    context: Context, meeting: Meeting, ballot: Ballot, box: BallotBox
) -> Ballot:
    """Check a counted ballot, make a remote one final if its own votes decide it, and return it."""
    save_check(context, ballot.id)
    ballot = context.store.ballots.get(ballot.id)
    is_decided = meeting.is_remote and rules.is_final_at_once(ballot, box)
    if ballot.mismatches or not is_decided or awaits_earlier_round(context, ballot):
        return ballot
    return finalise(context, ballot)


def awaits_earlier_round(context: Context, ballot: Ballot) -> bool:
    """Return whether a round cannot be final yet (product rule 2)."""
    return any(earlier.holds_up_next_round for earlier in list_earlier_rounds(context, ballot))


def _refresh_cards(context: Context, ballot: Ballot) -> None:
    """Redraw what shows a ballot. While it is open, a vote redraws its own organisation's cards."""
    meeting = context.store.meetings.get(ballot.meeting_id)
    copies.schedule_posts(context, meeting)
    if ballot.is_open:
        return
    context.redraw_cards(ballot)
    redraw_business(context, meeting.id)
    if meeting.is_remote:
        context.redraw_cards(meeting)


def _remark_on_result(context: Context, ballot: Ballot, remark: Text) -> None:
    context.remark_on_cards(Subject("absentee_vote", ballot.meeting_id), remark)
    context.remark_on_cards(Subject("minutes", ballot.meeting_id), remark)


def schedule_result(context: Context, meeting: Meeting) -> None:
    if meeting.is_remote and meeting.closed_at:
        context.store.jobs.schedule(
            RESULT_JOB, str(meeting.id), context.now, is_automatic=context.is_automatic
        )


def finalise(context: Context, ballot: Ballot) -> Ballot:
    """Let a counted result take effect: register its decision and apply it to its subject.

    Only two things may call this: own votes that decide a remote ballot, and signed minutes.

    Raises:
        Refusal: If it does not await a signature, or differs from the journal.
    """
    check_is_unfinished(ballot)
    if not ballot.verdict:
        raise Refusal("ballot-is-not-counted")
    check_is_intact(context, ballot)
    store = context.store
    summary = get_summary(context, ballot)  # the check has compared it with the votes
    ballot = replace(ballot, final_at=context.now, file_sha256=summary.file_sha256)
    store.ballots.update(ballot)
    integrity.commit(context, "ballot final", ballot, "final")
    _refresh_cards(context, ballot)

    _register_decision(context, ballot, summary.outcome)
    subject = find_subject(context, ballot)
    if subject and not ballot.is_procedural:
        subject.on_final(context, ballot, summary.outcome)
    later = store.ballots.find_next_round(ballot.id)
    while later:
        if later.awaits_signature and later.meeting_id != ballot.meeting_id:
            store.jobs.schedule(NEXT_ROUND_JOB, str(later.meeting_id), context.now)
        later = store.ballots.find_next_round(later.id)
    return ballot


def _register_decision(context: Context, ballot: Ballot, outcome: Outcome) -> None:
    """Enter a final result in the register, if it is a decision, and close its milestone."""
    winners = integrity.list_registered_titles(ballot, outcome)
    if winners is None:
        return
    store = context.store
    decision_id = store.decisions.add(ballot.id, decision_date(context, ballot), winners)
    integrity.commit_decision(context, ballot)
    if ballot.milestone_id is not None:
        milestone = store.action_items.find(ballot.milestone_id)
        if milestone:
            close_milestone(context, milestone, decision_id, day=decision_date(context, ballot))


def decision_date(context: Context, ballot: Ballot) -> date:
    """Return the local day on which a remote ballot closed, or on which its meeting began."""
    meeting = context.store.meetings.get(ballot.meeting_id)
    if meeting.is_remote and ballot.closed_at:
        decided_at = ballot.closed_at
    else:
        decided_at = meeting.held_at
    return decided_at.astimezone(context.app.zone).date()


def cancel_ballot(context: Context, ballot: Ballot, reason: str) -> Ballot:
    """Cancel a ballot that is not final. An open one is never counted; a counted one stays so."""
    cancel_ballots(context, [ballot], reason)
    return context.store.ballots.get(ballot.id)


def cancel_ballots(context: Context, ballots: Sequence[Ballot], reason: str) -> None:
    """Cancel ballots of one meeting, and bring the meeting up to date once."""
    if not ballots:
        return
    for ballot in ballots:
        check_is_unfinished(ballot)
        context.store.ballots.update(replace(ballot, cancel_reason=reason))
        context.audit("voting cancelled", ballot=ballot.id)
        context.remark_on_cards(ballot, Text("card-code-cancelled"))
        context.redraw_cards(ballot)
    meeting_id = ballots[0].meeting_id
    release_newcomers(context, meeting_id)
    if any(ballot.verdict for ballot in ballots):
        _remark_on_result(context, ballots[0], Text("card-result-cancelled"))
    _refresh_cards(context, context.store.ballots.get(ballots[0].id))
    schedule_result(context, context.store.meetings.get(meeting_id))


def is_relied_on(context: Context, ballot: Ballot) -> bool:
    """Return whether it was voted on, counted, referred or objected to, and cannot be deleted."""
    if ballot.is_pressed or ballot.verdict or context.store.votes.count_roll(ballot.id).voted:
        return True
    if context.store.ballots.is_referred_to(ballot.id):
        return True
    dissents = context.store.dissents.list_for_meeting(ballot.meeting_id)
    return any(dissent.ballot_id == ballot.id for dissent in dissents)


def may_reword(ballot: Ballot) -> bool:
    """Return whether its words can still change: it is unfinished and has no pressed vote."""
    return not (ballot.is_pressed or ballot.is_final_or_cancelled)


def may_change_procedural(ballot: Ballot) -> bool:
    """Return whether an opened ballot can still become a point of procedure, or cease to be one.

    That says what a vote will do, so it is fixed like the words. An election's is fixed at once.
    """
    return may_reword(ballot) and ballot.subject_kind is None


def may_take_wording(ballot: Ballot, edited: Ballot) -> bool:
    """Return whether its words may become those of `edited`.

    In a ballot with a subject, the words that say what will happen to the subject are fixed.
    Otherwise the minutes could say one thing and the signature do another. Those words are the
    options or, if there are none, the question.
    """
    if not may_reword(ballot):
        return False
    if ballot.subject_kind is None:
        return len(edited.keys) == len(ballot.keys)
    has_same_effect = edited.options == ballot.options and edited.resolution == ballot.resolution
    return bool(ballot.options) and has_same_effect


def _extend_correction(ballot: Ballot, correction: str | None) -> str | None:
    """Return the correction to store, given the one that the editor has typed.

    People may have voted because of the earlier correction. So once a vote is pressed, it stays,
    and the new one is appended: "earlier → new".

    Raises:
        Refusal: If such a correction would be removed.
    """
    earlier = ballot.correction
    if not (earlier and ballot.is_pressed):
        return correction
    if correction is None:
        raise Refusal("ballot-words-are-fixed")
    if earlier in correction:
        return correction
    return f"{earlier} → {correction}"


def save_wording(context: Context, edited: Ballot) -> Ballot:
    """Save an opened ballot's words, correction, milestone and `is_procedural`.

    Raises:
        Refusal: If the words changed although somebody has pressed a vote on them, or anything but
            the correction changed in a final ballot.
    """
    old = context.store.ballots.get(edited.id)
    if old.verdict and edited.correction != old.correction:
        _remark_on_result(context, old, Text("card-wording-corrected"))
    old = replace(old, correction=_extend_correction(old, edited.correction))
    context.store.ballots.save_correction(old.id, old.correction)
    redraw_business(context, old.meeting_id)  # a correction outdates unsigned minutes
    if edited.milestone_id != old.milestone_id:
        old = replace(old, milestone_id=edited.milestone_id)
        context.store.ballots.update(old)
    new = replace(
        old,
        question=edited.question,
        options=edited.options,
        resolution=edited.resolution,
        is_procedural=edited.is_procedural,
    )
    if new == old:
        return old
    check_is_unfinished(old)
    is_reworded = replace(new, is_procedural=old.is_procedural) != old
    if is_reworded and not may_take_wording(old, new):
        raise Refusal("ballot-words-are-fixed")
    if new.is_procedural != old.is_procedural and not may_change_procedural(old):
        raise Refusal("ballot-words-are-fixed")
    check_is_intact(context, old)
    new = replace(new, wording_version=old.wording_version + 1)
    context.store.ballots.update(new)
    integrity.commit(context, "ballot reworded", new, "definition")
    return recount(context, new)


def may_add_next_round(context: Context, ballot: Ballot, outcome: Outcome) -> bool:
    """Return whether its count left the question open, and no round follows it yet."""
    if not rules.may_have_next_round(ballot, outcome):
        return False
    return context.store.ballots.find_next_round(ballot.id) is None


def prepare_next_round(context: Context, ballot: Ballot) -> Ballot:
    """Return the unsaved round after a counted ballot; raise Refusal if it needs or has none."""
    outcome = count(context, ballot)
    if not may_add_next_round(context, ballot, outcome):
        raise Refusal("ballot-has-no-next-round")
    return fit_to_body(rules.next_round(ballot, outcome), get_body_terms(context, ballot))


def check_follows_count(context: Context, ballot: Ballot) -> None:
    """Refuse a round that was drafted before a recount gave other finalists or seats, or none."""
    if ballot.previous_id is None:
        return
    _check_may_hold_round(context, ballot.meeting_id)
    previous = context.store.ballots.get(ballot.previous_id)
    outcome = count(context, previous)
    if rules.may_have_next_round(previous, outcome):
        due = fit_to_body(rules.next_round(previous, outcome), get_body_terms(context, previous))
        if (due.option_titles, due.seats) == (ballot.option_titles, ballot.seats):
            return
    raise Refusal("ballot-round-is-outdated")


def _check_may_hold_round(context: Context, meeting_id: int) -> None:
    if context.store.minutes.find_last_signed(meeting_id):
        raise Refusal("ballot-round-is-too-late")


def add_next_round(context: Context, ballot: Ballot) -> Ballot:
    """Prepare the next round under the same agenda item."""
    _check_may_hold_round(context, ballot.meeting_id)
    following = replace(
        prepare_next_round(context, ballot),
        meeting_id=ballot.meeting_id,
        agenda_item_id=ballot.agenda_item_id,
    )
    redraw_business(context, ballot.meeting_id)
    return context.store.ballots.add(following)
