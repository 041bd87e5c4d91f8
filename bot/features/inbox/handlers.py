"""The routes of the inbox and its two record types."""

from __future__ import annotations

from dataclasses import replace
from functools import cache, partial

from bot.features.home.my_tasks import staff_only
from bot.features.home.views import menu_button
from bot.features.inbox import callbacks, confidential, filing, forms, services, views
from bot.features.inbox.callbacks import Topic
from bot.features.inbox.choices import list_choices
from bot.features.inbox.models import InboxAnswer, InboxItem, ItemState
from bot.features.inbox.policies import ANSWER_POLICY, ITEM_POLICY
from bot.framework import dates
from bot.framework.feature import Feature, FreeMessage, MenuSection, Task
from bot.framework.forms.draft import Answers, Draft, FormState
from bot.framework.forms.reviews import Review
from bot.framework.forms.services import fit_to_form, open_form_to_read, show_open_form, show_step
from bot.framework.invitation_links import mask_invitations
from bot.framework.menu import list_tabs
from bot.framework.permissions import Permission
from bot.framework.policies import authorise, authorise_callback, authorise_form
from bot.framework.records import access
from bot.framework.records.cards import card
from bot.framework.records.declaration import (
    Editing,
    Messages,
    RecordType,
    Removal,
)
from bot.framework.records.models import Action, Audience, Subject
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Block,
    Button,
    Callout,
    Capitalised,
    Heading,
    Icon,
    Marker,
    Meta,
    ReplyKind,
    Row,
    Screen,
    Table,
    Text,
    by_channel,
    screen,
)
from bot.lib.parsing.rich_text import RichText
from bot.lib.refusal import Refusal

_ANYBODY = Permission.USE_OWN_DATA


def _list_editable(request: Request, item: InboxItem) -> list[str]:
    """Leave a message's words to its sender. Other organisers can only take files out of it."""
    if item.person_id == request.actor.id:
        return [forms.TEXT, forms.FILES]
    if item.files:
        return [forms.FILES]
    return []


def _save_item(request: Request, item: InboxItem, answers: Answers) -> None:
    services.save_edit(request, item, forms.message(answers))


def _save_answer(request: Request, answer: InboxAnswer, answers: Answers) -> None:
    services.save_answer(request, answer, forms.answer(answers))
    request.redraw_cards(Subject("inbox_item", answer.item_id))


def _delete_answer(request: Request, answer: InboxAnswer) -> None:
    """Delete an answer, also from the notices of its item that other organisers have."""
    request.store.inbox.delete_answer(answer.id)
    request.redraw_cards(Subject("inbox_item", answer.item_id))


def _read_sent_words(item: InboxItem) -> str:
    """Leave out an offer, which stands for all the parts of a long paste that are still to come."""
    return "" if item.state is ItemState.HELD else item.html


ITEM = RecordType[InboxItem](
    model=InboxItem,
    load=lambda context, item_id: context.store.inbox.find(item_id),
    policy=ITEM_POLICY,
    title=views.title,
    wording=_read_sent_words,
    show=callbacks.ShowInboxItem,
    show_list=callbacks.ShowInbox(),
    editing=Editing(
        permission=Permission.MANAGE,
        form=forms.ITEM_FORM,
        to_answers=lambda item: {forms.TEXT: item.html, forms.FILES: item.files},
        editable=_list_editable,
        save=_save_item,
    ),
    removal=Removal(delete=services.delete),
    files=lambda item: item.files.split(),
)

ANSWER = RecordType[InboxAnswer](
    model=InboxAnswer,
    load=lambda context, answer_id: context.store.inbox.find_answer(answer_id),
    policy=ANSWER_POLICY,
    title=views.title,
    show=callbacks.ShowInboxAnswer,
    show_list=callbacks.ShowInbox(),
    show_parent=lambda answer: callbacks.ShowInboxItem(answer.item_id),
    editing=Editing(
        permission=Permission.MANAGE,
        form=forms.ANSWER_FORM,
        to_answers=lambda answer: {
            forms.ANSWER_TEXT: answer.html,
            forms.ANSWER_FILES: answer.files,
        },
        save=_save_answer,
    ),
    removal=Removal(delete=_delete_answer),
    messages=Messages(
        audience=lambda _context, answer: Audience(person_ids=[answer.recipient_id]),
        notice=services.answer_notice,
    ),
    files=lambda answer: answer.files.split(),
)

routes = Routes(Permission.MANAGE, section=callbacks.ShowInbox, marker=Marker.MESSAGE)
routes.tab(
    MenuSection.MESSAGES,
    callbacks.ShowInbox(),
    "menu-inbox",
    2,
    count=lambda request: request.store.inbox.count_open(),
)
routes.job(
    services.NOTIFY_JOB,
    services.notify_staff,
    Text("failed-job-tell-inbox-item"),
    about="inbox_item",
)


# For staff


@routes.page(callbacks.ShowInbox, path="/inbox")
def show_inbox(request: Request) -> Screen:
    """List the open items, oldest first, and then the closed ones, newest first."""
    items = request.store.inbox.list_sent()
    find_link = cache(partial(views.find_subject_link, request))  # many items share a subject

    def to_row(item: InboxItem) -> Row:
        return views.list_row(request, item, find_link(item.subject))

    nothing_waits = None
    if not any(item.state is ItemState.OPEN for item in items):
        nothing_waits = Callout("neutral", Text("inbox-none"), text=Text("inbox-none-hint"))
    return screen(
        Heading(Text("menu-messages")),
        nothing_waits,
        Table(items, to_row, in_chat=Table(items, partial(views.chat_list_row, request))),
        buttons=[*list_tabs(request, callbacks.ShowInbox()), menu_button()],
        source=callbacks.ShowInbox(),
    )


@routes.page(callbacks.ShowInboxItem, path="/inbox/{}")
def show_item(request: Request, inbox_item: InboxItem) -> Screen:
    item = inbox_item
    link = views.find_subject_link(request, item.subject)
    choices = list_choices(request, item)

    conversation: list[Block] = []
    if link is not None:
        caption = by_channel(elsewhere=Text("inbox-thread"))
        conversation.append(Heading(caption, link=Button(link.kind, link.show)))
    conversation.append(views.thread(request, item, request.store.inbox.list_answers(item.id)))
    blocks = views.with_context(request, item, conversation)
    blocks.append(views.describe_filing(request, item, choices))
    blocks += views.filing_part(request, item, choices).blocks

    heading = replace(views.item_heading(item, link), status=views.status(item))
    item_card = card(request, item, *blocks, heading=heading, edit_row=1)
    return item_card.prepend_buttons(*views.action_buttons(request, item))


def _show_changed(request: Request, item: InboxItem) -> Screen:
    return show_item(request, ITEM.get(request, item.id)).shown_as(ReplyKind.CARD)


def _list_filings(_request: Request, inbox_item: InboxItem) -> list[str]:
    return sorted(inbox_item.filed_keys)


@routes.button(callbacks.SetItemClosed, refresh=show_item, rests_on=_list_filings)
def set_closed(request: Request, inbox_item: InboxItem, enabled: int) -> Screen:
    """Close an item if `enabled` is 1; otherwise reopen it and take back its filings.

    The sender is not told.
    """
    if enabled:
        services.set_state(request, inbox_item, ItemState.CLOSED)
    else:
        services.set_state(request, filing.take_back(request, inbox_item), ItemState.OPEN)
    return _show_changed(request, inbox_item)


@routes.button(callbacks.FileItem, refresh=show_item, rests_on=filing.list_replaced_answer)
def file_item(request: Request, inbox_item: InboxItem, choice: callbacks.ChoiceKey) -> Screen:
    """File an item as its sender's answer, and close it. A second press changes nothing."""
    choices_by_key = {offered.key: offered for offered in list_choices(request, inbox_item)}
    if choice not in inbox_item.filed_keys:
        if choice not in choices_by_key:
            raise Refusal("inbox-cannot-file")
        filed = filing.file(request, inbox_item, choices_by_key[choice])
        services.set_state(request, filed, ItemState.CLOSED)
    return _show_changed(request, inbox_item)


def review_answer(_request: Request, inbox_item: InboxItem) -> Review:
    return forms.review_answer(views.sender(inbox_item))


@routes.form(
    callbacks.AnswerItem,
    forms.ANSWER_FORM,
    refresh=show_item,
    preview=review_answer,
)
def submit_answer(request: Request, inbox_item: InboxItem, answers: Answers) -> Screen:
    return services.answer(request, inbox_item, forms.answer(answers))


@staff_only
def list_tasks(request: Request) -> list[Task]:
    oldest = request.store.inbox.find_oldest_open()
    if oldest is None:
        return []
    button = Button(Text("inbox-task-button"), callbacks.ShowInbox())
    detail = Text.of("inbox-task-quote", name=oldest.name, text=views.title(oldest))
    count = request.store.inbox.count_open()
    task = Task(None, Text.of("inbox-task", count=count), button, detail=detail, icon=Icon.MAIL)
    if count == 1:
        title = Text.of("inbox-task-sender", name=views.sender_name(oldest))
        words = Text.of("inbox-task-words", text=views.title(oldest))
        task = replace(task, in_chat=Row(title, [words], link=callbacks.ShowInboxItem(oldest.id)))
    return [replace(task, has_confidential_detail=confidential.is_confidential(request, oldest))]


# For senders


@routes.page(
    callbacks.ShowInboxAnswer, permission=_ANYBODY, path="/answers/{}", allows_email_link=True
)
def show_answer(request: Request, inbox_answer: InboxAnswer) -> Screen:
    item = ITEM.get(request, inbox_answer.item_id)
    if request.actor.link_subject is not None:  # an emailed link must not lead to an invitation
        inbox_answer = replace(
            inbox_answer, html=mask_invitations(request.store, inbox_answer.html)
        )
    meta = [Meta(Icon.CLOCK, Capitalised(dates.weekday_and_time(request, inbox_answer.sent_at)))]
    if request.actor.is_organiser:
        meta.append(Meta(Icon.PERSON, inbox_answer.author_name))
        meta.append(Meta(Icon.MAIL, Text.of("inbox-to", name=views.sender(item))))
    heading = Heading(Text.of("inbox-answer-heading", count=item.message_count), meta=meta)
    answer_card = card(request, inbox_answer, views.formatted(inbox_answer.html), heading=heading)
    if request.actor.is_organiser:
        return answer_card
    return replace(answer_card, buttons=(views.write_button(), menu_button()))


def _find_topic(request: Request, topic: Topic, topic_number: int) -> Subject | None:
    """Return the record that the user writes about, whose id is `topic_number`.

    Raises:
        Refusal: Unless they may see it.
    """
    if topic is Topic.GENERAL:
        return None
    subject = Subject(topic.name.lower(), topic_number)
    if subject.type in request.app.features.record_types:
        access.check_may_read(request, subject)
    elif link := views.find_subject_link(request, subject):
        authorise_callback(request, link.show)
    return subject


def open_writing(request: Request, topic: Topic, topic_number: int) -> Answers:
    """Check the topic, and hide the question about files from a stranger."""
    _find_topic(request, topic, topic_number)
    if services.is_stranger(request):
        return FormState().hiding(forms.FILES)
    return {}


def show_topic(request: Request, topic: Topic, topic_number: int) -> Screen:
    """Return the card of what the user would write about, or else their home screen."""
    link = views.find_subject_link(request, _find_topic(request, topic, topic_number))
    if link is None:
        return request.app.show_home(request, None)
    return request.app.routes[type(link.show)].read_only_handler(request, link.show)


@routes.form(
    callbacks.WriteToOrganisers,
    forms.ITEM_FORM,
    permission=_ANYBODY,
    refresh=show_topic,
    initial=open_writing,
)
def submit_message(request: Request, topic: Topic, topic_number: int, answers: Answers) -> Screen:
    subject = _find_topic(request, topic, topic_number)
    item = services.send_form(request, subject, forms.message(answers))
    if request.actor.is_organiser:
        request.store.changes.add(Subject.of(item), Action.CREATED, request.actor.id, request.now)
        return show_item(request, item)
    return views.receipt(request, item).append_buttons(menu_button())


def check_own_message(request: Request, inbox_item_id: int) -> None:
    """Refuse a button of an offer unless its message is the user's, and has not expired unsent."""
    try:
        authorise(request, _ANYBODY, {ITEM.name: inbox_item_id})
    except Refusal:
        raise Refusal("inbox-offer-expired") from None


def show_offer(request: Request, inbox_item: InboxItem) -> Screen:
    """Ask whether to send a held item, or say that it has been sent."""
    if inbox_item.state is ItemState.HELD:
        shown = views.offer(request, inbox_item)
    else:
        shown = views.receipt(request, inbox_item).append_buttons(menu_button())
    return shown.shown_as(ReplyKind.CARD)


@routes.button(
    callbacks.SendToOrganisers, permission=_ANYBODY, refresh=show_offer, authorise=check_own_message
)
def send_held(request: Request, inbox_item: InboxItem) -> Screen:
    if inbox_item.state is ItemState.HELD:
        receipt = views.receipt(request, services.send(request, inbox_item))
        redrawn = receipt.append_buttons(menu_button()).shown_as(ReplyKind.CARD)
        shown = _above_open_form(request, receipt) or redrawn
        return shown.with_toast(Text("inbox-sent-toast"))
    return show_offer(request, inbox_item)


@routes.button(
    callbacks.FillForm, only_opens=True, refresh=show_open_form, authorise=check_own_message
)
def fill_form(request: Request, inbox_item: InboxItem, callback: callbacks.FillForm) -> Screen:
    """Open a form with what a message says, and let an edit of it reach the draft."""
    draft = Draft(callback.form_name, callback.form_subject)
    message = RichText(inbox_item.html, inbox_item.files)
    return open_form_to_read(request, draft, message, inbox_item.written_at, Subject.of(inbox_item))


def _above_open_form(request: Request, receipt: Screen) -> Screen | None:
    """Show a receipt above the question that still awaits an answer in the chat, if one does."""
    draft = request.store.drafts.find_open(request.actor.id)
    if draft is None or request.sender.session:
        return None
    try:
        authorise_form(request, draft.form, draft.subject)
    except Refusal:
        return None
    return show_step(request, fit_to_form(request, draft)).prepend(*receipt.blocks)


routes.menu_entry(
    callbacks.WriteToOrganisers(),
    "inbox-write",
    80,
    permission=_ANYBODY,
    is_hidden=lambda request: request.actor.is_organiser,
)


def take_reply(request: Request, message: FreeMessage) -> Screen | None:
    """Put a reply to a notice in the inbox; return None for any other message."""
    if message.quote is None:
        return None
    return services.receive(request, message)


FEATURE = routes.feature(
    ITEM, ANSWER, hooks=Feature(tasks=(list_tasks,), message_handlers=(take_reply,))
)
FALLBACK = Feature(message_handlers=(services.offer,))
"""Offers to send the organisers a message that no feature has taken. It is registered last."""
