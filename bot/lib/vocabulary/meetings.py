"""The words of agendas, notes, action items and the road map, as people type them.

Unless its description says otherwise, each entry is a part of a regular expression. Alternatives
are not enclosed in a group, so the pattern that uses them must do that.
"""

# Moving a meeting

SAME_TIME = r"в то же (?:самое )?время|в тот же час|(?:at )?(?:the )?same (?:time|hour)"
"""What follows a new day: "at the same time" or "at the same hour"."""

# Finding the agenda in a pasted notice

AGENDA = "повестка|agenda"
"""The noun "agenda"."""

AGENDA_TITLE = (
    r"(?:проект повестки|(?:\w+ )?повестка|(?:draft |meeting )?agenda)(?: дня)?"
    r"(?: (?:\w+го )*(?:собрания|заседания|совещания)\b.*)?"
)
"""A heading: "draft agenda" or "(any word) agenda", then optionally "of the day" and "of the
(adjectives) assembly, session or conference" with whatever follows."""

AGENDA_IN_SENTENCE = "повестк(?:а|ой)|[вна]+ повестке|agenda"
"""The noun as a sentence has it: "agenda", "with the agenda", "in (or on) the agenda"."""

NOTICE_CLOSING = r"с уважением|явка|просим|просьба|please|(?:\w+ )?regards"
"""The start of the words after the agenda: "respectfully", "attendance", "we ask", "a request"."""

# The parts of an agenda item

ITEM = "вопрос|item"
"""The word before an item's number: "question"."""

PLAIN_LETTERS = "a-zа-я"
"""For a character class: the small letters of both alphabets without ё, which marks no item."""

LINKING_WORDS = "для|the|and|for"
"""The words of three letters after which a line must go on; the Russian one is "for"."""

UP_TO = "до"
"""The preposition in "up to 10 minutes"."""

MINUTES = "мин(?:ут[аы]?)?|min(?:ute)?s?"
"""The unit of time: "min", "minute", "minutes"."""

MINUTES_STEM = "мин|min"
"""The letters with which all forms of that unit begin."""

SPEAKER = "(?:со)?докладчики?|докладывает|выступает|speakers?|presenter|presented by"
"""The words before a speaker's name: "(co-)speaker(s)", "reports", "speaks"."""

SPEAKER_LABELS = r"докл\.:?|ответственный:"
"""The labels that count only with their punctuation: "speaker" abbreviated, "responsible:"."""

NO_SPEAKER = "без докладчика|no speaker"
"""The phrase "without a speaker"."""

SURNAME_ENDINGS = "[оеё]ва?|ина?|ский|ская|ко|ич|вна"
"""The endings of surnames and patronymics: -ov(a), -in(a), -sky, -skaya, -ko, -ich, -vna."""

POSITIONS = (
    "директор|председатель|секретарь|руководитель|министр|бухгалтер|зам(?:еститель)?"
    "|director|chair|secretary|treasurer"
)
"""The positions of speakers: director, chair, secretary, head, minister, accountant, deputy."""

TWO_LETTER_ABBREVIATIONS = "гг|др|пр|кв|ул|co"
"""Abbreviations that keep their full stop: years, others, the like, quarter, street, company."""

THREE_LETTER_ABBREVIATIONS = "руб|тыс|млн|стр|коп|etc|inc|ltd"
"""More of them: roubles, thousand, million, page, kopecks. A look-behind needs a fixed length."""

# Correcting an agenda: "remove items 2 and 3"

REMOVE = "убрать|удалить|remove|delete"
"""The verbs "remove" and "delete"."""

ITEMS = r"пункты?|п\.|вопросы?|items?"
"""The nouns "point(s)", its abbreviation, and "question(s)"."""

AND_BETWEEN_SPACES = " и | and "
"""The conjunction "and", with a space on each side."""

# The headings in a secretary's notes

HEARD = "слушали|report|heard"
"""The heading of the report: "heard"."""

SPOKE = "выступили|discussion|spoke"
"""The heading of the discussion: "spoke"."""

DECIDED = "решили|постановили|решено|принято решение|приняли решение|decided|resolved"
"""The heading of the outcome: "decided", "resolved", "a decision was taken"."""

DECISION = "решение|решения|decisions?|resolutions?"
"""A noun that is the same heading, but only before a colon: "decision"."""

DECIDED_FILLER = "единогласно|следующее|unanimously|the following"
"""What may stand between that heading and its colon: "unanimously", "the following"."""

VOTE_LABEL = (
    r"(?:решение )?принято|(?:про)?голосовали|голосование|carried|adopted|passed|voted|votes?"
)
"""What may introduce a remark on the vote: "(the decision is) adopted", "voted", "voting"."""

UNANIMOUSLY = "единогласно|unanimous(?:ly)?"
"""The adverb "unanimously"."""

VOTE_MANNER = (
    rf"{UNANIMOUSLY}|все «?за»?|большинством(?: голосов)?"
    r"|all in favou?r|by (?:a )?majority(?: vote)?"
)
"""How a vote went, without numbers: "unanimously", "all for", "by a majority (of votes)"."""

RESOLUTION_OPENING = r".*\b[а-яё]+(?:ть|ти|чь)(?:ся|сь)?\b|(?:not )?to\s"
"""How a resolution goes on if "decided" has no colon: with an infinitive, anywhere in Russian."""

HEARD_OPENING = "слушали|заслушали"
"""The first word of a sentence about the report, which needs no colon: "we heard"."""

RESOLUTION_DETAIL = (
    r"(?:ответственн\w+|отв\.|исполнител\w+|сроки?|контроль)(?: (?:за )?(?:ис|вы)полнени\w+)?"
    r"|голосовали|responsible|owner|deadline|due|voted|votes"
)
"""The label of a line that only adds to a resolution: "responsible", "deadline", "voted"."""

# Action items

ALL_PARTICIPANTS = frozenset(
    {
        "все",  # all
        "все участники",  # all participants
        "участники",  # participants
        "всем",  # to all
        "всем участникам",  # to all participants
        "участникам",  # to the participants
        "all",
        "everybody",
        "all participants",
    }
)
"""The assignees that mean every organisation. These are whole phrases, not patterns."""

WITHIN_THE_TERM = "в срок"
"""The formal phrase "within the term", which may stand before "by"."""

BY_DATE = "до|к|не позднее|срок|by|until"
"""The words before a due date: "until", "by", "not later than", "deadline"."""

YEAR = r"г(?:ода|\.)?"
"""The word "year" or its abbreviation, which ends a full Russian date."""

INFINITIVE_ENDING = "(?:ть|ти|чь)(?:ся|сь)?"
"""The endings of a Russian infinitive, with the optional reflexive suffix."""

# Joining a video call

PASSCODE = "код|пароль|пин|passcode|password|code|pin"
"""The words before a secret: "code", "password", "PIN"."""

OF_ACCESS = "доступа"
"""The second word of "access code", which Russian puts after the noun."""
