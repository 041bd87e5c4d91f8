"""Every kind of queued message has a `before_send` hook."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator

from tests.support.paths import ROOT
from tests.support.world import declared_message_kinds


def find_kinds_in_python() -> Iterator[str]:
    for path in (ROOT / "bot").rglob("*.py"):
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            keywords = {k.arg: k.value for k in node.keywords} if isinstance(node, ast.Call) else {}
            if keywords.keys() & {"key"} and isinstance(keywords.get("kind"), ast.Constant):
                yield keywords["kind"].value


def find_kinds_in_sql() -> Iterator[str]:
    for path in (ROOT / "storage" / "queries").glob("*.sql"):
        for query in path.read_text(encoding="utf-8").split("-- name: "):
            if "INSERT INTO outbox" in query:
                yield from re.findall(r"'([a-z ]+)',\s+(?::key|d\.key|:id \|\|)", query)


def test_every_message_kind_has_a_before_send_hook():
    """Kinds that are not literals are checked at run time by tests/conftest.py."""
    for kinds in (set(find_kinds_in_python()), set(find_kinds_in_sql())):
        assert kinds
        assert kinds <= declared_message_kinds()
