"""The way to each task page's picture, in the shipped demo cluster."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import datetime
from pathlib import Path

from playwright.async_api import Browser, BrowserContext

from bot.framework.i18n import Language
from bot.plugins.discussion.demo import load_comments
from bot.sandbox.demo.assembly import RSVPS
from bot.sandbox.demo.cluster import CONTACT_ORGANISATION, ORGANISERS, load_participants
from bot.sandbox.demo.content import load_content
from bot.sandbox.demo.hints import LEGAL_FORM_BALLOT_ID
from tests.plugins.dossier.story import unpack_dossier
from tests.support.screenshots.camera import SavingCamera
from tests.support.screenshots.texts import FIGURES, NEW_PARTICIPANTS
from tests.support.shipped_demo import run_demo
from tests.support.story.cast import move_clock, new_context
from tests.support.story.tabs import DESKTOP, Messenger, Site

LONG_PAGE_PX = 1800
"""The height for a page whose point is further down than most."""
MAP_PAGE_PX = 1200
"""Enough for the cluster map, without the lists under it."""
DOSSIER_SUMMARY_PAGE = 2


class Tour:
    """The secretary's website in the demo cluster, and the camera."""

    def __init__(self, site: Site, context: BrowserContext, camera: SavingCamera) -> None:
        self.site = site
        self.context = context
        self.camera = camera
        self.demo = site.demo
        self.texts = load_content(camera.language)
        self.comments = load_comments(camera.language)

    async def opens(self, path: str) -> None:
        """Open a page as the secretary, through the sandbox's quick sign-in."""
        origin = self.demo.url.replace("127.0.0.1", f"p{ORGANISERS[0]}.localhost")
        response = await self.site.page.goto(f"{origin}/enter?next={path}")
        assert response is not None
        assert response.ok, path


@asynccontextmanager
async def open_tour(
    browser: Browser, folder: Path, language: Language, camera: SavingCamera
) -> AsyncIterator[Tour]:
    """Start the demo in `folder`. Afterwards, fail if it has logged any problem."""
    context = await new_context(browser, language)
    arguments = ["sandbox", "--language", language.value]
    async with context, run_demo(arguments, folder, context) as demo:
        page = await context.new_page()
        await page.set_viewport_size(DESKTOP)
        yield Tour(Site(demo, page), context, camera)


# Participants


async def hand_over(tour: Tour) -> None:
    await tour.opens("/organisers")
    await tour.camera.site("task-hand-over", tour.site)


async def people(tour: Tour) -> None:
    participants = {each.id: each for each in load_participants(tour.camera.language)}
    await tour.opens("/participants")
    await tour.site.follows(participants[CONTACT_ORGANISATION].short_name)
    await tour.camera.site("task-people", tour.site)


async def columns(tour: Tour) -> None:
    await tour.opens("/participants")
    await tour.camera.site("task-columns", tour.site)


async def import_list(tour: Tour) -> None:
    await _paste_table(tour, NEW_PARTICIPANTS[tour.camera.language])
    await tour.camera.site("task-import-list", tour.site)
    await tour.site.presses("import-discard")


async def import_figures(tour: Tour) -> None:
    await _paste_table(tour, FIGURES[tour.camera.language])
    await tour.site.sees(tour.demo.label("import-other-columns"))
    await tour.camera.site("task-import-figures", tour.site)
    await tour.site.presses("import-discard")


async def _paste_table(tour: Tour, table: str) -> None:
    await tour.opens("/participants")
    await tour.site.opens_other_actions()
    await tour.site.presses("directory-import")
    await tour.site.fills(import_source=table)
    await tour.site.presses("page-next")
    await tour.site.sees(tour.demo.label("import-preview"))


async def ask_for_figures(tour: Tour) -> None:
    await tour.opens("/figures/1")
    await tour.camera.site("task-ask-for-figures", tour.site)


async def bodies(tour: Tour) -> None:
    await tour.opens("/bodies")
    await tour.site.follows(tour.texts.council)
    await tour.camera.site("task-bodies", tour.site)


# Meetings


async def meeting_papers(tour: Tour) -> None:
    await _open_coming_meeting(tour)
    await tour.camera.paper("task-meeting-papers", await tour.site.downloads("papers-invitation"))


async def hall(tour: Tour) -> None:
    """Begin the coming meeting, and tick some hands on the motion of its third item."""
    site = tour.site
    await _open_coming_meeting(tour)
    start = await site.main.locator(".heading time").first.get_attribute("datetime")
    assert start is not None
    await move_clock(tour.demo, tour.context, datetime.fromisoformat(start))
    await _open_coming_meeting(tour)
    await site.presses("attendance-who-came-question")
    await site.presses("attendance-all-promised", count=RSVPS["rsvp-coming"] + RSVPS["rsvp-online"])
    await _open_coming_meeting(tour)
    await site.follows(tour.texts.agenda[2].partition(" — ")[0])
    await site.presses("item-go-here", "item-put")
    for row, mark in enumerate(("for", "for", "against", "for", "abstain")):
        label = tour.demo.label(f"hall-segment-{mark}")
        segments = site.main.locator(".segments").nth(row)
        await site.clicks(segments.get_by_role("button", name=label, exact=True))
    await site.page.reload()
    await tour.camera.site("task-hall", site)


async def _open_coming_meeting(tour: Tour) -> None:
    await tour.opens("/meetings")
    await tour.site.follows(tour.texts.meeting_title)


async def minutes(tour: Tour) -> None:
    await tour.opens("/minutes/1")
    await tour.site.sees(tour.demo.label("minutes-state-signed"))
    await tour.camera.site("task-minutes", tour.site)


# Ballots


async def absentee_vote(tour: Tour) -> None:
    await tour.opens(f"/ballots/{LEGAL_FORM_BALLOT_ID}")
    await tour.site.sees(*tour.comments)
    await tour.camera.site("task-absentee-vote", tour.site, LONG_PAGE_PX)


async def options(tour: Tour) -> None:
    await tour.opens("/closed-ballots")
    await tour.site.follows(tour.texts.absentee_ranking[0])
    await tour.camera.site("task-options", tour.site)


async def polls(tour: Tour) -> None:
    await tour.opens("/ballots")
    await tour.site.follows(tour.texts.date_poll)
    await tour.camera.site("task-polls", tour.site)


# Messages


async def announcements(tour: Tour) -> None:
    site = tour.site
    await tour.opens("/announcements")
    await site.presses("announcement-new")
    await site.opens_more_settings()
    await site.fills(
        announcement_text=tour.texts.announcement,
        announcement_subject=tour.texts.announcement_subject,
    )
    await site.presses("page-next")
    await site.sees(tour.texts.announcement)
    await tour.camera.site("task-announcements", site)
    await site.presses("form-send-announcement")


async def inbox(tour: Tour) -> None:
    await tour.opens("/inbox/1")
    await tour.site.sees(tour.texts.announcement_reply)
    await tour.camera.site("task-inbox", tour.site)


async def telegram_group(tour: Tour) -> None:
    response = await tour.context.request.post(f"{tour.demo.url}/sandbox/hints/group", data={})
    hint = await response.json()
    async with await tour.context.new_page() as page:
        await page.goto(f"{tour.demo.url}/?person={hint['person']}&chat={hint['chat']}")
        card = await Messenger(tour.demo, page).receives(tour.texts.date_poll)
        await tour.camera.chat("task-telegram-group", card)


# Plan and papers


async def road_map(tour: Tour) -> None:
    await tour.opens("/roadmap/chart/1")
    await tour.camera.site("task-road-map", tour.site, LONG_PAGE_PX)


async def cooperation(tour: Tour) -> None:
    await tour.opens("/connectedness")
    await tour.camera.site("task-cooperation", tour.site, MAP_PAGE_PX)


async def documents(tour: Tour) -> None:
    await tour.opens("/reviews/1")
    await tour.camera.site("task-documents", tour.site)


async def dossier(tour: Tour) -> None:
    await tour.opens("/dossier")
    docx = unpack_dossier(await tour.site.downloads("dossier-download"))
    await tour.camera.paper("task-dossier", docx, DOSSIER_SUMMARY_PAGE)


TASKS = (
    hand_over,
    people,
    columns,
    import_list,
    import_figures,
    ask_for_figures,
    bodies,
    meeting_papers,
    minutes,
    absentee_vote,
    options,
    polls,
    inbox,
    telegram_group,
    road_map,
    cooperation,
    documents,
    dossier,
    announcements,
    hall,
)
"""`hall` is last, because it moves the clock past the ballots' deadlines."""
