"""Saving a request for figures, keeping it in step with the register, and storing an answer.

Its notice, reminders and call list come from `bot.framework.records`.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace

from bot.features.people.reachability import list_contact_only_ids
from bot.framework.acting import ActingFor
from bot.framework.records import copies, responses
from bot.framework.records.models import MAX_DAILY_CORRECTIONS, Audience, Subject
from bot.framework.request import Context, JobContext, Request
from bot.lib.refusal import Refusal
from bot.plugins.figures.columns.models import Cell, CellKey, CellValue, Printing
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.figures.columns.rules import least_open
from bot.plugins.figures.columns.services import set_values
from bot.plugins.figures.requests.models import FigureRequest
from bot.plugins.figures.requests.policies import list_asked_ids
from bot.plugins.figures.requests.repository import FigureRequestRepository

MEMBERS_JOB = "update figure request members"


def audience(context: Context, figure_request: FigureRequest) -> Audience:
    """Return the asked organisations. Their contacts get the notice without its "Answer"."""
    asked_ids = sorted(list_asked_ids(context, figure_request))
    return Audience(asked_ids, informed_ids=list_contact_only_ids(context, asked_ids))


def add(request: Request, figure_request: FigureRequest, asked_ids: Collection[int]) -> int:
    if not asked_ids:
        raise Refusal("figures-nobody-to-ask")
    repository = request.store.use(FigureRequestRepository)
    figure_request = replace(figure_request, id=repository.add(figure_request))
    responses.ask(request, figure_request, asked_ids, figure_request.due_at)
    return figure_request.id


def save(
    request: Request, old: FigureRequest, edited: FigureRequest, asked_ids: Collection[int]
) -> None:
    """Store an edit. Whoever has answered stays asked, and is awaited again for a new column."""
    is_past = edited.due_at <= request.now
    if is_past and old.is_for_everybody and edited.is_for_everybody:
        asked_ids = list_asked_ids(request, old)  # those who joined later would be late at once
    answered_ids = list(responses.load_answered(request, old))
    asked_ids = {*asked_ids, *answered_ids}
    if not asked_ids:
        raise Refusal("figures-nobody-to-ask")

    has_new_columns = not edited.column_ids <= old.column_ids
    if has_new_columns and answered_ids:
        edited = replace(edited, has_earlier_answers=True)
        request.store.responses.clear(Subject.of(old), answered_ids)
    request.store.use(FigureRequestRepository).update(edited)
    if has_new_columns or edited.due_at != old.due_at:
        responses.ask(request, edited, asked_ids, edited.due_at)
    else:
        responses.update_asked(request, edited, asked_ids, edited.due_at)


def delete(request: Request, figure_request: FigureRequest) -> None:
    request.store.use(FigureRequestRepository).delete(figure_request.id)


def cancel(request: Request, figure_request: FigureRequest, reason: str) -> None:
    """Cancel a request. Its answers stay in the register, each with its promise."""
    request.store.use(FigureRequestRepository).update(replace(figure_request, cancel_reason=reason))


# Following the register


def schedule_member_updates(context: Context) -> None:
    for figure_request in context.store.use(FigureRequestRepository).list_running(context.now):
        context.store.jobs.schedule(MEMBERS_JOB, str(figure_request.id), context.now)


def update_members(job: JobContext) -> None:
    """Send a running request to new voters and newly listed people; stop asking those who left."""
    figure_request = job.store.use(FigureRequestRepository).find(int(job.key))
    if figure_request is None or not figure_request.is_running(job.now):
        return
    if figure_request.is_for_everybody:
        responses.update_asked(
            job, figure_request, job.store.organisations.list_voter_ids(), figure_request.due_at
        )
    look_again_at = copies.catch_up(job, figure_request)
    if look_again_at:
        job.store.jobs.schedule(MEMBERS_JOB, job.key, look_again_at)


def follow_column(context: Context, column_id: int) -> None:
    """Correct the notices after a column was edited or deleted.

    A request that has lost its last column awaits nobody any more.
    """
    for figure_request in context.store.use(FigureRequestRepository).list_all():
        if column_id not in figure_request.promises or figure_request.cancel_reason:
            continue
        if not figure_request.columns:
            responses.stop_asking(context, figure_request)
        if context.now < figure_request.due_at:
            copies.update_copies(context, figure_request)


# Answering


def _has_own_answer(context: Context, figure_request: FigureRequest, organisation_id: int) -> bool:
    response = responses.load_answered(context, figure_request).get(organisation_id)
    return response is not None and not response.is_entered


def check_not_overtaken(
    context: Context,
    acting_for: ActingFor,
    seen: Mapping[CellKey, CellValue | None],
) -> None:
    """Raise Refusal if staff would replace an answer that they have not seen.

    Args:
        seen: The values with which their form opened.
    """
    organisation_id = acting_for.organisation_id
    if not acting_for.is_entered:
        return
    repository = context.store.use(RegisterColumnRepository)
    values = repository.load_values_of_organisations([organisation_id])
    if any(values.get(key) != value for key, value in seen.items()):
        raise Refusal("figures-answer-changed")


def answer(
    request: Request,
    figure_request: FigureRequest,
    acting_for: ActingFor,
    changes: Mapping[CellKey, CellValue | None],
) -> bool:
    """Store an organisation's answer; return False if it takes back one that staff had entered.

    Staff do that by clearing all its values. Cells that are not in `changes` keep their values,
    which a colleague may have given meanwhile. One that staff had put into the register does not
    become confidential by that. An answer that staff correct, even the organisation's own, counts
    as entered from then on, and is told to it.

    Raises:
        Refusal: If staff enter an answer without any value.
    """
    organisation_id = acting_for.organisation_id
    is_correction = _has_own_answer(request, figure_request, organisation_id)
    repository = request.store.use(RegisterColumnRepository)
    cells = repository.load_cells_of_organisations([organisation_id])
    values_by_limit: dict[Printing, dict[CellKey, CellValue | None]] = {}
    has_values = False
    for asked in figure_request.asked_columns:
        key = asked.cell_of(organisation_id)
        old = cells.get(key, Cell(key, None))
        value = changes.get(key, old.value)
        has_values = has_values or value is not None
        if old.printing_limit is None and key not in changes:
            continue
        # A value becomes more open only when the organisation itself gives it to this request.
        is_given_now = not acting_for.is_entered and (key in changes or not is_correction)
        limit = asked.printing
        if old.printing_limit and not is_given_now:
            limit = least_open(limit, old.printing_limit)
        values_by_limit.setdefault(limit, {})[key] = value

    changed_count = 0
    for limit, values in values_by_limit.items():
        changed_count += set_values(request, values, printing_limit=limit)

    if acting_for.is_entered and not has_values and not changed_count:
        raise Refusal("figures-entry-empty")
    if acting_for.is_entered and changed_count:
        if not (has_values or is_correction):
            responses.undo_entry(request, figure_request, organisation_id)
            return False
        # A correction is told like a new entry.
        request.store.responses.clear(Subject.of(figure_request), [organisation_id])
    request.use_daily_quota("figures", str(organisation_id), MAX_DAILY_CORRECTIONS)
    responses.mark_answered(request, figure_request, acting_for)
    return True
