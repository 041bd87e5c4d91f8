"""Publishing, closing and reopening an action item, as staff, minutes and decisions do."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime

from bot.features.roadmap import news, rules
from bot.features.roadmap.models import ActionItem, State
from bot.features.roadmap.sent_news import fingerprint
from bot.framework.records import responses
from bot.framework.records.models import Subject
from bot.framework.request import Context, JobContext

UPDATE_OWNERS_JOB = "update owners of action items"


def deadline(context: Context, item: ActionItem) -> datetime:
    return rules.deadline(item, context.app.zone)


def save(context: Context, item: ActionItem, *, is_new: bool = False) -> ActionItem:
    """Store an item, ask for the reports that it now needs, and schedule the news of the change.

    Args:
        is_new: Tell the assignees at once, without waiting for corrections.

    Returns:
        The item as it now reads from the store, with its read-only fields.
    """
    repository = context.store.action_items
    # The author of a change is not told of it. If a decision closed the item, there is no author,
    # so whoever made that decision final is told like everybody else.
    author_id = None if item.decision_id else context.actor_id
    old = repository.get(item.id)
    if old.is_milestone and old.is_open and item.due > old.due:
        started_on = rules.find_start_to_keep(old, repository.list_milestones(), context.today)
        item = replace(item, started_on=started_on)
    repository.update(replace(item, changed_by=author_id or None))
    item = repository.get(item.id)
    context.redraw_cards(item)
    if fingerprint([item]) != fingerprint([old]) or item.achieved_result != old.achieved_result:
        context.redraw_cards(news.ROADMAP)
    if item.is_open and not item.is_backdated:
        responses.ask(context, item, news.list_asked_ids(context, item), deadline(context, item))
    else:
        responses.stop_asking(context, item)
    if item.published_on:
        news.schedule(context, item, is_new=is_new)
    return repository.get(item.id)


def publish(context: Context, meeting_id: int) -> None:
    """Make a meeting's new action items visible, and ask for their reports."""
    for item in context.store.action_items.list_for_meeting(meeting_id):
        if not item.published_on:
            save(context, replace(item, published_on=context.today), is_new=True)


def close(
    context: Context, item: ActionItem, decision_id: int | None = None, *, day: date | None = None
) -> None:
    """Mark an item as done on `day` or else today, unless it is done or cancelled already."""
    if item.is_open:
        day = day or context.today
        save(context, replace(item, state=State.DONE, done_on=day, decision_id=decision_id))
        context.audit("action_item done", action_item=item.id, decision=decision_id)


def reopen(context: Context, item: ActionItem) -> None:
    """Await the missing reports again or, if none is missing, all of them. Reports stay."""
    if item.awaits_report:
        return
    context.store.changes.undo_cancellation(Subject.of(item))
    reopened = replace(item, state=State.OPEN, done_on=None, decision_id=None, achieved_result=None)
    item = save(context, reopened)
    if item.is_reported:
        context.store.responses.clear(Subject.of(item), news.list_owner_ids(context, item))
    if item.is_for_observer:
        responses.stop_asking(context, item)
    context.audit("action_item reopened", action_item=item.id)


def schedule_owner_update(context: Context) -> None:
    context.store.jobs.schedule(UPDATE_OWNERS_JOB, "", context.now)


def update_owners(job: JobContext) -> None:
    """Await reports on the open items from those of their owners who have a vote now.

    Whoever gets the vote after an item's deadline is not asked for it. Reports that were given
    stay, and an ordinary item is closed if the only missing ones are no longer owed.
    """
    for item in job.store.action_items.list_open():
        if item.has_owner_left or item.is_backdated or item.is_reported:
            continue
        owner_ids = set(news.list_asked_ids(job, item))
        due_at = deadline(job, item)
        if due_at <= job.now:
            owner_ids &= {response.organisation_id for response in responses.list_for(job, item)}
        responses.update_asked(job, item, sorted(owner_ids), due_at)
        updated = job.store.action_items.get(item.id)
        if updated.is_reported and not updated.is_milestone:
            close(job, updated)
