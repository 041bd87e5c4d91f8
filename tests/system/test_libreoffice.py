"""LibreOffice can open every file of the dossier."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

from tests.support.programs import require_program
from tests.support.steps.replay_of_2016 import create_cluster, play_2016


async def test_libreoffice_opens_every_office_file_of_the_dossier_of_2016(tmp_path: Path):
    cluster = await create_cluster(tmp_path)
    try:
        dossier = await play_2016(cluster)
    finally:
        await cluster.app.close()
    files = [tmp_path / Path(name).name for name in dossier.files]
    for file, content in zip(files, dossier.files.values(), strict=True):
        file.write_bytes(content)
    texts = _convert_to_text(tmp_path, *(file for file in files if file.suffix != ".pdf"))
    assert len(texts) == 18
    assert all(texts.values())
    assert "ООО «СтериУпак»" in texts["10. Матрица связанности"]
    title_page, *pages, _end = texts[Path(dossier.name).stem].split("\f")
    assert "ДОСЬЕ КЛАСТЕРА" in title_page
    chart_pages = _list_pages_with_pictures(tmp_path / f"{Path(dossier.name).stem}.pdf")
    assert len(chart_pages) == 2
    for number, page in enumerate(pages, 2):
        first_word, *content = page.split()
        assert first_word == str(number)
        assert content or number in chart_pages, "no page is empty"


def _list_pages_with_pictures(pdf: Path) -> set[int]:
    _header, _rule, *rows = _run(require_program("pdfimages"), "-list", pdf).splitlines()
    return {int(row.split()[0]) for row in rows}


def _convert_to_text(folder: Path, *files: Path) -> dict[str, str]:
    r"""Convert files to PDF in `folder` and return their text by file stem; \f ends a page."""
    profile = f"-env:UserInstallation=file://{folder}/profile"
    options = ("--headless", "--convert-to", "pdf", "--outdir", folder)
    _run(require_program("soffice"), profile, *options, *files)
    pdftotext = require_program("pdftotext")
    return {
        file.stem: re.sub(
            r"[^\S\f]+", " ", _run(pdftotext, "-layout", folder / f"{file.stem}.pdf", "-")
        )
        for file in files
    }


def _run(*command: str | Path) -> str:
    result = subprocess.run(list(map(str, command)), capture_output=True, text=True, check=True)
    return result.stdout
