"""The patterns by which version 1.0.0 worded resolutions. Never change them.

They serve only `bot.features.assembly.minutes.release_1_0`. The present ones are in `ballots`.
"""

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
