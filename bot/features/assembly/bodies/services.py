"""Saving, filling and removing a body. Every change is in the activity log."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.models import Ballot, BallotSubjectKind, Body, Outcome, Verdict
from bot.features.assembly.operations.ballots import count
from bot.features.people import activity
from bot.features.people.models import Act
from bot.framework.messages import MessageKind
from bot.framework.records.models import Audience, Subject
from bot.framework.request import Context, Notification
from bot.framework.screen import Button, Screen, Text, screen
from bot.lib.refusal import Refusal

BODY_CHANGED = MessageKind("body changed", is_bulk=True)


def audience(context: Context, body: Body) -> Audience:
    """Return who is told when the body's rules change.

    These are the people of its members, except those who have never had a message from us.
    """
    ids = [member.organisation_id for member in context.store.bodies.list_members(body.id)]
    return Audience(person_ids=context.store.listings.list_contacted_ids(ids))


def add(context: Context, body: Body) -> int:
    body = replace(body, id=context.store.bodies.add(body.name or ""))
    context.store.bodies.update(body)
    _log(context, Act.BODY_ADDED, body)
    _change_members(context, replace(body, member_ids=()), body.member_ids, Act.BODY_JOINED)
    return body.id


def save(context: Context, old: Body, new: Body) -> None:
    """Store an edit. A list that staff have changed no longer counts as elected."""
    if new.name != old.name:
        _log(context, Act.BODY_RENAMED, new)
    if replace(new, name=old.name, member_ids=old.member_ids) != old:
        act = Act.RULES_CHANGED if new.is_assembly else Act.BODY_RULES_CHANGED
        _log(context, act, new)
    if set(new.member_ids) != set(old.member_ids):
        _change_members(context, replace(old, name=new.name), new.member_ids, Act.BODY_JOINED)
        new = replace(new, election_id=None)
    context.store.bodies.update(new)


def delete(context: Context, body: Body) -> None:
    """Delete a body, and tell its members.

    The notice leaves out the body's name, which may have been the mistake.
    """
    context.store.bodies.delete(body.id)
    _log(context, Act.BODY_DELETED, body)
    _notify_members(
        context,
        body.member_ids,
        lambda name: screen(Text.of("body-deleted-notice", organisation=name)),
    )


def dissolve(context: Context, body: Body, reason: str) -> None:
    """Dissolve a body, and tell its members.

    It keeps its list, so that the meetings and ballots that it has begun can be finished.
    """
    context.store.bodies.update(replace(body, cancel_reason=reason))
    _log(context, Act.BODY_DISSOLVED, body)
    notice = screen(Text.of("body-dissolved-notice", name=body.name, reason=reason))
    _notify_members(context, body.member_ids, lambda _name: notice, about=body)


def _change_members(context: Context, body: Body, ids: Collection[int], joining: Act) -> None:
    """Replace a body's list, log the change, and tell those who joined or left.

    Args:
        body: The body with its old list.
        ids: The organisations on the new list.
        joining: How the activity log says that they came: added by staff, or elected.
    """
    context.store.bodies.replace_members(body.id, ids)
    joined_ids = set(ids) - set(body.member_ids)
    left_ids = set(body.member_ids) - set(ids)
    show = Button(Text("record-open"), callbacks.ShowBody(body.id))
    is_elected = joining is Act.BODY_ELECTED

    def announce(organisation_ids: set[int], act: Act, key: str) -> None:
        def notice(name: str) -> Screen:
            return screen(Text.of(key, organisation=name, name=body.name), buttons=[show])

        if organisation_ids:
            _log(context, act, body, organisation_ids)
            _notify_members(context, organisation_ids, notice, about=body, is_elected=is_elected)

    announce(left_ids, Act.BODY_LEFT, "body-left")
    announce(joined_ids, joining, "body-joined")


def _log(context: Context, act: Act, body: Body, organisation_ids: Collection[int] = ()) -> None:
    activity.record_for_body(context, act, body.id, body.name, organisation_ids)


def _notify_members(
    context: Context,
    organisation_ids: Collection[int],
    notice_for: Callable[[str], Screen],
    *,
    about: Body | None = None,
    is_elected: bool = False,
) -> None:
    """Send each organisation the notice that is built from its name.

    Whoever made the change is not told of it. After an election nobody is left out, because the
    person who signed its minutes did not make the change.
    """
    store = context.store
    key = context.app.new_ref()
    listings = store.listings.list_by_organisation()
    recipient_ids = store.listings.list_contacted_ids(organisation_ids)
    if not is_elected:
        recipient_ids -= {context.actor_id}
    send_at = context.app.calendar.next_sending_time(context.now)
    notifications = []
    for organisation in store.organisations.get_many(organisation_ids).values():
        for listing in listings.get(organisation.id, ()):
            if listing.person_id not in recipient_ids:
                continue
            notification = Notification(
                listing,
                notice_for(organisation.name),
                BODY_CHANGED,
                f"{key}:{organisation.id}",
                not_before=send_at,
                about=about or Subject.of(organisation),
            )
            notifications.append(notification)
    context.notify_each(notifications)


# Elections


def elected_body_id(ballot: Ballot) -> int:
    """Return the id of the body that an election fills."""
    if ballot.subject_id is None:
        raise LookupError(f"ballot {ballot.id} has no subject")
    return ballot.subject_id


def check_may_elect(context: Context, ballot: Ballot) -> None:
    """Raise Refusal if the election is for the general assembly or for a dissolved body."""
    body = context.store.bodies.get(elected_body_id(ballot))
    if body.is_assembly:
        raise Refusal("body-assembly-not-elected")
    if body.cancel_reason:
        raise Refusal("body-is-dissolved", name=body.name)


def fill_from_election(context: Context, ballot: Ballot, outcome: Outcome) -> None:
    """Make the winners of all final rounds of this election the body's list.

    Nothing changes if this round elected nobody, or a later election has already filled the body.
    """
    store = context.store
    body = store.bodies.get(elected_body_id(ballot))
    if body.cancel_reason or not _list_winner_ids(ballot, outcome):
        return
    all_rounds = store.ballots.list_for_subject(BallotSubjectKind.BODY, body.id)
    rounds_by_id = {round_.id: round_ for round_ in all_rounds}
    first_round = _find_first_round(ballot, rounds_by_id)
    if body.election_id is not None:
        sitting_election = _find_first_round(rounds_by_id[body.election_id], rounds_by_id)
        if _was_counted_later(sitting_election, first_round):
            return

    final_rounds = []
    winner_ids = []
    for round_ in all_rounds:
        if round_.final_at and _find_first_round(round_, rounds_by_id).id == first_round.id:
            final_rounds.append(round_)
            winner_ids += _list_winner_ids(round_, count(context, round_))
    _change_members(context, body, set(_follow_merges(context, winner_ids)), Act.BODY_ELECTED)
    store.bodies.update(replace(body, election_id=final_rounds[-1].id))


def _find_first_round(ballot: Ballot, rounds_by_id: Mapping[int, Ballot]) -> Ballot:
    while ballot.previous_id is not None and ballot.previous_id in rounds_by_id:
        ballot = rounds_by_id[ballot.previous_id]
    return ballot


def _was_counted_later(ballot: Ballot, other: Ballot) -> bool:
    return bool(ballot.closed_at and other.closed_at and ballot.closed_at > other.closed_at)


def _list_winner_ids(ballot: Ballot, outcome: Outcome) -> list[int]:
    if not ballot.is_for_or_against:
        return [int(key) for key in outcome.winners]
    if outcome.verdict is Verdict.ADOPTED:  # a single candidate
        return [int(option.key) for option in ballot.options]
    return []


def _follow_merges(context: Context, organisation_ids: Collection[int]) -> Iterator[int]:
    """Yield the ids of the participants that these organisations are now, after any merges."""
    survivor_ids = []
    for organisation in context.store.organisations.get_many(organisation_ids).values():
        if organisation.is_participant:
            yield organisation.id
        if organisation.merged_into_id is not None:
            survivor_ids.append(organisation.merged_into_id)
    if survivor_ids:
        yield from _follow_merges(context, survivor_ids)
