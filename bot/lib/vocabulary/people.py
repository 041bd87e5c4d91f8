"""The words in people's names, job titles and contact details, and in the questions they ask."""

from __future__ import annotations

# Names. A full Russian name is a surname, a given name and a patronymic: Иванова Анна Петровна.

PATRONYMIC_ENDINGS = "вич|вна|чна|ьич|оглы|кызы"
"""A pattern for the endings "son of" and "daughter of". The last two are Turkic."""
UPPER_CASE_PATRONYMIC_ENDINGS = "ВИЧ|ВНА|ЧНА"
"""The commonest of them, for a name that is written in capitals."""

NAME_PARTICLES = frozenset({"оглы", "кызы", "van", "von", "de", "der", "al"})
"""The words of a name that have no capital. The first two mean "son of" and "daughter of"."""

DATIVE_ENDINGS = (
    # Men's names in -y and -i: Белый, Горький, Василий, Толстой, Сергей.
    ("ый", "ому"),
    ("ий", "ому"),
    ("ий", "ему"),
    ("ий", "ию"),
    ("ой", "ому"),
    ("й", "ю"),
    # Names in -a and -ya, mostly women's: Белая, Иванова, Анна, Мария.
    ("ая", "ой"),
    ("яя", "ей"),
    ("а", "ой"),
    ("а", "е"),
    ("ия", "ии"),
    ("я", "е"),
    ("я", "ей"),
    # Names that end in a soft sign: Игорь, Любовь.
    ("ь", "ю"),
    ("ь", "и"),
    # Names that lose their last vowel: Павел, Павлу.
    ("ел", "лу"),
    ("ец", "цу"),
    ("ок", "ку"),
    ("ек", "ку"),
)
"""(nominative, dative) endings. A task is given to somebody in the dative: Иванова, Ивановой."""
DATIVE_ENDING_AFTER_CONSONANT = "у"
"""What is added to any other man's name: Иванов, Иванову."""

# Job titles

DEFAULT_HEAD_POSITION = "Руководитель"
"""The word "head", used when a text does not give the position of an organisation's head."""
GENERIC_HEAD_LABELS = "руководител|ф.?и.?о|должность|head"
"""A pattern for the labels that name no position: "head", "full name", "position"."""
HEAD_WORDS = "руководител|директор|director"
"""A pattern for "head" and "director", in any grammatical case."""

JOB_TITLE_QUALIFIERS = (
    # General, executive, chief, "-ical" (as in technical), financial, deputy, acting.
    r"ген|генеральн\w+|исполнительн\w+|главн\w+|\w+ческ(?:ий|ого)|финансов\w+"
    r"|зам|заместитель|и\. ?(?-i:о)|врио"
)
"""A pattern for the words that can stand before one of JOB_TITLES."""
JOB_TITLES = "(?:генди|ди|про)?ректора?|руководител[ья]|председател[ья]|президент|врач|инженер"
"""A pattern for director, rector and vice-rector, head, chair, president, physician, engineer."""

# Contact details. These are alternatives for regular expressions, to be put into a group.

PHONE_LABEL = "телефон|тел|моб|phone|tel"
"""The word "telephone", its abbreviation, and that of "mobile"."""
EXTENSION_LABEL = "добавочный|доб|внутр|вн|extension|ext|x|#"
"""The words before an extension: "additional" and "internal", in full or abbreviated."""
SHORT_EXTENSION_LABEL = "доб"
"""The usual one of them, the counterpart of "ext"."""
EMAIL_LABEL = "mailto|e-?mail|почта"
"""The words before an email address. «Почта» is "mail"."""
AT_SIGN_NAMES = "at|собака"
"""What people write in place of @. Russians call the sign "dog"."""
LABELLED_SIGN_IN_CODE = r"(?:одноразовый\s+код|one-time\s+code)\W{0,10}([0-9]{8})(?![0-9])"
"""A code as the locale message `code-email-code` words it. Change them together."""

# Questions

FILLER_WORDS = (
    # Prepositions, conjunctions and particles.
    "а|без|бы|в|во|для|до|же|за|и|из|или|к|ли|на|над|насчет|не|но|ну|о|об|от|по|под|при|про|с|со|у"
    # Personal pronouns; this, there, here, already, still.
    "|я|мы|мне|нам|нас|меня|вы|вас|вам|них|он[аио]?|это(т|й|м|го)?|эт[аиу]|там|тут|здесь|уже|еще"
    # All, my, our; who, what, where, when, how, some.
    "|все|мо[йяеи]|наш(а|е|и|у|ей|его)?|кто|кого|что|чем|где|когда|куда|как(ой|ая|ое|ие)?|нибудь|то"
    # Is, was, will be; can, must, want; year, number.
    "|есть|был[аои]?|будет|будут|можно|может|могут|надо|нуж(ен|н[аоы])|хочу|хотим|г|год[ау]?|номер"
    # Find, show, suggest, tell, send, give, open, look; question.
    "|(найд|покаж|подскаж|скаж|пришл)и(те)?|найти|дай(те)?|откр(ой|ойте|ыть)|посмотреть|вопрос"
    # Looking for, do, work on; please, thanks, hello.
    "|ищу|ищем|с?дела(ет|ют|ть)|занима[ею]тся|пожалуйста|спасибо|здравствуйте|привет"
    # Good day, morning, evening; the commonest legal forms.
    "|добр(ый|ое)|день|утро|вечер|ооо|[озпн]?ао|ип"
    # The first of those forms in Latin letters, which look the same.
    "|ooo"
    # The same in English.
    "|a|about|an|and|any|at|by|for|from|in|of|on|or|the|to|with|not?|number|year|s|t|m"
    "|i|we|me|us|you|it|my|our|this|that|there|here|all|who|what|when|where|which|how"
    "|am|is|are|was|were|be|will|do|does|did|can|could|should|have|has|need|want|makes?"
    "|find|show|tell|give|see|looking|question|please|thanks?|hello|hi|good|morning|llc|ltd"
)
"""A pattern for the words of a question that say nothing about its subject."""
