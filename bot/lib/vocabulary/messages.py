"""The courtesies and remarks with which a message begins and ends, in lower case."""

SALUTATION_PATTERN = (
    # "Dear" and whoever is addressed.
    r"(?:уважаем(?:ые|ый|ая)|дорог(?:ие|ой|ая)|dear) [^,.!:<\n]{1,40}"
    # "Good afternoon", "hello", "colleagues", "friends".
    r"|добрый (?:день|вечер)|доброе утро|здравствуйте|(?:всем )?привет|коллеги|друзья"
    r"|good (?:morning|afternoon|evening)|(?:hello|hi)(?: all| everybody| everyone)?|colleagues"
)
"""How a text addresses its readers before it says what it is about, without the punctuation."""

CLOSING_PATTERN = (
    # "Respectfully", "with best wishes", "yours sincerely".
    r"с (?:глубоким )?уважением|с наилучшими пожеланиями|искренне ваш[аи]?"
    r"|(?:with )?(?:kind |best |warm )?regards|best wishes|yours (?:sincerely|faithfully)|sincerely"
)
"""The words that begin a signature, without the punctuation."""

AGREEMENT_PATTERN = (
    # "Yes", "all correct", "send it", "thanks".
    r"да|ок|ага|хорошо|вс[её] (?:верно|так|правильно)|верно|отправ(?:ь|ляй)(?:те)?|отправить"
    r"|спасибо|yes|ok(?:ay)?|(?:all )?correct|looks good|send(?: it)?|go ahead|thanks|please"
)
"""What people type to a review in place of pressing its button, without the punctuation."""

OBJECTION_PATTERN = "нет|ой|стоп|извини(?:те)?|точнее|no|oh|oops|wait|sorry|actually"
"""The word before the comma in a correction such as "no, at 4 pm"."""

CONTRAST_PATTERN = r"\b(?:а|but)\b|, (?:не|not)\b"
"""What joins the two halves of "not room 2 but room 5" and "room 5, not room 2"."""

PREFERENCE_PATTERN = "лучше|давай(?:те)?|make (?:it|that)"
"""The words before the new value in a correction such as "make it 4 pm"."""
