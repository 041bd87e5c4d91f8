"""The limits on the rate and size of requests hold on every page and spare other visitors."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from starlette.requests import ClientDisconnect

from bot.channels.web.limits import ANONYMOUS_BURST, MAX_OPEN_REQUESTS, SESSION_BURST
from tests.support.web_client import PUBLIC_URL, FakeMailer, WebClient, WebSite
from tests.support.world import World, make_settings

FORM = {"content-type": "application/x-www-form-urlencoded"}
MULTIPART = {"content-type": "multipart/form-data; boundary=x"}
FILE_PART = b'--x\r\nContent-Disposition: form-data; name="file"; filename="a"\r\n\r\n'


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    world = await World.open(make_settings(tmp_path, public_url=PUBLIC_URL), mail=FakeMailer())
    yield world
    await world.app.close()


@pytest.fixture
async def vera(world: World) -> WebClient:
    return await WebSite(world, limit_rate=True).new_client().logs_in("vera@ministry.example")


@pytest.mark.parametrize("burst", [ANONYMOUS_BURST, SESSION_BURST])
async def test_flood_stops_only_its_sender(world: World, vera: WebClient, burst: int) -> None:
    attacker = vera.site.new_client()
    if burst == SESSION_BURST:
        await attacker.logs_in("mallory@evil.example")
    for _ in range(burst):
        await attacker.client.get("/login")
    for method in ("GET", "HEAD", "POST", "PUT"):
        for path in ("/login", "/static/page.css", "/unknown"):
            assert (await attacker.client.request(method, path)).status_code == 429
    assert "Подождите минуту" in (await attacker.client.get("/")).text
    assert (await attacker.client.get("/")).headers["connection"] == "close"
    assert "Даю согласие" in await vera.opens("/")
    world.clock.tick(minutes=1)
    await attacker.opens("/")


async def test_a_refusal_is_in_each_readers_language(vera: WebClient) -> None:
    visitor = vera.site.new_client().client
    for language in ("ru", "en", "ru"):
        response = await visitor.put("/login", headers={"accept-language": language})
        assert response.status_code == 405
        assert f'<html lang="{language}">' in response.text


async def test_hall_signs_in_despite_unfinished_requests_from_its_address(vera: WebClient) -> None:
    async def unfinished_body() -> AsyncIterator[bytes]:
        yield b"email="
        raise ClientDisconnect

    attacker = vera.site.new_client().client
    for _ in range(ANONYMOUS_BURST):
        with pytest.raises(AssertionError):  # how httpx reports that there was no response
            await attacker.post("/login", content=unfinished_body(), headers=FORM)
    for number in range(30):
        member = await vera.site.new_client().logs_in(f"member{number}@hall.example")
        assert "Даю согласие" in member.text


async def test_open_requests_of_a_session_are_limited(vera: WebClient) -> None:
    barrier = asyncio.Barrier(MAX_OPEN_REQUESTS + 1)

    async def slow_body() -> AsyncIterator[bytes]:
        await barrier.wait()
        await barrier.wait()
        yield b""

    async with asyncio.TaskGroup() as tasks:
        for _ in range(MAX_OPEN_REQUESTS):
            tasks.create_task(vera.client.post("/press", content=slow_body(), headers=FORM))
        await barrier.wait()
        assert (await vera.client.get("/")).status_code == 429
        await barrier.wait()
    await vera.opens("/")


async def test_every_form_explains_an_oversized_body(vera: WebClient) -> None:
    async def endless_body() -> AsyncIterator[bytes]:
        while True:
            yield b"a" * 10_000

    [mount] = vera.site.asgi_app.routes
    paths = [route.path for route in mount.routes if "POST" in getattr(route, "methods", ())]
    assert "/press" in paths
    for path in paths:
        if "{token}" in path:  # without a valid token, the body is never read
            continue
        for body in (
            {"data": {"text": "a" * 2_000_000}},
            {"files": {"text": (None, "a" * 2_000_000)}},
            {"data": dict.fromkeys(map(str, range(100)), "a")},
            {"files": [("file", ("a.txt", b"a"))] * 100},
            {"content": b"&" * 1000, "headers": FORM},
            {"content": FILE_PART + b"\r\n--xa" * 1000, "headers": MULTIPART},
            {"content": FILE_PART + b"\r\n--x" + b" " * 1000, "headers": MULTIPART},
            {"content": endless_body(), "headers": FORM},
            {"headers": {"content-type": "multipart/form-data; boundary=x; charset=punycode"}},
        ):
            response = await vera.client.post(path, **body)
            assert response.status_code == 413, path
            assert "Сократите текст" in response.text
        if not path.startswith("/forms/"):
            response = await vera.client.post(path, files={"file": ("a.txt", bytes(100_000))})
            assert response.status_code == 413, path
