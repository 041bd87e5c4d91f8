"""The Word files of minutes, which are built on demand from an edition's frozen content."""

from __future__ import annotations

from collections.abc import Iterable
from functools import partial

from bot.features.assembly.minutes.content import collect
from bot.features.assembly.minutes.document import MinutesDocument
from bot.features.assembly.minutes.models import Content, Edition
from bot.features.assembly.models import Dissent, Meeting
from bot.framework.i18n import Language
from bot.framework.request import Context
from bot.framework.screen import LazyFile
from bot.lib.refusal import Refusal


def minutes_file(context: Context, edition: Edition, language: Language) -> LazyFile:
    """Return an edition's Word file, named by its number and date.

    Each body numbers its own minutes, so two files can have the same name.
    """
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
            name = _translate_name(
                context,
                "minutes-file-extract",
                content,
                edition,
                language,
                item=section.item.number,
            )
            document = _document(context, content, edition, language)
            return LazyFile(name, partial(document.render_extract, section))
    raise Refusal("minutes-lack-item")


class IssuedMinutes(MinutesDocument):
    """Minutes that are not a draft, and so always have an edition."""

    edition: Edition


def list_valid_minutes(context: Context, language: Language) -> list[IssuedMinutes]:
    """Return each meeting's latest edition that awaits no signature, the earliest meeting first."""
    dissents = context.store.dissents.list_all()
    documents = []
    for edition, content in context.store.minutes.list_valid():
        late_dissents = _filter_late(dissents, content)
        documents.append(IssuedMinutes(content, edition, late_dissents, language))
    return documents


def _filter_late(dissents: Iterable[Dissent], content: Content) -> list[Dissent]:
    """Return the dissents to the content's results that it does not print as they now read."""
    ballot_ids = {result.ballot.id for result in content.results}
    relevant = [dissent for dissent in dissents if dissent.ballot_id in ballot_ids]
    return [dissent for dissent in relevant if dissent not in content.dissents]


def _document(
    context: Context, content: Content, edition: Edition | None, language: Language
) -> MinutesDocument:
    late_dissents = []
    if edition:
        dissents = context.store.dissents.list_for_meeting(edition.meeting_id)
        late_dissents = _filter_late(dissents, content)
    return MinutesDocument(content, edition, late_dissents, language)


def _translate_name(
    context: Context,
    key: str,
    content: Content,
    edition: Edition | None,
    language: Language,
    **values: int,
) -> str:
    translate = context.app.renderer.translator.for_language(language)
    variables: dict[str, object] = {"day": content.day.isoformat(), **values}
    if edition:
        variables["number"] = str(edition.number)
        variables["edition"] = edition.edition
    return f"{translate(key, **variables)}.docx"
