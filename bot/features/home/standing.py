"""What the user is to the cluster, and what somebody who is not in it can do about that."""

from __future__ import annotations

from bot.framework.menu import list_entries
from bot.framework.permissions import Role
from bot.framework.request import Request
from bot.framework.screen import Button, Callout, Text, Value
from bot.lib.address import EMAIL

_ROLE_LABELS = {
    Role.ORGANISER: Text("role-organiser"),
    Role.REPRESENTATIVE: Text("role-representative"),
    Role.OBSERVER: Text("role-observer"),
    Role.GUEST: Text("role-guest"),
    Role.APPLICANT: Text("role-applicant"),
    Role.PERSON: Text("role-person"),
    Role.STRANGER: Text("role-stranger"),
}
"""The names of the roles. The menu shows the first one here that the user has."""

_APPLICATION_ENTRIES = {"menu-apply", "menu-own-application"}
"""The labels of the menu entries that are borrowed from a package above this one."""


def describe(request: Request) -> Value:
    """Return a member's organisation; for anybody else, their name and highest role."""
    organisations = request.list_own_organisations()
    if organisations and not request.actor.is_organiser:
        first, *others = organisations
        if others:
            return Text.of("menu-organisations", name=first.name, count=len(others))
        return first.name
    role = _ROLE_LABELS[min(request.actor.roles, key=list(_ROLE_LABELS).index)]
    if former := _find_former_organisation(request):
        role = Text.of("role-former", name=former)
    return Text.of("menu-standing", name=request.actor.name, role=role)


def _find_former_organisation(request: Request) -> str | None:
    """Whoever is listed and still has no other role is listed only for former participants."""
    if request.actor.roles != {Role.PERSON}:
        return None
    for organisation in request.store.organisations.list_for_person(request.actor.id):
        return organisation.name
    return None


def is_newcomer(request: Request) -> bool:
    """Return whether the user has consented, and has neither applied nor been listed."""
    return request.actor.roles == {Role.PERSON} and _find_former_organisation(request) is None


def unlisted_email_callout(request: Request) -> Callout | None:
    """Warn a newcomer who signed in by email that a participant may have used the wrong address."""
    address = request.actor.address
    if address.channel != EMAIL:
        return None
    title = Text.of("menu-email-not-listed", email=address.value)
    return Callout("warning", title, text=Text("menu-email-not-listed-hint"))


def list_outsider_callouts(request: Request) -> list[Callout]:
    """Return the start page's content for somebody to whom the cluster's pages are closed."""
    buttons = []
    for entry in list_entries(request):
        if entry.label in _APPLICATION_ENTRIES:
            buttons.append(Button(Text(entry.label), entry.callback).as_primary())
    if Role.APPLICANT in request.actor.roles:
        return [Callout("neutral", Text("home-applicant"), buttons=buttons)]
    if former := _find_former_organisation(request):
        title = Text.of("role-former", name=former)
        return [Callout("neutral", title, text=Text("home-former-hint"), buttons=buttons)]
    hint = Text("home-newcomer-hint")
    callouts = [Callout("neutral", Text("home-newcomer"), text=hint, buttons=buttons)]
    if warning := unlisted_email_callout(request):
        callouts.append(warning)
    return callouts
