"""Keeps the words of news that is already in a chat, and adds what has changed since.

News tells what was so on its day, so it cannot be built again from the items. Only what has been
recalled is cut out of it: the line of a deleted item, erased values, a report that is gone.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from datetime import datetime
from functools import partial
from itertools import chain
from zlib import crc32

from bot.features.roadmap import callbacks, forms, notices, views
from bot.features.roadmap.models import ActionItem, ActionItemStage, State
from bot.features.roadmap.notices import News, Reader
from bot.features.roadmap.rules import Event
from bot.framework.i18n import Language
from bot.framework.messages import SentMessage, load_sent
from bot.framework.records.history import is_erased_since
from bot.framework.records.models import Copy, Subject
from bot.framework.rendered import RenderedScreen
from bot.framework.request import Context
from bot.framework.screen import Group, Markup, Screen, Text, Value, joined, lines, screen
from bot.lib.parsing.rich_text import fits_in_message, strip_html

MAX_FOLLOWED_ITEMS = 200
"""How many items a message's key names. PostgreSQL limits the size of an index entry."""
_REPORT_CAPTIONS = (Text("news-fact-report"), Text("news-fact-entered-report"))
_BULLET = "• "
_BEFORE_ENTRY = re.compile(f"(?=\n\n)|(?<!\n)(?=\n{_BULLET})")
"""Matches before each paragraph, and before each item of a list."""


def fingerprint(items: Sequence[ActionItem]) -> str:
    """Return a checksum of what news says of these items."""
    facts = [(item.text, item.day, item.is_open, item.organisation_id) for item in items]
    return str(crc32(repr(facts).encode()))


def make_key(ref: str, news: News) -> str:
    """Return a message's key: "REF 7:1234 9:5678", with a checksum of what it says of each item.

    The items are in the order of the message's lines, which is how a line is found again.
    """
    items = list(chain(*notices.group_by_event(news).values()))[:MAX_FOLLOWED_ITEMS]
    return " ".join([ref, *map(_name_in_key, items)])


def _name_in_key(item: ActionItem) -> str:
    return f"{item.id}:{fingerprint([item])[-4:]}"


def _list_ids(card: SentMessage) -> list[int]:
    _ref, *names = card.key.split()
    return [int(name.partition(":")[0]) for name in names]


def load_items(context: Context, card: SentMessage) -> list[ActionItem]:
    """Return those items of a message that have not been deleted."""
    found = map(context.store.action_items.find, _list_ids(card))
    return [item for item in found if item]


def list_changed(
    context: Context, card: SentMessage, items: Sequence[ActionItem]
) -> list[ActionItem]:
    """Return the items that have changed since a message was sent."""
    _ref, *names = card.key.split()
    return [
        item
        for item in items
        if _name_in_key(item) not in names or _list_corrections(context, card, item)
    ]


def _list_corrections(context: Context, card: SentMessage, item: ActionItem) -> list[Text]:
    """Return the present expected and achieved result, if the message quotes an earlier one."""
    results = [
        (forms.RESULT, Text("action-expected"), item.result),
        (forms.ACHIEVED_RESULT, Text("news-fact-result"), item.achieved_result),
    ]
    words = _letters(strip_html(load_sent(card).html))
    corrections = []
    for field, label, present in results:
        earlier = _list_old_values(context, card.queued_at, item, field)
        if any(old != present and _letters(old) in words for old in earlier):
            value = present or Text("history-empty")
            corrections.append(Text.of("form-line", label=label, value=value))
    return corrections


def _list_old_values(context: Context, since: datetime, item: ActionItem, field: str) -> list[str]:
    """Return the values of a field that edits have replaced since a message was written."""
    return [
        change.old_value
        for change in context.store.changes.list_for(Subject.of(item))
        if change.field == field and change.old_value and change.at >= since
    ]


def choose_event(context: Context, card: SentMessage, item: ActionItem) -> Event:
    """Return an event whose buttons suit the news of one item, as that item now stands."""
    if item.state is State.DONE:
        return Event.DONE
    find_callback = context.app.renderer.codec.find
    offered = [find_callback(button.data) for button in chain(*load_sent(card).buttons)]
    if item.is_open and callbacks.MarkReached(item.id) in offered:
        return Event.OVERDUE
    return Event.MOVED


def with_changes(
    context: Context, card: SentMessage, html: str, changed: Sequence[ActionItem]
) -> Screen:
    """Return a message's words and, under them, the `changed` items as they are now."""
    words = Text.of("as-is", text=Markup(html))
    if not changed:
        return screen(words)
    now = lines(
        Text("card-news-changed"), *(_describe_now(context, card, item) for item in changed)
    )
    if not fits_in_message(f"{html}\n\n{context.app.in_default_language(now)}"):
        now = Text("card-changed")
    return screen(words, Group(now))


def _describe_now(context: Context, card: SentMessage, item: ActionItem) -> Text | None:
    """Say whose an item is and by when, but not that it is late: any member may read this."""
    stage = ActionItemStage.CANCELLED if item.state is State.CANCELLED else ActionItemStage.PLANNED
    details = joined(views.assignee_on_paper(item), views.state_text(context, item, stage))
    line = Text.of("news-line", text=item.text, details=details)
    return lines(line, *_list_corrections(context, card, item))


def keep_words_of_one(context: Context, card: SentMessage, item: ActionItem, reader: Reader) -> str:
    """Return the HTML of the news of one item.

    It loses the quotation of a report that was edited or deleted, and a prompt such as "Already
    done? Press …" once that button is gone.
    """
    translate = _make_translator(context, card)
    prompts = dict(notices.LATE_PROMPTS)
    if item.is_open:
        del prompts[reader]
    old_prompts = {_letters(strip_html(translate(prompt))) for prompt in prompts.values()}
    captions = {_letters(translate(caption)) for caption in _REPORT_CAPTIONS}
    reports = context.store.action_items.list_reports(item.id)
    excerpts = {_letters(views.report_excerpt(report)) for report in reports}

    kept = []
    for paragraph in load_sent(card).html.split("\n\n"):
        text = strip_html(paragraph)
        first_line, _newline, rest = text.partition("\n")
        is_old_report = _letters(first_line) in captions and _letters(rest) not in excerpts
        if not is_old_report and _letters(text) not in old_prompts:
            kept.append(paragraph)
    return "\n\n".join(kept)


def keep_words_of_several(context: Context, card: SentMessage, items: Sequence[ActionItem]) -> str:
    """Return the HTML of combined news, less the lines of items that were deleted or erased."""
    since = card.queued_at
    kept_ids = {item.id for item in items if not is_erased_since(context, Subject.of(item), since)}
    ids = iter(_list_ids(card))
    kept = []
    for entry in _BEFORE_ENTRY.split(load_sent(card).html):
        if not entry.lstrip("\n").startswith(_BULLET) or next(ids, None) in kept_ids:
            kept.append(entry)
    return _cut_recalled_results(context, card, items, "".join(kept))


def _cut_recalled_results(
    context: Context, card: SentMessage, items: Sequence[ActionItem], html: str
) -> str:
    """Cut "Result: …" off a line if no item has these words now, as with a deleted report."""
    translate = _make_translator(context, card)
    results: list[Value] = []
    for item in items:
        results.append(notices.describe_result(context, item))
        results += map(views.report_excerpt, context.store.action_items.list_reports(item.id))
        results += _list_old_values(context, card.queued_at, item, forms.ACHIEVED_RESULT)
    known = {_letters(strip_html(translate(result))) for result in filter(None, results)}
    caption = translate(Text.of("news-result", result="")).strip()
    return re.sub(
        rf"\s· {re.escape(caption)}(.*)(?=</i>)",
        lambda quoted: quoted[0] if _letters(strip_html(quoted[1])) in known else "",
        html,
    )


def cut_deleted_next(context: Context, card: SentMessage, html: str) -> str:
    """Cut out the paragraph "Next, by …" if the milestone that it names is gone."""
    named = _search_next(context, html, load_sent(card).language)
    if named is None or _is_milestones_title(context, named[1], card.queued_at):
        return html
    return html.replace(named[0], "")


def repeat_next(context: Context, post: Copy, clean: Callable[[str], str]) -> Text | None:
    """Return a post's paragraph "Next, by …" as it stands, unless that milestone is gone.

    Args:
        clean: What took the private parts out of the milestone's title when it was posted.
    """
    if not post.body:
        return None
    sent = RenderedScreen.from_json(post.body)
    named = _search_next(context, sent.html, sent.language)
    if named is None or not _is_milestones_title(context, named[1], post.due_at, clean):
        return None
    return Text.of("as-is", text=Markup(named[0].strip()))


def _search_next(context: Context, html: str, language: str) -> re.Match[str] | None:
    """Find the paragraph "Next, by …". The match's only group is the milestone's title."""
    translator = context.app.renderer.translator
    empty = translator.to_html(Text.of("news-next-undated", text=""), language=Language(language))
    caption = strip_html(empty).strip()
    return re.search(rf"(?s)\n\n<b>{re.escape(caption)}(?:,[^<]*)?</b>\n(.*?)(?=\n\n|$)", html)


def _is_milestones_title(
    context: Context, html: str, since: datetime, clean: Callable[[str], str] = str
) -> bool:
    """Return whether a milestone has this title, or has had it since that time."""
    letters = _letters(strip_html(html))
    for item in context.store.action_items.list_milestones():
        titles = [item.text, *_list_old_values(context, since, item, forms.TEXT)]
        if any(_letters(clean(title)) == letters for title in titles):
            return True
    return False


def _make_translator(context: Context, card: SentMessage) -> Callable[[Value], str]:
    """Return a function that gives HTML in the language in which a message was sent."""
    language = Language(load_sent(card).language)
    return partial(context.app.renderer.translator.to_html, language=language)


def _letters(text: str) -> str:
    """Return only the letters and digits, since a chat changes capitals and spaces."""
    return re.sub(r"\W", "", text).casefold()
