"""The words by which the search and the inbox tell what a typed message is meant to do.

All are in lower case and split at apostrophes, as `fold_words` returns them: "don't" is the two
words "don" and "t".
"""

# The closed classes of words, which make a sentence. A name or a topic has none of them.


def _words(*groups: str) -> frozenset[str]:
    return frozenset(" ".join(groups).split())


GREETINGS = _words(
    "привет здравствуйте здравствуй здрасте здрасьте приветствую добрый доброе доброго",
    "день дня утро утра вечер вечера",
    "hi hiya hello hey greetings good morning afternoon evening",
)
"""The words of "hello" and "good morning", which may stand before anything."""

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

OPENING_PARTICLES = _words("а и ну так вот пожалуйста плз плиз and so well please pls plz")
"""Words that may stand before a question without changing it: "and", "well", "so", "please"."""

LOOKUP_OPENINGS = _words(
    # who, whom, what, where, which
    "кто кого что где какой какая какое какие какого какому каком какую",
    # find, show, open, looking for, search
    "найди найдите найти покажи покажите показать открой откройте ищу ищем поиск",
    "who what where which find show open search looking",
)
"""The first words of a question or a request that a search may answer."""

QUESTION_OPENINGS = LOOKUP_OPENINGS | _words(
    # when, where to, how, how many, why, what for, help, tell
    "когда куда как сколько почему зачем помоги помогите подскажи подскажите скажи скажите",
    "when how why help tell",
)
"""The first words of any question or request for help."""

PERSONAL_WORDS = _words(
    # I, we, you and my, our, your in all cases
    "я меня мне мной мы нас нам нами ты тебя тебе вы вас вам вами",
    "мой моя мое мои моего моей моему моем мою моих наш наша наше наши нашего нашей нашему нашем",
    "нашу наших нашим ваш ваша ваше ваши вашего вашей вашу ваших",
    "i im ive me my mine we us our ours you your yours u",
)
"""The first and the second person."""

NEGATIONS = _words(
    # not, no, neither, in no way, never, nothing, nobody, must not
    "не нет неа ни никак никогда ничего никто никого нельзя",
    "not no nope nah never none nothing nobody neither cannot cant dont wont didnt doesnt isnt t",
)

SENTENCE_WORDS = (QUESTION_OPENINGS - {"поиск", "open", "search", "help"}) | _words(
    # he, she, they, this, that, all, both, any, each
    "он она они его ее их ему ей им это этот эта эти то тот все всем оба обе",
    "любой любая любое любые",
    "he she they him her them it its this that these those there either both any anything all",
    # The forms of "be", "can", "want", "must" and "need"
    "есть был была было были буду будем будет будут будете могу можем может могут можете смогу",
    "сможем сможет хочу хотим хотел хотели можно надо нужно нужен нужна нужны должен должны",
    "am is are was were be been will would can could should shall must do does did have has had",
    "need needs want wants got ll ve re",
    # if, because, but, or else, whether, particles, only, also, already, still, again, very
    "если чтобы потому но ли же бы только тоже также уже еще опять снова очень слишком почти",
    "if because but only just also too already still yet again very instead",
    # today, tomorrow, yesterday, now, later, soon, for now
    "сегодня завтра послезавтра вчера сейчас потом позже скоро пока",
    "today tomorrow tonight yesterday now later soon asap",
    # yes, all right, of course, perhaps, thanks, please, sorry, unfortunately, dear
    "да ага угу ок окей ладно хорошо отлично норм конечно наверное возможно спасибо спс благодарю",
    "пожалуйста плз просьба извините простите сожалению увы уважаемый уважаемая уважаемые",
    "yes yeah yep yup ok okay fine great sure maybe perhaps probably thanks thank thx cheers",
    "please pls plz sorry apologies unfortunately dear regards done",
)
"""Other pronouns, auxiliary verbs, conjunctions, words that point to a time, and interjections."""

PREPOSITIONS = _words(
    "в во на за против до после к с со у без из от кроме вместо через",
    "in on at for against till until after before with without from by",
)
"""Words with which a fragment of speech starts, but not a topic: «на больничном» (on sick leave).

The Russian prepositions for "about" are missing on purpose.
"""

VERB_PATTERN = (
    # Present and future: «участвуем», «подтверждаю», «прошу», «приду», «придем», «выходим»
    r"\w{2,}(?:[аяеу](?:ю|ем|ет|ют)|[шжчщ]у|лю|[ией]д(?:у|ем|ет|ут)|[^кгхжшчщ]им|ят|ешь|ишь)"
    # The imperative: «исправьте», «давайте», «пришлите»
    r"|\w{2,}(?:йте|ьте|ите)"
    # The past: «получил», «оплатили», but not nouns such as «материал» or «производители»
    r"|\w{3,}(?:[^и]а|[яиы])л[аио]?"
    # Reflexive forms: «ознакомился», «остаемся», but not «подпись»
    r"|\w{3,}(?:ся|[аеюу]сь|л[ио]сь)"
    # Short participles and adjectives: «принято», «ознакомлен», «согласны», «готов»
    r"|\w{3,}(?:ено|ано|ято|лен[аы]?|сен|сн[аы])|готов[аоы]?"
    # The infinitive: «исключить», «выйти»
    r"|\w{3,}[аяи]ть|\w+йти"
)
"""A Russian word that ends as verbs do. A few nouns, such as «канал» (channel), do too."""

OPENING_VERB_PATTERN = r"[a-z]{3,}(?:ed|ing)"
"""An English participle. As the first word it often stands for a sentence: "Received", "Coming"."""

# Answers to the question "Send this to the organisers?"

SEND_WORDS = frozenset({"отправить", "отправь", "отправьте", "send"})
"""The verb "send": the Russian infinitive, and the familiar and the polite imperative."""

YES_WORDS = SEND_WORDS | {"да", "yes"}
"""The words of which a plain "yes" or "yes, send" consists."""

NO_WORDS = frozenset({"нет", "не", "no", "not", "don", "dont"})
"""The negations "no" and "not", one of which a refusal must have."""

WORDS_BESIDE_NO = SEND_WORDS | {
    "надо",
    "нужно",
    "отправляй",
    "отправляйте",
    "отправлять",
    "do",
    "t",
}
"""The other words of a refusal such as «не надо отправлять» ("no need to send").

The Russian ones are two words for "need", and the forms of "send" that follow a negation.
"""

FILLER_WORDS = frozenset({"пожалуйста", "спасибо", "организаторам", "please", "thanks", "it"})
"""Words that do not change an answer. The Russian ones mean please, thanks, to the organisers."""
