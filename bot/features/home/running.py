"""How the answers to open requests are coming in, for the start page and the weekly note."""

from __future__ import annotations

from collections.abc import Sequence

from bot.framework.feature import Overview
from bot.framework.records import access
from bot.framework.records.declaration import type_of
from bot.framework.request import Request
from bot.framework.screen import Figure, Text

MAX_OTHER_REQUESTS = 6


def list_figures(request: Request, overviews: Sequence[Overview]) -> list[Figure]:
    """Return the features' own figures and, for staff, a count for each other open request.

    So a new kind of request is counted without any code of its own.
    """
    figures: list[Figure] = []
    for overview in overviews:
        figures += overview.running
    if not request.actor.is_organiser:
        return figures

    shown_pages = [figure.link for figure in figures]
    others = []
    for turnout in request.store.responses.list_turnouts(request.now):
        record_type = type_of(request, turnout.subject)
        page = record_type.show(turnout.subject_id)
        if not record_type.responding.has_turnout or page in shown_pages:
            continue
        title = record_type.title(access.load(request, turnout.subject))
        unit = Text.of("overview-answered", count=turnout.answered, total=turnout.total)
        others.append(
            Figure(
                title, turnout.answered, unit, done=turnout.answered, total=turnout.total, link=page
            )
        )
        if len(others) == MAX_OTHER_REQUESTS:
            break
    return figures + others
