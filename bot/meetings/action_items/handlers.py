"""Handlers for adding, completing, cancelling and reopening action items."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from datetime import date

from bot.ballots.callbacks import AddDecisionActionItems
from bot.ballots.results.views import decision_text
from bot.meetings import callbacks, policies
from bot.meetings.action_items import forms, rules, views
from bot.meetings.action_items.rules import ActionItem, ActionItemSource, ActionItemState
from bot.meetings.action_items.services import notify_assignees
from bot.meetings.minutes.handlers import start_late_item_reason
from bot.meetings.minutes.rules import NotesLocation, NotesSection
from bot.meetings.overview.services import list_own_seats
from bot.people.models import Listing, Organisation
from bot.people.organisations.rules import ENTREPRENEUR
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route, Task, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.parsing.person_names import matches_name
from bot.ui.permissions import Permission
from bot.ui.policies import ObjectIds
from bot.ui.request import Context, Recipient, Request
from bot.ui.screen import Screen, Text

Assignee = tuple[Organisation | None, Recipient | None]
"""(organisation, person). A person alone is an organiser; neither is all participants."""
_STAFF = Permission.MANAGE


def show_action_items(request: Request, callback: callbacks.MeetingCallback) -> Screen:
    """List a meeting's action items. Only staff see unpublished ones."""
    can_manage = request.has_permission(Permission.MANAGE)
    action_items = request.store.action_items.list_for_meeting(callback.meeting_id)
    visible = [item for item in action_items if can_manage or item.told_at]
    return views.action_item_list_screen(callback.meeting_id, visible, can_manage=can_manage)


def start_add_action_items(
    request: Request, callback: callbacks.StartAddActionItems | AddDecisionActionItems
) -> Screen:
    """Open the form for action items under an agenda item or a ballot's decision.

    For a late agenda item, the chair's reason is asked first.
    """
    if isinstance(callback, AddDecisionActionItems):
        decision = request.store.decisions.get_for_ballot(callback.ballot_id)
        source = ActionItemSource(ballot_id=callback.ballot_id)
        question = open_form(request, forms.ACTION_ITEMS_FORM, subject_id=source.form_subject)
        return question.prepend(Text.of("wording-now", text=decision_text(decision)))
    meeting = request.store.meetings.get(callback.meeting_id)
    location = NotesLocation(meeting.id, callback.item, NotesSection.HEARD)
    if reason_form := start_late_item_reason(request, location):
        return reason_form
    source = ActionItemSource(meeting.id, callback.item)
    return open_form(request, forms.ACTION_ITEMS_FORM, subject_id=source.form_subject)


def check_assignees(request: Request, _draft: Draft, answer: str) -> None:
    """Raise Refusal if a line's assignee is unknown or ambiguous."""
    for line_number, line in enumerate(forms.parse_action_item_lines(answer), 1):
        _resolve_assignee(request, line_number, line)


def _resolve_assignee(request: Request, line_number: int, line: forms.ActionItemLine) -> Assignee:
    if rules.means_all_participants(line.assignee):
        return None, None
    if person := _find_representative(request, line_number, line.assignee):
        organisation = request.store.organisations.get(person.organisation_id)
        is_organisation = person.is_main and organisation.details.legal_form == ENTREPRENEUR
        return organisation, None if is_organisation else person
    for organiser in request.store.organisers.list_all():
        if organiser.name and matches_name(line.assignee, organiser.name):
            return None, organiser
    return _resolve_organisation(request, line_number, line), None


def _find_representative(request: Request, line_number: int, name: str) -> Listing | None:
    """Find a representative or contact by name; raise Refusal if several people match."""
    people = request.store.listings.list_by_organisation()
    matches = [
        (person, seat)
        for seat in request.store.meetings.list_seats()
        for person in people.get(seat.organisation_id, [])
        if person.name and matches_name(name, person.name)
    ]
    if len({person.person_id for person, _ in matches}) > 1:
        candidates = ", ".join(f"{person.name} ({seat.name})" for person, seat in matches[:5])
        raise Refusal("action-person-unclear", number=line_number, who=name, names=candidates)
    return matches[0][0] if matches else None


def _resolve_organisation(
    request: Request, line_number: int, line: forms.ActionItemLine
) -> Organisation:
    organisations = [
        organisation
        for organisation in request.store.organisations.list_all()
        if organisation.is_participant
        and rules.names_organisation(line.assignee, organisation.details)
    ]
    names = [organisation.details.short_name for organisation in organisations]
    index = rules.find_name_index(line.assignee, names)
    if index is None:
        key = "action-who-unclear" if organisations else "action-who-unknown"
        raise Refusal(key, number=line_number, who=line.assignee, names=", ".join(names[:5]))
    return organisations[index]


def submit_action_items(request: Request, draft: Draft) -> Screen:
    """Save action items and notify the assignees.

    Items of a meeting whose minutes are not yet approved are announced with the minutes instead.
    """
    source = _resolve_source(request, ActionItemSource.from_form_subject(draft.subject))
    minutes = request.store.minutes.find(source.meeting_id) if source.meeting_id else None
    is_published = not source.meeting_id or (minutes is not None and minutes.is_approved)
    items = []
    for line_number, line in enumerate(forms.parse_action_item_lines(draft.answers["duties"]), 1):
        organisation, person = _resolve_assignee(request, line_number, line)
        item = ActionItem(
            0,
            line.text,
            date.fromisoformat(line.due),
            organisation_id=organisation.id if organisation else None,
            person_id=person.person_id if person else None,
            meeting_id=source.meeting_id or None,
            item=source.item,
            ballot_id=source.ballot_id or None,
            told_at=request.now if is_published else None,
        )
        item_id = request.store.action_items.add(item, actor_id=request.actor.id, now=request.now)
        items.append(request.store.action_items.get(item_id))
    entry_hash = request.audit("assignments given", many=len(items), first=items[0].id)
    if is_published:
        notify_assignees(request, items, key=entry_hash)
    meeting = request.store.meetings.find(source.meeting_id)
    return views.action_items_added_receipt(items, meeting, is_published=is_published)


def _resolve_source(request: Request, source: ActionItemSource) -> ActionItemSource:
    """Fill in the meeting and agenda item at which a ballot's decision was taken."""
    if not source.ballot_id:
        return source
    decision = request.store.decisions.get_for_ballot(source.ballot_id)
    return replace(source, meeting_id=decision.meeting_id or 0, item=decision.item)


def show_action_items_by_subject(request: Request, subject: int) -> Screen:
    """List the action items of the meeting that a form subject refers to."""
    source = _resolve_source(request, ActionItemSource.from_form_subject(subject))
    return show_action_items(request, callbacks.ShowActionItems(source.meeting_id))


def show_action_item(request: Request, callback: callbacks.ActionItemCallback) -> Screen:
    """Show an action item's card. Only staff may see an unpublished one."""
    item = request.store.action_items.get(callback.action_item_id)
    can_manage = request.has_permission(Permission.MANAGE)
    can_edit_roadmap = request.has_permission(Permission.MANAGE)
    is_assignee = policies.is_assignee(request, item)
    return views.action_item_screen(
        item, is_assignee=is_assignee, can_manage=can_manage, can_edit_roadmap=can_edit_roadmap
    )


def complete_action_item(request: Request, callback: callbacks.CompleteActionItem) -> Screen:
    """Mark an action item as done and notify the organisers.

    Raises:
        Refusal: If the item is not open.
    """
    item = request.store.action_items.get(callback.action_item_id)
    entry_hash = _close_action_item(request, item, ActionItemState.DONE)
    notice = views.action_item_changed_notice("action-reported", item)
    request.notify_organisers(
        notice, kind="assignment", key=entry_hash, exclude_id=request.actor.id
    )
    return show_action_item(request, callback)


def _close_action_item(request: Request, item: ActionItem, state: ActionItemState) -> str:
    if not request.store.action_items.close(
        item.id, state, actor_id=request.actor.id, now=request.now
    ):
        raise Refusal("action-settled")
    return request.audit(f"assignment {state}", assignment=item.id)


def cancel_action_item(request: Request, callback: callbacks.CancelActionItem) -> Screen:
    """Cancel an open action item and, if it was published, notify its assignees."""
    item = request.store.action_items.get(callback.action_item_id)
    entry_hash = _close_action_item(request, item, ActionItemState.DROPPED)
    _notify_assignee(request, item, "action-dropped", entry_hash)
    return show_action_item(request, callback)


def reopen_action_item(request: Request, callback: callbacks.ReopenActionItem) -> Screen:
    """Reopen a done action item and, if it was published, notify its assignees."""
    item = request.store.action_items.get(callback.action_item_id)
    if not request.store.action_items.reopen(item.id):
        raise Refusal("action-settled")
    entry_hash = request.audit("assignment open again", assignment=item.id)
    _notify_assignee(request, item, "action-reopened", entry_hash)
    return show_action_item(request, callback)


def _notify_assignee(request: Request, item: ActionItem, text_key: str, key: str) -> None:
    if not item.told_at:
        return
    people: Sequence[Recipient]
    if item.person_id:
        people = [request.store.people.get(item.person_id)]
    elif item.organisation_id:
        people = request.store.listings.list_for(item.organisation_id)
    else:
        people = request.store.meetings.list_invitees()
    notice = views.action_item_changed_notice(text_key, item)
    request.notify_all(people, notice, kind="assignment", key=key, exclude_id=request.actor.id)


def list_action_item_tasks(request: Request) -> list[Task]:
    """Return tasks for the open action items of the user and their organisations."""
    own_ids = [seat.organisation_id for seat in list_own_seats(request)]
    shared = request.store.action_items.list_open_for_organisations(own_ids)
    personal = [task for _, task in list_personal_action_item_tasks(request, [request.actor.id])]
    return personal + [views.action_item_task(item, request.app.zone) for item in shared]


def list_organisation_action_item_tasks(
    context: Context, organisation_ids: Collection[int]
) -> Iterator[tuple[int, Task]]:
    for item in context.store.action_items.list_open_for_organisations(organisation_ids):
        task = views.action_item_task(item, context.app.zone)
        for id_ in [item.organisation_id] if item.organisation_id else organisation_ids:
            yield id_, task


def list_personal_action_item_tasks(
    context: Context, person_ids: Collection[int]
) -> Iterator[tuple[int, Task]]:
    """Yield (person id, task) for the open action items assigned to these people by name."""
    for item in context.store.action_items.list_open_for_people(person_ids):
        if item.person_id:  # None once the person has left the organisation
            yield item.person_id, views.action_item_task(item, context.app.zone)


def _subject_ids(subject: int) -> ObjectIds:
    source = ActionItemSource.from_form_subject(subject)
    return {"ballot": source.ballot_id} if source.ballot_id else {"meeting": source.meeting_id}


FEATURE = Feature(
    routes=(
        Route(callbacks.ShowActionItems, show_action_items, Permission.SEE_MEETINGS),
        Route(
            callbacks.StartAddActionItems, start_add_action_items, _STAFF, refresh=show_action_items
        ),
        Route(AddDecisionActionItems, start_add_action_items, _STAFF, has_side_effects=True),
        Route(
            callbacks.ShowActionItem,
            show_action_item,
            Permission.SEE_MEETINGS,
            allows_email_link=True,
        ),
        Route(
            callbacks.CompleteActionItem,
            complete_action_item,
            Permission.REPRESENT,
            refresh=show_action_item,
        ),
        Route(callbacks.ReopenActionItem, reopen_action_item, _STAFF, refresh=show_action_item),
        Route(callbacks.CancelActionItem, cancel_action_item, _STAFF, refresh=show_action_item),
    ),
    forms=(
        FormRoute(
            forms.ACTION_ITEMS_FORM,
            _STAFF,
            submit_action_items,
            show_action_items_by_subject,
            {"duties": check_assignees},
            subject=_subject_ids,
        ),
    ),
    tasks=(list_action_item_tasks,),
    organisation_tasks=(list_organisation_action_item_tasks,),
    person_tasks=(list_personal_action_item_tasks,),
    before_send={"assignment": always_send, "assignments": always_send},
)
