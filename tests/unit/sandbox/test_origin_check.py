"""Sandbox request checks: host, origin, content type and body size."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator

import pytest

from bot.sandbox.run import Sandbox
from tests.support.scripted_bot import IVAN, SANDBOX_URL
from tests.support.world import make_settings

BOT_TOKEN = "7000000001:AAsandboxsandbox"


async def test_page_has_a_strict_content_security_policy(control_api):
    response = await control_api.get("/")
    assert response.headers["content-security-policy"] == (
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; "
        "font-src 'self'; connect-src 'self'; "
        "form-action 'none'; base-uri 'none'; frame-ancestors 'none'"
    )
    assert response.headers["x-frame-options"] == "DENY"
    assert (await control_api.get("/sandbox/page/app.js")).status_code == 200
    assert (await control_api.get("/sandbox/page/../server.py")).status_code == 404


async def test_bot_api_is_served_at_the_same_address(control_api):
    me = (await control_api.post(f"/bot{BOT_TOKEN}/getMe")).json()
    assert me["result"]["username"] == "veche_sandbox_bot"
    sent = await control_api.post(
        f"/bot{BOT_TOKEN}/sendMessage", data={"chat_id": IVAN, "text": "привет"}
    )
    assert sent.json()["description"].startswith("Forbidden: bot can't initiate")


@pytest.mark.parametrize("host", ["127.0.0.1", "127.0.0.1:8080", "localhost:1", "[::1]:8080"])
async def test_loopback_hosts_are_accepted(control_api, host):
    assert (await control_api.get("/", headers={"Host": host})).status_code == 200


@pytest.mark.parametrize(
    "host",
    ["veche.example", "127.0.0.1.veche.example", "10.0.0.1:8080", "", "localhost:8080@evil"],
)
@pytest.mark.parametrize("path", ["/", "/sandbox/people", "/sandbox/events"])
async def test_other_hosts_are_rejected(control_api, host, path):
    assert (await control_api.get(path, headers={"Host": host})).status_code == 421


@pytest.mark.parametrize(
    "headers",
    [
        {"Origin": "https://evil.example"},
        {"Origin": "null"},
        {"Origin": "http://127.0.0.1:9999"},
        {"Sec-Fetch-Site": "cross-site"},
        {"Sec-Fetch-Site": "same-site", "Origin": SANDBOX_URL},
    ],
)
async def test_cross_origin_control_request_is_rejected(control_api, demo, headers):
    response = await control_api.post("/sandbox/reset", json={}, headers=headers)
    assert response.status_code == 403
    assert demo.reset_count == 0


@pytest.mark.parametrize("method", ["GET", "POST"])
@pytest.mark.parametrize(
    "headers", [{"Origin": "https://evil.example"}, {"Sec-Fetch-Site": "cross-site"}]
)
async def test_cross_origin_bot_api_request_is_rejected(control_api, method, headers):
    for path in (f"/bot{BOT_TOKEN}/getUpdates", f"/file/bot{BOT_TOKEN}/documents/file_1.pdf"):
        assert (await control_api.request(method, path, headers=headers)).status_code == 403


def test_each_sandbox_gets_a_new_token(tmp_path):
    tokens = {Sandbox(make_settings(tmp_path), is_empty=True)._token for _ in "12"}
    assert len(tokens) == 2
    assert all(re.fullmatch(r"\d+:[\w-]{35}", token) for token in tokens)


async def test_same_origin_request_is_accepted(control_api, demo):
    headers = {"Origin": SANDBOX_URL, "Sec-Fetch-Site": "same-origin"}
    assert (await control_api.post("/sandbox/reset", json={}, headers=headers)).status_code == 200
    assert demo.reset_count == 1


@pytest.mark.parametrize(
    ("content", "content_type", "status"),
    [
        (b"{}", "text/plain", 415),
        (b"a=b", "application/x-www-form-urlencoded", 415),
        (b" " * 65_537, "application/json", 413),
        (b" " * (21 * 1024 * 1024 + 1), "multipart/form-data; boundary=x", 413),
    ],
)
async def test_wrong_content_type_or_oversized_body_is_rejected(
    control_api, content, content_type, status
):
    response = await control_api.post(
        "/sandbox/reset", content=content, headers={"Content-Type": content_type}
    )
    assert response.status_code == status


async def test_a_chunked_body_over_the_limit_is_rejected(control_api):
    async def chunks() -> AsyncIterator[bytes]:
        yield b" " * 65_536
        yield b"{}"

    response = await control_api.post(
        "/sandbox/people", content=chunks(), headers={"Content-Type": "application/json"}
    )
    assert response.status_code == 413


@pytest.mark.parametrize(("megabytes", "status"), [(1, 200), (21, 413)])
async def test_uploads_have_a_higher_limit(control_api, megabytes, status):
    person = (await control_api.get("/sandbox/people")).json()["people"][0]
    files = {"file": ("scan.pdf", b"x" * megabytes * 1024 * 1024)}
    response = await control_api.post(f"/sandbox/people/{person['id']}/file", files=files)
    assert response.status_code == status
