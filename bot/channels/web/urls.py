"""Converts between callbacks and the paths of their pages."""

from __future__ import annotations

import re
from functools import cache
from urllib.parse import quote

from bot.framework.callbacks import Callback, CallbackCodec
from bot.framework.forms.callbacks import ResumeForm
from bot.framework.records.callbacks import GetGeneratedFile, GetStoredFile

COMMAND_PATH = "/c/"
"""Followed by the name of a chat command, it shows what that command would."""
CALLBACK_PATH = "/p/"
"""Followed by a button's data, it shows the page of a route that has no path of its own."""
FILES_PATH = "/files/"
GENERATED_FILE_PATH = "/paper"
"""Followed by the path of a page, it is the file that the page has generated."""


def to_path(codec: CallbackCodec, data: str) -> str:
    """Return the path that shows encoded callback data.

    A route without a `path` of its own is at /p/<data>.
    """
    callback = codec.find(data) or Callback()
    if isinstance(callback, ResumeForm):
        return form_path(callback.form_name, callback.form_subject)
    if isinstance(callback, GetStoredFile | GetGeneratedFile):
        return FILES_PATH + codec.encode(callback)
    if template := codec.paths.get(type(callback)):
        return template.format(*vars(callback).values())
    return f"{CALLBACK_PATH}{quote(data, safe=':=')}"


def is_file_path(path: str) -> bool:
    return path.startswith(FILES_PATH)


def form_path(form_name: str, subject: int) -> str:
    """Return the path of a form's page. A `subject` of 0, for a form about nothing, is left out."""
    return f"/forms/{form_name}/{subject}".removesuffix("/0")


def to_callback_data(codec: CallbackCodec, path: str) -> str:
    """Return the unchecked callback data that a percent-decoded path names; "" for none."""
    for prefix in (CALLBACK_PATH, FILES_PATH):
        if path.startswith(prefix):
            return path.removeprefix(prefix)
    for callback_type, template in codec.paths.items():
        if match := _path_pattern(template).fullmatch(path):
            return codec.encode(callback_type(*map(int, match.groups())))
    return ""


@cache
def _path_pattern(template: str) -> re.Pattern[str]:
    return re.compile(template.replace("{}", "([0-9]{1,18})") + "/?")


def to_anchor(codec: CallbackCodec, data: str) -> str:
    """Return the HTML id of a screen that is a section of another page, such as "agenda"."""
    name = to_path(codec, data).rpartition("/")[2]
    if name.replace("-", "").isalpha():
        return name
    return data.replace(":", "-")
