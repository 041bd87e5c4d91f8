"""Helpers for the sandbox's control API. They need no browser."""

from __future__ import annotations

import asyncio

import httpx


async def post_action(client: httpx.AsyncClient, path: str, **fields: object) -> dict[str, object]:
    """POST to the control API, expect success, let the bot reply and return the JSON."""
    response = await client.post(f"/sandbox{path}", json=fields)
    assert response.is_success, response.text
    await asyncio.sleep(0)
    return dict(response.json())


async def get_chat(
    client: httpx.AsyncClient, person: int, chat: int | None = None
) -> dict[str, object]:
    """Return a person's view of a chat as JSON; by default their chat with the bot."""
    query = {} if chat is None else {"chat": chat}
    response = await client.get(f"/sandbox/people/{person}", params=query)
    assert response.is_success, response.text
    return dict(response.json())


def chat_texts(view: dict[str, object]) -> list[str]:
    """Return the message texts in a result of `get_chat`."""
    history = view["history"]
    assert isinstance(history, list)
    return [message["text"] for message in history]
