"""The end of a cluster's story in the browser: its dossier."""

from __future__ import annotations

import re
from io import BytesIO
from zipfile import ZipFile

from tests.support.story.cast import Story
from tests.support.word_text import text_lines


async def download_the_dossier(story: Story) -> None:
    secretary = story.secretary
    await secretary.opens_section("menu-documents")
    await secretary.presses("dossier", "gap-texts-mend")
    await secretary.fills(
        dossier_addressee=story.texts.addressee,
        dossier_about=story.demo_texts.front_text,
        dossier_signer_post=story.chair.person.position,
        dossier_signer_name=story.chair.person.name,
    )
    await secretary.presses("record-save")
    await story.camera.site("dossier-site", secretary)
    dossier = unpack_dossier(await secretary.downloads("dossier-download"))
    printed = "\n".join(text_lines(dossier))
    milestone = story.label("template-legal_form")
    # The dossier spells out legal forms, so look for the names without their abbreviations.
    names = [re.sub(r"^[А-Я]+ | [A-Z]+$", "", name) for name in story.organisations]
    for expected in (story.texts.cluster, *names, story.texts.resolution, milestone):
        assert expected in printed
    await story.camera.paper("dossier", dossier)


def unpack_dossier(content: bytes) -> bytes:
    """Return the dossier's Word file, the only file of its archive that is not an annex."""
    with ZipFile(BytesIO(content)) as archive:
        [outside_annexes] = [name for name in archive.namelist() if "/" not in name]
        return archive.read(outside_annexes)


ENDING = download_the_dossier
