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
    "frame-src": "'self'",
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

FRAMED_EMAIL_HEADERS = {
    **SECURITY_HEADERS,
    "Content-Security-Policy": (
        "default-src 'none'; style-src 'unsafe-inline'; img-src 'self'; form-action 'none'; "
        "base-uri 'none'; frame-ancestors 'self'; sandbox allow-same-origin"
    ),
}
"""Those of an email in a frame of our own page. Its styles are inline, and it can run nothing.

It keeps its origin only so that the page can measure its height.
"""


def redirect(path: str) -> Response:
    """Return a 303 redirect with the security headers."""
    return RedirectResponse(path, 303, headers=SECURITY_HEADERS)
