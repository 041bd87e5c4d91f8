"""Screens of the directory: search results, participant cards and contact requests."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import date

from bot.home.inquiries.views import ask_button
from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.directory.rules import Acquaintance, Part, Search, excerpt
from bot.people.membership.rules import may_be_excluded
from bot.people.onboarding.views import invite_button
from bot.people.organisations.rules import Organisation, Representative
from bot.people.organisations.views import business_of, card_of, mandate_buttons, people_of
from bot.people.second_approval.rules import Act, Proposal
from bot.people.second_approval.views import Prospect, answers_of, drop_button, outlook
from bot.ui.callbacks import Callback
from bot.ui.feature import Task
from bot.ui.pagination import numbered
from bot.ui.parsing.contacts import shown_phone
from bot.ui.screen import PAGE_SIZE, Button, Screen, Tappable, Text, pages, screen


def partner_buttons(organisation: Organisation) -> list[list[Button]]:
    """Return button rows to find customers (if it has offers) and suppliers (if needs)."""
    p = organisation.particulars
    needed = [Button(Text("participants-who-needs"), callbacks.WhoNeeds(organisation.id))]
    offered = [Button(Text("participants-who-offers"), callbacks.WhoOffers(organisation.id))]
    return [*([needed] if p.offers else []), *([offered] if p.needs else [])]


def participants(
    search: Search, found: Sequence[tuple[Organisation, Part]], *, is_near: bool, is_more: bool
) -> Screen:
    """Return one page of the directory or of search results, as a numbered list.

    `page_items` pairs each organisation with the field that matched. `is_partial` says that only
    some of the query words matched.
    """
    lines = [_line(organisation, part, search) for organisation, part in found]
    callbacks_ = [callbacks.OpenParticipant(organisation.id) for organisation, _ in found]
    said, buttons = numbered(lines, callbacks_, first=search.page * PAGE_SIZE + 1)
    turn = pages(
        search.page, is_more=is_more, to=lambda page: callbacks.OpenSearch(search.id, page)
    )
    return screen(
        _head(search, is_near=is_near),
        said,
        Text("participants-how-to-search"),
        buttons=[*buttons, turn, _ways(search), [menu_button()]],
    )


def _head(search: Search, *, is_near: bool) -> Text:
    role = _among(search.cluster_role)
    if search.part:
        return Text(
            "participants-who-needs-it"
            if search.part is Part.NEEDS
            else "participants-who-offers-it"
        )
    if not search.words:
        return Text.of("participants-list", among=role)
    key = "participants-near" if is_near else "participants-found"
    return Text.of(key, words=search.words, among=role)


def _among(cluster_role: str) -> Text | str:
    if not cluster_role:
        return ""
    return Text.of("participants-among", role=Text(f"cluster-role-{cluster_role}"))


def _line(organisation: Organisation, part: Part, search: Search) -> Text:
    """Name a participant with an excerpt of its matching offers, needs or specialisation."""
    p = organisation.particulars
    told = {
        Part.OFFERS: ("participants-line-offers", p.offers),
        Part.NEEDS: ("participants-line-needs", p.needs),
    }
    key, text = told.get(part, ("participants-line", p.specialisation))
    if not text:
        return Text.of("participants-line-name", name=p.short_name)
    return Text.of(key, name=p.short_name, about=excerpt(text, search.words))


def _ways(search: Search) -> list[Button]:
    if search.part:
        return [Button(Text("participants-all"), callbacks.OpenList(0))]
    roles = Button(Text("participants-roles"), callbacks.ChooseRole(search.id))
    everybody = Button(Text("participants-all"), callbacks.OpenList(0))
    return [roles, *([everybody] if search.words or search.cluster_role else [])]


def nobody_yet(tools: Sequence[Button]) -> Screen:
    return screen(Text("participants-none"), buttons=[tools, [menu_button()]])


def nobody_found(search: Search, roles: Mapping[str, int]) -> Screen:
    """Say that nothing matched; except in a partner search, offer browsing by role."""
    if search.part:
        none = Text("participants-no-partners")
        return screen(
            none,
            buttons=[[Button(Text("participants-all"), callbacks.OpenList(0))], [menu_button()]],
        )
    text = Text.of("participants-not-found", words=search.words, among=_among(search.cluster_role))
    return _roles(text, 0, roles)


def choose_role(search: Search, roles: Mapping[str, int]) -> Screen:
    return _roles(Text("participants-which-role"), search.id, roles)


def _roles(head: Text, search_id: int, roles: Mapping[str, int]) -> Screen:
    roles = {role: count for role, count in roles.items() if role}
    lines = [
        Text.of("participants-role", role=Text(f"cluster-role-{role}"), count=count)
        for role, count in roles.items()
    ]
    said, buttons = numbered(lines, [callbacks.OfRole(search_id, role) for role in roles], first=1)
    everybody = Button(Text("participants-all"), callbacks.OpenList(0))
    body = said if roles else Text("participants-no-roles")
    return screen(head, body, buttons=[*buttons, [everybody], [menu_button()]])


def participant_rows(
    found: Sequence[Organisation],
    *,
    page: int,
    chosen: Callable[[int], Callback],
    turned: Callable[[int], Callback],
) -> list[list[Button]]:
    """Return a button row for each organisation on a page, then the pagination row.

    Args:
        organisations: The page; an item beyond PAGE_SIZE only signals a next page.
        page: The zero-based page number.
        select_callback: Builds the callback for an organisation id.
        page_callback: Builds the callback for a page number.
    """
    rows = [
        [Button(Text.of("as-is", text=o.particulars.short_name), chosen(o.id))]
        for o in found[:PAGE_SIZE]
    ]
    return [*rows, pages(page, is_more=len(found) > PAGE_SIZE, to=turned)]


def participant(
    organisation: Organisation,
    speaker: Representative | None,
    *,
    contact: Text | None,
    act: Button | None,
    back: Button,
) -> Screen:
    """Return a participant's card as other participants see it, without phone numbers.

    `contact_status` describes the viewer's contact request, including any details shared in reply.
    """
    p = organisation.particulars
    head = Text.of(
        "participants-card",
        name=p.short_name,
        role=Text(f"cluster-role-{p.cluster_role}" if p.cluster_role else "participants-no-role"),
        vote=Text("organisation-votes" if organisation.votes else "organisation-observes"),
    )
    who = [_speaker(speaker)] if speaker else []
    numbers_key = "participants-numbers" if p.ogrn else "participants-inn"
    numbers = Text.of(numbers_key, full_name=p.full_name, inn=p.inn, ogrn=p.ogrn)
    return screen(
        head,
        *business_of(organisation),
        *who,
        *([contact] if contact else []),
        numbers,
        buttons=[[act] if act else [], [back], [menu_button()]],
    )


def _speaker(speaker: Representative) -> Text:
    return Text.of("participants-speaker", name=speaker.name, position=speaker.position)


def participant_for_colleagues(
    organisation: Organisation,
    representatives: Sequence[Representative],
    *,
    today: date,
    back: Button,
) -> Screen:
    """Return a participant's card for its own representatives, with contact details."""
    people = people_of(representatives, today=today)
    return screen(*card_of(organisation), *people, buttons=[[back], [menu_button()]])


def participant_for_organisers(
    organisation: Organisation,
    representatives: Sequence[Representative],
    proposals: Sequence[Prospect],
    *,
    today: date,
    back: Button,
) -> Screen:
    """Return a participant's card for organisers, with contacts and open proposals."""
    people = people_of(representatives, today=today)
    said = [text for each in proposals for text in outlook(each)]
    rows = [row for each in proposals for row in answers_of(each)]
    may_propose = _proposals(organisation, {each.proposal.act for each in proposals})
    invite = [invite_button(organisation.id)] if organisation.is_confirmed else []
    buttons = [*rows, invite, *may_propose, *mandate_buttons(representatives)]
    return screen(
        *card_of(organisation), *people, *said, buttons=[*buttons, [back], [menu_button()]]
    )


def _proposals(organisation: Organisation, open_: Collection[Act]) -> list[list[Button]]:
    where = organisation.id
    vote = [Button(Text("proposal-propose-vote"), callbacks.ProposeVote(where))]
    exclusion = [Button(Text("exclusion-propose"), callbacks.Exclude(where))]
    may_get_vote = organisation.is_confirmed and not organisation.votes and Act.VOTE not in open_
    may_leave = may_be_excluded(organisation) and Act.EXCLUSION not in open_
    return [*([vote] if may_get_vote else []), *([exclusion] if may_leave else [])]


def second_thoughts(organisation: Organisation, vote: Proposal | None) -> list[list[Button]]:
    """Return button rows for an organiser who admitted an organisation by mistake.

    They withdraw the pending `vote_proposal`, or propose a vote or an exclusion.
    """
    drop = [[drop_button(vote)]] if vote else []
    return [*drop, *_proposals(organisation, {vote.act} if vote else ())]


def back_to(search: Search | None) -> Button:
    """Return a button to the search's last viewed page, or to the directory if None."""
    where = callbacks.OpenSearch(search.id, search.page) if search else callbacks.OpenList(0)
    return Button(Text("participants-back"), where)


def made_acquaintances(count: int) -> Text:
    """Say how many pairs of organisations have connected through contact requests."""
    return Text.of("participants-acquaintances", count=count)


def ask_for_contact(organisation_id: int) -> Button:
    return Button(Text("acquaintance-ask"), callbacks.AskForContact(organisation_id))


def out_of_reach() -> tuple[Text, Button]:
    """Return a note that a participant cannot be reached, and "ask the organisers"."""
    return Text("acquaintance-out-of-reach"), ask_button()


def standing(latest: Acquaintance, giver: Representative | None) -> Text:
    """Describe the outcome of the viewer's contact request, for a participant's card.

    `responder` is the person who accepted it, if still a representative; their contact details are
    then included.
    """
    if giver:
        return Text.of("acquaintance-contact", at=latest.answered_at, **_contact(giver))
    if latest.is_made:
        key = "acquaintance-contact-gone"
    else:
        key = "acquaintance-not-now-since" if latest.answered_at else "acquaintance-asked-since"
    return Text.of(key, at=latest.asked_at)


def sent(acquaintance: Acquaintance) -> Screen:
    text = Text.of("acquaintance-sent", organisation=acquaintance.asked)
    return screen(text, *_words(acquaintance), buttons=[[menu_button()]])


def request(acquaintance: Acquaintance, asking: Organisation, own: Representative) -> Screen:
    """Show a contact request and which of the recipient's details accepting would share.

    Shows the outcome instead if the request is no longer pending.
    """
    if not acquaintance.waits:
        return settled(acquaintance)
    head = Text.of(
        "acquaintance-request",
        organisation=acquaintance.asking,
        name=acquaintance.name,
        position=acquaintance.position,
    )
    goes = Text.of("acquaintance-what-goes", name=acquaintance.name, **_contact(own))
    return screen(
        head,
        *_words(acquaintance),
        *business_of(asking),
        goes,
        buttons=[[_give(acquaintance)], [_not_now(acquaintance)]],
    )


def settled(acquaintance: Acquaintance) -> Screen:
    """Show its recipients that a contact request was accepted, declined or has lapsed."""
    if acquaintance.is_made:
        key, buttons = "acquaintance-given", [[menu_button()]]
    elif not acquaintance.holds:
        key, buttons = "acquaintance-over", [[menu_button()]]
    else:
        key, buttons = "acquaintance-declined", [[_give(acquaintance)], [menu_button()]]
    text = Text.of(key, organisation=acquaintance.asking, name=acquaintance.name)
    return screen(text, buttons=buttons)


def contact(acquaintance: Acquaintance, giver: Representative) -> Screen:
    """Return the notice that gives the requester the responder's contact details."""
    text = Text.of("acquaintance-got", organisation=acquaintance.asked, **_contact(giver))
    return screen(text, buttons=[[menu_button()]])


def not_now(acquaintance: Acquaintance) -> Screen:
    text = Text.of("acquaintance-not-now-told", organisation=acquaintance.asked)
    return screen(text, buttons=[[ask_button()], [menu_button()]])


def not_heard(acquaintance: Acquaintance) -> Screen:
    """Return the notice to the requester that nobody at the organisation is reachable."""
    text = Text.of("acquaintance-not-heard", organisation=acquaintance.asked)
    return screen(text, buttons=[[ask_button()], [menu_button()]])


def waiting(acquaintance: Acquaintance) -> Task:
    text = Text.of("acquaintance-waits", organisation=acquaintance.asking)
    return Task(
        None, text, Button(Text("acquaintance-open"), callbacks.OpenRequest(acquaintance.id))
    )


def own(acquaintance: Acquaintance, person_id: int) -> Text:
    """Describe a request that the person sent or answered, for `/mydata`."""
    key = "kept-contact-asked" if acquaintance.asker_id == person_id else "kept-contact-answered"
    return Text.of(
        key,
        asking=acquaintance.asking,
        asked=acquaintance.asked,
        asked_at=acquaintance.asked_at,
        words=acquaintance.words or Text("kept-no-words"),
    )


def _words(acquaintance: Acquaintance) -> list[Text]:
    words = acquaintance.words
    return [Text.of("acquaintance-words", words=words)] if words else []


def _contact(giver: Representative) -> dict[str, object]:
    return {
        "person": giver.name,
        "position": giver.position,
        "phone": shown_phone(giver.phone),
        "email": Tappable(giver.email),
    }


def _give(acquaintance: Acquaintance) -> Button:
    return Button(Text("acquaintance-give"), callbacks.GiveContact(acquaintance.id))


def _not_now(acquaintance: Acquaintance) -> Button:
    return Button(Text("acquaintance-not-now"), callbacks.NotNow(acquaintance.id))
