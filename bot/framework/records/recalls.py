"""Words the messages that recall a notice or one of its files.

A recall names the notice by the title that its reader was sent, and by its time. It never quotes
the text, or a title that an edit gave it later and the reader may not know: either may be the very
thing that is recalled.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cache

from bot.framework.records.declaration import marker_of, type_of
from bot.framework.records.models import Action, Copy, Record, Subject
from bot.framework.rendered import RenderedScreen
from bot.framework.request import Context
from bot.framework.screen import Heading, Markup, Screen, Text, screen
from bot.lib.parsing.rich_text import strip_html


@dataclass(frozen=True)
class SentNotice:
    """What a reader knows a notice by."""

    title: str
    """As HTML; "" if it is no longer known."""
    at: datetime


def describe_copies(copies: Sequence[Copy]) -> dict[int, SentNotice]:
    """Return what the holder of each of these copies knows it by, by the copy's id."""
    read_title = cache(_read_title)
    notices = {}
    for copy in copies:
        if copy.is_retitled:
            title = copy.emailed_title or ""
        else:
            title = read_title(copy.body, is_email=copy.is_sent_email)
        notices[copy.id] = SentNotice(title, copy.due_at)
    return notices


def _read_title(body: str, *, is_email: bool) -> str:
    """Return the title of a stored notice.

    A title that is the whole text would bring back into a chat all that the recall has just
    deleted, so the eyebrow stands in for it. An email's subject stays in the mailbox anyway.
    """
    if not body:  # it is past its retention period
        return ""
    notice = RenderedScreen.from_json(body)
    if notice.heading and notice.heading.is_excerpt and not is_email:
        text = strip_html(notice.body[0].html).removesuffix(".")
        if len(text) <= len(strip_html(notice.title)):
            return notice.heading.eyebrow
    return notice.email_subject or notice.title


def keep_emailed_titles(context: Context, old: Sequence[Copy], edited: Sequence[Copy]) -> None:
    """Note the titles of sent emails whose stored bodies get another title from an edit."""
    read_title = cache(_read_title)
    old_bodies = {copy.id: copy.body for copy in old}
    ids_by_title = defaultdict(list)
    for copy in edited:
        if not copy.is_sent_email or copy.is_retitled:
            continue
        old_title = read_title(old_bodies[copy.id], is_email=True)
        if old_title != read_title(copy.body, is_email=True):
            ids_by_title[old_title].append(copy.id)
    for title, ids in ids_by_title.items():
        context.store.copies.save_emailed_title(ids, title)


def _titled(heading: Heading, text: Text, *, news: Text, sent: SentNotice) -> Screen:
    """Return a message whose subject is its title alone, which repeats the recalled subject.

    A chat has the `news` on one line, and the recalled title on the next.
    """
    message = screen(heading, text)
    if sent.title:
        message = screen(news, Heading(Markup(sent.title)), text)
    return message.reworded_for_email(heading, text, subject=heading.text)


def build_recalls(context: Context, record: Record, copies: Sequence[Copy]) -> dict[int, Screen]:
    """Return the message for the holder of each of these notices, by the copy's id.

    `record` is only a `Subject` if it was deleted in an earlier transaction.
    """
    if not copies:
        return {}
    subject = Subject.of(record)
    record_type = type_of(context, record)
    messages = record_type.messages
    marker = marker_of(context, record_type)
    is_loaded = not isinstance(record, Subject)
    cancellation = context.store.changes.find(subject, Action.CANCELLED)
    if is_loaded and cancellation and messages.cancellation_notice:
        cancellation_notice = messages.cancellation_notice(context, record).marked(marker)
        return {copy.id: cancellation_notice for copy in copies}

    explanation = Text("record-no-longer-yours")
    if cancellation or record_type.load(context, subject.id) is None:
        explanation = Text("record-recalled")

    @cache
    def build(sent: SentNotice) -> Screen:
        heading = Heading(Text.of("record-recalled-untitled", kind=record_type.label))
        if sent.title:
            title = Text.of("record-recalled-title", title=Markup(sent.title))
            heading = Heading(title, eyebrow=record_type.label)
        text = Text.of("record-was-sent", at=sent.at, explanation=explanation)
        message = _titled(heading, text, news=Text("record-recalled-news"), sent=sent).marked(
            marker
        )
        if cancellation:
            message = message.append(Text.of("record-reason", reason=cancellation.new_value))
        if is_loaded:
            return messages.amend_recall(context, record, message)
        return message

    return {copy_id: build(sent) for copy_id, sent in describe_copies(copies).items()}


def build_file_recalls(
    context: Context,
    subject: Subject,
    copies: Sequence[Copy],
    removed_files: Mapping[int, Collection[str]],
) -> dict[int, Screen]:
    """Return the warning for the holder of each of these notices, by the copy's id.

    Only the holder of an email, who may have saved a file, is told its name.

    Args:
        removed_files: The references of the files that each copy has lost, by its id.
    """

    @cache
    def build(sent: SentNotice, named_files: tuple[str, ...]) -> Screen:
        kind = type_of(context, subject).label
        heading = Heading(Text.of("record-file-recalled-title", title=kind))
        if sent.title:
            title = Text.of("record-file-recalled-title", title=Markup(sent.title))
            heading = Heading(title, eyebrow=kind)
        text = Text.of("record-file-recalled", at=sent.at)
        warning = _titled(heading, text, news=Text("record-file-recalled-news"), sent=sent)
        warning = warning.marked(marker_of(context, type_of(context, subject)))
        files = context.store.files.list_by_reference(named_files)
        if not files:
            return warning
        names = ", ".join(file.name for file in files)
        return warning.append(Text.of("record-recalled-files", count=len(files), names=names))

    sent_notices = describe_copies(copies)
    warnings = {}
    for copy in copies:
        named_files: tuple[str, ...] = ()
        if copy.is_sent_email:
            named_files = tuple(sorted(removed_files[copy.id]))
        warnings[copy.id] = build(sent_notices[copy.id], named_files)
    return warnings
