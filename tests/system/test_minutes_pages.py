"""How the minutes look in LibreOffice."""

from __future__ import annotations

import subprocess
from pathlib import Path

from bot.framework.i18n import Language
from tests.support.programs import require_program
from tests.support.samples import minutes as samples
from tests.support.steps.minutes import issue_minutes
from tests.support.world import World

APPENDIX = {Language.RU: "Приложение № 1 к протоколу", Language.EN: "Appendix 1 to Minutes"}
LAST_DECISION = "Принять участие в выставке с коллективным стендом"


def _run(*command: str | Path) -> str:
    return subprocess.run([*map(str, command)], capture_output=True, text=True, check=True).stdout


async def test_four_items_take_two_pages_before_the_appendices(world: World, tmp_path: Path):
    await samples.add_members(world)
    meeting = await samples.ordinary_meeting(world)
    await issue_minutes(world, meeting)
    files = {language: tmp_path / f"{language}.docx" for language in Language}
    for language, file in files.items():
        file.write_bytes(await samples.render(world, meeting, language))

    profile = f"-env:UserInstallation=file://{tmp_path}/profile"
    options = ("--headless", "--convert-to", "pdf", "--outdir", tmp_path)
    _run(require_program("soffice"), profile, *options, *files.values())

    for language, file in files.items():
        text = _run(require_program("pdftotext"), "-layout", file.with_suffix(".pdf"), "-")
        pages = [" ".join(page.split()) for page in text.split("\f")]
        body_pages = next(i for i, page in enumerate(pages) if APPENDIX[language] in page)
        assert body_pages <= 2
        assert LAST_DECISION in " ".join(pages[:body_pages])
        assert "Демидова Анна Павловна" in pages[body_pages - 1]
