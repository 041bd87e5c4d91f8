"""The card of a milestone or an action item."""

from __future__ import annotations

from dataclasses import replace

from bot.features.roadmap import (
    callbacks,
    forms,
    news,
    policies,
    repeals,
    views,
)
from bot.features.roadmap.callbacks import Place, ShowActionItem
from bot.features.roadmap.lateness import visible_stages
from bot.features.roadmap.models import ActionItem, Report, State
from bot.framework.dates import clock_time, local_day, short_day, until_day
from bot.framework.parts import page_parts
from bot.framework.permissions import Permission
from bot.framework.records.callbacks import EditRecord
from bot.framework.records.cards import card
from bot.framework.request import Request
from bot.framework.screen import (
    Block,
    Button,
    Callout,
    Capitalised,
    ChatOnly,
    Closing,
    Heading,
    Icon,
    Meta,
    NotInChat,
    Screen,
    ShortDate,
    Text,
    by_channel,
    lines,
)


def item_card(request: Request, item: ActionItem, receipt: Text | None = None) -> Screen:
    """Return the card. A chat ends it with the `receipt` of what was just done."""
    is_staff = request.actor.is_organiser
    blocks: list[Block | None] = [
        _state_callout(request, item),
        *_describe_waiting_news(request, item, receipt),
        *_describe_results(item),
    ]

    buttons = []
    entry = None
    if item.awaits_report and item.published_on:
        owner_ids = news.list_owner_ids(request, item)
        is_owner = not set(owner_ids).isdisjoint(request.list_acting_ids())
        if is_owner:
            blocks.insert(0, Closing(_report_callout(request, item)))
        elif owner_ids and is_staff:
            entry = views.report_button(item, item.organisation_id or 0)
            entry = replace(entry, label=Text("report-enter"))
        if is_staff:
            [close] = views.state_buttons(item, Place.CARD)
            buttons.append(close if is_owner else close.as_primary())
        if is_staff and item.is_unassigned:
            buttons.append(Button(Text("action-name-owner"), EditRecord.at(item, forms.ASSIGNEE)))
    parts = page_parts(request, ShowActionItem(item.id))
    blocks += parts.blocks
    buttons += parts.buttons

    return card(
        request,
        item,
        *blocks,
        *_describe_reports(request, item, entry),
        heading=_heading(request, item),
        buttons=[entry, *buttons],
        has_progress=item.awaits_report and not item.is_backdated,
        has_own_turnout=not item.is_for_everybody,
        is_pending=item.is_open and item.published_on is not None,
    )


def reached_card(request: Request, item_id: int) -> Screen:
    """Return the card of a milestone that has just been marked done, with its receipt."""
    item = request.store.action_items.get(item_id)
    receipt = Text.of("action-marked", day=ShortDate(item.day, "d MMMM yyyy"))
    return item_card(request, item, receipt).prepend(NotInChat(receipt))


def _heading(request: Request, item: ActionItem) -> Heading:
    milestones = []
    if item.is_milestone:
        milestones = request.store.action_items.list_milestones()
    stage = views.shown_stage(item, visible_stages(request)(item), milestones, request.today)
    state = lines(views.state_text(request, item, stage), views.project_text(item))
    due = Capitalised(until_day(request, item.due))
    meta = [Meta(Icon.CLOCK, by_channel(chat=state, elsewhere=due))]
    if not item.is_unassigned:
        owner = Text.of("action-in-charge", who=views.assignee_in_sentence(item))
        meta.append(Meta(Icon.PERSON, by_channel(elsewhere=owner)))
    status = views.status(stage)
    return Heading(
        Capitalised(item.text),
        eyebrow=views.phase_text(item) or Text("action-item"),
        status=replace(status, text=by_channel(elsewhere=status.text)),
        meta=meta,
    )


def _describe_results(item: ActionItem) -> list[Block]:
    expected = views.captioned(Text("action-expected"), item.result)
    if not item.achieved_result:
        return expected
    return [*views.captioned(Text("news-fact-result"), item.achieved_result), NotInChat(*expected)]


def _state_callout(request: Request, item: ActionItem) -> Block | None:
    """Say what became of an item, with the staff's buttons; None while it is simply open."""
    if not item.published_on:
        return Callout("neutral", Text("action-unpublished"), text=Text("action-told-with-minutes"))
    buttons = []
    if request.actor.is_organiser:
        buttons += views.state_buttons(item, Place.CARD)
    if item.state is State.CANCELLED:
        return Callout("neutral", Text("action-needs-no-report"), buttons=buttons)
    if item.state is State.DONE:
        return _done_callout(request, item, buttons)
    if item.is_reported:
        text = Text("action-awaits-staff")
        return Closing(Callout("neutral", Text("action-is-reported"), text=text, buttons=buttons))
    return None


def _done_callout(request: Request, item: ActionItem, buttons: list[Button]) -> Callout:
    """Give the day, which a chat has under the title, and cite the decision if there was one."""
    title = by_channel(elsewhere=views.date_text(request, item))
    if not item.decision_id:
        return Callout("good", title, buttons=buttons)
    decision = request.app.features.citations["decision"](request, item.decision_id)
    [quote] = decision.details
    text = Text.of("action-done-by-decision", citation=decision.title)
    show = Button(Text("action-open-decision"), decision.link).in_row(1)
    if repeals.is_affected(request, item):
        text = Text.of("action-decision-repealed", citation=decision.title)
        if request.actor.is_organiser:
            buttons = [*buttons, Button(Text("action-keep-done"), callbacks.KeepDone(item.id))]
        return Callout("warning", title, quote=quote, text=text, buttons=[show, *buttons])
    return Callout("good", title, quote=quote, text=text, buttons=[show, *buttons])


def _describe_waiting_news(request: Request, item: ActionItem, receipt: Text | None) -> list[Block]:
    """Show staff when everybody will hear a milestone's news, with "Tell them now"."""
    at = news.find_telling_time(request, item)
    if at is None or not request.actor.is_organiser:
        return [ChatOnly(Closing(receipt))]
    when = Text.of(
        "action-told-at",
        day=short_day(request, local_day(request, at)),
        time=clock_time(request, at),
    )
    tell = Button(Text("action-tell-now"), callbacks.TellNow(item.id)).in_row(1)
    text = by_channel(chat=lines(receipt, when))
    return [Closing(Callout("neutral", by_channel(elsewhere=when), text=text, buttons=[tell]))]


def _describe_reports(request: Request, item: ActionItem, entry: Button | None) -> list[Block]:
    """Return the owner and the reports that the user may read."""
    owner = views.owner_line(item)
    caption = Heading(Text("reports"), link=entry)
    if reports := _list_readable_reports(request, item):
        return [ChatOnly(owner), caption, views.report_table(request, reports)]
    return [ChatOnly(owner)]


def _list_readable_reports(request: Request, item: ActionItem) -> list[Report]:
    own_ids = set(request.list_own_ids())
    reports = request.store.action_items.list_reports(item.id)
    if not request.has_permission(Permission.READ):  # a guest of the item's meeting
        return []
    return [
        report for report in reports if policies.may_read_report(request, item, report, own_ids)
    ]


def _report_callout(request: Request, item: ActionItem) -> Callout:
    """Ask an owner for the report."""
    buttons = views.owner_buttons(request, item)
    hint = Text("report-hint-public") if item.has_public_reports else Text("report-hint")
    return Callout("neutral", Text("action-is-yours"), text=hint, buttons=buttons)
