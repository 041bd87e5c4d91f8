"""Saving, filling and removing a body. Every change is in the activity log."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.models import Ballot, Body, Outcome, Verdict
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
    """Return who hears of a change of rules. Those who have had no message yet do not."""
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
        _log(context, Act.RULES_CHANGED if new.is_assembly else Act.BODY_RULES_CHANGED, new)
    if set(new.member_ids) != set(old.member_ids):
        _change_members(context, replace(old, name=new.name), new.member_ids, Act.BODY_JOINED)
        new = replace(new, election_id=None)
    context.store.bodies.update(new)


def delete(context: Context, body: Body) -> None:
    """Its members are told without its name, which may have been the mistake."""
    context.store.bodies.delete(body.id)
    _log(context, Act.BODY_DELETED, body)
    _tell(
        context,
        body.member_ids,
        lambda name: screen(Text.of("body-deleted-notice", organisation=name)),
    )


def dissolve(context: Context, body: Body, reason: str) -> None:
    """It keeps its list, so that what it has already begun can be finished."""
    context.store.bodies.update(replace(body, cancel_reason=reason))
    _log(context, Act.BODY_DISSOLVED, body)
    notice = screen(Text.of("body-dissolved-notice", name=body.name, reason=reason))
    _tell(context, body.member_ids, lambda _name: notice, about=body)


def _change_members(context: Context, body: Body, ids: Collection[int], joining: Act) -> None:
    """Replace the list of `body`, which still has the old one."""
    context.store.bodies.replace_members(body.id, ids)
    joined, left = set(ids) - set(body.member_ids), set(body.member_ids) - set(ids)
    show = Button(Text("record-open"), callbacks.ShowBody(body.id))
    is_elected = joining is Act.BODY_ELECTED

    def announce(organisation_ids: set[int], act: Act, key: str) -> None:
        def notice(name: str) -> Screen:
            return screen(Text.of(key, organisation=name, name=body.name), buttons=[show])

        if organisation_ids:
            _log(context, act, body, organisation_ids)
            _tell(context, organisation_ids, notice, about=body, is_elected=is_elected)

    announce(left, Act.BODY_LEFT, "body-left")
    announce(joined, joining, "body-joined")


def _log(context: Context, act: Act, body: Body, organisation_ids: Collection[int] = ()) -> None:
    activity.record_for_body(context, act, body.id, body.name, organisation_ids)


def _tell(
    context: Context,
    organisation_ids: Collection[int],
    notice_for: Callable[[str], Screen],
    *,
    about: Body | None = None,
    is_elected: bool = False,
) -> None:
    """Send each organisation the notice that is built from its name.

    An editor gets no echo. An election is not the act of whoever signs its minutes, who is told.
    """
    store, key = context.store, context.app.new_ref()
    listings = store.listings.list_by_organisation()
    editor_ids = set() if is_elected else {context.actor_id}
    recipient_ids = store.listings.list_contacted_ids(organisation_ids) - editor_ids
    send_at = context.app.calendar.next_sending_time(context.now)
    context.notify_each(
        Notification(
            listing,
            notice_for(organisation.name),
            BODY_CHANGED,
            f"{key}:{organisation.id}",
            not_before=send_at,
            about=about or Subject.of(organisation),
        )
        for organisation in store.organisations.get_many(organisation_ids).values()
        for listing in listings.get(organisation.id, ())
        if listing.person_id in recipient_ids
    )


# Elections


def check_may_elect(context: Context, ballot: Ballot) -> None:
    body = context.store.bodies.get(ballot.subject_id or 0)
    if body.is_assembly:
        raise Refusal("body-assembly-not-elected")
    if body.cancel_reason:
        raise Refusal("body-is-dissolved", name=body.name)


def fill_from_election(context: Context, ballot: Ballot, outcome: Outcome) -> None:
    """Make the winners of all final rounds of this election the body's list.

    Nothing changes if this round elected nobody, or a later election has already filled the body.
    """
    store = context.store
    body = store.bodies.get(ballot.subject_id or 0)
    if body.cancel_reason or not _list_winner_ids(ballot, outcome):
        return
    ballots = {each.id: each for each in store.ballots.list_for_subject("body", body.id)}

    def first_round(each: Ballot) -> Ballot:
        return first_round(ballots[each.previous_id]) if each.previous_id in ballots else each

    first = first_round(ballot)
    if body.election_id and _was_counted_later(first_round(ballots[body.election_id]), first):
        return
    rounds = [
        each for each in ballots.values() if each.final_at and first_round(each).id == first.id
    ]
    winner_ids = [id_ for each in rounds for id_ in _list_winner_ids(each, count(context, each))]
    _change_members(context, body, set(_follow_merges(context, winner_ids)), Act.BODY_ELECTED)
    store.bodies.update(replace(body, election_id=rounds[-1].id))


def _was_counted_later(ballot: Ballot, other: Ballot) -> bool:
    return bool(ballot.closed_at and other.closed_at and ballot.closed_at > other.closed_at)


def _list_winner_ids(ballot: Ballot, outcome: Outcome) -> list[int]:
    if ballot.is_for_or_against:
        is_elected = outcome.verdict is Verdict.ADOPTED
        return [int(option.key) for option in ballot.options if is_elected]
    return [int(key) for key in outcome.winners]


def _follow_merges(context: Context, organisation_ids: Collection[int]) -> Iterator[int]:
    """Yield the participants that these organisations now are."""
    organisations = context.store.organisations.get_many(organisation_ids).values()
    yield from (each.id for each in organisations if each.is_participant)
    if survivor_ids := [each.merged_into_id for each in organisations if each.merged_into_id]:
        yield from _follow_merges(context, survivor_ids)
