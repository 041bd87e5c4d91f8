"""What the tests of a whole installation check of the dossier."""

from __future__ import annotations

from io import BytesIO
from zipfile import ZipFile

import httpx

from tests.plugins.dossier.steps import Archive

READING_COMMAND = "export dossier dossier.zip"
"""A console command that must print the same on both engines."""


async def check_demo(secretary: httpx.AsyncClient) -> None:
    """Check that the demo of an installed package makes a dossier with charts."""
    for path in ("/connectedness", "/dossier"):
        page = await secretary.get(path)
        assert page.status_code == 200, path
    download = await secretary.get("/paper/dossier/archive")

    assert download.status_code == 200
    with ZipFile(BytesIO(Archive(download.content).summary)) as dossier:
        pictures = [name for name in dossier.namelist() if name.endswith(".png")]
    assert len(pictures) >= 2, "the cluster map and the Gantt chart"
