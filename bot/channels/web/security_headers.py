"""Security headers and URL prefix, for standalone pages and for the Telegram Mini App."""

from __future__ import annotations

from dataclasses import dataclass

from starlette.responses import RedirectResponse, Response

_CSP_DIRECTIVES = {
    "default-src": "'none'",
    "script-src": "'self'",
    "style-src": "'self'",
    "img-src": "'self'",
    "connect-src": "'self'",
    "form-action": "'self'",
    "base-uri": "'none'",
}

TELEGRAM_WEB_ORIGIN = "https://web.telegram.org"


@dataclass(frozen=True)
class Embedding:
    """Where the web interface is mounted and who may show it in a frame."""

    base_path: str = ""
    """URL prefix without a trailing slash; empty at the root."""
    frame_ancestors: str = "'none'"
    """Value of the Content-Security-Policy directive of that name."""

    @property
    def is_framed(self) -> bool:
        return self.frame_ancestors != "'none'"

    @property
    def security_headers(self) -> dict[str, str]:
        """Response headers that forbid third-party content, MIME sniffing and caching."""
        directives = _CSP_DIRECTIVES | {"frame-ancestors": self.frame_ancestors}
        policy = "; ".join(f"{name} {sources}" for name, sources in directives.items())
        return {
            "Content-Security-Policy": policy,
            "Referrer-Policy": "same-origin",
            "X-Content-Type-Options": "nosniff",
            "Cache-Control": "no-store",
        }

    def redirect(self, path: str) -> Response:
        """Return a 303 redirect to `path` under the base path."""
        return RedirectResponse(f"{self.base_path}{path}", 303, headers=self.security_headers)
