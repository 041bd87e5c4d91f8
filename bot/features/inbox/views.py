"""The list and the card of the inbox, and the messages to staff and to senders."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from bot.features.inbox import callbacks
from bot.features.inbox.callbacks import Topic
from bot.features.inbox.choices import VOTING_TYPES, FilingChoice
from bot.features.inbox.models import InboxAnswer, InboxItem, ItemState
from bot.framework.callbacks import Callback
from bot.framework.chat_layout import wrap_buttons
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Subject
from bot.framework.rendered import RenderedButton
from bot.framework.request import Context
from bot.framework.screen import (
    Attachments,
    Block,
    Button,
    Facts,
    Heading,
    Markup,
    Row,
    Screen,
    ShortTime,
    Status,
    StatusTone,
    Table,
    Text,
    Value,
    screen,
)
from bot.lib.parsing.rich_text import strip_html

MAX_TITLE_CHARS = 80
MAX_QUOTE_CHARS = 300
MAX_OFFER_CHARS = 1000
MAX_NOTICE_CHARS = 3000
MAX_CHOICE_ROWS = 4


@dataclass(frozen=True)
class SubjectLink:
    title: Text
    show: Callback


def find_subject_link(context: Context, subject: Subject | None) -> SubjectLink | None:
    """Return None if there is no subject, it was deleted, or it has no card."""
    if subject is None:
        return None
    if record_type := context.app.features.record_types.get(subject.type):
        record = record_type.load(context, subject.id)
        if record is None:
            return None
        text = Text.of(
            "inbox-subject",
            type=subject.type,
            kind=record_type.label,
            title=record_type.title(record),
        )
        return SubjectLink(text, record_type.show(subject.id))
    if subject.type == "application":  # it is no `RecordType`, and its package is above this one
        types = {path: each for each, path in context.app.renderer.codec.paths.items()}
        show = types["/applications/{}"](subject.id)  # type: ignore[call-arg]
        return SubjectLink(Text("inbox-subject-application"), show)
    return None


def write_button(topic: Topic = Topic.GENERAL, record_id: int = 0) -> Button:
    return Button(Text("inbox-write"), callbacks.WriteToOrganisers(record_id, topic))


def shorten(text: str, limit: int) -> str:
    return text if len(text) <= limit else f"{text[:limit].rstrip()}…"


def title(message: InboxItem | InboxAnswer) -> str | Text:
    """Return the first words or, without any, what was sent."""
    kinds = {reference.partition(":")[0] for reference in message.files.split()}
    words = shorten(" ".join(strip_html(message.html).split()), MAX_TITLE_CHARS)
    if kinds:
        return words or Text.of("inbox-only-files", kind=min(kinds) if len(kinds) == 1 else "many")
    return words or Text("inbox-staff-wrote")


def sender(item: InboxItem) -> Text:
    text = Text.of(
        "inbox-sender",
        name=item.name or Text("person-nameless"),
        organisation=item.organisation or Text("inbox-no-organisation"),
    )
    return Text.of("inbox-sender-unverified", sender=text) if item.is_unverified else text


def status(item: InboxItem) -> Status:
    tone: StatusTone = "warning" if item.state is ItemState.OPEN else "neutral"
    return Status(Text(f"inbox-state-{item.state}"), tone)


def list_row(context: Context, item: InboxItem, link: SubjectLink | None) -> Row:
    subject, at = link.title if link else None, ShortTime(item.written_at, context.now)
    details: list[Value] = [sender(item), subject, at, status(item)]
    return Row(title(item), details, link=callbacks.ShowInboxItem(item.id))


def formatted(html: str) -> Text | None:
    return Text.of("as-is", text=Markup(html)) if html else None


def item_heading(item: InboxItem) -> Text:
    return Text.of("inbox-heading", sender=sender(item), count=item.message_count)


def item_blocks(context: Context, item: InboxItem, text: Text | None) -> list[Block | None]:
    link = find_subject_link(context, item.subject)
    facts = {
        "inbox-about": link.title if link else None,
        "inbox-written-at": item.written_at,
        "inbox-email-subject": item.email_subject or None,
    }
    return [
        Facts(facts),
        Text("inbox-unverified") if item.is_unverified else None,
        Text.of("inbox-quoted", text=item.quoted) if item.quoted else None,
        text,
        Text("inbox-cannot-vote") if item.subject_type in VOTING_TYPES else None,
    ]


def answer_table(answers: Sequence[InboxAnswer]) -> Table[InboxAnswer]:
    return Table(
        answers,
        lambda each: Row(title(each), [each.author_name], link=callbacks.ShowInboxAnswer(each.id)),
        caption=Text("inbox-answers"),
    )


def action_buttons(item: InboxItem) -> list[Button]:
    is_open = item.state is ItemState.OPEN
    reopen = Text("inbox-unfile" if item.filed_keys else "inbox-reopen")
    label = Text("inbox-close") if is_open else reopen
    return [
        Button(Text("inbox-answer"), callbacks.AnswerItem(item.id)),
        Button(label, callbacks.SetItemClosed(item.id, int(is_open))),
    ]


def describe_choice(context: Context, choice: FilingChoice) -> Text:
    record_title = type_of(context, choice.record).title(choice.record)
    return Text.of("inbox-choice", option=choice.label, title=record_title)


def _fit_as_buttons(context: Context, choices: Sequence[FilingChoice]) -> bool:
    """Return whether the options' own labels tell them apart, and leave room for the actions."""
    labels = [context.app.in_default_language(choice.label) for choice in choices]
    rows = [*wrap_buttons([RenderedButton(label, "") for label in labels])]
    return len(set(labels)) == len(labels) and 0 < len(rows) <= MAX_CHOICE_ROWS


def filing_part(context: Context, item: InboxItem, choices: Sequence[FilingChoice]) -> Screen:
    """Return buttons for one organisation's single request or few options, and otherwise a list."""
    requests = dict.fromkeys(Subject.of(choice.record) for choice in choices)
    has_one_organisation = len({choice.organisation for choice in choices}) == 1
    if has_one_organisation and (len(requests) == 1 or _fit_as_buttons(context, choices)):
        links = (find_subject_link(context, each) for each in requests)
        titles = tuple(link.title for link in links if link)
        return screen(
            Text.of("inbox-file-as-one", name=choices[0].organisation.name, subjects=titles),
            buttons=[
                Button(each.label, callbacks.FileItem(item.id, each.key)).as_option(
                    is_chosen=each.key in item.filed_keys
                )
                for each in choices
            ],
        )

    def to_row(choice: FilingChoice) -> Row:
        name = None if has_one_organisation else choice.organisation.name
        link = callbacks.FileItem(item.id, choice.key)
        filed = Status(Text("inbox-filed-as"), "good") if choice.key in item.filed_keys else None
        return Row(describe_choice(context, choice), [name, filed], link=link)

    table = Table(choices, to_row, caption=Text("inbox-file-as"))
    return screen(table if choices else None)


def staff_notice(context: Context, item: InboxItem, choices: Sequence[FilingChoice]) -> Screen:
    """Return the item with its files. A long text and a long list of choices are on its card."""
    words = strip_html(item.html)
    is_long = len(words) > MAX_NOTICE_CHARS
    start = Text.of("inbox-continued", text=shorten(words, MAX_NOTICE_CHARS))
    fits = len(choices) <= MAX_CHOICE_ROWS or _fit_as_buttons(context, choices)
    filing = filing_part(context, item, choices if fits else ())
    show = callbacks.ShowInboxItem(item.id)
    return screen(
        Heading(item_heading(item)),
        *item_blocks(context, item, start if is_long else formatted(item.html)),
        *filing.blocks,
        Attachments(item.files),
        buttons=[*filing.buttons, *action_buttons(item), Button(Text("record-open"), show)],
        live=None if is_long or item.files else show,  # a refresh cannot edit those
    )


def offer(held: InboxItem, answered: InboxItem | None, *, is_staff: bool) -> Screen:
    """Ask whether to send a held item, and quote it if it has several messages.

    Args:
        answered: The item to whose sender it would go, if not to the organisers.
    """
    if answered:
        question, label = (
            Text.of("inbox-offer-answer", to=sender(answered)),
            Text("inbox-send-answer"),
        )
    elif is_staff:
        question, label = Text("inbox-offer-staff"), Text("inbox-send-staff")
    else:
        question, label = Text("inbox-offer"), Text.of("inbox-send", count=held.message_count)
    paragraphs = filter(None, strip_html(held.html).split("\n\n"))
    words = "\n".join(shorten(each, MAX_TITLE_CHARS) for each in paragraphs)
    content = Text.of(
        "inbox-offer-content", text=shorten(words, MAX_OFFER_CHARS), files=len(held.files.split())
    )
    return screen(
        question,
        content if words and held.message_count > 1 else None,
        buttons=[Button(label, callbacks.SendToOrganisers(held.id)).as_fallback()],
    )


def receipt(context: Context, item: InboxItem, *, is_addition: bool = False) -> Screen:
    """It repeats nothing of the message, which may be a forged email."""
    text = Text("inbox-added" if is_addition else "inbox-sent")
    forgery = Text("inbox-unverified-own") if item.is_unverified else None
    is_about_vote = item.subject_type in VOTING_TYPES
    if is_about_vote and (link := find_subject_link(context, item.subject)):
        vote = Button(Text("inbox-to-ballot"), link.show).as_primary()
        return screen(text, Text("inbox-not-a-vote"), forgery, buttons=[vote])
    return screen(text, forgery)


def answer_notice(context: Context, item: InboxItem, answer: InboxAnswer) -> Screen:
    """The organiser is not named."""
    link = find_subject_link(context, item.subject)
    words = "" if item.is_unverified else shorten(strip_html(item.html), MAX_QUOTE_CHARS)
    return screen(
        Heading(Text.of("inbox-answer-heading", count=item.message_count)),
        formatted(answer.html),
        Facts({"inbox-about": link.title}) if link else None,
        Text.of("inbox-you-wrote", text=words) if words else None,
        buttons=[write_button()],
    )
