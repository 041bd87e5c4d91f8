"""Recording what staff enter for organisations, and holding the results that depend on it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta

from bot.ballots import callbacks
from bot.ballots.cluster_rules.services import close_early_if_complete
from bot.ballots.overview.rules import Ballot, is_open_at
from bot.ballots.quorum_and_counting.rules import effective_votes
from bot.ballots.results.views import result_screen
from bot.ballots.staff_entries import rules, views
from bot.ballots.staff_entries.rules import (
    Assessment,
    EntryKind,
    EntryState,
    ReviewState,
    StaffEntry,
)
from bot.ballots.verification.comparison import compute_commitments
from bot.ballots.voting.views import ballot_text, choice_text
from bot.people.models import Listing
from bot.people.non_responders.services import reachable_ids
from bot.ui.request import Context, Recipient, Request
from bot.ui.screen import Button, Heading, Screen, Text, screen

REVIEW_JOB = "provisional result"
NOTICE_DELAY = timedelta(minutes=15)
"""Members are sent a provisional result only if it is still provisional after this time."""


def record_entry(
    request: Request,
    organisation_id: int,
    kind: EntryKind,
    *,
    meeting_id: int | None,
    vote_id: int | None = None,
) -> None:
    """Save that the user entered something for an organisation, and tell it at once."""
    people = request.store.listings.list_for(organisation_id)
    others = [person for person in people if person.person_id != request.actor.id]
    notified_ids = reachable_ids(request, others)
    entry = request.store.staff_entries.add(
        organisation_id,
        kind,
        meeting_id=meeting_id,
        vote_id=vote_id,
        author_id=request.actor.id,
        was_notified=bool(notified_ids),
        now=request.now,
    )
    stored = request.store.staff_entries.get_stored(entry.id)
    request.audit("entry made", **stored.journal_details, commitment=stored.commitment)
    notify_of_entry(request, entry, others, key=str(entry.id))


def notify_of_entry(
    context: Context, entry: StaffEntry, people: Sequence[Listing], *, key: str
) -> None:
    for person in people:
        notice = build_entry_notice(context, entry, person.person_id)
        context.notify(person, notice, kind="staff entry", key=key, mentions_id=entry.author_id)


def build_entry_notice(context: Context, entry: StaffEntry, person_id: int) -> Screen:
    """Tell a person of an entry, and of the earlier unanswered ones that one press confirms."""
    covered = list_covered_entries(context, entry, person_id)
    earlier = tuple(describe_entry(context, each) for each in covered)
    label_key = "entry-confirm-all" if earlier else "entry-confirm"
    confirm = views.confirm_entries_button(entry, label_key)
    may_confirm = can_confirm(context, entry, person_id)
    meeting = context.store.meetings.get(entry.meeting_id) if entry.meeting_id else None
    is_late = meeting and meeting.plan.is_past(entry.at)  # see `reopen_late_entries`
    return screen(
        Heading(Text.of("entry-notice", organisation=entry.organisation)),
        describe_entry(context, entry),
        Text.of("entry-earlier", lines=earlier) if earlier else None,
        Text("entry-why-confirm") if may_confirm and not is_late else None,
        buttons=[
            confirm.as_primary() if may_confirm else None,
            Button(Text("entry-dispute"), callbacks.DisputeEntry(entry.id)),
        ],
    )


def list_covered_entries(context: Context, entry: StaffEntry, person_id: int) -> list[StaffEntry]:
    """Return the earlier entries that this person confirms together with `entry`."""
    unanswered = context.store.staff_entries.list_open(entry.organisation_id)
    return rules.covered_entries(entry, (e for e in unanswered if e.author_id != person_id))


def can_confirm(context: Context, entry: StaffEntry, person_id: int) -> bool:
    """Return whether the person's vote would be the organisation's own, and is not the author."""
    return person_id != entry.author_id and any(
        person.person_id == person_id
        and not person.is_contact
        and not (person.power and person.power.is_expired(context.today))
        for person in context.store.listings.list_for(entry.organisation_id)
    )


def describe_entry(context: Context, entry: StaffEntry) -> Text:
    if entry.ballot_id:
        ballot = context.store.ballots.get(entry.ballot_id)
        choice = choice_text(ballot, entry.choice or "")
        return ballot_text(
            "entry-vote", ballot, choice=choice, ground=entry.source, name=entry.author
        )
    meeting = context.store.meetings.get(entry.meeting_id or 0)
    return Text.of(f"entry-{entry.kind}", title=meeting.title, name=entry.author)


def answer_entries(
    request: Request, entries: Sequence[StaffEntry], state: EntryState, person_id: int
) -> None:
    """Save and journal a person's answer, and have the provisional results looked at again."""
    store = request.store
    for entry in entries:
        store.staff_entries.answer(entry.id, state, person_id)
        store.journal.append(
            f"entry {state}",
            actor_ref=store.people.get(person_id).ref,
            details=store.staff_entries.get_stored(entry.id).journal_details,
            now=request.now,
        )
        ballot = request.store.ballots.find(entry.ballot_id or 0)
        if ballot and is_open_at(ballot, request.now):
            close_early_if_complete(request, ballot)
    for ballot_id in request.store.reviews.list_provisional_ids() if entries else ():
        request.store.jobs.schedule(REVIEW_JOB, str(ballot_id), request.now)


def confirm_presence(request: Request, meeting_id: int, organisation_id: int) -> None:
    """Confirm the check-in of an organisation that has voted or checked in by itself."""
    check_ins = [
        entry
        for entry in request.store.staff_entries.list_open(organisation_id)
        if (entry.meeting_id, entry.kind) == (meeting_id, EntryKind.CHECK_IN)
    ]
    answer_entries(request, check_ins, EntryState.CONFIRMED, request.actor.id)


def assess(context: Context, ballot: Ballot) -> Assessment:
    """Recount a closed ballot and find what in it is unconfirmed."""
    store = context.store
    outcome = store.ballots.get_outcome(ballot)
    teller_id = store.reviews.find_teller_id(ballot.id)
    if not (entries := store.staff_entries.list_for_ballot(ballot)):
        return Assessment(ballot, outcome, {}, teller_id=teller_id)
    if ballot.meeting_id:
        entries = rules.reopen_late_entries(entries, store.meetings.get(ballot.meeting_id).plan)
    votes = effective_votes(ballot, store.ballots.list_votes(ballot.id))
    present = store.attendance.list_present_ids(ballot.meeting_id, ballot.closed_at)
    roll = store.ballots.get_roll(ballot).organisation_ids
    if teller_id:
        denied = [e for e in entries if e.is_disputed and e.kind is EntryKind.CHECK_IN]
        doubts = rules.list_doubts(roll, {}, present, denied)
        return Assessment(ballot, outcome, {}, doubts, teller_id, len(roll & frozenset(present)))
    choices = Counter(vote.choice for vote in votes.values())
    if ballot.is_secret:
        choices = Counter(store.secret_votes.get_choices(ballot.id).values())
    return Assessment(ballot, outcome, choices, rules.list_doubts(roll, votes, present, entries))


def list_provisional(context: Context, meeting_id: int) -> list[Ballot]:
    """Return a meeting's provisional results in order of closing."""
    ballots = map(context.store.ballots.get, context.store.reviews.list_provisional_ids())
    return [ballot for ballot in ballots if ballot.meeting_id == meeting_id]


def explain_minutes_delay(context: Context, meeting_id: int) -> Text | None:
    """Say why and until when provisional results keep minutes from approval; None if none do."""
    reviews = [
        context.store.reviews.get(ballot) for ballot in list_provisional(context, meeting_id)
    ]
    deadlines = [review.due_at for review in reviews if review.due_at]
    if len(deadlines) < len(reviews):
        return Text("provisional-blocks-minutes")
    return Text.of("provisional-blocks-minutes-until", at=max(deadlines)) if deadlines else None


def explain_provisional(context: Context, ballot: Ballot) -> Text:
    """Tell those who run a meeting why a result is provisional and what will end that."""
    ids = sorted(list_reviewer_ids(context, assess(context, ballot)))
    names = [context.store.people.get(id_).name for id_ in ids]
    return views.running_meeting_line(ballot, context.store.reviews.get(ballot), names)


def list_related(context: Context, ballot: Ballot) -> list[Ballot]:
    """Return the provisional results that are confirmed together with this ballot's."""
    if ballot.meeting_id:
        return list_provisional(context, ballot.meeting_id)
    return [ballot] if ballot.is_provisional else []


def list_officers(context: Context, ballot: Ballot) -> list[Recipient]:
    """Return the organisers, and the chair and tellers of the ballot's meeting."""
    holders = context.store.meeting_roles.list_for_meeting(ballot.meeting_id or 0)
    officers = [holder for holder in holders if holder.role in {"chair", "teller"}]
    return [*context.store.organisers.list_all(), *officers]


def list_reviewer_ids(context: Context, result: Assessment) -> set[int]:
    """Return the officers on whose own entries the result does not depend.

    Nobody rules on the dispute of an organisation that they represent.
    """
    ids = {person.person_id for person in list_officers(context, result.ballot)}
    if disputes := [doubt for doubt in result.doubts if doubt.is_disputed]:
        people = context.store.listings.list_by_organisation()
        for doubt in disputes:
            ids -= {each.person_id for each in people.get(doubt.entries[0].organisation_id, ())}
    return {id_ for id_ in ids if not result.rests_on({id_})}


def can_order_repeat(context: Context, result: Assessment, person_id: int) -> bool:
    """A reviewer may reject disputed entries or paper totals; with none, an organiser must."""
    if reviewer_ids := list_reviewer_ids(context, result):
        return person_id in reviewer_ids and (result.needs_ruling or bool(result.teller_id))
    organisers = context.store.organisers.list_all()
    return result.needs_ruling and any(person.person_id == person_id for person in organisers)


def build_review_request(
    context: Context, ballots: Iterable[Ballot], person_id: int
) -> Screen | None:
    """Offer the person those of these provisional results that they can settle; None if none."""
    summaries: list[Text] = []
    buttons: list[Button] = []
    confirmable = []
    for ballot in ballots:
        result = assess(context, ballot)
        is_reviewer = person_id in list_reviewer_ids(context, result)
        can_repeat = can_order_repeat(context, result, person_id)
        if is_reviewer or can_repeat:
            summaries.append(views.result_summary(result, context.store.reviews.get(ballot)))
        if is_reviewer and result.needs_ruling:
            label = ballot_text("provisional-uphold", ballot)
            buttons.append(Button(label, callbacks.UpholdEntries(ballot.id)))
        elif is_reviewer:
            confirmable.append(ballot)
        if can_repeat:
            label = ballot_text("provisional-repeat", ballot)
            buttons.append(Button(label, callbacks.OrderRepeat(ballot.id)))
    if confirmable:
        label = Text.of("provisional-confirm", count=len(confirmable))
        confirm = Button(label, callbacks.ConfirmResults(confirmable[-1].id))
        buttons.insert(0, confirm.as_primary())
    heading = Heading(Text("provisional-request"))
    return screen(heading, *summaries, buttons=buttons) if buttons else None


def with_review_request(request: Request, view: Screen, ballots: Iterable[Ballot]) -> Screen:
    """Add to a screen the provisional results that the user can settle, with their buttons."""
    offer = build_review_request(request, ballots, request.actor.id)
    if offer is None:
        return view
    return view.append(*offer.blocks).prepend_buttons(*map(Button.as_option, offer.buttons))


def with_result_review(request: Request, ballot: Ballot, view: Screen) -> Screen:
    """Add to a result how it was checked and, for those who can settle it, their buttons."""
    view = views.with_review(view, ballot, request.store.reviews.get(ballot))
    offer = ballot.is_provisional and build_review_request(request, [ballot], request.actor.id)
    if not offer:
        return view
    if len(list_related(request, ballot)) > 1:  # one press confirms them all, so show them all
        return with_review_request(request, view, list_related(request, ballot))
    return view.prepend_buttons(*offer.buttons)


def hold_if_provisional(context: Context, ballot_id: int) -> bool:
    """Announce a counted result as provisional if it rests on unconfirmed entries."""
    ballot = context.store.ballots.get(ballot_id)
    result = assess(context, ballot)
    if not result.needs_confirmation:
        return False
    entry_hash = save_pending(context, result, None)
    asked_ids = request_review(context, result, key=entry_hash)
    notice = result_screen(ballot, result.outcome, None, None, context.app.calendar)
    notice = views.with_review(notice, ballot, context.store.reviews.get(ballot))
    organisers, members = context.store.organisers, context.store.ballots.list_result_recipients()
    informed_ids, key = {*asked_ids, context.actor_id}, str(ballot.id)
    for people, at in ((organisers.list_all(), None), (members, context.now + NOTICE_DELAY)):
        others = [person for person in people if person.person_id not in informed_ids]
        context.notify_all(others, notice, kind="provisional result", key=key, not_before=at)
    return True


def save_pending(context: Context, result: Assessment, due_at: datetime | None) -> str:
    """Save that a result waits, until `due_at` or for one working day, and schedule the job.

    There is no deadline during a dispute, or while somebody can confirm paper totals. Returns the
    hash of the journal entry.
    """
    calendar = context.app.calendar
    day = calendar.add_working_days(calendar.working_day_on_or_after(context.today), 1)
    next_at = due_at or datetime.combine(day, context.local_now.timetz())
    needs_person = result.needs_ruling or (result.teller_id and list_reviewer_ids(context, result))
    context.store.reviews.save(
        result.ballot.id,
        ReviewState.BLOCKED if result.needs_ruling else ReviewState.WAITING,
        author_ids=result.author_ids,
        due_at=None if needs_person else next_at,
    )
    context.store.jobs.schedule(REVIEW_JOB, str(result.ballot.id), next_at)
    action = "result disputed" if result.needs_ruling else "result provisional"
    review = compute_commitments(context.store, result.ballot.id, "review")
    return context.audit(action, ballot=result.ballot.id, **review)


def request_review(context: Context, result: Assessment, *, key: str) -> set[int]:
    """Notify those who can settle a provisional result, and return their ids."""
    ballot, asked_ids = result.ballot, set()
    for person in list_officers(context, ballot):
        person_id = person.person_id
        if person_id == context.actor_id or not build_review_request(context, [ballot], person_id):
            continue
        if notice := build_review_request(context, list_related(context, ballot), person_id):
            context.notify(person, notice, kind="result review", key=f"{ballot.id}:{key}")
            asked_ids.add(person_id)
    return asked_ids
