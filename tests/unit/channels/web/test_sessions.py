"""Which requests count as the site's own, and where signing in may lead."""

from __future__ import annotations

from urllib.parse import urlencode

import pytest
from starlette.requests import Request

from bot.channels.web.sessions import is_same_origin, read_next_path


def make_request(headers: dict[str, str], *, query: str = "", body: str = "") -> Request:
    async def receive() -> dict[str, object]:
        return {"type": "http.request", "body": body.encode()}

    headers = {"host": "cluster.example", **headers}
    scope = {
        "type": "http",
        "headers": [(name.encode(), value.encode()) for name, value in headers.items()],
        "query_string": query.encode(),
    }
    return Request(scope, receive)


@pytest.mark.parametrize(
    ("headers", "is_same"),
    [
        ({}, True),
        ({"origin": "https://cluster.example"}, True),
        ({"origin": "https://evil.example"}, False),
        ({"sec-fetch-site": "cross-site"}, False),
        ({"sec-fetch-site": "same-origin", "origin": "https://proxy.example"}, True),
        ({"sec-fetch-site": "cross-site", "origin": "http://cluster.example"}, False),
    ],
)
def test_the_origin_counts_only_if_the_browser_does_not_name_the_site(headers, is_same):
    assert is_same_origin(make_request(headers)) is is_same


@pytest.mark.parametrize(
    ("field", "parameter", "path"),
    [
        ("/meetings/1", "/polls", "/meetings/1"),
        ("", "/polls", "/polls"),
        ("/meetings?page=2", "", "/meetings?page=2"),
        ("/meetings?find=<b>", "", "/meetings"),
        ("//evil.example", "", "/"),
        ("", "", "/"),
    ],
)
async def test_signing_in_leads_only_to_a_local_page(field: str, parameter: str, path: str):
    request = make_request(
        {"content-type": "application/x-www-form-urlencoded"},
        query=urlencode({"next": parameter}),
        body=urlencode({"next": field}),
    )
    assert await read_next_path(request) == path
