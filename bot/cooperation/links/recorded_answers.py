"""Organisers record the answer of a side that has no representative who gets messages."""

from __future__ import annotations

from dataclasses import replace

from bot.cooperation.links import rules, views
from bot.cooperation.links.rules import Link
from bot.cooperation.projects.services import notify_organisations
from bot.refusal import Refusal
from bot.ui.feature import Task
from bot.ui.pending_responses import (
    PendingResponse,
    PendingResponseHooks,
    PendingResponseList,
    RecordedResponse,
)
from bot.ui.request import Context, Request
from bot.ui.screen import Text


def list_recordable_links(request: Request) -> list[Link]:
    """Return the links for which the user may record the awaited answer now."""
    if not request.actor.is_organiser:
        return []
    return request.store.links.list_awaiting_unreachable()


def list_tasks(request: Request) -> list[Task]:
    tasks = []
    for link in list_recordable_links(request):
        text = Text.of("links-record-task", organisation=link.awaited_name, subject=link.subject)
        tasks.append(Task(None, text, views.record_answer_button(link)))
    return tasks


def _list_pending(context: Context, link_id: int) -> PendingResponseList:
    link, responses = context.store.links.get(link_id), []
    if link.awaited_id:
        if link not in context.store.links.list_awaiting_unreachable():
            raise Refusal("links-record-reachable")
        responses.append(PendingResponse(link.version, link.awaited_id, link.stated_at))
    options = {"confirmed": Text("links-record-yes"), "declined": Text("links-record-no")}
    return PendingResponseList(
        views.summary_text(link), views.open_button(link), responses, options
    )


def _record(
    request: Request, link_id: int, _version: int, answer: str, _source: str
) -> RecordedResponse:
    """The caller has found the response pending, and journals it with its source."""
    asked = request.store.links.get(link_id)
    side_id = asked.awaited_id or 0
    link = rules.record_answer(asked, agrees=answer == "confirmed")
    request.store.links.save(link)
    entry_hash = request.audit(f"link {answer}", link=link.id)
    notice = views.change_notice(f"links-event-{answer}", link).append(Text("links-recorded"))
    other_id = link.other_side(side_id)
    notify_organisations(request, [other_id], notice, kind="link changed", key=entry_hash)
    return RecordedResponse(side_id, replace(notice, buttons=()))


HOOKS = PendingResponseHooks(
    _list_pending,
    build_reminders=lambda _context, _link_id: (),  # nobody would get them
    is_pending_for=lambda _context, _link_id, _person_id: False,
    record_response=_record,
)
