"""The fake getFile, and validation of files that the bot sends."""

from __future__ import annotations

from bot.sandbox.telegram.attachments import attachment_fields, image_size
from bot.sandbox.telegram.calls.call import ApiCall
from bot.sandbox.telegram.models import Json, StoredFile, Upload, bad_request

MAX_UPLOAD_BYTES = 50 * 1024 * 1024
MAX_DOWNLOAD_BYTES = 20 * 1024 * 1024
MAX_PHOTO_BYTES = 10 * 1024 * 1024
MAX_WIDTH_PLUS_HEIGHT_PIXELS = 10_000
MAX_ASPECT_RATIO = 20


def get_file(call: ApiCall) -> Json:
    """Return a File with its download path; fails for unknown files and above 20 MiB."""
    stored = call.telegram.find_file(call.text("file_id"))
    if stored is None:
        raise bad_request("Invalid file_id")
    if stored.size > MAX_DOWNLOAD_BYTES:
        raise bad_request("File is too big")
    return {
        "file_id": call.text("file_id"),
        "file_unique_id": stored.unique_id,
        "file_size": stored.size,
        "file_path": stored.path,
    }


def parse_attachment(call: ApiCall, kind: str, *, reference: str) -> Json:
    """Return the `Message` fields for a photo or document, storing it if newly uploaded.

    `reference` is a file id, "attach://<part>", or "" for the upload named after `kind`.
    """
    caption, entities = call.parse_caption()
    content = attachment_fields(_resolve_file(call, kind, reference))
    return {"text": caption, "entities": entities, "kind": kind, "content": content}


def _resolve_file(call: ApiCall, kind: str, reference: str) -> StoredFile:
    upload = call.files.get(reference.removeprefix("attach://") or kind)
    if upload is not None:
        _check_upload(upload, kind)
        return call.telegram.save_file(upload, kind)
    if not reference:
        raise bad_request(f"There is no {kind} in the request")
    stored = call.telegram.find_file(reference)
    if stored is None and "." in reference:
        raise bad_request("Wrong file identifier/HTTP URL specified")
    if stored is None:
        raise bad_request("Wrong remote file identifier specified: can't unserialize it")
    if stored.kind != kind:
        names = f"{stored.kind.capitalize()} as {kind.capitalize()}"
        raise bad_request(f"Can't use file of type {names}")
    return stored


def _check_upload(upload: Upload, kind: str) -> None:
    if not upload.content:
        raise bad_request("File must be non-empty")
    if len(upload.content) > (MAX_PHOTO_BYTES if kind == "photo" else MAX_UPLOAD_BYTES):
        raise bad_request("File is too big")
    if kind == "photo":
        _check_photo_size(image_size(upload.content))


def _check_photo_size(size: tuple[int, int] | None) -> None:
    if size is None:
        raise bad_request("IMAGE_PROCESS_FAILED")
    if sum(size) > MAX_WIDTH_PLUS_HEIGHT_PIXELS or max(size) > MAX_ASPECT_RATIO * min(size):
        raise bad_request("PHOTO_INVALID_DIMENSIONS")
