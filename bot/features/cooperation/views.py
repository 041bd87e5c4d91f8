"""The notices, rows and facts of links, needs and projects."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.cooperation import callbacks
from bot.features.cooperation.models import Link, LinkState, Need, Project
from bot.features.people.callbacks import ShowOrganisation
from bot.features.people.models import Organisation
from bot.framework.request import Context
from bot.framework.screen import (
    Button,
    Facts,
    Heading,
    Row,
    Screen,
    Status,
    StatusTone,
    Text,
    Value,
    screen,
)

TO_COOPERATION = Button(Text("menu-cooperation"), callbacks.ShowCooperation()).as_back()
NEW_LINK = Button(Text("link-new"), callbacks.NewLink()).as_primary()

_TONES: dict[str, StatusTone] = {
    "active": "good",
    "planned": "active",
    LinkState.PROPOSED: "warning",
    LinkState.DISPUTED: "bad",
    LinkState.ENDED: "neutral",
}

# Links


def link_title(link: Link) -> Text:
    return Text.of(
        "link-title", supplier=link.supplier_name, customer=link.customer_name, subject=link.subject
    )


def _active_or_planned(link: Link) -> str:
    return "active" if link.is_active else "planned"


def link_status(link: Link) -> Status:
    name = _active_or_planned(link) if link.is_confirmed else link.state
    return Status(Text(f"link-status-{name}"), _TONES[name])


def confirmation_text(link: Link) -> Text:
    """Say whose word the state of a link rests on."""
    if link.state is LinkState.ENDED:
        return Text("link-status-ended")
    if link.asked_id is None:
        return Text("link-entered")
    answer = Text.of(f"link-answer-{link.state}", name=link.asked_name)
    return Text.of("link-answer-entered", answer=answer) if link.is_entered else answer


def link_facts(link: Link, *, with_contract: bool) -> Facts:
    is_ended = link.state is LinkState.ENDED
    status = Text(f"link-status-{'ended' if is_ended else _active_or_planned(link)}")
    if not (is_ended or link.is_confirmed):
        status = Text.of("link-stated-as", state=Text(f"link-status-{link.state}"), status=status)
    return Facts(
        {
            "label-link_supplier": link.supplier_name,
            "label-link_customer": link.customer_name,
            "label-link_subject": link.subject,
            "label-link_kind": Text(f"link-kind-{link.kind}"),
            "label-link_status": status,
            "label-link_contract": link.contract if with_contract else None,
            "link-confirmation": None if is_ended else confirmation_text(link),
        }
    )


def answer_buttons(link: Link) -> list[Button]:
    """What staff stated needs no confirmation, and can only be disputed."""
    confirm = Button(Text("link-confirm"), callbacks.ConfirmLink(link.id, 0))
    dispute = Button(Text("link-dispute"), callbacks.DisputeLink(link.id, 0))
    if link.asked_id is None:
        return [dispute]
    return [
        confirm.as_option(is_chosen=link.is_confirmed),
        dispute.as_option(is_chosen=link.state is LinkState.DISPUTED),
    ]


def link_notice(_context: Context, link: Link) -> Screen:
    heading = "link-notice-entered" if link.asked_id is None else f"link-notice-{link.state}"
    return screen(
        Heading(Text.of(heading, subject=link.subject)),
        link_facts(link, with_contract=False),
        Text("link-will-be-public") if link.state is LinkState.PROPOSED else None,
        buttons=[*answer_buttons(link), Button(Text("record-open"), callbacks.ShowLink(link.id))],
    )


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


# Needs


def need_row(need: Need, partners: Sequence[Organisation]) -> Row:
    """The row opens the card or the project that has the need."""
    lines = tuple(
        Text.of("need-partner", name=each.name, contact=each.details.partner_contact)
        for each in partners
    )
    helpers = Text.of("need-may-help", lines=lines) if lines else None
    if need.project is None:
        return Row(need.text, [need.owner_name, helpers], ShowOrganisation(need.owner_id))
    owner = Text.of("need-of-project", name=need.owner_name, project=need.project.title)
    return Row(need.text, [owner, helpers], callbacks.ShowProject(need.project.id))


# Projects


def project_row(project: Project) -> Row:
    priority = Text.of("project-place", place=project.priority) if project.priority else None
    stage = Status(_stage_text(project), "active" if project.is_open else "neutral")
    cells = (priority, stage, project.lead_name, len(project.participants) + 1)
    return Row(project.title, cells, callbacks.ShowProject(project.id))


def _stage_text(project: Project) -> Text:
    return Text(f"project-stage-{project.stage}")


def project_facts(project: Project) -> dict[str, Value]:
    """Return {label key: value} for the card and the passport; None for what is not given."""
    return {
        "label-project_goal": project.goal,
        "label-project_lead": project.lead_name,
        "label-project_stage": _stage_text(project),
        "label-project_priority": project.priority,
        "label-project_budget": project.budget,
        "label-project_start": project.starts_on,
        "label-project_until": project.ends_on,
        "label-project_result": project.result,
    }


def project_texts(project: Project) -> dict[str, list[str]]:
    """Return {label key: lines} of the roles and the open needs, where there are any."""
    texts = {
        "label-project_roles": project.roles,
        "label-project_needs": project.needs if project.is_open else None,
    }
    return {key: [*filter(None, text.splitlines())] for key, text in texts.items() if text}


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
