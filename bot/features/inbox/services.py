"""Takes messages into the inbox, tells staff of them, and sends the answers.

The two ways in, `receive` and `hold`, are described in the package's docstring.
"""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import timedelta
from html import escape

from bot.features.inbox import confidential, filing, views
from bot.features.inbox.choices import list_choices
from bot.features.inbox.models import MAX_TEXT_CHARS, InboxAnswer, InboxItem, ItemState
from bot.framework.feature import FreeMessage, Quote, SourceEmail
from bot.framework.forms.questions import MAX_FILES
from bot.framework.invitation_links import has_invitation
from bot.framework.messages import MessageKind, SentMessage
from bot.framework.permissions import Permission, Role
from bot.framework.records import access
from bot.framework.records.declaration import type_of
from bot.framework.records.editing import created
from bot.framework.records.models import Subject
from bot.framework.request import Context, JobContext, Request
from bot.framework.screen import ReplyKind, Screen, Text, screen
from bot.lib.address import EMAIL, TELEGRAM
from bot.lib.parsing.rich_text import RichText, reveal_links, sanitise_html, strip_html
from bot.lib.parsing.text import shorten
from bot.lib.refusal import Refusal

NOTIFY_JOB = "notify of inbox item"
DAILY_ITEMS = 30
"""The most items from one address in a day. The limit stops a loop with an autoresponder."""
STRANGER_DAILY_ITEMS = 5
"""The same for a stranger, and for unverified emails in a member's name, which count apart."""
DAILY_HELD_MESSAGES = 200
"""The most messages from one address in a day that are stored until their sender decides."""
STRANGER_DAILY_HELD_MESSAGES = 50
PARTS_DELAY = timedelta(seconds=3)
"""How long it takes for all parts of an album or a long paste to arrive."""
EMAIL_RECEIPT_PAUSE = timedelta(minutes=2)
"""The least time between two emailed receipts on one subject. It ends a loop with a robot."""


def _current_notice(context: Context, _person_id: int, subject: Subject) -> Screen | bool:
    """Rebuild a queued notice just before it is sent, or drop it if the item is no longer open."""
    item: InboxItem = access.load(context, subject)
    if item.state is not ItemState.OPEN:
        return False
    return views.staff_notice(context, item, list_choices(context, item))


def _emailed_notice(context: Context, person_id: int, subject: Subject) -> Screen | bool:
    """Only point to an item that may be confidential: no email quotes it."""
    item: InboxItem = access.load(context, subject)
    confidentiality = confidential.find_for_item(context, item)
    if item.state is ItemState.OPEN and confidentiality:
        return views.notice_without_words(context, item, confidentiality.withheld_note)
    return _current_notice(context, person_id, subject)


def _restate_notice(request: Request, card: SentMessage) -> Screen:
    item: InboxItem = access.load(request, card.subject)
    return views.staff_notice(request, item, list_choices(request, item))


NEW_ITEM = MessageKind(
    "inbox item",
    before_send=_current_notice,
    before_email=_emailed_notice,
    keeps_old_values=True,
    restate=_restate_notice,
)
EMAIL_RECEIPT = MessageKind("inbox receipt", permission=Permission.PUBLIC)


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
    if subject is None:
        return item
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


def find_earlier_parts(request: Request, message: FreeMessage) -> InboxItem | None:
    """Return the item with the start of this album or long paste, if it has room for the rest."""
    if request.first_part_at is None:
        return None
    item = request.store.inbox.find_latest(request.actor.id)
    if item is None or item.changed_at < request.first_part_at:  # the start went elsewhere
        return None
    if item.state is ItemState.CLOSED or item.email_ids:
        return None
    if len(item.files.split()) + len(message.content.files) > MAX_FILES:
        return None
    if len(strip_html(item.html + message.content.html)) >= MAX_TEXT_CHARS:
        return None
    return item


def add_part(request: Request, message: FreeMessage) -> None:
    """Add a later part of an album or a long paste to the item of its start, held or sent."""
    item = find_earlier_parts(request, message)
    if item is None or item.state is ItemState.HELD:
        hold(request, message)
    else:
        send(request, _with_content(request, item, _content_of(request, message)))


def hold(request: Request, message: FreeMessage, subject: Subject | None = None) -> InboxItem:
    """Keep a message, which may be a reply about `subject`, until its sender agrees to send it.

    Raises:
        Refusal: If the sender is at their daily limit, or is a stranger and sends a file.
    """
    limit = STRANGER_DAILY_HELD_MESSAGES if is_stranger(request) else DAILY_HELD_MESSAGES
    _use_quota(request, "held message", limit)
    item = find_earlier_parts(request, message) or new_item(request, request.actor.id, subject)
    if request.actor.is_organiser:
        # What staff forward becomes their own words, and its "tomorrow" keeps its meaning.
        held = _with_content(request, item, message.content)
        held = replace(held, written_at=message.written_at or request.now)
    else:
        held = _with_content(request, item, _content_of(request, message))
    held = request.store.inbox.save(held)
    request.link_message(held, held.html.removeprefix(item.html).strip())
    return held


def offer(request: Request, message: FreeMessage, subject: Subject | None = None) -> Screen:
    """Answer a message that no feature has taken, or a reply about `subject` that must wait.

    The offer stays in the chat, so that one can answer an invitation first and send it afterwards.
    """
    return views.offer(request, hold(request, message, subject)).shown_as(ReplyKind.HANDOUT)


def is_held(record: object) -> bool:
    """Return whether a record is a message that nobody has got yet."""
    return isinstance(record, InboxItem) and record.state is ItemState.HELD


def mend_held(request: Request, held: InboxItem, html: str) -> Screen:
    """Give a held message the words to which its sender has edited it, and offer it again."""
    mended = request.store.inbox.save(replace(held, html=html))
    return views.offer(request, mended).shown_as(ReplyKind.HANDOUT)


def offer_in_form(request: Request, message: FreeMessage) -> Screen:
    """Return what a form's step adds to offer a message that cannot be its answer."""
    return screen(
        Text("inbox-unsent"), buttons=[views.send_button(hold(request, message)).as_fallback()]
    )


def send(request: Request, item: InboxItem) -> InboxItem:
    """Save an item as open, and tell staff as soon as all its parts can have arrived.

    Raises:
        Refusal: If the item is new and its sender is at their daily limit.
    """
    is_new = not item.id or item.state is ItemState.HELD
    if is_new and item.is_unverified:
        _use_quota(request, "unverified item", STRANGER_DAILY_ITEMS)
    elif is_new:
        limit = STRANGER_DAILY_ITEMS if is_stranger(request) else DAILY_ITEMS
        _use_quota(request, "item", limit)
    if is_stranger(request):  # staff must see where a link leads before they follow it
        item = replace(item, html=reveal_links(item.html))
    item = request.store.inbox.save(replace(item, state=ItemState.OPEN, changed_at=request.now))
    request.link_message(item)
    if is_new:
        request.audit("organisers written to", inbox_item=item.id)
    request.store.jobs.schedule_no_later(NOTIFY_JOB, str(item.id), request.now + PARTS_DELAY)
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
    """Take a reply or an email into the inbox at once, and return the receipt.

    There are three special cases:

    * An organiser's reply to somebody else's item is sent to that person as the answer.
    * The offer "Send this to the organisers?" is no notice, so a reply to it gets its own offer.
    * A reply in the chat that needs a warning, as one to an anonymous poll does, is only offered.

    An email gets its receipt through the outbox, so that a reply to the receipt finds the subject.
    The result is then None.
    """
    quote = message.quote or Quote("", None)
    quoted_item = _find_item(request, quote.subject)
    if quoted_item is not None:
        if quoted_item.state is ItemState.HELD:
            return offer(request, message)
        if request.actor.is_organiser and quoted_item.person_id != request.actor.id:
            return _answer_by_reply(request, quoted_item, message)

    item = _new_reply(request, quote, quoted_item)
    if message.email:
        _receive_email(request, item, message.content, message.email)
        return None
    if quoted_item is None and views.find_reply_warning(request, item):
        return offer(request, message, item.subject)
    saved = send(request, _with_content(request, item, _content_of(request, message)))
    return views.reply_receipt(request, saved)


def _new_reply(request: Request, quote: Quote, quoted_item: InboxItem | None) -> InboxItem:
    """Return an unsaved item with the subject or the words of the notice that it replies to."""
    subject = None
    quoted = shorten(quote.text, views.MAX_QUOTE_CHARS)
    if quoted_item is not None:
        subject = quoted_item.subject
    elif views.find_subject_link(request, quote.subject) is not None:
        subject = quote.subject
        quoted = ""  # the link to the subject's card tells staff what the message is about
    if quote.is_excerpt:
        quoted = shorten(quote.text, MAX_TEXT_CHARS)
    return replace(new_item(request, request.actor.id, subject), quoted=quoted)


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
    """Send an email as a new item, and queue the receipt.

    If some of its files are not taken, the item names them to staff and the receipt says why.
    """
    refused_files = email.rejected_names
    reason_key = "email-files-resend"
    if is_stranger(request):
        refused_files = (*refused_files, *email.file_names)
        reason_key = "inbox-text-only"
        content = RichText(content.html)
    names = shorten(", ".join(refused_files), views.MAX_QUOTE_CHARS)
    if refused_files:
        note = request.app.in_default_language(Text.of("email-files-refused", names=names))
        content = replace(content, html=f"{content.html}\n\n{escape(note, quote=False)}")
    emailed = replace(
        _with_content(request, item, content),
        email_ids=email.message_id or "-",
        email_subject=email.subject,
        is_unverified=email.is_unverified,
    )
    saved = send(request, emailed)
    if content.file:  # staff will see them, and no search finds a code in a screenshot
        request.store.accounts.delete_codes_sent_to(request.actor.address.value)
    rate_limits = request.store.rate_limits
    address_hash = request.app.hash_address(request.actor.address.value)
    pause_key = f"{address_hash}:{item.subject_type}:{item.subject_id}:{email.is_unverified}"
    if rate_limits.count("inbox receipt", pause_key, request.now) and not refused_files:
        return
    rate_limits.add("inbox receipt", pause_key, request.now + EMAIL_RECEIPT_PAUSE)
    receipt = views.receipt(request, saved)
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
    request.link_message(subject)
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
    request.redraw_cards(item)


def save_edit(request: Request, item: InboxItem, content: RichText) -> None:
    """Save an edited item. The notices that staff have stay, unless they carry a removed file.

    Raises:
        Refusal: If the user has added a file to somebody else's message.
    """
    has_new_files = not set(content.files) <= set(item.files.split())
    if has_new_files and item.person_id != request.actor.id:
        raise Refusal("inbox-files-not-theirs")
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
    """Save an edited answer, which staff see under its editor's name from then on."""
    item = access.load(request, Subject("inbox_item", inbox_answer.item_id))
    _check_invitation(request, item, content)
    request.store.inbox.update_answer(inbox_answer.id, request.actor.id, content.html, content.file)
