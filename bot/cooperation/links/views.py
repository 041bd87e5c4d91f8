"""Screens, notices and tasks of links and of the survey that collects them."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from bot.chart import Chart
from bot.cooperation import callbacks
from bot.cooperation.links.rules import Link
from bot.people.non_responders.views import non_responders_button
from bot.ui.feature import Task
from bot.ui.pending_responses import ResponseKind
from bot.ui.screen import (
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
_TONES: dict[str, StatusTone] = {"active": "good", "planned": "active", "proposed": "warning"}


def status_text(link: Link) -> Status:
    name = ("active" if link.is_active else "planned") if link.is_confirmed else link.state
    return Status(Text(f"links-status-{name}"), _TONES.get(name, "neutral"))


def _facts(link: Link, *, with_contract: bool) -> Facts:
    values: dict[str, Value] = {
        "links-supplier": link.supplier_name,
        "links-customer": link.customer_name,
        "label-link_subject": link.subject,
        "label-link_kind": Text(f"link-kind-{link.kind}"),
        "links-state": status_text(link),
    }
    if with_contract:
        values["label-contract_number"] = link.contract_number
        values["label-contract_date"] = link.contract_date
    return Facts(values)


def _awaited_text(link: Link) -> Text | None:
    if link.awaited_id is None:
        return None
    key = "links-awaits-active" if link.is_stated_active else "links-awaits-planned"
    return Text.of(key, organisation=link.awaited_name)


def _answer_buttons(link: Link) -> list[Button]:
    return [
        Button(Text("links-confirm"), callbacks.ConfirmLink(link.id, link.version)).as_primary(),
        Button(Text("links-decline"), callbacks.DeclineLink(link.id, link.version)),
    ]


def link_screen(link: Link, own_ids: Collection[int], *, is_organiser: bool) -> Screen:
    """Show a link to somebody who represents the organisations `own_ids`.

    Only its sides and organisers see the contract and open questions; only its sides can act.
    """
    own_id = next((side_id for side_id in link.side_ids if side_id in own_ids), None)
    is_insider = is_organiser or own_id is not None
    must_answer = link.awaited_id in own_ids
    buttons = _answer_buttons(link) if must_answer else []
    if own_id and link.can_be_activated:
        buttons.append(Button(Text("links-activate"), callbacks.ActivateLink(link.id)))
    if own_id and link.is_open:
        buttons.append(Button(Text("links-contract"), callbacks.EditLinkContract(link.id)))
        if link.is_confirmed or not must_answer:
            buttons.append(
                Button(_end_label(link), callbacks.AskToEndLink(link.id)).as_destructive()
            )
    back = Text("links-own" if own_id else "links-of-supplier")
    return screen(
        Heading(Text("links-card")),
        _facts(link, with_contract=is_insider),
        _awaited_text(link) if is_insider else None,
        Text("links-confirmed-on-behalf") if link.is_confirmed_on_behalf else None,
        buttons=[*buttons, Button(back, callbacks.ShowLinks(own_id or link.supplier_id)).as_back()],
        source=callbacks.ShowLink(link.id),
    )


def _end_label(link: Link) -> Text:
    return Text("links-end" if link.is_confirmed else "links-withdraw")


def confirm_end_screen(link: Link) -> Screen:
    return screen(
        Heading(Text("links-end-sure")),
        _facts(link, with_contract=False),
        Text("links-end-effect"),
        buttons=[
            Button(_end_label(link), callbacks.EndLink(link.id)).as_destructive(),
            Button(Text("form-back"), callbacks.ShowLink(link.id)).as_back(),
        ],
    )


def question_notice(link: Link) -> Screen:
    """Ask the awaited side to confirm a new link, or that a planned one has become active."""
    return screen(
        Heading(_question_text(link)),
        _facts(link, with_contract=False),
        Text("links-says-active" if link.is_stated_active else "links-says-planned"),
        buttons=_answer_buttons(link),
    )


def _question_text(link: Link) -> Text:
    name = link.customer_name if link.awaited_id == link.supplier_id else link.supplier_name
    return Text.of("links-asks", organisation=name, subject=link.subject)


def question_task(link: Link) -> Task:
    return Task(None, _question_text(link), open_button(link), needs_authority=True)


def summary_text(link: Link) -> Text:
    """Say in one sentence who supplies what to whom, or plans to."""
    is_active = link.is_stated_active if link.awaited_id else link.is_active
    return Text.of(
        "links-summary-active" if is_active else "links-summary-planned",
        supplier=link.supplier_name,
        customer=link.customer_name,
        subject=link.subject,
    )


def record_answer_button(link: Link) -> Button:
    return non_responders_button(ResponseKind.LINK, link.id, "links-record")


def open_button(link: Link) -> Button:
    return Button(Text("links-open"), callbacks.ShowLink(link.id))


def change_notice(heading_key: str, link: Link) -> Screen:
    facts = _facts(link, with_contract=False)
    return screen(Heading(Text(heading_key)), facts, buttons=[open_button(link)])


def links_screen(
    organisation_id: int, name: str, links: Sequence[Link], chart: Chart[Value] | None
) -> Screen:
    """List an organisation's links, which is also the text version of the map around it."""

    def to_row(link: Link) -> Row:
        partner = link.customer_name if link.supplier_id == organisation_id else link.supplier_name
        return Row(partner, [link.subject, status_text(link)], callbacks.ShowLink(link.id))

    given = [link for link in links if link.supplier_id == organisation_id]
    received = [link for link in links if link.customer_id == organisation_id]
    return screen(
        Heading(Text.of("links-of", organisation=name)),
        chart,
        Table(given, to_row, caption=Text.of("links-customers", organisation=name)),
        Table(received, to_row, caption=Text.of("links-suppliers", organisation=name)),
        None if links else Text("links-none"),
        buttons=[TO_COOPERATION],
        source=callbacks.ShowLinks(organisation_id),
    )


def share_text(percent: int | None) -> Text:
    return Text("links-no-share") if percent is None else Text.of("links-share", percent=percent)


def statement_buttons(organisation_id: int, *, is_surveyed: bool) -> list[Button]:
    """Return the ways to state links and the share and, during a survey, that there are none."""
    buttons = [
        Button(Text("links-add"), callbacks.ChooseLinkPartner(organisation_id)).as_primary(),
        Button(Text("links-declare-share"), callbacks.DeclareShare(organisation_id)),
    ]
    no_more = Button(Text("links-no-more"), callbacks.ReportNoMoreLinks(organisation_id))
    return [*buttons, no_more] if is_surveyed else buttons


def own_links_button(organisation_id: int) -> Button:
    return Button(Text("links-own"), callbacks.ShowLinks(organisation_id))
