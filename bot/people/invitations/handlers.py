"""Inviting: the people of an organisation, of all that nobody represents yet, and organisers."""

from __future__ import annotations

from collections.abc import Sequence

from bot.address import EMAIL
from bot.people.entrance.views import appointed
from bot.people.invitations import rules, views
from bot.people.invitations.due_work import look_into, make_link, who_came
from bot.people.invitations.rules import MOST_AT_ONCE, Invitation, State
from bot.people.organisations.rules import Organisation, Representative
from bot.people.organisations.views import OpenCard
from bot.people.organisers.handlers import list_organisers
from bot.people.participants.handlers import list_participants
from bot.people.participants.views import OpenParticipant
from bot.refusal import Refusal
from bot.ui.access import Action, Role
from bot.ui.feature import DeskRow, Feature, Kept, Route
from bot.ui.lists import page_at
from bot.ui.presses import Press
from bot.ui.request import Request
from bot.ui.screen import Screen

LATEST = 100


def list_invitations(request: Request, press: views.OpenInvitations | views.Invite) -> Screen:
    """Show the links of an organisation, and whom of its people can be invited by name."""
    organisation, team = _to_invite(request, press.organisation_id)
    found = {i.id: i for i in request.store.invitations.list_to(organisation.id, many=LATEST)}
    page = page_at([*found], press.page if isinstance(press, views.OpenInvitations) else 0)
    shown = [look_into(request, found[each]) for each in page.ids]
    is_own = any(one.person_id == request.actor.id for one in team)
    back = OpenCard(organisation.id) if is_own else OpenParticipant(organisation.id)
    return views.invitations(organisation, rules.contacts_of(team), shown, page, back=back)


def invite(request: Request, press: views.Invite) -> Screen:
    organisation, team = _to_invite(request, press.organisation_id)
    rules.check_has_room(request.store.invitations.count_open(organisation.id, request.now))
    contact = next((one for one in rules.contacts_of(team) if one.id == press.contact_id), None)
    if press.contact_id and contact is None:
        raise Refusal("invitation-contact-came")
    made, address = make_link(request, organisation.id, contact)
    request.enter("invitation made", invitation=made.invitation.id, organisation=organisation.id)
    return _given(request, made, address)


def _given(request: Request, made: views.Told, address: str) -> Screen:
    """Give a link in the way in which it is passed on: forwarded in a chat, or by letter."""
    house = request.house
    if request.actor.address.channel == EMAIL:
        return views.link_by_page(made, address, house=house, language=request.language)
    return views.link(made, address, cluster=house.cluster_name)


def invite_all(request: Request, _press: Press) -> Screen:
    """Invite to every participant for whom nobody acts."""
    return invite_many(request, request.store.invitations.list_unrepresented(many=MOST_AT_ONCE))


def invite_many(request: Request, organisations: Sequence[int]) -> Screen:
    """Make a link for each organisation; one that has as many as may wait is left out."""
    count = request.store.invitations.count_open
    wanted = [one for one in organisations if count(one, request.now) < rules.MOST_OPEN]
    if not wanted:
        raise Refusal("invitation-nobody-left")
    made = [_for_contact(request, each) for each in wanted[:MOST_AT_ONCE]]
    request.enter("invitations made", organisations=len(made))
    house, language = request.house, request.language
    return views.all_links(made, house=house, language=language, now=request.local_now)


def _for_contact(request: Request, organisation_id: int) -> tuple[views.Told, str]:
    """Make a link for whom the card of an organisation names, or for any of its people."""
    team = request.store.organisations.list_representatives(organisation_id)
    return make_link(request, organisation_id, next(iter(rules.contacts_of(team)), None))


def open_one(request: Request, press: views.OpenInvitation | views.Revoke) -> Screen:
    told = look_into(request, _own(request, press.invitation_id))
    is_awaited = told.organisation is None and told.state is State.TAKEN
    return who_came(request, told) if is_awaited else views.invitation(told)


def revoke(request: Request, press: views.Revoke) -> Screen:
    invitation = _own(request, press.invitation_id)
    if not request.store.invitations.revoke(invitation.id, request.now):
        raise Refusal("invitation-cannot-be-revoked")
    request.enter("invitation revoked", invitation=invitation.id)
    return open_one(request, press)


def _own(request: Request, invitation_id: int) -> Invitation:
    """Return an invitation that somebody may look at: they could have made it."""
    invitation = request.store.invitations.get(invitation_id)
    if invitation.organisation_id is not None:
        _to_invite(request, invitation.organisation_id)
    elif Role.ORGANISER not in request.actor.roles:
        raise Refusal("invitation-none")
    return invitation


def _to_invite(
    request: Request, organisation_id: int
) -> tuple[Organisation, Sequence[Representative]]:
    """Return an organisation to which somebody may invite, with the people on its card."""
    organisation = request.store.organisations.get(organisation_id)
    team = request.store.organisations.list_representatives(organisation_id)
    is_organiser = Role.ORGANISER in request.actor.roles
    rules.check_may_invite(organisation, team, request.actor.id, is_organiser=is_organiser)
    return organisation, team


def invite_organiser(request: Request, _press: Press) -> Screen:
    made, address = make_link(request, None)
    request.enter("invitation made", invitation=made.invitation.id)
    return _given(request, made, address)


def confirm_organiser(request: Request, press: views.ConfirmOrganiser) -> Screen:
    """Let the one who came be an organiser; the others are told."""
    invitation = _settled(request, press.invitation_id, is_confirmed=True)
    taker = request.store.people.get(invitation.taken_by or 0)
    request.store.organisers.add(taker.id, request.now)
    about = request.enter("organiser added", organiser=taker.ref, by="invitation")
    said = views.confirmed(look_into(request, invitation))
    request.tell(taker, appointed(), kind="organiser", about=about)
    organisers = [o for o in request.store.organisers.list_all() if o.person_id != taker.id]
    request.tell_all(
        organisers, said, kind="organiser", about=about, of=taker.id, but=request.actor.id
    )
    return said


def decline_organiser(request: Request, press: views.DeclineOrganiser) -> Screen:
    invitation = _settled(request, press.invitation_id, is_confirmed=False)
    taker = request.store.people.get(invitation.taken_by or 0)
    about = request.enter("organiser declined", person=taker.ref)
    request.tell(taker, views.you_are_declined(), kind="organiser", about=about)
    return views.declined(look_into(request, invitation))


def _settled(request: Request, invitation_id: int, *, is_confirmed: bool) -> Invitation:
    """Say whether the right one has come; refused when a colleague said so before."""
    invitation = _own(request, invitation_id)
    is_awaited = invitation.organisation_id is None
    settle = request.store.invitations.settle
    if not (is_awaited and settle(invitation.id, request.now, is_confirmed=is_confirmed)):
        raise Refusal("invitation-settled")
    return request.store.invitations.get(invitation.id)


def list_to_confirm(request: Request) -> list[DeskRow]:
    """Return who came by a link to be an organiser and waits."""
    if Role.ORGANISER not in request.actor.roles:
        return []
    found = request.store.invitations.list_for_organisers(many=LATEST)
    came = [one for one in found if one.state(request.now) is State.TAKEN]
    return [views.desk_row(look_into(request, one)) for one in came]


def list_own(request: Request) -> Kept:
    """Return the links that the person has made or by which they came."""
    found = request.store.invitations.list_of(request.actor.id)
    return Kept("kept-invitations", [views.own(look_into(request, one)) for one in found])


FEATURE = Feature(
    routes=(
        Route(views.OpenInvitations, list_invitations, Action.ADMIT_REPRESENTATIVES),
        Route(views.Invite, invite, Action.ADMIT_REPRESENTATIVES, fresh=list_invitations),
        Route(views.OpenInvitation, open_one, Action.ADMIT_REPRESENTATIVES),
        Route(views.Revoke, revoke, Action.ADMIT_REPRESENTATIVES, fresh=open_one),
        Route(views.InviteAll, invite_all, Action.EXCLUDE, fresh=list_participants),
        Route(
            views.InviteOrganiser, invite_organiser, Action.MANAGE_ORGANISERS, fresh=list_organisers
        ),
        Route(views.ConfirmOrganiser, confirm_organiser, Action.MANAGE_ORGANISERS, fresh=open_one),
        Route(views.DeclineOrganiser, decline_organiser, Action.MANAGE_ORGANISERS, fresh=open_one),
    ),
    tasks=(list_to_confirm,),
    personal_data=(list_own,),
)
