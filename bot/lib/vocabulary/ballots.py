"""The words that are recognised in ballots, resolutions and the rules of bodies.

A name that ends in `_PATTERN` is the source of a regular expression, and `_PATTERNS` several.
"""

from bot.lib.vocabulary.dates import NUMBER_WORDS

# The options of a ballot

BUILT_IN_CHOICE_PATTERN = (
    # An optional "I" and "vote", and then one of:
    r"(?:я )?(?:голосую )?(?:"
    # "against", "against all", "against both", "against all candidates/options/proposals/listed"
    r"против(?: вс[ея]\w*| обо[ие]х)?(?: (?:кандидат|вариант|предлож|перечисл)\w*)*"
    # the forms of "abstain" and "abstention", perhaps with "from voting"
    r"|воздерж(?:ал\w*|ать?ся|усь|иваюсь|иваемся|имся|ание)(?: от голосования)?"
    # "for nobody", "not one of", perhaps with "them", "those listed", "candidates" or "options"
    r"|ни (?:за )?(?:кого|один|одного|одна|одно)(?: из)?"
    r"(?: (?:них|\w+нных|кандидат\w*|вариант\w*))*"
    # "nobody", "nothing"
    r"|никто|никого|ничего"
    r")|(?:i )?(?:abstain(?:ed)?|abstention|against(?: all| both| everyone| everybody)?(?: \w+s)?"
    r"|(?:none|neither)(?: of (?:the above|these|them))?|nobody|no one|nota)"
)
"""An option that means "against all" or "abstain", as lower-case words with single spaces."""

EXCLUDING_PATTERN = r"без|ни|вместо|исключ\w+|no|neither|without|instead"
"""The words besides a negation that rule an option out: "without", "instead of", "exclude"."""

# Typed totals, in lower case: «за 12, против 2, воздержавшихся нет»

TOTAL_FOR_PATTERN = r"за|for|in favou?r"
TOTAL_AGAINST_PATTERN = r"против(?: всех)?|against(?: all)?"
TOTAL_ABSTAIN_PATTERN = r"воздерж\w*|возд|abstain\w*|abstentions?"
TOTAL_FILLER_PATTERN = r"(?:про)?голосова\w+|голос(?:а|ов)?|человека?|чел|и|voted|votes?|and|with"
"""Words that change nothing: the forms of "voted", "votes" and "people", and "and"."""
TOTAL_NUMBER_WORDS = {
    **NUMBER_WORDS,
    **dict.fromkeys(("нет", "ноль", "никто", "никого", "no", "none", "nobody"), 0),
    "двое": 2,
    "трое": 3,
}
"""The numbers that people spell out, with "none", "zero", "nobody", "two of" and "three of"."""

# A typed list of questions

QUESTION_LABEL_PATTERN = r"(?:вопрос|question|item) (?:№ ?)?"
"""What may stand before the number of a question. «Вопрос» is "question"."""

# Tracking codes

CYRILLIC_CODE_LOOKALIKES = str.maketrans("АВСЕНКМОРТХУ", "ABCEHKM0PTXY")
"""For `str.translate`: Cyrillic capitals to the Latin letter or the digit that they look like."""

# Resolutions

QUESTION_START_PATTERN = (
    # An optional preposition: "in", "on", "to", "about", "with", "by", "for", "from"
    r"(?:(?:в|на|к|о|об|с|по|для|из|за|от)\s+)?"
    # The forms of "who", then "what", "how", the forms of "which", "whose", "where", "when"
    r"(?:кто|кого|кому|кем|что|как|как[а-я]{2,3}|чей|где|когда)\s"
    r"|(?:do|does|did|is|are|shall|should|will|would|can|could|may|must|has|have|which|what|who|whom"
    r"|whose|how|when|where|why)\s"
)
"""Opening words that make a sentence a question, even without a question mark."""

RESOLUTION_START_PATTERN = r"(?:не\s+)?[а-яё]+(?:ть|ти|чь)(?:ся|сь)?\b(?!\s+ли\b)|[a-z]"
"""The start of a sentence that can be read as a resolution. Any Latin letter will do.

A Russian resolution begins with an infinitive, perhaps after «не» ("not"): «Утвердить» ("approve"),
«Не переносить» ("do not postpone"). The particle «ли» ("whether") after it makes it a question.
"""

LEADING_VERB_PATTERN = (
    r"([а-яё]+[аяеиыу]ть(ся)?|[а-яё]*(вести|нести|влечь)"
    r"|to|elect|appoint|choose|select|approve|adopt)\s"
)
"""A verb as the first word.

The Russian part matches the regular endings of an infinitive, and the irregular verbs that are
built on «вести» ("lead"), «нести» ("carry") and «влечь» ("draw").
"""

_WINNER_WORDS = r"(?:победител|вариант|выбранн|названи|наименовани|кандидат|имя|winn|option|name)"
"""How "winner", "option", "chosen", "title", "name" and "candidate" begin."""

WINNER_PLACE_PATTERNS = (
    # A blank, alone or in brackets
    r"[\[{<(]\s*_+\s*[\]}>)]|_{2,}|(?<!\w)_(?!\w)",
    # "winner" or the like in any brackets, or a short text in brackets that prose does not use
    rf"[\[{{<]{{1,9}}\s*\$?{_WINNER_WORDS}[^\]}}>]{{0,30}}[\]}}>]+|\((?:победител\w+|вариант|winners?|option)\)",
    r"\[[^\]]{0,40}\]|\{[^}]{0,40}\}|<[^>]{0,40}>",
    # "winner" in capitals, after a dollar sign or between per cent signs
    r"(?-i:\b(?:ПОБЕДИТЕЛ[ЬИЯЮ]|WINNERS?)\b)|\$winners?\b|%(?:s\b|\w+%)",
    # Dots, asterisks, or a row of the letter X in either alphabet
    r"\((?:…|\.{3})\)|…+|\.{3,}|\*+|\b[xх]{3,}\b",
)
"""The ways to mark the winner's place in a resolution, from the clearest to the least clear."""

# Bodies

UNDECLINED_BODY_PATTERN = (
    # Any masculine or neuter adjectives, such as "supervisory"
    r"(?:[А-ЯЁа-яё][а-яё-]+(?:ый|ий|ой|ое|ее) )*"
    # "council", "board", "committee", "organising committee", "presidium", "bureau", "secretariat"
    r"(?:[Сс]овет|[Пп]равление|[Кк]омитет|[Оо]ргкомитет|[Пп]резидиум|[Бб]юро|[Сс]екретариат)(?: |$)"
)
"""The start of a body's name whose accusative is the same as its nominative."""

DAY_WORD_PREFIXES = ("дн", "день", "day")
"""How the forms of "day" begin: «день», «дня», «дней»."""

# The words before the last item of a list that is typed in one line

OR_PATTERN = "или|or"
AND_PATTERN = "и|and"
