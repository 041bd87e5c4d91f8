"""A bare Starlette and Jinja page with a table of 25 rows: no session, database or translations."""

from __future__ import annotations

import jinja2
from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import HTMLResponse
from starlette.routing import Route

ROW_COUNT = 25
TEMPLATE = jinja2.Environment(autoescape=True).from_string(
    """<!doctype html>
<title>Participants</title>
<h1>Participants</h1>
<table>
{% for id, name, role, person in rows %}
<tr>
<th><a href="/participants/{{ id }}">{{ name }}</a></th><td>{{ role }}</td><td>{{ person }}</td>
</tr>
{% endfor %}
</table>"""
)


async def show_table(_request: Request) -> HTMLResponse:
    rows = [
        (number, f"Organisation {number}", "Supplier", f"Director {number}")
        for number in range(ROW_COUNT)
    ]
    return HTMLResponse(TEMPLATE.render(rows=rows))


APP = Starlette(routes=[Route("/", show_table)])
