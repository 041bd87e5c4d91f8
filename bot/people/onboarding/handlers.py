"""/start, consent, and creating and accepting invitations for representatives and organisers."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.address import EMAIL
from bot.people import callbacks
from bot.people.accounts import rules as accounts_rules
from bot.people.accounts.forms import PERSON_NAME
from bot.people.accounts.handlers import finish_linking, person_of, recognised, unlink_old_telegram
from bot.people.accounts.rules import is_nameless
from bot.people.applications.handlers import record, submit_joining
from bot.people.applications.rules import Kind, is_contact
from bot.people.applications.services import recall_next_working_day
from bot.people.directory.handlers import list_participants
from bot.people.onboarding import rules, views
from bot.people.onboarding.forms import INVITED
from bot.people.onboarding.rules import MOST_AT_ONCE, Invitation, State, check_is_good
from bot.people.onboarding.services import look_into, make_link, seat_first, who_came
from bot.people.organisations.rules import Organisation, Representative
from bot.people.organisations.services import forget_contact
from bot.people.privacy.rules import CONSENT_VERSIONS, Consent, Person, fingerprint
from bot.people.second_approval.rules import Act
from bot.people.second_approval.services import ask_seconds, effective_at, propose
from bot.people.staff.handlers import list_organisers
from bot.people.staff.rules import looks_like_code
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import Command, Feature, FormRoute, PersonalData, Route, Task, always_send
from bot.ui.forms.engine import REVIEW, Draft, rechecked, started
from bot.ui.forms.services import open_form, submitted
from bot.ui.i18n import Language, refused
from bot.ui.pagination import page_at
from bot.ui.permissions import Actor, Permission, Role, actor_of
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text

LATEST = 100


def start(request: Request, command: Command) -> Screen:
    """Handle /start: ask a new visitor for consent, or show a known user the menu.

    A known user's payload is redeemed as an organiser code, a deep link or an invitation.
    """
    if request.actor.person_id is None:
        request.store.people.count_stranger()
        return come_in(request, command)
    if not command.payload:
        return request.app.home(request, None)
    person = request.store.people.get(request.actor.id)
    return _with_code(request, person, _code(command))


def come_in(request: Request, command: Command) -> Screen:
    """Show the consent request or the menu, without redeeming the /start payload."""
    if request.actor.person_id is None:
        code = _code(command)
        return recognised(request) or greet(request, greeted(request, request.language, code), code)
    return request.app.home(request, None)


def greeted(request: Request, language: Language, code: str) -> Screen:
    app_context, address = request.app, request.actor.address
    known = request.store.people.find_by_address(address)
    if known is not None:
        return views.another_door(app_context, address.channel, language, known.name)
    return views.greeting(app_context, address.channel, language, code)


def _code(command: Command) -> str:
    code = command.payload
    return code if not code or looks_like_code(code) else views.NO_CODE


def choose_language(request: Request, callback: callbacks.ChooseLanguage) -> Screen:
    """Show the consent request in the chosen language, or the menu if consent was given."""
    if request.actor.person_id is not None:
        return request.app.home(request, None)
    return greet(request, greeted(request, callback.language, callback.code), callback.code)


def agree(request: Request, callback: callbacks.Agree) -> Screen:
    """Record consent, then redeem the /start code or show the menu.

    Creates the person, unless the address or a link code identifies an existing one.

    Raises:
        Refusal: If the data operator's name or address is not configured.
    """
    if not (request.app.operator_name and request.app.operator_address):
        raise Refusal("consent-operator-missing")
    if request.actor.person_id is not None:
        return request.app.home(request, None)
    people, address = request.store.people, request.actor.address
    opener = request.store.doors.find_by_code(callback.code, request.now) if callback.code else None
    known = people.find_by_address(address) or _known_elsewhere(request, opener)
    person = known or people.enter(
        address,
        ref=request.app.new_ref(),
        name=request.sender.name,
        language=callback.language,
        now=request.now,
    )
    if person is None:
        return request.app.home(request, None)
    people.record_consent(person.id, _consent(request, callback.language))
    return _with_code(request, person, "" if opener else callback.code, has_read=True)


def _known_elsewhere(request: Request, opener: Person | None) -> Person | None:
    """Link the sender's address to the code's owner or a matching contact, and return them."""
    store, address = request.store, request.actor.address
    person = opener or person_of(request)
    replaced = opener is not None and unlink_old_telegram(request, opener)
    if person is None or not store.people.link(person.id, address, request.now):
        return None
    if opener:
        finish_linking(request, person, replaced=replaced)
    request.audit("door opened", person=person.ref, door=address.channel)
    return person


def decline(request: Request, callback: callbacks.Decline) -> Screen:
    """Acknowledge refused consent, and unlink the address if it was a second sign-in method."""
    address = request.actor.address
    known = request.store.people.find_by_address(address) if not request.actor.person_id else None
    if known is None:
        return views.declined(callback.language, callback.code)
    if request.store.doors.close(known.id, address.channel, request.now):
        request.audit("door closed", person=known.ref, door=address.channel)
    return views.door_declined(callback.language)


def say_not_me(request: Request, callback: callbacks.NotMe) -> Screen:
    """Unlink the sender's address from the person who listed it, and start onboarding afresh."""
    address = request.actor.address
    known = request.store.people.find_by_address(address) if not request.actor.person_id else None
    if known is not None and request.store.doors.close(known.id, address.channel, request.now):
        request.audit("door closed", person=known.ref, door=address.channel)
    return choose_language(request, callbacks.ChooseLanguage(callback.language, ""))


def _consent(request: Request, language: Language) -> Consent:
    door = request.actor.address.channel
    text = request.app.renderer.texts.plain(views.consent_text(request.app, door), language)
    return Consent(CONSENT_VERSIONS[door], language, fingerprint(text), request.now, door)


def _with_code(request: Request, person: Person, code: str, *, has_read: bool = False) -> Screen:
    """Show the target of a link, or else the menu.

    A person who is appointed in the settings or has a valid console code becomes an organiser.
    """
    organisers = request.store.organisers
    by_settings = organisers.withdraw_appointment(request.actor.address)
    by_code = bool(code) and organisers.use_code(code, request.now)
    is_new = (by_settings or by_code) and organisers.add(person.id, request.now)
    known = replace(request, actor=_actor(request), language=Language(person.language))
    led = None if is_new else _followed(known, code) or open_link(known, code, has_read=has_read)
    if led is not None:
        return replace(led, language=person.language)
    home = request.app.home(known, None)
    if is_new:
        origin = "settings" if by_settings else "code"
        known.audit("organiser added", organiser=person.ref, by=origin)
        is_nameless = accounts_rules.is_nameless(known.actor.name, known.actor.address)
        home = open_form(known, PERSON_NAME) if is_nameless else home
        home = replace(home, paragraphs=(*views.appointed().paragraphs, *home.paragraphs))
    elif code and not by_code and Role.ORGANISER not in known.actor.roles:
        home = replace(home, paragraphs=(Text("entrance-code-refused"), *home.paragraphs))
    return replace(home, language=person.language)


def _actor(request: Request) -> Actor:
    standing = request.store.people.find_standing(request.actor.address)
    return actor_of(request.store, request.actor.address, standing) if standing else request.actor


def _followed(request: Request, code: str) -> Screen | None:
    followed = (follow(request, code) for follow in request.app.features.deep_links)
    return next((shown for shown in followed if shown), None) if code else None


def list_invitations(
    request: Request, callback: callbacks.OpenInvitations | callbacks.Invite
) -> Screen:
    """Show an organisation's invitations, and buttons to invite its contacts or anyone else."""
    organisation, team = _to_invite(request, callback.organisation_id)
    found = {i.id: i for i in request.store.invitations.list_to(organisation.id, many=LATEST)}
    page = page_at(
        [*found], callback.page if isinstance(callback, callbacks.OpenInvitations) else 0
    )
    shown = [look_into(request, found[each]) for each in page.ids]
    is_own = any(one.person_id == request.actor.id for one in team)
    back = (
        callbacks.OpenCard(organisation.id)
        if is_own
        else callbacks.OpenParticipant(organisation.id)
    )
    return views.invitations(organisation, rules.contacts_of(team), shown, page, back=back)


def invite(request: Request, callback: callbacks.Invite) -> Screen:
    """Create a single-use invitation to an organisation and show the link to pass on.

    Raises:
        Refusal: If the user may not invite, too many links are open, or the contact is gone.
    """
    organisation, team = _to_invite(request, callback.organisation_id)
    rules.check_has_room(request.store.invitations.count_open(organisation.id, request.now))
    contact = next((one for one in rules.contacts_of(team) if one.id == callback.contact_id), None)
    if callback.contact_id and contact is None:
        raise Refusal("invitation-contact-came")
    made, address = make_link(request, organisation.id, contact)
    request.audit("invitation made", invitation=made.invitation.id, organisation=organisation.id)
    return _given(request, made, address)


def _given(request: Request, made: views.Told, address: str) -> Screen:
    app_context = request.app
    if request.actor.address.channel == EMAIL:
        return views.link_by_page(made, address, app_context=app_context, language=request.language)
    return views.link(made, address, cluster=app_context.cluster_name)


def invite_all(request: Request, _callback: Callback) -> Screen:
    """Create invitation links, as files, for active organisations without a representative."""
    return invite_many(request, request.store.invitations.list_unrepresented(many=MOST_AT_ONCE))


def invite_many(request: Request, organisations: Sequence[int]) -> Screen:
    """Create one invitation per organisation; return them as a spreadsheet and QR sheets.

    Skips organisations at the limit of open links, and creates at most `MAX_BULK_INVITATIONS`.

    Raises:
        Refusal: If no organisation is left to invite.
    """
    count = request.store.invitations.count_open
    wanted = [one for one in organisations if count(one, request.now) < rules.MOST_OPEN]
    if not wanted:
        raise Refusal("invitation-nobody-left")
    made = [_for_contact(request, each) for each in wanted[:MOST_AT_ONCE]]
    request.audit("invitations made", organisations=len(made))
    app_context, language = request.app, request.language
    return views.all_links(made, app_context=app_context, language=language, now=request.local_now)


def _for_contact(request: Request, organisation_id: int) -> tuple[views.Told, str]:
    """Invite the organisation's first contact, or anyone if it has none."""
    team = request.store.organisations.list_representatives(organisation_id)
    return make_link(request, organisation_id, next(iter(rules.contacts_of(team)), None))


def open_one(request: Request, callback: callbacks.OpenInvitation | callbacks.Revoke) -> Screen:
    """Show an invitation's state, or ask to confirm the new organiser who accepted it."""
    told = look_into(request, _own(request, callback.invitation_id))
    is_awaited = told.organisation is None and told.state is State.TAKEN
    return who_came(request, told) if is_awaited else views.invitation(told)


def revoke(request: Request, callback: callbacks.Revoke) -> Screen:
    invitation = _own(request, callback.invitation_id)
    if not request.store.invitations.revoke(invitation.id, request.now):
        raise Refusal("invitation-cannot-be-revoked")
    request.audit("invitation revoked", invitation=invitation.id)
    return open_one(request, callback)


def _own(request: Request, invitation_id: int) -> Invitation:
    invitation = request.store.invitations.get(invitation_id)
    if invitation.organisation_id is not None:
        _to_invite(request, invitation.organisation_id)
    elif Role.ORGANISER not in request.actor.roles:
        raise Refusal("invitation-none")
    return invitation


def _to_invite(
    request: Request, organisation_id: int
) -> tuple[Organisation, Sequence[Representative]]:
    organisation = request.store.organisations.get(organisation_id)
    team = request.store.organisations.list_representatives(organisation_id)
    is_organiser = Role.ORGANISER in request.actor.roles
    rules.check_may_invite(organisation, team, request.actor.id, is_organiser=is_organiser)
    return organisation, team


def invite_organiser(request: Request, _callback: Callback) -> Screen:
    """Create a single-use link for a new organiser, who must be confirmed after accepting."""
    made, address = make_link(request, None)
    request.audit("invitation made", invitation=made.invitation.id)
    return _given(request, made, address)


def confirm_organiser(request: Request, callback: callbacks.ConfirmOrganiser) -> Screen:
    """Make the person who accepted the invitation an organiser, and notify all organisers."""
    invitation = _settled(request, callback.invitation_id, is_confirmed=True)
    taker = request.store.people.get(invitation.taken_by or 0)
    request.store.organisers.add(taker.id, request.now)
    about = request.audit("organiser added", organiser=taker.ref, by="invitation")
    said = views.confirmed(look_into(request, invitation))
    request.notify(taker, views.appointed(), kind="organiser", key=about)
    organisers = [o for o in request.store.organisers.list_all() if o.person_id != taker.id]
    request.notify_all(
        organisers,
        said,
        kind="organiser",
        key=about,
        mentions_id=taker.id,
        exclude_id=request.actor.id,
    )
    return said


def decline_organiser(request: Request, callback: callbacks.DeclineOrganiser) -> Screen:
    """Reject the person who accepted an organiser invitation, and notify them."""
    invitation = _settled(request, callback.invitation_id, is_confirmed=False)
    taker = request.store.people.get(invitation.taken_by or 0)
    about = request.audit("organiser declined", person=taker.ref)
    request.notify(taker, views.you_are_declined(), kind="organiser", key=about)
    return views.declined_invitations(look_into(request, invitation))


def _settled(request: Request, invitation_id: int, *, is_confirmed: bool) -> Invitation:
    invitation = _own(request, invitation_id)
    is_awaited = invitation.organisation_id is None
    settle = request.store.invitations.settle
    if not (is_awaited and settle(invitation.id, request.now, is_confirmed=is_confirmed)):
        raise Refusal("invitation-settled")
    return request.store.invitations.get(invitation.id)


def list_to_confirm(request: Request) -> list[Task]:
    """Return, for organisers, a task for each invited organiser who awaits confirmation."""
    if Role.ORGANISER not in request.actor.roles:
        return []
    found = request.store.invitations.list_for_organisers(many=LATEST)
    came = [one for one in found if one.state(request.now) is State.TAKEN]
    return [views.desk_row(look_into(request, one)) for one in came]


def list_own(request: Request) -> PersonalData:
    """Return the /mydata section with the invitations that the user created or accepted."""
    found = request.store.invitations.list_of(request.actor.id)
    return PersonalData("kept-invitations", [views.own(look_into(request, one)) for one in found])


def greet(request: Request, shown: Screen, code: str) -> Screen:
    invitation = request.store.invitations.find(code) if code else None
    if invitation is None:
        return shown
    try:
        return views.greeting_arrivals(_good(request, invitation), shown, code)
    except Refusal as refusal:
        return _above(shown, refusal)


def open_link(request: Request, code: str, *, has_read: bool = False) -> Screen | None:
    """Offer or resume the invitation with this code; return None if there is none.

    With `invitation_seen` (above the consent request), an invitation to an organisation that names
    no contact is accepted without asking again.
    """
    invitation = request.store.invitations.find(code)
    if invitation is None:
        return None
    try:
        with request.store.undoable():
            told = _good(request, invitation)
            is_plain = told.organisation is not None and told.contact is None
            if told.state is State.TAKEN or (has_read and is_plain):
                return _go_on(request, _taken(request, told))
            return views.invitation_arrivals(told, code)
    except Refusal as refusal:
        return _above(request.app.home(request, None), refusal)


def _above(shown: Screen, refusal: Refusal) -> Screen:
    return replace(shown, paragraphs=(refused(refusal), *shown.paragraphs))


def _good(request: Request, invitation: Invitation) -> views.Told:
    store, comes, where = request.store, request.actor.person_id, invitation.organisation_id
    check_is_good(invitation, request.now, by=comes)
    told = look_into(request, invitation)
    team = store.organisations.list_representatives(where) if where else []
    organisers = [organiser.person_id for organiser in store.organisers.list_all()]
    rules.check_is_meant(invitation, told.organisation, team, organisers, comes=comes)
    return told


def show_link(request: Request, callback: views.OfLink) -> Screen:
    """Show or resume the invitation in the callback, falling back to the home screen."""
    if request.actor.person_id is None:
        return request.app.home(request, None)
    return open_link(request, callback.code) or request.app.home(request, None)


def accept(request: Request, callback: callbacks.Accept | callbacks.AcceptAsAnother) -> Screen:
    """Reserve an invitation for the user and continue their registration.

    A representative is asked for any missing details; an organiser waits for confirmation.

    Raises:
        Refusal: If the invitation is no longer valid or someone else accepted it first.
    """
    told = _of(request, callback)
    return _go_on(request, _taken(request, told, is_contact=isinstance(callback, callbacks.Accept)))


def _of(request: Request, callback: views.OfLink) -> views.Told:
    invitation = request.store.invitations.find(callback.code)
    if invitation is None:
        raise Refusal("press-out-of-date")
    return _good(request, invitation)


def _taken(request: Request, told: views.Told, *, is_contact: bool = True) -> views.Told:
    if told.state is State.TAKEN:
        return told
    invitations, number, actor = request.store.invitations, told.invitation.id, request.actor
    if not invitations.take(number, actor.id, request.now, is_contact=is_contact):
        raise Refusal("invitation-used")
    taken = look_into(request, invitations.get(number))
    if taken.organisation is None:
        maker, said = request.store.people.get(taken.invitation.made_by), who_came(request, taken)
        request.notify(maker, said, kind="organiser came", key=str(number), mentions_id=actor.id)
    return taken


def _go_on(request: Request, told: views.Told) -> Screen:
    """Ask for the missing details, or submit the form at once if none are missing."""
    if told.organisation is None:
        return _organiser_waits(request, told)
    number, now = told.invitation.id, request.local_now
    if request.store.drafts.find(request.actor.id, INVITED.name, number):
        return open_form(request, INVITED, subject=number)
    answers = _known(request, told.contact)
    begun = rechecked(INVITED, started(INVITED, subject=number, answers=answers), now=now)
    if begun.step == REVIEW:
        return submitted(request, request.app.forms[INVITED.name], begun)
    recall_next_working_day(request, INVITED.name, number)
    return open_form(request, INVITED, subject=number, answers=begun.answers)


def _organiser_waits(request: Request, told: views.Told) -> Screen:
    said = views.organiser_waits(told)
    if not is_nameless(request.actor.name, request.actor.address):
        return said
    asked = open_form(request, PERSON_NAME)
    return replace(asked, paragraphs=(*said.paragraphs, *asked.paragraphs))


def _known(request: Request, contact: Representative | None) -> dict[str, str]:
    if contact is not None:
        return rules.answers_of_contact(contact)
    organisations, actor = request.store.organisations, request.actor.id
    for each in organisations.list_of(actor):
        for mandate in organisations.list_representatives(each.id):
            if mandate.person_id == actor:
                return rules.answers_of_colleague(mandate)
    return {}


def submit(request: Request, draft: Draft) -> Screen:
    """Complete an invitation, and admit the invitee or send them for approval.

    If the organisation has a voting representative, that person decides. Otherwise a contact, or
    the first representative of an observer, is admitted at once, while someone who would hold the
    organisation's vote needs a second organiser's approval.
    """
    told, organisation = _mine(request, draft.subject)
    request.store.invitations.settle(draft.subject, request.now, is_confirmed=True)
    if told.contact:
        forget_contact(request, told.contact)
    team = request.store.organisations.list_representatives(organisation.id)
    if any(one.is_voting for one in team):
        return submit_joining(request, replace(draft, subject=organisation.id))
    if not organisation.votes or is_contact(draft.answers):
        return seat_first(request, told, organisation, dict(draft.answers))
    p = organisation.particulars
    answers = {**draft.answers, "short_name": p.short_name}
    application = record(request, Kind.JOINING, p.inn, answers, organisation.id)
    maker, number = told.invitation.made_by, application.id
    proposal = propose(request, Act.MANDATE, organisation.id, application_id=number, by=maker)
    request.audit("mandate proposed", application=number, organisation=organisation.id)
    ask_seconds(request)
    said = views.vote_waits(organisation, at=effective_at(request, proposal))
    return request.give_receipt(said, key=f"application:{number}")


def _mine(request: Request, invitation_id: int) -> tuple[views.Told, Organisation]:
    invitation = request.store.invitations.get(invitation_id)
    if invitation.taken_by != request.actor.id:
        raise Refusal("invitation-none")
    told = _good(request, invitation)
    if told.organisation is None:
        raise Refusal("invitation-none")
    return told, told.organisation


def ask_to_erase(request: Request, callback: callbacks.AskToErase) -> Screen:
    return views.sure_to_erase(_contact(request, callback)[1], callback.code)


def erase(request: Request, callback: callbacks.Erase) -> Screen:
    """Erase the contact named in an invitation, at their request, and notify the inviter.

    The link is enough: the contact does not have to give consent first.
    """
    told, contact = _contact(request, callback)
    store, now = request.store, request.now
    store.people.erase(contact.person_id, now)
    about = {"person": contact.ref}
    link = store.journal.append("contact erased", by=contact.ref, about=about, now=now)
    maker = store.people.get(told.invitation.made_by)
    request.notify(maker, views.contact_erased(told.name), kind="contact erased", key=link)
    return views.erased()


def _contact(request: Request, callback: views.OfLink) -> tuple[views.Told, Representative]:
    told = _of(request, callback)
    if told.contact is None:
        raise Refusal("invitation-contact-came")
    return told, told.contact


def is_awaited(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the invitation whose id is `key` is accepted but not yet decided."""
    invitation = context.store.invitations.get(int(key))
    return invitation.state(context.now) is State.TAKEN


FEATURE = Feature(
    routes=(
        Route("start", start, Permission.ENTER, refresh=come_in),
        Route(callbacks.ChooseLanguage, choose_language, Permission.ENTER),
        Route(callbacks.Agree, agree, Permission.ENTER, refresh=choose_language),
        Route(callbacks.NotMe, say_not_me, Permission.ENTER, refresh=choose_language),
        Route(callbacks.Decline, decline, Permission.ENTER, refresh=choose_language),
        Route(callbacks.OpenInvitations, list_invitations, Permission.ADMIT_REPRESENTATIVES),
        Route(callbacks.Invite, invite, Permission.ADMIT_REPRESENTATIVES, refresh=list_invitations),
        Route(callbacks.OpenInvitation, open_one, Permission.ADMIT_REPRESENTATIVES),
        Route(callbacks.Revoke, revoke, Permission.ADMIT_REPRESENTATIVES, refresh=open_one),
        Route(callbacks.InviteAll, invite_all, Permission.EXCLUDE, refresh=list_participants),
        Route(
            callbacks.InviteOrganiser,
            invite_organiser,
            Permission.MANAGE_ORGANISERS,
            refresh=list_organisers,
        ),
        Route(
            callbacks.ConfirmOrganiser,
            confirm_organiser,
            Permission.MANAGE_ORGANISERS,
            refresh=open_one,
        ),
        Route(
            callbacks.DeclineOrganiser,
            decline_organiser,
            Permission.MANAGE_ORGANISERS,
            refresh=open_one,
        ),
        Route(callbacks.Accept, accept, Permission.USE_OWN_DATA, refresh=show_link),
        Route(callbacks.AcceptAsAnother, accept, Permission.USE_OWN_DATA, refresh=show_link),
        Route(callbacks.AskToErase, ask_to_erase, Permission.ENTER, refresh=show_link),
        Route(callbacks.Erase, erase, Permission.ENTER, refresh=show_link),
    ),
    tasks=(list_to_confirm,),
    personal_data=(list_own,),
    forms=(
        FormRoute(
            INVITED,
            Permission.USE_OWN_DATA,
            submit,
            lambda request, _subject: request.app.home(request, None),
            precondition=_mine,
        ),
    ),
    before_send={
        "organiser came": is_awaited,
        "invitation accepted": always_send,
        "contact erased": always_send,
    },
)
