"""The buttons of requests for figures."""

from __future__ import annotations

from bot.framework.callbacks import Callback


class ShowFigureRequests(Callback, tag="figs"):
    pass


class ShowFigureRequest(Callback, tag="fig"):
    figure_request_id: int


class ShowFigureAnswers(Callback, tag="figans"):
    """List the answers for staff in a chat. A page has them on the request's card."""

    figure_request_id: int


class AskForFigures(Callback, tag="fign"):
    column: int = 0
    """The id of the column that the form opens with; 0 for none."""

    FIELDS_WITHOUT_POLICY = ("column",)
    """Looked up only among the register's own columns, and only for staff."""


class GiveFigures(Callback, tag="figa"):
    """Open the form in which an organisation answers, or staff enter its answer."""

    figure_request_id: int
    acting_for: int
