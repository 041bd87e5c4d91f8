"""Takes messages into the inbox, tells staff of them, and sends the answers."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from html import escape

from bot.features.inbox import filing, views
from bot.features.inbox.choices import list_choices
from bot.features.inbox.models import JOIN_WINDOW, MAX_TEXT_CHARS, InboxAnswer, InboxItem, ItemState
from bot.framework.feature import FreeMessage, Quote, SourceEmail
from bot.framework.forms.questions import MAX_FILES
from bot.framework.messages import MessageKind
from bot.framework.permissions import Role
from bot.framework.records import access
from bot.framework.records.declaration import type_of
from bot.framework.records.editing import created
from bot.framework.records.models import Subject
from bot.framework.request import Context, JobContext, Request
from bot.framework.screen import Screen, Text, screen
from bot.lib.address import EMAIL
from bot.lib.parsing.rich_text import RichText, sanitise_html, strip_html
from bot.lib.parsing.text_folding import fold_words
from bot.lib.refusal import Refusal

NOTIFY_JOB = "notify of inbox item"
DAILY_ITEMS = 30
"""It stops a loop with an autoresponder."""
STRANGER_DAILY_ITEMS = 5
"""Also for the emails that only claim to be from a member, which are counted apart."""
STRANGER_DAILY_HELD_MESSAGES = 50
MAX_JOINED_MESSAGES = 20
OFFER_WINDOW = timedelta(hours=1)
"""For how long a typed "yes" answers the offer to send a message."""
_SEND_WORDS = frozenset({"отправить", "отправь", "отправьте", "send"})
_YES_WORDS = _SEND_WORDS | {"да", "yes"}
_NO_WORDS = frozenset({"нет", "не", "no", "not", "don", "dont"})
_WORDS_BESIDE_NO = _SEND_WORDS | {
    "надо",
    "нужно",
    "отправляй",
    "отправляйте",
    "отправлять",
    "do",
    "t",
}
_FILLER_WORDS = frozenset({"пожалуйста", "спасибо", "организаторам", "please", "thanks", "it"})


def _current_notice(context: Context, _person_id: int, subject: Subject) -> Screen | bool:
    item: InboxItem = access.load(context, subject)
    choices = list_choices(context, item)
    return item.state is ItemState.OPEN and views.staff_notice(context, item, choices)


NEW_ITEM = MessageKind("inbox item", before_send=_current_notice)
EMAIL_RECEIPT = MessageKind("inbox receipt")


def is_stranger(request: Request) -> bool:
    """Return whether the user has only roles that anybody can give themselves."""
    return request.actor.roles <= {Role.PERSON, Role.APPLICANT}


def _use_quota(request: Request, kind: str, limit: int) -> None:
    """Count by address, so that erasing oneself does not reset the limit."""
    key = request.app.hash_address(request.actor.address.value)
    try:
        request.use_daily_quota(kind, key, limit)
    except Refusal:
        raise Refusal("inbox-enough") from None


def new_item(context: Context, person_id: int, subject: Subject | None = None) -> InboxItem:
    """Return an unsaved item without messages."""
    organisations = context.store.organisations.list_for_person(person_id)
    return InboxItem(
        person_id=person_id,
        organisation=", ".join(each.name for each in organisations),
        state=ItemState.HELD,
        written_at=context.now,
        changed_at=context.now,
        subject_type=subject.type if subject else None,
        subject_id=subject.id if subject else None,
    )


def _with_content(request: Request, item: InboxItem, content: RichText) -> InboxItem:
    """Return an item with one more message. Each file of an album may repeat its caption."""
    if content.file and is_stranger(request):
        raise Refusal("inbox-text-only")
    html = sanitise_html(content.html)
    is_repeated = bool(content.file) and item.html.endswith(html)
    return replace(
        item,
        html=item.html if is_repeated else f"{item.html}\n\n{html}".strip(),
        files=" ".join(dict.fromkeys([*item.files.split(), *content.files])),
        message_count=item.message_count + 1,
        written_at=request.now,
        changed_at=request.now,
    )


def _is_just_before(
    request: Request, at: datetime, message: FreeMessage, window: timedelta = JOIN_WINDOW
) -> bool:
    """Return whether a message comes within the window, with no button or command in between."""
    pressed_at = None if message.email else request.last_action_at
    is_interrupted = request.sender.session or (pressed_at and pressed_at > at)
    return request.now - at <= window and not is_interrupted


def _find_previous(
    request: Request, message: FreeMessage, window: timedelta = JOIN_WINDOW
) -> InboxItem | None:
    """Return the user's unclosed item that came the same way just before a message."""
    item, email = request.store.inbox.find_latest(request.actor.id), message.email
    if item is None or item.state is ItemState.CLOSED:
        return None
    if bool(item.email_ids) != bool(email) or (email and email.is_unverified != item.is_unverified):
        return None
    return item if _is_just_before(request, item.changed_at, message, window) else None


def _find_still_offered(request: Request, message: FreeMessage) -> InboxItem | None:
    """Return held files, or a held text after a "yes": the words may be about sending it."""
    item = None if message.content.file else _find_previous(request, message, OFFER_WINDOW)
    if item is None or item.state is not ItemState.HELD:
        return None
    return item if item.files or _read_yes_or_no(message) else None


def _find_recent(request: Request, message: FreeMessage) -> InboxItem | None:
    """Return the item that a message joins; if that is full, an unsaved sequel."""
    item = _find_previous(request, message) or _find_still_offered(request, message)
    if item is None:
        return None
    has_room = (
        item.message_count < MAX_JOINED_MESSAGES
        and len(item.files.split()) + len(message.content.files) <= MAX_FILES
        and len(strip_html(item.html + message.content.html)) < MAX_TEXT_CHARS
    )
    if has_room:
        return item
    return replace(new_item(request, item.person_id, item.subject), state=item.state)


def _find_offered(request: Request, message: FreeMessage) -> InboxItem | None:
    """Return the held item that a message takes along, or says to send or not to send.

    A held text may have been only a search, so it goes for the word "send" and for nothing less.
    """
    window = JOIN_WINDOW if _read_yes_or_no(message) is None else OFFER_WINDOW
    item = _find_previous(request, message, window)
    if item is None or item.state is not ItemState.HELD:
        return None
    is_told_to_send = _read_yes_or_no(message) and _read_words(message) & _SEND_WORDS
    return item if item.files or is_told_to_send else None


def _find_recent_answer(request: Request, message: FreeMessage) -> InboxAnswer | None:
    """Return the answer that the user wrote or received just before a chat message."""
    sent = None if message.email else request.store.inbox.find_latest_answer(request.actor.id)
    return sent if sent and _is_just_before(request, sent.sent_at, message) else None


def _quote_received_answer(request: Request, message: FreeMessage) -> Quote | None:
    """What is typed right after the organisers' answer is a reply to it."""
    sent = _find_recent_answer(request, message)
    if sent is None or sent.recipient_id != request.actor.id:
        return None
    return Quote(strip_html(sent.html), Subject.of(sent))


def _read_words(message: FreeMessage) -> set[str]:
    return {*fold_words(strip_html(message.content.html))} - _FILLER_WORDS


def _read_yes_or_no(message: FreeMessage) -> bool | None:
    """Return True for a plain "yes" or "send it", False for "no" or "don't send it", else None."""
    words = _read_words(message)
    if message.content.file or not words:
        return None
    if words <= _YES_WORDS:
        return True
    return False if words & _NO_WORDS and words <= _NO_WORDS | _WORDS_BESIDE_NO else None


def is_follow_up(request: Request, message: FreeMessage) -> bool:
    """Return whether a message continues a conversation, or answers the offer to send one."""
    item = _find_previous(request, message)
    if item and item.state is ItemState.OPEN:
        return True
    if _read_yes_or_no(message) is not None and _find_offered(request, message):
        return True
    return _quote_received_answer(request, message) is not None


def hold(request: Request, message: FreeMessage) -> InboxItem:
    """Keep a message, after those just before it, until its sender agrees to send it.

    An organiser's message right after her answer is kept for the same recipient. Each such text
    is kept apart, so that a button never sends what she searched for later.

    Raises:
        Refusal: If a stranger sends a file or is at their daily limit.
    """
    if is_stranger(request):
        _use_quota(request, "held message", STRANGER_DAILY_HELD_MESSAGES)
    sent = _find_recent_answer(request, message) if request.actor.is_organiser else None
    subject = Subject("inbox_item", sent.item_id) if sent else None
    item = _find_recent(request, message)
    is_apart = subject and not (item and item.files and message.content.file)
    if item is None or item.state is not ItemState.HELD or item.subject != subject or is_apart:
        item = new_item(request, request.actor.id, subject)
    return request.store.inbox.save(_with_content(request, item, message.content))


def with_offer(request: Request, shown: Screen, held: InboxItem) -> Screen:
    """Add to a screen the question whether to send a held item, and its button."""
    answered = request.store.inbox.find(held.answered_item_id) if held.answered_item_id else None
    question = views.offer(held, answered, is_staff=request.actor.is_organiser)
    return shown.append(*question.blocks).append_buttons(*question.buttons)


def offer(request: Request, message: FreeMessage) -> Screen:
    """Answer a message that no feature has taken."""
    return with_offer(request, screen(), hold(request, message))


def send_held(request: Request, held: InboxItem) -> Screen:
    """Send a held item to whom its offer named, and return the receipt."""
    if held.answered_item_id and request.actor.is_organiser:
        answered = access.load(request, Subject("inbox_item", held.answered_item_id))
        request.store.inbox.delete(held.id)
        return answer(request, answered, RichText(held.html, held.files))
    return views.receipt(request, send(request, held))


def send(request: Request, item: InboxItem) -> InboxItem:
    """Save an item as open. Staff are told once no further message can join it.

    Raises:
        Refusal: If the item is new and its sender is at their daily limit.
    """
    is_new = not item.id or item.state is ItemState.HELD
    if is_new and item.is_unverified:
        _use_quota(request, "unverified item", STRANGER_DAILY_ITEMS)
    elif is_new:
        _use_quota(request, "item", STRANGER_DAILY_ITEMS if is_stranger(request) else DAILY_ITEMS)
    item = request.store.inbox.save(replace(item, state=ItemState.OPEN, changed_at=request.now))
    if is_new:
        request.audit("organisers written to", inbox_item=item.id)
    request.store.jobs.schedule(NOTIFY_JOB, str(item.id), request.now + JOIN_WINDOW)
    return item


def send_form(request: Request, subject: Subject | None, content: RichText) -> InboxItem:
    if not (content.html or content.file):
        raise Refusal("inbox-empty-message")
    item = new_item(request, request.actor.id, subject)
    return send(request, _with_content(request, item, content))


def notify_staff(job: JobContext) -> None:
    item = job.store.inbox.find(int(job.key))
    if item and item.state is ItemState.OPEN:
        job.notify_all(
            job.store.organisers.list_all(),
            views.staff_notice(job, item, list_choices(job, item)),
            kind=NEW_ITEM,
            about=item,
            mentions_id=item.person_id,
            exclude_id=item.person_id,
            not_before=job.app.calendar.next_sending_time(job.now),
        )


def receive(request: Request, message: FreeMessage) -> Screen | None:
    """Take a reply, an email or a follow-up into the inbox at once, and return the receipt.

    An organiser's reply to an item is its answer instead. An email gets its receipt through the
    outbox, so that a reply to the receipt finds the subject; the result is then None.
    A reply to the offer, or right after it if it has files, takes the held item along.
    """
    quote, previous = message.quote, _find_previous(request, message)
    if not quote and not (previous and previous.state is ItemState.OPEN):
        quote = _quote_received_answer(request, message)
    earlier = _find_item(request, quote.subject if quote else None)
    if earlier and request.actor.is_organiser and earlier.person_id != request.actor.id:
        return _answer_by_reply(request, earlier, message)
    is_offer = earlier is not None and earlier.state is ItemState.HELD
    held = earlier if is_offer else _find_offered(request, message)
    if held and (is_offer or not quote):
        quote, is_yes = None, _read_yes_or_no(message)
        if is_yes is not None:
            return send_held(request, held) if is_yes else _discard(request, held)
        if held.answered_item_id:
            return offer(request, message)
    return _take(request, message, quote, held if held and not held.answered_item_id else None)


def _discard(request: Request, held: InboxItem) -> Screen:
    request.store.inbox.delete(held.id)
    request.store.files.delete_unused(held.files.split())
    return screen(Text("inbox-not-sent"))


def _take(
    request: Request, message: FreeMessage, quote: Quote | None, held: InboxItem | None
) -> Screen | None:
    subject = quote.subject if quote else None
    earlier = _find_item(request, subject)
    is_described = not earlier and views.find_subject_link(request, subject) is not None
    if not is_described:
        subject = earlier.subject if earlier else None
    if held:
        subject_type, subject_id = subject or (None, None)
        send(request, replace(held, subject_type=subject_type, subject_id=subject_id))
    item = _find_recent(request, message)
    if item is None or item.state is ItemState.HELD or subject not in {None, item.subject}:
        item = new_item(request, request.actor.id, subject)
    if quote and not item.quoted and (quote.is_excerpt or not is_described):
        limit = MAX_TEXT_CHARS if quote.is_excerpt else views.MAX_QUOTE_CHARS
        item = replace(item, quoted=views.shorten(quote.text, limit))
    if message.email:
        _receive_email(request, item, message.content, message.email)
        return None
    saved = send(request, _with_content(request, item, message.content))
    return views.receipt(request, saved, is_addition=bool(item.id) and not held)


def _find_item(context: Context, subject: Subject | None) -> InboxItem | None:
    """Return the item that a message is about, itself or through one of its answers."""
    if subject and subject.type == "inbox_answer":
        answer = context.store.inbox.find_answer(subject.id)
        return context.store.inbox.find(answer.item_id) if answer else None
    return (
        context.store.inbox.find(subject.id) if subject and subject.type == "inbox_item" else None
    )


def _receive_email(
    request: Request, item: InboxItem, content: RichText, email: SourceEmail
) -> None:
    """Files that are not taken are named to staff, and the sender is told."""
    left_out, reason = email.rejected_names, "email-files-resend"
    if is_stranger(request):
        left_out, reason = (*left_out, *email.file_names), "inbox-text-only"
        content = RichText(content.html)
    names = views.shorten(", ".join(left_out), views.MAX_QUOTE_CHARS)
    if left_out:
        note = request.app.in_default_language(Text.of("email-files-refused", names=names))
        content = replace(content, html=f"{content.html}\n\n{escape(note, quote=False)}")
    if item.email_ids and email.subject not in f"Re: {item.email_subject}":
        content = replace(content, html=f"{escape(email.subject, quote=False)}\n{content.html}")
    emailed = replace(
        _with_content(request, item, content),
        email_ids=f"{item.email_ids} {email.message_id or '-'}".strip(),
        email_subject=item.email_subject or email.subject,
        is_unverified=email.is_unverified,
    )
    saved = send(request, emailed)
    if content.file:  # staff will see them, and no search finds a code in a screenshot
        request.store.accounts.delete_codes_sent_to(request.actor.address.value)
    if item.id and not left_out:  # one receipt for an item ends a loop with an autoresponder
        return
    receipt = views.receipt(request, saved, is_addition=bool(item.id))
    if left_out:
        files = len(left_out) if email.is_unverified else names
        receipt = receipt.append(Text.of(reason, files=files))
    person, key = request.store.people.get(item.person_id), str(saved.message_count)
    request.notify(person, receipt, kind=EMAIL_RECEIPT, key=key, about=saved)
    request.store.emails.prefer_channel_about(person.id, EMAIL, Subject.of(saved))


def _answer_by_reply(request: Request, item: InboxItem, message: FreeMessage) -> Screen:
    if message.email and message.email.is_unverified:
        raise Refusal("inbox-unverified-answer")
    content = replace(message.content, html=sanitise_html(message.content.html))
    shown = answer(request, item, content)
    return screen(Text("inbox-answer-sent")) if message.email else shown


def answer(request: Request, item: InboxItem, content: RichText) -> Screen:
    """Send an answer, by email if the item came that way; close the item; return the card."""
    answer_id = request.store.inbox.add_answer(
        item.id, request.actor.id, content.html, content.file, request.now
    )
    set_state(request, item, ItemState.CLOSED)
    subject = Subject("inbox_answer", answer_id)
    shown = created(request, type_of(request, subject), answer_id)
    if item.email_ids:
        request.store.emails.prefer_channel_about(item.person_id, EMAIL, subject)
    return shown.prepend(Text("inbox-answer-sent"))


def write_first(request: Request, person_id: int, subject: Subject, content: RichText) -> Screen:
    """Write to somebody who has not written. Their reply comes to the inbox with this subject."""
    item = replace(new_item(request, person_id, subject), state=ItemState.CLOSED)
    return answer(request, request.store.inbox.save(item), content)


def set_state(request: Request, item: InboxItem, state: ItemState) -> None:
    """Save an item in this state, and refresh the other organisers' notices."""
    if state is not item.state:
        request.audit(f"inbox item {state}", inbox_item=item.id)
    request.store.inbox.save(replace(item, state=state))
    request.refresh_live_cards(type_of(request, item).show(item.id))


def save_edit(request: Request, item: InboxItem, content: RichText) -> None:
    """The notices that staff have are left as they are, unless they carry a removed file."""
    set_state(request, replace(item, html=content.html, files=content.file), item.state)


def delete(request: Request, item: InboxItem) -> None:
    """Delete an item with its copies and its answers. Those sent stay with the recipient."""
    filing.delete_copies(request, item)
    answers = request.store.inbox.list_answers(item.id)
    request.store.inbox.delete(item.id)
    for each in answers:
        request.store.changes.erase_values(Subject.of(each))
    request.store.files.delete_unused([file for each in answers for file in each.files.split()])


def answer_notice(context: Context, sent: InboxAnswer) -> Screen:
    item = access.load(context, Subject("inbox_item", sent.item_id))
    return views.answer_notice(context, item, sent)


def save_answer(request: Request, sent: InboxAnswer, content: RichText) -> None:
    request.store.inbox.update_answer(sent.id, content.html, content.file)
