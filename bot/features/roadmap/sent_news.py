"""Keeps the words of news that is already in a chat, and adds what has changed since.

News tells what was so on its day, so it cannot be built again from the items. Only what has been
recalled is cut out of it: the line of a deleted item, erased values, a report that is gone.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import partial
from itertools import chain
from zlib import crc32

from bot.features.roadmap import callbacks, forms, notices, views
from bot.features.roadmap.models import ActionItem, ActionItemStage, State
from bot.features.roadmap.notices import Reader
from bot.features.roadmap.rules import Event
from bot.framework.i18n import Language
from bot.framework.messages import SentMessage, load_sent
from bot.framework.records.models import Subject
from bot.framework.request import Context
from bot.framework.screen import Group, Markup, Screen, Text, joined, lines, screen
from bot.lib.parsing.rich_text import fits_in_message, strip_html

MAX_FOLLOWED_ITEMS = 200
"""How many items a message's key names. PostgreSQL limits the size of an index entry."""
_BULLET = "• "
_BEFORE_ENTRY = re.compile(f"(?=\n\n)|(?<!\n)(?=\n{_BULLET})")
"""Matches before each paragraph, and before each item of a list."""


def fingerprint(items: Sequence[ActionItem]) -> str:
    """Return a checksum of what news says of these items."""
    facts = [(item.text, item.day, item.is_open, item.organisation_id) for item in items]
    return str(crc32(repr(facts).encode()))


def make_key(ref: str, items: Sequence[ActionItem]) -> str:
    """Return a message's key: "REF FINGERPRINT 7:1234 9:5678", with a short one for each item."""
    items = items[:MAX_FOLLOWED_ITEMS]
    return " ".join([ref, fingerprint(items), *map(_name_in_key, items)])


def _name_in_key(item: ActionItem) -> str:
    return f"{item.id}:{fingerprint([item])[-4:]}"


def load_items(context: Context, card: SentMessage) -> list[ActionItem]:
    """Return those items of a message that have not been deleted."""
    _ref, _fingerprint, *names = card.key.split()
    found = [context.store.action_items.find(int(name.partition(":")[0])) for name in names]
    return [item for item in found if item]


def list_changed(card: SentMessage, items: Sequence[ActionItem]) -> list[ActionItem]:
    """Return the items that have changed since a message was sent.

    A key of version 1.4 has only the common fingerprint. If that differs, all count as changed.
    """
    _ref, sent_fingerprint, *names = card.key.split()
    if fingerprint(items) == sent_fingerprint:
        return []
    return [item for item in items if _name_in_key(item) not in names]


def choose_event(context: Context, card: SentMessage, item: ActionItem) -> Event:
    """Return an event whose buttons suit the news of one item, as that item now stands."""
    if item.state is State.DONE:
        return Event.DONE
    find_callback = context.app.renderer.codec.find
    offered = [find_callback(button.data) for button in chain(*load_sent(card).buttons)]
    if item.is_open and callbacks.MarkReached(item.id) in offered:
        return Event.OVERDUE
    return Event.MOVED


def with_changes(context: Context, html: str, changed: Sequence[ActionItem]) -> Screen:
    """Return a message's words and, under them, the `changed` items as they are now."""
    words = Text.of("as-is", text=Markup(html))
    if not changed:
        return screen(words)
    now = lines(Text("card-news-changed"), *(_describe_now(context, item) for item in changed))
    if not fits_in_message(f"{html}\n\n{context.app.in_default_language(now)}"):
        now = Text("card-changed")
    return screen(words, Group(now))


def _describe_now(context: Context, item: ActionItem) -> Text:
    """Say whose an item is and by when, but not that it is late: any member may read this."""
    stage = ActionItemStage.CANCELLED if item.state is State.CANCELLED else ActionItemStage.PLANNED
    details = joined(views.assignee_on_paper(item), views.state_text(context, item, stage))
    return Text.of("news-line", text=item.text, details=details)


def keep_words_of_one(context: Context, card: SentMessage, item: ActionItem, reader: Reader) -> str:
    """Return the HTML of the news of one item.

    It loses the quotation of a report that was edited or deleted, and a prompt such as "Already
    done? Press …" once that button is gone.
    """
    sent = load_sent(card)
    translate = partial(context.app.renderer.translator.to_html, language=Language(sent.language))
    prompts = dict(notices.LATE_PROMPTS)
    if item.is_open:
        del prompts[reader]
    old_prompts = {_letters(strip_html(translate(prompt))) for prompt in prompts.values()}
    caption = _letters(translate(Text("news-fact-report")))
    report = _letters(notices.quote_report(context, item) or "")

    kept = []
    for paragraph in sent.html.split("\n\n"):
        text = strip_html(paragraph)
        first_line, _newline, rest = text.partition("\n")
        is_old_report = _letters(first_line) == caption and _letters(rest) != report
        if not is_old_report and _letters(text) not in old_prompts:
            kept.append(paragraph)
    return "\n\n".join(kept)


def keep_words_of_several(context: Context, card: SentMessage, items: Sequence[ActionItem]) -> str:
    """Return the HTML of combined news, less the lines of items that were deleted or erased."""
    titles: set[str] = set()
    for item in items:
        titles.update(map(_letters, _list_titles(context, card, item)))
    kept = []
    for entry in _BEFORE_ENTRY.split(load_sent(card).html):
        first_line = entry.lstrip("\n").partition("\n")[0]
        if not first_line.startswith(_BULLET) or _letters(strip_html(first_line)) in titles:
            kept.append(entry)
    return "".join(kept)


def _list_titles(context: Context, card: SentMessage, item: ActionItem) -> list[str]:
    """Return an item's present and earlier titles; none if what the message told was erased."""
    history = context.store.changes.list_for(Subject.of(item))
    last_told = next((change for change in history if change.at <= card.shown_at), None)
    if last_told and last_told.is_erased:
        return []
    old_titles = [change.old_value or "" for change in history if change.field == forms.TEXT]
    return [item.text, *old_titles]


def _letters(text: str) -> str:
    """Return only the letters and digits, since a chat changes capitals and spaces."""
    return re.sub(r"\W", "", text).casefold()
