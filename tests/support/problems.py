"""Reading lists of problems."""

from __future__ import annotations

from collections.abc import Iterable

from bot.framework.i18n import Language
from bot.framework.problems import Problem


def by_code(problems: Iterable[Problem]) -> dict[str, str]:
    """Return {code: English texts}, failing if a problem cannot be shown in some language."""
    texts: dict[str, str] = {}
    for problem in problems:
        assert problem.describe(Language.RU) != problem.describe(Language.EN)
        texts[problem.code] = f"{texts.get(problem.code, '')} {problem.describe()}".strip()
    return texts
