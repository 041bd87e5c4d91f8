"""Lists, cards, notices and tasks for action items."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, datetime, time, tzinfo

from bot.home.menu.views import menu_button
from bot.meetings import callbacks
from bot.meetings.action_items.rules import ActionItem, ActionItemState
from bot.ui.feature import Task
from bot.ui.pagination import numbered_list
from bot.ui.parsing.person_names import surname_with_initials
from bot.ui.screen import Button, Screen, Text, screen

MAX_ITEMS_ABOVE_AGENDA = 16
END_OF_DAY = time(23, 59)


def assignee_text(action_item: ActionItem) -> Text:
    """Name the assignee: «ЦКР», «Иванов И. И. (ЦКР)», an organiser or all participants.

    An organiser whose data was erased stays the assignee and is shown without a name.
    """
    if action_item.person and not action_item.who:
        return Text.of("as-is", text=surname_with_initials(action_item.person))
    if action_item.person:
        return Text.of(
            "duties-person", person=surname_with_initials(action_item.person), who=action_item.who
        )
    if action_item.person_id and not action_item.who:
        return Text("duties-organiser")
    return Text.of("as-is", text=action_item.who) if action_item.who else Text("duties-everybody")


def action_item_line(action_item: ActionItem) -> Text:
    """Return the assignee, task and due date in one line."""
    return Text.of(
        "minutes-duty", who=assignee_text(action_item), text=action_item.text, due=action_item.due
    )


def action_item_list_screen(
    meeting_id: int, action_items: Sequence[ActionItem], *, can_manage: bool
) -> Screen:
    back = [[Button(Text("meeting-minutes"), callbacks.ShowMinutes(meeting_id))]]
    if not action_items:
        add_rows = (
            [[Button(Text("duties-give"), callbacks.StartAddActionItems(meeting_id, 0))]]
            if can_manage
            else []
        )
        return screen(Text("duties-none"), buttons=[*add_rows, *back])
    listing, rows = numbered_list(
        [*map(_line_with_state, action_items)],
        [callbacks.ShowActionItem(item.id) for item in action_items],
        start=1,
    )
    add_rows = (
        [[Button(Text("duties-give-more"), callbacks.StartAddActionItems(meeting_id, 0))]]
        if can_manage
        else []
    )
    return screen(Text("duties-of-meeting"), listing, buttons=[*rows, *add_rows, *back])


def _line_with_state(action_item: ActionItem) -> Text:
    return Text.of("duties-line", state=action_item.state.value, what=action_item_line(action_item))


def action_item_screen(
    action_item: ActionItem, *, is_assignee: bool, can_manage: bool, can_edit_roadmap: bool
) -> Screen:
    """Build the card of an action item with the buttons that the viewer may use."""
    is_open = action_item.state is ActionItemState.OPEN
    done = Button(Text("duties-done"), callbacks.CompleteActionItem(action_item.id))
    staff_rows = [
        [Button(Text("duties-milestone"), callbacks.ConvertActionItemToMilestone(action_item.id))]
        if can_edit_roadmap and is_open
        else [],
        [Button(Text("duties-drop"), callbacks.CancelActionItem(action_item.id))]
        if can_manage and is_open
        else [],
        [Button(Text("duties-reopen"), callbacks.ReopenActionItem(action_item.id))]
        if can_manage and action_item.state is ActionItemState.DONE
        else [],
    ]
    list_row = (
        [Button(Text("duties-button"), callbacks.ShowActionItems(action_item.meeting_id))]
        if action_item.meeting_id
        else []
    )
    return screen(
        Text.of(
            "duties-card",
            who=assignee_text(action_item),
            text=action_item.text,
            due=action_item.due,
        ),
        Text(f"duties-state-{action_item.state}"),
        buttons=[
            [done] if is_open and (is_assignee or can_manage) else [],
            *staff_rows,
            list_row,
            [menu_button()],
        ],
    )


def prepend_resolution(question: Screen, resolution: Text) -> Screen:
    """Put the text of a resolution above the form's question, so that it can be copied."""
    paragraph = Text.of("wording-now", text=resolution)
    return replace(question, paragraphs=(paragraph, *question.paragraphs))


def action_items_added_receipt(action_items: Sequence[ActionItem], *, is_published: bool) -> Screen:
    """Confirm new action items, saying whether assignees are notified now or later."""
    listing, rows = numbered_list(
        [*map(action_item_line, action_items)],
        [callbacks.ShowActionItem(item.id) for item in action_items],
        start=1,
    )
    key = "duties-given-told" if is_published else "duties-given"
    meeting_id = action_items[0].meeting_id
    back = [Button(Text("minutes-draft"), callbacks.ShowMinutes(meeting_id))] if meeting_id else []
    return screen(
        Text.of(key, count=len(action_items)), listing, buttons=[*rows, back, [menu_button()]]
    )


def action_items_assigned_notice(action_items: Sequence[ActionItem]) -> Screen:
    """Build one notice listing the new action items of a person or organisation."""
    listing, rows = numbered_list(
        [*map(action_item_line, action_items)],
        [callbacks.ShowActionItem(item.id) for item in action_items],
        start=1,
    )
    key = (
        "duties-entrusted-you"
        if all(item.person_id for item in action_items)
        else "duties-entrusted"
    )
    return screen(Text.of(key, count=len(action_items)), listing, buttons=[*rows])


def action_item_done_notice(action_item: ActionItem) -> Screen:
    """Build the notice to organisers that an action item was marked as done."""
    button = Button(Text("duties-open"), callbacks.ShowActionItem(action_item.id))
    return screen(
        Text.of("duties-reported", what=action_item_line(action_item)), buttons=[[button]]
    )


def action_item_changed_notice(text_key: str, action_item: ActionItem) -> Screen:
    """Build a notice to the assignee from the locale message `text_key`."""
    button = Button(Text("duties-open"), callbacks.ShowActionItem(action_item.id))
    return screen(Text.of(text_key, what=action_item_line(action_item)), buttons=[[button]])


def action_item_task(action_item: ActionItem, zone: tzinfo) -> Task:
    """Return the entry for "My tasks", due at the end of the item's due date."""
    deadline = datetime.combine(action_item.due, END_OF_DAY, zone)
    text = Text.of("desk-duty", text=action_item.text)
    return Task(
        deadline, text, Button(Text("duties-open"), callbacks.ShowActionItem(action_item.id))
    )


def open_action_items_paragraphs(action_items: Sequence[ActionItem], today: date) -> list[Text]:
    """Return the paragraph shown above an agenda, with overdue items marked, if any."""
    if not action_items:
        return []
    lines = tuple(
        Text.of("duties-late", what=action_item_line(item))
        if item.due < today
        else action_item_line(item)
        for item in action_items[:MAX_ITEMS_ABOVE_AGENDA]
    )
    more = (
        [Text.of("duties-more", count=len(action_items) - MAX_ITEMS_ABOVE_AGENDA)]
        if len(action_items) > MAX_ITEMS_ABOVE_AGENDA
        else []
    )
    return [Text.of("duties-on-agenda", lines=(*lines, *more))]
