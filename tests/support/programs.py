"""External programs that system tests need. A missing one fails the test."""

from __future__ import annotations

import shutil

import pytest

DEBIAN_PACKAGES = {
    "chromium": "chromium",
    "soffice": "libreoffice-writer",
    "pdftotext": "poppler-utils",
    "promtool": "prometheus",
}


def require_program(name: str) -> str:
    """Return the path of a program, or fail the test with installation advice."""
    path = shutil.which(name)
    if path is None:
        advice = f"{name} is not on PATH. On Debian: sudo apt install {DEBIAN_PACKAGES[name]}"
        pytest.fail(advice, pytrace=False)
    return path
