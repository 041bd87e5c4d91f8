"""Builds the documentation's site: English in `build/site`, and Russian in `build/site/ru`.

The documents are written to be read in the repository: both languages lie side by side, some are
in its root, and they link to source files. Zensical wants one folder for each site, so this script
copies them into `build/docs/<language>` and adjusts their links. Zensical then checks the anchors
and writes the pages, and Pagefind indexes them.
"""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DOCS_DIR = ROOT / "docs"
PRODUCT_STATIC_DIR = ROOT / "bot/channels/web/static"
WORK_DIR = ROOT / "build/docs"
SITE_DIR = ROOT / "build/site"
# The workflow sets it. Without it, the site gets copies of the source files that it links to.
REPOSITORY_URL = os.environ.get("DOCS_REPOSITORY_URL")
# The path in `[text](path#anchor)`. A URL has a colon, and does not match.
LINKED_PATH = re.compile(r"(?<=\]\()[^\s:#)]+(?=[#)])")
# `![text](path)`, unless it is the text of a link.
PICTURE = re.compile(r"(?<!\[)!\[[^\]]*\]\(([^)]+)\)")


def page_name(document: Path) -> str:
    """Return the name that a document shares with its translation, such as `organisers/polls`."""
    path = document.relative_to(ROOT).as_posix()
    name = path.removeprefix("docs/").partition(".")[0].lower()
    if name == "readme":
        return "index"
    return name


def select_documents(language: str) -> list[Path]:
    """Return the documents of one site. The Russian one has the untranslated ones too."""
    english = {}
    russian = {}
    for document in [*ROOT.glob("*.md"), *DOCS_DIR.rglob("*.md")]:
        if document.name.endswith(".ru.md"):
            russian[page_name(document)] = document
        else:
            english[page_name(document)] = document
    if language == "ru":
        return list((english | russian).values())
    return list(english.values())


def list_navigation(language: str) -> set[str]:
    """Return the names of the pages in the navigation."""
    settings = (DOCS_DIR / "site" / f"{language}.yml").read_text("utf-8")
    return set(re.findall(r"(\S+)\.md$", settings, re.MULTILINE))


def copy_document(document: Path, language: str) -> None:
    """Write the document into its language's folder, with links that work from there."""
    page = WORK_DIR / language / f"{page_name(document)}.md"
    to_site_root = "../" * page_name(document).count("/")

    def adjust(link: re.Match[str]) -> str:
        target = (document.parent / link.group()).resolve()
        if not target.exists():
            sys.exit(f"{document.relative_to(ROOT)} links to {link.group()}, which does not exist.")
        address = publish_target(target, language)
        if "://" in address:
            return address
        return to_site_root + address

    text = LINKED_PATH.sub(adjust, document.read_text("utf-8"))
    text = PICTURE.sub(r"[\g<0>](\1)", text)  # as on GitHub, a press opens it at full size
    page.parent.mkdir(parents=True, exist_ok=True)
    page.write_text(text, "utf-8")


def publish_target(target: Path, language: str) -> str:
    """Return a linked file's URL, or its address from the site's root. Copy it there if need be."""
    if target in select_documents(language):
        return f"{page_name(target)}.md"
    if language == "en" and target in select_documents("ru"):
        return f"ru/{page_name(target)}/".removesuffix("index/")
    if language == "ru" and target in select_documents("en"):
        return f"../{page_name(target)}/".removesuffix("index/")

    path = target.relative_to(ROOT).as_posix()
    if target.parent == DOCS_DIR / "pictures":
        address = f"pictures/{target.name}"
    elif REPOSITORY_URL:
        return f"{REPOSITORY_URL}/blob/HEAD/{path}"
    else:
        # Zensical skips hidden folders. A browser shows a .txt file, and would download others.
        address = f"source/{path.removeprefix('.')}.txt"
    copy = WORK_DIR / language / address
    copy.parent.mkdir(parents=True, exist_ok=True)
    shutil.copy(target, copy)
    return address


def build_site(language: str, destination: Path) -> None:
    for document in select_documents(language):
        copy_document(document, language)
    for name in list_navigation(language):  # Zensical does not check them
        if not (WORK_DIR / language / f"{name}.md").exists():
            sys.exit(f"docs/site/{language}.yml lists {name}.md, which does not exist.")
    shutil.copy(PRODUCT_STATIC_DIR / "icon.svg", WORK_DIR / language)
    shutil.copytree(PRODUCT_STATIC_DIR / "fonts", WORK_DIR / language / "fonts")
    run("zensical", "build", "--strict", "--clean", f"--config-file={language}.yml")
    run("pagefind")
    shutil.move(WORK_DIR / "site", destination)


def run(module: str, *arguments: str) -> None:
    """Run a tool in the folder that has its settings, and stop if it fails."""
    command = [sys.executable, "-m", module, *arguments]
    if subprocess.run(command, cwd=WORK_DIR, check=False).returncode != 0:
        sys.exit(f"{module} failed. The pages that it read are in build/docs.")


def main() -> None:
    shutil.rmtree(WORK_DIR, ignore_errors=True)
    shutil.rmtree(SITE_DIR, ignore_errors=True)
    shutil.copytree(DOCS_DIR / "site", WORK_DIR)
    build_site("en", SITE_DIR)
    build_site("ru", SITE_DIR / "ru")


if __name__ == "__main__":
    main()
