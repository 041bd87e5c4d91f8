"""External programs that system tests need. A missing one fails the test."""

from __future__ import annotations

import shutil

import pytest

DEBIAN_PACKAGES = {
    "caddy": "caddy",
    "chromium": "chromium",
    "fc-match": "fontconfig",
    "firefox-esr": "firefox-esr",
    "nginx": "nginx-light",
    "soffice": "libreoffice-writer",
    "pdfimages": "poppler-utils",
    "pdftoppm": "poppler-utils",
    "pdftotext": "poppler-utils",
    "pgbouncer": "pgbouncer",
    "promtool": "prometheus",
    "restic": "restic",
}


def require_program(name: str) -> str:
    """Return the path of a program, or fail the test with installation advice."""
    path = shutil.which(name) or shutil.which(name, path="/usr/sbin")
    if path is None:
        advice = f"{name} is not on PATH. On Debian: sudo apt install {DEBIAN_PACKAGES[name]}"
        pytest.fail(advice, pytrace=False)
    return path
