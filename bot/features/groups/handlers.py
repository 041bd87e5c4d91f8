"""The pages on which staff connect chats, and the links that lead from a post to its record."""

from __future__ import annotations

import re

from bot.features.assembly.models import ASSEMBLY_ID, Body
from bot.features.assembly.views import body_name
from bot.features.groups import callbacks, posts, services
from bot.features.groups.labels import PROBLEM_LABELS
from bot.features.groups.models import GroupChat
from bot.features.home.views import menu_button
from bot.features.roadmap.handlers import show_roadmap
from bot.features.roadmap.news import ROADMAP
from bot.framework.feature import ANY_RECORD, Feature, GroupPosts
from bot.framework.permissions import Permission
from bot.framework.policies import Policy
from bot.framework.records import access, copies
from bot.framework.records.models import Subject
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Aside,
    Button,
    Callout,
    ChatOnly,
    Heading,
    Icon,
    Linkified,
    NotInChat,
    Row,
    Screen,
    Status,
    Table,
    Text,
    screen,
)
from bot.lib.address import TELEGRAM
from bot.lib.refusal import Refusal

_CHANNEL_RIGHTS = "post_messages+edit_messages+delete_messages"
"""The administrator's rights that Telegram proposes when the bot is added to a channel."""
_RECORD_CODE = re.compile(rf"({'|'.join([*posts.POSTS, ROADMAP.type])})-(\d{{1,9}})")
"""The result of `posts.start_code`, such as "meeting-12"."""

routes = Routes(Permission.MANAGE, section=callbacks.ShowGroupChats)
routes.job(
    copies.UPDATE_POSTS_JOB,
    services.update_posts,
    Text("failed-job-update-posts"),
    about=ANY_RECORD,
)


def get_chat(context: Context, chat_id: int) -> GroupChat:
    return context.store.group_chats.get(chat_id)


def _connect_link(request: Request, code: str) -> str:
    return f"{request.app.identity.link}?startgroup={code}"


@routes.page(
    callbacks.ShowGroupChats, path="/groups", setting=("group-chats", 21), required_channel=TELEGRAM
)
def show_chats(request: Request) -> Screen:
    bodies = request.store.bodies.load_by_id()
    link = _connect_link(request, services.make_code(request, ASSEMBLY_ID))
    buttons = [Button(Text("group-connect"), url=link).as_primary()]
    buttons.append(menu_button())
    chats = request.store.group_chats.list_all()
    no_chats = Callout("neutral", Text("group-chats-none"), text=Text("group-chats-none-hint"))
    links = []
    link_rows = []
    for body in bodies.values():
        if not body.cancel_reason:
            label = Text.of("group-link-for", body=body_name(body))
            links.append(Button(label, callbacks.ShowGroupLink(body.id)))
            link_rows.append(Row(body_name(body), link=links[-1].callback))
    return screen(
        Heading(Text("group-chats"), summary=Text("group-chats-how")),
        Table(chats, lambda chat: _to_row(chat, bodies)).or_if_empty(no_chats),
        NotInChat(Aside(Callout("neutral", Text("group-links"), buttons=links))),
        ChatOnly(Aside(Table(link_rows, lambda row: row, caption=Text("group-links")))),
        buttons=buttons,
        source=callbacks.ShowGroupChats(),
    )


def _to_row(chat: GroupChat, bodies: dict[int, Body]) -> Row:
    problem = None
    if chat.problem:
        status = Status(Text("group-chat-broken"), "bad")
        problem = PROBLEM_LABELS[chat.problem]
    elif chat.is_connected:
        status = Status(Text("group-chat-connected"), "good")
    else:
        status = Status(Text("group-chat-disconnected"))

    buttons = []
    if chat.problem or not chat.is_connected:
        reconnect = callbacks.SetChatConnected(chat.id, enabled=1)
        buttons.append(Button(Text("group-chat-again"), reconnect))
    if chat.is_connected:
        disconnect = callbacks.SetChatConnected(chat.id, enabled=0)
        buttons.append(Button(Text("group-chat-disconnect"), disconnect))

    body = body_name(bodies[chat.body_id]) if chat.body_id in bodies else None
    return Row(chat.title, [body, problem], buttons=buttons, lead=Icon.PEOPLE, status=status)


@routes.page(callbacks.ShowGroupLink, path="/bodies/{}/group", required_channel=TELEGRAM)
def show_link(request: Request, body: Body) -> Screen:
    """Show the ways to connect a body's chat, to use or to pass on to the chat's administrator."""
    code = services.make_code(request, body.id)
    bot = request.app.identity
    link = _connect_link(request, code)
    command = f"/start@{bot.username} {code}"

    buttons = [Button(Text("group-connect"), url=link).as_primary()]
    if body.is_assembly:
        channel_link = f"{bot.link}?startchannel&admin={_CHANNEL_RIGHTS}"
        buttons.append(Button(Text("group-connect-channel"), url=channel_link))
    buttons.append(Button(Text("form-back"), callbacks.ShowGroupChats()).as_back())
    return screen(
        Heading(Text("group-connect"), summary=Text.of("group-purpose", body=body_name(body))),
        Text.of("group-link-how", link=Linkified(link), command=Linkified(command)),
        buttons=buttons,
        source=callbacks.ShowGroupLink(body.id),
    )


@routes.button(callbacks.SetChatConnected, refresh=show_chats)
def set_connected(request: Request, group_chat: GroupChat, enabled: int) -> Screen:
    if group_chat.is_connected != bool(enabled) or group_chat.problem:
        services.set_connected(request, group_chat, is_connected=bool(enabled))
    return show_chats(request)


def open_record(request: Request, code: str) -> Screen | None:
    """Show the card that a post links to. The link itself grants nothing."""
    match = _RECORD_CODE.fullmatch(code)
    if match is None:
        return None
    subject = Subject(match[1], int(match[2]))
    if subject.type == ROADMAP.type:
        if not request.has_permission(Permission.READ):
            raise Refusal("group-members-only")
        return show_roadmap(request)
    try:
        return access.show_card(request, subject)
    except Refusal:
        if request.has_permission(Permission.READ):
            raise Refusal("group-not-for-you") from None
        raise Refusal("group-members-only") from None


_GROUP_POSTS = GroupPosts(posts.build, services.post_new_date, services.post_milestone_news)

FEATURE = routes.feature(
    hooks=Feature(
        policies={"group_chat": Policy(any_object={Permission.MANAGE}, load=get_chat)},
        deep_links=(open_record,),
        group_posts=dict.fromkeys(posts.POSTS, _GROUP_POSTS),
    )
)
