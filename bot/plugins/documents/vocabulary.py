"""The words by which headings, annexes and tables of contents are recognised in Word files.

Entries that end in `_PATTERN` are parts of regular expressions.
"""

DIVISION_WORD_PATTERN = "часть|раздел|глава|статья|part|section|chapter|article|§"
"""The word before a heading's number. The Russian ones mean part, section, chapter and article."""

CLAUSE_WORD_PATTERN = "глава|раздел|статья|article"
"""The word before a number that shifts when a clause is inserted: chapter, section, article."""

ANNEX_WORD_PATTERN = "приложение|annex|appendix"
"""The word that begins the title of an annex."""
ANNEX_LETTER_PATTERN = "[A-ZА-Я]"
"""The capital letter that may stand for an annex's number, as in "Annex B"."""
ANNEX_TO = "к"
"""The Russian "to" in «Приложение к уставу» ("Annex to the charter")."""
LOWER_CASE_LETTER_PATTERN = "[a-zа-я]"
"""A letter that shows that a sentence goes on, as in "Annex 2 lists the fees"."""

LINKING_WORD_PATTERN = (
    "а|без|в|во|для|до|за|и|из|или|и/или|к|ко|либо|между|на|над|не|но|о|об|обо|от|перед|по|под|после|при"
    "|с|со|также|у|через|их|его|её|ее"
    "|an|and|and/or|at|between|by|for|from|in|its|of|on|or|the|their|to|under|with|within|without"
)
"""Prepositions, conjunctions and the like, with which no heading ends."""
OBLIQUE_ENDING_PATTERN = "[кн]ой|ого|[ыи]х|ому|[ыи]ми?|ов"
"""Endings of cases with which no title begins, as in «Новосибирской области» ("of the region")."""

CONTENTS_TITLE_PATTERN = "содержание|оглавление|(?:table of )?contents"
"""The title of a table of contents. Both Russian words mean "contents"."""
PAGE_ABBREVIATION_PATTERN = r"стр\."
"""The Russian "p." before a page number in a typed table of contents."""

HEADING_STYLE_PATTERN = "(?:heading|заголовок) ?([1-9])"
"""The name of a heading style, such as "Heading 2". The group is its level."""
CONTENTS_STYLE_PATTERN = "(?:toc|contents|оглавление) ?(?:[1-9]|heading)|заголовок оглавления"
"""The name of a style of the table of contents. The last one means "TOC heading"."""

ROMAN_DIGIT_LOOKALIKES = {"І": 1, "Х": 10}
"""The Cyrillic letters that people type for the Roman digits I and X, with their values."""

RUSSIAN_LIST_LETTERS = "абвгдежзиклмнопрстуфхцчшщыэюя"
"""The letters with which Word numbers a Russian list. It skips ё, й, ъ and ь."""
