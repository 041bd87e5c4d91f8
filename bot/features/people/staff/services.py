"""Appointing and removing organisers."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.home.views import menu_button, person_name
from bot.features.people import activity
from bot.features.people.models import Act, Person
from bot.framework.messages import MessageKind
from bot.framework.permissions import Permission
from bot.framework.records.callbacks import EditRecord
from bot.framework.records.models import Subject
from bot.framework.request import Context, Request
from bot.framework.screen import Button, Heading, Marker, Text, screen
from bot.lib.address import Address

APPOINTED = MessageKind("organiser added", permission=Permission.MANAGE)
REMOVED = MessageKind("organiser removed", permission=Permission.PUBLIC)
NO_SECRETARY = MessageKind("secretary left", permission=Permission.MANAGE)


def appoint(context: Context, person: Person, *, code: str | None = None) -> None:
    """Make a person an organiser, unless they are one, and tell them if somebody else did it.

    Args:
        code: That of the link which they took. It cannot be used again.
    """
    if not context.store.organisers.add(person.id, context.now, code=code):
        return
    activity.record(context, Act.ORGANISER_ADDED, person_id=person.id)
    if isinstance(context, Request) and person.id != context.actor_id:
        app = context.app
        if app.public_url and not person.has_signed_in:
            button = Button(Text("welcome-on-website"), url=f"{app.public_url}/login").as_primary()
        else:
            button = menu_button()
        notice = screen(
            Heading(Text.of("staff-you-are-in", cluster=app.cluster_name)),
            Text.of("staff-appointed-by", name=person_name(context.actor.name)),
            buttons=[button],
        ).introduced_for_email(Text("email-appointed"), kind=Text("email-kind-staff"))
        context.notify(person, notice, kind=APPOINTED, key=context.app.new_ref(), about=person)


def dismiss(context: Context, person: Person) -> None:
    """End a person's term, and tell them if somebody else did it and they have ever signed in."""
    if not context.store.organisers.remove(person.id, context.now):
        return
    activity.record(context, Act.ORGANISER_REMOVED, person_id=person.id)
    _vacate_secretarys_places(context, person)
    if isinstance(context, Request) and person.id != context.actor_id and person.has_signed_in:
        notice = screen(
            Heading(Text("staff-you-are-not")),
            Text.of("staff-removed-by", name=person_name(context.actor.name)),
        ).introduced_for_email(Text("email-dismissed"), kind=Text("email-kind-staff"))
        context.notify(person, notice, kind=REMOVED, key=context.app.new_ref(), about=person)


def _vacate_secretarys_places(context: Context, person: Person) -> None:
    """Take a former organiser off the meetings that she was to minute, and tell the other staff.

    A secretary can run her meeting, so she would otherwise keep some of an organiser's rights.
    """
    organisers = context.store.organisers
    for meeting in organisers.list_coming_meetings(person.id, context.now):
        subject = Subject("meeting", meeting.id)
        organisers.clear_secretary(meeting.id)
        context.audit("secretary left", meeting=meeting.id, person=person.ref)
        context.redraw_cards(subject)
        choose = Button(Text("staff-choose-secretary"), EditRecord.at(subject, "meeting_secretary"))
        heading = Heading(
            Text("staff-no-secretary"),
            summary=Text.of("staff-no-secretary-body", title=meeting.title, at=meeting.starts_at),
        )
        context.notify_all(
            organisers.list_all(),
            screen(heading, buttons=[choose.as_primary()]).marked(Marker.MEETING),
            kind=NO_SECRETARY,
            key=context.app.new_ref(),
            about=subject,
        )


def apply_setting(context: Context, addresses: Sequence[Address]) -> None:
    """Make the holders of these addresses the only organisers, until any organiser signs in.

    So a restart corrects a mistyped ORGANISERS, but never brings back somebody who was removed.
    """
    store = context.store
    if store.organisers.has_any_signed_in():
        return
    people = [_find_or_add_holder(context, address) for address in addresses]
    for person_id in set(store.organisers.list_ids()) - {person.id for person in people}:
        dismiss(context, store.people.get(person_id))
    for person in people:
        appoint(context, person)


def _find_or_add_holder(context: Context, address: Address) -> Person:
    people = context.store.people
    app = context.app
    if holder := people.find_by_address(address):
        return holder
    person = people.add(
        ref=app.new_ref(), name=None, language=app.default_language, now=context.now
    )
    people.add_address(person.id, address)
    return person
