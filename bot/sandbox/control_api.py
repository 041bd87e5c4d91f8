"""The HTTP API behind the sandbox page: chats, user actions, clock, faults and log."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import asdict, dataclass, field
from datetime import timedelta
from urllib.parse import quote
from zoneinfo import ZoneInfo

from pydantic import ConfigDict, TypeAdapter, ValidationError, validate_call
from starlette.applications import Starlette
from starlette.datastructures import UploadFile
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import JSONResponse, PlainTextResponse, Response
from starlette.routing import Route

from bot.features.announcements.services import SEND_JOB
from bot.framework.i18n import Language
from bot.runtime.workers.scheduler import Scheduler
from bot.sandbox.clock import SandboxClock
from bot.sandbox.demo.cluster import find_group
from bot.sandbox.demo.content import load_content
from bot.sandbox.demo.hints import Hint, open_hint, prepare_outcome
from bot.sandbox.event_stream import EventStreams
from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.faults import Fault
from bot.sandbox.telegram.models import Json, Message, StoredFile
from bot.sandbox.transcript import format_transcript
from storage.database import Database

INLINE_IMAGE_TYPES = frozenset({"image/png", "image/jpeg", "image/gif", "image/webp"})
MAX_UPLOAD_BYTES = 21 * 1024 * 1024
MAX_BODY_BYTES = 64 * 1024
MAX_CLOCK_STEP_SECONDS = 366 * 24 * 60 * 60
MAX_LINE_MILLISECONDS = 5000
DEFAULT_MESSAGE_LIMIT = 100
ACTIONS: dict[str, Callable[..., Message | str | None]] = {
    "start": FakeTelegram.start,
    "link": FakeTelegram.open_link,
    "say": FakeTelegram.say,
    "forward": FakeTelegram.say_forwarded,
    "rich": FakeTelegram.send_rich,
    "press": FakeTelegram.press,
    "contact": FakeTelegram.share_contact,
    "edit": FakeTelegram.edit,
    "delete": FakeTelegram.delete,
    "read": FakeTelegram.mark_read,
    "sticker": FakeTelegram.send_sticker,
    "voice": FakeTelegram.send_voice,
    "location": FakeTelegram.send_location,
    "block": FakeTelegram.block,
    "unblock": FakeTelegram.unblock,
    "deactivate": FakeTelegram.deactivate,
}
"""User actions by URL name. The request's JSON keys become keyword arguments."""

_with_checked_arguments = validate_call(config=ConfigDict(strict=True))
"""Wraps a function so that arguments of the wrong type raise ValidationError."""


@dataclass
class DemoInfo:
    """What the page shows about the current demo. The sandbox updates it in place."""

    notes: dict[int, str] = field(default_factory=dict)
    """One-line descriptions by person id."""
    guide: dict[str, Hint] = field(default_factory=dict)
    """Hints shown while no person is selected. If empty, the first person's chat opens."""
    language: Language = Language.RU
    is_ready: bool = True
    """False while the demo is being seeded or loaded."""
    percent_filled: int = 0
    """How far the seeding has come."""
    failure: str = ""
    """Why the demo that the page asked for could not be filled."""
    database: Database | None = None
    """That of the running demo."""
    scheduler: Scheduler | None = None
    """That of the running demo."""


async def skip_time(clock: SandboxClock, delta: timedelta, demo: DemoInfo) -> None:
    """Move the clock forward, and stop on the way wherever an announcement is to be sent.

    After one long step the bot would hold the announcement, as if it had been down at that time.
    """
    final_offset = clock.offset + delta
    if demo.is_ready and demo.database and demo.scheduler:
        for job in await demo.database.read(lambda store: store.jobs.list_waiting(SEND_JOB)):
            step = job.due_at - clock.now()
            if timedelta() < step < final_offset - clock.offset:
                clock.advance(step)
                await demo.scheduler.run_due_jobs()
    if final_offset > clock.offset:  # another tab may have skipped further meanwhile
        clock.advance(final_offset - clock.offset)


@dataclass(frozen=True)
class ControlApi:
    """The endpoints mounted under `/sandbox`."""

    telegram: FakeTelegram
    clock: SandboxClock
    streams: EventStreams
    restart: Callable[[Language | None], Awaitable[None]]
    demo: DemoInfo
    zone: str

    def build_app(self) -> Starlette:
        """Return the API as an ASGI app that reports errors as `{"error": message}`."""
        endpoints: list[tuple[str, str, Callable[[Request], Awaitable[Response]]]] = [
            ("GET", "/people", self.list_people),
            ("POST", "/people", self.add_person),
            ("POST", "/groups", self.add_group),
            ("GET", "/people/{person:int}", self.show_person),
            ("GET", "/people/{person:int}/transcript", self.download_transcript),
            ("GET", "/people/{person:int}/answers/{query}", self.show_callback_answer),
            ("POST", "/people/{person:int}/{action}", self.perform_action),
            ("GET", "/files/{file_id}", self.download_file),
            ("GET", "/faults", self.list_faults),
            ("POST", "/faults", self.inject_fault),
            ("POST", "/faults/clear", self.clear_faults),
            ("POST", "/pacing", self.set_rate_limits),
            ("GET", "/line", self.show_line),
            ("POST", "/line", self.delay_line),
            ("GET", "/clock", self.show_clock),
            ("POST", "/clock", self.advance_clock),
            ("GET", "/log", self.show_log),
            ("POST", "/reset", self.restart_demo),
            ("POST", "/language/{language}", self.restart_demo),
            ("POST", "/hints/{name}", self.follow_hint),
            ("POST", "/hints/{name}/outcome", self.show_outcome),
            ("GET", "/events", self.streams.open_stream),
        ]
        upload = Route(
            "/people/{person:int}/file",
            self.send_file,
            methods=["POST"],
            max_body_size=MAX_UPLOAD_BYTES,
        )
        routes = [upload]  # first, or "file" would be taken for an {action}
        for method, path, endpoint in endpoints:
            routes.append(Route(path, endpoint, methods=[method]))
        return Starlette(
            routes=routes,
            max_body_size=MAX_BODY_BYTES,
            exception_handlers=dict.fromkeys((KeyError, ValueError, HTTPException), _report_error),
        )

    async def list_people(self, _request: Request) -> Response:
        """Return all accounts, the bot's name, the time zone and the state of the demo."""
        bot = {"name": self.telegram.bot_name, "username": self.telegram.bot_username}
        people = [self._person_json(person_id) for person_id in self.telegram.data.people]
        guide = []
        for name, hint in self.demo.guide.items():
            guide.append({"name": name, "person": hint.person, "path": hint.path})
        demo = {
            "guide": guide,
            "language": self.demo.language,
            "sample": load_content(self.demo.language).sample_organisation,
            "ready": self.demo.is_ready,
            "percent": self.demo.percent_filled,
            "failure": self.demo.failure,
        }
        return JSONResponse({"bot": bot, "zone": self.zone, "people": people, "demo": demo})

    async def follow_hint(self, request: Request) -> Response:
        """Open a hint's screen; return the `person` and the `chat` in which it will appear."""
        hint = self.demo.guide[request.path_params["name"]]
        person_id = open_hint(self.telegram, hint)
        chat_id = find_group(self.telegram) if hint.is_in_group else person_id
        return JSONResponse({"person": person_id, "chat": chat_id})

    async def show_outcome(self, request: Request) -> Response:
        """Bring about what a member gets from a hint's job.

        Returns that `person`, and the id `after` which the message comes; null if it comes last.
        """
        if self.demo.database is None or not self.demo.is_ready:
            raise HTTPException(409, "the demo is not running")
        name = request.path_params["name"]
        last_id = max(self.telegram.data.messages, default=0)
        outcome = await prepare_outcome(name, self.telegram, self.demo.database)
        if outcome.wait > timedelta():
            await skip_time(self.clock, outcome.wait, self.demo)
            self.telegram.notify_change("clock")
        after = last_id if outcome.is_followed else None
        return JSONResponse({"person": outcome.person, "after": after})

    async def show_person(self, request: Request) -> Response:
        """Return a person's chat list and the last `?limit` (100) messages of `?chat`."""
        person_id = request.path_params["person"]
        chat_id = _int_query_param(request, "chat")
        chat = self.telegram.get_chat(person_id, chat_id)
        history = self.telegram.history(person_id, chat_id)
        limit = _int_query_param(request, "limit") or DEFAULT_MESSAGE_LIMIT
        recent = history[-limit:]
        return JSONResponse(
            {
                "person": self._person_json(person_id),
                "dialogs": self.telegram.dialogs(person_id),
                "chat": {"id": chat.id, "kind": chat.kind, "title": chat.title},
                "members": [self.telegram.get_person(member).name for member in chat.member_ids],
                "history": recent,
                "earlier": len(history) - len(recent),
                "commands": self.telegram.commands(person_id, chat_id),
                "description": self._bot_description(person_id),
            }
        )

    async def download_transcript(self, request: Request) -> Response:
        """Return a chat as a text file."""
        person_id = request.path_params["person"]
        chat_id = self.telegram.get_chat(person_id, _int_query_param(request, "chat")).id
        text = format_transcript(self.telegram.history(person_id, chat_id), ZoneInfo(self.zone))
        disposition = f'attachment; filename="chat-{chat_id}.txt"'
        return PlainTextResponse(text, headers={"Content-Disposition": disposition})

    async def show_callback_answer(self, request: Request) -> Response:
        """Return the bot's answer to a callback query, or null if there is none yet."""
        answer = self.telegram.callback_answer(request.path_params["query"])
        return JSONResponse({"answer": answer})

    async def add_person(self, request: Request) -> Response:
        arguments = await _read_arguments(request)
        person = _with_checked_arguments(self.telegram.add_person)(**arguments)
        return JSONResponse({"id": person.id}, status_code=201)

    async def add_group(self, request: Request) -> Response:
        arguments = await _read_arguments(request)
        group = _with_checked_arguments(self.telegram.add_group)(**arguments)
        return JSONResponse({"id": group.id}, status_code=201)

    async def perform_action(self, request: Request) -> Response:
        """Run one of ACTIONS as a person; return its `message_id` or `query_id`, if any."""
        action = ACTIONS[request.path_params["action"]]
        person_id = request.path_params["person"]
        arguments = await _read_arguments(request)
        result = _with_checked_arguments(action)(self.telegram, person_id, **arguments)
        if isinstance(result, Message):
            return JSONResponse({"message_id": result.message_id})
        if result:
            return JSONResponse({"query_id": result})
        return JSONResponse({})

    async def send_file(self, request: Request) -> Response:
        """Send the uploaded photo or document to the bot as the person in the URL."""
        person = self.telegram.get_person(request.path_params["person"])
        async with request.form(max_files=1, max_fields=4) as form:
            upload = form.get("file")
            if not isinstance(upload, UploadFile):
                raise HTTPException(400, "the form has no file")
            message = self.telegram.send_file(
                person.id,
                upload.filename or "file",
                await upload.read(),
                mime=upload.content_type or "application/octet-stream",
                caption=str(form.get("caption") or ""),
                as_photo=form.get("as_photo") == "yes",
            )
        return JSONResponse({"message_id": message.message_id})

    async def download_file(self, request: Request) -> Response:
        """Serve a stored file: photos inline, anything else as an attachment."""
        stored = self.telegram.find_file(request.path_params["file_id"])
        if stored is None:
            raise HTTPException(404, "there is no such file")
        return _file_response(stored)

    async def list_faults(self, _request: Request) -> Response:
        """Return the pending injected faults and whether rate limits are on (`pacing`)."""
        pending = [asdict(fault) for fault in self.telegram.faults.pending]
        return JSONResponse({"faults": pending, "pacing": self.telegram.rate_limits.enabled})

    async def inject_fault(self, request: Request) -> Response:
        """Queue the `Fault` in the request body and return the pending faults."""
        fault = TypeAdapter(Fault).validate_python(await _read_arguments(request))
        self.telegram.faults.add(fault)
        return await self.list_faults(request)

    async def clear_faults(self, request: Request) -> Response:
        self.telegram.faults.clear()
        return await self.list_faults(request)

    async def set_rate_limits(self, request: Request) -> Response:
        """Enable Telegram's rate limits if the body is `{"on": true}`, else disable them."""
        self.telegram.rate_limits.enabled = (await request.json()) == {"on": True}
        return await self.list_faults(request)

    async def show_line(self, _request: Request) -> Response:
        """Return the round trip between the bot and Telegram, in `milliseconds`."""
        return JSONResponse({"milliseconds": round(self.telegram.line.round_trip_seconds * 1000)})

    async def delay_line(self, request: Request) -> Response:
        """Set that round trip to the body's `milliseconds`."""
        milliseconds = (await _read_arguments(request)).get("milliseconds")
        if type(milliseconds) is not int or not 0 <= milliseconds <= MAX_LINE_MILLISECONDS:
            raise HTTPException(400, f"give `milliseconds` from 0 to {MAX_LINE_MILLISECONDS}")
        self.telegram.line.round_trip_seconds = milliseconds / 1000
        return await self.show_line(request)

    async def show_clock(self, _request: Request) -> Response:
        """Return the sandbox time and its offset from real time in seconds."""
        offset = int(self.clock.offset.total_seconds())
        return JSONResponse({"now": self.clock.now().isoformat(), "offset": offset})

    async def advance_clock(self, request: Request) -> Response:
        """Advance the clock by the body's `seconds` (at most a year); return the new time."""
        seconds = (await _read_arguments(request)).get("seconds")
        if type(seconds) is not int or not 0 < seconds <= MAX_CLOCK_STEP_SECONDS:
            raise HTTPException(400, "one step is a number of seconds, a year at most")
        await skip_time(self.clock, timedelta(seconds=seconds), self.demo)
        self.telegram.notify_change("clock")
        return await self.show_clock(request)

    async def show_log(self, request: Request) -> Response:
        """Return the logged Bot API calls whose number is greater than `?after`."""
        after = _int_query_param(request, "after")
        calls = []
        for call in self.telegram.log:
            if after is None or call.number > after:
                calls.append(asdict(call) | {"time": call.time.isoformat()})
        return JSONResponse({"calls": calls})

    async def restart_demo(self, request: Request) -> Response:
        """Switch to the demo in the URL's language, or else start the current one over."""
        language_code = request.path_params.get("language")
        language = Language(language_code) if language_code else None
        await self.restart(language)
        self.telegram.faults.clear()
        self.telegram.log.clear()
        self.telegram.notify_change("reset")
        return JSONResponse({})

    def _person_json(self, person_id: int) -> Json:
        person = self.telegram.get_person(person_id)
        return {
            "id": person_id,
            "name": person.name,
            "username": person.username,
            "language": person.language_code,
            "started": person.started,
            "blocked": person.blocked,
            "deactivated": person.deactivated,
            "note": self.demo.notes.get(person_id, ""),
            "unread": sum(dialog["unread"] for dialog in self.telegram.dialogs(person_id)),
        }

    def _bot_description(self, person_id: int) -> str:
        descriptions = self.telegram.data.descriptions
        language = self.telegram.get_person(person_id).language_code
        return descriptions.get(f"description|{language}") or descriptions.get("description|", "")


async def _read_arguments(request: Request) -> Json:
    """Return the JSON body with its `chat` key renamed to `chat_id`."""
    body = await request.json()
    if not isinstance(body, dict):
        raise HTTPException(400, "the body must be an object")
    if "chat" in body:
        body["chat_id"] = body.pop("chat")
    return body


def _int_query_param(request: Request, name: str) -> int | None:
    value = request.query_params.get(name, "")
    return int(value) if value else None


def _file_response(stored: StoredFile) -> Response:
    if stored.kind == "photo" and stored.mime in INLINE_IMAGE_TYPES:
        disposition = "inline"
        media_type = stored.mime
    else:
        disposition = "attachment"
        media_type = "application/octet-stream"
    file_name = quote(stored.name, safe="")
    headers = {"Content-Disposition": f"{disposition}; filename*=UTF-8''{file_name}"}
    return Response(stored.content, media_type=media_type, headers=headers)


async def _report_error(_request: Request, error: Exception) -> Response:
    if isinstance(error, HTTPException):
        return JSONResponse({"error": error.detail}, error.status_code)
    if isinstance(error, KeyError):
        return JSONResponse({"error": "there is no such person, chat or action"}, 404)
    if isinstance(error, ValidationError):
        return JSONResponse({"error": error.errors()[0]["msg"]}, 400)
    return JSONResponse({"error": str(error)}, 400)
