"""What the route crawl needs to know about own columns and requests for figures."""

from __future__ import annotations

import re
from decimal import Decimal

from bot.features.people import callbacks as people
from bot.framework.confirmation import Confirm
from bot.framework.forms.callbacks import SubmitForm
from bot.framework.records.callbacks import RemoveRecord
from bot.framework.request import Request
from bot.plugins.figures.columns import callbacks
from bot.plugins.figures.columns import services as columns
from bot.plugins.figures.columns.models import (
    CellFilter,
    CellKey,
    ColumnKind,
    Order,
    RegisterColumn,
)
from bot.plugins.figures.columns.services import set_values
from bot.plugins.figures.requests import forms as figure_forms
from bot.plugins.figures.requests.callbacks import GiveFigures
from bot.plugins.figures.requests.handlers import FIGURE_REQUEST
from tests.plugins.figures import steps as figures
from tests.support.crawl.cluster import Cluster, Stage, to_samples
from tests.support.crawl.rights import (
    BY_MEMBERS,
    BY_STAFF,
    COLLEAGUES,
    INSIDERS,
    OWN_PEOPLE,
    STAFF,
)
from tests.support.crawl.roles import (
    DELETED,
    LEFT,
    MERGED,
    NEIGHBOUR,
    OBSERVING,
    OWN,
    THIRD,
    Role,
)
from tests.support.crawl.steps import State
from tests.support.records.clients import ChatClient
from tests.support.steps.people import as_organiser


async def _add_columns(cluster: Cluster) -> None:
    """Column 3 has texts, 4 numbers by year, 5 yes or no; 6 has been deleted.

    Nobody is asked for them: a sample request for figures takes the first two columns.
    """
    await figures.add_yearly_columns(cluster)

    def add(request: Request) -> None:
        for column in (
            RegisterColumn(name="StaffColumn", kind=ColumnKind.TEXT),
            RegisterColumn(name="Долг", kind=ColumnKind.NUMBER, unit="StaffUnit", is_yearly=True),
            RegisterColumn(name="Соглашение", kind=ColumnKind.YES_NO),
            RegisterColumn(name="DeletedColumn", kind=ColumnKind.TEXT),
        ):
            columns.add_column(request, column)
        set_values(request, {CellKey(3, OWN): "EarlierCell"})
        values = {CellKey(3, id_): "StaffCell" for id_ in (OWN, NEIGHBOUR, THIRD, OBSERVING)}
        values |= {
            CellKey(3, MERGED): "MergedCell",
            CellKey(3, LEFT): "FormerCell",
            CellKey(3, DELETED): "DeletedCell",
            CellKey(4, OWN, 2025): Decimal(7391846),
            CellKey(5, OWN): False,
            CellKey(6, OWN): "DeletedCell",
        }
        set_values(request, values)

    await as_organiser(cluster, add)
    await cluster.act(Role.ORGANISER, RemoveRecord(6, "register_column"), Confirm)


async def _add_figures(cluster: Cluster) -> None:
    """OWN and NEIGHBOUR were asked for a text, and OWN has answered. THIRD was not asked."""
    column_id = await figures.add_column(cluster, "Планы", kind=ColumnKind.TEXT)
    values = {
        CellKey(column_id, NEIGHBOUR): "NeighbourFigure",
        CellKey(column_id, THIRD): "UnaskedFigure",
    }
    await as_organiser(cluster, lambda request: set_values(request, values))
    entered = {
        figure_forms.COLUMNS: str(column_id),
        figure_forms.AUDIENCE: figure_forms.TICKED,
        figure_forms.ORGANISATIONS: f"{OWN} {NEIGHBOUR}",
        figure_forms.TEXT: "FiguresPurpose",
    }
    staff = ChatClient(cluster, Role.ORGANISER.value)
    request_id = await staff.create(FIGURE_REQUEST, given=to_samples(entered))
    await cluster.act(Role.MAIN, GiveFigures(request_id, 0), "OwnFigure", SubmitForm)
    await cluster.settle()


STEPS = {Stage.PEOPLE_LISTED: _add_columns, Stage.RECORDS_ADDED: _add_figures}
STATES = (
    State(
        [
            callbacks.ArrangeRegister(
                people.Selection.ALL, 4, CellFilter.KNOWN, 3, Order.DESCENDING, 2025
            ),
            callbacks.EditCell(4, OWN, 2025, callbacks.Origin.COLUMN),
            callbacks.EditCell(4, OWN, 2025, callbacks.Origin.ORGANISATION, value="-"),
            callbacks.EditCell(5, OWN, 0, callbacks.Origin.PAGE, value="yes"),
            callbacks.ReviewCell(4, OWN, 2025),
        ]
    ),
)
NEEDED_ANSWERS = {
    "figure_answer": "7",
}
OPEN_TO_LINKS = {"ShowFigureRequest"}

SECRETS = {
    # A value is for staff and, if it was asked for, for its own representatives.
    "OwnFigure": STAFF | COLLEAGUES,
    "NeighbourFigure": STAFF | {Role.EMAIL_MEMBER},
    "UnaskedFigure": STAFF,
    "FiguresPurpose": STAFF | OWN_PEOPLE | {Role.EMAIL_MEMBER},
    # The register's own columns, with values that were not asked of anybody
    "StaffColumn StaffUnit StaffCell EarlierCell MergedCell FormerCell 7391846": STAFF,
    "DeletedColumn DeletedCell": set(),
}
SECRET_PATTERNS = {"7391846": re.compile(r"7[\s,]391[\s,]846")}
PUBLICATIONS = [(["form figure_request_edit"], "FiguresPurpose", INSIDERS)]
TABLES = {
    "register_cells": [BY_STAFF],
}
ROUTE_GRANTS = {
    ("form figure_answer", "register_cells"): [BY_STAFF, BY_MEMBERS],
}
