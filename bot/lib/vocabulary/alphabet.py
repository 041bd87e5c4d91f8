"""The letters of the Russian alphabet, for patterns and for comparing words."""

CYRILLIC_LOWER = "а-яё"
"""For a character class of a regular expression. The letter ё lies outside the range а-я."""
CYRILLIC_UPPER = "А-ЯЁ"
"""The same in capitals."""

YO_TO_YE = str.maketrans("ёЁ", "еЕ")
"""For `str.translate`. Most people write е for ё, so the two must compare as equal."""
