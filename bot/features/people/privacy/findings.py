"""The task that leads staff to the texts which an erasure has left for them to judge.

It stores no name and no words. Its page quotes the records as they are now, so a text leaves the
page as soon as somebody has mended it.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from bot.features.home.callbacks import ShowClusterSettings, ShowTasks
from bot.features.home.handlers import show_tasks
from bot.features.people import callbacks
from bot.features.people.privacy.models import Finding, StoredText
from bot.framework.callbacks import Callback
from bot.framework.confirmation import Confirmation
from bot.framework.feature import Feature, Task
from bot.framework.permissions import Permission
from bot.framework.records import access
from bot.framework.records.callbacks import ShowHistory
from bot.framework.records.models import Subject
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Heading,
    Icon,
    ReplyKind,
    Row,
    Screen,
    Table,
    Text,
    Value,
    screen,
)
from bot.lib.parsing.contact_search import list_fragments
from bot.lib.parsing.rich_text import strip_html
from bot.lib.parsing.text import normalise_text, shorten
from bot.lib.refusal import Refusal

routes = Routes(Permission.MANAGE, section=callbacks.ShowEverybody)

_CONTEXT_CHARS = 40
"""How much of a text is quoted before the words that were found."""
_MAX_QUOTE_CHARS = 140
_MAX_QUOTES = 10
"""For one record. The next ones appear once these are mended."""


class _Place(NamedTuple):
    """A record's card, or its history."""

    subject: Subject
    is_history: bool


def check_button(context: Context) -> Button | None:
    """Return the way to the texts, if there are any to judge."""
    if context.store.texts.find_last_finding_id() is None:
        return None
    return Button(Text("erase-check-open"), callbacks.ShowErasureFindings())


def list_tasks(request: Request) -> list[Task]:
    if request.actor.is_organiser and (button := check_button(request)):
        return [Task(None, Text("erase-check-task"), button, icon=Icon.PERSON)]
    return []


@routes.page(callbacks.ShowErasureFindings, path="/personal-data/texts")
def show_findings(request: Request) -> Screen:
    quotes = _collect_quotes(request)
    summary = Text("erase-check-none")
    if quotes:
        summary = Text("erase-check-note")
    buttons = []
    if last_id := request.store.texts.find_last_finding_id():
        done = Button(Text("erase-check-done"), callbacks.CloseErasureFindings(last_id))
        buttons.append(done.as_primary())
    buttons.append(Button(Text("menu-tasks"), ShowTasks()).as_back())
    return screen(
        Heading(Text("erase-check"), summary=summary),
        Table(list(quotes), lambda place: _to_row(request, place, quotes[place])),
        buttons=buttons,
        source=callbacks.ShowErasureFindings(),
    )


def _collect_quotes(request: Request) -> dict[_Place, list[str]]:
    """Return the words that were found and are still there, each with its surroundings."""
    findings = request.store.texts.list_findings()
    subjects = {finding.subject for finding in findings}
    fingerprint = request.store.fingerprints.load_hasher()
    quotes: dict[_Place, list[str]] = {}
    for stored in request.store.texts.list_all():
        if stored.subject not in subjects:
            continue
        place = _Place(stored.history_of or stored.subject, stored.history_of is not None)
        excerpts: list[str] = []
        for words in dict.fromkeys([stored.text, *list_fragments(stored.text)]):
            is_found = Finding(stored.subject, fingerprint(words)) in findings
            if is_found and words not in " ".join(excerpts):
                excerpts.append(_quote(stored, words))
        if excerpts:
            quotes.setdefault(place, []).extend(excerpts)
    return quotes


def _quote(stored: StoredText, words: str) -> str:
    text = stored.text
    if stored.place.column == "html" and words in strip_html(text):  # else it is a link's address
        text = strip_html(text)
    start = text.rfind(" ", 0, max(text.find(words) - _CONTEXT_CHARS, 0)) + 1
    quote = shorten(normalise_text(text[start : start + 2 * _MAX_QUOTE_CHARS]), _MAX_QUOTE_CHARS)
    if start:
        quote = f"…{quote}"
    if stored.label:
        return f"{stored.label}: {quote}"
    return quote


def _to_row(request: Request, place: _Place, quotes: Sequence[str]) -> Row:
    title, link = _describe(request, place.subject)
    if place.is_history:
        title = Text.of("erase-check-history", record=title)
        if access.may_see_history(request, place.subject):
            link = ShowHistory.of(place.subject)
    return Row(title, [*dict.fromkeys(quotes)][:_MAX_QUOTES], link=link)


def _describe(request: Request, subject: Subject) -> tuple[Value, Callback | None]:
    """Return what a record is called, and the way to it."""
    if subject.type == "person":
        return Text("erase-check-person"), callbacks.ShowEverybody()
    features = request.app.features
    if cite := features.citations.get(subject.type):
        citation = cite(request, subject.id)
        return citation.title, citation.link
    record_type = features.record_types.get(subject.type)
    if record_type is None:
        return Text("erase-check-settings"), ShowClusterSettings()
    try:
        record = record_type.get(request, subject.id)
    except Refusal:  # it has been deleted or merged
        return record_type.label, None
    title = Text.of("data-line", label=record_type.label, value=record_type.title(record))
    return title, record_type.show(subject.id)


def warn_of_closing(request: Request) -> Confirmation | None:
    """Ask first while texts are listed, since nothing can find them again."""
    if not _collect_quotes(request):
        return None
    question = Heading(Text("erase-check-sure"), summary=Text("erase-check-sure-note"))
    return Confirmation([question], Text("erase-check-yes"))


@routes.button(callbacks.CloseErasureFindings, refresh=show_findings, confirm=warn_of_closing)
def close_findings(request: Request, number: int) -> Screen:
    if request.store.texts.delete_findings(number):
        request.audit("erasure checked")
    return show_tasks(request).prepend(Text("erase-check-closed")).shown_as(ReplyKind.CARD)


FEATURE = routes.feature(hooks=Feature(tasks=(list_tasks,)))
