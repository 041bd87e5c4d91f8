"""A problem that the operator should know of, for `check`, `/readyz`, metrics and alerts."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import UTC, datetime
from zoneinfo import ZoneInfo

from bot.framework.i18n import Language, Translator
from bot.framework.screen import Text


@dataclass(frozen=True)
class Problem:
    """Something that is wrong with a cluster now.

    Features report theirs through `Feature.problems` and `Feature.integrity_checks`.
    """

    text: Text
    """The message `problem-<code>`: what is wrong and what to do. It holds no personal data."""
    since: datetime | None = None
    """When it began, if that is known."""
    stops_service: bool = False
    """Whether the running bot cannot serve the cluster because of it: `/readyz` answers 503."""

    @property
    def code(self) -> str:
        """The stable name of this kind of problem, such as "disk-full"."""
        return self.text.key.removeprefix("problem-")

    def describe(self, language: Language = Language.EN) -> str:
        """Return the text on one line, without markup; any time in it is in UTC."""
        text = Translator(ZoneInfo("UTC")).to_plain_text(self.text, language)
        return " ".join(text.split())

    def to_json(self) -> dict[str, str | None]:
        """Return `code`, `since` (ISO 8601 in UTC, or None) and `text`."""
        since = None
        if self.since is not None:
            since = self.since.astimezone(UTC).isoformat(timespec="seconds")
        return {"code": self.code, "since": since, "text": self.describe()}


def without_repeats(problems: list[Problem]) -> list[Problem]:
    """Keep the first of equal problems, which a quick and a slow check may both find."""
    unique: list[Problem] = []
    for problem in problems:
        if problem not in unique:
            unique.append(problem)
    return unique
