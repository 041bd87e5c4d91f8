"""Listing organisers, stepping down, and granting the secretary and guest roles."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from bot.home.menu.views import notice_screen
from bot.people import callbacks
from bot.people.staff import rules, views
from bot.people.staff.rules import RoleCandidate
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import Command, Feature, FormRoute, MenuEntry, PersonalData, Route, always_send
from bot.ui.forms.engine import Draft, Form, Widget
from bot.ui.forms.questions import single_question_form
from bot.ui.forms.services import open_form, show_step
from bot.ui.parsing.text import line_parser
from bot.ui.permissions import Permission
from bot.ui.problems import Problem
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text

GRANT_ROLE_FORM = single_question_form("role_person", line_parser(60), Widget.LINE)


DRAFT_ROLE_KEY = "role"
"""The key under which a person picker's draft stores the role being assigned."""


def show_organisers(request: Request, _trigger: Callback | Command) -> Screen:
    appointments = request.store.organisers.list_appointments()
    return views.organisers_screen(request.store.organisers.list_all(), len(appointments))


def ask_to_step_down(request: Request, _callback: Callback) -> Screen:
    """Ask the user to confirm giving up the organiser role; refuse the last organiser."""
    rules.check_not_last_organiser(request.store.organisers.list_all(), request.actor.id)
    return views.confirm_step_down_screen()


def step_down(request: Request, _callback: callbacks.StepDown) -> Screen:
    """End the user's organiser role and notify the others; refuse the last organiser."""
    organisers, actor = request.store.organisers, request.actor
    rules.check_not_last_organiser(organisers.list_all(), actor.id)
    organisers.remove(actor.id, request.now)
    request.audit("organiser left", organiser=actor.ref)
    key = f"{actor.ref}:{request.now.isoformat()}"
    notice = notice_screen("organisers-colleague-left", name=actor.name)
    request.notify_organisers(notice, kind="organiser left", key=key, mentions_id=actor.id)
    return views.stepped_down_receipt()


def show_role_holders(request: Request, _trigger: Callback | int | None) -> Screen:
    return views.role_holders_screen(request.store.roles.list_all())


def start_person_picker(request: Request, form: Form, role: str, *, subject_id: int = 0) -> Screen:
    """Open a form that asks who gets `role`, listing everybody if they fit on one page."""
    question = open_form(request, form, subject_id=subject_id, initial={DRAFT_ROLE_KEY: role})
    people = request.store.roles.list_candidates()
    return (
        _show_candidates(request, people)
        if len(people) <= views.MAX_PICKER_CANDIDATES
        else question
    )


def search_person_picker(request: Request, draft: Draft, answer: str) -> Screen | None:
    """Check a person picker's answer: show the people matching a typed name.

    The question then stays open. Returns None, accepting the answer, once a person is picked.
    """
    if views.PICKED_PERSON_PATTERN.fullmatch(answer):
        return None
    candidates = rules.search_candidates(
        request.store.roles.list_candidates(), answer, actor_id=request.actor.id
    )
    if len(candidates) == 1:
        return _show_candidates(
            request, candidates, role_to_confirm=draft.initial_answers[DRAFT_ROLE_KEY]
        )
    return _show_candidates(request, candidates)


def _show_candidates(
    request: Request, candidates: Sequence[RoleCandidate], *, role_to_confirm: str = ""
) -> Screen:
    draft = request.store.drafts.find_open(request.actor.id)
    if draft is None:
        raise Refusal("form-out-of-date")
    question = show_step(request, draft)
    if role_to_confirm:
        return views.confirm_candidate_screen(draft, candidates[0], role_to_confirm, question)
    return views.person_picker_screen(draft, candidates, question)


def get_picked_person(request: Request, draft: Draft) -> RoleCandidate:
    """Return the person chosen in a submitted picker; raise Refusal if since erased."""
    person_id = int(draft.answers["text"].removeprefix(views.PERSON_ID_PREFIX))
    return rules.get_candidate(request.store.roles.list_candidates(), person_id)


def start_granting_role(request: Request, callback: callbacks.StartGrantingRole) -> Screen:
    return start_person_picker(request, GRANT_ROLE_FORM, callback.role)


def grant_role(request: Request, draft: Draft) -> Screen:
    """Make the picked person a secretary or guest; notify them and the other organisers.

    Raises:
        Refusal: If the person has no account or already has the role.
    """
    person = get_picked_person(request, draft)
    role = callbacks.GrantableRole(draft.initial_answers[DRAFT_ROLE_KEY])
    if not person.has_account:
        raise Refusal("roles-not-here", name=person.name)
    actor_id, now = request.actor.id, request.now
    if not request.store.roles.grant(person.person_id, role, granted_by=actor_id, now=now):
        raise Refusal("roles-has-it", name=person.name)
    return _report_role_change(request, person.person_id, role, is_granted=True)


def revoke_role(request: Request, callback: callbacks.RevokeRole) -> Screen:
    """End a secretary or guest role; notify the person and the other organisers."""
    if not request.store.roles.revoke(callback.person_id, callback.role, request.now):
        raise Refusal("roles-taken-before")
    return _report_role_change(request, callback.person_id, callback.role, is_granted=False)


def _report_role_change(
    request: Request, person_id: int, role: callbacks.GrantableRole, *, is_granted: bool
) -> Screen:
    """Journal the change, notify those concerned and show the updated list."""
    person = request.store.people.get(person_id)
    action = "role given" if is_granted else "role taken"
    entry_hash = request.audit(action, person=person.ref, role=role)
    revoked = notice_screen("roles-taken", role=Text(f"role-{role}"))
    notice = views.role_granted_notice(role) if is_granted else revoked
    request.notify(person, notice, kind="role", key=entry_hash)
    key = "roles-colleague-given" if is_granted else "roles-colleague-taken"
    change = Text.of(key, name=person.name, role=Text(f"role-{role}"))
    notice = views.role_change_notice(change, request.actor.name)
    actor_id = request.actor.id
    request.notify_organisers(
        notice,
        kind="role of a colleague",
        key=entry_hash,
        mentions_id=person.id,
        exclude_id=actor_id,
    )
    return show_role_holders(request, None).prepend(change)


def roles_personal_data(request: Request) -> PersonalData:
    lines = [
        Text.of("data-role-since", role=Text(f"role-{holder.role}"), since=holder.since)
        for holder in request.store.roles.list_all()
        if holder.person_id == request.actor.id
    ]
    return PersonalData("data-roles", lines)


_organiser_route = partial(Route, permission=Permission.MANAGE)


_role_route = partial(Route, permission=Permission.MANAGE)


def find_missing_organiser(context: Context) -> list[Problem]:
    if context.store.organisers.list_all():
        return []
    return [Problem(Text.of("problem-no-organiser", link=context.app.entry_url or "none"))]


FEATURE = Feature(
    problems=(find_missing_organiser,),
    routes=(
        _organiser_route("organisers", show_organisers),
        _organiser_route(callbacks.ShowOrganisers, show_organisers),
        _organiser_route(callbacks.AskToStepDown, ask_to_step_down, refresh=show_organisers),
        _organiser_route(callbacks.StepDown, step_down, refresh=show_organisers),
        _role_route(callbacks.ShowRoleHolders, show_role_holders),
        _role_route(callbacks.StartGrantingRole, start_granting_role, has_side_effects=True),
        _role_route(callbacks.RevokeRole, revoke_role, refresh=show_role_holders),
    ),
    menu=(
        MenuEntry(
            "menu-organisers",
            callbacks.ShowOrganisers(),
            Permission.MANAGE,
            20,
            is_setting=True,
        ),
    ),
    before_send={
        "organiser": always_send,
        "organiser left": always_send,
        "role": always_send,
        "role of a colleague": always_send,
    },
    forms=(
        FormRoute(
            GRANT_ROLE_FORM,
            Permission.MANAGE,
            grant_role,
            show_role_holders,
            {"text": search_person_picker},
        ),
    ),
    personal_data=(roles_personal_data,),
)
