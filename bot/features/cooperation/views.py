"""The notices, rows and facts of links, needs and projects."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from bot.features.cooperation import callbacks
from bot.features.cooperation.labels import LINK_KIND_LABELS, STAGE_LABELS
from bot.features.cooperation.models import Link, LinkState, Need, Project
from bot.features.cooperation.rules import Connectedness
from bot.features.people.callbacks import ShowOrganisation
from bot.features.people.models import Organisation
from bot.framework.request import Context
from bot.framework.screen import (
    Block,
    Button,
    Facts,
    Heading,
    Row,
    Screen,
    Status,
    StatusTone,
    Table,
    Text,
    Value,
    screen,
)

TO_COOPERATION = Button(Text("menu-cooperation"), callbacks.ShowCooperation()).as_back()
NEW_LINK = Button(Text("link-new"), callbacks.NewLink()).as_primary()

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

# Links


def link_title(link: Link) -> Text:
    return Text.of(
        "link-title", supplier=link.supplier_name, customer=link.customer_name, subject=link.subject
    )


def _active_or_planned(link: Link) -> Text:
    return Text("link-status-active") if link.is_active else Text("link-status-planned")


def link_status(link: Link) -> Status:
    if not link.is_confirmed:
        return Status(_STATE_LABELS[link.state], _STATE_TONES[link.state])
    tone: StatusTone = "good" if link.is_active else "active"
    return Status(_active_or_planned(link), tone)


def confirmation_text(link: Link) -> Text:
    """Say whose word the state of a link rests on."""
    if link.state is LinkState.ENDED:
        return Text("link-status-ended")
    if link.asked_id is None:
        return Text("link-entered")
    answer = Text.of(_ANSWER_TEXT_KEYS[link.state], name=link.asked_name)
    if link.is_entered:
        return Text.of("link-answer-entered", answer=answer)
    return answer


def link_facts(link: Link, *, with_contract: bool) -> Facts:
    confirmation = None
    if link.state is LinkState.ENDED:
        status = _STATE_LABELS[link.state]
    else:
        confirmation = confirmation_text(link)
        status = _active_or_planned(link)
        if not link.is_confirmed:
            status = Text.of("link-stated-as", state=_STATE_LABELS[link.state], status=status)
    contract = link.contract if with_contract else None
    return Facts(
        {
            "label-link_supplier": link.supplier_name,
            "label-link_customer": link.customer_name,
            "label-link_subject": link.subject,
            "label-link_kind": LINK_KIND_LABELS[link.kind],
            "label-link_status": status,
            "label-link_contract": contract,
            "link-confirmation": confirmation,
        }
    )


def answer_buttons(link: Link) -> list[Button]:
    """Return the buttons that confirm and dispute a link. One from staff can only be disputed."""
    confirm = Button(Text("link-confirm"), callbacks.ConfirmLink(link.id, 0))
    dispute = Button(Text("link-dispute"), callbacks.DisputeLink(link.id, 0))
    if link.asked_id is None:
        return [dispute]
    return [
        confirm.as_option(is_chosen=link.is_confirmed),
        dispute.as_option(is_chosen=link.state is LinkState.DISPUTED),
    ]


def link_notice(_context: Context, link: Link) -> Screen:
    heading_key = "link-notice-entered" if link.asked_id is None else _NOTICE_TEXT_KEYS[link.state]
    blocks: list[Block] = [
        Heading(Text.of(heading_key, subject=link.subject)),
        link_facts(link, with_contract=False),
    ]
    if link.state is LinkState.PROPOSED:
        blocks.append(Text("link-will-be-public"))
    buttons = [*answer_buttons(link), Button(Text("record-open"), callbacks.ShowLink(link.id))]
    return screen(*blocks, buttons=buttons)


def link_ended_notice(link: Link) -> Screen:
    return screen(
        Heading(Text("link-notice-ended")),
        link_title(link),
        buttons=[Button(Text("record-open"), callbacks.ShowLink(link.id))],
    )


def link_row(link: Link, organisation_id: int) -> Row:
    """Return a row of an organisation's links, named after its partner."""
    partner = link.customer_name if link.supplier_id == organisation_id else link.supplier_name
    return Row(partner, [link.subject, link_status(link)], callbacks.ShowLink(link.id))


# Connectedness


def unconfirmed_links_table(links: Sequence[Link]) -> Table[Link]:
    def to_row(link: Link) -> Row:
        return Row(link_title(link), [link_status(link)], callbacks.ShowLink(link.id))

    return Table(links, to_row, caption=Text.of("connectedness-unconfirmed", count=len(links)))


def participant_tables(figures: Connectedness) -> list[Table[Organisation]]:
    """List the participants without active links, and then those with them.

    This is the text version of the map. Each row opens that organisation's links.
    """
    active = [link for link in figures.links if link.is_active]
    given = Counter(link.supplier_id for link in active)
    received = Counter(link.customer_id for link in active)
    linked_ids = given.keys() | received.keys()
    linked = [participant for participant in figures.participants if participant.id in linked_ids]

    def to_row(participant: Organisation) -> Row:
        cells = []
        if participant.id in linked_ids:
            cells.append(
                Text.of(
                    "connectedness-counts",
                    given=given[participant.id],
                    received=received[participant.id],
                )
            )
        return Row(participant.name, cells, callbacks.ShowLinks(participant.id))

    unlinked_caption = Text.of("connectedness-unlinked", count=len(figures.unlinked))
    linked_caption = Text.of("connectedness-linked", count=len(linked))
    return [
        Table(figures.unlinked, to_row, caption=unlinked_caption),
        Table(linked, to_row, caption=linked_caption),
    ]


# Needs


def need_row(need: Need, partners: Sequence[Organisation]) -> Row:
    """Return a row that names who may meet a need, and opens the card or project that has it."""
    lines = tuple(
        Text.of("need-partner", name=partner.name, contact=partner.details.partner_contact)
        for partner in partners
    )
    helpers = Text.of("need-may-help", lines=lines) if lines else None
    if need.project is None:
        return Row(need.text, [need.owner_name, helpers], ShowOrganisation(need.owner_id))
    owner = Text.of("need-of-project", name=need.owner_name, project=need.project.title)
    return Row(need.text, [owner, helpers], callbacks.ShowProject(need.project.id))


# Projects


def project_row(project: Project) -> Row:
    priority = Text.of("project-place", place=project.priority) if project.priority else None
    tone: StatusTone = "active" if project.is_open else "neutral"
    member_count = len(project.participants) + 1  # with the lead
    cells = (priority, Status(STAGE_LABELS[project.stage], tone), project.lead_name, member_count)
    return Row(project.title, cells, callbacks.ShowProject(project.id))


def project_facts(project: Project) -> dict[str, Value]:
    """Return {label key: value} for the card and the passport; None for what is not given."""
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
        texts["label-project_roles"] = _split_lines(project.roles)
    if project.needs and project.is_open:
        texts["label-project_needs"] = _split_lines(project.needs)
    return texts


def _split_lines(text: str) -> list[str]:
    return [line for line in text.splitlines() if line]


def captioned_list(caption_key: str, lines: Sequence[str]) -> Text:
    bullets = tuple(Text.of("project-bullet", line=line) for line in lines)
    return Text.of("project-list", caption=Text(caption_key), lines=bullets)


def _open_project(project: Project) -> Button:
    return Button(Text("record-open"), callbacks.ShowProject(project.id))


def project_notice(_context: Context, project: Project) -> Screen:
    return screen(
        Heading(Text.of("project-notice", title=project.title)),
        Facts({"label-project_goal": project.goal, "label-project_lead": project.lead_name}),
        Text("project-notice-body"),
        buttons=[_open_project(project)],
    )


def leaving_notice(project: Project, name: str) -> Screen:
    text = Text.of("project-left-notice", name=name, title=project.title)
    return screen(text, buttons=[_open_project(project)])
