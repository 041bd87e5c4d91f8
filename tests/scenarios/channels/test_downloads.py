"""One press saves a file on the website, even without JavaScript, and no file holds the writer."""

from __future__ import annotations

from collections.abc import Iterator

import httpx

from bot.channels.web import urls
from bot.features.assembly import callbacks as assembly
from bot.features.people import callbacks as people
from bot.features.people import exports
from bot.features.people.privacy import handlers as privacy_handlers
from bot.framework.callbacks import Callback
from bot.framework.i18n import Language
from bot.framework.records.callbacks import GetGeneratedFile
from bot.framework.request import Request
from tests.support.demo import open_demo
from tests.support.labels import ru
from tests.support.steps.records import file_names
from tests.support.web_client import WebClient, find_saved_file, telegram_user_browser

SECRETARY = 1001


def list_file_buttons(request: Request) -> Iterator[Callback]:
    for name in request.app.features.exports:
        yield people.DownloadExport(name)
    edition = request.store.minutes.find_latest(1)
    assert edition
    yield assembly.GetMinutesFile(edition.meeting_id, edition.number, Language.RU)
    yield GetGeneratedFile.of(request.store.meetings.get(1), "calendar")
    yield people.InviteEverybody()


async def press(browser: WebClient, request: Request, callback: Callback) -> httpx.Response:
    codec = request.app.renderer.codec
    data = codec.encode(callback)
    if request.app.routes[type(callback)].is_read_only:
        return await browser.client.get(urls.to_path(codec, data))
    form = next(form for form in browser.forms if form.action == "/press")
    return await browser.client.post("/press", data={**form.fields, "data": data})


async def test_every_file_is_saved_with_one_press(tmp_path) -> None:
    async with open_demo(tmp_path, Language.RU) as world:
        browser = await telegram_user_browser(world, SECRETARY)
        await browser.opens("/language")
        read = world.app.database.read
        request = await read(lambda store: world.request_of(store, SECRETARY))
        buttons = await read(lambda store: [*list_file_buttons(world.request_of(store, SECRETARY))])
        for button in buttons:
            response = await press(browser, request, button)
            assert "attachment" in await find_saved_file(browser, response), button

        assert "Передайте каждому только его ссылку" in response.text
        assert "refresh" not in (await browser.client.get(response.url)).headers

        response = await browser.client.get("/c/mydata")
        assert ru("mydata-erase") in response.text
        assert "my-data.html" in await find_saved_file(browser, response)


async def test_files_for_the_chat_are_read_on_the_read_connection(tmp_path, monkeypatch):
    read_only_flags = []

    def spy_on(module, name):
        load = getattr(module, name)

        def spy(request, *arguments: object):
            read_only_flags.append(request.store.sql.read_only)
            return load(request, *arguments)

        monkeypatch.setattr(module, name, spy)

    spy_on(privacy_handlers, "build_export")
    spy_on(exports, "_list_participants")
    async with open_demo(tmp_path) as world:
        await world.says(SECRETARY, "/mydata")
        assert file_names(world, SECRETARY)[-1] == "my-data.html"
        await world.says(SECRETARY, "/participants")
        await world.presses(SECRETARY, ru("directory-export"), ru("table-participants"))
        assert file_names(world, SECRETARY)[-1].endswith(".xlsx")
    assert read_only_flags == [True, True]
