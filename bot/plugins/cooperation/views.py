"""The notices, rows and facts of links, needs and projects."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from bot.features.inbox.callbacks import WriteToOrganisers
from bot.features.people.callbacks import ShowOrganisation
from bot.features.people.models import Organisation
from bot.framework.callbacks import Callback
from bot.framework.dates import short_day
from bot.framework.phones import contact_text
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Aside,
    Avatar,
    Block,
    Button,
    Callout,
    Capitalised,
    ChatOnly,
    Facts,
    Group,
    Heading,
    Icon,
    Marker,
    Meta,
    Options,
    Row,
    Screen,
    Status,
    StatusTone,
    Table,
    Text,
    Value,
    by_channel,
    joined,
    lines,
    screen,
)
from bot.lib.parsing.text import filled_lines
from bot.plugins.cooperation import callbacks
from bot.plugins.cooperation.labels import HAS_CONTRACT_LABELS, LINK_KIND_LABELS, STAGE_LABELS
from bot.plugins.cooperation.models import Link, LinkState, Need, Project
from bot.plugins.cooperation.rules import Connectedness, DoubledLink

TO_COOPERATION = Button(Text("form-back"), callbacks.ShowCooperation()).as_back()
NEW_LINK = Button(Text("link-new"), callbacks.NewLink()).as_primary()
PASTE_LINKS = Button(Text("links-paste"), callbacks.PasteLinks())

_STATE_LABELS = {
    LinkState.PROPOSED: Text("link-status-proposed"),
    LinkState.DISPUTED: Text("link-status-disputed"),
    LinkState.ENDED: Text("link-status-ended"),
}
"""The states of a link that does not count. A confirmed link reads "active" or "planned"."""
_STATE_TONES: dict[LinkState, StatusTone] = {
    LinkState.PROPOSED: "warning",
    LinkState.DISPUTED: "bad",
    LinkState.ENDED: "neutral",
}
_ANSWER_TEXT_KEYS = {
    LinkState.PROPOSED: "link-answer-proposed",
    LinkState.CONFIRMED: "link-answer-confirmed",
    LinkState.DISPUTED: "link-answer-disputed",
}
_NOTICE_TEXT_KEYS = {
    LinkState.PROPOSED: "link-notice-proposed",
    LinkState.CONFIRMED: "link-notice-confirmed",
    LinkState.DISPUTED: "link-notice-disputed",
    LinkState.ENDED: "link-notice-ended",
}


def _avatar(name: str) -> Avatar:
    return Avatar(name, is_organisation=True)


# Links


def link_title(link: Link) -> Text:
    return Text.of(
        "link-title", supplier=link.supplier_name, customer=link.customer_name, subject=link.subject
    )


def active_or_planned(link: Link) -> Text:
    return Text("link-status-active") if link.is_active else Text("link-status-planned")


def link_status(link: Link) -> Status:
    if not link.is_confirmed:
        return Status(_STATE_LABELS[link.state], _STATE_TONES[link.state])
    tone: StatusTone = "good" if link.is_active else "active"
    return Status(active_or_planned(link), tone)


def _link_badge(link: Link) -> Status:
    status = link_status(link)
    return Status(Capitalised(status.text), status.tone)


def confirmation_text(link: Link) -> Text:
    """Say whose word the state of a link rests on."""
    if link.state is LinkState.ENDED:
        return Text("link-status-ended")
    if link.has_supplier_confirmed and link.has_customer_confirmed:
        return Text("link-answer-both")
    if link.is_confirmed_entry:
        name = link.supplier_name if link.has_supplier_confirmed else link.customer_name
        return Text.of("link-answer-confirmed", name=name)
    if link.asked_id is None:
        return Text("link-entered")
    answer = Text.of(_ANSWER_TEXT_KEYS[link.state], name=link.asked_name)
    if link.is_changed and link.is_confirmed:
        answer = Text.of("link-answer-outdated", name=link.asked_name)
    if link.is_entered:
        return Text.of("link-answer-entered", answer=answer)
    return answer


def describe_basis(link: Link) -> Text | None:
    """Say why a link counts although no side has itself confirmed it; None for any other link."""
    if link.is_agreed or not link.is_confirmed:
        return None
    if link.asked_id is None:
        return Text("link-entered")
    if link.is_entered:
        return Text("link-confirmation-entered")
    return Text("link-changed-since")


def count_by_basis(links: Sequence[Link]) -> Text:
    """Say how many of the links that count were confirmed by the sides, and how many were not."""
    agreed_count = sum(link.is_agreed for link in links)
    entered_count = sum(link.is_entered and not link.is_agreed for link in links)
    changed_count = len(links) - agreed_count - entered_count
    if agreed_count == len(links):
        return Text("links-all-agreed")
    return Text.of(
        "links-by-basis", agreed=agreed_count, entered=entered_count, changed=changed_count
    )


def count_links(links: Sequence[Link]) -> Text:
    """Count the links that count, and call them confirmed only if the sides confirmed them all."""
    if all(link.is_agreed for link in links):
        return Text.of("cooperation-links", count=len(links))
    return count_by_basis(links)


def link_heading(link: Link, *, has_receipt: bool) -> Heading:
    """Head a link's card. A chat does not repeat an answer that the card's receipt gives."""
    confirmation: Value = None
    stated = None
    if link.state is not LinkState.ENDED:
        confirmation = Capitalised(confirmation_text(link))
        if not link.is_confirmed:
            stated = _stated_as(link)
    if has_receipt:
        confirmation = by_channel(elsewhere=confirmation)
    meta = [
        Meta(Icon.COOPERATION, by_channel(chat=joined(LINK_KIND_LABELS[link.kind], stated))),
        Meta(Icon.INFO, confirmation),
        Meta(Icon.CALENDAR, by_channel(elsewhere=stated)),
    ]
    return Heading(
        Capitalised(link.subject),
        eyebrow=LINK_KIND_LABELS[link.kind],
        status=_link_badge(link),
        meta=meta,
    )


def _stated_as(link: Link) -> Text:
    return Text("link-stated-active") if link.is_active else Text("link-stated-planned")


def link_facts(link: Link, *, with_contract: bool) -> Facts:
    has_contract = HAS_CONTRACT_LABELS[link.has_contract] if with_contract else None
    contract: Value = None
    if with_contract and link.contract:
        contract = Text.of("link-contract-printed", contract=link.contract)
    return Facts(
        {
            "label-link_supplier": link.supplier_name,
            "label-link_customer": link.customer_name,
            "label-link_has_contract": has_contract,
            "label-link_contract": contract,
        }
    )


def contract_text(link: Link) -> Text | None:
    """Return what a link states about its contract, in one line; None if it states nothing."""
    if link.has_contract is None and not link.contract:
        return None
    value = joined(HAS_CONTRACT_LABELS[link.has_contract], link.contract)
    return Text.of("form-line", label=Text("label-link_has_contract"), value=value)


def link_question(link: Link) -> Options | Callout:
    """Ask a side whether a link is right. One from staff counts without an answer."""
    dispute = Button(
        Text("link-dispute"),
        callbacks.DisputeLink(link.id, 0),
        is_chosen=link.state is LinkState.DISPUTED,
    )
    confirm = Button(Text("link-confirm"), callbacks.ConfirmLink(link.id, 0))
    if link.asked_id is None:
        text = Text("link-may-dispute")
        if link.is_confirmed_entry:
            text = Text("link-may-still-dispute")
        # A chat has both from the start, or "Confirm" would appear under the finger that disputes.
        options = [button.as_option().chat_only() for button in (confirm, dispute)]
        buttons = [*options, dispute.not_in_chat()]
        return Callout("neutral", Text("link-already-counts"), text=text, buttons=buttons)
    confirm = replace(confirm, is_chosen=link.is_confirmed and not link.is_changed)
    question = Options(Text("link-question"), [confirm, dispute])
    if link.state is LinkState.PROPOSED:
        return replace(question, note=Text("link-will-be-public"))
    if link.state is LinkState.DISPUTED:
        question = replace(question, note=by_channel(chat=Text("link-disputed")))
    return replace(question, receipt=by_channel(chat=Capitalised(confirmation_text(link))))


def _details_button(link: Link) -> Button:
    """Lead from a notice to the card, which has Edit and History."""
    chat_label = Text("link-correct") if link.state is LinkState.DISPUTED else Text("link-details")
    label = by_channel(chat=chat_label, elsewhere=Text("record-open"))
    return Button(label, callbacks.ShowLink(link.id))


def link_notice(_context: Context, link: Link) -> Screen:
    """Return the notice for both sides. Only those who may answer get its buttons.

    A chat has the contract, since a press confirms that too. An email, which may be forwarded, only
    says that there is one.
    """
    heading_key = "link-notice-entered" if link.asked_id is None else _NOTICE_TEXT_KEYS[link.state]
    if link.is_changed and link.state is LinkState.PROPOSED:
        heading_key = "link-notice-changed"
    sides = Text.of("link-sides", supplier=link.supplier_name, customer=link.customer_name)
    meta = [
        Meta(Icon.COOPERATION, sides),
        Meta(Icon.CALENDAR, joined(LINK_KIND_LABELS[link.kind], active_or_planned(link))),
        Meta(Icon.FILE, by_channel(chat=contract_text(link))),
        Meta(Icon.INFO, Capitalised(confirmation_text(link))),
    ]
    news = Text(heading_key)
    notice = screen(
        ChatOnly(news),
        Heading(Capitalised(link.subject), meta=meta),
        link_question(link),
        buttons=[_details_button(link)],
    ).marked(Marker.ORGANISATION)
    subject = Text.of("link-notice-subject", news=news, subject=link.subject)
    return notice.amend_email(heading=_link_email_heading(link), subject=subject)


def _link_email_heading(link: Link) -> Heading:
    state = str(link.state)
    if link.asked_id is None and link.state is not LinkState.ENDED:
        state = "entered"
    elif link.is_changed and link.state is LinkState.PROPOSED:
        state = "changed"
    meta = [
        Meta(Icon.COOPERATION, link.supplier_name, Text("email-supplier")),
        Meta(Icon.COOPERATION, link.customer_name, Text("email-customer")),
    ]
    if link.state is not LinkState.ENDED:
        kind = joined(LINK_KIND_LABELS[link.kind], active_or_planned(link))
        confirmation = Capitalised(confirmation_text(link))
        meta.append(Meta(Icon.CALENDAR, kind, Text("label-link_kind"), confirmation))
    if link.has_contract is not None:
        answer = HAS_CONTRACT_LABELS[link.has_contract]
        meta.append(Meta(Icon.FILE, answer, Text("label-link_has_contract")))
    return Heading(Capitalised(link.subject), summary=Text.of("email-link", state=state), meta=meta)


def link_ended_notice(link: Link) -> Screen:
    news = Text("link-notice-ended")
    title = Text.of("link-notice-subject", news=news, subject=link.subject)
    notice = screen(
        news,
        Heading(Capitalised(link.subject)),
        Text.of("link-sides", supplier=link.supplier_name, customer=link.customer_name),
        Text("link-notice-ended-advice"),
        buttons=[_details_button(link)],
    ).marked(Marker.ORGANISATION)
    heading = _link_email_heading(replace(link, state=LinkState.ENDED))
    return notice.reworded_for_email(heading, Text("link-notice-ended-advice"), subject=title)


def partner_table(
    organisation_id: int, links: Sequence[Link], projects: Sequence[Project]
) -> Table[list[Link] | Project]:
    """List an organisation's suppliers, its customers and its joint projects.

    A page has one row for a partner. A chat has one for each link, since each needs a button.
    """

    def to_row(item: list[Link] | Project) -> Row:
        if isinstance(item, Project):
            return _partner_project_row(item, organisation_id)
        return _partner_row(item, organisation_id)

    suppliers_first = sorted(links, key=lambda link: link.customer_id != organisation_id)
    by_sides: dict[tuple[int, int], list[Link]] = {}
    single_links = []
    for link in suppliers_first:
        by_sides.setdefault((link.supplier_id, link.customer_id), []).append(link)
        single_links.append([link])
    in_chat: Table[list[Link] | Project] = Table([*single_links, *projects], to_row)
    return Table([*by_sides.values(), *projects], to_row, in_chat=in_chat)


def _partner_row(links: Sequence[Link], organisation_id: int) -> Row:
    """Name a partner once, with a line that opens each of the links to it."""
    rows = [_partner_link_row(link, organisation_id) for link in links]
    if len(rows) == 1:
        return rows[0]
    return replace(
        rows[0],
        details=[joined(*row.details, row.status) for row in rows],
        detail_links=[callbacks.ShowLink(link.id) for link in links],
        link=None,
        status=None,
    )


def _partner_link_row(link: Link, organisation_id: int) -> Row:
    """Name a link after the partner. Only one that does not simply work has a badge."""
    if link.customer_id == organisation_id:
        partner = link.supplier_name
        group = Text("links-suppliers")
    else:
        partner = link.customer_name
        group = Text("links-customers")
    status = None
    if not (link.is_confirmed and link.is_active):
        status = _link_badge(link)
    return Row(
        partner,
        [joined(Capitalised(link.subject), describe_basis(link))],
        callbacks.ShowLink(link.id),
        lead=_avatar(partner),
        status=status,
        group=group,
    )


def _partner_project_row(project: Project, organisation_id: int) -> Row:
    role = Text("project-leads") if project.lead_id == organisation_id else Text("project-joins")
    return Row(
        project.title,
        [joined(role, _project_size(project), project.budget)],
        callbacks.ShowProject(project.id),
        lead=Icon.COOPERATION,
        group=Text("projects"),
    )


def describe_merge(between: Sequence[Link], doubled: Sequence[DoubledLink]) -> list[Text]:
    """List the links that a merge ends: those between the two, and those that it doubles."""
    ended = []
    for link in between:
        ended.append(Text.of("merge-link-between", link=_describe_in_merge(link)))
    for link, kept in doubled:
        ended.append(
            Text.of(
                "merge-link-doubled", link=_describe_in_merge(link), kept=_describe_in_merge(kept)
            )
        )
    texts = [Text("merge-moves-cooperation")]
    if ended:
        texts.append(Text.of("merge-ends-links", lines=tuple(ended)))
    return texts


def _describe_in_merge(link: Link) -> Value:
    terms = joined(active_or_planned(link), contract_text(link), confirmation_text(link))
    return Text.of("merge-link", title=link_title(link), terms=terms)


# Connectedness


def unconfirmed_links_table(links: Sequence[Link]) -> Table[Link]:
    def to_row(link: Link) -> Row:
        return Row(link_title(link), link=callbacks.ShowLink(link.id), status=_link_badge(link))

    return Table(links, to_row, caption=Text("connectedness-unconfirmed"))


def supplies_table(links: Sequence[Link]) -> Table[Link]:
    """List what each arrow of the map carries."""

    def to_row(link: Link) -> Row:
        sides = Text.of("link-arrow", supplier=link.supplier_name, customer=link.customer_name)
        status = None
        if not link.is_active:
            status = _link_badge(link)
        return Row(
            sides,
            [Capitalised(link.subject)],
            callbacks.ShowLink(link.id),
            lead=_avatar(link.supplier_name),
            status=status,
        )

    return Table(links, to_row, caption=Text("connectedness-supplies"))


def participant_tables(figures: Connectedness, *, is_staff: bool) -> list[Table[Organisation]]:
    """List the participants that have links. Only staff also see who has no active one.

    This is the text version of the map. Each row opens that organisation's links.
    """
    given: Counter[int] = Counter()
    received: Counter[int] = Counter()
    planned: Counter[int] = Counter()
    for link in figures.links:
        if link.is_active:
            given[link.supplier_id] += 1
            received[link.customer_id] += 1
        else:
            planned.update(link.side_ids)

    def to_row(participant: Organisation) -> Row:
        counts = []
        if given[participant.id]:
            counts.append(Text.of("connectedness-given", count=given[participant.id]))
        if received[participant.id]:
            counts.append(Text.of("connectedness-received", count=received[participant.id]))
        if planned[participant.id]:
            counts.append(Text.of("connectedness-planned", count=planned[participant.id]))
        link = callbacks.ShowLinks(participant.id)
        return Row(participant.name, [joined(*counts)], link, lead=_avatar(participant.name))

    tables = []
    linked_ids = given.keys() | received.keys() | planned.keys()
    if is_staff:
        caption = Text.of("connectedness-unlinked", count=len(figures.unlinked))
        tables.append(Table(figures.unlinked, to_row, caption=caption))
        linked_ids -= {participant.id for participant in figures.unlinked}
    linked = [participant for participant in figures.participants if participant.id in linked_ids]
    tables.append(Table(linked, to_row, caption=Text.of("connectedness-linked", count=len(linked))))
    return tables


# Needs


def need_row(need: Need, partners: Sequence[Organisation]) -> Row:
    """Return a row that names who may meet a need, and opens the card or project that has it."""
    link: Callback = ShowOrganisation(need.owner_id)
    details: list[Value] = [Text.of("need-of", name=need.owner_name)]
    if need.project:
        link = callbacks.ShowProject(need.project.id)
        details = [Text.of("need-of-project", name=need.owner_name, project=need.project.title)]
    for partner in partners:
        contact = contact_text(partner.details.partner_contact)
        details.append(Text.of("need-partner", name=partner.name, contact=contact))
    return Row(Capitalised(need.text), details, link, lead=_avatar(need.owner_name))


# Projects


def _project_status(project: Project) -> Status:
    tone: StatusTone = "active" if project.is_open else "neutral"
    return Status(STAGE_LABELS[project.stage], tone)


def _project_size(project: Project) -> Text:
    return Text.of("project-size", count=1 + len(project.partners_on_record))


def _project_priority(project: Project) -> Text | None:
    if project.priority is None:
        return None
    return Text.of("project-place", place=project.priority)


def project_row(project: Project) -> Row:
    lead = Text.of("project-led-by", name=project.lead_name)
    return Row(
        project.title,
        [joined(lead, _project_size(project), project.budget, _project_priority(project))],
        callbacks.ShowProject(project.id),
        lead=Icon.COOPERATION,
        status=_project_status(project),
    )


def project_table(projects: Sequence[Project]) -> Table[Project]:
    def to_chat_row(project: Project) -> Row:
        detail = joined(STAGE_LABELS[project.stage], _project_priority(project))
        return Row(project.title, [detail], callbacks.ShowProject(project.id))

    in_chat = Table(projects, to_chat_row)
    return Table(projects, project_row, search=Text("projects-search"), in_chat=in_chat)


def project_heading(project: Project) -> Heading:
    return Heading(
        project.title,
        summary=project.goal,
        status=_project_status(project),
        meta=[Meta(Icon.PEOPLE, Text.of("project-led-by", name=project.lead_name))],
    )


def describe_project(project: Project) -> Facts:
    """Return what a project is to produce, and who does what."""
    facts: dict[str, Value] = {"label-project_result": project.result}
    if project.roles:
        facts["label-project_roles"] = lines(*filled_lines(project.roles))
    return Facts(facts)


def invite_partners(request: Request, project: Project) -> Group:
    """Say what partners an open project seeks, and whom to write to in order to join.

    A visitor by email, which may be forwarded, is not shown the lead's contact.
    """
    if not project.is_open:
        return Group()
    facts: dict[str, Value] = {"project-seeks": Text("project-seeks-unstated")}
    if project.needs:
        facts["project-seeks"] = lines(*filled_lines(project.needs))
    if request.actor.link_subject is None:
        contact = find_join_contact(request, project)
        facts["project-join"] = Text("project-join-by-staff")
        if contact:
            facts["project-join"] = Text.of(
                "project-join-by-lead", name=project.lead_name, contact=contact_text(contact)
            )
    return Group(Heading(Text("project-partners")), Facts(facts))


def find_join_contact(context: Context, project: Project) -> str | None:
    """Return the lead's contact for partners, unless it has none or has left the cluster."""
    lead = context.store.organisations.get(project.lead_id)
    if not lead.is_participant:
        return None
    return lead.details.partner_contact


def ask_to_join_button(request: Request, project: Project) -> Button | None:
    """Lead an outsider of an open project to the organisers, if there is nobody else to ask."""
    is_outsider = project.member_ids.isdisjoint(request.list_own_ids())
    if request.actor.is_organiser or not (project.is_open and is_outsider):
        return None
    if find_join_contact(request, project):
        return None
    return Button(Text("inbox-write"), WriteToOrganisers())


def project_aside(context: Context, project: Project) -> Aside:
    """Return a project's terms and its participants, as far as it has any."""
    terms: dict[str, Value] = {"label-project_budget": project.budget}
    if project.starts_on:
        terms["label-project_start"] = short_day(context, project.starts_on)
    if project.ends_on:
        terms["label-project_until"] = short_day(context, project.ends_on)
    terms["label-project_priority"] = project.priority

    blocks: list[Block] = []
    if any(terms.values()):
        blocks += [Heading(Text("project-terms")), Facts(terms)]
    names = list(project.partners_on_record.values())
    caption = Text("label-project_participants")
    blocks.append(Table(names, lambda name: Row(name, lead=_avatar(name)), caption=caption))
    return Aside(*blocks)


def project_facts(project: Project) -> dict[str, Value]:
    """Return {label key: value} for the passport; None for what is not given."""
    return {
        "label-project_goal": project.goal,
        "label-project_lead": project.lead_name,
        "label-project_stage": STAGE_LABELS[project.stage],
        "label-project_priority": project.priority,
        "label-project_budget": project.budget,
        "label-project_start": project.starts_on,
        "label-project_until": project.ends_on,
        "label-project_result": project.result,
    }


def project_texts(project: Project) -> dict[str, list[str]]:
    """Return {label key: lines} of the roles and the open needs, where there are any."""
    texts = {}
    if project.roles:
        texts["label-project_roles"] = filled_lines(project.roles)
    if project.needs and project.is_open:
        texts["label-project_needs"] = filled_lines(project.needs)
    return texts


def _open_project(project: Project) -> Button:
    label = by_channel(chat=Text("project-about"), elsewhere=Text("record-open"))
    return Button(label, callbacks.ShowProject(project.id))


def project_notice(_context: Context, project: Project) -> Screen:
    title = Text.of("project-notice", title=project.title)
    notice = screen(
        Text("project-notice-news"),
        Heading(
            project.title,
            summary=project.goal,
            meta=[Meta(Icon.PEOPLE, Text.of("project-led-by", name=project.lead_name))],
        ),
        Text("project-notice-body"),
        buttons=[_open_project(project)],
    ).marked(Marker.ORGANISATION)
    heading = _project_email_heading(project, Text("email-project"))
    return notice.reworded_for_email(heading, Text("project-notice-body"), subject=title)


def _project_email_heading(project: Project, summary: Text) -> Heading:
    meta = [
        Meta(Icon.INFO, project.goal, Text("label-project_goal")),
        Meta(Icon.PEOPLE, project.lead_name, Text("label-project_lead")),
    ]
    return Heading(project.title, summary=summary, meta=meta)


def new_project_notice(_context: Context, project: Project) -> Screen:
    """Return the news of a project for the organisers."""
    lead = Text.of("project-led-by", name=project.lead_name)
    notice = screen(
        Text("project-new-news"),
        Heading(project.title, summary=project.goal, meta=[Meta(Icon.PEOPLE, lead)]),
        buttons=[_open_project(project)],
    ).marked(Marker.ORGANISATION)
    heading = _project_email_heading(project, Text("email-project-new"))
    subject = Text.of("email-title-project-new", title=project.title)
    return notice.reworded_for_email(heading, subject=subject)


def leaving_notice(project: Project, name: str) -> Screen:
    text = Text.of("project-left-notice", name=name, title=project.title)
    title = Text.of("email-title-project-left", title=project.title)
    notice = screen(text, buttons=[_open_project(project)]).marked(Marker.ORGANISATION)
    return notice.titled_for_email(title)
