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

REMARK_PATTERN = (
    # "Yes", "all correct", "send it", "thanks".
    r"да|ок|ага|хорошо|вс[её] (?:верно|так|правильно)|верно|отправ(?:ь|ляй)(?:те)?|отправить"
    r"|спасибо|yes|ok(?:ay)?|(?:all )?correct|looks good|send(?: it)?|go ahead|thanks|please"
    # "No", "oh", "sorry", "better".
    r"|нет|ой|стоп|извини(?:те)?|лучше|точнее|no|oh|oops|wait|sorry|actually|make (?:it|that)"
)
"""What people say to a review, alone or before a correction, without the punctuation."""
