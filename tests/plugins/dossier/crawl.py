"""What the route crawl needs to know about the dossier."""

from __future__ import annotations

from tests.support.crawl.rights import (
    BY_STAFF,
)

TABLES = {"annual_report_texts": [BY_STAFF]}


UNCHECKED = ("form report_period",)
"""It changes no record in the crawl of cards."""
