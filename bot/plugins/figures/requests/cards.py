"""The card of a request for figures, the list of requests, and their part of other pages."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.features.people import callbacks
from bot.features.people.models import Organisation
from bot.framework import dates
from bot.framework.callbacks import LongJob
from bot.framework.records import responses
from bot.framework.records.cards import card
from bot.framework.records.models import Response
from bot.framework.request import Request
from bot.framework.screen import (
    Block,
    Button,
    Callout,
    Capitalised,
    ChatOnly,
    Closing,
    Column,
    Facts,
    Figure,
    Figures,
    Folded,
    Heading,
    Icon,
    NotInChat,
    Row,
    Screen,
    Section,
    Sidebar,
    Table,
    Text,
    Value,
    joined,
    lines,
    screen,
)
from bot.plugins.figures.columns.callbacks import NewColumn
from bot.plugins.figures.columns.labels import column_label, coverage_text, total_text, value_text
from bot.plugins.figures.columns.models import CellKey, CellValue, ColumnKind, Printing
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.figures.columns.rules import add_up
from bot.plugins.figures.requests import views
from bot.plugins.figures.requests.callbacks import (
    AskForFigures,
    GiveFigures,
    ShowFigureAnswers,
    ShowFigureRequest,
    ShowFigureRequests,
)
from bot.plugins.figures.requests.models import AskedColumn, FigureRequest, Turnout
from bot.plugins.figures.requests.policies import list_asked_ids, list_represented
from bot.plugins.figures.requests.repository import FigureRequestRepository
from bot.plugins.figures.requests.wording import PROMISES, PROMISES_FOR_STAFF, title, value_label

MAX_MAIN_COLUMNS = 3
"""How many values a chat and a phone show in a row of answers. The row opens them all."""
MAX_VALUES_ON_ORGANISATION_CARD = 12

KnownValues = Mapping[CellKey, CellValue]


def request_card(request: Request, figure_request: FigureRequest) -> Screen:
    """Show the user's own answers and, to staff, everybody's."""
    heading = views.heading(request, figure_request)
    heading = replace(heading, status=views.status(request, figure_request))
    if figure_request.cancel_reason:
        reason = Callout(
            "neutral", Text("figures-why-cancelled"), text=figure_request.cancel_reason
        )
        return card(request, figure_request, reason, heading=heading)
    if not figure_request.columns:
        gone = Callout("neutral", Text("figures-no-columns-left"))
        return card(request, figure_request, gone, heading=heading, has_progress=False)

    all_responses = responses.list_for(request, figure_request)
    own_blocks = _own_blocks(request, figure_request, all_responses)
    blocks = [views.covering_text(figure_request), *own_blocks]
    if request.actor.is_organiser:
        blocks[0] = Folded(blocks[0])
        blocks += _staff_blocks(request, figure_request, all_responses)
        promised = _promises(figure_request, PROMISES_FOR_STAFF)
        blocks.append(Sidebar(Heading(Text("figures-promised")), promised))
        return card(request, figure_request, *blocks, heading=heading)

    if not own_blocks:
        blocks.append(_without_values_callout(request, figure_request))
    promises = None
    if any(isinstance(block, Facts) for block in own_blocks):  # the values name the columns
        promises = _promises(figure_request, PROMISES)
    else:
        blocks.append(views.asked_table(figure_request))
    blocks.append(
        Sidebar(Heading(Text("figures-who-sees")), Text("figures-confidential"), promises)
    )
    return card(request, figure_request, *blocks, heading=heading)


def _promises(figure_request: FigureRequest, wording: Mapping[Printing, Text]) -> Facts:
    pairs = []
    for asked in figure_request.asked_columns:
        pairs.append((asked.column.name, wording[asked.printing]))
    return Facts(pairs)


def _without_values_callout(request: Request, figure_request: FigureRequest) -> Callout:
    """Lead a representative with an emailed link to the form; tell a contact who answers."""
    asked_ids = set(list_asked_ids(request, figure_request))
    if asked_ids.isdisjoint(request.list_acting_ids()):
        return Callout("neutral", Text("figures-for-representatives"))
    return Callout(
        "neutral",
        Text("figures-needs-code"),
        text=Text("figures-needs-code-hint"),
        buttons=[views.answer_button(figure_request)],
    )


def _own_blocks(
    request: Request, figure_request: FigureRequest, all_responses: Sequence[Response]
) -> list[Block]:
    """Return the state and the values of each asked organisation that the user represents."""
    organisations = list_represented(request, figure_request)
    if not organisations:
        return []
    repository = request.store.use(RegisterColumnRepository)
    known = repository.load_values_of_organisations(
        [organisation.id for organisation in organisations]
    )
    responses_by_id = {response.organisation_id: response for response in all_responses}
    asked_columns = figure_request.asked_columns
    blocks: list[Block] = []
    for organisation in organisations:
        response = responses_by_id[organisation.id]
        values = [known.get(asked.cell_of(organisation.id)) for asked in asked_columns]
        has_values = any(value is not None for value in values)
        callout = _answer_callout(figure_request, response, has_values=has_values)
        if len(organisations) > 1 or request.actor.is_organiser:
            blocks += _naming(callout, organisation)
        else:
            blocks.append(Closing(callout))
        if response.answered_at or has_values:
            blocks.append(_value_facts(asked_columns, organisation.id, known))
    return blocks


def _answer_callout(
    figure_request: FigureRequest, response: Response, *, has_values: bool
) -> Callout:
    give = GiveFigures(figure_request.id, response.organisation_id)
    if response.answered_at is None:
        answer = Button(Text("figures-answer"), give).as_primary()
        hint = Text("figures-check-hint") if has_values else Text("figures-awaited-hint")
        return Callout("active", Text("figures-awaited"), text=hint, buttons=[answer])
    state = Text("figures-entered-for-you") if response.is_entered else Text("figures-received")
    return Callout("good", state, buttons=[Button(Text("figures-correct"), give)])


def _naming(callout: Callout, organisation: Organisation) -> list[Block]:
    """Say whose answer it is: on a page also on the button, in a chat as an item of a list."""
    [button] = callout.buttons
    label = Text.of("figures-button-for", action=button.label, name=organisation.name)
    named = replace(callout, text=organisation.name, buttons=[Button(label, button.callback)])
    row = Row(organisation.name, [callout.title], buttons=[button])
    return [NotInChat(named), ChatOnly(Table([row], lambda row: row))]


def _value_facts(
    asked_columns: Sequence[AskedColumn], organisation_id: int, known: KnownValues
) -> Facts:
    pairs = []
    for asked in asked_columns:
        value = known.get(asked.cell_of(organisation_id))
        pairs.append((value_label(asked), value_text(value, asked.column.unit)))
    return Facts(pairs)


# What staff see


def _staff_blocks(
    request: Request, figure_request: FigureRequest, all_responses: Sequence[Response]
) -> list[Block]:
    """Return the totals of the answers, and who answered what."""
    given = responses.load_answered(request, figure_request)
    if not given and figure_request.has_earlier_answers:
        hint = Text("figures-asked-again-hint")
        return [Callout("neutral", Text("figures-asked-again"), text=hint)]
    if not given:
        return [
            Callout("neutral", Text("figures-no-answers"), text=Text("figures-no-answers-hint"))
        ]
    known = request.store.use(RegisterColumnRepository).load_values_of_organisations(given)
    figures = []
    for asked in figure_request.asked_columns:
        if asked.column.kind is not ColumnKind.TEXT:
            figures.append(_total_figure(asked, list(given), known, len(all_responses)))
    return [
        Figures(figures),
        NotInChat(_answers_table(request, figure_request, given, known)),
        ChatOnly(Section(Text("figures-answers"), ShowFigureAnswers(figure_request.id))),
    ]


def answers_screen(request: Request, figure_request: FigureRequest) -> Screen:
    given = responses.load_answered(request, figure_request)
    known = request.store.use(RegisterColumnRepository).load_values_of_organisations(given)
    back = Button(Text("form-back"), ShowFigureRequest(figure_request.id))
    return screen(
        Heading(title(figure_request)),
        _answers_table(request, figure_request, given, known),
        buttons=[back.as_back()],
        source=ShowFigureAnswers(figure_request.id),
    )


def _total_figure(
    asked: AskedColumn, answered_ids: Sequence[int], known: KnownValues, asked_count: int
) -> Figure:
    column = asked.column
    total = add_up([known.get(asked.cell_of(each)) for each in answered_ids], column)
    if total.amount is None:
        return Figure(column.name, value_text(None), note=coverage_text(total, asked_count))
    amount = value_text(total.amount)
    if column.kind is ColumnKind.YES_NO:
        unit = Text.of("of-total", total=total.known_count)
        return Figure(column.name, amount, unit, total_text(column, total, asked_count))
    return Figure(column.name, amount, column.unit, coverage_text(total, asked_count))


def _answers_table(
    request: Request,
    figure_request: FigureRequest,
    given: Mapping[int, Response],
    known: KnownValues,
) -> Table[Organisation]:
    organisations = [each for each in request.store.organisations.list_all() if each.id in given]
    names = request.store.use(FigureRequestRepository).load_answerer_names(figure_request.id)
    asked_columns = figure_request.asked_columns

    columns = [Column(Text("call-list-organisation"))]
    for position, asked in enumerate(asked_columns):
        is_numeric = asked.column.kind is ColumnKind.NUMBER
        label = column_label(asked.column)
        columns.append(Column(label, is_main=position < MAX_MAIN_COLUMNS, is_numeric=is_numeric))

    def to_row(organisation: Organisation) -> Row:
        values = [known.get(asked.cell_of(organisation.id)) for asked in asked_columns]
        note = _describe_response(request, given[organisation.id], names.get(organisation.id))
        return Row(
            lines(organisation.name, note),
            [value_text(value) for value in values],
            GiveFigures(figure_request.id, organisation.id),
        )

    return Table(organisations, to_row, columns, caption=Text("figures-answers"))


def _describe_response(request: Request, response: Response, name: str | None) -> Value:
    day = None
    if response.answered_at:
        day = dates.short_day(request, dates.local_day(request, response.answered_at))
    if response.is_entered:
        return joined(day, Text("figures-entered"))
    return joined(day, name)


# Lists and other pages


def list_screen(request: Request) -> Screen:
    """List all requests for staff, and for others those that their organisations were sent."""
    repository = request.store.use(FigureRequestRepository)
    is_staff = request.actor.is_organiser
    turnouts: Mapping[int, Turnout] = {}
    if is_staff:
        figure_requests = repository.list_all()
        turnouts = repository.count_answers([each.id for each in figure_requests])
    else:
        own_ids = request.list_own_ids()
        figure_requests = repository.list_asked_of(own_ids)

    def to_row(figure_request: FigureRequest) -> Row:
        deadline = Capitalised(dates.until_time(request, figure_request.due_at))
        progress = None
        if figure_request.id in turnouts and figure_request.takes_answers:
            turnout = turnouts[figure_request.id]
            progress = Text.of(
                "figures-turnout", count=turnout.answered_count, total=turnout.asked_count
            )
        return Row(
            title(figure_request),
            [joined(deadline, progress)],
            ShowFigureRequest(figure_request.id),
            lead=Icon.LOCK,
            status=views.status(request, figure_request),
        )

    blocks: list[Block] = [Heading(Text("figures-list"))]
    buttons = []
    if is_staff and not request.store.use(RegisterColumnRepository).list_all():
        hint = Text("figures-needs-column-hint")
        add = Button(Text("column-new"), NewColumn(), long_job=LongJob.FORM).as_primary()
        blocks.append(Callout("neutral", Text("figures-needs-column"), text=hint, buttons=[add]))
    else:
        if is_staff:
            buttons.append(Button(Text("figures-ask"), AskForFigures()).as_primary())
        if not figure_requests:
            blocks.append(Callout("neutral", Text("figures-none"), text=Text("figures-none-hint")))
    blocks.append(Table(figure_requests, to_row))
    buttons.append(Button(Text("form-back"), callbacks.ShowDirectory()).as_back())
    return screen(*blocks, buttons=buttons, source=ShowFigureRequests())


def organisation_part(request: Request, organisation_id: int) -> Screen:
    """Show an organisation's representatives, on its card, the values that it was asked for.

    Staff see all its values in another part of the card.
    """
    is_link = request.actor.link_subject is not None
    if request.actor.is_organiser or is_link or not request.may_act_for(organisation_id):
        return screen()
    figure_requests = request.store.use(FigureRequestRepository).list_asked_of([organisation_id])
    if not figure_requests:
        return screen()

    asked_by_cell: dict[CellKey, AskedColumn] = {}
    for figure_request in figure_requests:
        for asked in figure_request.asked_columns:
            asked_by_cell.setdefault(asked.cell_of(organisation_id), asked)
    latest = list(asked_by_cell.values())[:MAX_VALUES_ON_ORGANISATION_CARD]
    known = request.store.use(RegisterColumnRepository).load_values_of_organisations(
        [organisation_id]
    )

    if len(figure_requests) > 1:
        link = Button(Text("figures-change"), ShowFigureRequests())
    else:
        give = GiveFigures(figure_requests[0].id, organisation_id)
        link = Button(Text("figures-change"), give)
    return screen(
        Heading(Text("figures-on-card"), link=link),
        _value_facts(latest, organisation_id, known),
        Text("figures-on-card-hint"),
        buttons=[link.as_rare()],  # in a chat it takes no place from the card's own buttons
    )
