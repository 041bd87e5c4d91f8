"""Files that a call uploads or names, checked as strictly as Telegram checks them."""

from __future__ import annotations

from bot.sandbox.telegram.calls.call import Call
from bot.sandbox.telegram.files import dimensions, file_content
from bot.sandbox.telegram.models import Json, StoredFile, Upload, bad_request

LARGEST_UPLOAD = 50 * 1024 * 1024
LARGEST_DOWNLOAD = 20 * 1024 * 1024
LARGEST_PHOTO = 10 * 1024 * 1024
LARGEST_SUM_OF_SIDES = 10_000
LARGEST_RATIO_OF_SIDES = 20


def get_file(call: Call) -> Json:
    """Return the path from which a file can be downloaded."""
    stored = call.telegram.find_file(call.text("file_id"))
    if stored is None:
        raise bad_request("Invalid file_id")
    if stored.size > LARGEST_DOWNLOAD:
        raise bad_request("File is too big")
    return {
        "file_id": call.text("file_id"),
        "file_unique_id": stored.unique_id,
        "file_size": stored.size,
        "file_path": stored.path,
    }


def file_part(call: Call, kind: str, *, value: str) -> Json:
    """Return the fields of a message with the photo or document that `value` names."""
    caption, entities = call.caption()
    content = file_content(_found_or_kept(call, kind, value))
    return {"text": caption, "entities": entities, "kind": kind, "content": content}


def _found_or_kept(call: Call, kind: str, value: str) -> StoredFile:
    upload = call.files.get(value.removeprefix("attach://") or kind)
    if upload is not None:
        _check(upload, kind)
        return call.telegram.keep_file(upload, kind)
    if not value:
        raise bad_request(f"There is no {kind} in the request")
    stored = call.telegram.find_file(value)
    if stored is None and "." in value:
        raise bad_request("Wrong file identifier/HTTP URL specified")
    if stored is None:
        raise bad_request("Wrong remote file identifier specified: can't unserialize it")
    if stored.kind != kind:
        names = f"{stored.kind.capitalize()} as {kind.capitalize()}"
        raise bad_request(f"Can't use file of type {names}")
    return stored


def _check(upload: Upload, kind: str) -> None:
    if not upload.content:
        raise bad_request("File must be non-empty")
    if len(upload.content) > (LARGEST_PHOTO if kind == "photo" else LARGEST_UPLOAD):
        raise bad_request("File is too big")
    if kind == "photo":
        _check_sides(dimensions(upload.content))


def _check_sides(sides: tuple[int, int] | None) -> None:
    if sides is None:
        raise bad_request("IMAGE_PROCESS_FAILED")
    if sum(sides) > LARGEST_SUM_OF_SIDES or max(sides) > LARGEST_RATIO_OF_SIDES * min(sides):
        raise bad_request("PHOTO_INVALID_DIMENSIONS")
