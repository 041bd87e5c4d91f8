"""Serves a record's stored and generated files to whoever may read the record."""

from __future__ import annotations

import html
from collections.abc import Sequence
from dataclasses import replace

from bot.framework.callbacks import CallbackCodec
from bot.framework.messages import MessageKind
from bot.framework.records import access, callbacks
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Addressee, Record, StoredFile, Subject
from bot.framework.rendered import RenderedBlock, RenderedRow, RenderedScreen
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Attachments,
    Heading,
    Icon,
    LazyFile,
    Row,
    Screen,
    Table,
    Text,
    TextFile,
    screen,
)
from bot.lib.address import TELEGRAM
from bot.lib.refusal import Refusal, require_target

FILE = MessageKind("file")


def list_files(context: Context, record: Record) -> list[StoredFile]:
    return context.store.files.list_by_reference(type_of(context, record).files(record))


def file_table(context: Context, record: Record) -> Table[StoredFile]:
    """Return a record's files for its card: buttons in a chat, downloads on a page."""
    subject = Subject.of(record)

    def to_row(file: StoredFile) -> Row:
        download = callbacks.GetStoredFile(subject.id, file.id, subject.type)
        return Row(file.name, link=download, lead=Icon.FILE)

    return Table(list_files(context, record), to_row, caption=Text("record-files"))


def with_file_links(
    rendered: RenderedScreen, subject: Subject, files: Sequence[StoredFile], codec: CallbackCodec
) -> RenderedScreen:
    """Replace the files of a message about a record with links, which a recall can close."""
    rows = []
    for file in files:
        link = codec.encode(callbacks.GetStoredFile(subject.id, file.id, subject.type))
        rows.append(RenderedRow(cells=(html.escape(file.name),), link=link))
    links = RenderedBlock("table", rows=tuple(rows))
    return replace(rendered, document="", blocks=(*rendered.blocks, links))


def get_listed_file(request: Request, callback: callbacks.GetStoredFile) -> StoredFile:
    """Return the file; raise Refusal unless its record lists it now."""
    for file in list_files(request, access.load(request, callback.subject)):
        if file.id == callback.file_id:
            return file
    raise Refusal("record-file-is-deleted")


def send_stored_file(request: Request, callback: callbacks.GetStoredFile) -> Screen:
    """Send a file to the chat through the outbox, so that a recall finds this copy too."""
    file = get_listed_file(request, callback)
    subject = callback.subject
    key = request.app.new_ref()
    message = screen(Text.of("as-is", text=file.name), Attachments(file.reference))
    message = message.reworded_for_email(Heading(file.name), Text("email-file"))
    user = Addressee(request.actor.id, request.language)
    request.notify(user, message, kind=FILE, key=key, about=subject)
    request.store.emails.prefer_channel(user.person_id, TELEGRAM, FILE.name, f"{subject.key}:{key}")
    return screen()


def build_file(request: Request, callback: callbacks.GetGeneratedFile) -> TextFile | LazyFile:
    """Return the generated file that a button names; raise Refusal if there is no such file."""
    subject = callback.subject
    build = require_target(type_of(request, subject).downloads.get(callback.name))
    return build(request, access.load(request, subject))


def show_generated_file(request: Request, callback: callbacks.GetGeneratedFile) -> Screen:
    file = build_file(request, callback)
    return screen(Text.of("as-is", text=file.name), file)
