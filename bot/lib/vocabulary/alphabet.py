"""The letters of the Russian alphabet, for patterns and for comparing words."""

CYRILLIC_LOWER = "а-яё"
"""For a character class of a regular expression. The letter ё lies outside the range а-я."""
CYRILLIC_UPPER = "А-ЯЁ"
"""The same in capitals."""
CYRILLIC_BASIC_LOWER = "а-я"
"""The lower-case letters without ё, for text in which ё has become е or cannot occur."""
SOUTH_SLAVIC_LETTERS = "ЂЃЅЈЉЊЋЌЏђѓѕјљњћќџ"
"""The Cyrillic letters that only Serbian and Macedonian have."""

YO = "ё"
YE = "е"
"""Most people write е for ё, so the two must compare as equal."""
SHORT_I_SPELLINGS = {"и\u0306": "й", "И\u0306": "Й"}
"""Й in two characters, as in texts from macOS. It is a letter of its own, not an accented И."""

KEYBOARD_ROWS = ("йцукенгшщзхъ", "фывапролджэ", "ячсмитьбю", "qwertyuiop", "asdfghjkl", "zxcvbnm")
"""The rows of letters on a Russian and an English keyboard."""

CYRILLIC_TO_LATIN_LOOKALIKES = str.maketrans("АВЕКМНОРСТУХаеорсухіѕ", "ABEKMHOPCTYXaeopcyxis")
"""For `str.translate`: replaces Cyrillic letters with the Latin ones that look the same."""
FOLDED_LATIN_TO_CYRILLIC_LOOKALIKES = str.maketrans("abcehkmoptxy", "авсенкмортху")
"""The reverse, for text that was put in lower case: "b" stands for B, which looks like В."""
FOLDED_CYRILLIC_TO_LATIN_LOOKALIKES = str.maketrans("авсенкмортхуіѕ", "abcehkmoptxyis")
"""And back again, in lower case."""
CYRILLIC_TO_KPP_LOOKALIKES = str.maketrans("АВЕКМНОРСТУХЗ", "ABEKMH0PCTYX3")
"""For positions 5 and 6 of a KPP, which may be Latin letters. О and З there mean 0 and 3."""

LETTERS_THAT_LOOK_LIKE_DIGITS = {
    "0": "OoОоDQ",
    "1": "IlІіi|!",
    "2": "Zz",
    "3": "ЗзЭэ",
    "4": "Чч",
    "5": "SsЅѕ",
    "6": "Ббb",
    "8": "BВв",
    "9": "gq",
}
"""The Latin and Cyrillic letters that people and scanners put in place of each digit."""


NOUN_ENDING_LETTERS = "аеийоыяs"
"""The letters in which the forms of a noun differ: Russian vowels and й, and the English s."""

SAMPLE_WORD = "Проверка"
"""The word "check". The smoke test sends it to see that Cyrillic names and texts arrive intact."""

CYRILLIC_TOP_LEVEL_DOMAIN = "рф"
"""Russia's top-level domain in Cyrillic letters, short for "Russian Federation"."""
CYRILLIC_PRODUCT_NAME = "Вече"
"""The name Veche in Cyrillic letters."""

ROUGH_LATIN_SPELLING = str.maketrans(
    dict(zip("абвгдезийклмнопрстуфхыэ", "abvgdeziiklmnoprstufhie", strict=True))
    | {"ж": "zh", "ц": "ts", "ч": "ch", "ш": "sh", "щ": "sh", "ю": "iu", "я": "ia"}
    | {"ь": "", "ъ": "", "y": "i", "j": "i", "w": "v", "x": "ks"}
)
"""Brings a folded name and its usual transliterations to one spelling, for comparing them."""

WIDE_LOWER = "жмфшщыюmw"
"""The small letters that are about as wide as capitals."""
