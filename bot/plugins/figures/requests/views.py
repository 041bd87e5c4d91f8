"""The heading, notice and preview of a request for figures. None of them shows a value."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from bot.features.people.reachability import (
    describe_audience,
    warn_of_missed,
)
from bot.framework.dates import deadline_meta, local_day, short_day
from bot.framework.forms.rehearsal import Rehearsal, commonest_notice
from bot.framework.forms.reviews import Review
from bot.framework.records.models import Change, Response
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Button,
    Heading,
    Linkified,
    Look,
    Marker,
    Row,
    Screen,
    Status,
    Table,
    Text,
    screen,
)
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.figures.requests import forms
from bot.plugins.figures.requests.callbacks import (
    AskForFigures,
    GiveFigures,
    ShowFigureRequest,
    ShowFigureRequests,
)
from bot.plugins.figures.requests.models import COLUMNS_KEY, AskedColumn, FigureRequest
from bot.plugins.figures.requests.policies import list_asked_ids
from bot.plugins.figures.requests.repository import FigureRequestRepository
from bot.plugins.figures.requests.wording import PROMISES, question_label, title


def status(context: Context, figure_request: FigureRequest) -> Status:
    if figure_request.cancel_reason:
        return Status(Text("figures-state-cancelled"))
    if figure_request.is_running(context.now):
        return Status(Text("figures-state-running"), "active")
    if figure_request.takes_answers:
        return Status(Text("figures-state-after-deadline"))
    return Status(Text("figures-state-past"))


def heading(context: Context, figure_request: FigureRequest) -> Heading:
    head = Heading(title(figure_request), eyebrow=Text("record-name-figure_request"))
    if not figure_request.takes_answers:
        return head
    return replace(head, meta=[deadline_meta(context, figure_request.due_at)])


def covering_text(figure_request: FigureRequest) -> Text | None:
    if not figure_request.text:
        return None
    return Text.of("as-is", text=Linkified(figure_request.text))


def asked_table(figure_request: FigureRequest) -> Table[AskedColumn]:
    """List what is asked for, and how each answer will be printed. A chat has no pages of it."""

    def to_row(asked: AskedColumn) -> Row:
        return Row(question_label(asked), [PROMISES[asked.printing]])

    table = Table(figure_request.asked_columns, to_row, caption=Text("figures-asked"))
    return replace(table, in_chat=replace(table, look=Look.CLAUSES))


def notice(context: Context, figure_request: FigureRequest) -> Screen:
    head = heading(context, figure_request)
    if not figure_request.takes_answers:
        return screen(head, Text("figures-no-columns-left"))
    message = screen(
        head,
        covering_text(figure_request) or Text("figures-default-text"),
        asked_table(figure_request),
        Text("figures-confidential"),
        buttons=[
            answer_button(figure_request),
            Button(Text("record-open"), ShowFigureRequest(figure_request.id)).not_in_chat(),
        ],
    )
    day = short_day(context, local_day(context, figure_request.due_at))
    subject = Text.of("figures-email-subject", title=title(figure_request), day=day)
    return message.amend_email(subject=subject).marked(Marker.DOCUMENT)


def answer_button(figure_request: FigureRequest) -> Button:
    """Return "Answer" for any recipient: the organisation is found at the press."""
    return Button(Text("figures-answer"), GiveFigures(figure_request.id, 0)).as_primary()


def amend_correction(
    _context: Context, figure_request: FigureRequest, changes: Sequence[Change], message: Screen
) -> Screen:
    """After a change of the columns, repeat what is asked for now and how it will be printed."""
    if not figure_request.takes_answers or all(change.field != COLUMNS_KEY for change in changes):
        return message
    return message.append(asked_table(figure_request))


def entry_button(figure_request: FigureRequest, response: Response) -> Button | None:
    if not figure_request.takes_answers:
        return None
    label = Text("figures-correct-entry") if response.answered_at else Text("figures-enter")
    return Button(label, GiveFigures(figure_request.id, response.organisation_id))


def review(request: Request, figure_request: FigureRequest, asked_ids: Collection[int]) -> Review:
    """Quote the request, say who will be asked, and warn of what they will see."""
    warnings = [Text.of("figures-warning", count=_count_values(request, figure_request, asked_ids))]
    for other in request.store.use(FigureRequestRepository).list_running(request.now):
        if _overlaps(request, figure_request, asked_ids, other):
            warnings.append(Text.of("figures-already-asked", title=title(other)))
    able_ids = request.store.organisations.filter_answering(asked_ids, request.app.channels)
    warnings += warn_of_missed(request, set(asked_ids).difference(able_ids))
    return Review(
        Text("figures-preview"),
        summary=describe_audience(request, Text("figures-audience"), len(asked_ids), request.now),
        cards=_choose_notice,
        quoted_keys=(forms.COLUMNS, forms.YEAR, forms.DEADLINE, forms.TEXT, forms.IN_TOTAL),
        edits=(
            {forms.COLUMNS: Text("label-figure_columns"), forms.YEAR: Text("label-figure_year")},
            {
                forms.AUDIENCE: Text("label-figure_audience"),
                forms.DEADLINE: Text("label-figure_until"),
            },
        ),
        warnings=warnings,
    )


def _choose_notice(rehearsal: Rehearsal) -> list[Screen]:
    """Return the request's notice, with its button marked as the answer that a review lists."""
    return [
        replace(notice, buttons=tuple(button.as_option() for button in notice.buttons))
        for notice in commonest_notice(rehearsal)
    ]


def _count_values(
    context: Context, figure_request: FigureRequest, asked_ids: Collection[int]
) -> int:
    """Return how many of the asked cells are filled in already."""
    repository = context.store.use(RegisterColumnRepository)
    values = repository.load_values_of_columns(figure_request.column_ids)
    places = _list_places(figure_request)
    count = 0
    for key in values:
        if (key.column_id, key.year) in places and key.organisation_id in asked_ids:
            count += 1
    return count


def _list_places(figure_request: FigureRequest) -> set[tuple[int, int]]:
    """Return the column's id and the year of everything that is asked for."""
    return {(asked.column.id, asked.year) for asked in figure_request.asked_columns}


def _overlaps(
    context: Context,
    figure_request: FigureRequest,
    asked_ids: Collection[int],
    other: FigureRequest,
) -> bool:
    """Return whether another request asks one of these organisations for one of the same cells."""
    if _list_places(figure_request).isdisjoint(_list_places(other)):
        return False
    return not set(asked_ids).isdisjoint(list_asked_ids(context, other))


def list_register_buttons(context: Context, *, has_columns: bool) -> list[Button]:
    """Return the register's ways to a new request and to those that were sent.

    Without columns, "Ask for figures" leads to the page that offers to add one.
    """
    buttons = []
    if context.store.organisations.list_participants():
        target = AskForFigures() if has_columns else ShowFigureRequests()
        buttons.append(Button(Text("figures-ask"), target))
    if context.store.use(FigureRequestRepository).list_all():
        buttons.append(Button(Text("figures-list"), ShowFigureRequests()).as_rare())
    return buttons
