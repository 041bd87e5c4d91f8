"""/start, consent, and creating and accepting invitations for representatives and organisers."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from bot.address import EMAIL
from bot.people import callbacks
from bot.people.accounts import services as accounts
from bot.people.accounts.forms import PERSON_NAME_FORM
from bot.people.accounts.rules import Person, is_placeholder_name
from bot.people.applications.handlers import submit_joining
from bot.people.applications.rules import ApplicationKind, is_contact
from bot.people.applications.services import create_application, schedule_draft_reminder
from bot.people.directory.handlers import show_directory
from bot.people.onboarding import rules, services, views
from bot.people.onboarding.forms import INVITEE_FORM
from bot.people.onboarding.rules import Invitation, InvitationState
from bot.people.organisations.rules import Organisation, Representative
from bot.people.organisations.services import remove_contact
from bot.people.privacy.rules import CONSENT_VERSIONS, Consent, hash_consent_text
from bot.people.second_approval.rules import ProposalKind
from bot.people.second_approval.services import (
    create_proposal,
    get_auto_approval_time,
    request_voting_right_approvals,
)
from bot.people.staff.handlers import show_organisers
from bot.people.staff.rules import looks_like_link_code
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import Command, Feature, FormRoute, PersonalData, Route, Task, always_send
from bot.ui.forms.engine import REVIEW_STEP, Draft, new_draft, revalidate
from bot.ui.forms.services import open_form, submit_draft
from bot.ui.i18n import Language, refusal_text
from bot.ui.pagination import get_page
from bot.ui.permissions import Actor, Permission, Role, load_actor
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text

MAX_LISTED_INVITATIONS = 100


def handle_start(request: Request, command: Command) -> Screen:
    """Handle /start: ask a new visitor for consent, or show a known user the menu.

    A known user's payload is redeemed as an organiser code, a deep link or an invitation.
    """
    if request.actor.person_id is None:
        request.store.people.increment_anonymous_visits()
        return show_start(request, command)
    if not command.payload:
        return request.app.show_home(request, None)
    person = request.store.people.get(request.actor.id)
    return _redeem_start_code(request, person, _parse_start_code(command))


def show_start(request: Request, command: Command) -> Screen:
    """Show the consent request or the menu, without redeeming the /start payload."""
    if request.actor.person_id is None:
        code = _parse_start_code(command)
        return accounts.suggest_existing_account(request) or _request_consent(
            request, request.language, code
        )
    return request.app.show_home(request, None)


def _request_consent(request: Request, language: Language, code: str) -> Screen:
    """Ask for consent, below the invitation that `code` stands for or the reason it is invalid."""
    channel = request.actor.address.channel
    if person := request.store.people.find_by_address(request.actor.address):
        greeting = views.new_channel_consent_screen(request.app, channel, language, person.name)
    else:
        greeting = views.greeting_screen(request.app, channel, language, code)
    invitation = request.store.invitations.find_by_code(code) if code else None
    if invitation is None:
        return greeting
    try:
        details = _load_usable_invitation(request, invitation)
    except Refusal as refusal:
        return greeting.prepend(refusal_text(refusal))
    return views.with_invitation_intro(details, greeting, code)


def _parse_start_code(command: Command) -> str:
    code = command.payload
    return code if not code or looks_like_link_code(code) else views.INVALID_CODE


def show_consent(request: Request, callback: callbacks.ShowConsent) -> Screen:
    """Show the consent request in the chosen language, or the menu if consent was given."""
    if request.actor.person_id is not None:
        return request.app.show_home(request, None)
    return _request_consent(request, callback.language, callback.code)


def give_consent(request: Request, callback: callbacks.GiveConsent) -> Screen:
    """Record consent, then redeem the /start code or show the menu.

    Creates the person, unless the address or a link code identifies an existing one.

    Raises:
        Refusal: If the data operator's name or address is not configured.
    """
    if not (request.app.operator_name and request.app.operator_address):
        raise Refusal("consent-operator-missing")
    if request.actor.person_id is not None:
        return request.app.show_home(request, None)
    people, address = request.store.people, request.actor.address
    code_owner = request.store.accounts.find_link_code_owner(callback.code, request.now)
    existing = people.find_by_address(address) or _link_to_existing_person(request, code_owner)
    person = existing or people.add_with_identity(
        address,
        ref=request.app.new_ref(),
        name=request.sender.name,
        language=callback.language,
        now=request.now,
    )
    if person is None:
        return request.app.show_home(request, None)
    people.record_consent(person.id, _build_consent(request, callback.language))
    code = "" if code_owner else callback.code
    return _redeem_start_code(request, person, code, invitation_seen=True)


def _link_to_existing_person(request: Request, code_owner: Person | None) -> Person | None:
    """Link the sender's address to the code's owner or a matching contact, and return them."""
    store, address = request.store, request.actor.address
    person = code_owner or accounts.find_contact_for_sender(request)
    replaced = code_owner is not None and accounts.unlink_old_telegram(request, code_owner)
    if person is None or not store.people.add_verified_identity(person.id, address, request.now):
        return None
    if code_owner:
        accounts.finish_telegram_linking(request, person, replaced=replaced)
    request.audit("door opened", person=person.ref, door=address.channel)
    return person


def decline_consent(request: Request, callback: callbacks.DeclineConsent) -> Screen:
    """Acknowledge refused consent, and unlink the address if it was a second sign-in method."""
    if _unlink_unconsented_address(request):
        return views.channel_consent_declined_screen(callback.language)
    return views.consent_declined_screen(callback.language, callback.code)


def deny_identity(request: Request, callback: callbacks.DenyIdentity) -> Screen:
    """Unlink the sender's address from the person who listed it, and start onboarding afresh."""
    _unlink_unconsented_address(request)
    return _restart_consent(request, callback)


def _restart_consent(request: Request, callback: callbacks.DenyIdentity) -> Screen:
    return show_consent(request, callbacks.ShowConsent(callback.language, ""))


def _unlink_unconsented_address(request: Request) -> Person | None:
    """Unlink the sender's address if it has no consent yet; return the person who listed it."""
    address = request.actor.address
    person = None if request.actor.person_id else request.store.people.find_by_address(address)
    if person and request.store.accounts.unlink_channel(person.id, address.channel, request.now):
        request.audit("door closed", person=person.ref, door=address.channel)
    return person


def _build_consent(request: Request, language: Language) -> Consent:
    channel = request.actor.address.channel
    text = views.consent_text(request.app, channel)
    sha256 = hash_consent_text(request.app.renderer.translator.to_plain_text(text, language))
    return Consent(CONSENT_VERSIONS[channel], language, sha256, request.now, channel)


def _redeem_start_code(
    request: Request, person: Person, code: str, *, invitation_seen: bool = False
) -> Screen:
    """Show the target of a link, or else the menu.

    A person who is appointed in the settings or has a valid console code becomes an organiser.
    """
    organisers = request.store.organisers
    by_settings = organisers.delete_appointment(request.actor.address)
    by_code = bool(code) and organisers.redeem_setup_code(code, request.now)
    is_new_organiser = (by_settings or by_code) and organisers.add(person.id, request.now)
    signed_in = replace(request, actor=_reload_actor(request), language=Language(person.language))
    if not is_new_organiser:
        target = _follow_deep_link(signed_in, code)
        target = target or _open_invitation(signed_in, code, invitation_seen=invitation_seen)
        if target is not None:
            return replace(target, language=person.language)
    home = request.app.show_home(signed_in, None)
    if is_new_organiser:
        origin = "settings" if by_settings else "code"
        signed_in.audit("organiser added", organiser=person.ref, by=origin)
        if is_placeholder_name(signed_in.actor.name, signed_in.actor.address):
            home = open_form(signed_in, PERSON_NAME_FORM)
        home = home.prepend(*views.organiser_appointed_notice().paragraphs)
    elif code and not by_code and Role.ORGANISER not in signed_in.actor.roles:
        home = home.prepend(Text("start-code-refused"))
    return replace(home, language=person.language)


def _reload_actor(request: Request) -> Actor:
    standing = request.store.people.find_standing(request.actor.address)
    return load_actor(request.store, request.actor.address, standing) if standing else request.actor


def _follow_deep_link(request: Request, code: str) -> Screen | None:
    results = (handler(request, code) for handler in request.app.features.deep_links)
    return next((result for result in results if result), None) if code else None


def show_invitations(
    request: Request, callback: callbacks.ShowInvitations | callbacks.InviteRepresentative
) -> Screen:
    """Show an organisation's invitations, and buttons to invite its contacts or anyone else."""
    organisation, representatives = _get_invitable_organisation(request, callback.organisation_id)
    invitations = request.store.invitations.list_for_organisation(
        organisation.id, limit=MAX_LISTED_INVITATIONS
    )
    page_number = callback.page if isinstance(callback, callbacks.ShowInvitations) else 0
    page = get_page([invitation.id for invitation in invitations], page_number)
    visible = [services.load_details(request, item) for item in invitations if item.id in page.ids]
    is_own = any(person.person_id == request.actor.id for person in representatives)
    back_type = callbacks.ShowOrganisation if is_own else callbacks.ShowParticipant
    back = back_type(organisation.id)
    contacts = rules.filter_contacts(representatives)
    return views.invitations_screen(organisation, contacts, visible, page, back=back)


def invite_representative(request: Request, callback: callbacks.InviteRepresentative) -> Screen:
    """Create a single-use invitation to an organisation and show the link to pass on.

    Raises:
        Refusal: If the user may not invite, too many links are open, or the contact is gone.
    """
    organisation, representatives = _get_invitable_organisation(request, callback.organisation_id)
    open_count = request.store.invitations.count_open(organisation.id, request.now)
    rules.check_open_invitation_limit(open_count)
    contact = rules.find_contact(representatives, callback.contact_id)
    if callback.contact_id and contact is None:
        raise Refusal("invitation-contact-came")
    details, url = services.create_invitation(request, organisation.id, contact)
    request.audit("invitation made", invitation=details.invitation.id, organisation=organisation.id)
    return _share_link_screen(request, details, url)


def _share_link_screen(request: Request, details: views.InvitationDetails, url: str) -> Screen:
    if request.actor.address.channel == EMAIL:
        return views.email_share_screen(details, url, request.app, request.language)
    return views.telegram_share_screen(details, url, cluster_name=request.app.cluster_name)


def invite_unrepresented(request: Request, _callback: Callback) -> Screen:
    """Create invitation links, as files, for active organisations without a representative.

    Each link is addressed to the organisation's first contact, if it has one. Organisations at the
    limit of open links are skipped.
    """
    store = request.store
    ids = store.invitations.list_unrepresented_organisation_ids(limit=rules.MAX_BULK_INVITATIONS)
    links = []
    for organisation_id in ids:
        if store.invitations.count_open(organisation_id, request.now) < rules.MAX_OPEN_INVITATIONS:
            people = store.organisations.list_representatives(organisation_id)
            contact = next(iter(rules.filter_contacts(people)), None)
            links.append(services.create_invitation(request, organisation_id, contact))
    if not links:
        raise Refusal("invitation-nobody-left")
    request.audit("invitations made", organisations=len(links))
    return views.bulk_invitations_screen(links, request.app, request.language, request.local_now)


def show_invitation(
    request: Request, callback: callbacks.ShowInvitation | callbacks.RevokeInvitation
) -> Screen:
    """Show an invitation's state, or ask to confirm the new organiser who accepted it."""
    invitation = _get_manageable_invitation(request, callback.invitation_id)
    details = services.load_details(request, invitation)
    if details.organisation is None and details.state is InvitationState.TAKEN:
        return services.build_organiser_confirmation(request, details)
    return views.invitation_screen(details)


def revoke_invitation(request: Request, callback: callbacks.RevokeInvitation) -> Screen:
    invitation = _get_manageable_invitation(request, callback.invitation_id)
    if not request.store.invitations.revoke(invitation.id, request.now):
        raise Refusal("invitation-cannot-be-revoked")
    request.audit("invitation revoked", invitation=invitation.id)
    return show_invitation(request, callback)


def _get_manageable_invitation(request: Request, invitation_id: int) -> Invitation:
    invitation = request.store.invitations.get(invitation_id)
    if invitation.organisation_id is not None:
        _get_invitable_organisation(request, invitation.organisation_id)
    elif Role.ORGANISER not in request.actor.roles:
        raise Refusal("invitation-none")
    return invitation


def _get_invitable_organisation(
    request: Request, organisation_id: int
) -> tuple[Organisation, Sequence[Representative]]:
    organisation = request.store.organisations.get(organisation_id)
    representatives = request.store.organisations.list_representatives(organisation_id)
    is_organiser = Role.ORGANISER in request.actor.roles
    rules.check_can_invite(
        organisation, representatives, request.actor.id, is_organiser=is_organiser
    )
    return organisation, representatives


def invite_organiser(request: Request, _callback: Callback) -> Screen:
    """Create a single-use link for a new organiser, who must be confirmed after accepting."""
    details, url = services.create_invitation(request, None)
    request.audit("invitation made", invitation=details.invitation.id)
    return _share_link_screen(request, details, url)


def confirm_organiser(request: Request, callback: callbacks.ConfirmOrganiser) -> Screen:
    """Make the person who accepted the invitation an organiser, and notify all organisers."""
    invitation = _decide_organiser_invitation(request, callback.invitation_id, is_confirmed=True)
    invitee = request.store.people.get(invitation.taken_by or 0)
    request.store.organisers.add(invitee.id, request.now)
    entry_hash = request.audit("organiser added", organiser=invitee.ref, by="invitation")
    notice = views.organiser_confirmed_notice(services.load_details(request, invitation))
    request.notify(invitee, views.organiser_appointed_notice(), kind="organiser", key=entry_hash)
    organisers = [o for o in request.store.organisers.list_all() if o.person_id != invitee.id]
    request.notify_all(
        organisers,
        notice,
        kind="organiser",
        key=entry_hash,
        mentions_id=invitee.id,
        exclude_id=request.actor.id,
    )
    return notice


def decline_organiser(request: Request, callback: callbacks.DeclineOrganiser) -> Screen:
    """Reject the person who accepted an organiser invitation, and notify them."""
    invitation = _decide_organiser_invitation(request, callback.invitation_id, is_confirmed=False)
    invitee = request.store.people.get(invitation.taken_by or 0)
    entry_hash = request.audit("organiser declined", person=invitee.ref)
    request.notify(invitee, views.invitee_declined_notice(), kind="organiser", key=entry_hash)
    return views.organiser_declined_screen(services.load_details(request, invitation))


def _decide_organiser_invitation(
    request: Request, invitation_id: int, *, is_confirmed: bool
) -> Invitation:
    invitation = _get_manageable_invitation(request, invitation_id)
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
        for invitation in request.store.invitations.list_for_organisers(
            limit=MAX_LISTED_INVITATIONS
        )
        if invitation.state(request.now) is InvitationState.TAKEN
    ]


def invitations_personal_data(request: Request) -> PersonalData:
    """Return the /mydata section with the invitations that the user created or accepted."""
    invitations = request.store.invitations.list_for_person(request.actor.id)
    details = [services.load_details(request, invitation) for invitation in invitations]
    return PersonalData("data-invitations", [*map(views.invitation_personal_data_text, details)])


def _open_invitation(
    request: Request, code: str, *, invitation_seen: bool = False
) -> Screen | None:
    """Offer or resume the invitation with this code; return None if there is none.

    With `invitation_seen` (above the consent request), an invitation to an organisation that names
    no contact is accepted without asking again.
    """
    invitation = request.store.invitations.find_by_code(code)
    if invitation is None:
        return None
    try:
        with request.store.savepoint():
            details = _load_usable_invitation(request, invitation)
            is_for_anyone = details.organisation is not None and details.contact is None
            if details.state is InvitationState.TAKEN or (invitation_seen and is_for_anyone):
                return _continue_registration(request, _reserve_invitation(request, details))
            return views.accept_invitation_screen(details, code)
    except Refusal as refusal:
        return request.app.show_home(request, None).prepend(refusal_text(refusal))


def _load_usable_invitation(request: Request, invitation: Invitation) -> views.InvitationDetails:
    store = request.store
    visitor_id = request.actor.person_id
    organisation_id = invitation.organisation_id
    rules.check_invitation_available(invitation, request.now, visitor_id=visitor_id)
    details = services.load_details(request, invitation)
    representatives = (
        store.organisations.list_representatives(organisation_id) if organisation_id else []
    )
    organiser_ids = [organiser.person_id for organiser in store.organisers.list_all()]
    rules.check_invitation_applicable(
        invitation, details.organisation, representatives, organiser_ids, visitor_id=visitor_id
    )
    return details


def show_received_invitation(request: Request, callback: views.InvitationCodeCallback) -> Screen:
    """Show or resume the invitation in the callback, falling back to the home screen."""
    if request.actor.person_id is None:
        return request.app.show_home(request, None)
    return _open_invitation(request, callback.code) or request.app.show_home(request, None)


def accept_invitation(
    request: Request, callback: callbacks.AcceptInvitation | callbacks.AcceptColleagueInvitation
) -> Screen:
    """Reserve an invitation for the user and continue their registration.

    A representative is asked for any missing details; an organiser waits for confirmation.

    Raises:
        Refusal: If the invitation is no longer valid or someone else accepted it first.
    """
    details = _get_invitation_by_code(request, callback)
    is_addressee = isinstance(callback, callbacks.AcceptInvitation)
    reserved = _reserve_invitation(request, details, is_contact=is_addressee)
    return _continue_registration(request, reserved)


def _get_invitation_by_code(
    request: Request, callback: views.InvitationCodeCallback
) -> views.InvitationDetails:
    invitation = request.store.invitations.find_by_code(callback.code)
    if invitation is None:
        raise Refusal("button-expired")
    return _load_usable_invitation(request, invitation)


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
    if request.store.drafts.find(request.actor.id, INVITEE_FORM.name, invitation_id):
        return open_form(request, INVITEE_FORM, subject_id=invitation_id)
    answers = _prefill_answers(request, details.contact)
    draft = new_draft(INVITEE_FORM, subject_id=invitation_id, answers=answers)
    draft = revalidate(INVITEE_FORM, draft, now=now)
    if draft.step == REVIEW_STEP:
        return submit_draft(request, request.app.forms[INVITEE_FORM.name], draft)
    schedule_draft_reminder(request, INVITEE_FORM.name, invitation_id)
    return open_form(request, INVITEE_FORM, subject_id=invitation_id, answers=draft.answers)


def _show_awaiting_confirmation(request: Request, details: views.InvitationDetails) -> Screen:
    notice = views.awaiting_confirmation_screen(details)
    if not is_placeholder_name(request.actor.name, request.actor.address):
        return notice
    return open_form(request, PERSON_NAME_FORM).prepend(*notice.paragraphs)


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

    If the organisation has a voting representative, that person decides. Otherwise a contact, or
    the first representative of an observer, is admitted at once, while someone who would hold the
    organisation's vote needs a second organiser's approval.
    """
    details, organisation = _get_reserved_invitation(request, draft.subject)
    request.store.invitations.complete(draft.subject, request.now, is_confirmed=True)
    if details.contact:
        remove_contact(request, details.contact)
    representatives = request.store.organisations.list_representatives(organisation.id)
    if any(person.is_voting for person in representatives):
        return submit_joining(request, replace(draft, subject=organisation.id))
    if not organisation.votes or is_contact(draft.answers):
        return services.admit_invitee(request, details, organisation, dict(draft.answers))
    requisites = organisation.details
    answers = {**draft.answers, "short_name": requisites.short_name}
    application = create_application(
        request, ApplicationKind.JOINING, requisites.inn, answers, organisation.id
    )
    inviter_id, application_id = details.invitation.made_by, application.id
    proposal = create_proposal(
        request,
        ProposalKind.MANDATE,
        organisation.id,
        application_id=application_id,
        proposed_by=inviter_id,
    )
    request.audit("mandate proposed", application=application_id, organisation=organisation.id)
    request_voting_right_approvals(request)
    effective_at = get_auto_approval_time(request, proposal)
    receipt = views.mandate_pending_receipt(organisation, effective_at=effective_at)
    return request.queue_receipt(receipt, key=f"application:{application_id}")


def _get_reserved_invitation(
    request: Request, invitation_id: int
) -> tuple[views.InvitationDetails, Organisation]:
    invitation = request.store.invitations.get(invitation_id)
    if invitation.taken_by != request.actor.id:
        raise Refusal("invitation-none")
    details = _load_usable_invitation(request, invitation)
    if details.organisation is None:
        raise Refusal("invitation-none")
    return details, details.organisation


def ask_to_erase_contact(request: Request, callback: callbacks.AskToEraseContact) -> Screen:
    _, contact = _get_invited_contact(request, callback)
    return views.confirm_contact_erasure_screen(contact, callback.code)


def erase_contact(request: Request, callback: callbacks.EraseContact) -> Screen:
    """Erase the contact named in an invitation, at their request, and notify the inviter.

    The link is enough: the contact does not have to give consent first.
    """
    details, contact = _get_invited_contact(request, callback)
    store, now = request.store, request.now
    store.people.erase(contact.person_id, now)
    entry_details = {"person": contact.ref}
    entry_hash = store.journal.append(
        "contact erased", actor_ref=contact.ref, details=entry_details, now=now
    )
    inviter = store.people.get(details.invitation.made_by)
    notice = views.contact_erased_notice(details.organisation_name)
    request.notify(inviter, notice, kind="contact erased", key=entry_hash)
    return views.contact_erased_screen()


def _get_invited_contact(
    request: Request, callback: views.InvitationCodeCallback
) -> tuple[views.InvitationDetails, Representative]:
    details = _get_invitation_by_code(request, callback)
    if details.contact is None:
        raise Refusal("invitation-contact-came")
    return details, details.contact


def is_organiser_confirmation_pending(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the invitation whose id is `key` is accepted but not yet decided."""
    invitation = context.store.invitations.get(int(key))
    return invitation.state(context.now) is InvitationState.TAKEN


_inviter_route = partial(Route, permission=Permission.ADMIT_REPRESENTATIVES)
_organiser_route = partial(Route, permission=Permission.MANAGE_ORGANISERS)
_invitee_route = partial(Route, refresh=show_received_invitation)

FEATURE = Feature(
    routes=(
        Route("start", handle_start, Permission.PUBLIC, refresh=show_start),
        Route(callbacks.ShowConsent, show_consent, Permission.PUBLIC),
        Route(callbacks.GiveConsent, give_consent, Permission.PUBLIC, refresh=show_consent),
        Route(callbacks.DenyIdentity, deny_identity, Permission.PUBLIC, refresh=_restart_consent),
        Route(callbacks.DeclineConsent, decline_consent, Permission.PUBLIC, refresh=show_consent),
        _inviter_route(callbacks.ShowInvitations, show_invitations),
        _inviter_route(
            callbacks.InviteRepresentative, invite_representative, refresh=show_invitations
        ),
        _inviter_route(callbacks.ShowInvitation, show_invitation),
        _inviter_route(callbacks.RevokeInvitation, revoke_invitation, refresh=show_invitation),
        Route(
            callbacks.InviteUnrepresented,
            invite_unrepresented,
            Permission.EXCLUDE,
            refresh=show_directory,
        ),
        _organiser_route(callbacks.InviteOrganiser, invite_organiser, refresh=show_organisers),
        _organiser_route(callbacks.ConfirmOrganiser, confirm_organiser, refresh=show_invitation),
        _organiser_route(callbacks.DeclineOrganiser, decline_organiser, refresh=show_invitation),
        _invitee_route(callbacks.AcceptInvitation, accept_invitation, Permission.USE_OWN_DATA),
        _invitee_route(
            callbacks.AcceptColleagueInvitation, accept_invitation, Permission.USE_OWN_DATA
        ),
        _invitee_route(callbacks.AskToEraseContact, ask_to_erase_contact, Permission.PUBLIC),
        _invitee_route(callbacks.EraseContact, erase_contact, Permission.PUBLIC),
    ),
    tasks=(list_organiser_confirmation_tasks,),
    personal_data=(invitations_personal_data,),
    forms=(
        FormRoute(
            INVITEE_FORM,
            Permission.USE_OWN_DATA,
            submit_invitee_details,
            lambda request, _subject: request.app.show_home(request, None),
            precondition=_get_reserved_invitation,
        ),
    ),
    before_send={
        "organiser came": is_organiser_confirmation_pending,
        "invitation accepted": always_send,
        "contact erased": always_send,
    },
)
