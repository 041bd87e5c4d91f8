"""The words in people's names, job titles and contact details, and in the questions they ask."""

from __future__ import annotations

# Names. A full Russian name is a surname, a given name and a patronymic: Иванова Анна Петровна.

PATRONYMIC_ENDINGS = "вич|вна|чна|ьич|оглы|кызы"
"""A pattern for the endings "son of" and "daughter of". The last two are Turkic."""
UPPER_CASE_PATRONYMIC_ENDINGS = "ВИЧ|ВНА|ЧНА"
"""The commonest of them, for a name that is written in capitals."""

DAUGHTER_ENDINGS = ("овна", "евна", "ична")
"""The endings of a woman's patronymic."""
SON_ENDING = "ич"
"""The ending of a man's patronymic, and of some surnames of either sex: Станкевич."""
SURNAME_ENDINGS = ("ов", "ев", "ёв", "ин", "ын", "ский", "цкий", "ых", "ко", "ук", "юк", "ян")
"""The commonest endings of a man's surname."""
FEMALE_NAME_END = "(?:[аяи]|любовь|нинель|адель|гузель|гуль|ассоль|рахиль|эсфирь)$"
"""A pattern for the end of a given name that may be a woman's: -a, -ya, -i, or one of a few."""
RUSSIAN_NAME_WORD = "[А-ЯЁ][а-яё]+(?:-[А-ЯЁ][а-яё]+)?"
"""A pattern for a capitalised Russian word, or two with a hyphen."""

NAME_PARTICLES = frozenset({"оглы", "кызы", "van", "von", "de", "der", "al"})
"""The words of a name that have no capital. The first two mean "son of" and "daughter of"."""

COMMON_GIVEN_NAMES = (
    "александр|александра|алексей|алена|алина|алла|анастасия|анатолий|андрей|анна|антон|аркадий"
    "|артем|артур|борис|вадим|валентин|валентина|валерий|валерия|василий|вера|вероника|виктор"
    "|виктория|виталий|владимир|владислав|вячеслав|галина|геннадий|георгий|глеб|григорий|даниил"
    "|дарья|денис|диана|дмитрий|евгений|евгения|егор|екатерина|елена|елизавета|жанна|зоя|иван|игорь"
    "|илья|инна|ирина|кирилл|константин|кристина|ксения|лариса|лев|леонид|лидия|любовь|людмила"
    "|максим|маргарита|марина|мария|михаил|надежда|наталия|наталья|никита|николай|нина|оксана|олег"
    "|ольга|павел|петр|полина|роман|руслан|светлана|семен|сергей|софья|станислав|степан|тамара"
    "|татьяна|тимур|федор|эдуард|юлия|юрий|яков|яна|ярослав"
    "|алиса|альберт|ангелина|антонина|арина|арсений|варвара|всеволод|герман|захар|карина|лилия|марат"
    "|матвей|нелли|олеся|раиса|регина|ринат|тимофей|ульяна|филипп|харитон|эльвира"
    "|alexander|alexei|alice|andrei|anna|boris|daniel|david|dmitry|elena|elizabeth|emma|igor|irina"
    "|ivan|jane|john|laura|maria|mary|michael|mikhail|natalia|nina|olga|pavel|peter|robert|sarah"
    "|sergei|susan|tatiana|vera|vladimir"
)
"""A pattern for given names that are hardly ever surnames, in the form that `fold_case` gives."""

AND = "и|and|&"
"""A pattern for the word between the names of two people."""
RUSSIAN_AND = "и"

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

ACTING = r"(?:вр\. ?)?и\. ?(?-i:о)|(?-i:ио|и/о)|врио|врид|исполняющ\w+ обязанности|acting|interim"
"""A pattern for "acting". Its «и.о.» ends in a small letter, unlike the initials «И.О.»."""
ACTING_IN_CAPITALS = r"И[./]? ?О"
"""The same abbreviation in capitals. Only what follows tells it from a person's initials."""
GENITIVE_TITLE_ENDINGS = "а|я|ого|его|ей"
"""A pattern for the endings that a title has after "acting": «директора», «заведующего»."""

JOB_TITLE_QUALIFIERS = (
    # General, executive, chief, "-ical" (as in technical), financial, deputy.
    r"ген|генеральн\w+|исп|исполнительн\w+|гл|главн\w+|\w+ческ(?:ий|ого)|фин|финансов\w+"
    r"|зам|заместител[ья]"
    # Commercial, technical, first, senior, leading, scientific, learned, managing, assistant, vice.
    r"|комм?|техн?|перв(?:ый|ого)|ст|старш\w+|ведущ\w+|научн\w+|уч[её]н\w+|управляющ\w+"
    r"|пом|помощника?|вице"
    r"|deputy|vice|chief|general|managing|executive|senior|assistant|associate|technical"
    r"|financial|commercial|operating|sales|marketing|project|co"
)
"""A pattern for the words that can stand before one of JOB_TITLES."""
JOB_TITLES = (
    # Director, rector and vice-rector, head, chair, president, physician, engineer.
    "(?:генди|замди|ди|про)?ректора?|дир|руководител[ья]|председател[ья]|президента?"
    "|(?:глав)?врача?|инженера?"
    # Two words for the head of a unit, manager, accountant, secretary, specialist, minister, dean.
    "|начальника?|нач|заведующ(?:ий|ая|его|ей)|зав|менеджера?|бухгалтера?|главбуха?|секретар[ья]"
    "|специалиста?|(?:зам)?министра?|декана?"
    # Adviser, lawyer, technologist, designer, employee, founder, deputy.
    "|советника?|юриста?|технолога?|конструктора?|сотрудника?|учредител[ья]|заместител[ья]"
    "|(?-i:C[EFTOIM]O|VP)|ceo|director|manager|president|officer|chair(?:man|woman)?|founder"
    "|engineer|secretary|accountant|rector|head(?= of )"
)
"""A pattern for the job titles that people write beside a name."""
ACADEMIC_TITLES = (
    # Doctor or candidate of some sciences: «д.м.н.», «к.ф.-м.н.», «канд. техн. наук».
    r"(?-i:[дкДК]\. ?(?:[а-я]{1,5}\.?[ -]{0,2}){1,2}н|[дк][мтбхэ]н)"
    r"|(?:доктор|д-р|докт|кандидат|канд)\.? (?:[а-я.-]{1,25} ){1,2}наук"
    # Professor, associate professor, academician and corresponding member, "of the Academy".
    r"|проф(?:ессор)?|доц(?:ент)?|(?:акад(?:емик)?|чл(?:ен)?\.?-корр?(?:еспондент)?)(?:\.? РАН)?"
    r"|prof(?:essor)?|(?-i:Dr)|ph\.? ?d"
)
"""A pattern for degrees and academic ranks."""
ENGLISH_TITLE_TAIL = r" (?:of|for) (?:the )?[\w&]+(?: (?:and|&) \w+)?"
"""A pattern for the end of "Head of Sales", whose capital does not start a name."""

# Contact details. These are alternatives for regular expressions, to be put into a group.

PHONE_LABEL = "телефон|тел|моб|phone|tel"
"""The word "telephone", its abbreviation, and that of "mobile"."""
EXTENSION_LABEL = "добавочный|доб|внутр|вн|extension|ext|x|#"
"""The words before an extension: "additional" and "internal", in full or abbreviated."""
SHORT_EXTENSION_LABEL = "доб"
"""The usual one of them, the counterpart of "ext"."""
EMAIL_LABEL = "mailto|e-?mail|почта"
"""The words before an email address. «Почта» is "mail"."""
PASTED_EMAIL_LABEL = r"e-?mail|эл\. ?почта|почта"
"""The words "email" and "mail"."""
NUMBER_LABEL = "инн|огрн|огрнип|inn|ogrn"
"""The words before the number of a taxpayer, or of a registration."""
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

PRONOUNS = "я|мы|он[аи]?|это|меня|[ку] на[мс]|i|we|they"
"""The words with which a remark or an introduction begins: "I", "we", "they", "this"."""

SELF_INTRODUCTION = r"(?i)^(?:я|меня зовут|i am|i['’]m|my name is) +(?:[-–—] +)?"
"""The words before the name in an answer to "What is your name?"."""

COURTESIES = (
    # "Respectfully", "with best wishes", "thanks", "hello", "good day", "dear colleagues".
    "с уважением|с наилучшими|(?:заранее )?спасибо|здравствуйте|добрый (?:день|вечер)|уважаем\\w+"
    "|(?:(?:best|kind|warm) )?regards|best wishes|(?:yours )?sincerely|thanks|thank you|sent from"
)
"""The first words of a greeting or a signature."""
WORDS_BEFORE_PERSON = "контакт|контактное лицо|представитель|contact(?: person)?(?: is)?"
"""The words "contact" and "representative", which may stand before a name without a colon."""
WORDS_AFTER_PERSON = "из|from"
"""The word between a person and their organisation."""
