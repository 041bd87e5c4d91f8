"""/forget: erasing a person on request, and again if a restored backup brings them back."""

from __future__ import annotations

from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.privacy.services import erase_with_mentions
from bot.people.representatives.services import reassign_vacant_vote
from bot.people.staff.rules import check_not_last_organiser
from bot.ui.callbacks import Callback
from bot.ui.feature import Command, Feature, Route
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Button, Heading, Screen, Text, screen


def erase_person(context: Context, ref: str, *, actor_ref: str, is_reviewed: bool = False) -> None:
    """Withdraw consent, erase personal data and journal this under the pseudonym `ref`.

    `ref` identifies a person or a name typed at check-in; an unknown or erased one is ignored. If
    the person was an organisation's voting representative, a colleague takes over.
    For `is_reviewed`, see `erase_with_mentions`.
    """
    store = context.store
    person = store.people.find_by_ref(ref)
    if typed_name := store.privacy.list_typed_attendees().get(ref):
        store.privacy.erase_typed_attendee(typed_name)
        # The erasure log is written from the rows of erased people.
        person = store.people.add(ref=ref, name=typed_name, language="ru", now=context.now)
        store.privacy.add_detail(person.id, typed_name)
    if person is None:
        return
    for duplicate in store.privacy.list_duplicate_refs(person.id):
        erase_person(context, duplicate, actor_ref=actor_ref)
    for application in store.applications.list_for_person(person.id):
        # Removes the name from the organisers' cards.
        context.refresh_live_cards(callbacks.ReviewApplication(application.id))
    organisations = store.organisations.list_for_person(person.id)
    erase_with_mentions(context, person.id, is_reviewed=is_reviewed)
    entry_hash = store.journal.append(
        "consent withdrawn", actor_ref=actor_ref, details={"person": ref}, now=context.now
    )
    for organisation in organisations:
        reassign_vacant_vote(context, organisation, entry_hash)


def ask_to_erase_my_data(request: Request, _trigger: Callback | Command) -> Screen:
    return confirm_erasure_screen(
        is_known=request.store.privacy.is_known_to_cluster(request.actor.id)
    )


def erase_my_data(request: Request, _callback: callbacks.EraseMyData) -> Screen:
    """Withdraw the user's consent and erase their personal data.

    Recent applications and inquiries still count against the daily limits, by address hash.

    Raises:
        Refusal: If the user is the only organiser.
    """
    store, actor = request.store, request.actor
    if actor.is_organiser:
        check_not_last_organiser(store.organisers.list_all(), actor.id)
    sender_hash = request.app.hash_address(actor.address.value)
    store.applications.preserve_rate_limit(actor.id, sender_hash, request.now)
    store.inquiries.save_erased_counts(actor.id, sender_hash, request.now)
    erase_person(request, actor.ref, actor_ref=actor.ref)
    request.receipt_ids.clear()
    return Screen((Heading(Text("erase-done")), Text("erase-done-note")), language=request.language)


def confirm_erasure_screen(*, is_known: bool) -> Screen:
    buttons = [Button(Text("erase-yes"), callbacks.EraseMyData()).as_destructive(), menu_button()]
    advice = [] if is_known else [Text("erase-by-operator")]
    heading = Heading(Text("erase-sure"))
    return screen(
        heading, Text("erase-sure-note"), Text("data-what-remains"), *advice, buttons=buttons
    )


FEATURE = Feature(
    routes=(
        Route("forget", ask_to_erase_my_data, Permission.USE_OWN_DATA),
        Route(callbacks.AskToEraseMyData, ask_to_erase_my_data, Permission.USE_OWN_DATA),
        Route(
            callbacks.EraseMyData,
            erase_my_data,
            Permission.USE_OWN_DATA,
            refresh=ask_to_erase_my_data,
        ),
    )
)
