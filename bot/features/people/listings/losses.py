"""Tells a listed person that somebody else has taken their place, role or vote.

`is_to_be_told` is the rule. Whoever has signed in is always told. Whoever loses the vote by an act
of staff is told even if they never have, because they could have signed in and voted.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from bot.features.home.views import person_name
from bot.features.people import callbacks
from bot.features.people.models import Listing, Person
from bot.features.people.organisations.views import people_buttons
from bot.framework.i18n import Language
from bot.framework.messages import MessageKind
from bot.framework.permissions import Permission
from bot.framework.request import Context
from bot.framework.screen import Block, Button, Heading, Marker, Screen, Text, screen
from bot.lib.address import EMAIL, Address

LISTING_ENDED = MessageKind("listing ended", permission=Permission.PUBLIC)
LAST_NOTICE_TTL = timedelta(days=2)
"""For how long the last message to an erased or passed address is kept if it cannot be sent."""


def is_to_be_told(context: Context, listing: Listing, *, by_id: int | None = None) -> bool:
    """Return whether the holder of a listing hears that it is taken from them.

    Args:
        by_id: Whose act it is, if not the user's.
    """
    by_id = by_id or context.actor_id
    if listing.person_id == context.actor_id:
        return False
    if listing.has_signed_in:
        return True
    has_address = listing.channel in context.app.channels
    return has_address and not listing.is_contact and by_id in context.store.organisers.list_ids()


def tell_of_end(
    context: Context, listing: Listing, *, successor: str | None = None, by_id: int | None = None
) -> None:
    """Tell a person that their listing has ended.

    Args:
        successor: The name on the record that the listing has moved to, perhaps the same human.
        by_id: As in `is_to_be_told`.
    """
    if not is_to_be_told(context, listing, by_id=by_id):
        return
    if successor and listing.email:
        name = _organisation_name(context, listing)
        heading = Heading(Text.of("listing-moved", organisation=name, name=successor))
        _send(context, listing, screen(heading, Text("listing-moved-body"), _changed_by(context)))
        return
    blocks: list[Block | None] = [_end_heading(context, listing), _changed_by(context)]
    buttons = []
    if listing.email is None and EMAIL in context.app.channels:
        blocks.append(Text("listing-ended-add-email"))
        buttons.append(Button(Text("listing-add-email"), callbacks.AddEmail()))
    notice = screen(*blocks, buttons=buttons)
    _send(context, listing, notice.introduced_for_email(Text("email-listing-ended")))


def tell_of_demotion(context: Context, main: Listing) -> None:
    """Tell the main representative that somebody else has taken over. They keep the vote.

    So somebody who has had no message yet learns their role from the welcome instead. The notice
    leads to the successor's name and does not hold it, so that it stays when they are deleted.
    """
    contacted_ids = context.store.listings.list_contacted_ids([main.organisation_id])
    if main.person_id == context.actor_id or main.person_id not in contacted_ids:
        return
    title = Text.of("listing-no-longer-main", organisation=_organisation_name(context, main))
    heading = Heading(title, summary=Text("listing-no-longer-main-body"))
    buttons = people_buttons(main.organisation_id)
    _send(context, main, screen(heading, _changed_by(context), buttons=buttons))


def tell_of_becoming_contact(context: Context, listing: Listing) -> None:
    if is_to_be_told(context, listing):
        title = Text.of("listing-now-contact", organisation=_organisation_name(context, listing))
        heading = Heading(title, summary=Text("listing-now-contact-body"))
        _send(context, listing, screen(heading, _changed_by(context)))


def tell_of_expired_power(context: Context, listing: Listing) -> None:
    """Tell a representative that an edit has put the end of their power of attorney in the past."""
    if is_to_be_told(context, listing) and not listing.is_contact:
        name = _organisation_name(context, listing)
        title = Text.of("listing-power-now-expired", organisation=name)
        heading = Heading(title, summary=Text("listing-power-now-expired-body"))
        _send(context, listing, screen(heading, _changed_by(context)))


def tell_of_shared_mailbox(
    context: Context, holder: Person, mailbox: Person, email: str | None
) -> None:
    """Tell a person, and the mailbox that was theirs, that nobody can vote with it any more."""
    recipients = [mailbox]
    if holder.has_signed_in:
        recipients.insert(0, holder)
    notice = screen(
        Heading(Text.of("listing-mailbox-notice", email=email)),
        Text.of("listing-mailbox-notice-body", name=holder.name),
    )
    context.notify_all(
        recipients, notice.marked(Marker.ORGANISATION), kind=LISTING_ENDED, about=mailbox
    )


def tell_of_passed_address(
    context: Context,
    holder: Person,
    address: Address,
    details: Sequence[Text],
    *,
    can_be_emailed: bool,
) -> None:
    """Tell a person that their email address is now somebody else's: in Telegram, or else at it.

    Their successor may read that email, so it links to nothing of theirs.
    """
    heading = Heading(
        Text.of("address-passed", email=address.value),
        summary=Text.of("address-passed-body", name=person_name(holder.name)),
    )
    blocks = [heading, *details, _changed_by(context)]
    if context.store.people.is_reachable(holder.id, context.app.channels):
        successor = context.store.people.find_by_address(address) or holder
        tell(context, holder, *blocks, mentions_id=successor.id)
    elif can_be_emailed:
        _send_to_address(context, address, screen(*blocks), holder.language)


def tell_of_erasure(context: Context, listing: Listing) -> None:
    """Tell a person that staff are erasing them. Call it while they still have their address.

    Erasure empties their outbox, so this message is queued for the address, and leaves no copy. An
    erasure that is repeated after a restore has no actor, and is not told again.
    """
    if not (context.actor_id and is_to_be_told(context, listing)):
        return
    notice = screen(
        _end_heading(context, listing), Text("listing-ended-erased"), _changed_by(context)
    ).introduced_for_email(kind=Text.of("email-kind", type="person"))
    for identity in context.store.people.list_identities(listing.person_id):
        if identity.channel == listing.channel:
            address = Address(identity.channel, identity.address)
            _send_to_address(context, address, notice, listing.language)


def _send_to_address(context: Context, address: Address, notice: Screen, language: str) -> None:
    if address.channel not in context.app.channels:
        return
    rendered = context.app.renderer.render_message(
        notice.marked(Marker.ORGANISATION), Language(language)
    )
    body = rendered.as_permanent().to_json()
    expires_at = context.now + LAST_NOTICE_TTL
    context.store.account_messages.add(address, body, now=context.now, expires_at=expires_at)


def tell(
    context: Context,
    person: Person,
    *blocks: Block | None,
    buttons: Sequence[Button] = (),
    mentions_id: int | None = None,
) -> None:
    """Send a person news of their own address, even if they are no longer listed."""
    context.notify(
        person,
        screen(*blocks, buttons=buttons).marked(Marker.ORGANISATION),
        kind=LISTING_ENDED,
        key=context.app.new_ref(),
        about=person,
        mentions_id=mentions_id,
    )


def _organisation_name(context: Context, listing: Listing) -> str:
    return context.store.organisations.get(listing.organisation_id).name


def _end_heading(context: Context, listing: Listing) -> Heading:
    return Heading(Text.of("listing-ended", name=_organisation_name(context, listing)))


def _changed_by(context: Context) -> Text | None:
    if not context.actor_id:
        return None
    return Text.of("listing-ended-by", name=context.store.people.get(context.actor_id).name)


def _send(context: Context, listing: Listing, notice: Screen) -> None:
    person = context.store.people.get(listing.person_id)
    context.notify(
        person,
        notice.marked(Marker.ORGANISATION),
        kind=LISTING_ENDED,
        key=context.app.new_ref(),
        about=person,
    )
