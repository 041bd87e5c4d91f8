"""The security headers of every response."""

from __future__ import annotations

from starlette.responses import RedirectResponse, Response

_CSP_DIRECTIVES = {
    "default-src": "'none'",
    "script-src": "'self'",
    "style-src": "'self'",
    "font-src": "'self'",
    "img-src": "'self'",
    "media-src": "'self'",
    "connect-src": "'self'",
    "form-action": "'self'",
    "base-uri": "'none'",
    "frame-ancestors": "'none'",
}

SECURITY_HEADERS = {
    "Content-Security-Policy": "; ".join(
        f"{name} {sources}" for name, sources in _CSP_DIRECTIVES.items()
    ),
    "Referrer-Policy": "same-origin",
    "X-Content-Type-Options": "nosniff",
    "Cache-Control": "no-store",
}
"""The headers that forbid third-party content, framing, MIME sniffing and caching."""


def redirect(path: str) -> Response:
    """Return a 303 redirect with the security headers."""
    return RedirectResponse(path, 303, headers=SECURITY_HEADERS)
