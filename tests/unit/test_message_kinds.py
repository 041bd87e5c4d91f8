"""No message waits in the outbox of which nobody knows whether it still holds."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator

from tests.support.paths import ROOT
from tests.support.world import declared_kinds


def kinds_of_messages() -> Iterator[str]:
    """Every kind that is planned under a name written there: in the code, or in a query."""
    for path in (ROOT / "bot").rglob("*.py"):
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            given = {k.arg: k.value for k in node.keywords} if isinstance(node, ast.Call) else {}
            if "about" in given and isinstance(given.get("kind"), ast.Constant):
                yield given["kind"].value
    for path in (ROOT / "storage" / "queries").glob("*.sql"):
        for query in path.read_text(encoding="utf-8").split("-- name: "):
            if "INSERT INTO deliveries" in query:
                yield from re.findall(r"'([a-z ]+)',\s+(?::about|d\.about|:id \|\|)", query)


def test_every_message_that_waits_says_until_when_it_holds():
    """Each kind is declared in `before_send`; tests/conftest.py finds those named elsewhere."""
    assert {*kinds_of_messages()} - declared_kinds() == set()
