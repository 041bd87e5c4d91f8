"""The reply sent after a commit: how it is shown, its files, its effect on cards."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field, replace
from itertools import chain
from weakref import WeakValueDictionary

from bot.framework.email_links import NO_SUBJECT, subject_of
from bot.framework.i18n import Language
from bot.framework.permissions import Role
from bot.framework.records.models import Subject
from bot.framework.rendered import RenderedScreen
from bot.framework.request import Request
from bot.framework.screen import LazyFile, ReplyKind, Screen, TextFile
from bot.lib.address import Address
from bot.lib.parsing.rich_text import fits_in_message
from bot.lib.refusal import Refusal, require_target
from bot.lib.threads import call_for_future
from bot.runtime.inbound.events import (
    ButtonPress,
    InboundEvent,
    IncomingUpdate,
    MessageEdit,
)
from storage.cards import NewCard

_RENDER_POOL = ThreadPoolExecutor(4, "render")
"""The threads that render files. They are few, because they compete with request handling."""
_RENDER_LOCKS: WeakValueDictionary[Address, asyncio.Lock] = WeakValueDictionary()


@dataclass(frozen=True)
class Reply:
    """A rendered screen with instructions for the channel that shows it."""

    rendered: RenderedScreen
    kind: ReplyKind = ReplyKind.STEP
    file: TextFile | LazyFile | None = None
    receipt_ids: tuple[int, ...] = ()
    """Queued outbox messages to cancel once this reply has arrived."""
    roles: frozenset[Role] = frozenset()
    """The user's roles, which with `language` select the command menu that they should see."""
    language: Language = Language.RU
    has_secret: bool = False
    """Whether this is the receipt of a secret vote; see `Screen.has_secret`."""
    secret_receipt: Reply | None = None
    """A message to send after this one; see `Screen.secret_receipt`."""
    field_errors: Mapping[str, Refusal] = field(default_factory=dict)
    """Why fields of a posted form were rejected, by question key."""
    refused: bool = False
    """Whether the input was rejected, so that the reply starts with the reason."""
    has_marks: bool = False
    """See `Screen.has_marks`."""
    is_for_hasty_press: bool = False
    """Whether it answers a press that `QuickPressGuard` has kept from its handler."""
    takes_text: bool = False
    """Whether the screen has a `TextInput`."""
    first_item: int = 0
    """See `NewCard.first_item`."""
    card: NewCard | None = None
    """What to remember of the message, apart from its id, if it is to follow a record."""

    def as_note(self) -> Reply:
        """Return a copy that is sent below the present screen, which stays usable."""
        return replace(self, kind=self.kind.as_note())

    def can_replace_message(self, press: ButtonPress) -> bool:
        """Return whether the reply can be shown by editing the message that was pressed.

        Whatever its kind, a file or a long text needs a new one.
        """
        if self.kind.needs_new_message:
            return False
        if press.is_on_permanent and not self.kind.redraws:
            return False
        rendered = self.rendered
        has_new_files = rendered.document and not self.kind.redraws
        has_file = has_new_files or self.file or press.is_on_file
        return not (has_file or exceeds_message_limit(rendered))

    def is_permanent_after(self, event: InboundEvent | None) -> bool:
        """Return whether later screens must not overwrite the message that answers `event`.

        A permanent message stays so when it is redrawn, or when only its buttons change.
        """
        if self.kind.is_permanent:
            return True
        is_same_message = self.kind.redraws or not self.rendered.html
        return is_same_message and isinstance(event, ButtonPress) and event.is_on_permanent


def choose_kind(request: Request, response: Screen) -> ReplyKind:
    """Return the screen's kind, or a permanent one if the reply stands in for a queued receipt.

    A card needs no such protection: it goes on showing what was saved.
    """
    if not request.receipt_ids or response.live:
        return response.kind
    if response.kind is ReplyKind.STEP:
        return ReplyKind.RECEIPT
    if response.kind is ReplyKind.NOTE:
        return ReplyKind.HANDOUT
    return response.kind


def describe_card(
    request: Request, event: InboundEvent, response: Screen, reply: Reply
) -> NewCard | None:
    """Return `Reply.card`: None unless the reply is live, or shows a record or tasks."""
    rendered = reply.rendered
    page = response.live or response.source
    if page is None or request.actor.person_id is None:
        return None
    subject = subject_of(page)
    if subject == NO_SUBJECT and hasattr(page, "organisation_id"):
        subject = Subject("organisation", page.organisation_id)
    if subject == NO_SUBJECT:
        subject = _find_answered_subject(request, rendered)
    is_plain = not (reply.file or response.kind.is_permanent)
    shows_record = is_plain and (
        subject != NO_SUBJECT or _offers_tasks(request, response, rendered)
    )
    if not (shows_record or rendered.live or response.has_marks):
        return None
    is_permanent = reply.is_permanent_after(event)
    is_left_alone = is_permanent or response.has_marks or rendered.page > 0
    return NewCard(
        person_id=request.actor.id,
        message_id=0,
        subject_type=subject.type,
        subject_id=subject.id,
        page=request.app.renderer.codec.encode(page),
        digest="" if response.has_marks else rendered.content_hash(),
        is_permanent=is_permanent,
        is_live=bool(rendered.live) or (request.actor.is_organiser and not is_left_alone),
        is_watched=bool(rendered.live) and request.actor.is_organiser,
        has_marks=response.has_marks,
        first_item=reply.first_item,
    )


def _offers_tasks(request: Request, response: Screen, rendered: RenderedScreen) -> bool:
    """Return whether it lists an organiser's tasks with a button that does one at once."""
    if not (response.task_count and request.actor.is_organiser):
        return False
    callbacks = (request.app.renderer.codec.find(each.data) for each in chain(*rendered.buttons))
    return any(request.app.routes[type(callback)].acts for callback in filter(None, callbacks))


def _find_answered_subject(request: Request, rendered: RenderedScreen) -> Subject:
    """Return the record that a general page takes an answer for, as the menu does a check-in."""
    for button in chain(*rendered.buttons):
        callback = request.app.renderer.codec.find(button.data)
        if callback and request.app.routes[type(callback)].is_answer:
            return subject_of(callback)
    return NO_SUBJECT


def build_secret_receipt(request: Request, receipt: Screen, language: Language) -> Reply:
    """Return the message with a secret vote's code. Only its id and its ballot are remembered."""
    subject = subject_of(require_target(receipt.source))
    card = NewCard(
        person_id=request.actor.id,
        message_id=0,
        subject_type=subject.type,
        subject_id=subject.id,
        digest=RenderedScreen("").content_hash(),
        is_permanent=True,
    )
    return Reply(
        request.render(replace(receipt, source=None), language), language=language, card=card
    )


def track_cards(request: Request, event: InboundEvent, reply: Reply) -> None:
    """Record how a reply changes the cards in a chat.

    An edited message starts or stops being a card, so that a redrawing cannot overwrite another
    screen. A reply to a message or command marks the watched cards as having lost their buttons.
    """
    if not (reply.rendered.html or reply.rendered.buttons):
        return
    is_side_note = reply.kind.is_note and not isinstance(event, ButtonPress)
    if is_side_note or request.actor.person_id is None:
        return
    cards = request.store.cards
    person_id = request.actor.id
    if not isinstance(event, ButtonPress):
        cards.mark_buttons_removed(person_id)
    elif event.message_id is None or not reply.can_replace_message(event):
        return
    elif reply.rendered.has_only_buttons:
        cards.pause(person_id, event.message_id)
    elif reply.card:
        cards.save(replace(reply.card, message_id=event.message_id), request.now)
    else:
        cards.delete_by_message(person_id, event.message_id)


def track_text_target(request: Request, incoming: IncomingUpdate, response: Screen) -> None:
    """Record where the user's next chat text goes, which depends on the last screen shown there.

    A pop-up, a bare refusal and a remark on an edited message leave that screen in force.
    """
    if incoming.is_from_web or request.actor.person_id is None:
        return
    is_bare_refusal = response.is_refusal and not response.buttons
    if not response.blocks or is_bare_refusal or isinstance(incoming.event, MessageEdit):
        return
    target = None
    if response.text_input is not None:
        target = request.app.renderer.codec.encode(response.text_input.target)
    request.store.drafts.set_text_target(request.actor.id, target, request.now)


def exceeds_message_limit(rendered: RenderedScreen) -> bool:
    """Return whether the text needs more than one Telegram message."""
    return not fits_in_message(rendered.html)


async def render_download(file: TextFile | LazyFile, requester: Address) -> bytes:
    """Return the content of a generated file.

    A person's files are rendered one at a time, so others never wait for more than one of them.

    Raises:
        RenderError: If a Word document cannot be rendered now.
    """
    if isinstance(file, TextFile):
        return file.content.encode()
    async with _RENDER_LOCKS.setdefault(requester, asyncio.Lock()):
        return await render_file(file)


async def render_file(file: LazyFile) -> bytes:
    """Render a file in a dedicated thread pool, so reads of stored files need not wait."""
    return await asyncio.get_running_loop().run_in_executor(
        _RENDER_POOL, call_for_future, file.render
    )


@dataclass
class PendingReply:
    """A reply together with its update and the progress of sending it."""

    incoming: IncomingUpdate
    reply: Reply
    waiting_since: float
    """When the user began to wait, in seconds on the rate limiter's clock."""
    has_started: bool = False
    """Whether a call to send it has been made."""
    may_have_arrived: bool = False
    """Whether such a call ended with an unknown result."""
    has_next: asyncio.Event = field(default_factory=asyncio.Event)
    """Set while another reply to the same user is waiting behind it."""

    def follow_up(self, reply: Reply) -> PendingReply:
        """Return one more answer to this update, which gives way to the same next reply."""
        return PendingReply(self.incoming, reply, self.waiting_since, has_next=self.has_next)

    @property
    def album(self) -> str:
        """The album whose files share this reply; "" for the rejection of one, which must stay."""
        if self.reply.refused and self.reply.kind.is_permanent:
            return ""
        return self.incoming.album

    def try_replace_with(self, newer: PendingReply) -> bool:
        """Take over a newer reply's content if nothing is lost; return whether it did.

        This reply must be unsent and for the same chat. Either both answer files of one album, or
        the newer screen would make this one obsolete at once. Otherwise `has_next` is set and the
        caller must send both.
        """
        self.has_next.set()
        if self.has_started or self.incoming.chat_id != newer.incoming.chat_id:
            return False
        would_be_obsolete = self._is_transient() and newer._is_new_screen()
        if not (would_be_obsolete or self._is_for_same_album(newer)):
            return False
        self.incoming = newer.incoming
        self.reply = newer.reply
        self.has_next.clear()
        return True

    def _is_new_screen(self) -> bool:
        is_press = isinstance(self.incoming.event, ButtonPress)
        return bool(self.reply.rendered.buttons) and not is_press

    def _is_transient(self) -> bool:
        """Return whether the next screen would merely remove this one's buttons."""
        reply = self.reply
        must_be_sent = reply.kind.needs_new_message or reply.file or reply.receipt_ids
        return self._is_new_screen() and not (must_be_sent or reply.rendered.document)

    def _is_for_same_album(self, newer: PendingReply) -> bool:
        """Return whether both answer one album, whose last reply lists all its files."""
        return bool(self.album) and self.album == newer.album
