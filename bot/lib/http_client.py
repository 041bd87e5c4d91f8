"""What all outgoing HTTP requests share."""

from __future__ import annotations

import os
import ssl
from functools import cache
from http import HTTPStatus

import aiohttp
import certifi

from bot.lib.threads import run_in_thread


@cache
def load_certificates() -> ssl.SSLContext:
    """Return a context that trusts SSL_CERT_FILE, SSL_CERT_DIR, or else certifi's authorities."""
    if file := os.environ.get("SSL_CERT_FILE"):
        return ssl.create_default_context(cafile=file)
    if folder := os.environ.get("SSL_CERT_DIR"):
        return ssl.create_default_context(capath=folder)
    return ssl.create_default_context(cafile=certifi.where())


async def send_request(
    method: str,
    url: str,
    timeout_seconds: float,
    *,
    json: object = None,
    headers: dict[str, str] | None = None,
) -> aiohttp.ClientResponse:
    """Make a request on a new connection, and return the status and headers without the body.

    Redirects are not followed, and proxies in the environment are ignored.

    Raises:
        TimeoutError: If the headers do not arrive in time, counted from looking up the host.
        aiohttp.ClientError: On any other failure. Its text may quote the address.
    """
    certificates = await run_in_thread(load_certificates)
    async with (
        aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(total=timeout_seconds)) as session,
        session.request(
            method, url, json=json, headers=headers, ssl=certificates, allow_redirects=False
        ) as response,
    ):
        return response


def is_success(response: aiohttp.ClientResponse) -> bool:
    """Return whether the status is 2xx. aiohttp's `ok` is also true of a redirect."""
    return HTTPStatus.OK <= response.status < HTTPStatus.MULTIPLE_CHOICES
