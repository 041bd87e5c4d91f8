"""Dispatches incoming emails to handlers and replies in the same thread."""

from __future__ import annotations

from binascii import a2b_base64
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial

import structlog

from bot.channels.email.channel import EmailChannel, ThreadContext
from bot.channels.email.links import message_subject
from bot.channels.email.parser import IncomingEmail
from bot.channels.email.reply_text import remove_quotation
from bot.features.assembly.models import Meeting
from bot.features.inbox.models import MAX_TEXT_CHARS
from bot.features.meetings.attendance.replies import (
    find_calendar_meeting,
    has_moved_since,
    list_calendar_rsvps,
)
from bot.features.people.models import Person
from bot.framework import email_pace
from bot.framework.app_context import AppContext
from bot.framework.callbacks import Callback
from bot.framework.email_links import NO_SUBJECT, subject_of
from bot.framework.feature import Quote, SourceEmail
from bot.framework.messages import ERROR_NOTICE
from bot.framework.permissions import is_outsider
from bot.framework.rendered import RenderedScreen
from bot.framework.request import Context, Sender
from bot.framework.screen import Text, screen
from bot.framework.stamps import encode_stamped
from bot.lib.parsing.rich_text import strip_html
from bot.lib.parsing.text import normalise_text
from bot.runtime.delivery.channel import DeliveryError
from bot.runtime.file_quota import remaining_bytes
from bot.runtime.file_store import (
    LOCAL_FILE_PREFIX,
    MAX_FILE_BYTES,
    FileStore,
    content_matches_extension,
)
from bot.runtime.inbound.dispatch import Dispatcher
from bot.runtime.inbound.events import (
    ButtonPress,
    EmailReceived,
    IncomingUpdate,
    derive_update_id,
)
from bot.runtime.inbound.masking import CodeMask
from bot.runtime.inbound.reply import Reply
from storage.database import Database
from storage.files import NewFile
from storage.store import Store

MAX_ATTACHMENTS = 10
"""The size of a Telegram album."""

EMAIL_BOT_ID = -1
"""Pseudo bot id under which incoming emails are recorded for deduplication."""

log = structlog.get_logger("veche.mailbox")


@dataclass
class EmailReceiver:
    """Handles incoming emails like chat messages.

    Each is recorded in the transaction that handles it, so a duplicate changes nothing.
    """

    dispatcher: Dispatcher
    database: Database
    app: AppContext
    file_store: FileStore
    channel: EmailChannel
    now: Callable[[], datetime]
    sender_names: tuple[str, ...]
    """The display name and the address in the From header of our emails."""

    async def receive(self, email: IncomingEmail) -> bool:
        """Dispatch an email and save its files if the inbox took it; email any refusal.

        Auto-replies are ignored. A duplicate only saves files that a crash left unsaved. An
        unknown sender only gets sign-in instructions, at most once a day. A listed person who has
        never signed in can write to the organisers too. A calendar's reply is an RSVP; it
        goes to the inbox if it has words of its own or cannot be recorded.

        Returns False if a member's email was not passed on, so staff must read it in the mailbox.
        """
        if email.is_auto_reply or not email.address:
            return email.is_automatic
        on_card = await self.database.read(lambda store: store.people.as_stored(email.sender))
        email = replace(email, address=on_card.value)
        facts = await self.database.read(lambda store: store.people.find_role_facts(on_card))
        person: Person | None
        if facts:
            person = facts.person
            link_subject = None
        else:  # somebody who has never signed in may do only what an emailed link may
            person = await self.database.read(partial(_find_listed_person, email))
            link_subject = NO_SUBJECT
        if person is None:
            if not (email.is_from_list or email.is_automatic):
                await self._reply_to_unknown_sender(email)
            return True
        if email.is_automatic:
            return False
        if email.calendar_status:
            is_recorded, summary = await self._record_calendar_reply(email, person.id)
            if is_recorded and not (email.text or email.attachments):
                return True
            email = replace(email, text=f"{summary}\n\n{email.text}".strip())
        sender = Sender(email.sender, person.name or "", link_subject=link_subject)
        return await self._dispatch(email, sender, person.id)

    async def _dispatch(self, email: IncomingEmail, sender: Sender, person_id: int) -> bool:
        """Hand an email to the handlers, save its files and reply; False if it was not taken."""
        email = await self.database.read(partial(self._mask_secret_codes, email))
        event, files = await self.database.read(partial(self._build_event, email, person_id))
        # Not the Message-ID alone, which a forger could guess and use first.
        update_id = derive_update_id(self._hash_for(email, f"{email.message_id} {email.text}"))
        accepted = [content for file, content in files.items() if file.reference in event.files]
        async with self.file_store.written_ahead(accepted):  # handling queues the receipt
            reply = await self.dispatcher.handle(IncomingUpdate(update_id, 0, sender, event))
            for file, content in files.items():
                if await self.database.read(partial(_is_awaited, file)):
                    await self.file_store.save(file, content)
        if reply is None:  # it is in the inbox, or is a duplicate
            return await self.database.read(
                lambda store: store.inbox.has_email(person_id, email.message_id)
            )
        await self._send_reply(email, reply)
        return not reply.refused

    def _mask_secret_codes(self, email: IncomingEmail, store: Store) -> IncomingEmail:
        """Mask an email. An organiser's keeps invitations, since it may be an answer to a chat."""
        facts = store.people.find_role_facts(email.sender)
        is_from_staff = facts is not None and facts.is_organiser and email.is_verified
        mask = CodeMask(Context(self.now(), store, self.app), keeps_invitations=is_from_staff)
        return replace(
            email,
            subject=mask.text(email.subject),
            text=mask.text(email.text),
            attachments=[(mask.text(name), content) for name, content in email.attachments],
            withheld_names=[mask.text(name) for name in email.withheld_names],
        )

    async def _record_calendar_reply(
        self, email: IncomingEmail, person_id: int
    ) -> tuple[bool, str]:
        """Press a verified sender's RSVP as their emailed link would.

        Returns whether it was recorded, and a line that tells staff what the calendar said.
        """

        def load(store: Store) -> tuple[Meeting | None, dict[Callback, str]]:
            context = Context(self.now(), store, self.app)
            meeting = find_calendar_meeting(context, email.calendar_uid)
            if meeting is None or not email.is_verified:
                return meeting, {}
            if has_moved_since(context, meeting, email.calendar_version):
                return meeting, {}
            rsvps = list_calendar_rsvps(context, meeting, person_id, email.calendar_status)
            return meeting, {rsvp: encode_stamped(context, rsvp) for rsvp in rsvps}

        meeting, rsvps = await self.database.read(load)
        is_recorded = bool(rsvps)
        for position, (rsvp, data) in enumerate(rsvps.items()):
            sender = Sender(email.sender, "", link_subject=subject_of(rsvp))
            key = self._hash_for(email, f"{email.message_id} rsvp {position}")
            press = ButtonPress(data, "")
            reply = await self.dispatcher.handle(
                IncomingUpdate(derive_update_id(key), 0, sender, press)
            )
            if reply is None or reply.refused:
                is_recorded = False
        title = meeting.title if meeting else None
        summary = Text.of("rsvp-from-calendar", status=email.calendar_status, title=title)
        return is_recorded, self.app.in_default_language(summary)

    def report_flagged(self, store: Store) -> None:
        """Tell the organisers, at most once a day, to look at the flagged emails in the mailbox."""
        context = Context(self.now(), store, self.app)
        notice = screen(Text("email-unreadable"))
        context.notify_organisers(notice, kind=ERROR_NOTICE, key=f"email:{context.today}")

    def _build_event(
        self, email: IncomingEmail, person_id: int, store: Store
    ) -> tuple[EmailReceived, dict[NewFile, bytes]]:
        """Return the event and its unsaved files. A shortened text is also attached in full."""
        quote, original = self._find_quote(email, person_id, store)
        text = remove_quotation(email.text[:MAX_TEXT_CHARS], original, self.sender_names)
        is_shortened = len(email.text) > MAX_TEXT_CHARS
        if is_shortened:
            text = f"{text}…\n\n{self.app.in_default_language(Text('inbox-shortened'))}"
        files = self._read_files(email, person_id, store, with_full_text=is_shortened)
        full_text = next(iter(files)) if is_shortened else None
        valid_files = []
        for file, content in files.items():
            if file is full_text or content_matches_extension(file.name, content):
                valid_files.append(file)
        quota = remaining_bytes(
            store, email.sender, self.now(), is_unverified=not email.is_verified, owner_id=person_id
        )
        accepted = _select_files(valid_files, quota)

        if not normalise_text(text):
            text = normalise_text(email.subject) or "—"
        rejected_names = [file.name for file in files if file not in accepted]
        rejected_names += email.withheld_names
        source = SourceEmail(
            email.message_id,
            email.subject,
            is_unverified=not email.is_verified,
            file_names=tuple(file.name for file in accepted),
            rejected_names=tuple(rejected_names),
        )
        references = " ".join(file.reference for file in accepted)
        return EmailReceived(text, source, references, quote), files

    def _read_files(
        self, email: IncomingEmail, person_id: int, store: Store, *, with_full_text: bool
    ) -> dict[NewFile, bytes]:
        """Return the full text, then the attachments. A duplicate gets the same references."""
        contents = [(name, a2b_base64(data)) for name, data in email.attachments]
        if with_full_text:
            contents.insert(0, ("email.txt", email.text.encode("utf-8-sig")))
        files = {}
        is_from_outsider = is_outsider(store, email.sender)
        for number, (name, content) in enumerate(contents):
            size = len(content)
            file_id = self._hash_for(email, f"{email.message_id} {number} {size}")[:32]
            reference = f"document:{LOCAL_FILE_PREFIX}{file_id}"
            file = NewFile(
                reference,
                name,
                size,
                self.now(),
                person_id,
                not email.is_verified,
                is_from_outsider,
            )
            files[file] = content
        return files

    def _find_quote(self, email: IncomingEmail, person_id: int, store: Store) -> tuple[Quote, str]:
        """Return the email being answered and its text; empty unless we sent it to this person."""
        for message_id in email.referenced_ids:
            delivery = store.emails.find_by_message_id(message_id)
            if delivery is None or delivery.person_id != person_id or not delivery.body:
                continue
            sent_html = RenderedScreen.from_json(delivery.body).html
            sent_text = CodeMask(Context(self.now(), store, self.app)).text(strip_html(sent_html))
            subject = message_subject(self.app, delivery)
            known_subject = subject if subject.type else None
            original = self.channel.plain_text(store, email.sender, delivery)
            return Quote(sent_text, known_subject), original
        return Quote("", None), ""

    def _hash_for(self, email: IncomingEmail, value: str) -> str:
        """Return a keyed hash that neither another sender nor a forger of this one can produce."""
        return self.app.hash_address(f"{email.address} {email.is_verified} {value}")

    async def _send_reply(self, email: IncomingEmail, reply: Reply) -> None:
        """Reply in the same thread.

        A sender gets one refusal a day, which prevents loops with autoresponders; a verified one
        also gets one for each set of links to act on. The subject and id of an unverified email
        are not repeated: a forger may have written them.
        """
        buttons = reply.rendered.all_buttons if email.is_verified else ()
        links = "".join(button.data for button in buttons)
        if reply.refused and not await self._claim_daily_reply(email, links):
            return
        thread = ThreadContext(reply.language)
        if email.is_verified:
            thread = replace(thread, in_reply_to=email.message_id, reply_subject=email.subject)
        try:
            await self.channel.send_in_thread(email.sender, reply.rendered, thread)
        except DeliveryError as error:
            log.warning("email reply failed", reason=error.failure.detail)

    async def _reply_to_unknown_sender(self, email: IncomingEmail) -> None:
        """Send sign-in instructions without saving the email.

        The fixed text and the daily limits make forged senders useless for relaying spam.
        """
        has_room = await self.database.read(
            lambda store: email_pace.has_room_for_unlisted(Context(self.now(), store, self.app))
        )
        if not (has_room and await self._claim_daily_reply(email)):
            return
        try:
            await self.channel.reply_to_unknown_sender(email.sender, email.message_id)
        except DeliveryError as error:
            log.warning("reply to unknown sender failed", reason=error.failure.detail)

    async def _claim_daily_reply(self, email: IncomingEmail, links: str = "") -> bool:
        """Record today's reply under a keyed hash of the address; False if there was one."""
        now = self.now()
        update_id = derive_update_id(self._hash_for(email, f"{now.date()}{links}"))
        return await self.database.transaction(
            lambda store: store.handled_updates.mark_handled(EMAIL_BOT_ID, update_id, now)
        )


def _find_listed_person(email: IncomingEmail, store: Store) -> Person | None:
    """Return the sender if they are a meeting's guest or are listed for an organisation."""
    person = store.people.find_by_address(email.sender)
    if person is None:
        return None
    is_guest = store.meetings.list_ids_of_guest(person.id)
    if is_guest or store.organisations.list_for_person(person.id):
        return person
    return None


def _is_awaited(file: NewFile, store: Store) -> bool:
    """Return whether handling an email has used this attachment, which is not saved yet."""
    return store.inbox.lacks_file(file.reference)


def _select_files(files: Iterable[NewFile], bytes_left: int) -> list[NewFile]:
    """Return up to MAX_ATTACHMENTS files, skipping those too large or over the sender's quota."""
    selected = []
    for file in files:
        if file.size <= min(bytes_left, MAX_FILE_BYTES):
            selected.append(file)
            bytes_left -= file.size
    return selected[:MAX_ATTACHMENTS]
