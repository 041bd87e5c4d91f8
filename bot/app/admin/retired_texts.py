"""The text file in which an upgrade saves what people entered and this version has no place for.

No erasure reaches the file, so it holds no telephones or addresses. It names what was given in
confidence without the values, which stay in the records' history.
"""

from __future__ import annotations

import os
from hashlib import sha256
from pathlib import Path
from zoneinfo import ZoneInfo

from bot.config.data_dir import ensure_private_dir
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.framework.i18n import Language, Translator
from bot.lib.parsing.contact_search import remove_all_contacts
from storage.migrations.retired_data import BEFORE_VERSION, RetiredData, read_retired_data
from storage.sql import RawConnection

_FILE_NAME = "saved-by-upgrade-{digest}.txt"
"""The digest is that of the text, so restoring another backup overwrites nothing."""


def save_retired_texts(settings: Settings, connection: RawConnection, version: int) -> None:
    """Write the file, if the migration of this number is about to drop anything.

    Raises:
        FatalError: If the file cannot be written. That undoes the whole upgrade.
    """
    if version != BEFORE_VERSION:
        return
    data = read_retired_data(connection)
    text = _describe(data, Language(data.language or settings.default_language))
    if not text:
        return
    name = _FILE_NAME.format(digest=sha256(text.encode()).hexdigest()[:8])
    path = settings.data_dir / name
    ensure_private_dir(settings.data_dir)
    try:
        path.touch(mode=0o600)
        with path.open("w", encoding="utf-8") as file:
            file.write(text)
            file.flush()
            os.fsync(file.fileno())
    except OSError as error:
        raise FatalError(
            f"nothing was upgraded, because {path} cannot be written ({error.strerror}): "
            "free disk space or correct the folder's permissions"
        ) from None


def list_retired_texts(settings: Settings) -> list[Path]:
    """Return the files that upgrades have saved and the operator has not taken away yet."""
    return sorted(settings.data_dir.glob(_FILE_NAME.format(digest="*")))


def describe_retired_texts(settings: Settings) -> list[str]:
    """Return an English note for the console about each such file."""
    translate = Translator(ZoneInfo("UTC")).for_language(Language.EN)
    return [
        translate("alert-retired-texts-text", file=str(path))
        for path in list_retired_texts(settings)
    ]


def _describe(data: RetiredData, language: Language) -> str:
    """Return the file's text; "" if there is nothing to save."""
    translate = Translator(ZoneInfo("UTC")).for_language(language)
    sections = {}
    for report in data.reports:
        sections[translate("retired-report-results", year=str(report.year))] = report.results
        sections[translate("retired-report-plans", year=str(report.year))] = report.plans
    sections[translate("retired-poll-answers")] = "\n".join(
        f"{answer.question} — {answer.organisation}: {'; '.join(answer.options)}"
        for answer in data.poll_answers
    )
    sections[translate("retired-shares")] = "\n".join(data.share_holders)
    sections[translate("retired-contracts")] = "\n".join(data.contract_links)
    filled = [f"{heading}\n\n{text}\n" for heading, text in sections.items() if text]
    return remove_all_contacts("\n\n".join(filled))
