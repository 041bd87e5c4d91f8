"""Words that must not end a line."""

from __future__ import annotations

_SHORT_WORDS = ("[авикосуя]", "во", "до", "за", "из", "ко", "на", "не", "об", "от", "по", "со")
_ABBREVIATIONS = ("№", r"No\.", r"ул\.", r"[гдп]\.", "ООО", "[ЗОП]?АО", "АНО", "ИП")
_BEFORE_NUMBERS = ("ИНН", "INN", "КПП", "KPP", "ОГРН", "OGRN", "Страница", "Page")

WORDS_BEFORE_NO_BREAK_SPACE = (*_SHORT_WORDS, *_ABBREVIATIONS, *_BEFORE_NUMBERS)
"""Regular expressions that each match a whole word."""
