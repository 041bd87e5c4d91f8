"""Creating invitations, loading their details, and admitting invited people."""

from __future__ import annotations

import html
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.address import EMAIL, TELEGRAM
from bot.home.my_tasks import with_organisation_tasks
from bot.people.accounts.rules import Identity
from bot.people.application_review.services import add_representative
from bot.people.applications.rules import PENDING_STATUSES, ApplicationKind, is_contact
from bot.people.applications.services import create_application
from bot.people.invitations import rules, views
from bot.people.invitations.rules import EmailContact, EmailStatus, Invitation
from bot.people.organisations.rules import Organisation, Representative
from bot.people.powers_of_attorney.views import contact_welcome_notice
from bot.people.second_approval.rules import ProposalKind
from bot.people.second_approval.services import (
    create_proposal,
    get_auto_approval_time,
    renew_if_voter_changed,
    request_voting_right_approvals,
)
from bot.people.staff.rules import generate_link_code
from bot.ui.feature import id_from_key
from bot.ui.request import Context, Notification, Request
from bot.ui.screen import Markup, Screen, screen

CONTACT_EMAIL = "contact email"
"""The message kind that goes to a listed address. Keys start with the invitation's id."""


@dataclass(frozen=True)
class ContactEmail:
    """An email for a contact who has not joined."""

    contact: EmailContact
    inviter_id: int
    """The organiser in whose name a link is created, if the contact has no usable one."""
    message: Screen | Callable[[str], Screen]
    """A screen loses its buttons, which need an account, unless built from the link's code."""


def load_details(context: Context, invitation: Invitation) -> views.InvitationDetails:
    """Load the organisation, contact and names that an invitation refers to."""
    store = context.store
    organisation_id = invitation.organisation_id
    contact = None
    if organisation_id and invitation.contact_id:
        people = store.organisations.list_representatives(organisation_id)
        contact = rules.find_contact(people, invitation.contact_id)
    return views.InvitationDetails(
        invitation,
        invitation.state(context.now),
        store.organisations.get(organisation_id) if organisation_id else None,
        inviter_name=store.people.get(invitation.made_by).name,
        contact=contact,
        invitee_name=store.people.get(invitation.taken_by).name if invitation.taken_by else None,
    )


def build_organiser_confirmation(context: Context, details: views.InvitationDetails) -> Screen:
    """Build the screen that asks whether the right person accepted an organiser invitation.

    It shows their email address or Telegram profile, because anyone can choose any name.
    """
    person = context.store.people.get(details.invitation.taken_by or 0)
    identities = context.store.people.list_identities(person.id)
    accounts = ", ".join(_identity_html(identity, person.name) for identity in identities)
    return views.confirm_organiser_screen(details, Markup(accounts))


def _identity_html(identity: Identity, name: str | None) -> str:
    if identity.channel != TELEGRAM:
        return html.escape(identity.address)
    label = html.escape(name or identity.address)
    return f'<a href="tg://user?id={identity.address}">{label}</a> (Telegram)'


def create_invitations(
    request: Request, addressees: Sequence[tuple[Organisation | None, Representative | None]]
) -> list[views.InvitationDetails]:
    """Save a single-use invitation for each (organisation, contact); return them with their URLs.

    Without an organisation it invites an organiser. Only a hash of the code is stored, so the URLs
    cannot be shown again.
    """
    actor, app = request.actor, request.app
    new = [
        rules.NewInvitation(
            generate_link_code(),
            actor.id,
            actor.address.channel,
            organisation.id if organisation else None,
            contact.id if contact else None,
        )
        for organisation, contact in addressees
    ]
    saved = request.store.invitations.add_all(new, request.now)
    has_both_channels = {TELEGRAM, EMAIL} <= set(app.channels)
    return [
        views.InvitationDetails(
            invitation,
            rules.InvitationState.OPEN,
            organisation,
            actor.name,
            contact,
            url=app.start_link(link.code),
            web_url=app.web_start_link(link.code) if has_both_channels else "",
        )
        for link, invitation, (organisation, contact) in zip(new, saved, addressees, strict=True)
    ]


def admit_invitee(
    request: Request,
    details: views.InvitationDetails,
    organisation: Organisation,
    answers: dict[str, str],
    *,
    named_by: int,
) -> Screen:
    """Add the user to the organisation without review, notify the inviter, return a welcome.

    For contacts, and for a first representative who needs no approval of their own. An open
    proposal of the voting right is renewed to name them. `named_by` is whoever chose the user.

    Returns the receipt and queues a delayed copy, sent only if the reply is not delivered.
    """
    store, actor, invitation_id = request.store, request.actor, details.invitation.id
    key, inviter = f"invitation:{invitation_id}", store.people.get(details.invitation.made_by)
    answers = {**answers, "name": store.people.find_fixed_name(actor.id) or answers["name"]}
    store.people.rename(actor.id, answers["name"])
    add_representative(request, actor.id, answers, organisation, key=key, named_by=named_by)
    entry_hash = request.audit(
        "representative invited",
        invitation=invitation_id,
        organisation=organisation.id,
        person=actor.ref,
    )
    message = views.invitation_accepted_notice(organisation, answers)
    request.notify(
        inviter, message, kind="invitation accepted", key=entry_hash, mentions_id=actor.id
    )
    if is_contact(answers):
        return request.queue_receipt(contact_welcome_notice(organisation), key=entry_hash)
    vote = store.proposals.find_open_vote(organisation.id)
    if vote and renew_if_voter_changed(request, vote):
        request_voting_right_approvals(request)
        vote = store.proposals.find_open_vote(organisation.id)
    votes_from = get_auto_approval_time(request, vote) if vote else None
    welcome = views.invitee_welcome_screen(organisation, votes_from=votes_from)
    message = with_organisation_tasks(request, organisation.id, welcome)
    return request.queue_receipt(message, key=entry_hash)


def propose_invitee(
    request: Request, organisation: Organisation, answers: Mapping[str, str], *, proposed_by: int
) -> Screen:
    """Propose the user as an organisation's first representative, in their inviter's name.

    Returns the receipt and queues a delayed copy, sent only if the reply is not delivered.
    """
    requisites = organisation.details
    answers = {**answers, "short_name": requisites.short_name}
    application = create_application(
        request, ApplicationKind.JOINING, requisites.inn, answers, organisation.id
    )
    proposal = create_proposal(
        request,
        ProposalKind.MANDATE,
        organisation.id,
        application_id=application.id,
        proposed_by=proposed_by,
    )
    request.audit("mandate proposed", application=application.id, organisation=organisation.id)
    request_voting_right_approvals(request)
    effective_at = get_auto_approval_time(request, proposal)
    receipt = views.mandate_pending_receipt(organisation, effective_at=effective_at)
    return request.queue_receipt(receipt, key=f"application:{application.id}")


def list_email_contacts(context: Context) -> list[EmailContact]:
    """Return the contacts with an address who have not joined; [] if the bot sends no email."""
    has_email = EMAIL in context.app.channels
    return context.store.invitations.list_email_contacts(context.now) if has_email else []


def load_unrepresented(context: Context) -> views.Unrepresented:
    store = context.store
    ids = store.invitations.list_unrepresented_organisation_ids(limit=rules.MAX_BULK_INVITATIONS)
    contacts = [c for c in list_email_contacts(context) if c.organisation_id in ids]
    reached_ids = {c.organisation_id for c in contacts if c.status is not EmailStatus.FAILED}
    organisations = store.organisations.get_many(ids)
    others = [organisations[id_] for id_ in ids if id_ not in reached_ids]
    return views.Unrepresented(contacts, others)


def list_reachable_contacts(context: Context) -> list[EmailContact]:
    """Return the contacts whom `notify_contacts` is expected to reach."""
    unreachable = {EmailStatus.REVOKED, EmailStatus.FAILED}
    return [
        contact for contact in list_email_contacts(context) if contact.status not in unreachable
    ]


def notify_contacts(
    context: Context,
    notice: Screen,
    *,
    summary: Screen,
    meeting_id: int,
    key: str,
    contacts: Sequence[EmailContact] | None = None,
) -> None:
    """Email a notice once to each address of contacts who have not joined, unless it is stopped.

    Its link works at least until the meeting. A notice over the address's limit is postponed. If
    one about this meeting is already waiting, `summary`, the meeting as it is now, replaces both.
    `contacts` narrows the recipients.
    """
    invitations, topic = context.store.invitations, f"meeting:{meeting_id}:"
    starts = context.store.meetings.get(meeting_id).plan.starts
    contacts = list_email_contacts(context) if contacts is None else contacts
    addressees = _list_addressees(context, contacts)
    addresses = [contact.email for contact, _ in addressees]
    replaced = invitations.cancel_postponed_emails(addresses, topic, context.now)
    emails = [
        ContactEmail(contact, inviter_id, summary if contact.email in replaced else notice)
        for contact, inviter_id in addressees
    ]
    invitation_ids = email_contacts(context, emails, key=topic + key)
    invitations.extend(dict.fromkeys(invitation_ids, starts))


def notify_organisation_contacts(
    context: Context, organisation_id: int, build_notice: Callable[[str], Screen], *, key: str
) -> None:
    """Email a notice, once per `key`, to an organisation's contacts who have not joined.

    `build_notice` gets the code of the contact's link, for buttons that use `find_link_holder`.
    """
    contacts = [c for c in list_reachable_contacts(context) if c.organisation_id == organisation_id]
    emails = [
        ContactEmail(contact, inviter_id, build_notice)
        for contact, inviter_id in _list_addressees(context, contacts)
    ]
    email_contacts(context, emails, key=key)


def _list_addressees(
    context: Context, contacts: Sequence[EmailContact]
) -> list[tuple[EmailContact, int]]:
    """Return a contact for each address that is not stopped, with the organiser who invites it."""
    organiser_ids = context.store.organisers.list_ids()
    by_address: dict[str, tuple[EmailContact, int]] = {}
    for contact in contacts if organiser_ids else ():
        if contact.status is not EmailStatus.REVOKED:
            inviter_id = contact.named_by if contact.named_by in organiser_ids else None
            by_address.setdefault(contact.email.lower(), (contact, inviter_id or organiser_ids[0]))
    return list(by_address.values())


def plan_email_times(context: Context, contacts: Sequence[EmailContact]) -> list[datetime]:
    """Return when each contact may get an email, if all get one. The limit is per address."""
    addresses = [contact.email.lower() for contact in contacts]
    since = context.now - rules.EMAIL_BURST_WINDOW
    recent = context.store.invitations.list_email_times(addresses, since=since)
    times = []
    for address in addresses:
        times.append(rules.next_email_time(recent[address], context.now))
        recent[address].append(times[-1])
    return times


def email_contacts(context: Context, emails: Sequence[ContactEmail], *, key: str) -> list[int]:
    """Queue messages with links to join and to opt out, and return the invitations' ids."""
    links = _get_or_create_links(context, emails)
    times = plan_email_times(context, [email.contact for email in emails])
    notifications, expiry_by_id = [], {}
    for email, due_at in zip(emails, times, strict=True):
        invitation_id, code = links[email.contact.id]
        notice = email.message(code) if callable(email.message) else screen(*email.message.blocks)
        expiry_by_id[invitation_id] = due_at + rules.INVITATION_TTL
        notifications.append(
            Notification(
                email.contact,
                views.contact_email(notice, email.contact, code, context.app),
                kind=CONTACT_EMAIL,
                key=f"{invitation_id}:{key}",
                not_before=due_at,
                expires_at=expiry_by_id[invitation_id],
            )
        )
    context.store.invitations.extend(expiry_by_id)
    context.notify_each(notifications)
    return list(expiry_by_id)


def _get_or_create_links(
    context: Context, emails: Sequence[ContactEmail]
) -> dict[int, tuple[int, str]]:
    """Return {contact id: (invitation id, code)}. A contact keeps a link while it is usable."""
    links, missing = {}, []
    for email in emails:
        contact = email.contact
        if contact.invitation_id and contact.code:
            links[contact.id] = contact.invitation_id, contact.code
        else:
            missing.append(
                rules.NewInvitation(
                    generate_link_code(),
                    email.inviter_id,
                    None,
                    contact.organisation_id,
                    contact.id,
                    contact.id,
                )
            )
    saved = context.store.invitations.add_all(missing, context.now)
    for new, invitation in zip(missing, saved, strict=True):
        links[new.contact_id or 0] = invitation.id, new.code
    return links


def find_emailed_contact(context: Context, invitation: Invitation) -> Representative | None:
    """Return the contact at whose current address the link arrived, whatever its state."""
    contact_id = invitation.emailed_to
    return context.store.mandates.find_holder(contact_id) if contact_id else None


def find_link_holder(request: Request, code: str) -> tuple[int, int] | None:
    """Return (organisation id, person id) of whom an emailed link stands for; None if it has ended.

    That is the contact or, once the user has joined or applied with the link, the user.
    """
    invitation = request.store.invitations.find_by_code(code)
    if not (invitation and invitation.organisation_id) or invitation.revoked_at:
        return None
    organisation_id, actor = invitation.organisation_id, request.actor
    if actor.person_id and invitation.taken_by == actor.person_id:
        own_ids = set(request.store.organisations.list_ids_for_person(actor.id))
        own_ids |= {
            application.organisation_id
            for application in request.store.applications.list_for_person(actor.id)
            if application.organisation_id and application.status in PENDING_STATUSES
        }
        if organisation_id in own_ids:
            return organisation_id, actor.id
    is_current = request.now < invitation.expires_at
    contact = find_emailed_contact(request, invitation) if is_current else None
    return (organisation_id, contact.person_id) if contact else None


def can_email_contact(context: Context, _person_id: int, key: str) -> bool:
    return context.store.invitations.can_email(id_from_key(key))
