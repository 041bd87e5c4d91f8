"""Sign-in methods: linking Telegram and email, merging accounts and the preferred channel."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bot.address import EMAIL, TELEGRAM, Address, by_mail
from bot.people import callbacks
from bot.people.accounts import rules, views
from bot.people.accounts.forms import PERSON_NAME
from bot.people.privacy.rules import Person
from bot.people.staff.rules import new_code
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import Feature, FormRoute, MenuEntry, Route, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission, Role, actor_of
from bot.ui.request import Context, JobContext, Request
from bot.ui.screen import Screen, Text

RECOVERY_CANCELLED = "recovery cancelled"
"""Both a job kind and a message kind."""


def show_doors(request: Request, _callback: Callback) -> Screen:
    people, mine = request.store.people, request.actor.id
    identities = people.list_identities(mine)
    return views.doors(
        identities,
        email=request.store.doors.own_email(mine),
        missing=rules.missing(identities, request.app.channels),
        can_link_telegram=_can_link_telegram(request),
        is_on_pages=request.store.sessions.is_anywhere(mine, request.now),
        pages=request.app.public_url,
        name="" if request.store.organisations.list_of(mine) else request.actor.name,
    )


def recognised(request: Request) -> Screen | None:
    """Offer to link an unknown email sender to the representative who lists that address.

    Returns None if ordinary onboarding applies: nobody lists the address, it belongs to a contact
    who has never signed in, or it is already linked.
    """
    owner, email = _owner(request), request.sender.address.value
    addresses = [o.address for o in request.store.people.list_identities(owner.id)] if owner else []
    if owner is None or not addresses or email in addresses:
        return None
    has_chat = TELEGRAM in request.app.channels
    return views.known_by_mail(owner.name, request.language, has_chat=has_chat)


def person_of(request: Request) -> Person | None:
    """Return the contact listed with the sender's email address, if they never signed in."""
    owner = _owner(request)
    if owner is None or request.store.people.list_identities(owner.id):
        return None
    return owner


def _owner(request: Request) -> Person | None:
    address = request.sender.address
    return request.store.doors.find_owner(address.value) if address.channel == EMAIL else None


def ask_in_chat(request: Request, _callback: callbacks.AskInChat) -> Screen:
    """Ask the person who lists the sender's email address to approve the sign-in.

    They are notified at most once a day.
    """
    owner = _owner(request)
    if owner is not None:
        email = request.sender.address.value
        about = f"{owner.ref}:{request.today.isoformat()}"
        request.notify(owner, views.is_it_you(email), kind="door asked for", key=about)
    return views.asked_in_chat()


def come_back(request: Request, _callback: callbacks.ComeBack) -> Screen:
    """Show the home screen, once the user says that they approved the email sign-in."""
    return request.app.home(request, None)


def allow_mail(request: Request, _callback: callbacks.AllowMail) -> Screen:
    """Add the email address from the user's representative details as a sign-in method.

    The address stays unverified until it is used.

    Raises:
        Refusal: If email is disabled, the user lists no address, or it is taken.
    """
    if EMAIL not in request.app.channels:
        raise Refusal("press-out-of-date")
    email = request.store.doors.own_email(request.actor.id)
    if not email:
        raise Refusal("door-no-email")
    address = by_mail(email)
    if request.store.organisers.is_appointed(address):
        raise Refusal("door-taken")  # reserved for an organiser appointed in the settings
    if not request.store.people.open_door(request.actor.id, address):
        known = request.store.people.find_by_address(address)
        if known is None or known.id != request.actor.id:
            raise Refusal("door-taken")
    request.audit("door opened", person=request.actor.ref, door=EMAIL)
    return views.mail_allowed(email, request.app.public_url)


def refuse(request: Request, callback: callbacks.NotMine) -> Screen:
    """Reject someone else's sign-in request: end all web sessions and unlink the email.

    Raises:
        Refusal: If the user is signed in by email, where this question is never asked.
    """
    if request.actor.address.channel == EMAIL:
        raise Refusal("press-out-of-date")
    request.store.sessions.end_all(request.actor.id)
    if request.store.doors.close(request.actor.id, EMAIL, request.now):
        request.audit("door closed", person=request.actor.ref, door=EMAIL)
    shown = show_doors(request, callback)
    return replace(shown, paragraphs=(Text("door-closed"), *shown.paragraphs))


def prefer(request: Request, callback: callbacks.Prefer) -> Screen:
    """Choose which of the user's verified channels receives notifications."""
    identities = request.store.people.list_identities(request.actor.id)
    rules.check_may_prefer(identities, callback.channel)
    request.store.people.prefer(request.actor.id, callback.channel)
    return show_doors(request, callback)


def make_code(request: Request, callback: callbacks.MakeCode) -> Screen:
    """Create a single-use link that connects a Telegram account, replacing any earlier one."""
    if not _can_link_telegram(request) or not request.app.identity.link:
        return show_doors(request, callback)
    code = new_code()
    request.store.doors.keep_code(request.actor.id, code, request.now)
    return views.code(f"{request.app.identity.link}?start={code}")


def _can_link_telegram(request: Request) -> bool:
    return TELEGRAM in request.app.channels and request.actor.address.channel != TELEGRAM


def unlink_old_telegram(request: Request, person: Person) -> bool:
    """Make room for the sender's Telegram account by unlinking the one that `person` has.

    The old account becomes a separate person without roles, so that it can be notified and can
    write to the organisers. Returns False if there is nothing to replace.
    """
    people = request.store.people
    addresses = {each.channel: each.address for each in people.list_identities(person.id)}
    if request.actor.address.channel != TELEGRAM or TELEGRAM not in addresses:
        return False
    old_address = Address(TELEGRAM, addresses[TELEGRAM])
    old_account = people.name_contact(
        ref=request.app.new_ref(),
        name=f"Telegram {old_address.value}",
        language=person.language,
        now=request.now,
    )
    people.move_identity(person.id, old_address, to=old_account.id, now=request.now)
    about = request.audit("door closed", person=person.ref, door=TELEGRAM)
    notice = views.telegram_replaced(request.sender.name)
    request.notify(old_account, notice, kind="telegram replaced", key=about, mentions_id=person.id)
    return True


def finish_linking(request: Request, person: Person, *, replaced: bool) -> None:
    """Use up the link code and confirm the new Telegram account by email.

    An account that `replaced` another receives messages, unless the person has chosen email.
    """
    store = request.store
    store.doors.use_codes(person.id, request.now)
    if replaced and not any(each.is_preferred for each in store.people.list_identities(person.id)):
        store.people.prefer(person.id, TELEGRAM)
    notice, about = views.telegram_connected(request.sender.name), f"{person.ref}:{request.now}"
    request.notify(person, notice, kind="door opened", key=about)
    store.letters.prefer(person.id, kind="door opened", about=about)


def follow_code(request: Request, code: str) -> Screen | None:
    """Offer a merge if `code` is a valid link code of another account; otherwise None."""
    other = request.store.doors.find_by_code(code, request.now)
    if other is None or other.id == request.actor.id:
        return None
    return views.is_it_also_you(_shown(request, other), code)


def _shown(request: Request, person: Person) -> str:
    identities = request.store.people.list_identities(person.id)
    return next((one.address for one in identities if one.channel == EMAIL), person.name)


def join(request: Request, callback: callbacks.Join) -> Screen:
    """Merge the user's account with the one that created the link code.

    The account with the greater role in the cluster gets all sign-in methods and the other is
    erased, so no organisation loses a representative.

    Raises:
        Refusal: If the code is no longer valid or the accounts cannot be merged.
    """
    store, mine = request.store, request.store.people.get(request.actor.id)
    other = store.doors.find_by_code(callback.code, request.now)
    if other is None or other.id == mine.id:
        raise Refusal("press-out-of-date")
    address, people = _shown(request, other), sorted((other, mine), key=partial(_part, request))
    replaced = unlink_old_telegram(request, other)
    doors = [store.people.list_identities(person.id) for person in people]
    rules.check_may_join(*doors, parts=[_part(request, person) for person in people])
    gone, stays = people
    store.people.join(stays.id, gone.id, request.now)
    finish_linking(request, stays, replaced=replaced)
    request.audit("people joined", person=stays.ref, other=gone.ref)
    return views.joined(address)


def _part(request: Request, person: Person) -> int:
    """Return 2 for a person with a role in the cluster, 1 for an applicant, otherwise 0."""
    addresses = request.store.people.list_identities(person.id)
    found = (request.store.people.find_standing(Address(a.channel, a.address)) for a in addresses)
    standing = next(filter(None, found), None)
    if standing is None:
        return 0
    roles = actor_of(request.store, request.actor.address, standing).roles - {Role.PERSON}
    return 2 if roles - {Role.APPLICANT} else len(roles)


def ask_name(request: Request, _callback: callbacks.SayName) -> Screen:
    _check_may_say_name(request)
    return open_form(request, PERSON_NAME)


def keep_name(request: Request, draft: Draft) -> Screen:
    _check_may_say_name(request)
    name = draft.answers["text"]
    request.store.people.rename(request.actor.id, name)
    return request.app.home(replace(request, actor=replace(request.actor, name=name)), None)


def _check_may_say_name(request: Request, _subject: int = 0) -> None:
    """Refuse representatives, because they were admitted under their current name."""
    if request.store.organisations.list_of(request.actor.id):
        raise Refusal("door-name-stands")


def log_out(request: Request, callback: callbacks.LogOut) -> Screen:
    """End all of the user's web sessions."""
    request.store.sessions.end_all(request.actor.id)
    shown = show_doors(request, callback)
    return replace(shown, paragraphs=(Text("door-logged-out"), *shown.paragraphs))


def is_asked(context: Context, person_id: int, _key: str) -> bool:
    """Return whether the person has not yet enabled signing in by email."""
    doors = context.store.people.list_identities(person_id)
    return all(door.channel != EMAIL for door in doors)


def notify_recovery_cancelled(job: JobContext) -> None:
    """Notify both accounts and the organisers that the upgrade undid an account recovery.

    Migration 0046 schedules this job with the key "claim id:owner id:claimant id".
    """
    claim_id, owner_id, claimant_id = map(int, job.key.split(":"))
    owner, claimant = job.store.people.get(owner_id), job.store.people.get(claimant_id)
    about = job.audit("account refused", claim=claim_id)
    job.notify(owner, views.recovery_cancelled_for_owner(), kind=RECOVERY_CANCELLED, key=about)
    notice = views.recovery_cancelled_for_claimant()
    job.notify(claimant, notice, kind=RECOVERY_CANCELLED, key=about)
    notice = views.recovery_cancelled_for_organisers(owner.name)
    job.notify_organisers(notice, kind=RECOVERY_CANCELLED, key=about, mentions_id=owner.id)


def _show_again(request: Request, _subject: int) -> Screen:
    return request.app.home(request, None)


FEATURE = Feature(
    routes=(
        Route(callbacks.OpenDoors, show_doors, Permission.USE_OWN_DATA),
        Route(callbacks.AllowMail, allow_mail, Permission.USE_OWN_DATA, refresh=show_doors),
        Route(callbacks.NotMine, refuse, Permission.USE_OWN_DATA, refresh=show_doors),
        Route(callbacks.AskInChat, ask_in_chat, Permission.ENTER, has_side_effects=True),
        Route(callbacks.ComeBack, come_back, Permission.ENTER),
        Route(callbacks.SayName, ask_name, Permission.USE_OWN_DATA, refresh=show_doors),
        Route(callbacks.Prefer, prefer, Permission.USE_OWN_DATA, refresh=show_doors),
        Route(callbacks.MakeCode, make_code, Permission.USE_OWN_DATA, refresh=show_doors),
        Route(callbacks.Join, join, Permission.USE_OWN_DATA, refresh=show_doors),
        Route(callbacks.LogOut, log_out, Permission.USE_OWN_DATA, refresh=show_doors),
    ),
    forms=(
        FormRoute(
            PERSON_NAME,
            Permission.USE_OWN_DATA,
            keep_name,
            _show_again,
            precondition=_check_may_say_name,
        ),
    ),
    deep_links=(follow_code,),
    menu=(MenuEntry("menu-doors", callbacks.OpenDoors(), Permission.USE_OWN_DATA, 89, door=EMAIL),),
    jobs={RECOVERY_CANCELLED: notify_recovery_cancelled},
    before_send={
        "door asked for": is_asked,
        "door opened": always_send,
        "telegram replaced": always_send,
        RECOVERY_CANCELLED: always_send,
    },
)
