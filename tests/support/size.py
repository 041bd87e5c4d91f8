"""Measures the product, and compares it with the limits in pyproject.toml.

`python -m tests.support.size` prints the figures. It exits with 1 if one is over its limit.
Size is counted in branches, because writing more densely does not lower their number: only having
fewer cases does.
"""

from __future__ import annotations

import ast
import re
import sys
import tomllib
from collections import Counter
from pathlib import Path

from tests.support.paths import ROOT

_BRANCHING_NODES = (ast.If, ast.IfExp, ast.For, ast.While, ast.ExceptHandler, ast.match_case)
_MESSAGE = re.compile(r"^[a-z][\w-]* *=", re.MULTILINE)


def count_branches(module: ast.Module) -> int:
    """Count each if, conditional expression, loop, except, case, and `and` or `or`."""
    count = 0
    for node in ast.walk(module):
        if isinstance(node, _BRANCHING_NODES):
            count += 1
        elif isinstance(node, ast.comprehension):
            count += 1 + len(node.ifs)
        elif isinstance(node, ast.BoolOp):
            count += len(node.values) - 1
    return count


def measure(root: Path) -> Counter[str]:
    """Return the size of the project in `root`, under the names that its limits have.

    A button type is a class that is declared with `tag=`. A framework field is an annotated
    attribute of a class in bot/framework. A text is an English message of the core or a plug-in.
    """
    size: Counter[str] = Counter()
    for path in [*root.glob("bot/**/*.py"), *root.glob("storage/**/*.py")]:
        module = ast.parse(path.read_text(encoding="utf-8"))
        size["branches"] += count_branches(module)
        for node in ast.walk(module):
            if not isinstance(node, ast.ClassDef):
                continue
            if any(keyword.arg == "tag" for keyword in node.keywords):
                size["button-types"] += 1
            if path.is_relative_to(root / "bot/framework"):
                size["framework-fields"] += sum(
                    isinstance(line, ast.AnnAssign) for line in node.body
                )
    for path in [*root.glob("locales/en/**/*.ftl"), *root.glob("bot/plugins/**/en/**/*.ftl")]:
        size["texts"] += len(_MESSAGE.findall(path.read_text(encoding="utf-8")))
    return size


def load_limits(root: Path) -> dict[str, int]:
    project = tomllib.loads((root / "pyproject.toml").read_text(encoding="utf-8"))
    return project["tool"]["veche"]["size-limits"]


def report(root: Path) -> int:
    """Print each figure beside its limit, and return the exit code."""
    size = measure(root)
    is_over = False
    for name, limit in load_limits(root).items():
        figure = f"{size[name]:,} {name.replace('-', ' ')}"
        if size[name] > limit:
            is_over = True
            sys.stdout.write(
                f"TOO LARGE: {figure}, {size[name] - limit:,} over the limit of {limit:,}.\n"
            )
        else:
            sys.stdout.write(f"{figure}, of at most {limit:,}.\n")
    if is_over:
        sys.stdout.write(
            "The limits in pyproject.toml are a budget. A bug fix may raise one in the same\n"
            "commit: give the reason in its message. A feature should make room instead.\n"
            "docs/contributing/checks.md says what is counted.\n"
        )
    return int(is_over)


if __name__ == "__main__":
    sys.exit(report(ROOT))
