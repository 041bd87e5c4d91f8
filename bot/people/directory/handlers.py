"""Browsing and searching the directory of participants, and contact requests."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace

from bot.people import callbacks
from bot.people.directory import rules, views
from bot.people.directory.forms import INTRODUCTION
from bot.people.directory.rules import Acquaintance, Matches, Part, Search, recent
from bot.people.directory.services import UNHEARD, look_soon, say_if_unheard
from bot.people.membership.views import absent_button, acts_on
from bot.people.onboarding.views import invite_all_button
from bot.people.organisations.cluster_roles import CLUSTER_ROLES
from bot.people.organisations.rules import Basis, Organisation, Representative
from bot.people.organisations.views import correct_button
from bot.people.second_approval.services import list_prospects
from bot.people.spreadsheets.views import send_button, tables_button
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import (
    Command,
    Feature,
    FormRoute,
    FreeMessage,
    MenuEntry,
    PersonalData,
    Route,
    Task,
    always_send,
    id_from_key,
)
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.parsing.rich_text import words
from bot.ui.parsing.text import tidy
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import PAGE_SIZE, Button, Screen, Text

OnOne = (
    callbacks.OpenParticipant
    | callbacks.Exclude
    | callbacks.Confirm
    | callbacks.Drop
    | callbacks.ProposeVote
)

OnRequest = callbacks.OpenRequest | callbacks.GiveContact | callbacks.NotNow


def list_participants(request: Request, trigger: Callback | Command) -> Screen:
    """Show a page of all participants, or search for the text after the command."""
    sought = tidy(trigger.payload) if isinstance(trigger, Command) else ""
    if sought:
        return _look_for(request, sought)
    page = trigger.page if isinstance(trigger, callbacks.OpenList) else 0
    return _page(request, request.store.searches.begin(request.actor.id, "", request.now), page)


def page_of_participants(request: Request, page: int) -> list[Organisation]:
    """Return a zero-based page of confirmed organisations, sorted by name.

    Returns up to `PAGE_SIZE + 1` items: the extra one signals that a next page exists.
    """
    return request.store.organisations.list_confirmed(many=PAGE_SIZE + 1, skipped=page * PAGE_SIZE)


def search_again(request: Request, said: FreeMessage) -> Screen | None:
    """Treat a message as a directory search, or return None to leave it to others.

    Applies to text typed into a search field or while the directory is the last screen opened. Text
    that matches no participant is only taken if the directory is open and the text looks like a
    search.
    """
    text = tidy(words(said.written.html))
    if said.is_edited or said.written.file or not request.may(Permission.SEE_PARTICIPANTS):
        return None
    latest = request.store.searches.find_latest(request.actor.id)
    is_open = rules.is_on_screen(latest, pressed_at=request.pressed_at, now=request.now)
    if not (is_open or said.is_sought) or not rules.may_be_name(text):
        return None
    is_call = is_open and rules.is_call(text)
    return _look_for(request, text) if is_call or _names_somebody(request, text) else None


def _names_somebody(request: Request, text: str) -> bool:
    sought = rules.sought_in(text)
    matches = request.store.directory.search(Search(0, sought, "", Part.ANY, 0, request.now))
    return bool(matches.found) and not matches.is_near


def _look_for(request: Request, text: str) -> Screen:
    """Save and run a search. A single full match opens that participant's card."""
    sought = rules.sought_in(text)
    search = request.store.searches.begin(request.actor.id, sought, request.now)
    matches = _others(request, search)
    if len(matches.found) == 1 and not matches.is_near:
        return show_participant(request, matches.found[0].organisation_id)
    return _found(request, search, matches)


def open_search(request: Request, callback: callbacks.OpenSearch) -> Screen:
    search = request.store.searches.get(callback.search_id, request.actor.id)
    return _page(request, search, callback.page)


def _page(request: Request, search: Search, page: int) -> Screen:
    request.store.searches.look(search, page, request.now)
    search = replace(search, page=page)
    if not search.words:
        return _everybody(request, search)
    return _found(request, search, _others(request, search))


def _others(request: Request, search: Search) -> Matches:
    mine = {o.id for o in request.store.organisations.list_of(request.actor.id)}
    return rules.others(request.store.directory.search(search), mine)


def _everybody(request: Request, search: Search) -> Screen:
    found = request.store.organisations.list_confirmed(
        many=PAGE_SIZE + 1, skipped=search.page * PAGE_SIZE, cluster_role=search.cluster_role
    )
    tools = [send_button(), tables_button()] if request.may(Permission.KEEP_REGISTER) else []
    if not found:
        return _with_absent(request, views.nobody_yet(tools))
    here = [(organisation, Part.ANY) for organisation in found[:PAGE_SIZE]]
    shown = views.participants(search, here, is_near=False, is_more=len(found) > PAGE_SIZE)
    if not request.may(Permission.EXCLUDE):
        return shown
    made = views.made_acquaintances(request.store.acquaintances.count())
    *rows, menu = shown.buttons
    with_tools = (*rows, tuple(tools), *_invite_all(request), menu)
    return _with_absent(
        request, replace(shown, paragraphs=(*shown.paragraphs, made), buttons=with_tools)
    )


def _invite_all(request: Request) -> list[tuple[Button]]:
    return [(invite_all_button(),)] if request.store.invitations.list_unrepresented(many=1) else []


def _with_absent(request: Request, shown: Screen) -> Screen:
    if not request.may(Permission.EXCLUDE) or not request.store.organisations.list_absent(many=1):
        return shown
    return replace(shown, buttons=(*shown.buttons[:-1], (absent_button(),), *shown.buttons[-1:]))


def _found(request: Request, search: Search, matches: Matches) -> Screen:
    if not matches.found:
        return views.nobody_found(search, request.store.organisations.count_roles())
    start, end = search.page * PAGE_SIZE, (search.page + 1) * PAGE_SIZE
    here = [(_get(request, m.organisation_id), m.part) for m in matches.found[start:end]]
    is_more = len(matches.found) > end
    return views.participants(search, here, is_near=matches.is_near, is_more=is_more)


def _get(request: Request, organisation_id: int) -> Organisation:
    return request.store.organisations.get(organisation_id)


def choose_role(request: Request, callback: callbacks.ChooseRole) -> Screen:
    """Show the cluster roles among a search's results, with a count for each."""
    search = request.store.searches.get(callback.search_id, request.actor.id)
    if not search.words:
        return views.choose_role(search, request.store.organisations.count_roles())
    found = _others(request, replace(search, cluster_role="")).found
    roles = Counter(_get(request, m.organisation_id).particulars.cluster_role for m in found)
    return views.choose_role(search, roles)


def list_of_role(request: Request, callback: callbacks.OfRole) -> Screen:
    """Repeat a search within one cluster role; with no search, list all of that role."""
    if callback.cluster_role and callback.cluster_role not in CLUSTER_ROLES:
        raise Refusal("press-out-of-date")
    searches, person = request.store.searches, request.actor.id
    sought = searches.get(callback.search_id, person).words if callback.search_id else ""
    search = searches.begin(person, sought, request.now, cluster_role=callback.cluster_role)
    return _page(request, search, 0)


def find_partners(request: Request, callback: callbacks.WhoNeeds | callbacks.WhoOffers) -> Screen:
    """Match the offers of the user's organisation against others' needs, or vice versa.

    Saves the search and shows its first page.
    """
    mine = request.store.organisations.list_of(request.actor.id)
    own = next((o for o in mine if o.id == callback.organisation_id), None)
    if own is None:
        raise Refusal("organisation-none")
    p, needed = own.particulars, isinstance(callback, callbacks.WhoNeeds)
    sought, part = (p.offers, Part.NEEDS) if needed else (p.needs, Part.OFFERS)
    search = request.store.searches.begin(request.actor.id, sought, request.now, part=part)
    return _page(request, search, 0)


def open_participant(request: Request, callback: OnOne) -> Screen:
    return show_participant(request, callback.organisation_id)


def show_participant(request: Request, organisation_id: int) -> Screen:
    """Show a participant's card in the directory.

    Organisers and the participant's own representatives see contact details. Others see the public
    card and may request a contact. The user's last search stays active.

    Raises:
        Refusal: If the organisation is not a current participant and the user is no organiser.
    """
    organisation = _get(request, organisation_id)
    latest = request.store.searches.find_latest(request.actor.id)
    if latest:
        request.store.searches.look(latest, latest.page, request.now)
    back, today = views.back_to(latest), request.today
    found = request.store.organisations.list_representatives(organisation.id)
    if request.may(Permission.EXCLUDE):
        return _for_organiser(request, organisation, found, back)
    if not organisation.is_confirmed:
        raise Refusal("participants-none-such")
    if request.actor.id in {r.person_id for r in found}:
        return views.participant_for_colleagues(organisation, found, today=today, back=back)
    contact, act = _acquaintance(request, organisation)
    speaker = next((r for r in found if r.authority.basis is not Basis.CONTACT), None)
    return views.participant(organisation, speaker, contact=contact, act=act, back=back)


def _for_organiser(
    request: Request, organisation: Organisation, team: list[Representative], back: Button
) -> Screen:
    """Add the editing and membership buttons, unless the organiser represents it."""
    proposals = list_prospects(request, organisation.id)
    shown = views.participant_for_organisers(
        organisation, team, proposals, today=request.today, back=back
    )
    if any(one.person_id == request.actor.id for one in team):
        return shown
    proposed = {each.proposal.act for each in proposals}
    acts = [[correct_button(organisation.id)], *acts_on(organisation, proposed)]
    return replace(shown, buttons=(*shown.buttons[:-2], *map(tuple, acts), *shown.buttons[-2:]))


def _acquaintance(
    request: Request, organisation: Organisation
) -> tuple[Text | None, Button | None]:
    store = request.store
    own = next((o for o in store.organisations.list_of(request.actor.id) if o.is_confirmed), None)
    if own is None:
        return None, None
    latest = store.acquaintances.find_latest(of=own.id, to=organisation.id)
    team = store.organisations.list_representatives(organisation.id)
    giver = next(
        (r for r in team if latest and latest.is_made and r.person_id == latest.answered_by), None
    )
    if latest and (giver or recent(latest, request.now)):
        return views.standing(latest, giver), None
    if not store.acquaintances.is_within_reach(organisation.id):
        return views.out_of_reach()
    return None, views.ask_for_contact(organisation.id)


def list_own(request: Request) -> PersonalData:
    known = request.store.searches.list_of(request.actor.id)
    return PersonalData("kept-searches", [Text("kept-search", each) for each in known])


def ask(request: Request, callback: callbacks.AskForContact) -> Screen:
    """Open the contact request form, or show the other side's pending request if any."""
    own = _asking(request, callback.organisation_id)
    theirs = request.store.acquaintances.find_latest(of=callback.organisation_id, to=own.id)
    if theirs and theirs.waits:
        return _shown(request, theirs)
    return open_form(request, INTRODUCTION, subject=callback.organisation_id)


def _asking(request: Request, organisation_id: int) -> Organisation:
    """Return the user's organisation; refuse if it cannot ask `organisation_id` now."""
    store = request.store
    if not store.organisations.get(organisation_id).is_confirmed:
        raise Refusal("participants-none-such")
    mine = [o for o in store.organisations.list_of(request.actor.id) if o.is_confirmed]
    if not mine or organisation_id in {o.id for o in mine}:
        raise Refusal("acquaintance-own")
    rules.check_may_ask(
        store.acquaintances.find_latest(of=mine[0].id, to=organisation_id), request.now
    )
    if not store.acquaintances.is_within_reach(organisation_id):
        raise Refusal("acquaintance-out-of-reach")
    return mine[0]


def submit(request: Request, draft: Draft) -> Screen:
    """Save a contact request and notify the other organisation's representatives.

    Also schedules a check that at least one of them can be reached.
    """
    own, by = _asking(request, draft.subject), request.actor.id
    words = draft.answers["text"]
    asked = request.store.acquaintances.ask(by, words, request.now, of=own.id, to=draft.subject)
    for person in request.store.organisations.list_representatives(draft.subject):
        said = views.request(asked, own, person)
        request.notify(person, said, kind="contact asked", key=str(asked.id), mentions_id=by)
    look_soon(request, asked)
    return request.give_receipt(views.sent(asked), key=f"contact:{asked.id}")


def open_request(request: Request, callback: OnRequest) -> Screen:
    return _shown(request, request.store.acquaintances.get(callback.acquaintance_id))


def _shown(request: Request, acquaintance: Acquaintance) -> Screen:
    asking = request.store.organisations.get(acquaintance.from_organisation_id)
    return views.request(acquaintance, asking, _own_mandate(request, acquaintance))


def _own_mandate(request: Request, acquaintance: Acquaintance) -> Representative:
    """Return the user as a representative of the requested organisation, or refuse."""
    team = request.store.organisations.list_representatives(acquaintance.organisation_id)
    own = next((r for r in team if r.person_id == request.actor.id), None)
    if own is None:
        raise Refusal("acquaintance-none")
    return own


def give_contact(request: Request, callback: callbacks.GiveContact) -> Screen:
    """Accept a contact request and send the user's contact details to the requester."""
    acquaintance, own = _answered(request, callback, is_made=True)
    said, about = views.contact(acquaintance, own), str(acquaintance.id)
    request.notify(acquaintance, said, kind="contact given", key=about, mentions_id=own.person_id)
    return request.give_receipt(views.settled(acquaintance), key=f"contact given:{about}")


def say_not_now(request: Request, callback: callbacks.NotNow) -> Screen:
    """Decline a contact request and notify the requester. It can still be accepted later."""
    acquaintance, _ = _answered(request, callback, is_made=False)
    said = views.not_now(acquaintance)
    request.notify(acquaintance, said, kind="contact declined", key=str(acquaintance.id))
    return views.settled(acquaintance)


def _answered(
    request: Request, callback: callbacks.GiveContact | callbacks.NotNow, *, is_made: bool
) -> tuple[Acquaintance, Representative]:
    """Save the user's response; return the updated request and the responder."""
    store = request.store.acquaintances
    own = _own_mandate(request, store.get(callback.acquaintance_id))
    rules.check_may_answer(store.get(callback.acquaintance_id))
    store.answer(callback.acquaintance_id, by=own.person_id, is_made=is_made, now=request.now)
    return store.get(callback.acquaintance_id), own


def list_waiting(request: Request) -> list[Task]:
    """Return a task for each unanswered contact request to the user's organisations."""
    return [
        views.waiting(a) for a in request.store.acquaintances.list_waiting_for(request.actor.id)
    ]


def is_waiting(context: Context, _person_id: int, key: str) -> bool:
    return context.store.acquaintances.get(id_from_key(key)).waits


def list_own_acquaintances(request: Request) -> PersonalData:
    person = request.actor.id
    known = request.store.acquaintances.list_of(person)
    return PersonalData("kept-acquaintances", [views.own(each, person) for each in known])


FEATURE = Feature(
    routes=(
        Route("participants", list_participants, Permission.SEE_PARTICIPANTS),
        Route(callbacks.OpenList, list_participants, Permission.SEE_PARTICIPANTS),
        Route(callbacks.OpenSearch, open_search, Permission.SEE_PARTICIPANTS),
        Route(callbacks.ChooseRole, choose_role, Permission.SEE_PARTICIPANTS),
        Route(callbacks.OfRole, list_of_role, Permission.SEE_PARTICIPANTS, has_side_effects=True),
        Route(
            callbacks.WhoNeeds, find_partners, Permission.SEE_PARTICIPANTS, has_side_effects=True
        ),
        Route(
            callbacks.WhoOffers, find_partners, Permission.SEE_PARTICIPANTS, has_side_effects=True
        ),
        Route(callbacks.OpenParticipant, open_participant, Permission.SEE_PARTICIPANTS),
        Route(callbacks.AskForContact, ask, Permission.GET_ACQUAINTED, refresh=open_participant),
        Route(callbacks.OpenRequest, open_request, Permission.GET_ACQUAINTED),
        Route(callbacks.GiveContact, give_contact, Permission.GET_ACQUAINTED, refresh=open_request),
        Route(callbacks.NotNow, say_not_now, Permission.GET_ACQUAINTED, refresh=open_request),
    ),
    menu=(MenuEntry("menu-participants", callbacks.OpenList(0), Permission.SEE_PARTICIPANTS, 6),),
    message_handlers=(search_again,),
    personal_data=(list_own, list_own_acquaintances),
    forms=(
        FormRoute(
            INTRODUCTION, Permission.GET_ACQUAINTED, submit, show_participant, precondition=_asking
        ),
    ),
    tasks=(list_waiting,),
    jobs={UNHEARD: say_if_unheard},
    before_send={
        "contact asked": is_waiting,
        "contact given": always_send,
        "contact declined": always_send,
        "contact unheard": is_waiting,
    },
)
