"""Steps that download the dossier and read its files."""

from __future__ import annotations

from io import BytesIO
from zipfile import ZipFile

from tests.support.steps.files import last_file
from tests.support.users import ORGANISER
from tests.support.word_text import text_lines
from tests.support.world import MORE, World


class Archive:
    """An unpacked dossier."""

    def __init__(self, content: bytes) -> None:
        with ZipFile(BytesIO(content)) as archive:
            self.files = {name: archive.read(name) for name in archive.namelist()}
        [self.name] = (name for name in self.files if "/" not in name)
        self.summary = self.files[self.name]
        self.lines = text_lines(self.summary)
        self.text = "\n".join(self.lines)
        self.annexes = {
            name.partition("/")[2]: file for name, file in self.files.items() if "/" in name
        }


async def open_dossier(world: World, account: int = ORGANISER) -> str:
    await world.says(account, "/menu")
    await world.presses(account, MORE)
    return await world.presses_keys(account, "menu-documents", "dossier")


async def download_dossier(world: World, account: int = ORGANISER) -> Archive:
    await open_dossier(world, account)
    await world.presses_keys(account, "dossier-download")
    return Archive(last_file(world, account))
