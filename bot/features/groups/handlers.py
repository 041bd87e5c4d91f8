"""The pages on which staff connect chats, and the links that lead from a post to its record."""

from __future__ import annotations

import re

from bot.features.assembly.models import ASSEMBLY_ID, Body
from bot.features.assembly.views import body_name
from bot.features.groups import callbacks, posts, services
from bot.features.groups.models import GroupChat
from bot.features.home.views import menu_button
from bot.framework.feature import Feature
from bot.framework.permissions import Permission
from bot.framework.policies import Policy
from bot.framework.records import access, copies
from bot.framework.records.models import Subject
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Heading,
    Linkified,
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
_RECORD_CODE = re.compile(rf"({'|'.join(posts.POSTS)})-(\d{{1,9}})")

routes = Routes(Permission.MANAGE, section=callbacks.ShowGroupChats)
routes.job(copies.UPDATE_POSTS_JOB)(services.update_posts)


def get_chat(context: Context, chat_id: int) -> GroupChat:
    return context.store.group_chats.get(chat_id)


def _connect_link(request: Request, code: str) -> str:
    return f"{request.app.identity.link}?startgroup={code}"


@routes.page(
    callbacks.ShowGroupChats, path="/groups", setting=("group-chats", 21), required_channel=TELEGRAM
)
def show_chats(request: Request) -> Screen:
    bodies = {body.id: body for body in request.store.bodies.list_all()}
    link = _connect_link(request, services.make_code(request, ASSEMBLY_ID))
    return screen(
        Heading(Text("group-chats")),
        Text("group-chats-how"),
        Table(request.store.group_chats.list_all(), lambda chat: _to_row(chat, bodies)),
        buttons=[
            Button(Text("group-connect"), url=link).as_primary(),
            *(
                Button(
                    Text.of("group-link-for", body=body_name(body)),
                    callbacks.ShowGroupLink(body.id),
                )
                for body in bodies.values()
                if not body.cancel_reason
            ),
            menu_button(),
        ],
        source=callbacks.ShowGroupChats(),
    )


def _to_row(chat: GroupChat, bodies: dict[int, Body]) -> Row:
    status = Status(Text("group-chat-disconnected"))
    if chat.problem:
        status = Status(Text(f"group-chat-problem-{chat.problem}"), "bad")
    elif chat.is_connected:
        status = Status(Text("group-chat-connected"), "good")
    again = Button(Text("group-chat-again"), callbacks.SetChatConnected(chat.id, 1))
    stop = Button(Text("group-chat-disconnect"), callbacks.SetChatConnected(chat.id, 0))
    buttons = [again] if chat.problem or not chat.is_connected else []
    body = body_name(bodies[chat.body_id]) if chat.body_id in bodies else None
    return Row(chat.title, [body, status], buttons=buttons + [stop] * chat.is_connected)


@routes.page(callbacks.ShowGroupLink, path="/bodies/{}/group", required_channel=TELEGRAM)
def show_link(request: Request, body: Body) -> Screen:
    """Show the ways to connect a body's chat, to use or to pass on to the chat's administrator."""
    code, bot = services.make_code(request, body.id), request.app.identity
    link = _connect_link(request, code)
    command = f"/start@{bot.username} {code}"
    channel = Button(
        Text("group-connect-channel"), url=f"{bot.link}?startchannel&admin={_CHANNEL_RIGHTS}"
    )
    return screen(
        Heading(Text.of("group-link-title", body=body_name(body))),
        Text.of("group-link-how", link=Linkified(link), command=Linkified(command)),
        buttons=[
            Button(Text("group-connect"), url=link).as_primary(),
            channel if body.is_assembly else None,
            Button(Text("form-back"), callbacks.ShowGroupChats()).as_back(),
        ],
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
    try:
        return access.show_card(request, Subject(match[1], int(match[2])))
    except Refusal:
        is_member = request.has_permission(Permission.READ)
        raise Refusal("group-not-for-you" if is_member else "group-members-only") from None


FEATURE = routes.feature(
    hooks=Feature(
        policies={"group_chat": Policy(any_object={Permission.MANAGE}, load=get_chat)},
        deep_links=(open_record,),
        group_posts=dict.fromkeys(posts.POSTS, posts.build),
    )
)
