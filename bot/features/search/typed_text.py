"""Decides whether a text that was typed in the chat is a query or a message, and answers a message.

A query gets the results, and the offer to send it at their end. A message gets the offer first,
then the buttons of what the person has been asked, and last the search's best results if they match
well. So a wrong decision costs one press and loses nothing.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.search import views
from bot.features.search.models import Hit
from bot.features.search.open_questions import OpenQuestion
from bot.features.search.rules import Results
from bot.features.search.sections import Section
from bot.features.search.shapes import Reading, Shape
from bot.framework.callbacks import Callback
from bot.framework.chat_layout import MAX_ROWS
from bot.framework.request import Request
from bot.framework.screen import Block, Button, ButtonKind, Screen, Table, Text, screen
from bot.lib.parsing.matching import list_words

MAX_HITS_UNDER_MESSAGE = 2
MAX_UNASKED_ANSWERS = 6
"""The most answers that are shown under a message which may be about something else."""
_ROWS_OF_OFFER_AND_RESULTS = 2
_MIN_WORDS_WITH_ONE_MISSING = 4
"""From this many keywords on, a result matches well even if it lacks one of them."""


def opens_section(text: str, reading: Reading, section: Section) -> bool:
    """Return whether a text, whose words all belong to a section, only asks to see it.

    "When is the meeting?" does. "I will be at the meeting" is a message.
    """
    is_label = list_words(text) == list_words(section.label)
    is_question = reading.shape in {Shape.LOOKUP, Shape.QUESTION}
    return is_label or is_question or reading.is_phrase_in(section.names)


def list_good_hits(results: Results) -> list[Hit]:
    """Return the best hits if they have all the keywords, or all but one of many; otherwise []."""
    if not results.hits:
        return []
    best_count = results.hits[0].word_count
    needed_count = len(results.terms)
    if needed_count >= _MIN_WORDS_WITH_ONE_MISSING:
        needed_count -= 1
    if best_count < needed_count:
        return []
    return [hit for hit in results.hits if hit.word_count == best_count]


def is_query(
    text: str, reading: Reading, results: Results, questions: Sequence[OpenQuestion]
) -> bool:
    """Return whether a text is meant for the search, by its shape and by what has been asked."""
    if any(question.is_answered_by(text) for question in questions):
        return False
    good_hits = list_good_hits(results)
    if any(_is_looked_for(text, reading, hit) for hit in good_hits):
        return True
    if reading.shape is not Shape.PHRASE or reading.possible_verbs:
        return False
    # While an answer is due, a phrase that matches badly is likelier to be one: "Tuesday morning".
    if any(question.is_awaited and question.is_recent for question in questions):
        return bool(results.hits) and _is_cited(results.hits[0])
    return not results.hits or 2 * results.hits[0].word_count >= len(results.terms)


def _is_cited(hit: Hit) -> bool:
    """Return whether a hit was found by its kind or number and another word, as "minutes 8" is."""
    return hit.word_count > max(len(hit.words_in_text), 1)


def _is_looked_for(text: str, reading: Reading, hit: Hit) -> bool:
    """Return whether a text has a shape in which people ask for this hit."""
    if reading.shape is Shape.LOOKUP or _is_part_of_title(text, hit):
        return True
    return reading.is_phrase_in(f"{hit.entry.title}\n{hit.entry.text}")


def _is_part_of_title(text: str, hit: Hit) -> bool:
    """Return whether several words repeat a title, which may be a sentence: "How to join"."""
    words = list_words(text)
    title_words = list_words(hit.entry.title)
    is_most_of_title = len(words) > 1 and 2 * len(words) > len(title_words)
    return is_most_of_title and " ".join(words) in " ".join(title_words)


def found_part(
    reading: Reading,
    results: Results,
    sections: Sequence[Section],
    show_results: Callback,
) -> Screen:
    """Return the end of the answer to a message: its best results, with one button at most.

    A text that may have been a query after all also learns if its results are poor or missing.
    """
    good_hits = list_good_hits(results)
    if good_hits:
        rows = [views.hit_row(hit, results, sections) for hit in good_hits[:MAX_HITS_UNDER_MESSAGE]]
        caption = Text.of("search-found-too", count=len(good_hits))
        table = Table(rows, lambda row: replace(row, link=None), caption=caption)
        button = Button(Text("search-show-results"), show_results)
        if len(rows) == 1:
            button = Button(Text.of("as-is", text=rows[0].title), rows[0].link)
        return screen(table, buttons=[button.as_fallback()])
    if reading.shape in {Shape.PHRASE, Shape.LOOKUP} and results.hits:
        return screen(buttons=[Button(Text("search-these-words"), show_results).as_fallback()])
    if reading.shape is Shape.PHRASE and not reading.possible_verbs:
        return screen(Text("search-none-either"))
    return screen()


def asked_part(request: Request, text: str, questions: Sequence[OpenQuestion]) -> Screen:
    """Repeat the likeliest question with its answers, and link to others while there is room."""
    if not questions:
        return screen()
    first = questions[0]
    others = [question for question in questions[1:] if question.is_awaited or question.is_ballot]
    is_named = first.is_named_in(text)
    blocks: list[Block] = []
    if first.is_ballot and is_named:
        blocks.append(Text("search-not-a-vote"))
    blocks.append(_introduce(first))
    blocks += first.prompt.blocks
    if not is_named and first.is_ballot:
        blocks.append(Text("search-votes-take-buttons"))
    elif not is_named and any(other.is_ballot for other in others):
        blocks.append(Text("search-ballot-is-open-too"))

    buttons = []
    for button in first.prompt.buttons:
        if button.kind is not ButtonKind.FALLBACK:
            buttons.append(replace(button, hint=None))
    if not buttons or (len(buttons) > MAX_UNASKED_ANSWERS and not is_named):
        buttons = [Button(Text("record-open"), first.show)]
    free_rows = MAX_ROWS - _ROWS_OF_OFFER_AND_RESULTS - _count_rows(request, buttons)
    for question in others[: max(free_rows, 0)]:
        buttons.append(Button(question.title, question.show))
    return screen(*blocks, buttons=buttons)


def _introduce(question: OpenQuestion) -> Text:
    if question.is_awaited:
        return Text.of("search-awaited", title=question.title)
    if question.prompt.buttons:
        return Text.of("search-changeable", title=question.title)
    return Text.of("search-under-way", title=question.title)


def _count_rows(request: Request, buttons: Sequence[Button]) -> int:
    """Count the keyboard rows that these buttons take of the six. A ballot's options take none."""
    counted = [button for button in buttons if not button.is_ballot_option]
    return len(request.render(screen(buttons=counted), request.language).buttons)
