"""Listing organisers, stepping down, and granting the secretary and guest roles."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.people import callbacks
from bot.people.staff import views
from bot.people.staff.forms import WHO
from bot.people.staff.rules import RoleHolder, Somebody, check_may_leave, find, matching
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import Command, Feature, FormRoute, MenuEntry, PersonalData, Route, always_send
from bot.ui.forms.engine import Draft, Form
from bot.ui.forms.services import open_form, show_step
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import PAGE_SIZE, Screen, Text

ROLE = "role"
"""The key under which a person picker's draft stores the role being assigned."""


def list_organisers(request: Request, _trigger: Callback | Command) -> Screen:
    appointed = request.store.organisers.list_appointments()
    return views.organisers(request.store.organisers.list_all(), len(appointed))


def ask_to_step_down(request: Request, _callback: Callback) -> Screen:
    """Ask the user to confirm giving up the organiser role; refuse the last organiser."""
    check_may_leave(request.store.organisers.list_all(), request.actor.id)
    return views.sure_to_step_down()


def step_down(request: Request, _callback: callbacks.StepDown) -> Screen:
    """End the user's organiser role and notify the others; refuse the last organiser."""
    organisers, actor = request.store.organisers, request.actor
    check_may_leave(organisers.list_all(), actor.id)
    organisers.remove(actor.id, request.now)
    request.audit("organiser left", organiser=actor.ref)
    about = f"{actor.ref}:{request.now.isoformat()}"
    said = views.colleague_left(actor.name)
    request.notify_organisers(said, kind="organiser left", key=about, mentions_id=actor.id)
    return views.stepped_down()


def list_roles(request: Request, _callback: Callback) -> Screen:
    return views.roles(request.store.roles.list_all())


def ask_who(request: Request, form: Form, role: str, *, subject: int = 0) -> Screen:
    """Open a form that asks who gets `role`, listing everybody if they fit on one page."""
    asked = open_form(request, form, subject=subject, given={ROLE: role})
    people = request.store.roles.list_people()
    return _choice(request, people) if len(people) <= PAGE_SIZE else asked


def look_for(request: Request, draft: Draft, answer: str) -> Screen | None:
    """Check a person picker's answer: show the people matching a typed name.

    The question then stays open. Returns None, accepting the answer, once a person is picked.
    """
    if views.PICKED.fullmatch(answer):
        return None
    found = matching(request.store.roles.list_people(), answer, me=request.actor.id)
    if len(found) == 1:
        return _choice(request, found, sure_of=draft.given[ROLE])
    return _choice(request, found)


def _choice(request: Request, found: Sequence[Somebody], *, sure_of: str = "") -> Screen:
    draft = request.store.drafts.find_open(request.actor.id)
    if draft is None:
        raise Refusal("form-out-of-date")
    asked = show_step(request, draft)
    if sure_of:
        return views.sure(draft, found[0], sure_of, asked)
    return views.choose(draft, found, asked)


def picked(request: Request, draft: Draft) -> Somebody:
    """Return the person chosen in a submitted picker; raise Refusal if since erased."""
    person_id = int(draft.answers["text"].removeprefix(views.MARK))
    return find(request.store.roles.list_people(), person_id)


def ask_for_role(request: Request, callback: callbacks.GiveRole) -> Screen:
    return ask_who(request, WHO, callback.role)


def give_role(request: Request, draft: Draft) -> Screen:
    """Make the picked person a secretary or guest; notify them and the other organisers.

    Raises:
        Refusal: If the person has no account or already has the role.
    """
    person, role = picked(request, draft), callbacks.Given(draft.given[ROLE])
    if not person.is_here:
        raise Refusal("roles-not-here", name=person.name)
    by, now = request.actor.id, request.now
    if not request.store.roles.give(person.person_id, role, by=by, now=now):
        raise Refusal("roles-has-it", name=person.name)
    return _tell(request, person.person_id, role, is_given=True)


def open_holder(request: Request, callback: callbacks.OpenHolder) -> Screen:
    person = find(request.store.roles.list_people(), callback.person_id)
    return views.holder(person, callback.role)


def take_role(request: Request, callback: callbacks.TakeRole) -> Screen:
    """End a secretary or guest role; notify the person and the other organisers."""
    if not request.store.roles.take(callback.person_id, callback.role, request.now):
        raise Refusal("roles-taken-before")
    return _tell(request, callback.person_id, callback.role, is_given=False)


def _tell(request: Request, person_id: int, role: callbacks.Given, *, is_given: bool) -> Screen:
    """Journal the change, notify those concerned and show the updated list."""
    person = request.store.people.get(person_id)
    act = "role given" if is_given else "role taken"
    link = request.audit(act, person=person.ref, role=role)
    told = views.given(role) if is_given else views.taken(role)
    request.notify(person, told, kind="role", key=link)
    key = "roles-colleague-given" if is_given else "roles-colleague-taken"
    said = views.colleague(key, person.name, role, by=request.actor.name)
    but = request.actor.id
    request.notify_organisers(
        said, kind="role of a colleague", key=link, mentions_id=person.id, exclude_id=but
    )
    shown = show_roles(request, 0)
    return replace(shown, paragraphs=(said.paragraphs[0], *shown.paragraphs))


def list_own(request: Request) -> PersonalData:
    mine = [each for each in request.store.roles.list_all() if each.person_id == request.actor.id]
    return PersonalData("kept-roles", [Text.of("kept-role-since", **_own(each)) for each in mine])


def _own(holder: RoleHolder) -> dict[str, object]:
    return {"role": Text(f"role-{holder.role}"), "since": holder.since}


def show_roles(request: Request, _subject: int) -> Screen:
    return views.roles(request.store.roles.list_all())


FEATURE = Feature(
    routes=(
        Route("organisers", list_organisers, Permission.MANAGE_ORGANISERS),
        Route(callbacks.ListOrganisers, list_organisers, Permission.MANAGE_ORGANISERS),
        Route(
            callbacks.AskToStepDown,
            ask_to_step_down,
            Permission.MANAGE_ORGANISERS,
            refresh=list_organisers,
        ),
        Route(callbacks.StepDown, step_down, Permission.MANAGE_ORGANISERS, refresh=list_organisers),
        Route(callbacks.ListRoles, list_roles, Permission.GIVE_ROLES),
        Route(callbacks.GiveRole, ask_for_role, Permission.GIVE_ROLES, has_side_effects=True),
        Route(callbacks.OpenHolder, open_holder, Permission.GIVE_ROLES, refresh=list_roles),
        Route(callbacks.TakeRole, take_role, Permission.GIVE_ROLES, refresh=list_roles),
    ),
    menu=(
        MenuEntry("menu-organisers", callbacks.ListOrganisers(), Permission.MANAGE_ORGANISERS, 20),
    ),
    before_send={
        "organiser": always_send,
        "organiser left": always_send,
        "role": always_send,
        "role of a colleague": always_send,
    },
    forms=(FormRoute(WHO, Permission.GIVE_ROLES, give_role, show_roles, {"text": look_for}),),
    personal_data=(list_own,),
)
