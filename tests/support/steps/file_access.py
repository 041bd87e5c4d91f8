"""Checks that a download works only while its owner has access."""

from __future__ import annotations

from tests.support.web_client import WebClient
from tests.support.world import World

LOSSES_OF_ACCESS = (
    "UPDATE listings SET ended_at = :now",
    "UPDATE organisations SET status = 'former'",
)


async def check_downloads_end(world: World, anna: WebClient, content: bytes, loss: str) -> None:
    """Check that the open page's «Смета.docx» is only for Anna, and until the SQL of `loss`."""
    link = anna.button("Смета.docx").action
    assert (await anna.client.get(link)).content == content
    await anna.posts(command="mydata")
    saved_reply = anna.url
    assert saved_reply.startswith("/now/")

    async def list_downloads(browser: WebClient) -> list[bool]:
        paths = (link, link.replace("/file/", "/picture/"), f"/paper{saved_reply}")
        return ["content-disposition" in (await browser.client.get(path)).headers for path in paths]

    assert all(await list_downloads(anna))
    assert not any(await list_downloads(await anna.site.new_client().logs_in("vera@x.example")))
    await world.execute(loss, now=world.clock.now())
    assert not any(await list_downloads(anna))
    assert (await anna.client.get(saved_reply)).url.path == "/"
