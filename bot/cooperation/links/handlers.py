"""Stating, confirming and ending links, and declaring the share of output used in the cluster."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from dataclasses import replace
from datetime import date
from functools import partial

from bot.cooperation import callbacks
from bot.cooperation.connectedness.chart import map_around
from bot.cooperation.links import recorded_answers, rules, survey, views
from bot.cooperation.links.forms import CONTRACT_FORM, LINK_FORM, SHARE_FORM
from bot.cooperation.links.rules import Link, LinkKind, Relation
from bot.cooperation.picker import OrganisationPicker
from bot.cooperation.projects.services import get_participant, notify_organisations
from bot.people.organisations.handlers import show_by_id
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import (
    Feature,
    FormRoute,
    FreeMessage,
    Route,
    Task,
    always_send,
    id_from_key,
)
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.forms.subjects import pack_ids, unpack_ids
from bot.ui.pending_responses import ResponseKind
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Button, Screen, Text, screen


def choose_partner(
    request: Request, callback: callbacks.ChooseLinkPartner, message: FreeMessage | None = None
) -> Screen:
    own_id = callback.organisation_id
    return OrganisationPicker(
        question=Text("links-whom"),
        choices=[party for party in request.store.links.list_parties() if party.id != own_id],
        link=partial(callbacks.StartLink, own_id),
        choose=start_link,
        source=callback,
        back=views.TO_COOPERATION,
    ).show(request, message)


def _get_partner_name(request: Request, own_id: int, partner_id: int) -> str:
    if partner_id == own_id:
        raise Refusal("directory-missing")
    return get_participant(request, partner_id).details.short_name


def start_link(request: Request, callback: callbacks.StartLink) -> Screen:
    name = _get_partner_name(request, callback.organisation_id, callback.partner_id)
    subject = pack_ids(callback.organisation_id, callback.partner_id)
    question = open_form(request, LINK_FORM, subject_id=subject)
    return question.prepend(Text.of("links-with", organisation=name))


def _show_partner(request: Request, subject: int) -> Screen:
    own_id, partner_id = unpack_ids(subject)
    if request.store.organisations.get(partner_id).is_participant:
        return show_by_id(request, partner_id)
    return show_links_by_id(request, own_id)


def submit_link(request: Request, draft: Draft) -> Screen:
    """Save a link and ask the partner to confirm it. An equal open link is shown instead."""
    own_id, partner_id = unpack_ids(draft.subject)
    relation = Relation(draft.answers["link_relation"])
    link = Link(
        supplier_id=own_id if relation.is_supplier else partner_id,
        customer_id=partner_id if relation.is_supplier else own_id,
        kind=LinkKind(draft.answers["link_kind"]),
        subject=draft.answers["link_subject"],
        is_active=relation.is_active,
        awaited_id=partner_id,
        stated_by=request.actor.id,
        stated_at=request.now,
    )
    survey.record_answer(request, own_id)
    if duplicate := rules.find_duplicate(link, request.store.links.list_for_organisation(own_id)):
        return show_link_by_id(request, duplicate.id).prepend(Text("links-duplicate"))
    link = request.store.links.add(link)
    request.audit("link stated", link=link.id, organisation=own_id, partner=partner_id)
    another = Button(Text("links-add-another"), callbacks.ChooseLinkPartner(own_id))
    return _ask_other_side(request, link, partner_id).append_buttons(another)


def _get_own_side(request: Request, link: Link) -> int:
    return next(side_id for side_id in link.side_ids if request.may_act_for(side_id))


def _use_quota(request: Request, own_id: int, partner_id: int) -> None:
    request.use_daily_quota("link", f"{own_id}:{partner_id}", rules.MAX_STATEMENTS_PER_DAY)


def _ask_other_side(request: Request, link: Link, awaited_id: int) -> Screen:
    _use_quota(request, link.other_side(awaited_id), awaited_id)
    notice, key = views.question_notice(link), f"{link.id}:{link.version}"
    notify_organisations(request, [awaited_id], notice, kind="link asked", key=key)
    is_reachable = all(one.id != link.id for one in request.store.links.list_awaiting_unreachable())
    receipt = Text("links-sent" if is_reachable else "links-sent-unreachable")
    return show_link_by_id(request, link.id).prepend(receipt)


def is_question_open(context: Context, person_id: int, key: str) -> bool:
    """`key` is `<link id>:<version>`."""
    link = context.store.links.find(id_from_key(key))
    if link is None or key != f"{link.id}:{link.version}":
        return False
    return context.is_listed_for(person_id, link.awaited_id)


def show_link(request: Request, callback: callbacks.LinkCallback) -> Screen:
    return show_link_by_id(request, callback.link_id)


def show_link_by_id(request: Request, link_id: int) -> Screen:
    link, own_ids = request.store.links.get(link_id), request.list_acting_ids()
    card = views.link_screen(link, own_ids, is_organiser=request.actor.is_organiser)
    if link in recorded_answers.list_recordable_links(request):
        return card.prepend_buttons(views.record_answer_button(link).as_primary())
    return card


def answer_link(
    request: Request, callback: callbacks.ConfirmLink | callbacks.DeclineLink
) -> Screen:
    """Confirm or decline. The organisers are told if a person confirms their own statement."""
    agrees = isinstance(callback, callbacks.ConfirmLink)
    link = rules.answer(
        request.store.links.get(callback.link_id),
        version=callback.version,
        own_ids=request.list_acting_ids(),
        person_id=request.actor.id,
        agrees=agrees,
    )
    if agrees and link.is_confirmed_on_behalf:
        notice = views.change_notice("links-confirmed-on-behalf", link)
        key = f"{link.id}:{link.version}"
        request.notify_organisers(notice, kind="link self-confirmed", key=key)
    return _save_change(request, link, "confirmed" if agrees else "declined")


def _save_change(request: Request, link: Link, event: str) -> Screen:
    """Save and journal a change, tell the other side and return the link's card."""
    request.store.links.save(link)
    entry_hash = request.audit(f"link {event}", link=link.id)
    heading_key = f"links-event-{event}"
    own_ids = request.list_acting_ids()
    other_ids = [side_id for side_id in link.side_ids if side_id not in own_ids]
    notice = views.change_notice(heading_key, link)
    notify_organisations(
        request, other_ids or link.side_ids, notice, kind="link changed", key=entry_hash
    )
    return show_link_by_id(request, link.id).prepend(Text(heading_key))


def activate_link(request: Request, callback: callbacks.ActivateLink) -> Screen:
    link = request.store.links.get(callback.link_id)
    own_id = _get_own_side(request, link)
    link = rules.propose_activation(
        link, own_id=own_id, person_id=request.actor.id, now=request.now
    )
    request.store.links.save(link)
    request.audit("link activation stated", link=link.id, organisation=own_id)
    return _ask_other_side(request, link, link.other_side(own_id))


def _get_open_link(request: Request, link_id: int) -> Link:
    link = request.store.links.get(link_id)
    rules.check_is_open(link)
    return link


def ask_to_end_link(request: Request, callback: callbacks.AskToEndLink) -> Screen:
    return views.confirm_end_screen(_get_open_link(request, callback.link_id))


def end_link(request: Request, callback: callbacks.EndLink) -> Screen:
    return _save_change(request, rules.end(request.store.links.get(callback.link_id)), "ended")


def edit_contract(request: Request, callback: callbacks.EditLinkContract) -> Screen:
    link = _get_open_link(request, callback.link_id)
    values = {"contract_number": link.contract_number, "contract_date": link.contract_date}
    initial = {key: str(value or "") for key, value in values.items() if any(values.values())}
    return open_form(request, CONTRACT_FORM, subject_id=link.id, initial=initial)


def submit_contract(request: Request, draft: Draft) -> Screen:
    day = draft.answers["contract_date"]
    link = replace(
        request.store.links.get(draft.subject),
        contract_number=draft.answers["contract_number"] or None,
        contract_date=date.fromisoformat(day) if day else None,
    )
    own_id = _get_own_side(request, link)
    _use_quota(request, own_id, link.other_side(own_id))
    return _save_change(request, link, "amended")


def show_links(request: Request, callback: callbacks.OrganisationCallback) -> Screen:
    return show_links_by_id(request, callback.organisation_id)


def show_links_by_id(request: Request, organisation_id: int) -> Screen:
    """Show an organisation's links. Others than it and the organisers see only confirmed ones."""
    name = request.store.organisations.get(organisation_id).details.short_name
    links = request.store.links.list_for_organisation(organisation_id)
    confirmed = [link for link in links if link.is_confirmed]
    chart = map_around(organisation_id, name, confirmed) if confirmed else None
    is_own = request.may_act_for(organisation_id)
    if not (is_own or request.actor.is_organiser):
        return views.links_screen(organisation_id, name, confirmed, chart)
    share = views.share_text(request.store.links.find_share(organisation_id))
    listing = views.links_screen(organisation_id, name, links, chart).append(share)
    if not is_own:
        return listing
    is_surveyed = survey.find_unanswered_survey(request, organisation_id) is not None
    buttons = views.statement_buttons(organisation_id, is_surveyed=is_surveyed)
    return listing.prepend_buttons(*buttons)


def declare_share(request: Request, callback: callbacks.DeclareShare) -> Screen:
    return open_form(request, SHARE_FORM, subject_id=callback.organisation_id)


def submit_share(request: Request, draft: Draft) -> Screen:
    request.store.links.save_share(draft.subject, int(draft.answers["text"]))
    request.audit("share declared", organisation=draft.subject)
    return show_links_by_id(request, draft.subject).prepend(Text("links-share-saved"))


def report_no_more_links(request: Request, callback: callbacks.ReportNoMoreLinks) -> Screen:
    if not survey.record_answer(request, callback.organisation_id):
        raise Refusal("link-survey-not-awaited")
    request.audit("link survey answered", organisation=callback.organisation_id)
    return show_links(request, callback).prepend(Text("link-survey-answered"))


def list_own_buttons(
    request: Request, label_key: str, to_callback: Callable[[int], Callback]
) -> list[Button]:
    """Return a button per organisation that the user acts for, named if there are several."""
    organisations, buttons = request.store.organisations, []
    own_ids = organisations.list_acting_ids(request.actor.id)
    for own_id in own_ids:
        label = Text(label_key)
        if len(own_ids) > 1:
            name = organisations.get(own_id).details.short_name
            label = Text.of("links-on-behalf", action=label, organisation=name)
        buttons.append(Button(label, to_callback(own_id)))
    return buttons


def links_card_addition(request: Request, partner_id: int) -> Screen:
    """Offer to state a link with a participant, and to see its links."""
    buttons = list_own_buttons(
        request, "links-add", lambda own_id: callbacks.StartLink(own_id, partner_id)
    )
    return screen(buttons=[*buttons, Button(Text("links-theirs"), callbacks.ShowLinks(partner_id))])


def list_organisation_tasks(
    context: Context, organisation_ids: Collection[int]
) -> Iterator[tuple[int, Task]]:
    for link in context.store.links.list_awaiting(organisation_ids):
        yield link.awaited_id or 0, views.question_task(link)
    yield from survey.list_organisation_tasks(context, organisation_ids)


def list_tasks(request: Request) -> list[Task]:
    own_ids = request.list_acting_ids()
    return [task for _, task in list_organisation_tasks(request, own_ids)]


_link_route = partial(Route, permission=Permission.ACT_AS_MEMBER, refresh=show_link)
_organisation_route = partial(Route, permission=Permission.ACT_AS_MEMBER, refresh=show_links)


FEATURE = Feature(
    routes=(
        Route(callbacks.ShowLinks, show_links, Permission.READ),
        Route(callbacks.ShowLink, show_link, Permission.READ),
        Route(callbacks.ChooseLinkPartner, choose_partner, Permission.ACT_AS_MEMBER),
        Route(callbacks.AskToEndLink, ask_to_end_link, Permission.ACT_AS_MEMBER),
        _organisation_route(callbacks.StartLink, start_link),
        _organisation_route(callbacks.DeclareShare, declare_share),
        _organisation_route(callbacks.ReportNoMoreLinks, report_no_more_links),
        _link_route(callbacks.ConfirmLink, answer_link),
        _link_route(callbacks.DeclineLink, answer_link),
        _link_route(callbacks.ActivateLink, activate_link),
        _link_route(callbacks.EndLink, end_link),
        _link_route(callbacks.EditLinkContract, edit_contract),
    ),
    forms=(
        FormRoute(
            LINK_FORM,
            Permission.ACT_AS_MEMBER,
            submit_link,
            _show_partner,
            subject=lambda subject: {"organisation": unpack_ids(subject)[0]},
            precondition=lambda request, subject: _get_partner_name(request, *unpack_ids(subject)),
        ),
        FormRoute(
            CONTRACT_FORM,
            Permission.ACT_AS_MEMBER,
            submit_contract,
            show_link_by_id,
            subject="link",
            precondition=_get_open_link,
        ),
        FormRoute(
            SHARE_FORM,
            Permission.ACT_AS_MEMBER,
            submit_share,
            show_links_by_id,
            subject="organisation",
        ),
    ),
    text_handlers={callbacks.ChooseLinkPartner: choose_partner},
    participant_card=(links_card_addition,),
    tasks=(list_tasks, recorded_answers.list_tasks),
    pending_responses={ResponseKind.LINK: recorded_answers.HOOKS},
    organisation_tasks=(list_organisation_tasks,),
    before_send={
        "link asked": is_question_open,
        "link changed": always_send,
        "link self-confirmed": always_send,
    },
)
