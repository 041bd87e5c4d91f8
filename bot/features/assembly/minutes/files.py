"""The Word files of minutes, which are built on demand from an edition's frozen content."""

from __future__ import annotations

from functools import partial

from bot.features.assembly.minutes.content import collect, list_dissents
from bot.features.assembly.minutes.document import MinutesDocument
from bot.features.assembly.minutes.models import Content, Edition
from bot.features.assembly.models import Meeting
from bot.framework.i18n import Language
from bot.framework.request import Context
from bot.framework.screen import LazyFile
from bot.lib.refusal import Refusal


def minutes_file(context: Context, edition: Edition, language: Language) -> LazyFile:
    """Return «Протокол № 3 от 2026-03-02.docx». Two bodies' minutes can have the same name."""
    content = context.store.minutes.load_content(edition)
    name = _translate_name(context, "minutes-file-name", content, edition, language)
    return LazyFile(name, _document(context, content, edition, language).render_minutes)


def draft_file(context: Context, meeting: Meeting, language: Language) -> LazyFile:
    content = collect(context, meeting)
    name = _translate_name(context, "minutes-file-draft", content, None, language)
    return LazyFile(name, _document(context, content, None, language).render_minutes)


def extract_file(context: Context, edition: Edition, item_id: int, language: Language) -> LazyFile:
    """Return the extract of one agenda item; raise Refusal if the edition does not have it."""
    content = context.store.minutes.load_content(edition)
    for section in content.sections:
        if section.item.id == item_id:
            key, number = "minutes-file-extract", section.item.number
            name = _translate_name(context, key, content, edition, language, item=number)
            document = _document(context, content, edition, language)
            return LazyFile(name, partial(document.render_extract, section))
    raise Refusal("minutes-lack-item")


class IssuedMinutes(MinutesDocument):
    edition: Edition
    """Only a draft has none."""


def list_valid_minutes(context: Context, language: Language) -> list[IssuedMinutes]:
    """Return each meeting's latest edition that awaits no signature, the earliest meeting first."""
    dissents, documents = context.store.dissents.list_all(), []
    for edition, content in context.store.minutes.list_valid():
        ballot_ids = {result.ballot.id for result in content.results}
        late = [d for d in dissents if d.ballot_id in ballot_ids and d not in content.dissents]
        documents.append(IssuedMinutes(content, edition, late, language))
    return documents


def _document(
    context: Context, content: Content, edition: Edition | None, language: Language
) -> MinutesDocument:
    dissents = list_dissents(context, edition.meeting_id, content.results) if edition else []
    late = [dissent for dissent in dissents if dissent not in content.dissents]
    return MinutesDocument(content, edition, late, language)


def _translate_name(
    context: Context,
    key: str,
    content: Content,
    edition: Edition | None,
    language: Language,
    **values: int,
) -> str:
    translate = context.app.renderer.translator.for_language(language)
    reference = {"number": str(edition.number), "edition": edition.edition} if edition else {}
    return f"{translate(key, day=content.day.isoformat(), **reference, **values)}.docx"
