"""The chat's menu: who the user is, what waits for them, and where they can go."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta
from operator import attrgetter, itemgetter

from bot.features.home import callbacks, dashboard_sections, my_tasks, standing, views
from bot.framework.feature import RARE_POSITION, MenuEntry, MenuSection, Task
from bot.framework.forms.services import find_unfinished_draft
from bot.framework.menu import SECTION_LABELS, group_tabs, list_entries
from bot.framework.parts import page_parts
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.screen import (
    Block,
    Button,
    Heading,
    Marker,
    Quoted,
    Row,
    Screen,
    Text,
    by_channel,
    describe_rest,
    lines,
    screen,
)

MAX_PREVIEWS = 2
"""How many tasks or events the menu names."""
DUE_SOON = timedelta(days=3)
"""Under a meeting, the menu names only the tasks that are due within this time."""

_TASKS_ROW = 1
_SHORTCUTS_ROW = 2
_FIRST_SECTIONS_ROW = 3
_STAFF_SECTIONS = (
    MenuSection.MEETINGS,
    MenuSection.BALLOTS,
    MenuSection.PARTICIPANTS,
    MenuSection.ROADMAP,
)
"""Those for which the shortcuts leave room. The others go under "More"."""

_SIGN_IN_ENTRY = "menu-on-the-list"
_NEWCOMER_LABELS = {_SIGN_IN_ENTRY: Text("newcomer-sign-in"), "menu-apply": Text("newcomer-apply")}
"""The entries that answer the newcomer's question, from a package above this one."""


def menu_screen(request: Request) -> Screen:
    entries = [entry for entry in list_entries(request) if not entry.is_setting]
    if request.has_permission(Permission.READ):
        menu = _member_menu(request, entries)
    else:
        menu = _outsider_menu(request, entries)
    return replace(menu, source=callbacks.ShowMenu())


def offer_tasks(request: Request, menu: Screen) -> Screen:
    """Add "My tasks" to a menu, even if there are none. The website opens that page instead."""
    if not request.has_permission(Permission.READ):
        return menu
    if request.sender.session:
        return my_tasks.tasks_screen(request)
    show_tasks = callbacks.ShowTasks()
    if any(button.callback == show_tasks for button in menu.buttons):
        return menu
    return menu.prepend_buttons(Button(Text("menu-tasks"), show_tasks, row=_TASKS_ROW))


def _heading(request: Request) -> Heading:
    return Heading(request.app.cluster_name, summary=standing.describe(request))


def _find_meeting_at_hand(request: Request) -> Screen | None:
    part = page_parts(request, callbacks.ShowMenu())
    return part.marked(Marker.MEETING) if part.blocks else None


def _outsider_menu(request: Request, entries: Sequence[MenuEntry]) -> Screen:
    """Return the menu of somebody who has no "My tasks", and so finds a draft here."""
    if standing.is_newcomer(request):
        menu = _newcomer_menu(request, entries)
    else:
        opening = _find_meeting_at_hand(request) or screen(_heading(request))
        menu = opening.append_buttons(*_list_outsider_buttons(entries))
    if draft := find_unfinished_draft(request):
        return menu.append(views.draft_callout(request, draft))
    return menu


def _newcomer_menu(request: Request, entries: Sequence[MenuEntry]) -> Screen:
    if_listed = Text("newcomer-ask-for-invitation")
    if _SIGN_IN_ENTRY in map(attrgetter("label"), entries):
        if_listed = Text("newcomer-if-listed")
    if_not = Text("newcomer-if-not")
    buttons = []
    for button in _list_outsider_buttons(entries):
        buttons.append(replace(button, label=_NEWCOMER_LABELS.get(button.label.key, button.label)))
    warning = standing.unlisted_email_callout(request)
    question = Text("menu-newcomer")
    title = by_channel(chat=question, elsewhere=request.app.cluster_name)
    return screen(
        Heading(title), by_channel(elsewhere=question), if_listed, if_not, warning, buttons=buttons
    )


def _list_outsider_buttons(entries: Sequence[MenuEntry]) -> list[Button]:
    """Give each button a row. There is room for the first rare one too: writing to the staff."""
    buttons = [button.in_row(1) for button in _build_section_buttons(entries).values()]
    for entry in entries:
        if entry.position > RARE_POSITION:
            buttons.append(_entry_button(entry))
        elif entry.section is None:
            buttons.append(_entry_button(entry).in_row(len(buttons) + 1))
    return buttons


def _member_menu(request: Request, entries: Sequence[MenuEntry]) -> Screen:
    """Return the menu of a member or an organiser. Setting up the cluster precedes all tasks."""
    tasks = my_tasks.sort_tasks(my_tasks.list_tasks(request))
    show_tasks = Button(Text("menu-tasks"), callbacks.ShowTasks(), count=len(tasks), row=_TASKS_ROW)
    others = _list_shortcuts(request) + _list_member_buttons(request, entries)
    if meeting := _find_meeting_at_hand(request):
        due_soon = [task for task in tasks if _is_due_soon(request, task)]
        previews = _preview_tasks(request, due_soon[:MAX_PREVIEWS])
        return meeting.append(*filter(None, previews)).append_buttons(show_tasks, *others)
    urgent = dashboard_sections.find_urgent(request)
    blocks: Sequence[Block | None]
    if urgent and urgent.primary_button:
        blocks = [Quoted(*urgent.blocks)]
        named = (urgent.primary_button.label, Text("organisation-new"))  # "or add them yourself"
        buttons = [each.in_row(_TASKS_ROW) for each in urgent.buttons if each.label in named]
        buttons.append(show_tasks)
    elif tasks:
        blocks = _preview_tasks(request, tasks)
        buttons = [show_tasks.as_primary()]
    else:
        blocks = [Text("menu-no-tasks"), *_preview_events(request)]
        buttons = []
    return screen(_heading(request), *blocks, buttons=buttons + others)


def _is_due_soon(request: Request, task: Task) -> bool:
    return task.deadline is not None and request.now <= task.deadline <= request.now + DUE_SOON


def _preview_tasks(request: Request, tasks: Sequence[Task]) -> list[Text | None]:
    """Name the first tasks, and count the rest."""
    previews = [_preview(my_tasks.chat_row(request, task)) for task in tasks[:MAX_PREVIEWS]]
    return [*previews, describe_rest("task-more", len(tasks), shown=MAX_PREVIEWS)]


def _preview_events(request: Request) -> list[Text]:
    """Name the next event of each feature, such as a meeting and a milestone."""
    events = []
    for build_overview in request.app.features.overviews:
        events += sorted(build_overview(request).coming, key=itemgetter(0))[:1]
    events.sort(key=itemgetter(0))
    return [_preview(my_tasks.event_chat_row(request, *event)) for event in events[:MAX_PREVIEWS]]


def _preview(row: Row) -> Text:
    return lines(row.title, *(Text.of("menu-detail", text=detail) for detail in row.details))


def _list_shortcuts(request: Request) -> list[Button]:
    buttons = []
    for entry in sorted(request.app.features.shortcuts, key=attrgetter("position")):
        if entry.is_visible_to(request):
            marker = my_tasks.find_marker(request, entry.callback)
            label = my_tasks.with_marker(marker, Text(entry.label))
            buttons.append(Button(label, entry.callback, row=_SHORTCUTS_ROW).chat_only())
    return buttons


def _list_member_buttons(request: Request, entries: Sequence[MenuEntry]) -> list[Button]:
    """Return the sections and the other entries. Those in view stand two to a row."""
    sections = _build_section_buttons(entries)
    in_view = list(sections.values())
    others = []
    if request.actor.is_organiser:
        in_view = list(map(sections.pop, _STAFF_SECTIONS))
        others = [sections.pop(MenuSection.MESSAGES), *sections.values()]
    for entry in entries:
        if entry.section:
            continue
        if entry.is_pinned:
            others.append(_entry_button(entry).as_fallback())
        elif entry.position >= RARE_POSITION or request.actor.is_organiser:
            others.append(_entry_button(entry))
        else:
            in_view.append(_entry_button(entry))
    pairs = [each.in_row(_FIRST_SECTIONS_ROW + index // 2) for index, each in enumerate(in_view)]
    return pairs + others


def _build_section_buttons(entries: Sequence[MenuEntry]) -> dict[MenuSection, Button]:
    buttons = {}
    for section, tabs in group_tabs(list(entries)).items():
        buttons[section] = Button(SECTION_LABELS[section], tabs[0].callback)
    buttons.pop(MenuSection.HOME, None)  # the menu itself is the chat's start page
    return buttons


def _entry_button(entry: MenuEntry) -> Button:
    return Button(Text(entry.label), entry.callback)
