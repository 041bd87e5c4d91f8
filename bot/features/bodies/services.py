"""Saving and removing a body, and changing its list. Every change is in the activity log."""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import replace

from bot.features.assembly.ballot_words import in_both_languages
from bot.features.assembly.models import Body
from bot.features.bodies.callbacks import ShowBody
from bot.features.people import activity
from bot.features.people.members import members_have_changed
from bot.features.people.models import Act
from bot.framework.messages import MessageKind
from bot.framework.records.models import Audience, Subject
from bot.framework.request import Context, Notification
from bot.framework.screen import (
    Button,
    Facts,
    Heading,
    Marker,
    Screen,
    Text,
    by_channel,
    screen,
)
from bot.lib.parsing.text_folding import fold_spelling, fold_words
from bot.lib.refusal import Refusal

BODY_CHANGED = MessageKind("body changed", is_bulk=True)


def audience(context: Context, body: Body) -> Audience:
    """Return who is told when the body's rules change.

    These are the people of its members, except those who have never had a message from us.
    """
    ids = context.store.bodies.list_member_ids(body.id)
    return Audience(person_ids=context.store.listings.list_contacted_ids(ids))


def check_name_is_free(context: Context, body: Body) -> None:
    """Refuse a name under which a body's decisions would pass for those of another."""
    assembly = in_both_languages("body-assembly")
    in_minutes = in_both_languages("minutes-doc-assembly")
    taken = [assembly.ru, assembly.en, in_minutes.ru, in_minutes.en]
    for other in context.store.bodies.list_all():
        if other.name and other.id != body.id and not other.cancel_reason:
            taken.append(other.name)
    if _fold_name(str(body.name)) in map(_fold_name, taken):
        raise Refusal("body-name-is-taken", name=body.name)


def _fold_name(name: str) -> list[str]:
    return fold_words(fold_spelling(name))


def add(context: Context, body: Body) -> int:
    check_name_is_free(context, body)
    body = replace(body, id=context.store.bodies.add(body.name or ""))
    context.store.bodies.update(body)
    _log(context, Act.BODY_ADDED, body)
    change_members(context, replace(body, member_ids=()), body.member_ids, Act.BODY_JOINED)
    return body.id


def save(context: Context, old: Body, new: Body) -> None:
    """Store an edit. Elected members who stay on the list still count as elected."""
    if new.name != old.name:
        check_name_is_free(context, new)
        _log(context, Act.BODY_RENAMED, new)
    if _list_rules(new) != _list_rules(old):
        act = Act.RULES_CHANGED if new.is_assembly else Act.BODY_RULES_CHANGED
        _log(context, act, new)
        for ballot in context.store.ballots.list_prepared():  # they follow the rules
            context.redraw_cards(ballot, only_pages=True, keeps_marks=True)
    if set(new.member_ids) != set(old.member_ids):
        change_members(context, replace(old, name=new.name), new.member_ids, Act.BODY_JOINED)
    context.store.bodies.update(new)


def _list_rules(body: Body) -> list[object]:
    return [body.terms, body.notice_days, body.min_ballot_days]


def delete(context: Context, body: Body) -> None:
    """Delete a body, and tell its members.

    The notice leaves out the body's name, which may have been the mistake.
    """
    context.store.bodies.delete(body.id)
    _log(context, Act.BODY_DELETED, body)

    def notice(name: str) -> Screen:
        text = Text.of("body-deleted-notice", organisation=name)
        return screen(Heading(Text("email-title-body-deleted")), text)

    _notify_members(context, body.member_ids, notice)


def dissolve(context: Context, body: Body, reason: str) -> None:
    """Dissolve a body, and tell its members.

    It keeps its list, so that the meetings and ballots that it has begun can be finished.
    """
    context.store.bodies.update(replace(body, cancel_reason=reason))
    _log(context, Act.BODY_DISSOLVED, body)
    notice = screen(
        Text("body-cancelled-title"),
        Heading(body.name),
        Text.of("body-dissolved-because", reason=reason),
    )
    notice = notice.reworded_for_email(
        Heading(Text.of("email-title-body-dissolved", name=body.name)),
        Text("email-body-dissolved"),
        Facts({"email-reason": reason}),
    )
    _notify_members(context, body.member_ids, lambda _name: notice, about=body)


def change_members(context: Context, body: Body, ids: Collection[int], joining: Act) -> None:
    """Replace a body's list, log the change, and tell those who joined or left.

    Args:
        body: The body with its old list. Its `election_ids` are stored for the new one.
        ids: The organisations on the new list.
        joining: How the activity log says that they came: added by staff, or elected.
    """
    context.store.bodies.replace_members(body.id, ids, body.election_ids)
    joined_ids = set(ids) - set(body.member_ids)
    left_ids = set(body.member_ids) - set(ids)
    label = by_channel(chat=Text("ballot-subject-body"), elsewhere=Text("record-open"))
    show = Button(label, ShowBody(body.id))
    is_elected = joining is Act.BODY_ELECTED

    def announce(organisation_ids: set[int], act: Act, key: str) -> None:
        def notice(name: str) -> Screen:
            heading = Heading(Text.of("email-title-body-members", name=body.name))
            return screen(heading, Text.of(key, organisation=name), buttons=[show])

        if organisation_ids:
            _log(context, act, body, organisation_ids)
            _notify_members(context, organisation_ids, notice, about=body, is_elected=is_elected)

    announce(left_ids, Act.BODY_LEFT, "body-left")
    announce(joined_ids, joining, "body-joined")
    members_have_changed(context)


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
    notifications = []
    for organisation in store.organisations.get_many(organisation_ids).values():
        for listing in listings.get(organisation.id, ()):
            if listing.person_id not in recipient_ids:
                continue
            notification = Notification(
                listing,
                notice_for(organisation.name).marked(Marker.ORGANISATION),
                BODY_CHANGED,
                f"{key}:{organisation.id}",
                about=about or Subject.of(organisation),
            )
            notifications.append(notification)
    context.notify_each(notifications)
