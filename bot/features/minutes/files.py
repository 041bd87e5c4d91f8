"""The Word files of minutes: an edition's stored file, its signed copy, a draft and an extract.

`MinutesFileWorker` stores an edition's files a moment after the issue. Until then a download builds
the file in the same way. That gives the same bytes, because the file depends only on what the issue
froze. A signed copy is made of the stored file at each download, and is never stored.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial
from hashlib import sha256

from bot.features.minutes.document import MinutesDocument
from bot.features.minutes.models import Content, Edition
from bot.framework.i18n import Language
from bot.framework.request import Context
from bot.framework.screen import LazyFile
from bot.lib.refusal import Refusal
from bot.lib.reports.render_process import RenderError


@dataclass(frozen=True)
class IssuedMinutes:
    """An edition with its content and its Word file in one language."""

    edition: Edition
    content: Content
    language: Language
    read_stored: Callable[[], bytes | None]
    """Returns the file as issued, or None if it is lost. It blocks, and does not use the store."""

    def read_file(self) -> bytes | None:
        """Return the file that people get: as `read_stored`, but with a pressed signature."""
        stored = self.read_stored()
        if stored is None:
            return None
        return MinutesDocument(self.content, self.edition, self.language).render_copy(stored)


def minutes_file(context: Context, edition: Edition, language: Language) -> LazyFile:
    """Return an edition's Word file with any pressed signature, named by its number and date.

    Each body numbers its own minutes, so two files can have the same name.
    """
    content = context.store.minutes.load_content(edition)
    key = "minutes-file-signed" if edition.signed_by else "minutes-file-name"
    name = _translate_name(context, key, content, edition, language)
    digest = context.store.minutes.find_file_digest(edition, language.value)
    issued = _load_issued(context, edition, content, language, digest)

    def read() -> bytes:
        file = issued.read_file()
        if file is None:
            raise RenderError
        return file

    return LazyFile(name, read)


def stored_file(context: Context, edition: Edition, language: Language) -> LazyFile:
    """Return an edition's Word file as it was issued, before anybody signed it."""
    return minutes_file(context, replace(edition, signed_by=None), language)


def list_valid_minutes(context: Context, language: Language) -> list[IssuedMinutes]:
    """Return each meeting's latest edition that awaits no signature, the earliest meeting first."""
    digests = context.store.minutes.list_file_digests(language.value)
    issued = []
    for edition, content in context.store.minutes.list_valid():
        digest = digests.get((edition.meeting_id, edition.edition))
        issued.append(_load_issued(context, edition, content, language, digest))
    return issued


def _load_issued(
    context: Context, edition: Edition, content: Content, language: Language, digest: str | None
) -> IssuedMinutes:
    """Return an edition with the way to its file; `digest` is that of the stored file, if any."""
    read_content = context.app.read_file_content
    render = MinutesDocument(content, edition, language).render_minutes
    if digest:
        read = partial(_read_stored, read_content, digest, render)
        return IssuedMinutes(edition, content, language, read)
    return IssuedMinutes(edition, content, language, render)


def _read_stored(
    read_content: Callable[[str], bytes | None], digest: str, render: Callable[[], bytes]
) -> bytes | None:
    """Return a stored file. If it is lost, a new rendering serves only if it is the very same."""
    stored = read_content(digest)
    if stored is not None:
        return stored
    rendered = render()
    if sha256(rendered).hexdigest() == digest:
        return rendered
    return None


def draft_file(context: Context, content: Content, language: Language) -> LazyFile:
    name = _translate_name(context, "minutes-file-draft", content, None, language)
    return LazyFile(name, MinutesDocument(content, None, language).render_minutes)


def extract_file(context: Context, edition: Edition, item_id: int, language: Language) -> LazyFile:
    """Return the extract of one agenda item; raise Refusal if the edition does not have it.

    An edition in format 1 is returned whole: only its stored file has the words as signed.
    """
    content = context.store.minutes.load_content(edition)
    if not content.has_clauses:
        return minutes_file(context, edition, language)
    dissents = context.store.dissents.list_for_meeting(edition.meeting_id)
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
            document = MinutesDocument(content, edition, language)
            return LazyFile(name, partial(document.render_extract, section, dissents))
    raise Refusal("minutes-lack-item")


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
