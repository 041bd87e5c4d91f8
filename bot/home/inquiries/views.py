"""Inquiry screens for authors and for staff, and the options for a free message."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.home import callbacks
from bot.home.inquiries.rules import (
    Inquiry,
    InquiryAnswer,
    SavedFreeMessage,
    SourceEmail,
    Topic,
    TopicKind,
)
from bot.home.menu.views import menu_button
from bot.ui.callbacks import Callback
from bot.ui.feature import Task
from bot.ui.screen import (
    Attachments,
    Button,
    Facts,
    Heading,
    Linkified,
    Row,
    Screen,
    ShortTime,
    Table,
    Text,
    screen,
)

MAX_QUOTE_CHARS = 300
MAX_PREVIEW_CHARS = 60


@dataclass(frozen=True)
class TopicLink:
    """The title of an inquiry's topic and the callback that opens it for staff."""

    title: Text
    callback: Callback


def ask_organisers_button(kind: TopicKind = TopicKind.GENERAL, subject_id: int = 0) -> Button:
    """Return the button that starts an inquiry, optionally about a given topic."""
    return Button(Text("inquiry-ask"), callbacks.StartInquiry(kind, subject_id))


def topic_from_callbacks(button_callbacks: tuple[Callback, ...]) -> Topic:
    """Infer a message's topic from its buttons' `<kind>_id` fields and inquiry buttons.

    Returns the first kind for which they name exactly one id, or else the general topic.
    """
    ids_by_kind: dict[TopicKind, set[int]] = {}
    for callback in button_callbacks:
        if isinstance(callback, callbacks.StartInquiry) and callback.kind:
            ids_by_kind.setdefault(callback.kind, set()).add(callback.subject_id)
        for kind in TopicKind:
            if (topic_id := getattr(callback, f"{kind}_id", None)) is not None:
                ids_by_kind.setdefault(kind, set()).add(topic_id)
    unambiguous = (Topic(kind, *ids) for kind, ids in ids_by_kind.items() if len(ids) == 1)
    return next(unambiguous, Topic())


def inquiry_receipt(
    inquiry: Inquiry, organisation_choices: Mapping[int, str] | None = None
) -> Screen:
    """Confirm to its author that an inquiry was sent.

    `organisation_choices` (names by id) become buttons for choosing on whose behalf it is. If
    empty, the receipt just names the organisation; if None, it does not mention one.
    """
    heading = Text.of("inquiry-asked", number=str(inquiry.id))
    receipt = screen(
        heading, Text("inquiry-unverified-own") if inquiry.email.is_unverified else None
    )
    if organisation_choices is not None:
        receipt = receipt.append(Text.of("inquiry-for", names=inquiry.organisation))
    if organisation_choices:
        receipt = receipt.append(Text("inquiry-for-which"))
        for organisation_id, name in organisation_choices.items():
            choose = callbacks.SetInquiryOrganisation(inquiry.id, organisation_id)
            receipt = receipt.append_buttons(
                Button(Text.of("as-is", text=name), choose).as_option()
            )
    if inquiry.topic.kind:  # a reply to the receipt takes its topic from this button
        receipt = receipt.append_buttons(ask_again_button(inquiry.topic))
    return receipt.append_buttons(own_inquiries_button(), menu_button())


def own_inquiries_button() -> Button:
    return Button(Text("inquiry-written"), callbacks.ShowOwnInquiries())


def own_inquiries_screen(inquiries: Sequence[Inquiry], now: datetime) -> Screen:
    def to_row(inquiry: Inquiry) -> Row:
        start = truncate_quote(" ".join(inquiry.text.split()), MAX_PREVIEW_CHARS)
        state = Text.of(
            "inquiry-own-line", day=ShortTime(inquiry.asked_at, now), state=_inquiry_state(inquiry)
        )
        title = Text("inquiry-unverified") if inquiry.email.is_unverified else start
        return Row(title, [state], callbacks.ShowOwnInquiry(inquiry.id))

    return screen(
        Heading(Text("inquiry-list")),
        Table(inquiries, to_row) if inquiries else Text("inquiry-none"),
        buttons=[menu_button()],
        source=callbacks.ShowOwnInquiries(),
    )


def _inquiry_state(inquiry: Inquiry) -> str:
    if inquiry.answers:
        return "answered"
    return "read" if inquiry.answered_at else "waits"


def own_inquiry_screen(inquiry: Inquiry, topic_link: TopicLink | None) -> Screen:
    """Show an inquiry and its answers to its author, without naming who answered."""
    state = _inquiry_state(inquiry)
    return screen(
        Heading(Text.of("inquiry-own", number=str(inquiry.id))),
        Facts({"inquiry-sent-at": inquiry.asked_at}),
        *_topic_lines(topic_link),
        _quote_for_author("inquiry-text", inquiry, len(inquiry.text)),
        *(
            Text.of("inquiry-own-answer", at=answer.answered_at, answer=Linkified(answer.text))
            for answer in inquiry.answers
        ),
        *([] if inquiry.answers else [Text(f"inquiry-own-{state}")]),
        buttons=[ask_again_button(inquiry.topic), own_inquiries_button().as_back()],
        source=callbacks.ShowOwnInquiry(inquiry.id),
    )


def staff_inquiry_screen(inquiry: Inquiry, topic_link: TopicLink | None) -> Screen:
    """Show staff an inquiry with its author, its answers and buttons to respond."""
    if inquiry.is_erased:
        erased = Text.of("inquiry-erased", number=str(inquiry.id))
        return screen(erased, buttons=[menu_button()])
    email, organisation = inquiry.email, inquiry.organisation or Text("inquiry-no-organisation")
    sender = Text.of("inquiry-sender", name=inquiry.name, organisation=organisation)
    return screen(
        Heading(Text.of("inquiry-card", number=str(inquiry.id))),
        Facts({"inquiry-from": sender, "inquiry-sent-at": inquiry.asked_at}),
        *_forgery_warning(email),
        Text.of("inquiry-by-email", subject=email.subject or "—") if email.message_id else None,
        *_topic_lines(topic_link),
        Text.of("as-is", text=inquiry.text),
        *([Text.of("inquiry-quoted", text=inquiry.quoted)] if inquiry.quoted else []),
        *[_answer_text("inquiry-answer-line", inquiry, answer) for answer in inquiry.answers],
        *([Text("inquiry-needs-none")] if inquiry.answered_at and not inquiry.answers else []),
        buttons=_staff_buttons(inquiry, topic_link),
        source=callbacks.ShowInquiry(inquiry.id),
    )


def _forgery_warning(email: SourceEmail) -> list[Text]:
    return [Text("inquiry-unverified-warning")] if email.is_unverified else []


def attachments_screen(inquiry: Inquiry) -> Screen:
    """Return a screen that carries the full text and the attachments of an emailed inquiry."""
    heading = Text.of("inquiry-files-of", number=str(inquiry.id))
    back = Button(Text("inquiry-open"), callbacks.ShowInquiry(inquiry.id))
    files = " ".join(filter(None, (inquiry.email.full_text_file, inquiry.email.files)))
    return Screen((heading, *_forgery_warning(inquiry.email), Attachments(files)), (back,))


def _topic_lines(topic_link: TopicLink | None) -> list[Text]:
    return [Text.of("inquiry-about", subject=topic_link.title)] if topic_link else []


def _staff_buttons(inquiry: Inquiry, topic_link: TopicLink | None) -> list[Button]:
    if inquiry.answers:
        buttons = [Button(Text("inquiry-supplement"), callbacks.AddFollowUpAnswer(inquiry.id))]
    else:
        buttons = [Button(Text("inquiry-answer"), callbacks.AnswerInquiry(inquiry.id)).as_primary()]
        if inquiry.answered_at is None:
            buttons.append(Button(Text("inquiry-read"), callbacks.MarkInquiryRead(inquiry.id)))
    if inquiry.email.files or inquiry.email.full_text_file:
        key = "inquiry-full-text" if inquiry.email.full_text_file else "inquiry-files"
        label = Text.of(key, count=len(inquiry.email.files.split()))
        buttons.append(Button(label, callbacks.DownloadInquiryAttachments(inquiry.id)))
    if topic_link:
        buttons.append(Button(Text(f"inquiry-to-{inquiry.topic.kind}"), topic_link.callback))
    return [*buttons, menu_button()]


def answer_notice(inquiry: Inquiry, answer: InquiryAnswer, topic_link: TopicLink | None) -> Screen:
    """Return the notice that gives the author an answer, without naming who wrote it."""
    return screen(
        Heading(Text.of("inquiry-answered", number=str(inquiry.id))),
        Text.of("as-is", text=Linkified(answer.text)),
        *_topic_lines(topic_link),
        _quote_for_author("inquiry-you-wrote", inquiry),
        buttons=[ask_again_button(inquiry.topic)],
    )


def inquiry_read_notice(inquiry: Inquiry) -> Screen:
    """Return the notice to the author that staff have read the inquiry."""
    heading = Text.of("inquiry-was-read", number=str(inquiry.id))
    return screen(
        heading,
        _quote_for_author("inquiry-you-wrote", inquiry),
        buttons=[ask_again_button(inquiry.topic)],
    )


def _quote_for_author(key: str, inquiry: Inquiry, limit: int = MAX_QUOTE_CHARS) -> Text:
    if inquiry.email.is_unverified:
        return Text("inquiry-unverified-own")
    return Text.of(key, text=truncate_quote(inquiry.text, limit))


def ask_again_button(topic: Topic) -> Button:
    return Button(Text("inquiry-ask-again"), callbacks.StartInquiry(topic.kind, topic.id))


def colleague_answered_notice(inquiry: Inquiry, answer: InquiryAnswer) -> Screen:
    """Return the notice to other staff of who answered an inquiry, and how."""
    text = _answer_text("inquiry-answered-by", inquiry, answer)
    return screen(text, buttons=[Button(Text("inquiry-open"), callbacks.ShowInquiry(inquiry.id))])


def unanswered_inquiry_task(inquiry: Inquiry) -> Task:
    sender_name = inquiry.organisation or inquiry.name
    key = "inquiry-pending-unverified" if inquiry.email.is_unverified else "inquiry-pending"
    text = Text.of(key, number=str(inquiry.id), name=sender_name)
    label = Text.of("inquiry-pending-open", number=str(inquiry.id))
    return Task(None, text, Button(label, callbacks.ShowInquiry(inquiry.id)))


def _answer_text(key: str, inquiry: Inquiry, answer: InquiryAnswer) -> Text:
    variables = {"name": answer.name, "at": answer.answered_at, "answer": Linkified(answer.text)}
    return Text.of(key, number=str(inquiry.id), **variables)


def truncate_quote(text: str, limit: int = MAX_QUOTE_CHARS) -> str:
    """Cut text longer than `limit` characters and append an ellipsis."""
    return text if len(text) <= limit else f"{text[:limit].rstrip()}…"


def free_message_options_screen(
    saved: SavedFreeMessage, *, can_announce: bool, has_readers: bool
) -> Screen:
    """Quote a free message and offer to announce it or, if `has_readers`, send it to staff."""
    to_colleagues = Button(Text("free-to-colleagues"), callbacks.SendAsInquiry(saved.id))
    return screen(
        Text.of("free-offer" if can_announce else "inquiry-offer", text=truncate_quote(saved.text)),
        buttons=[
            pass_on_button(saved, can_announce=can_announce),
            to_colleagues if can_announce and has_readers else None,
            menu_button(),
        ],
    )


def pass_on_button(saved: SavedFreeMessage, *, can_announce: bool) -> Button:
    """Return the button that announces a free message, or else sends it to the organisers."""
    if can_announce:
        return Button(Text("free-announce"), callbacks.UseAsAnnouncement(saved.id))
    return Button(Text("inquiry-pass-on"), callbacks.SendAsInquiry(saved.id))
