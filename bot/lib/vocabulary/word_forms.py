"""What the search must know about the forms and parts of words, beyond what the stemmer does.

All is in lower case, with е for ё.
"""

from __future__ import annotations

NOUN_ENDINGS = "ами|ями|ах|ях|ам|ям|ов|ев|ей|ой|ом|ем|ью|[аеиоуыьюяй]"
"""A pattern for the case endings of Russian nouns."""

FLEETING_VOWEL_ENDINGS = (
    ("ок", "к"),  # станок, станки: lathe
    ("ек", "к"),  # точек, точка: point
    ("ек", "йк"),  # наклеек, наклейка: label
    ("ек", "ьк"),  # кошелек, кошелька: purse
    ("ец", "ц"),  # образец, образцы: sample
    ("ец", "йц"),  # европеец, европейцы: European
    ("ец", "ьц"),  # владелец, владельца: owner
    ("ем", "йм"),  # заем, займа: loan
    ("ем", "ьм"),  # писем, письмо: letter
    ("ень", "н"),  # уровень, уровня: level
    ("онь", "н"),  # огонь, огня: fire
    ("ель", "л"),  # земель, земля: land
    ("ен", "н"),  # сотен, сотня: hundred
    ("он", "н"),  # волокон, волокно: fibre
    ("ел", "л"),  # узел, узлы: assembly unit
    ("ол", "л"),  # чехол, чехлы: cover
    ("ер", "р"),  # бедер, бедро: thigh
    ("ег", "ьг"),  # денег, деньги: money
)
"""(with the vowel, without it). Many Russian nouns have a vowel only where they have no ending."""

IRREGULAR_FORMS = (
    "человек человека человеку человеком человеке люди людей людям людьми людях",  # person
    "ребенок ребенка ребенку ребенком ребенке дети детей детям детьми детях",  # child
    "время времени временем времена времен",  # time
    "имя имени именем имена имен",  # name
    "день дня дню днем дне дни дней дням днями днях",  # day
    "год годы годов годам годами годах лет",  # year
    "мать матери матерью матерей",  # mother
    "дочь дочери дочерью дочерей",  # daughter
    "друг друга друзья друзей друзьям",  # friend
    "шов шва шву швом шве швы швов",  # suture
    "сон сна сну сном сне",  # sleep
    "person people",
    "child children",
    "man men",
    "woman women",
    "tooth teeth",
    "foot feet",
    "mouse mice",
    "analysis analyses",
    "diagnosis diagnoses",
    "prosthesis prostheses",
    "criterion criteria",
    "index indices",
    "appendix appendices",
    "matrix matrices",
    "buy buys buying bought",
    "pay pays paying paid",
    "sell sells selling sold",
    "send sends sending sent",
    "spend spends spending spent",
    "lend lends lending lent",
    "build builds building built",
    "hold holds holding held",
    "choose chooses choosing chose chosen",
    "write writes writing wrote written",
    "withdraw withdraws withdrew withdrawn",
)
"""Each line has the forms of one word, whose stems differ."""

FIRST_PART_ENDINGS = (
    # The vowels that join two roots: техн-о-парк (technology park), bi-o-tech.
    *("о", "е", "o"),
    # Clipped words: medical, state, Russian, Siberian, savings, industrial, pharmaceutical.
    *("мед", "гос", "рос", "сиб", "сбер", "пром", "фарм"),
    # Technical, special, financial, information, investment, aviation, business, communications.
    *("тех", "спец", "фин", "информ", "инвест", "авиа", "бизнес", "связь"),
    *("med", "tech", "fin", "tele", "work", "soft", "hard", "web", "data", "health"),
)
"""How the first part of a compound usually ends."""

PREFIXES = (
    *("без", "бес", "воз", "вос", "над", "недо", "пере", "под", "пре", "пред", "при", "про"),
    *("раз", "рас", "con", "com", "dis", "inter", "pre", "pro", "sub", "trans"),
)
"""Prefixes of three letters or more. They make a word of another meaning, and not a compound.

«Приставка» (prefix) has nothing to do with «ставка» (rate), nor has "provision" with "vision".
"""

SUFFIXES = (
    r"(?:[аеия]?ни|[аи]?ци|изаци|ост|[ео]?ств|и?тел|ник|(?:и?че)?ск|(?:ал|ел)?ьн|[ео]?нн?|[ое]в|ин)"
    r"[аеийоуыьюя]{0,2}|[ео]?в(?:ич|на)"
    r"|(?:a?t|s)?ions?|ings?|ments?|(?:ic)?al|ity|ness|able|ers?|ive|ent|ies"
)
"""A pattern for the ends of very many words, like -tion and -ness, and of Russian surnames."""
