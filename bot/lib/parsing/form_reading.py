"""The result of reading a whole message: what it says about a form's questions."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field


@dataclass
class Reading:
    """What a text says about the questions of a form. All texts are input for their parsers."""

    values: dict[str, str] = field(default_factory=dict)
    """What has one reading, by question key."""
    offers: list[dict[str, str]] = field(default_factory=list)
    """Doubtful readings. Each is a button at the question of its first key."""
    unused: list[str] = field(default_factory=list)
    """The words that went nowhere."""
    asked: list[str] = field(default_factory=list)
    """The keys of questions to ask unless it fills them, although they have an earlier answer."""
    doubts: dict[str, str] = field(default_factory=dict)
    """Her words that may answer a question but are unclear, by its key. It is asked, with them."""
    is_plain: bool = False
    """Whether the text may well be the answer to one question, and nothing more."""

    def add(self, key: str, texts: Iterable[str], *, is_sure: bool = True) -> None:
        """Fill in the only reading if it `is_sure`, and otherwise offer each."""
        distinct = list(dict.fromkeys(filter(None, texts)))
        if is_sure and len(distinct) == 1:
            self.values[key] = distinct[0]
        else:
            self.offers += [{key: text} for text in distinct]

    def list_keys(self) -> set[str]:
        """Return the keys of the questions that it fills or has an offer for."""
        return set(self.values).union(*self.offers)
