"""The words by which the search and the inbox tell what a typed message is meant to do.

All are in lower case and split at apostrophes, as `fold_words` returns them: "don't" is the two
words "don" and "t".
"""

STATEMENT_WORDS = frozenset({"не", "нет", "я", "меня", "мы", "нас", "not", "no", "t", "i", "we"})
"""Negations and the first person, which suggest a message rather than a search.

The Russian ones mean not, no, I, me, we and us.
"""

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
