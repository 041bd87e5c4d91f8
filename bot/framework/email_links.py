"""What an emailed link may do without a session.

Each button of an email is a link that is signed for one subject, such as a meeting. It reaches only
routes that declare `allows_email_link`, only for that subject, and never with the rights of staff.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.framework.callbacks import Callback
from bot.framework.permissions import Actor, KnownPerson, Role
from bot.framework.records.callbacks import GetGeneratedFile, GetStoredFile, RecordCallback
from bot.framework.records.models import Subject
from bot.lib.address import Address

if TYPE_CHECKING:
    from bot.framework.app_context import AppContext
    from storage.store import Store

NO_SUBJECT = Subject("", 0)
"""The subject of a link that can only stop the mail or ask for a sign-in code."""


def subject_of(callback: Callback) -> Subject:
    """Return the record that a button is about: its first `<type>_id`, except an organisation's."""
    if isinstance(callback, RecordCallback | GetStoredFile | GetGeneratedFile):
        return callback.subject
    for name, value in vars(callback).items():
        if name.endswith("_id") and name != "organisation_id":
            return Subject(name.removesuffix("_id"), value)
    return NO_SUBJECT


def is_open_to_link(app: AppContext, callback: Callback, subject: Subject) -> bool:
    """Return whether a link for `subject` may use this button. Policies apply in addition."""
    is_declared = app.routes[type(callback)].allows_email_link
    return is_declared and subject != NO_SUBJECT and subject_of(callback) == subject


def find_subject_page(app: AppContext, subject: Subject) -> Callback | None:
    """Return a page that links may open: the subject's card, or the first that takes its id."""
    record_type = app.features.record_types.get(subject.type)
    if record_type:
        card = record_type.show(subject.id)
        if is_open_to_link(app, card, subject):
            return card
    for route in app.features.routes:
        trigger = route.trigger
        if isinstance(trigger, str) or not (route.allows_email_link and route.is_read_only):
            continue
        if list(trigger.FIELD_TYPES) == [f"{subject.type}_id"]:
            return trigger(subject.id)  # type: ignore[call-arg]
    return None


def load_link_actor(
    store: Store, address: Address, person: KnownPerson | None, subject: Subject
) -> Actor:
    """Build the actor of a link, who need not have consented.

    An email may be forwarded, so an organiser counts only as a member.
    """
    if person is None:
        return Actor(address, link_subject=subject)
    roles = {Role.PERSON}
    for organisation in store.organisations.list_participants_for_person(person.id):
        if organisation.votes:
            roles.add(Role.REPRESENTATIVE)
        else:
            roles.add(Role.OBSERVER)
    if store.meetings.list_ids_of_guest(person.id):
        roles.add(Role.GUEST)
    return Actor(
        address, person.id, person.ref, person.name, frozenset(roles), link_subject=subject
    )
