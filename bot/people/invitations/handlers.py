"""Creating and accepting invitations for representatives and organisers."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from bot.address import EMAIL
from bot.home.inquiries.views import ask_organisers_button
from bot.home.menu.views import menu_button, notice_screen
from bot.people import callbacks
from bot.people.accounts.forms import PERSON_NAME_FORM
from bot.people.applications.forms import INVITEE_FORM, SHORT_INVITEE_FORM
from bot.people.applications.handlers import submit_joining
from bot.people.applications.rules import is_contact
from bot.people.applications.services import schedule_draft_reminder
from bot.people.invitations import rules, services, views
from bot.people.invitations.rules import Invitation, InvitationState
from bot.people.organisations.rules import Basis, Organisation, Representative
from bot.people.privacy.services import erase_with_mentions
from bot.people.representatives.services import remove_contact
from bot.people.second_approval.rules import ProposalKind
from bot.people.second_approval.services import (
    create_proposal,
    needs_approved_voter,
    request_approval,
)
from bot.people.staff.handlers import show_organisers
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import Feature, FormRoute, PersonalData, Route, Task, always_send
from bot.ui.forms.engine import REVIEW_STEP, Draft, new_draft, revalidate
from bot.ui.forms.services import open_form, submit_draft
from bot.ui.i18n import refusal_text
from bot.ui.permissions import Permission, Role
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text, screen


def show_invitations(request: Request, callback: callbacks.OrganisationCallback) -> Screen:
    """Show an organisation's invitations, and buttons to invite its contacts or anyone else."""
    organisation, representatives = _get_invitable_organisation(request, callback.organisation_id)
    invitations = request.store.invitations.list_for_organisation(organisation.id)
    details = [services.load_details(request, invitation) for invitation in invitations]
    is_own = any(person.person_id == request.actor.id for person in representatives)
    back_type = callbacks.ShowOrganisation if is_own else callbacks.ShowParticipant
    back = back_type(organisation.id)
    contacts = rules.filter_contacts(representatives)
    return views.invitations_screen(organisation, contacts, details, back=back)


def invite_representative(request: Request, callback: callbacks.InviteRepresentative) -> Screen:
    """Create a single-use invitation to an organisation and show the link to pass on.

    Raises:
        Refusal: If too many links are open, or the contact is gone.
    """
    organisation, representatives = _get_invitable_organisation(request, callback.organisation_id)
    open_counts = request.store.invitations.count_open([organisation.id], request.now)
    rules.check_open_invitation_limit(open_counts.get(organisation.id, 0))
    contact = rules.find_contact(representatives, callback.contact_id)
    if callback.contact_id and contact is None:
        raise Refusal("invitation-contact-came")
    [details] = services.create_invitations(request, [(organisation, contact)])
    request.audit("invitation made", invitation=details.invitation.id, organisation=organisation.id)
    return _share_link_screen(request, details)


def _share_link_screen(request: Request, details: views.InvitationDetails) -> Screen:
    if request.actor.address.channel == EMAIL:
        return views.email_share_screen(details, request.app, request.language)
    return views.telegram_share_screen(details, cluster_name=request.app.cluster_name)


def show_unrepresented(request: Request, _callback: Callback) -> Screen:
    progress = request.store.invitations.get_progress()
    return views.unrepresented_screen(services.load_unrepresented(request), progress)


def email_invitations(request: Request, callback: callbacks.EmailInvitations) -> Screen:
    """Queue an invitation for each previewed contact; raise Refusal if the list has changed.

    A contact whose address is over its limit stays on the list, so as not to delay meeting notices.
    """
    unrepresented, actor = services.load_unrepresented(request), request.actor
    if callback.fingerprint != unrepresented.fingerprint:
        raise Refusal("invitation-recipients-changed")
    key = request.audit("invitations emailed", contacts=len(unrepresented.recipients))
    times = services.plan_email_times(request, unrepresented.recipients)
    emails = [
        services.ContactEmail(
            contact, actor.id, views.invitation_email(contact, actor.name, request.app.cluster_name)
        )
        for contact, due_at in zip(unrepresented.recipients, times, strict=True)
        if due_at == request.now
    ]
    services.email_contacts(request, emails, key=key)
    receipt = [Text.of("invitation-queued", count=len(emails))]
    if len(emails) < len(unrepresented.recipients):
        receipt.append(Text("invitation-email-limit"))
    return show_unrepresented(request, callback).prepend(*receipt)


def invite_unrepresented(request: Request, _callback: Callback) -> Screen:
    """Create invitation links, as files, for unrepresented participants that no email reaches.

    Each link is addressed to the organisation's first contact, if it has one. Organisations at the
    limit of open links are skipped.
    """
    organisations = services.load_unrepresented(request).without_email
    ids = [organisation.id for organisation in organisations]
    counts = request.store.invitations.count_open(ids, request.now)
    people = request.store.organisations.list_representatives_by_organisation()
    addressees = [
        (each, next(iter(rules.filter_contacts(people.get(each.id, []))), None))
        for each in organisations
        if counts.get(each.id, 0) < rules.MAX_OPEN_INVITATIONS
    ]
    links = services.create_invitations(request, addressees)
    if not links:
        raise Refusal("invitation-nobody-left")
    request.audit("invitations made", organisations=len(links))
    return views.bulk_invitations_screen(links, request.app, request.language, request.local_now)


def show_invitation(
    request: Request, callback: callbacks.ShowInvitation | callbacks.RevokeInvitation
) -> Screen:
    """Show an invitation's state, or ask to confirm the new organiser who accepted it."""
    invitation = request.store.invitations.get(callback.invitation_id)
    details = services.load_details(request, invitation)
    if details.organisation is None and details.state is InvitationState.TAKEN:
        return services.build_organiser_confirmation(request, details)
    return views.invitation_screen(details)


def revoke_invitation(request: Request, callback: callbacks.RevokeInvitation) -> Screen:
    """Disable an invitation's link and journal it; refuse if it is completed or revoked."""
    invitation = request.store.invitations.get(callback.invitation_id)
    if not request.store.invitations.revoke(invitation.id, request.now):
        raise Refusal("invitation-cannot-be-revoked")
    request.audit("invitation revoked", invitation=invitation.id)
    return show_invitation(request, callback)


def _get_invitable_organisation(
    request: Request, organisation_id: int
) -> tuple[Organisation, Sequence[Representative]]:
    organisation = request.store.organisations.get(organisation_id)
    if not organisation.is_confirmed:
        raise Refusal("directory-missing")
    return organisation, request.store.organisations.list_representatives(organisation_id)


def invite_organiser(request: Request, _callback: Callback) -> Screen:
    """Create a single-use link for a new organiser, who must be confirmed after accepting."""
    [details] = services.create_invitations(request, [(None, None)])
    request.audit("invitation made", invitation=details.invitation.id)
    return _share_link_screen(request, details)


def confirm_organiser(request: Request, callback: callbacks.ConfirmOrganiser) -> Screen:
    """Propose the person who accepted the invitation as an organiser."""
    invitation = _decide_organiser_invitation(request, callback.invitation_id, is_confirmed=True)
    proposal = create_proposal(request, ProposalKind.ORGANISER, person_id=invitation.taken_by)
    return request_approval(request, proposal)


def decline_organiser(request: Request, callback: callbacks.DeclineOrganiser) -> Screen:
    """Reject the person who accepted an organiser invitation, and notify them."""
    invitation = _decide_organiser_invitation(request, callback.invitation_id, is_confirmed=False)
    invitee = request.store.people.get(invitation.taken_by or 0)
    entry_hash = request.audit("organiser declined", person=invitee.ref)
    request.notify(
        invitee,
        notice_screen("invitation-you-are-declined", ask_organisers_button()),
        kind="organiser",
        key=entry_hash,
    )
    return screen(
        Text.of("invitation-organiser-declined", name=invitee.name), buttons=[menu_button()]
    )


def _decide_organiser_invitation(
    request: Request, invitation_id: int, *, is_confirmed: bool
) -> Invitation:
    invitation = request.store.invitations.get(invitation_id)
    is_for_organiser = invitation.organisation_id is None
    complete = request.store.invitations.complete
    if not (is_for_organiser and complete(invitation.id, request.now, is_confirmed=is_confirmed)):
        raise Refusal("invitation-settled")
    return request.store.invitations.get(invitation.id)


def list_organiser_confirmation_tasks(request: Request) -> list[Task]:
    """Return, for organisers, a task for each invited organiser who awaits confirmation."""
    if Role.ORGANISER not in request.actor.roles:
        return []
    return [
        views.organiser_confirmation_task(services.load_details(request, invitation))
        for invitation in request.store.invitations.list_unconfirmed_organisers()
    ]


def invitations_personal_data(request: Request) -> PersonalData:
    """Return the /mydata section with the invitations that the user created or accepted."""
    invitations = request.store.invitations.list_for_person(request.actor.id)
    details = [services.load_details(request, invitation) for invitation in invitations]
    return PersonalData("data-invitations", [*map(views.invitation_personal_data_text, details)])


def open_invitation(request: Request, code: str, *, invitation_seen: bool = False) -> Screen | None:
    """Offer or resume the invitation with this code; return None if there is none.

    With `invitation_seen` (above the consent request), an invitation to an organisation that names
    no contact is accepted without asking again.
    """
    invitation = request.store.invitations.find_by_code(code)
    if invitation is None:
        return None
    try:
        with request.store.savepoint():
            details = load_usable_invitation(request, invitation)
            is_for_anyone = details.organisation is not None and details.contact is None
            if details.state is InvitationState.TAKEN or (invitation_seen and is_for_anyone):
                return _continue_registration(request, _reserve_invitation(request, details))
            return views.accept_invitation_screen(details, code)
    except Refusal as refusal:
        return request.app.show_home(request, None).prepend(refusal_text(refusal))


def load_usable_invitation(request: Request, invitation: Invitation) -> views.InvitationDetails:
    """Load an invitation's details; raise Refusal if this visitor cannot accept it."""
    store = request.store
    visitor_id = request.actor.person_id
    organisation_id = invitation.organisation_id
    rules.check_invitation_available(invitation, request.now, visitor_id=visitor_id)
    details = services.load_details(request, invitation)
    representatives = (
        store.organisations.list_representatives(organisation_id) if organisation_id else []
    )
    organiser_ids = store.organisers.list_ids()
    rules.check_invitation_applicable(
        invitation, details.organisation, representatives, organiser_ids, visitor_id=visitor_id
    )
    return details


def show_received_invitation(
    request: Request, callback: callbacks.InvitationCodeCallback
) -> Screen:
    """Show or resume the invitation in the callback, falling back to the home screen.

    Resuming opens the invitee's form and schedules a reminder, or submits it if it is complete.
    """
    if request.actor.person_id is None:
        return request.app.show_home(request, None)
    return open_invitation(request, callback.code) or request.app.show_home(request, None)


def accept_invitation(request: Request, callback: callbacks.InvitationCodeCallback) -> Screen:
    """Reserve an invitation for the user and continue their registration.

    A representative is asked for any missing details; an organiser waits for confirmation.

    Notifies an organiser's inviter, or schedules a reminder for a representative's open form.

    Raises:
        Refusal: If the invitation is no longer valid or someone else accepted it first.
    """
    details = _get_invitation_by_code(request, callback)
    is_addressee = isinstance(callback, callbacks.AcceptInvitation)
    reserved = _reserve_invitation(request, details, is_contact=is_addressee)
    return _continue_registration(request, reserved)


def _get_invitation_by_code(
    request: Request, callback: callbacks.InvitationCodeCallback
) -> views.InvitationDetails:
    invitation = request.store.invitations.find_by_code(callback.code)
    if invitation is None:
        raise Refusal("button-expired")
    return load_usable_invitation(request, invitation)


def _reserve_invitation(
    request: Request, details: views.InvitationDetails, *, is_contact: bool = True
) -> views.InvitationDetails:
    if details.state is InvitationState.TAKEN:
        return details
    invitations = request.store.invitations
    invitation_id = details.invitation.id
    actor = request.actor
    if not invitations.reserve(invitation_id, actor.id, request.now, is_contact=is_contact):
        raise Refusal("invitation-used")
    reserved = services.load_details(request, invitations.get(invitation_id))
    if reserved.organisation is None:
        inviter = request.store.people.get(reserved.invitation.made_by)
        notice = services.build_organiser_confirmation(request, reserved)
        request.notify(
            inviter, notice, kind="organiser came", key=str(invitation_id), mentions_id=actor.id
        )
    return reserved


def _continue_registration(request: Request, details: views.InvitationDetails) -> Screen:
    """Ask for the missing details, or submit the form at once if none are missing."""
    if details.organisation is None:
        return _show_awaiting_confirmation(request, details)
    invitation_id, now = details.invitation.id, request.local_now
    is_strict = request.store.cluster_settings.get().requires_identifiers
    form = INVITEE_FORM if is_strict else SHORT_INVITEE_FORM
    if request.store.drafts.find(request.actor.id, form.name, invitation_id):
        return open_form(request, form, subject_id=invitation_id)
    answers = _prefill_answers(request, details.contact)
    if not is_strict and answers.get("basis") == Basis.POWER_OF_ATTORNEY:
        del answers["basis"]  # only under Russian law does it follow from the position
    draft = new_draft(form, subject_id=invitation_id, answers=answers)
    draft = revalidate(form, draft, now=now)
    if draft.step == REVIEW_STEP:
        return submit_draft(request, request.app.forms[form.name], draft)
    schedule_draft_reminder(request, form.name, invitation_id)
    return open_form(request, form, subject_id=invitation_id, answers=draft.answers)


def _show_awaiting_confirmation(request: Request, details: views.InvitationDetails) -> Screen:
    notice = screen(
        Text.of("invitee-organiser-pending", inviter=details.inviter_name), buttons=[menu_button()]
    )
    if request.actor.name:
        return notice
    return open_form(request, PERSON_NAME_FORM).prepend(*notice.blocks)


def _prefill_answers(request: Request, contact: Representative | None) -> dict[str, str]:
    if contact is not None:
        return rules.answers_from_contact(contact)
    organisations, person_id = request.store.organisations, request.actor.id
    for organisation in organisations.list_for_person(person_id):
        for representative in organisations.list_representatives(organisation.id):
            if representative.person_id == person_id:
                return rules.answers_from_other_mandate(representative)
    return {}


def submit_invitee_details(request: Request, draft: Draft) -> Screen:
    """Complete an invitation, and admit the invitee or send them for approval.

    If the organisation has ever had a representative, this becomes an ordinary request to join.
    Otherwise they are admitted at once, unless they would get a vote after the cluster's first
    ballot through a link that one organiser controlled: that needs a second approval. If that
    organiser's proposal of the voting right is still open, its approval covers both.

    Returns the receipt and queues a delayed copy, sent only if the reply is not delivered.
    """
    details, organisation = _get_reserved_invitation(request, draft.subject)
    invitations, inviter_id = request.store.invitations, details.invitation.made_by
    is_preapproved = invitations.is_preapproved(draft.subject)
    addressee = services.find_emailed_contact(request, details.invitation)
    if addressee and addressee.named_by:
        inviter_id = addressee.named_by  # who entered the address chose the recipient
    invitations.complete(draft.subject, request.now, is_confirmed=True)
    if details.contact:
        remove_contact(request, details.contact, successor_id=request.actor.id)
    representatives = request.store.organisations.list_representatives(organisation.id)
    is_first = request.store.mandates.can_admit(organisation.id, request.actor.id)
    is_represented = any(person.is_voting for person in representatives)
    if is_represented or not is_first:
        return submit_joining(request, replace(draft, subject=organisation.id))
    vote = request.store.proposals.find_open_vote(organisation.id)
    is_approved_with_vote = vote is not None and vote.proposed_by == inviter_id
    is_exempt = is_preapproved or is_approved_with_vote or is_contact(draft.answers)
    if is_exempt or not needs_approved_voter(request, organisation):
        return services.admit_invitee(
            request, details, organisation, dict(draft.answers), named_by=inviter_id
        )
    return services.propose_invitee(request, organisation, draft.answers, proposed_by=inviter_id)


def _get_reserved_invitation(
    request: Request, invitation_id: int
) -> tuple[views.InvitationDetails, Organisation]:
    invitation = request.store.invitations.get(invitation_id)
    details = load_usable_invitation(request, invitation)
    if details.organisation is None:
        raise Refusal("invitation-none")
    return details, details.organisation


def ask_to_erase_contact(request: Request, callback: callbacks.AskToEraseContact) -> Screen:
    _, contact = _get_invited_contact(request, callback)
    return views.confirm_contact_erasure_screen(contact, callback.code)


def erase_contact(request: Request, callback: callbacks.EraseContact) -> Screen:
    """Erase the contact named in an invitation, at their request, and notify the inviter.

    The link is enough: the contact does not have to give consent first. An emailed link proves
    access to the address, so it erases every contact with that address.
    """
    invitation, addressee = _get_invited_contact(request, callback)
    store, contacts = request.store, [addressee]
    notified_id = invitation.made_by
    if invitation.emailed_to and addressee.email:
        ids = store.invitations.list_contact_ids(addressee.email)
        contacts = [store.mandates.get_holder(contact_id) for contact_id in ids]
        organiser_ids = store.organisers.list_ids()
        if organiser_ids and notified_id not in organiser_ids:
            notified_id = organiser_ids[0]
    for contact in contacts:
        erase_with_mentions(request, contact.person_id)
        entry_hash = store.journal.append(
            "contact erased",
            actor_ref=contact.ref,
            details={"person": contact.ref},
            now=request.now,
        )
        name = store.organisations.get(contact.organisation_id).name
        notice = notice_screen("invitee-contact-erased", name=name)
        request.notify(store.people.get(notified_id), notice, kind="contact erased", key=entry_hash)
    return screen(Text("invitee-erased"))


def _get_invited_contact(
    request: Request, callback: callbacks.InvitationCodeCallback
) -> tuple[Invitation, Representative]:
    """An emailed link is valid for opting out in any state; another, only while it is usable."""
    invitation = request.store.invitations.find_by_code(callback.code)
    if invitation is None:
        raise Refusal("button-expired")
    contact = services.find_emailed_contact(request, invitation)
    contact = contact or load_usable_invitation(request, invitation).contact
    if contact is None or not rules.filter_contacts([contact]):
        raise Refusal("invitation-contact-came")
    return invitation, contact


def is_organiser_confirmation_pending(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the invitation whose id is `key` is accepted but not yet decided."""
    invitation = context.store.invitations.get(int(key))
    return invitation.state(context.now) is InvitationState.TAKEN


_inviter_route = partial(Route, permission=Permission.MANAGE_PEOPLE)
_bulk_route = partial(Route, permission=Permission.MANAGE)
_organiser_route = partial(Route, permission=Permission.MANAGE)
_invitee_route = partial(Route, refresh=show_received_invitation)

FEATURE = Feature(
    routes=(
        _inviter_route(callbacks.ShowInvitations, show_invitations),
        _inviter_route(
            callbacks.InviteRepresentative, invite_representative, refresh=show_invitations
        ),
        _inviter_route(callbacks.ShowInvitation, show_invitation),
        _inviter_route(callbacks.RevokeInvitation, revoke_invitation, refresh=show_invitation),
        _bulk_route(callbacks.ShowUnrepresented, show_unrepresented),
        _bulk_route(callbacks.EmailInvitations, email_invitations, refresh=show_unrepresented),
        _bulk_route(
            callbacks.InviteUnrepresented, invite_unrepresented, refresh=show_unrepresented
        ),
        _organiser_route(callbacks.InviteOrganiser, invite_organiser, refresh=show_organisers),
        _organiser_route(callbacks.ConfirmOrganiser, confirm_organiser, refresh=show_invitation),
        _organiser_route(callbacks.DeclineOrganiser, decline_organiser, refresh=show_invitation),
        _invitee_route(callbacks.AcceptInvitation, accept_invitation, Permission.USE_OWN_DATA),
        _invitee_route(
            callbacks.AcceptColleagueInvitation, accept_invitation, Permission.USE_OWN_DATA
        ),
        Route(callbacks.AskToEraseContact, ask_to_erase_contact, Permission.PUBLIC),
        _invitee_route(callbacks.EraseContact, erase_contact, Permission.PUBLIC),
    ),
    tasks=(list_organiser_confirmation_tasks,),
    personal_data=(invitations_personal_data,),
    forms=tuple(
        FormRoute(
            form,
            Permission.USE_OWN_DATA,
            submit_invitee_details,
            lambda request, _subject: request.app.show_home(request, None),
            subject="invitation",
            precondition=_get_reserved_invitation,
        )
        for form in (INVITEE_FORM, SHORT_INVITEE_FORM)
    ),
    before_send={
        "organiser came": is_organiser_confirmation_pending,
        "invitation accepted": always_send,
        "contact erased": always_send,
        services.CONTACT_EMAIL: services.can_email_contact,
    },
)
