"""Every kind of queued message has a `before_send` hook."""

from __future__ import annotations

import ast
from collections.abc import Iterator

from tests.support.paths import ROOT
from tests.support.world import declared_message_kinds


def find_kinds_in_python() -> Iterator[str]:
    for path in (ROOT / "bot").rglob("*.py"):
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            keywords = {k.arg: k.value for k in node.keywords} if isinstance(node, ast.Call) else {}
            if keywords.keys() & {"key"} and isinstance(keywords.get("kind"), ast.Constant):
                yield keywords["kind"].value


def test_every_message_kind_has_a_before_send_hook():
    """Kinds that are not literals are checked at run time by tests/conftest.py."""
    kinds = set(find_kinds_in_python())
    assert kinds
    assert kinds <= declared_message_kinds()
