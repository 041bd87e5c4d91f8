"""Routes are declared in one way."""

from __future__ import annotations

import re

from tests.support.paths import ROOT


def test_only_routes_builds_the_routers_records() -> None:
    sources = {path: path.read_text(encoding="utf-8") for path in (ROOT / "bot").rglob("*.py")}
    builders = [
        path.relative_to(ROOT).as_posix()
        for path, source in sources.items()
        if re.search(r"\b(Form)?Route\(", source) and "starlette.routing" not in source
    ]
    assert builders == ["bot/framework/routing.py"]
