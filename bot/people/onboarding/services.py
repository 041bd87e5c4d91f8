"""Creating invitations, loading their details, and admitting invited people."""

from __future__ import annotations

import html
from dataclasses import replace

from bot.address import EMAIL, TELEGRAM
from bot.home.menu.services import with_what_awaits
from bot.people.application_review.services import let_act
from bot.people.applications.rules import is_contact
from bot.people.onboarding import views
from bot.people.onboarding.rules import Invitation, contacts_of
from bot.people.organisations.rules import Organisation, Representative
from bot.people.powers_of_attorney.views import welcome_contact
from bot.people.privacy.rules import Identity
from bot.people.second_approval.rules import Act
from bot.people.second_approval.services import effective_at
from bot.people.staff.rules import new_code
from bot.ui.request import Context, Request
from bot.ui.screen import Markup, Screen


def look_into(context: Context, invitation: Invitation) -> views.Told:
    store, where, number = context.store, invitation.organisation_id, invitation.contact_id
    team = store.organisations.list_representatives(where) if where and number else []
    return views.Told(
        invitation,
        invitation.state(context.now),
        store.organisations.get(where) if where else None,
        maker=store.people.get(invitation.made_by).name,
        contact=next((one for one in contacts_of(team) if one.id == number), None),
        taker=store.people.get(invitation.taken_by).name if invitation.taken_by else "",
    )


def who_came(context: Context, told: views.Told) -> Screen:
    """Build the screen that asks whether the right person accepted an organiser invitation.

    It shows their email address or Telegram profile, because anyone can choose any name.
    """
    person = context.store.people.get(told.invitation.taken_by or 0)
    known = context.store.people.list_identities(person.id)
    return views.came(told, Markup(", ".join(_account(one, person.name) for one in known)))


def _account(identity: Identity, name: str) -> str:
    if identity.channel != TELEGRAM:
        return html.escape(identity.address)
    return f'<a href="tg://user?id={identity.address}">{html.escape(name)}</a> (Telegram)'


def make_link(
    context: Context, organisation_id: int | None, contact: Representative | None = None
) -> tuple[views.Told, str]:
    """Save a single-use invitation and return (details, URL).

    Without `organisation_id` it invites an organiser. Only a hash of the code is stored, so the URL
    cannot be shown again.
    """
    code = new_code()
    made = context.store.invitations.make(
        code,
        by=context.actor_id,
        now=context.now,
        organisation_id=organisation_id,
        contact_id=contact.id if contact else None,
    )
    app_context, told = context.app, look_into(context, made)
    has_choice = {TELEGRAM, EMAIL} <= set(app_context.channels)
    page = app_context.page_with(code) if has_choice else ""
    return replace(told, page=page), app_context.link_with(code)


def seat_first(
    request: Request, told: views.Told, organisation: Organisation, answers: dict[str, str]
) -> Screen:
    """Add the user to the organisation without review, notify the inviter, return a welcome.

    For contacts, and for the first representative of an organisation without a voting right.
    """
    store, actor, number = request.store, request.actor, told.invitation.id
    about, maker = f"invitation:{number}", store.people.get(told.invitation.made_by)
    let_act(request, actor.id, answers, organisation, about=about, named_by=maker.id)
    store.people.rename(actor.id, answers["name"])
    link = request.audit(
        "representative invited", invitation=number, organisation=organisation.id, person=actor.ref
    )
    said = views.came_arrivals(organisation, answers)
    request.notify(maker, said, kind="invitation accepted", key=link, mentions_id=actor.id)
    if is_contact(answers):
        return request.give_receipt(welcome_contact(organisation), key=link)
    proposals = store.proposals.list_about(organisation.id)
    votes = [effective_at(request, one) for one in proposals if one.act is Act.VOTE]
    welcome = views.welcome(organisation, votes_from=next(iter(votes), None))
    said = with_what_awaits(request, organisation.id, welcome)
    return request.give_receipt(said, key=link)
