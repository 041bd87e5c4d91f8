"""Links that Telegram would refuse are written out before it is asked."""

from __future__ import annotations

import pytest

from bot.app.admin.checks import list_advice
from bot.channels.telegram.local_links import spell_out_local_links
from bot.framework.rendered import RenderedButton, RenderedScreen
from tests.support.world import make_settings

LOCAL = ["http://localhost:8080", "https://veche", "https://VECHE:8443", "http://p1.localhost"]
PUBLIC = ["https://cluster.example", "https://кластер.рф", "http://127.0.0.1:8080"]
MENU = RenderedButton("Menu", "menu")


def screen_with_links(site: str) -> RenderedScreen:
    link = RenderedButton("Q&A", "", f"{site}/login?a=1&b=2")
    return RenderedScreen(f'<a href="{site}/list">All</a>', buttons=((link,), (MENU,)))


@pytest.mark.parametrize("site", LOCAL)
def test_local_links_become_text(site):
    result = spell_out_local_links(screen_with_links(site))
    assert result.html == f"All: {site}/list\n\nQ&amp;A: {site}/login?a=1&amp;b=2"
    assert result.buttons == ((MENU,),)
    assert spell_out_local_links(result) == result


@pytest.mark.parametrize("site", [*PUBLIC, "tg://resolve"])
def test_other_links_stay(site):
    assert spell_out_local_links(screen_with_links(site)) == screen_with_links(site)


def test_a_link_that_the_text_gives_already_is_not_repeated():
    link = RenderedButton("Open", "", "https://veche/hall")
    result = spell_out_local_links(RenderedScreen("Open https://veche/hall", buttons=((link,),)))
    assert result == RenderedScreen("Open https://veche/hall")


@pytest.mark.parametrize("site", [*LOCAL, *PUBLIC, ""])
def test_check_has_a_note_on_a_local_address(tmp_path, site):
    settings = make_settings(tmp_path).model_copy(update={"public_url": site})
    has_note = any(note.startswith("PUBLIC_URL") for note in list_advice(settings))
    assert has_note == (site in LOCAL)
