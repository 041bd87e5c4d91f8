"""Takes messages into the inbox, tells staff of them, and sends the answers.

The two ways in, `receive` and `hold`, are described in the package's docstring.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import replace
from datetime import datetime, timedelta
from html import escape

from bot.features.inbox import figures, filing, views
from bot.features.inbox.callbacks import SendToOrganisers
from bot.features.inbox.choices import list_choices
from bot.features.inbox.models import JOIN_WINDOW, MAX_TEXT_CHARS, InboxAnswer, InboxItem, ItemState
from bot.framework.feature import FreeMessage, Quote, SourceEmail
from bot.framework.forms.questions import MAX_FILES
from bot.framework.invitation_links import has_invitation
from bot.framework.messages import MessageKind
from bot.framework.permissions import Role
from bot.framework.records import access
from bot.framework.records.declaration import type_of
from bot.framework.records.editing import created
from bot.framework.records.models import Subject
from bot.framework.request import Context, JobContext, Request
from bot.framework.screen import Screen, Text, screen
from bot.lib.address import EMAIL, TELEGRAM
from bot.lib.parsing.rich_text import RichText, sanitise_html, strip_html
from bot.lib.parsing.text_folding import fold_words
from bot.lib.refusal import Refusal
from bot.lib.vocabulary import messages as vocabulary

NOTIFY_JOB = "notify of inbox item"
DAILY_ITEMS = 30
"""The most items from one address in a day. The limit stops a loop with an autoresponder."""
STRANGER_DAILY_ITEMS = 5
"""The same for a stranger, and for unverified emails in a member's name, which count apart."""
STRANGER_DAILY_HELD_MESSAGES = 50
MAX_JOINED_MESSAGES = 20
MAX_BARE_ANSWER_WORDS = 3
PARTS_DELAY = timedelta(seconds=3)
"""How long it takes for all parts of an album or a long paste to arrive."""
OFFER_WINDOW = timedelta(hours=1)
"""For how long a typed "yes" answers the offer to send a message."""


def _current_notice(context: Context, _person_id: int, subject: Subject) -> Screen | bool:
    """Rebuild a queued notice just before it is sent, or drop it if the item is no longer open."""
    item: InboxItem = access.load(context, subject)
    if item.state is not ItemState.OPEN:
        return False
    return views.staff_notice(context, item, list_choices(context, item))


def _emailed_notice(context: Context, person_id: int, subject: Subject) -> Screen | bool:
    """Only point to an item that may have figures: no email contains those."""
    item: InboxItem = access.load(context, subject)
    if item.state is ItemState.OPEN and figures.may_have_figures(context, item):
        return views.notice_without_words(context, item)
    return _current_notice(context, person_id, subject)


NEW_ITEM = MessageKind("inbox item", before_send=_current_notice, before_email=_emailed_notice)
EMAIL_RECEIPT = MessageKind("inbox receipt")


def is_stranger(request: Request) -> bool:
    """Return whether the user has only roles that anybody can give themselves."""
    return request.actor.roles <= {Role.PERSON, Role.APPLICANT}


def _use_quota(request: Request, kind: str, limit: int) -> None:
    """Count against a daily limit by address, so that erasing oneself does not reset it."""
    key = request.app.hash_address(request.actor.address.value)
    try:
        request.use_daily_quota(kind, key, limit)
    except Refusal:
        raise Refusal("inbox-enough") from None


def new_item(context: Context, person_id: int, subject: Subject | None = None) -> InboxItem:
    """Return an unsaved item without messages."""
    organisations = context.store.organisations.list_for_person(person_id)
    item = InboxItem(
        person_id=person_id,
        organisation=", ".join(organisation.name for organisation in organisations),
        state=ItemState.HELD,
        written_at=context.now,
        changed_at=context.now,
    )
    return _with_subject(item, subject)


def _with_subject(item: InboxItem, subject: Subject | None) -> InboxItem:
    if subject is None:
        return replace(item, subject_type=None, subject_id=None)
    return replace(item, subject_type=subject.type, subject_id=subject.id)


def mark_as_forwarded(context: Context, html: str, author: str) -> str:
    """Quote a forwarded text under its author's name, so that nobody takes it for the sender's."""
    label = context.app.in_default_language(Text.of("inbox-forwarded", author=author))
    heading = f"<i>{escape(label, quote=False)}</i>"
    if not html:
        return heading
    unquoted = re.sub("</?blockquote[^>]*>", "", sanitise_html(html))  # quotations do not nest
    return f"{heading}\n<blockquote>{unquoted}</blockquote>"


def _content_of(context: Context, message: FreeMessage) -> RichText:
    if message.forwarded_from is None:
        return message.content
    html = mark_as_forwarded(context, message.content.html, message.forwarded_from)
    return replace(message.content, html=html)


def _with_content(request: Request, item: InboxItem, content: RichText) -> InboxItem:
    """Return an item with one more message; raise Refusal if a stranger sends a file."""
    if content.file and is_stranger(request):
        raise Refusal("inbox-text-only")
    new_html = sanitise_html(content.html)
    # Each file of an album may repeat the album's caption.
    is_repeated_caption = bool(content.file) and item.html.endswith(new_html)
    html = item.html if is_repeated_caption else f"{item.html}\n\n{new_html}".strip()
    distinct_files = dict.fromkeys([*item.files.split(), *content.files])
    return replace(
        item,
        html=html,
        files=" ".join(distinct_files),
        message_count=item.message_count + 1,
        written_at=request.now,
        changed_at=request.now,
    )


def _is_just_before(
    request: Request, at: datetime, message: FreeMessage, window: timedelta = JOIN_WINDOW
) -> bool:
    """Return whether a message comes within `window` after `at`, with no action in between.

    An action is a pressed button or a command. Nothing on the website follows on in this way.
    """
    if request.sender.session:
        return False
    last_action_at = None if message.email else request.last_action_at
    if last_action_at is not None and last_action_at > at:
        return False
    return request.now - at <= window


def _find_previous(
    request: Request, message: FreeMessage, window: timedelta = JOIN_WINDOW
) -> InboxItem | None:
    """Return the user's unclosed item that came the same way just before a message."""
    item = request.store.inbox.find_latest(request.actor.id)
    if item is None or item.state is ItemState.CLOSED:
        return None
    if not _came_same_way(item, message):
        return None
    if not _is_just_before(request, item.changed_at, message, window):
        return None
    return item


def _came_same_way(item: InboxItem, message: FreeMessage) -> bool:
    """Return whether neither is an email, or both are emails and equally trusted."""
    if message.email is None:
        return not item.email_ids
    return bool(item.email_ids) and item.is_unverified == message.email.is_unverified


def _find_still_offered(request: Request, message: FreeMessage) -> InboxItem | None:
    """Return a held item of the last hour that a text may be about.

    Any text may be about held files, as "this is the signed scan" is. Only a "yes" is taken to be
    about a held text.
    """
    if message.content.file:
        return None
    item = _find_previous(request, message, OFFER_WINDOW)
    if item is None or item.state is not ItemState.HELD:
        return None
    if item.files or _read_yes_or_no(message):
        return item
    return None


def _find_recent(request: Request, message: FreeMessage) -> InboxItem | None:
    """Return the item that a message joins or, if that is full, a new unsaved one like it."""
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
    """Return the held item that a message sends or declines to send.

    Held files go with the next message: a photo followed by a reply to a notice makes one item.
    A held text may have been only a search, so it goes only if the message says "send".
    """
    yes_or_no = _read_yes_or_no(message)
    window = JOIN_WINDOW if yes_or_no is None else OFFER_WINDOW
    item = _find_previous(request, message, window)
    if item is None or item.state is not ItemState.HELD:
        return None
    says_send = yes_or_no is True and not vocabulary.SEND_WORDS.isdisjoint(_read_words(message))
    if item.files or says_send:
        return item
    return None


def _find_recent_answer(request: Request, message: FreeMessage) -> InboxAnswer | None:
    """Return the answer that the user wrote or received just before a chat message."""
    if message.email:
        return None
    latest = request.store.inbox.find_latest_answer(request.actor.id)
    if latest is not None and _is_just_before(request, latest.sent_at, message):
        return latest
    return None


def _quote_received_answer(request: Request, message: FreeMessage) -> Quote | None:
    """Quote an answer that the user has just received, so that the message is a reply to it."""
    received = _find_recent_answer(request, message)
    if received is None or received.recipient_id != request.actor.id:
        return None
    return Quote(strip_html(received.html), Subject.of(received))


def _read_words(message: FreeMessage) -> set[str]:
    return set(fold_words(strip_html(message.content.html))) - vocabulary.FILLER_WORDS


def _read_yes_or_no(message: FreeMessage) -> bool | None:
    """Return True for a plain "yes" or "send it", False for "no" or "don't send it", else None."""
    words = _read_words(message)
    if message.content.file or message.forwarded_from or not words:
        return None
    if words <= vocabulary.YES_WORDS:
        return True
    has_negation = not words.isdisjoint(vocabulary.NO_WORDS)
    if has_negation and words <= vocabulary.NO_WORDS | vocabulary.WORDS_BESIDE_NO:
        return False
    return None


def is_follow_up(request: Request, message: FreeMessage) -> bool:
    """Return whether a message continues a conversation, or answers the offer to send one."""
    item = _find_previous(request, message)
    if item and item.state is ItemState.OPEN:
        return True
    if _read_yes_or_no(message) is not None and _find_offered(request, message):
        return True
    return _quote_received_answer(request, message) is not None


def hold(
    request: Request, message: FreeMessage, may_follow: Callable[[str], bool] = lambda _text: True
) -> InboxItem:
    """Keep a message, after those just before it, until its sender agrees to send it.

    An organiser's message right after her answer is kept for the same recipient. Each such text
    is kept apart, so that a button never sends what she searched for later.

    Args:
        may_follow: Tells whether it belongs with a held text. One search does not continue another.

    Raises:
        Refusal: If a stranger sends a file or is at their daily limit.
    """
    if is_stranger(request):
        _use_quota(request, "held message", STRANGER_DAILY_HELD_MESSAGES)
    subject = None
    if request.actor.is_organiser:
        recent_answer = _find_recent_answer(request, message)
        if recent_answer is not None:
            subject = Subject("inbox_item", recent_answer.item_id)
    item = _find_recent(request, message)
    if item is not None and not (item.files or may_follow(strip_html(item.html))):
        item = None
    if item is None or not _may_join_held(item, message, subject):
        item = new_item(request, request.actor.id, subject)
    return request.store.inbox.save(_with_content(request, item, _content_of(request, message)))


def _may_join_held(item: InboxItem, message: FreeMessage, subject: Subject | None) -> bool:
    if item.state is not ItemState.HELD or item.subject != subject:
        return False
    if subject is None:
        return True
    # After an organiser's answer, only files join files.
    return bool(item.files and message.content.file)


def with_offer(request: Request, shown: Screen, held: InboxItem) -> Screen:
    """Add to the end of a screen the question whether to send a held item, and its button."""
    question = _build_offer(request, held)
    [send_button] = question.buttons
    return shown.append(*question.blocks).append_buttons(send_button.as_fallback())


def with_offer_first(request: Request, shown: Screen, held: InboxItem) -> Screen:
    """Put the question whether to send a held item, and its button, above all else on a screen.

    The button stays when another is pressed, since somebody may both answer and explain.
    """
    question = _build_offer(request, held)
    [send_button] = question.buttons
    shown = shown.prepend(*question.blocks).prepend_buttons(send_button.as_leading())
    return replace(shown, permanent=True, is_protected=True)


def remind_of_unsent(request: Request, response: Screen) -> Screen:
    """Say that a held message is still unsent, after its sender pressed an answer under it.

    Otherwise "Ivanov will come instead" and a press on "Send colleague" would look like one
    act. A word or two, such as "will come", say no more than the answer did.
    """
    held = request.store.inbox.find_latest(request.actor.id)
    if held is None or held.state is not ItemState.HELD or not response.blocks:
        return response
    has_offer = any(isinstance(button.callback, SendToOrganisers) for button in response.buttons)
    if has_offer or len(fold_words(strip_html(held.html))) <= MAX_BARE_ANSWER_WORDS:
        return response
    return response.append(Text("inbox-still-unsent"))


def _build_offer(request: Request, held: InboxItem) -> Screen:
    answered = None
    if held.answered_item_id is not None:
        answered = request.store.inbox.find(held.answered_item_id)
    return views.offer(held, answered, is_staff=request.actor.is_organiser)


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
    """Save an item as open, and tell staff. What is added after that makes one more message.

    Raises:
        Refusal: If the item is new and its sender is at their daily limit.
    """
    is_new = not item.id or item.state is ItemState.HELD
    if is_new and item.is_unverified:
        _use_quota(request, "unverified item", STRANGER_DAILY_ITEMS)
    elif is_new:
        limit = STRANGER_DAILY_ITEMS if is_stranger(request) else DAILY_ITEMS
        _use_quota(request, "item", limit)
    item = request.store.inbox.save(replace(item, state=ItemState.OPEN, changed_at=request.now))
    if is_new:
        request.audit("organisers written to", inbox_item=item.id)
    delay = PARTS_DELAY if is_new else JOIN_WINDOW
    request.store.jobs.schedule_no_later(NOTIFY_JOB, str(item.id), request.now + delay)
    return item


def send_form(request: Request, subject: Subject | None, content: RichText) -> InboxItem:
    if not (content.html or content.file):
        raise Refusal("inbox-empty-message")
    item = new_item(request, request.actor.id, subject)
    return send(request, _with_content(request, item, content))


def notify_staff(job: JobContext) -> None:
    """Send an item to the organisers, unless one of them has closed it meanwhile."""
    item = job.store.inbox.find(int(job.key))
    if item and item.state is ItemState.OPEN:
        job.notify_all(
            job.store.organisers.list_all(),
            views.staff_notice(job, item, list_choices(job, item)),
            kind=NEW_ITEM,
            key=str(item.message_count),
            about=item,
            mentions_id=item.person_id,
            exclude_id=item.person_id,
        )


def receive(request: Request, message: FreeMessage) -> Screen | None:
    """Take a reply, an email or a follow-up into the inbox at once, and return the receipt.

    There are three special cases:

    * An organiser's reply to somebody else's item is sent to that person as the answer.
    * A plain "yes" or "no" to the offer "Send to the organisers?" sends or discards the held item.
    * Any other reply to that offer sends the held item together with the reply. So does a message
      that comes right after held files.

    An email gets its receipt through the outbox, so that a reply to the receipt finds the subject.
    The result is then None.
    """
    quote = message.quote
    previous = _find_previous(request, message)
    continues_open_item = previous is not None and previous.state is ItemState.OPEN
    if quote is None and not continues_open_item:
        quote = _quote_received_answer(request, message)

    quoted_item = _find_item(request, quote.subject) if quote else None
    if quoted_item is not None:
        if request.actor.is_organiser and quoted_item.person_id != request.actor.id:
            return _answer_by_reply(request, quoted_item, message)
        if quoted_item.state is ItemState.HELD:
            return _reply_to_offer(request, message, quoted_item)

    held = _find_offered(request, message)
    if held is not None and quote is None:
        return _reply_to_offer(request, message, held)
    if held is not None and held.answered_item_id is not None:
        held = None  # it is meant for a member, so it must not go along to the organisers
    return _take(request, message, quote, held)


def _reply_to_offer(request: Request, message: FreeMessage, held: InboxItem) -> Screen | None:
    yes_or_no = _read_yes_or_no(message)
    if yes_or_no is True:
        return send_held(request, held)
    if yes_or_no is False:
        return _discard(request, held)
    if held.answered_item_id is not None:
        return offer(request, message)
    return _take(request, message, None, held)


def _discard(request: Request, held: InboxItem) -> Screen:
    request.store.inbox.delete(held.id)
    request.store.files.delete_unused(held.files.split())
    return screen(Text("inbox-not-sent"))


def _take(
    request: Request, message: FreeMessage, quote: Quote | None, held: InboxItem | None
) -> Screen | None:
    """Add a message to the user's open item or to a new one, after sending `held` if given."""
    quoted_subject = quote.subject if quote else None
    quoted_item = _find_item(request, quoted_subject)
    # If the subject has a card, staff see what the message is about without a quotation.
    has_subject_card = (
        quoted_item is None and views.find_subject_link(request, quoted_subject) is not None
    )
    if has_subject_card:
        subject = quoted_subject
    elif quoted_item is not None:
        subject = quoted_item.subject
    else:
        subject = None

    if held is not None:
        send(request, _with_subject(held, subject))
    item = _find_recent(request, message)
    if item is None or item.state is ItemState.HELD or subject not in {None, item.subject}:
        item = new_item(request, request.actor.id, subject)
    if quote and not item.quoted and (quote.is_excerpt or not has_subject_card):
        limit = MAX_TEXT_CHARS if quote.is_excerpt else views.MAX_QUOTE_CHARS
        item = replace(item, quoted=views.shorten(quote.text, limit))

    if message.email:
        _receive_email(request, item, message.content, message.email)
        return None
    saved = send(request, _with_content(request, item, _content_of(request, message)))
    return views.receipt(request, saved, is_addition=bool(item.id) and held is None)


def _find_item(context: Context, subject: Subject | None) -> InboxItem | None:
    """Return the item that a message is about, itself or through one of its answers."""
    if subject is None:
        return None
    if subject.type == "inbox_item":
        return context.store.inbox.find(subject.id)
    if subject.type == "inbox_answer":
        quoted_answer = context.store.inbox.find_answer(subject.id)
        if quoted_answer is not None:
            return context.store.inbox.find(quoted_answer.item_id)
    return None


def _receive_email(
    request: Request, item: InboxItem, content: RichText, email: SourceEmail
) -> None:
    """Add an email to an item, and queue the receipt.

    If some of its files are not taken, the item names them to staff and the receipt says why.
    """
    refused_files = email.rejected_names
    reason_key = "email-files-resend"
    if is_stranger(request):
        refused_files = (*refused_files, *email.file_names)
        reason_key = "inbox-text-only"
        content = RichText(content.html)
    names = views.shorten(", ".join(refused_files), views.MAX_QUOTE_CHARS)
    if refused_files:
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
    if item.id and not refused_files:  # one receipt for an item ends a loop with an autoresponder
        return
    receipt = views.receipt(request, saved, is_addition=bool(item.id))
    if refused_files:
        files = len(refused_files) if email.is_unverified else names
        receipt = receipt.append(Text.of(reason_key, files=files))
    person = request.store.people.get(item.person_id)
    key = str(saved.message_count)
    request.notify(person, receipt, kind=EMAIL_RECEIPT, key=key, about=saved)
    request.store.emails.prefer_channel_about(person.id, EMAIL, Subject.of(saved))


def _answer_by_reply(request: Request, item: InboxItem, message: FreeMessage) -> Screen:
    if message.email and message.email.is_unverified:
        raise Refusal("inbox-unverified-answer")
    content = replace(message.content, html=sanitise_html(message.content.html))
    answer_card = answer(request, item, content)
    if message.email:
        return screen(Text("inbox-answer-sent"))
    return answer_card


def answer(request: Request, item: InboxItem, content: RichText) -> Screen:
    """Send an answer, by email if the item came that way; close the item; return the card.

    Raises:
        Refusal: If an invitation in it would go by email.
    """
    _check_invitation(request, item, content)
    answer_id = request.store.inbox.add_answer(
        item.id, request.actor.id, content.html, content.file, request.now
    )
    set_state(request, item, ItemState.CLOSED)
    subject = Subject("inbox_answer", answer_id)
    answer_card = created(request, type_of(request, subject), answer_id)
    if item.email_ids:
        request.store.emails.prefer_channel_about(item.person_id, EMAIL, subject)
    return answer_card.prepend(Text("inbox-answer-sent"))


def _check_invitation(request: Request, item: InboxItem, content: RichText) -> None:
    """Refuse an invitation in an answer that goes by email: the bot never emails one."""
    goes_to_chat = request.store.people.is_reachable(item.person_id, (TELEGRAM,))
    if (item.email_ids or not goes_to_chat) and has_invitation(request.store, content.html):
        raise Refusal("inbox-invitation-by-email")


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
    """Save an edited item. The notices that staff have stay, unless they carry a removed file."""
    set_state(request, replace(item, html=content.html, files=content.file), item.state)


def delete(request: Request, item: InboxItem) -> None:
    """Delete an item with its copies and its answers. Those sent stay with the recipient."""
    filing.delete_copies(request, item)
    answers = request.store.inbox.list_answers(item.id)
    request.store.inbox.delete(item.id)
    answer_files = []
    for deleted_answer in answers:
        request.store.changes.erase_values(Subject.of(deleted_answer))
        answer_files += deleted_answer.files.split()
    request.store.files.delete_unused(answer_files)


def answer_notice(context: Context, inbox_answer: InboxAnswer) -> Screen:
    item = access.load(context, Subject("inbox_item", inbox_answer.item_id))
    return views.answer_notice(context, item, inbox_answer)


def save_answer(request: Request, inbox_answer: InboxAnswer, content: RichText) -> None:
    item = access.load(request, Subject("inbox_item", inbox_answer.item_id))
    _check_invitation(request, item, content)
    request.store.inbox.update_answer(inbox_answer.id, content.html, content.file)
