"""The longest texts that can be sent."""

from __future__ import annotations

from tests.bench.features.scripts import LongText
from tests.bench.features.seeded import SEED
from tests.support.years import Texts

MESSAGE_CHARS = 4096


def list_long_texts(length: int, question: str = "") -> list[LongText]:
    """Return texts of this length, in shapes that make a careless parser start over and over."""
    half = length // 2
    texts = {
        "brackets": "(" * half + ")" * half,
        "quotes": '«а" ' * length,
        "digits": "5477 1" * length,
        "dates": "1 мая, 12.03 в 10:00, " * length,
        "addresses": "a.b@c-" * length,
        "words": Texts(SEED).sentence(length // 4),
    }
    return [LongText(name, text[:length], question) for name, text in texts.items()]
