"""Collects the Word files that the website offers."""

from __future__ import annotations

import re
from io import BytesIO
from urllib.parse import unquote
from zipfile import ZipFile

from tests.support.web_client import WebClient, parse_links

DOWNLOADS = ("/files/", "/paper/", "/p/extract:", "/p/minfile:")


async def download_one_of_each_kind(
    browser: WebClient, sections: tuple[str, ...]
) -> dict[str, bytes]:
    """Follow links within these paths; return the Word files by name, also those in archives."""
    files = {}
    seen_patterns = set()
    paths = list(sections)
    for path in paths:  # grows as links are found
        pattern = re.sub(r"\d+", "N", unquote(path))
        if pattern in seen_patterns or not path.startswith(sections + DOWNLOADS):
            continue
        seen_patterns.add(pattern)
        response = await browser.client.get(path)
        name = unquote(response.headers.get("content-disposition", "")).rpartition("'")[2]
        if name.endswith(".docx"):
            files[name] = response.content
        elif name.endswith(".zip"):
            files |= unpack_word_files(response.content)
        elif response.headers["content-type"].startswith("text/html"):
            paths += [link.action for link in parse_links(response.text)]
    return files


def unpack_word_files(content: bytes) -> dict[str, bytes]:
    with ZipFile(BytesIO(content)) as archive:
        return {name: archive.read(name) for name in archive.namelist() if name.endswith(".docx")}
