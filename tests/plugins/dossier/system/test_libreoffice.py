"""LibreOffice can open every file of the dossier, and breaks its pages where they should be."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

import pytest

from bot.framework.i18n import Language
from bot.plugins.dossier.contents import load_contents
from bot.plugins.dossier.document import render_document
from tests.plugins.dossier.formalisation_of_2016 import play_2016
from tests.plugins.dossier.paper_clusters import fill_huge
from tests.support.programs import require_program
from tests.support.steps.people import as_organiser
from tests.support.steps.replay_of_2016 import create_cluster
from tests.support.world import World


@pytest.mark.nightly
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
    assert len(texts) == 19
    assert all(texts.values())
    assert "ООО «СтериУпак»" in texts["11. Матрица связанности"]
    title_page, *pages, _end = texts[Path(dossier.name).stem].split("\f")
    assert "ДОСЬЕ КЛАСТЕРА" in title_page
    chart_pages = _list_pages_with_pictures(tmp_path / f"{Path(dossier.name).stem}.pdf")
    assert len(chart_pages) == 2
    for number, page in enumerate(pages, 2):
        first_word, *content = page.split()
        assert first_word == str(number)
        assert content or number in chart_pages, "no page is empty"
    _check_contents([title_page, *pages], "Содержание")


@pytest.mark.parametrize(
    ("language", "contents_title"), [(Language.RU, "Содержание"), (Language.EN, "Contents")]
)
async def test_the_summary_of_a_huge_cluster_is_one_page_and_the_contents_are_right(
    world: World, tmp_path: Path, language: Language, contents_title: str
):
    await fill_huge(world)
    contents = await as_organiser(world, lambda request: load_contents(request, language))
    file = tmp_path / "dossier.docx"
    file.write_bytes(render_document(contents, []))

    pages = _convert_to_text(tmp_path, file)["dossier"].split("\f")

    _check_contents(pages, contents_title)
    if not _has_times():
        pytest.skip("the summary's length can be judged only with fonts-liberation installed")
    assert pages[2].split()[:2] == ["3", contents_title]


def _has_times() -> bool:
    """Return whether the paper's font is installed, or a substitute with the same widths."""
    match = _run(require_program("fc-match"), "Times New Roman")
    return re.search("Times|Liberation|Tinos", match) is not None


def _check_contents(pages: list[str], title: str) -> None:
    """Check that each of the first entries is also a heading."""
    lines = []
    for page in pages:
        page_lines = [line.strip() for line in page.splitlines() if line.strip()]
        lines += page_lines[1:]  # without the page's number
    start = lines.index(title) + 1
    for entry in lines[start : start + 7]:
        assert lines.count(entry) >= 2, entry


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
            r"[^\S\f\n]+", " ", _run(pdftotext, "-layout", folder / f"{file.stem}.pdf", "-")
        )
        for file in files
    }


def _run(*command: str | Path) -> str:
    result = subprocess.run(list(map(str, command)), capture_output=True, text=True, check=True)
    return result.stdout
