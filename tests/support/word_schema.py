"""Checks Word files against the transitional schema of Office Open XML (ECMA-376)."""

from __future__ import annotations

from pathlib import Path
from tempfile import TemporaryDirectory

from openxml_audit import OpenXmlValidator

_VALIDATOR = OpenXmlValidator()
_FALSE_ALARMS = (
    "relationships/fontTable' is missing",
    "relationships/theme' is missing",
    "Numbering definition '0' referenced but not found",
)
"""Both parts are optional, and 0 turns numbering off. Microsoft's Open XML SDK accepts them."""


def find_schema_errors(content: bytes) -> list[str]:
    """Return what is invalid in any part of a DOCX file, each with its place."""
    with TemporaryDirectory() as folder:
        path = Path(folder) / "file.docx"
        path.write_bytes(content)
        result = _VALIDATOR.validate(path)
    errors = []
    for error in result.errors:
        if not any(alarm in error.description for alarm in _FALSE_ALARMS):
            errors.append(str(error))
    return errors
