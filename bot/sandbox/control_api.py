"""What the chat page asks of the sandbox: chats, actions of people, the clock, faults, the log."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import asdict, dataclass
from datetime import timedelta
from urllib.parse import quote
from zoneinfo import ZoneInfo

from pydantic import ConfigDict, TypeAdapter, ValidationError, validate_call
from starlette.applications import Starlette
from starlette.datastructures import UploadFile
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import JSONResponse, PlainTextResponse, RedirectResponse, Response
from starlette.routing import Route

from bot.address import MINI_APP_PATH
from bot.sandbox.clock import SandboxClock
from bot.sandbox.demo.hints import Hint
from bot.sandbox.event_stream import Streams
from bot.sandbox.telegram.fake import Telegram
from bot.sandbox.telegram.faults import Fault
from bot.sandbox.telegram.mini_app import opened, signed_opening
from bot.sandbox.telegram.models import Json, Message, StoredFile
from bot.sandbox.transcript import transcript

Note = dict[str, str] | str
DRAWN_IN_PLACE = frozenset({"image/png", "image/jpeg", "image/gif", "image/webp"})
LARGEST_UPLOAD = 21 * 1024 * 1024
LARGEST_BODY = 64 * 1024
LONGEST_STEP = 366 * 24 * 60 * 60
ACTIONS: dict[str, Callable[..., Message | str | None]] = {
    "start": Telegram.start,
    "say": Telegram.say,
    "press": Telegram.press,
    "contact": Telegram.share_contact,
    "edit": Telegram.edit,
    "read": Telegram.mark_read,
    "sticker": Telegram.send_sticker,
    "voice": Telegram.send_voice,
    "location": Telegram.send_location,
    "block": Telegram.block,
    "unblock": Telegram.unblock,
    "deactivate": Telegram.deactivate,
}
"""What a person does through the page; the fields of the request are the parameters."""

_checked = validate_call(config=ConfigDict(strict=True))


@dataclass(frozen=True)
class Legend:
    """What the page shows beside the chats.

    `notes` says who a person is, in one line (a text, or texts by language); `guide` is what an
    address without a person shows: without it the first person's chat opens.
    """

    notes: Callable[[int], Note] = lambda _person_id: ""
    guide: Sequence[Hint] = ()


@dataclass(frozen=True)
class Control:
    """Everything that the page may look at and turn."""

    telegram: Telegram
    clock: SandboxClock
    streams: Streams
    reset: Callable[[], Awaitable[None]]
    legend: Legend
    zone: str

    def routes(self) -> Starlette:
        """Return the control as an application of its own, with errors worded in JSON."""
        pages: list[tuple[str, str, Callable[[Request], Awaitable[Response]]]] = [
            ("GET", "/people", self.list_people),
            ("POST", "/people", self.add_person),
            ("POST", "/groups", self.add_group),
            ("GET", "/people/{person:int}", self.show_person),
            ("GET", "/people/{person:int}/transcript", self.write_transcript),
            ("GET", "/people/{person:int}/page", self.open_page),
            ("GET", "/people/{person:int}/answers/{query}", self.show_answer),
            ("POST", "/people/{person:int}/{action}", self.act),
            ("GET", "/files/{file_id}", self.give_file),
            ("GET", "/faults", self.list_faults),
            ("POST", "/faults", self.order_fault),
            ("POST", "/faults/clear", self.clear_faults),
            ("POST", "/pacing", self.set_pacing),
            ("GET", "/clock", self.tell_time),
            ("POST", "/clock", self.move_clock),
            ("GET", "/log", self.show_log),
            ("POST", "/reset", self.start_over),
            ("GET", "/events", self.streams.answer),
        ]
        upload = Route(
            "/people/{person:int}/file",
            self.send_file,
            methods=["POST"],
            max_body_size=LARGEST_UPLOAD,
        )
        return Starlette(
            routes=[upload, *(Route(path, act, methods=[method]) for method, path, act in pages)],
            max_body_size=LARGEST_BODY,
            exception_handlers={KeyError: _unknown, ValueError: _refused, HTTPException: _worded},
        )

    async def list_people(self, _request: Request) -> Response:
        bot = {"name": self.telegram.bot_name, "username": self.telegram.bot_username}
        people = [self._person(number) for number in self.telegram.world.people]
        guide = [asdict(hint) for hint in self.legend.guide]
        return JSONResponse({"bot": bot, "zone": self.zone, "people": people, "guide": guide})

    async def show_person(self, request: Request) -> Response:
        """Show one person's chats, and one of them in full."""
        person, chat_id = request.path_params["person"], _number(request, "chat")
        chat = self.telegram.chat_for(person, chat_id)
        history = self.telegram.history(person, chat_id)
        shown = history[-(_number(request, "limit") or 100) :]
        return JSONResponse(
            {
                "person": self._person(person),
                "dialogs": self.telegram.dialogs(person),
                "chat": {"id": chat.id, "kind": chat.kind, "title": chat.title},
                "members": [self.telegram.person(member).name for member in chat.member_ids],
                "history": shown,
                "earlier": len(history) - len(shown),
                "keyboard": self.telegram.keyboard(person, chat_id),
                "commands": self.telegram.commands(person, chat_id),
                "description": self._description(person),
            }
        )

    async def open_page(self, request: Request) -> Response:
        """Lead to the members' pages as Telegram opens them for somebody, signed."""
        person = self.telegram.person(request.path_params["person"])
        data = signed_opening(person, token=self.telegram.token, now=self.clock.now())
        host = f"p{person.id}.localhost:{request.url.port or 80}"
        return RedirectResponse(opened(f"http://{host}{MINI_APP_PATH}", data), 303)

    async def write_transcript(self, request: Request) -> Response:
        """Return a chat as a text file."""
        person, chat_id = request.path_params["person"], _number(request, "chat")
        text = transcript(self.telegram.history(person, chat_id), ZoneInfo(self.zone))
        name = f'attachment; filename="chat-{person if chat_id is None else chat_id}.txt"'
        return PlainTextResponse(text, headers={"Content-Disposition": name})

    async def show_answer(self, request: Request) -> Response:
        """Show how the bot answered a press, null while it has not."""
        answer = self.telegram.callback_answer(request.path_params["query"])
        return JSONResponse({"answer": answer})

    async def add_person(self, request: Request) -> Response:
        person = _checked(self.telegram.add_person)(**await _fields(request))
        return JSONResponse({"id": person.id}, status_code=201)

    async def add_group(self, request: Request) -> Response:
        group = _checked(self.telegram.add_group)(**await _fields(request))
        return JSONResponse({"id": group.id}, status_code=201)

    async def act(self, request: Request) -> Response:
        """Let a person do one thing; the answer names the message or the press."""
        act, person = ACTIONS[request.path_params["action"]], request.path_params["person"]
        done = _checked(act)(self.telegram, person, **await _fields(request))
        if isinstance(done, Message):
            return JSONResponse({"message_id": done.message_id})
        return JSONResponse({"query_id": done} if done else {})

    async def send_file(self, request: Request) -> Response:
        """Send a picture or a document as this person."""
        self.telegram.person(request.path_params["person"])
        async with request.form(max_files=1, max_fields=4) as form:
            upload, caption = form.get("file"), form.get("caption")
            if not isinstance(upload, UploadFile):
                raise HTTPException(400, "the form has no file")
            message = self.telegram.send_file(
                request.path_params["person"],
                upload.filename or "file",
                await upload.read(),
                mime=upload.content_type or "application/octet-stream",
                caption=str(caption or ""),
                as_photo=form.get("as_photo") == "yes",
            )
        return JSONResponse({"message_id": message.message_id})

    async def give_file(self, request: Request) -> Response:
        """Return the bytes of a file; everything but pictures is downloaded, never shown."""
        stored = self.telegram.find_file(request.path_params["file_id"])
        if stored is None:
            raise HTTPException(404, "there is no such file")
        return _file(stored)

    async def list_faults(self, _request: Request) -> Response:
        """List the faults that have not struck yet."""
        waiting = [asdict(fault) for fault in self.telegram.faults.waiting]
        return JSONResponse({"faults": waiting, "pacing": self.telegram.pacing.on})

    async def order_fault(self, request: Request) -> Response:
        fault = TypeAdapter(Fault).validate_python(await _fields(request))
        self.telegram.faults.add(fault)
        return await self.list_faults(request)

    async def clear_faults(self, request: Request) -> Response:
        self.telegram.faults.clear()
        return await self.list_faults(request)

    async def set_pacing(self, request: Request) -> Response:
        """Turn Telegram's rate limits on or off."""
        self.telegram.pacing.on = (await request.json()) == {"on": True}
        return await self.list_faults(request)

    async def tell_time(self, _request: Request) -> Response:
        """Return the time of the demo, and by how many seconds it is ahead of the real time."""
        offset = int(self.clock.offset.total_seconds())
        return JSONResponse({"now": self.clock.now().isoformat(), "offset": offset})

    async def move_clock(self, request: Request) -> Response:
        seconds = (await _fields(request)).get("seconds")
        if type(seconds) is not int or not 0 < seconds <= LONGEST_STEP:
            raise HTTPException(400, "one step is a number of seconds, a year at most")
        self.clock.move(timedelta(seconds=seconds))
        self.telegram.changed("clock")
        return await self.tell_time(request)

    async def show_log(self, request: Request) -> Response:
        """List the calls of the bot after the one whose number is given."""
        after = _number(request, "after") or 0
        calls = [asdict(c) | {"time": c.time.isoformat()} for c in self.telegram.log]
        return JSONResponse({"calls": [call for call in calls if call["number"] > after]})

    async def start_over(self, _request: Request) -> Response:
        """Start the demo again from the beginning."""
        await self.reset()
        self.telegram.faults.clear()
        self.telegram.log.clear()
        self.telegram.changed("reset")
        return JSONResponse({})

    def _person(self, number: int) -> Json:
        person = self.telegram.person(number)
        return {
            "id": number,
            "name": person.name,
            "username": person.username,
            "language": person.language_code,
            "started": person.started,
            "blocked": person.blocked,
            "deactivated": person.deactivated,
            "note": self.legend.notes(number),
            "unread": sum(dialog["unread"] for dialog in self.telegram.dialogs(number)),
        }

    def _description(self, number: int) -> str:
        told = self.telegram.world.descriptions
        language = self.telegram.person(number).language_code
        return told.get(f"description|{language}") or told.get("description|", "")


async def _fields(request: Request) -> Json:
    """Return the body, in which the page calls a chat `chat`."""
    body = await request.json()
    if not isinstance(body, dict):
        raise HTTPException(400, "the body must be an object")
    return {"chat_id" if name == "chat" else name: value for name, value in body.items()}


def _number(request: Request, name: str) -> int | None:
    value = request.query_params.get(name, "")
    return int(value) if value else None


def _file(stored: StoredFile) -> Response:
    is_picture = stored.kind == "photo" and stored.mime in DRAWN_IN_PLACE
    place = "inline" if is_picture else "attachment"
    return Response(
        stored.content,
        media_type=stored.mime if is_picture else "application/octet-stream",
        headers={"Content-Disposition": f"{place}; filename*=UTF-8''{quote(stored.name, safe='')}"},
    )


async def _unknown(_request: Request, _error: Exception) -> Response:
    return JSONResponse({"error": "there is no such person, chat or action"}, status_code=404)


async def _refused(_request: Request, error: Exception) -> Response:
    words = error.errors()[0]["msg"] if isinstance(error, ValidationError) else str(error)
    return JSONResponse({"error": words}, status_code=400)


async def _worded(_request: Request, error: Exception) -> Response:
    status = error.status_code if isinstance(error, HTTPException) else 500
    detail = error.detail if isinstance(error, HTTPException) else ""
    return JSONResponse({"error": detail}, status_code=status)
