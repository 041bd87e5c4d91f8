"""What happens when somebody proves the email address of their predecessor or successor.

A proof usually joins two records into one person. Here staff have said that they are two people, so
it is refused, and staff get a task: to pass the address, to leave it, or to say that they erred.
"""

from __future__ import annotations

from bot.features.home.handlers import show_tasks
from bot.features.home.my_tasks import redraw_staff_tasks, staff_only
from bot.features.home.views import person_name
from bot.features.people import callbacks
from bot.features.people.accounts import services
from bot.features.people.listings import losses, passing
from bot.features.people.members import members_have_changed
from bot.features.people.models import AddressClaim, Person
from bot.framework.confirmation import Confirmation
from bot.framework.feature import Feature, Task
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Heading, Icon, Marker, Screen, Text
from bot.lib.address import EMAIL, email_address
from bot.lib.refusal import Refusal

routes = Routes(Permission.MANAGE, marker=Marker.ORGANISATION)


def _describe(key: str, claim: AddressClaim) -> Text:
    return Text.of(
        key, name=person_name(claim.name), email=claim.email, owner=person_name(claim.owner_name)
    )


@staff_only
def list_tasks(request: Request) -> list[Task]:
    tasks = []
    for claim in request.store.successions.list_claims():
        give = Button(Text("claim-pass"), callbacks.PassAddress(claim.person_id))
        leave = Button(Text("claim-leave"), callbacks.LeaveAddress(claim.person_id))
        tasks.append(Task(None, _describe("claim-task", claim), give, leave, icon=Icon.MAIL))
    return tasks


def _get_claim(request: Request, person: Person) -> AddressClaim:
    for claim in request.store.successions.list_claims():
        if claim.person_id == person.id:
            return claim
    raise Refusal("button-expired")


def _show_decided(request: Request, receipt_key: str, claim: AddressClaim) -> Screen:
    redraw_staff_tasks(request)
    return show_tasks(request).prepend(_describe(receipt_key, claim))


def warn_of_passing(request: Request, person: Person) -> Confirmation:
    claim = _get_claim(request, person)
    if refusal := passing.find_refusal(request, claim.email):
        raise refusal
    same = Button(Text("listing-holder-same_person"), callbacks.AllowJoining(person.id))
    question = Heading(_describe("claim-pass-sure", claim))
    warnings = passing.list_warnings(request, claim.email)
    return Confirmation([question, *warnings], Text("claim-pass"), instead=[same])


@routes.button(callbacks.PassAddress, refresh=show_tasks, confirm=warn_of_passing)
def pass_address(request: Request, person: Person) -> Screen:
    """Give the address to the person who has proved it, in place of any that they had."""
    claim = _get_claim(request, person)
    address = email_address(claim.email)
    with passing.passing_address(request, claim.email):
        services.remove_address(request, person, EMAIL)
        request.store.accounts.verify_address(person.id, address, request.now)
    request.audit("address added", person=person.ref, channel=EMAIL)
    members_have_changed(request)
    losses.tell(request, person, Heading(_describe("claim-passed-notice", claim)))
    return _show_decided(request, "claim-passed", claim)


@routes.button(callbacks.LeaveAddress, refresh=show_tasks)
def leave_address(request: Request, person: Person) -> Screen:
    claim = _get_claim(request, person)
    request.store.successions.drop_claim(person.id)
    request.audit("address left", person=person.ref)
    losses.tell(request, person, Heading(_describe("claim-left-notice", claim)))
    return _show_decided(request, "claim-left", claim)


def warn_of_joining(request: Request, person: Person) -> Confirmation:
    claim = _get_claim(request, person)
    question = Heading(_describe("claim-same-sure", claim))
    return Confirmation([question, Text("claim-same-effect")], Text("listing-holder-same_person"))


@routes.button(callbacks.AllowJoining, refresh=show_tasks, confirm=warn_of_joining)
def allow_joining(request: Request, person: Person) -> Screen:
    """Take back that they are two people. Only a new proof of the address joins their records."""
    claim = _get_claim(request, person)
    request.store.successions.delete(person.id, claim.email)
    request.audit("succession withdrawn", person=person.ref)
    confirm = Button(Text("account-confirm-email"), callbacks.AddEmail())
    losses.tell(request, person, Heading(_describe("claim-same-notice", claim)), buttons=[confirm])
    return _show_decided(request, "claim-same", claim)


FEATURE = routes.feature(hooks=Feature(tasks=(list_tasks,)))
