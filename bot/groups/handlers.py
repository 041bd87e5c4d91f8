"""Links the Telegram groups and channels in which announcements can be posted."""

from __future__ import annotations

from bot.base.address import TELEGRAM, telegram_address
from bot.groups import callbacks
from bot.groups.models import ChatStatus, GroupChat
from bot.home.views import menu_button
from bot.ui.feature import ChatMembership, Feature
from bot.ui.messages import MessageKind
from bot.ui.permissions import Permission
from bot.ui.policies import Policy
from bot.ui.records.models import Subject
from bot.ui.request import Context, Request
from bot.ui.routing import Routes
from bot.ui.screen import Button, Heading, Row, Screen, Table, Text, screen

MAX_NOTIFIED_OFFERS = 5
"""Beyond this many undecided chats, new ones are listed without notifying organisers."""


def get_chat(context: Context, chat_id: int) -> GroupChat:
    return context.store.group_chats.get(chat_id)


def _is_undecided(context: Context, _person_id: int, subject: Subject) -> bool:
    chat = context.store.group_chats.find(subject.id)
    return chat is not None and chat.status is ChatStatus.OFFERED


OFFERED = MessageKind("chat offered", before_send=_is_undecided)
LOST = MessageKind("chat lost")

routes = Routes(Permission.MANAGE)


@routes.page(callbacks.ShowGroupChats, path="/groups", required_channel=TELEGRAM)
def show_chats(request: Request) -> Screen:
    def to_row(chat: GroupChat) -> Row:
        return Row(chat.title, [Text(f"group-chat-{chat.status}")], buttons=_buttons(chat))

    chats = request.store.group_chats.list_current()
    return screen(
        Heading(Text("group-chats")),
        Table(chats, to_row) if chats else Text("group-chats-none"),
        Text("group-chats-how"),
        buttons=[menu_button()],
        source=callbacks.ShowGroupChats(),
    )


def _buttons(chat: GroupChat) -> list[Button]:
    link = Button(Text("group-chat-link"), callbacks.LinkGroupChat(chat.id, 1))
    unlink = Button(Text("group-chat-unlink"), callbacks.LinkGroupChat(chat.id, 0))
    if chat.status is ChatStatus.OFFERED:
        return [link, unlink]
    return [unlink if chat.status is ChatStatus.LINKED else link]


@routes.button(callbacks.LinkGroupChat, refresh=show_chats)
def link_chat(request: Request, group_chat: GroupChat, enabled: int) -> Screen:
    status = ChatStatus.LINKED if enabled else ChatStatus.DECLINED
    if request.store.group_chats.set_status(group_chat.id, status):
        request.audit(f"chat {status}", chat=group_chat.id)
    return show_chats(request)


def handle_membership(request: Request, membership: ChatMembership) -> None:
    """React to a change of the bot's rights in a group or channel.

    A new chat is offered to the organisers for linking, but only if the person who added the bot
    may send announcements: anybody can add a bot to a group with any title. Organisers are notified
    when a linked chat is lost. Otherwise only the title of a known chat is updated.
    """
    repository = request.store.group_chats
    chat = repository.find_by_telegram_id(membership.chat_id)
    had_access = chat is not None and chat.status is not ChatStatus.LEFT
    if membership.can_post and not had_access:
        if request.has_permission(Permission.MANAGE):
            _offer(request, membership, chat)
    elif chat and had_access and not membership.can_post:
        repository.set_status(chat.id, ChatStatus.LEFT)
        if chat.status is ChatStatus.LINKED:
            _notify(request, chat, LOST, screen(*_describe(chat, "lost")))
    elif chat is not None:
        repository.rename(chat.id, membership.title)


def _offer(request: Request, membership: ChatMembership, known: GroupChat | None) -> None:
    store = request.store
    recipient = known or store.people.add_with_identity(
        telegram_address(membership.chat_id),
        ref=request.app.new_ref(),
        name=membership.title,
        language=request.app.default_language,
        now=request.now,
    )
    if recipient is None:  # the address is somebody else's
        return
    chat = GroupChat(recipient.id, membership.title, membership.kind, ChatStatus.OFFERED)
    store.group_chats.save(chat)
    store.people.mark_reachable(chat.id)
    undecided = [each for each in store.group_chats.list_current() if each.status is chat.status]
    if len(undecided) <= MAX_NOTIFIED_OFFERS:
        added_by = Text.of("group-chat-added-by", name=request.actor.name)
        offer = screen(*_describe(chat, "offer"), added_by, buttons=_buttons(chat))
        _notify(request, chat, OFFERED, offer)


def _describe(chat: GroupChat, event: str) -> tuple[Heading, Text]:
    heading = Text.of(f"group-chat-{event}", title=chat.title, kind=chat.kind)
    return Heading(heading), Text(f"group-chat-{event}-body")


def _notify(request: Request, chat: GroupChat, kind: MessageKind, notice: Screen) -> None:
    organisers = request.store.organisers.list_all()
    request.notify_all(organisers, notice, kind=kind, key=request.now.isoformat(), about=chat)


FEATURE = routes.feature(
    hooks=Feature(
        policies={"group_chat": Policy(any_object={Permission.MANAGE}, load=get_chat)},
        on_chat_membership=(handle_membership,),
    )
)
