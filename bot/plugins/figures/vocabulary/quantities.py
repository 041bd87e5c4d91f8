"""The words in typed figures: multipliers, units, yes, no and "unknown".

All are folded by `fold_case`. A pattern of a multiplier or unit matches one whole word, without its
full stop.
"""

from __future__ import annotations

MULTIPLIER_PATTERNS = {
    # Thousand, million, billion, trillion. A lone Cyrillic "k" is slang for a thousand.
    10**3: r"тыс|тысяч\w*|к|k|thousands?|thous|ths",
    10**6: r"млн|миллион\w*|mln|mn|millions?",
    10**9: r"млрд|миллиард\w*|bln|bn|billions?",
    10**12: r"трлн|триллион\w*|trillions?",
}

UNIT_PATTERNS = {
    "rouble": r"₽|р|руб|рубл\w+|rub|rur|ro?ubles?",
    "dollar": r"\$|долл|доллар\w*|usd|dollars?",
    "euro": r"€|евро|eur|euros?",
    "pound": r"£|gbp",
    # Person, employee, worker.
    "person": r"чел|человека?|людей|сотрудник\w*|работник\w*|people|persons?|employees?|staff",
    # Piece, unit.
    "piece": r"шт|штук\w*|ед|единиц\w*|pcs|pieces?|units?",
    "percent": r"%|проц|процент\w*|percent",
}
"""The spellings of the common units. Any other unit must be typed as the column has it."""

UNKNOWN_WORDS = frozenset(
    # No data (and its abbreviation), no information, unknown, I do not know.
    {"нет данных", "н/д", "нет сведений", "неизвестно", "не знаю"}
    | {"?", "n/a", "unknown", "not known", "no data"}
)
YES_WORDS = frozenset({"да", "есть", "истина", "yes", "y", "true", "1", "+", "✓", "✔", "✅"})
"""Yes, "there is", and TRUE as a Russian spreadsheet writes it."""
NO_WORDS = frozenset({"нет", "ложь", "no", "n", "false", "0", "❌"})
"""No, and FALSE as a Russian spreadsheet writes it."""
