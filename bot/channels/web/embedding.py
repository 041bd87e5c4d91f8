"""Where pages are seen: in a browser of their own, or in a frame inside Telegram."""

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
    """The path under which pages lie, and who may show them in a frame."""

    path: str = ""
    framed_by: str = "'none'"

    @property
    def is_framed(self) -> bool:
        return self.framed_by != "'none'"

    @property
    def headers(self) -> dict[str, str]:
        """What every answer carries: nothing foreign runs here, and nothing is kept."""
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
        """Lead on to another page of this place."""
        return RedirectResponse(f"{self.path}{to}", 303, headers=self.headers)
