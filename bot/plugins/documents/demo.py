"""Seeds the demo's strategy, which is in review and has a few comments."""

from __future__ import annotations

from datetime import date
from pathlib import Path

from pydantic import BaseModel

from bot.framework.i18n import Language
from bot.lib.reports import render_process
from bot.lib.reports.docx_model import Block, Column, Document, Style, paragraph, table
from bot.lib.threads import run_in_thread
from bot.sandbox.demo.driver import ChatDriver, button_label
from bot.sandbox.demo.scene import Moment, Scene

DOCX_MIME = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"


class DemoStrategy(BaseModel):
    title: str
    sections: dict[str, str]
    """Texts by heading."""
    targets: list[list[str]]
    """The table that ends the document, with its header."""
    comments: dict[str, str]
    """Texts by the heading that they are about."""


def _load_strategy(language: Language) -> DemoStrategy:
    path = Path(__file__).with_name(f"demo_{language}.json")
    return DemoStrategy.model_validate_json(path.read_bytes())


async def seed_strategy(scene: Scene) -> None:
    """Send a strategy for review. Some users comment, one has none, and one comment is answered."""
    driver = scene.driver
    organiser_id = scene.organisers[1]
    user_ids = [user_id for user_id, _name in scene.members.values()][1:]
    today = scene.dates.preparation
    strategy = _load_strategy(driver.language)
    content = await run_in_thread(render_process.render, _build_document(driver, strategy, today))
    await driver.says(organiser_id, "/documents")
    await driver.presses_keys(organiser_id, "document-new")
    await driver.says(organiser_id, strategy.title)
    await driver.sends_file(organiser_id, f"{strategy.title}.docx", content, mime=DOCX_MIME)
    await driver.presses_keys(organiser_id, "form-send-document", "review-new", "form-send-review")
    for user_id, (section, text) in zip(user_ids, strategy.comments.items(), strict=False):
        await driver.presses_keys(user_id, "comment-new")
        await driver.says(user_id, f"{section}. {text}")
        await driver.presses_keys(user_id, "form-send-comment")
    await driver.presses_keys(user_ids[len(strategy.comments)], "review-no-comments")
    await driver.says(organiser_id, "/documents")
    await driver.presses(organiser_id, strategy.title)
    await driver.presses_keys(
        organiser_id, "review-show", "review-answer", "comment-conclusion-accepted"
    )


def _build_document(driver: ChatDriver, strategy: DemoStrategy, today: date) -> Document:
    blocks: list[Block] = [paragraph(strategy.title, style=Style.TITLE)]
    for heading, text in strategy.sections.items():
        blocks += [paragraph(heading, style=Style.SECTION), paragraph(text)]
    header, *rows = strategy.targets
    blocks.append(table([Column(name, 1) for name in header], rows))
    author = driver.app.context.cluster_name
    language = button_label(driver, "doc-language")
    return Document(tuple(blocks), strategy.title, author, language, today)


STEPS = {Moment.ROADMAP_DRAWN: seed_strategy}
