"""Takes commands from the documents, so that the tests run what an operator would copy."""

from __future__ import annotations

import re

from tests.support.paths import ROOT

GUIDE = "docs/operators.en.md"


def block(words: str, document: str = GUIDE) -> str:
    """Return the document's only block of shell commands that contains `words`."""
    text = (ROOT / document).read_text(encoding="utf-8")
    found = [each for each in re.findall(r"(?s)```sh\n(.*?)```", text) if words in each]
    assert len(found) == 1, f"{document} has {len(found)} blocks with {words!r}"
    return found[0]


def quoted(words: str) -> str:
    """Return the first command in the guide's prose that begins with `words`."""
    text = (ROOT / GUIDE).read_text(encoding="utf-8")
    found = re.search(rf"`({re.escape(words)}[^`\n]*)`", text)
    assert found, f"{GUIDE} quotes no command that begins with {words!r}"
    return found[1]
