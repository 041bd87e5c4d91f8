"""A scan of signed minutes is replaced or withdrawn, and nothing that is final changes."""

from __future__ import annotations

from pathlib import Path

import pytest

from bot.features.assembly.models import Meeting
from bot.features.minutes.callbacks import (
    GetMinutesScan,
    GetReplacedScan,
    ReplaceMinutesScan,
    ShowMinutesFiles,
    WithdrawMinutesScan,
)
from bot.features.minutes.files import list_valid_minutes
from bot.framework.i18n import Language
from bot.sandbox.telegram.faults import Fault
from tests.support.labels import has_text, ru
from tests.support.samples import minutes as samples
from tests.support.samples.minutes import CHAIR, hold_meeting, vote_by_hands
from tests.support.snapshots import cached_step
from tests.support.steps.callbacks import press, press_forged
from tests.support.steps.emails import ANNA_EMAIL, email_links, open_email_world
from tests.support.steps.minutes import issue_minutes, open_minutes, sign_minutes
from tests.support.steps.people import as_organiser, list_by_email
from tests.support.steps.records import delayed_delivery, file_names, texts, wait
from tests.support.users import ORGANISER
from tests.support.web_client import WebSite, telegram_user_browser
from tests.support.word_text import text_lines
from tests.support.world import World

MEMBER, ABSENTEE = CHAIR + 1, CHAIR + 7
WRONG, RIGHT = "счёт.pdf", "протокол.pdf"
REASON = "Приложен не тот файл"
REPLACE = ru("minutes-replace-scan-of", edition=0)
WITHDRAW = ru("minutes-withdraw-scan-of", edition=0)


def content_of(name: str) -> bytes:
    return f"%PDF-1.7 {name}".encode()


async def send_file(world: World, name: str) -> None:
    await world.sends_file(ORGANISER, name, content_of(name), mime="application/pdf")


async def upload_wrong_scan(world: World) -> None:
    await world.presses_keys(ORGANISER, "minutes-add-scan")
    await send_file(world, WRONG)
    await world.presses_keys(ORGANISER, "form-send-minutes_scan")


@pytest.fixture
@cached_step
async def issued(world: World) -> Meeting:
    await samples.add_members(world)
    held = await hold_meeting(world)
    await vote_by_hands(world, held, "Утвердить план работы", "+-+++++")
    await issue_minutes(world, held)
    return held


@pytest.fixture
async def meeting(world: World, issued: Meeting) -> Meeting:
    """Its minutes were signed with the wrong scan a day ago."""
    await upload_wrong_scan(world)
    await wait(world, days=1)
    return issued


async def replace_scan(world: World, meeting: Meeting, *names: str) -> str:
    await open_minutes(world, meeting)
    await world.presses(ORGANISER, REPLACE)
    return await send_replacement(world, *names)


async def send_replacement(world: World, *names: str) -> str:
    for name in names:
        await send_file(world, name)
    await world.says(ORGANISER, REASON)
    return await world.presses_keys(ORGANISER, "form-send-minutes_new_scan")


async def withdraw(world: World, label: str) -> None:
    await world.presses(ORGANISER, label)
    await world.says(ORGANISER, REASON)
    await world.presses_keys(ORGANISER, "form-send-minutes_no_scan")
    await wait(world)


async def list_final(world: World) -> list[list[tuple]]:
    return [
        await world.rows("SELECT edition, signed_at FROM minutes WHERE edition = 1"),
        await world.rows("SELECT id, final_at FROM ballots"),
        await world.rows("SELECT * FROM decisions"),
    ]


async def list_annexed_scans(world: World) -> list[str]:
    """Return the names of the scans that a dossier gets."""

    def list_names(request) -> list[str]:
        [minutes] = list_valid_minutes(request, Language.RU)
        files = request.store.files.list_by_reference(minutes.edition.scan.split())
        return [file.name for file in files]

    return await as_organiser(world, list_names)


async def test_the_roll_gets_the_new_scan_and_is_told_who_replaced_which(world, meeting):
    final = await list_final(world)

    page = await replace_scan(world, meeting, RIGHT, "лист 2.pdf")
    await wait(world, minutes=1)

    assert has_text(page, "minutes-signed-since", at=...)
    assert await list_final(world) == final
    assert await world.rows("SELECT count(*) FROM minutes") == [(1,)]
    assert await list_annexed_scans(world) == [RIGHT, "лист 2.pdf"]
    for account in (MEMBER, ABSENTEE):
        assert file_names(world, account) == [WRONG, RIGHT, "лист 2.pdf"]
        assert all(words in world.screen(account) for words in (WRONG, REASON, "Ольга Секретарёва"))
        [old] = world.find_messages(account, "minutes-scan-by", name=...)
        assert old["text"].startswith("Этот скан заменён")


async def test_the_old_scan_opens_only_for_staff_and_whoever_may_sign(world, meeting):
    await replace_scan(world, meeting, RIGHT)
    await wait(world)
    title = ru("minutes-replaced-scan", edition=1, withdrawn=0)

    for account in (ORGANISER, CHAIR, MEMBER):
        await press(world, account, ShowMinutesFiles(meeting.id))
        await world.presses(account, title)
        assert file_names(world, account)[-1] == WRONG

    assert REASON in await press(world, ABSENTEE, ShowMinutesFiles(meeting.id))
    await press_forged(world, ABSENTEE, GetReplacedScan(meeting.id, 1))
    await press(world, ABSENTEE, GetMinutesScan(meeting.id, 1))
    assert file_names(world, ABSENTEE) == [WRONG, RIGHT, RIGHT]


async def test_on_the_website_a_link_to_the_old_file_stops_working(world, meeting):
    member = await telegram_user_browser(world, ABSENTEE)
    scan_path = f"/p/{world.app.context.renderer.codec.encode(GetMinutesScan(meeting.id, 1))}"
    file_path = (await member.client.get(scan_path, follow_redirects=False)).headers["location"]
    assert (await member.client.get(file_path)).content == content_of(WRONG)

    secretary = await telegram_user_browser(world, ORGANISER)
    await secretary.opens(f"/minutes/{meeting.id}")
    await secretary.presses(REPLACE)
    assert RIGHT in await secretary.attaches(RIGHT, minutes_scan_reason=REASON)
    await secretary.presses(ru("form-send-minutes_new_scan"))

    assert content_of(WRONG) not in (await member.client.get(file_path)).content
    old_path = f"/p/{world.app.context.renderer.codec.encode(GetReplacedScan(meeting.id, 1))}"
    for browser, is_open in ((secretary, True), (member, False)):
        response = await browser.client.get(old_path, follow_redirects=True)
        assert (response.content == content_of(WRONG)) == is_open


async def test_the_link_in_the_first_email_gives_the_new_scan(tmp_path: Path):
    async with open_email_world(tmp_path) as world:
        await samples.add_members(world)
        await list_by_email(world, "Орлова Вера", ANNA_EMAIL)
        meeting = await hold_meeting(world)
        await issue_minutes(world, meeting)
        await upload_wrong_scan(world)
        link = email_links(world.mail.emails_to(ANNA_EMAIL)[-1])[ru("minutes-get-scan")]

        await replace_scan(world, meeting, RIGHT)

        email = world.mail.emails_to(ANNA_EMAIL)[-1]
        assert email["Subject"].replace("\xa0", " ").startswith("Скан протокола № 1 заменён")
        assert REASON in email.get_body(["plain"]).get_content()
        browser = WebSite(world).new_client()
        for url in (link, email_links(email)[ru("minutes-get-scan")]):
            assert (await browser.client.get(url)).content == content_of(RIGHT)
        [(file_id,)] = await world.rows(f"SELECT id FROM files WHERE name = '{WRONG}'")
        forged = await browser.client.get(link, params={"file": file_id})
        assert content_of(WRONG) not in forged.content


async def test_copies_of_the_wrong_scan_that_are_still_queued_do_not_go(world, issued):
    with delayed_delivery(world):
        await upload_wrong_scan(world)
        await replace_scan(world, issued, RIGHT)
    await wait(world, minutes=5)

    assert file_names(world, MEMBER) == [RIGHT]


async def test_a_replacement_counts_once_its_file_has_arrived(world: World, meeting: Meeting):
    world.telegram.faults.add(Fault("unreachable", method="getFile"))

    assert ru("minutes-new-scan-awaited") in await replace_scan(world, meeting, RIGHT)
    assert await list_annexed_scans(world) == [WRONG]

    await wait(world, seconds=5)
    await wait(world, seconds=5)
    assert await list_annexed_scans(world) == [RIGHT]
    assert REASON in world.screen(MEMBER)


async def test_the_same_file_is_no_replacement(world: World, meeting: Meeting):
    await open_minutes(world, meeting)
    await world.presses(ORGANISER, REPLACE)
    await send_replacement(world, WRONG)

    assert world.alert(ORGANISER) == ru("minutes-scan-is-same")
    assert file_names(world, MEMBER) == [WRONG]


async def test_only_staff_replace_a_scan(world: World, meeting: Meeting):
    await press_forged(world, CHAIR, ReplaceMinutesScan(meeting.id, 1))

    assert await world.rows("SELECT form FROM drafts") == []


async def test_only_a_pressed_signature_lets_a_scan_be_withdrawn(world: World, meeting: Meeting):
    final = await list_final(world)
    await open_minutes(world, meeting)
    assert WITHDRAW not in await world.all_labels(ORGANISER)
    shown = await press_forged(world, ORGANISER, WithdrawMinutesScan(meeting.id, 1))
    assert has_text(f"{world.alert(ORGANISER)} {shown}", "minutes-scan-is-needed")

    assert "✓ Демидова" in await sign_minutes(world, meeting, CHAIR)
    await open_minutes(world, meeting)
    await withdraw(world, WITHDRAW)

    assert await list_final(world) == final
    assert await list_annexed_scans(world) == []
    assert REASON in world.screen(ABSENTEE)
    assert any(each.startswith("Этот скан отозван") for each in texts(world, ABSENTEE))
    await press_forged(world, ABSENTEE, GetMinutesScan(meeting.id, 1))
    assert file_names(world, ABSENTEE) == [WRONG]
    extract = "\n".join(text_lines(await samples.render(world, meeting, Language.RU, item=1)))
    assert "скан получен 2 марта" in extract
    assert "подписан в системе Veche 3 марта" in extract


async def test_open_cards_follow_the_signature_and_the_withdrawal(world: World, meeting: Meeting):
    await open_minutes(world, meeting, MEMBER)
    assert ru("minutes-sign") in world.labels(MEMBER)

    await sign_minutes(world, meeting, CHAIR)
    await open_minutes(world, meeting)
    await withdraw(world, WITHDRAW)
    await wait(world, minutes=1)

    keyboards = str([each["buttons"] for each in world.messages(MEMBER)])
    assert ru("minutes-sign") not in keyboards
    assert ru("minutes-get-scan") not in keyboards


@pytest.mark.parametrize("is_final", [False, True])
async def test_a_scan_warns_only_of_results_that_are_not_final_yet(world, issued, is_final: bool):
    if is_final:
        await sign_minutes(world, issued, CHAIR)
        await issue_minutes(world, issued)
    await world.presses_keys(ORGANISER, "minutes-add-scan")
    await send_file(world, RIGHT)

    assert ru("form-send-minutes_scan") in world.labels(ORGANISER)
    assert has_text(world.screen(ORGANISER), "minutes-scan-is-final") != is_final


async def test_the_scan_of_a_superseded_edition_is_replaced_and_withdrawn(world, meeting):
    final = await list_final(world)
    await issue_minutes(world, meeting)
    withdraw_first = ru("minutes-withdraw-scan-of", edition=1)

    await press(world, ORGANISER, ShowMinutesFiles(meeting.id))
    assert withdraw_first not in await world.all_labels(ORGANISER)
    await world.presses(ORGANISER, ru("minutes-replace-scan-of", edition=1))
    await send_replacement(world, RIGHT)
    assert await list_annexed_scans(world) == [RIGHT]
    assert await world.rows("SELECT signed_at FROM minutes WHERE edition = 2") == [(None,)]

    await sign_minutes(world, meeting, CHAIR)
    await press(world, ORGANISER, ShowMinutesFiles(meeting.id))
    await withdraw(world, withdraw_first)
    assert await world.rows("SELECT DISTINCT scan FROM minutes") == [("",)]
    assert await list_final(world) == final


async def test_a_press_under_an_earlier_edition_does_not_stand_in_for_the_scan(world, issued):
    await sign_minutes(world, issued, CHAIR)
    await issue_minutes(world, issued)
    await upload_wrong_scan(world)

    shown = await press_forged(world, ORGANISER, WithdrawMinutesScan(issued.id, 2))

    assert has_text(f"{world.alert(ORGANISER)} {shown}", "minutes-scan-is-needed")
