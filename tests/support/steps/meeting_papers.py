"""Downloads the archive of the first meeting's papers."""

from __future__ import annotations

from io import BytesIO
from zipfile import ZipFile

from bot.framework.records.callbacks import GetGeneratedFile
from tests.support.steps.callbacks import press
from tests.support.steps.files import last_file
from tests.support.users import ORGANISER
from tests.support.world import World

GET_ARCHIVE = GetGeneratedFile(1, "meeting.papers")


def unpack(content: bytes) -> dict[str, bytes]:
    with ZipFile(BytesIO(content)) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


async def download_archive(world: World, account: int = ORGANISER) -> dict[str, bytes]:
    await press(world, account, GET_ARCHIVE)
    return unpack(last_file(world, account))
