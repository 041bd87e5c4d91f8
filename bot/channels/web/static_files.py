"""Serves the style sheet, the script and the fonts so that a browser fetches each only once."""

from __future__ import annotations

from functools import cache
from hashlib import sha256
from pathlib import Path

from starlette.responses import Response
from starlette.staticfiles import StaticFiles
from starlette.types import Scope

STATIC_PATH = "/static"
_STATIC_DIR = Path(__file__).parent / "static"
_CACHE_CONTROL = "public, max-age=31536000, immutable"


class CachedStaticFiles(StaticFiles):
    """The files of `static/`, cached for a year.

    Pages name them with `static_url`, which changes with the content. The style sheet names the
    fonts directly, so a changed font needs a new file name.
    """

    def __init__(self) -> None:
        super().__init__(directory=_STATIC_DIR)

    async def get_response(self, path: str, scope: Scope) -> Response:
        response = await super().get_response(path, scope)
        response.headers["Cache-Control"] = _CACHE_CONTROL
        response.headers["X-Content-Type-Options"] = "nosniff"
        return response


@cache
def static_url(name: str) -> str:
    """Return the address of a file in `static/`, with a hash of its content."""
    version = sha256((_STATIC_DIR / name).read_bytes()).hexdigest()[:8]
    return f"{STATIC_PATH}/{name}?{version}"
