"""The list and the card of the inbox, and the messages to staff and to senders."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from bot.features.home.callbacks import ShowTasks
from bot.features.home.my_tasks import count_tasks
from bot.features.home.views import menu_button, person_name
from bot.features.inbox import callbacks, confidential, open_requests
from bot.features.inbox.callbacks import Topic
from bot.features.inbox.choices import (
    VOTING_TYPES,
    FilingChoice,
    find_guest_options,
    takes_answer_from_sender,
)
from bot.features.inbox.models import InboxAnswer, InboxItem, ItemState
from bot.framework.callbacks import Callback
from bot.framework.chat_layout.keyboard import fill_rows
from bot.framework.dates import local_day
from bot.framework.forms.form import Form
from bot.framework.parts import page_parts
from bot.framework.permissions import Permission
from bot.framework.records import access, copies
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Record, Subject
from bot.framework.records.reminder_text import repeat_question
from bot.framework.rendered import RenderedButton
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Attachments,
    Avatar,
    Block,
    Button,
    ButtonKind,
    Callout,
    Closing,
    Facts,
    Heading,
    Icon,
    Look,
    Marker,
    Markup,
    Meta,
    Options,
    Row,
    Screen,
    ShortTime,
    Status,
    Table,
    Text,
    Value,
    joined,
    lines,
    screen,
)
from bot.lib.parsing.rich_text import strip_html
from bot.lib.parsing.text import shorten
from bot.lib.refusal import require_target

MAX_TITLE_CHARS = 80
MAX_QUOTE_CHARS = 300
MAX_NOTICE_CHARS = 3000
MAX_ANSWERS_IN_NOTICE = 2
MAX_CHOICE_ROWS = 4


@dataclass(frozen=True)
class SubjectLink:
    """The record that an item is about: its name, and the callback that opens its card."""

    title: Text
    show: Callback
    kind: Text
    """The name of its type, such as "Meeting"."""


def find_subject_link(context: Context, subject: Subject | None) -> SubjectLink | None:
    """Return the link to a subject; None if there is none, it was deleted, or it has no card."""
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
        return SubjectLink(text, record_type.show(subject.id), record_type.label)
    if subject.type == "application":  # it is no `RecordType`, and its package is above this one
        paths = context.app.renderer.codec.paths
        callback_types = {path: callback_type for callback_type, path in paths.items()}
        show = callback_types["/applications/{}"](subject.id)  # type: ignore[call-arg]
        name = Text("inbox-subject-application")
        return SubjectLink(name, show, name)
    return None


def write_button(topic: Topic = Topic.GENERAL, record_id: int = 0) -> Button:
    return Button(Text("inbox-write"), callbacks.WriteToOrganisers(record_id, topic))


def title(message: InboxItem | InboxAnswer) -> str | Text:
    """Return the first words or, without any, what was sent."""
    words = " ".join(strip_html(message.html).split())
    if words:
        return shorten(words, MAX_TITLE_CHARS)
    file_kinds = {reference.partition(":")[0] for reference in message.files.split()}
    if not file_kinds:
        return Text("inbox-staff-wrote")
    kind = file_kinds.pop() if len(file_kinds) == 1 else "many"
    return Text.of("inbox-only-files", kind=kind)


def sender(item: InboxItem) -> Text:
    text = Text.of(
        "inbox-sender",
        name=person_name(item.name),
        organisation=item.organisation or Text("inbox-no-organisation"),
    )
    return _mark_if_unverified(item, text)


def sender_name(item: InboxItem) -> Value:
    """Name the sender without their organisation, for a line of a chat's list."""
    return _mark_if_unverified(item, person_name(item.name or item.organisation))


def _mark_if_unverified(item: InboxItem, name: str | Text) -> Text:
    if item.is_unverified:
        return Text.of("inbox-sender-unverified", sender=name)
    return Text.of("as-is", text=name)


def status(item: InboxItem) -> Status:
    """Return the badge of a sent item. Staff never see a held one."""
    if item.state is ItemState.OPEN:
        return Status(Text("inbox-state-open"), "warning")
    return Status(Text("inbox-state-closed"), "neutral")


def list_row(context: Context, item: InboxItem, link: SubjectLink | None) -> Row:
    subject = link.title if link else None
    group = Text("inbox-group-closed")
    if item.state is ItemState.OPEN:
        group = Text("inbox-group-open")
    return Row(
        title(item),
        [joined(sender(item), ShortTime(item.written_at, context.now)), subject],
        link=callbacks.ShowInboxItem(item.id),
        lead=Avatar(item.name),
        group=group,
    )


def chat_list_row(context: Context, item: InboxItem) -> Row:
    """Return an item with one short detail. Its card has the subject."""
    detail = joined(sender(item), local_day(context, item.written_at))
    return replace(list_row(context, item, None), details=[detail])


def formatted(html: str) -> Text | None:
    return Text.of("as-is", text=Markup(html)) if html else None


def item_heading(item: InboxItem, link: SubjectLink | None) -> Heading:
    """Name the sender, and below that what the item is about."""
    meta = []
    if link is not None:
        meta.append(Meta(Icon.INFO, link.title, Text("email-about")))
    if item.email_subject:
        meta.append(Meta(Icon.MAIL, Text.of("inbox-email-subject", text=item.email_subject)))
    return Heading(
        Text.of("inbox-heading", sender=sender(item), count=item.message_count), meta=meta
    )


def with_context(
    context: Context, item: InboxItem, content: Sequence[Block | None]
) -> list[Block | None]:
    """Put an item's words between what staff must know before and after reading them."""
    blocks: list[Block | None] = []
    if item.is_unverified:
        hint = Text("inbox-unverified-hint")
        blocks.append(Callout("warning", Text("inbox-unverified"), text=hint))
    if item.quoted:
        blocks.append(Text.of("inbox-quoted", text=item.quoted))
    blocks += content
    if item.subject_type in VOTING_TYPES:
        blocks.append(Text("inbox-cannot-vote"))
    elif item.state is ItemState.OPEN:
        blocks.append(open_requests.name_open_ballots(context, item.person_id))
    return blocks


def thread(
    context: Context, item: InboxItem, answers: Sequence[InboxAnswer]
) -> Table[InboxItem | InboxAnswer]:
    """Return the sender's words, unless staff wrote first, and the beginning of each answer."""

    def to_row(message: InboxItem | InboxAnswer) -> Row:
        if isinstance(message, InboxItem):
            written_at = ShortTime(message.written_at, context.now)
            return Row(
                person_name(message.name),
                [written_at, formatted(message.html) or title(message)],
                lead=Avatar(message.name),
            )
        signature = joined(message.author_name, ShortTime(message.sent_at, context.now))
        words = shorten(strip_html(message.html), MAX_QUOTE_CHARS)
        return Row(
            Text.of("inbox-answer-heading", count=item.message_count),
            [signature, words or title(message)],
            link=callbacks.ShowInboxAnswer(message.id),
            lead=Avatar(message.author_name),
        )

    messages: list[InboxItem | InboxAnswer] = list(answers)
    if item.html or item.files:
        messages.insert(0, item)
    return Table(messages, to_row, look=Look.THREAD)


def action_buttons(context: Context, item: InboxItem) -> list[Button]:
    is_open = item.state is ItemState.OPEN
    if is_open:
        label = Text("inbox-close")
    elif item.filed_keys:
        label = Text("inbox-unfile")
    else:
        label = Text("inbox-reopen")
    buttons = [Button(Text("inbox-answer"), callbacks.AnswerItem(item.id)).as_primary()]
    if entry_button := confidential.find_entry_button(context, item):
        buttons.append(entry_button)
    buttons.append(Button(label, callbacks.SetItemClosed(item.id, int(is_open))))
    return [button.in_row(1) for button in buttons]


def describe_choice(context: Context, choice: FilingChoice) -> Text:
    record_title = type_of(context, choice.record).title(choice.record)
    return Text.of("inbox-choice", option=choice.label, title=record_title)


def _fit_as_buttons(context: Context, choices: Sequence[FilingChoice]) -> bool:
    """Return whether the options' own labels tell them apart, and leave room for the actions."""
    labels = [context.app.in_default_language(choice.label) for choice in choices]
    rows = list(fill_rows([RenderedButton(label, "") for label in labels]))
    return len(set(labels)) == len(labels) and 0 < len(rows) <= MAX_CHOICE_ROWS


def filing_part(context: Context, item: InboxItem, choices: Sequence[FilingChoice]) -> Screen:
    """Return the part of a card or a notice with which staff file an item.

    The choices are buttons if they are for one organisation, and either answer one request or are
    few. Otherwise they are a list. A guest's reply to an invitation gets a guest's answers.
    """
    subjects = list(dict.fromkeys(Subject.of(choice.record) for choice in choices))
    if item.subject not in subjects and (guest_options := find_guest_options(context, item)):
        return screen(guest_options)
    if not choices:
        return screen()
    has_one_organisation = len({choice.organisation for choice in choices}) == 1
    if has_one_organisation and (len(subjects) == 1 or _fit_as_buttons(context, choices)):
        return _filing_buttons(context, item, choices, subjects)

    def to_row(choice: FilingChoice) -> Row:
        name = None if has_one_organisation else choice.organisation.name
        link = callbacks.FileItem(item.id, choice.key)
        filed = Status(Text("inbox-filed-as"), "good") if choice.key in item.filed_keys else None
        return Row(
            describe_choice(context, choice), [name], link=link, lead=Icon.CHECK, status=filed
        )

    return screen(Table(choices, to_row, caption=Text("inbox-file-as")))


def _filing_buttons(
    context: Context, item: InboxItem, choices: Sequence[FilingChoice], subjects: Sequence[Subject]
) -> Screen:
    titles = []
    for subject in subjects:
        link = find_subject_link(context, subject)
        if link is not None:
            titles.append(link.title)
    buttons = []
    for choice in choices:
        button = Button(choice.label, callbacks.FileItem(item.id, choice.key))
        buttons.append(replace(button, is_chosen=choice.key in item.filed_keys))
    prompt = Text.of("inbox-file-as-one", name=choices[0].organisation.name)
    return screen(Options(prompt, buttons, note=lines(*titles)))


def describe_filing(
    context: Context, item: InboxItem, choices: Sequence[FilingChoice]
) -> Callout | None:
    """Say as what an item has been filed, if it has."""
    filed_choices = [choice for choice in choices if choice.key in item.filed_keys]
    if not filed_choices:
        return None
    filed_as = lines(*(describe_choice(context, choice) for choice in filed_choices))
    return Callout("good", Text("inbox-filed-as"), text=filed_as)


def staff_notice(context: Context, item: InboxItem, choices: Sequence[FilingChoice]) -> Screen:
    """Return the item with its files and, when it is redrawn, what staff have done with it.

    A long text, a long list of choices and earlier answers are on its card.
    """
    heading = item_heading(item, find_subject_link(context, item.subject))
    if item.state is not ItemState.OPEN:
        heading = replace(heading, status=status(item))
    answers = context.store.inbox.list_answers(item.id)[-MAX_ANSWERS_IN_NOTICE:]
    filed_as = describe_filing(context, item, choices)
    words = strip_html(item.html)
    is_long = len(words) > MAX_NOTICE_CHARS
    text = formatted(item.html)
    show = callbacks.ShowInboxItem(item.id)
    to_card = Button(Text("record-open"), show).not_in_chat()
    if len(choices) > MAX_CHOICE_ROWS and not _fit_as_buttons(context, choices):
        choices = ()
        to_card = Button(Text("inbox-file-as"), show)
    if is_long:
        text = Text.of("inbox-continued", text=shorten(words, MAX_NOTICE_CHARS))
        to_card = Button(Text("inbox-read-all"), show)
    filing = filing_part(context, item, choices)
    notice = screen(
        heading,
        *with_context(context, item, [text, replace(thread(context, item, ()), items=answers)]),
        filed_as,
        Text("inbox-reply-goes-to-sender"),
        *filing.blocks,
        Attachments(item.files),
        buttons=[*action_buttons(context, item), to_card],
        live=show,
    )
    return notice.marked(Marker.MESSAGE).introduced_for_email(Text("email-inbox-item"))


def notice_without_words(context: Context, item: InboxItem, note: Text) -> Screen:
    """Return the email to staff about an item that may be confidential."""
    link = find_subject_link(context, item.subject)
    show = Button(Text("record-open"), callbacks.ShowInboxItem(item.id)).as_primary()
    heading = item_heading(replace(item, email_subject=""), link)
    return screen(heading, note, Text("inbox-reply-goes-to-sender"), buttons=[show])


def send_button(held: InboxItem) -> Button:
    return Button(Text("inbox-send"), callbacks.SendToOrganisers(held.id))


def job_button(label: Text, inbox_item_id: int, form: Form, row: int) -> Button:
    """Return the button under an organiser's message that fills a form from it (product rule 6)."""
    return Button(label, callbacks.FillForm(inbox_item_id, 0, form.name), row=row)


def _place_of_job(button: Button) -> tuple[bool, str]:
    """Put "Announce" first, and keep the order of the other jobs the same in every language."""
    return button.kind is not ButtonKind.PRIMARY, getattr(button.callback, "form_name", "~")


def _as_job(button: Button) -> Button:
    """Keep the jobs that have a row in view, none of them blue, and put the rest under "More"."""
    return button.demoted() if button.row else button.as_rare()


def offer(request: Request, held: InboxItem) -> Screen:
    """Ask whether to send a held item. What its words mean makes no difference.

    The offer has no page of its own, so its `PagePart`s are declared for `SendToOrganisers`. One
    with a primary button offers that in place of sending, and words the question itself. The
    first with `Options` asks its question in place of any other, whose buttons follow its own.
    None is then blue: only the sender knows what the message is for. A part's `Closing`, such as
    a warning, always stays.

    A member is led to what she can answer, and to her tasks. An organiser always gets the menu:
    her text may be a question, such as "Who has not voted?", which none of the jobs answers.
    """
    if warning := find_reply_warning(request, held):
        return _offer_of_reply(request, held, warning)
    parts = page_parts(request, callbacks.SendToOrganisers(held.id))
    if parts.primary_button:
        blocks = list(parts.blocks)
        buttons = list(map(_as_job, sorted(parts.buttons, key=_place_of_job)))
    else:
        blocks = [Text("inbox-offer"), *parts.blocks]
        buttons = [send_button(held).as_primary(), *parts.buttons]
    questions = parts.option_blocks
    if questions:
        blocks = [questions[0], *(block for block in blocks if isinstance(block, Closing))]
        for question in questions[1:]:
            buttons = [*question.buttons, *buttons]
        buttons = [button.demoted() for button in buttons]

    task_count = 0
    if request.has_permission(Permission.READ) and not request.actor.is_organiser:
        reminder = open_requests.remind_sender(request, held.person_id)
        blocks += reminder.blocks
        buttons += reminder.buttons
        task_count = count_tasks(request)
    if task_count:
        buttons.append(Button(Text.of("inbox-tasks", count=task_count), ShowTasks()).as_fallback())
    else:
        buttons.append(menu_button())
    source = callbacks.SendToOrganisers(held.id)
    return screen(*blocks, buttons=buttons, source=source).marked(Marker.MESSAGE)


def find_reply_warning(context: Context, item: InboxItem) -> Text | None:
    """Return the `Responding.warn_of_reply` of the record to which an item replies."""
    subject = item.subject
    if subject is None or subject.type not in context.app.features.record_types:
        return None
    record_type = context.app.features.record_types[subject.type]
    record = record_type.load(context, subject.id)
    if record is None:
        return None
    return record_type.responding.warn_of_reply(record)


def _offer_of_reply(request: Request, held: InboxItem, warning: Text) -> Screen:
    """Ask whether to send a reply despite the warning, and offer the notice's own answers."""
    record = access.load(request, require_target(held.subject))
    answers = _list_answer_buttons(request, record, held.person_id)
    return screen(
        Text("inbox-offer"),
        warning,
        buttons=[*answers, send_button(held).in_row(2), menu_button()],
        source=callbacks.SendToOrganisers(held.id),
    ).marked(Marker.MESSAGE)


def receipt(request: Request, item: InboxItem) -> Screen:
    """Tell the sender that the message has arrived, and that it casts no vote or gives no answer.

    The receipt repeats nothing of the message, which may be a forged email.
    """
    headline = Text("inbox-sent-from-page") if request.sender.session else Text("inbox-sent")
    blocks: list[Block] = [headline]
    buttons = []
    if item.subject_type in VOTING_TYPES:
        link = find_subject_link(request, item.subject)
        if link is not None:
            blocks.append(Text("inbox-not-a-vote"))
            buttons.append(Button(Text("inbox-to-ballot"), link.show).as_primary())
    elif item.subject is None:
        reminder = open_requests.remind_sender(request, item.person_id)
        blocks += reminder.blocks
        buttons += reminder.buttons
    confidentiality = confidential.find_for_subject(request, item)
    answer_buttons = _list_confidential_buttons(request, item)
    if confidentiality and answer_buttons:
        blocks.append(confidentiality.reply_note)
        buttons += answer_buttons
    if warning := find_reply_warning(request, item):
        blocks.append(warning)
    if item.is_unverified:
        blocks.append(Text("inbox-unverified-own"))
    heading = Heading(Text("email-title-inbox-receipt"), summary=Text("email-inbox-receipt"))
    shown = screen(*blocks, buttons=buttons).marked(Marker.MESSAGE)
    return shown.reworded_for_email(heading, *blocks[1:])


def reply_receipt(request: Request, item: InboxItem) -> Screen:
    """Return the receipt of a reply in the chat, with the notice's answers while it takes any."""
    shown = receipt(request, item)
    if item.subject is not None and takes_answer_from_sender(request, item):
        record = access.load(request, item.subject)
        shown = shown.append_buttons(*_list_answer_buttons(request, record, item.person_id))
    return shown.append_buttons(menu_button())


def _list_confidential_buttons(context: Context, item: InboxItem) -> Sequence[Button]:
    """Return "Answer" if an item replies to a confidential request that its sender can answer."""
    record = confidential.find_request(context, item)
    if record is None or access.is_cancelled(context, record):
        return ()
    return _list_answer_buttons(context, record, item.person_id)


def _list_answer_buttons(context: Context, record: Record, person_id: int) -> list[Button]:
    fit_to_reader = copies.fit_to_readers(context, record, repeat_question(context, record))
    buttons = fit_to_reader(person_id).buttons
    return [button for button in buttons if button.kind is not ButtonKind.FALLBACK]


def answer_notice(context: Context, item: InboxItem, answer: InboxAnswer) -> Screen:
    """Return an answer as its recipient gets it. Only an email names the organiser."""
    heading = Heading(Text.of("inbox-answer-heading", count=item.message_count))
    blocks: list[Block | None] = [heading, formatted(answer.html)]
    facts: dict[str, Value] = {}
    link = find_subject_link(context, item.subject)
    if link is not None:
        blocks.append(Text.of("inbox-about", title=link.title))
        facts["email-about"] = link.title
    words = strip_html(item.html)
    if words and not item.is_unverified and not confidential.is_confidential(context, item):
        quotation = shorten(words, MAX_QUOTE_CHARS)
        blocks.append(Text.of("inbox-you-wrote", text=quotation))
        facts["email-you-wrote"] = quotation
    notice = screen(*blocks, buttons=[write_button()]).marked(Marker.MESSAGE)
    return notice.reworded_for_email(heading, formatted(answer.html), Facts(facts))
