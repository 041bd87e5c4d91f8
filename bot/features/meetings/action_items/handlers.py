"""Listing the action items of all meetings or of one agenda item, and adding them to it.

Everything else about action items is in `bot.features.roadmap`.
"""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.models import AgendaItem
from bot.features.assembly.policies import runs_meeting
from bot.features.assembly.views import show_meeting
from bot.features.home.views import menu_button
from bot.features.meetings.action_items import forms, services
from bot.features.meetings.action_items.callbacks import NewActionItem, ShowAllActionItems
from bot.features.roadmap import forms as item_forms
from bot.features.roadmap import news
from bot.features.roadmap.callbacks import ShowActionItems
from bot.features.roadmap.models import ActionItem
from bot.features.roadmap.services import create
from bot.features.roadmap.views import item_line, item_table
from bot.framework.feature import MenuSection
from bot.framework.forms.draft import Answers, Draft
from bot.framework.forms.questions import AGREED_AT_KEY
from bot.framework.forms.rehearsal import commonest_notice
from bot.framework.forms.reviews import Review
from bot.framework.menu import list_tabs
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Block,
    Button,
    Callout,
    Heading,
    Marker,
    Row,
    Screen,
    Table,
    Text,
    lines,
    screen,
)
from bot.lib.batches import load_in_batches

routes = Routes(Permission.RUN_MEETING, marker=Marker.MILESTONE)
routes.tab(
    MenuSection.DECISIONS,
    ShowAllActionItems(),
    "action-all",
    3,
    permission=Permission.READ,
)


@routes.page(ShowAllActionItems, permission=Permission.READ, path="/action-items")
def show_all_action_items(request: Request) -> Screen:
    ids = request.store.action_items.list_assignment_ids()
    get_item = load_in_batches(ids, request.store.action_items.get_many)
    item_to_row = item_table(request, []).to_row

    def to_row(item_id: int) -> Row:
        item = get_item(item_id)
        group = Text("action-group-done")
        if item.is_open:
            group = Text("action-group-open")
        return replace(item_to_row(item), group=group)

    listing: Block = Table(ids, to_row, search=Text("action-search"))
    if not ids:
        listing = Callout("neutral", Text("action-none"), text=Text("action-none-hint"))
    source = ShowAllActionItems()
    return screen(
        Heading(Text("menu-decisions")),
        listing,
        buttons=[*list_tabs(request, source), menu_button()],
        source=source,
    )


@routes.page(
    ShowActionItems, permission=Permission.SEE_MEETINGS, path="/agenda-items/{}/action-items"
)
def show_action_items(request: Request, agenda_item: AgendaItem) -> Screen:
    meeting = request.store.meetings.get(agenda_item.meeting_id)
    items = services.list_visible(request, meeting, agenda_item.id)
    may_add = runs_meeting(request, meeting) and not meeting.cancel_reason

    listing: Block = item_table(request, items)
    if not items:
        hint = Text("action-come-with-minutes")
        if may_add:
            hint = Text("action-give-hint")
        listing = Callout("neutral", Text("action-none"), text=hint)

    buttons = []
    if may_add:
        paste = Button(Text("action-give"), callbacks.NewActionItems(agenda_item.id))
        stepwise = Button(Text("action-give-stepwise"), NewActionItem(agenda_item.id))
        buttons += [paste.as_primary(), stepwise]
    # The items of an absentee vote have no screen of their own.
    back = show_meeting(meeting) if meeting.is_remote else callbacks.ShowAgendaItem(agenda_item.id)
    buttons.append(Button(Text("form-back"), back).as_back())

    return screen(
        Heading(Text("action-all"), summary=Text.of("action-of-item", title=agenda_item.title)),
        listing,
        buttons=buttons,
        source=ShowActionItems(agenda_item.id),
    )


def _check_may_add(request: Request, agenda_item: AgendaItem) -> Answers:
    """Return the draft's first entries: a deadline such as "in 2 weeks" counts from the meeting."""
    meeting = request.store.meetings.get(agenda_item.meeting_id)
    meeting.check_is_not_cancelled()
    if meeting.is_remote:
        return {}
    return {AGREED_AT_KEY: meeting.starts_at.isoformat()}


def _add(request: Request, agenda_item: AgendaItem, item: ActionItem) -> Screen:
    """Save an item and return its card. It is published at once if the minutes are issued."""
    _check_may_add(request, agenda_item)
    is_published = request.store.minutes.find_latest(agenda_item.meeting_id) is not None
    return create(request, replace(item, agenda_item_id=agenda_item.id), is_published=is_published)


def _check_assignees(request: Request, _draft: Draft, answer: str) -> None:
    """Raise Refusal if a pasted line names an unknown or ambiguous assignee."""
    services.from_lines(request, answer)


def _describe_lines(request: Request, answers: Answers) -> Review:
    """Name the assignees as they were understood, and quote what the first of them will get."""
    names = request.store.organisations.list_names()
    understood = []
    for item in services.from_lines(request, answers[forms.LINES]):
        organisation = names[item.organisation_id] if item.organisation_id else None
        person = request.store.people.get(item.person_id).name if item.person_id else None
        understood.append(item_line(replace(item, organisation=organisation, person=person)))
    return Review(Text("action-review"), lines(*understood), cards=commonest_notice)


def _describe_item(_request: Request) -> Review:
    return Review(Text("action-review"), cards=commonest_notice)


@routes.form(
    callbacks.NewActionItems,
    forms.PASTE_FORM,
    refresh=show_action_items,
    initial=_check_may_add,
    checks={forms.LINES: _check_assignees},
    preview=_describe_lines,
    sending_jobs=[news.JOB],
)
def submit_action_items(request: Request, agenda_item: AgendaItem, answers: Answers) -> Screen:
    items = services.from_lines(request, answers[forms.LINES])
    for item in items:
        _add(request, agenda_item, item)
    is_published = request.store.minutes.find_latest(agenda_item.meeting_id) is not None
    key = "action-given-notice" if is_published else "action-given"
    return show_action_items(request, agenda_item).prepend(Text.of(key, count=len(items)))


@routes.form(
    NewActionItem,
    item_forms.MEETING_ITEM_FORM,
    refresh=show_action_items,
    initial=_check_may_add,
    preview=_describe_item,
    sending_jobs=[news.JOB],
)
def submit_action_item(request: Request, agenda_item: AgendaItem, answers: Answers) -> Screen:
    return _add(request, agenda_item, item_forms.from_answers(request, answers))


FEATURE = routes.feature()
