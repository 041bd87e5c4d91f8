"""Security headers and URL prefix, for standalone pages and for the Telegram Mini App."""

from __future__ import annotations

from dataclasses import dataclass

from starlette.responses import RedirectResponse, Response

_RULES = {
    "default-src": "'none'",
    "script-src": "'self'",
    "style-src": "'self'",
    "img-src": "'self'",
    "connect-src": "'self'",
    "form-action": "'self'",
    "base-uri": "'none'",
}


@dataclass(frozen=True)
class Place:
    """Where the web interface is mounted and who may show it in a frame."""

    path: str = ""
    """URL prefix without a trailing slash; empty at the root."""
    framed_by: str = "'none'"
    """Value of the Content-Security-Policy directive of that name."""

    @property
    def is_framed(self) -> bool:
        return self.framed_by != "'none'"

    @property
    def headers(self) -> dict[str, str]:
        """Response headers that forbid third-party content, MIME sniffing and caching."""
        rules = _RULES | {"frame-ancestors": self.framed_by}
        return {
            "Content-Security-Policy": "; ".join(
                f"{what} {where}" for what, where in rules.items()
            ),
            "Referrer-Policy": "same-origin",
            "X-Content-Type-Options": "nosniff",
            "Cache-Control": "no-store",
        }

    def lead(self, to: str) -> Response:
        """Return a 303 redirect to `path` under the base path."""
        return RedirectResponse(f"{self.path}{to}", 303, headers=self.headers)
