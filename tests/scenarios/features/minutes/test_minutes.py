"""Issuing, signing and reissuing minutes."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from unittest.mock import patch

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import BallotKind, Meeting
from bot.features.assembly.operations.meetings import close_meeting
from bot.features.minutes import signing
from bot.features.minutes.callbacks import AddMinutesScan, CloseWithoutMinutes, SignMinutes
from bot.features.minutes.content import fingerprint
from bot.features.people.callbacks import EditOwnName
from bot.features.people.models import ListingRole
from bot.features.people.privacy.services import erase_person
from bot.framework.i18n import Language
from bot.sandbox.telegram.faults import Fault
from tests.support import users
from tests.support.labels import ru
from tests.support.samples import minutes as samples
from tests.support.samples.files import file_content
from tests.support.samples.minutes import CHAIR, hold_meeting, vote_by_hands
from tests.support.snapshots import cached_step
from tests.support.steps import assembly as steps
from tests.support.steps.callbacks import press, press_forged
from tests.support.steps.counting import CountedChat
from tests.support.steps.emails import ANNA_EMAIL, email_links, open_email_world
from tests.support.steps.files import last_file
from tests.support.steps.minutes import (
    answer_questions,
    issue_minutes,
    load_content,
    open_minutes,
    person_id,
    read_minutes,
    review_minutes,
    review_replacement,
    sign_minutes,
)
from tests.support.steps.people import add_colleague, as_organiser, list_by_email
from tests.support.steps.records import delayed_delivery, file_names, texts, wait
from tests.support.steps.voters import add_representative
from tests.support.users import COLLEAGUE, ORGANISER, SECOND_ORGANISER
from tests.support.web_client import WebSite, telegram_user_browser
from tests.support.word_text import text_lines
from tests.support.world import World

MEMBER, ABSENTEE = CHAIR + 1, CHAIR + 7
QUESTION = "Утвердить плам работы"


@pytest.fixture
@cached_step
async def meeting(world: World) -> Meeting:
    """Seven of eight organisations came, and adopted ballot 1 by a show of hands."""
    await samples.add_members(world)
    held = await hold_meeting(world, title="Годовое сабрание")
    await vote_by_hands(world, held, QUESTION, "+-+++++")
    return held


async def count_decisions(world: World) -> int:
    return len(await world.rows("SELECT id FROM decisions"))


async def force_signature(world: World, meeting: Meeting, account: int, edition: int = 1) -> str:
    """Press the button that the chair would get, and return the refusal."""
    seen = fingerprint(await load_content(world, meeting), [])
    shown = await press_forged(world, account, SignMinutes(meeting.id, edition, seen))
    return f"{world.alert(account)} {shown}"


async def dissent(world: World, account: int, text: str) -> None:
    await press(world, account, callbacks.AddDissent(1, 0))
    await world.says(account, text)
    await world.presses_keys(account, "form-send-dissent")


async def upload_scan(world: World) -> str:
    await world.presses(ORGANISER, ru("minutes-add-scan"))
    await world.sends_file(ORGANISER, "скан.pdf", file_content("скан.pdf"), mime="application/pdf")
    return await world.presses(ORGANISER, ru("form-send-minutes_scan"))


async def test_issued_minutes_say_whom_they_reached_and_that_they_only_recommend(
    world: World, meeting: Meeting
) -> None:
    advisory = ru("minutes-are-advisory", count=1)
    sent = ru("minutes-went-to-all")
    assert advisory in await review_minutes(world, meeting)
    assert sent in await world.presses_keys(ORGANISER, "form-send-minutes_issue")
    assert advisory in world.unfolded(MEMBER)
    assert sent not in await sign_minutes(world, meeting, CHAIR + 1)
    assert sent in await open_minutes(world, meeting)


async def test_the_review_adds_five_lines_to_the_card_and_has_six_buttons(world, meeting):
    await world.execute("UPDATE seats SET attendee_name = 'Ким Олег'")
    await open_minutes(world, meeting)
    review = await world.presses(ORGANISER, ru("minutes-issue"), "Демидова")
    under_card = review[review.index("Подпишет председатель") :].splitlines()
    assert len([line for line in under_card if line and "⚠️" not in line]) == 4  # and its question
    assert len(world.labels(ORGANISER)) == 6


@pytest.mark.essential
async def test_issue_takes_three_actions_and_the_signature_one(world: World, meeting: Meeting):
    await open_minutes(world, meeting)
    secretary = CountedChat(world, ORGANISER)
    review = await secretary.presses(ru("minutes-issue"), "Демидова")
    assert "Подпишет председатель Демидова Анна Павловна" in review
    assert "Ждём, когда Демидова" in await secretary.presses(ru("form-send-minutes_issue"))
    assert await world.rows("SELECT id FROM meetings WHERE closed_at IS NULL") == []
    assert await count_decisions(world) == 0

    assert "1.1. Принято: за — 6 из 7" in world.unfolded(CHAIR)
    assert "✓ Демидова" in await CountedChat(world, CHAIR).presses(ru("minutes-sign"))
    assert await count_decisions(world) == 1
    assert "Протокол № 1 подписан" in world.screen(ORGANISER)


@pytest.mark.essential
async def test_member_gets_one_message_with_what_was_entered(world: World, meeting: Meeting):
    await samples.assign(world, meeting, 1, "подготовить смету", to=2)
    before = {account: len(world.messages(account)) for account in (MEMBER, ABSENTEE)}
    await issue_minutes(world, meeting)
    await sign_minutes(world, meeting, CHAIR)

    assert all(len(world.messages(account)) == count + 1 for account, count in before.items())
    for part in ("присутствие, Лугов", f"{QUESTION} — «против»", "подготовить смету"):
        assert part in world.unfolded(MEMBER)
    assert world.labels(MEMBER) == [ru("minutes-get-file"), ru("dissent-button")]
    assert "за — 6" in world.screen(ABSENTEE)
    assert "внесено" not in world.screen(ABSENTEE)


@pytest.mark.essential
async def test_numbers_run_per_body_and_year(world: World, meeting: Meeting):
    council = await steps.add_body(world, "Совет", [1, 2, 3])
    last_year = world.clock.now() - timedelta(days=90)
    meetings = [
        meeting,
        await hold_meeting(world, body_id=council),
        await hold_meeting(world, starts_at=last_year),
        await hold_meeting(world),
    ]
    for each, number in zip(meetings, (1, 1, 1, 2), strict=True):
        assert f"Протокол № {number}\n" in await issue_minutes(world, each)
    await world.says(MEMBER, "/decisions")
    assert "Протокол № 1 · Совет" in await world.presses(MEMBER, ru("minutes-all"))


async def test_open_ballot_must_be_finished_first(world: World, meeting: Meeting):
    await steps.add_ballot(world, meeting, "Утвердить смету")
    assert "подведите итог голосования «Утвердить смету»" in await open_minutes(world, meeting)
    assert ru("minutes-issue") not in world.labels(ORGANISER)
    await press(world, ORGANISER, callbacks.IssueMinutes(meeting.id))
    assert ru("form-send-minutes_issue") not in world.labels(ORGANISER)


async def test_secretary_issues_but_the_chair_and_members_do_not(world: World, meeting: Meeting):
    changed = replace(meeting, secretary_id=await person_id(world, MEMBER))
    await as_organiser(world, lambda request: request.store.meetings.update(changed))
    for account in (CHAIR, ABSENTEE):
        await press(world, account, callbacks.IssueMinutes(meeting.id))
        assert ru("form-send-minutes_issue") not in world.labels(account)

    await issue_minutes(world, meeting, MEMBER)
    assert ru("minutes-sign") not in await world.all_labels(MEMBER)
    assert "не тот, кто его оформил" in await force_signature(world, meeting, MEMBER)
    assert await count_decisions(world) == 0


@pytest.mark.essential
async def test_organiser_who_chairs_cannot_sign_alone(world: World, meeting: Meeting):
    changed = replace(meeting, chair_id=await person_id(world, ORGANISER))
    await as_organiser(world, lambda request: request.store.meetings.update(changed))
    assert "Ждём, когда Садовый" in await issue_minutes(world, meeting)
    await force_signature(world, meeting, ORGANISER)
    assert await count_decisions(world) == 0


async def test_only_those_who_took_part_and_were_listed_before_sign(world: World, meeting: Meeting):
    await issue_minutes(world, meeting)
    await add_colleague(world, users.participant(2))
    for account in (ABSENTEE, COLLEAGUE, SECOND_ORGANISER, ORGANISER):
        await open_minutes(world, meeting, account)
        assert ru("minutes-sign") not in await world.all_labels(account)
        await force_signature(world, meeting, account)
    assert await count_decisions(world) == 0

    await sign_minutes(world, meeting, MEMBER)
    assert await count_decisions(world) == 1


async def test_contact_neither_signs_nor_is_offered_a_dissent(world: World, meeting: Meeting):
    await add_colleague(world, users.participant(2), role=ListingRole.CONTACT)
    await issue_minutes(world, meeting)
    assert world.labels(COLLEAGUE) == [ru("minutes-get-file")]
    await force_signature(world, meeting, COLLEAGUE)
    assert await count_decisions(world) == 0


@pytest.mark.parametrize("days", [0, 2], ids=["request", "reminder"])
async def test_message_to_the_signer_shows_a_new_dissent(world: World, meeting: Meeting, days: int):
    await issue_minutes(world, meeting)
    await wait(world, days=days)
    await dissent(world, MEMBER, "Сроки нереальны")
    await wait(world, seconds=10)
    assert texts(world, CHAIR, "Сроки нереальны")[0] in texts(world, CHAIR, "Годовое сабрание")
    await world.presses(CHAIR, ru("minutes-sign"))
    assert await count_decisions(world) == 1


async def test_outdated_request_and_reminder_say_so(world: World, meeting: Meeting):
    await issue_minutes(world, meeting)
    await wait(world, days=2)
    await vote_by_hands(world, meeting, "Утвердить смету", "+++++++")
    await wait(world, seconds=10)
    assert len(world.find_messages(CHAIR, "minutes-are-outdated", topics=...)) == 2
    assert ru("minutes-sign") not in str([each["buttons"] for each in world.messages(CHAIR)])


async def test_signer_sees_a_dissent_that_came_after_the_message(world: World, meeting: Meeting):
    await dissent(world, MEMBER + 1, "Сроки нереальны")
    await issue_minutes(world, meeting)
    assert "Сроки нереальны" in world.unfolded(CHAIR)
    with patch.object(world.app.live_card_updater, "refresh_due_cards"):
        await dissent(world, MEMBER, "Наш голос записан неверно")
        assert "Наш голос записан неверно" in await world.presses(CHAIR, ru("minutes-sign"))
    assert await count_decisions(world) == 0
    await world.presses(CHAIR, ru("minutes-sign"))
    assert await count_decisions(world) == 1
    for reader in (CHAIR, MEMBER + 1):
        shown = [message.get("text", "") for message in world.messages(reader)]
        [signed] = [text for text in shown if "подписан" in text.partition("\n")[0]]
        assert "Наш голос записан неверно" in signed
    lines = await read_minutes(world, meeting)
    assert f"Особое мнение ({samples.name_of(3)}): «Сроки нереальны»." in lines
    assert "Наш голос записан неверно" not in " ".join(lines)
    extract = text_lines(await samples.render(world, meeting, Language.RU, item=1))
    assert f"Особое мнение ({samples.name_of(2)}): «Наш голос записан неверно»." in extract


@pytest.mark.parametrize("change", ["hand", "cancellation", "new ballot"])
async def test_changed_results_must_be_reissued(world: World, meeting: Meeting, change: str):
    await issue_minutes(world, meeting)
    ballot = await steps.load_ballot(world, 1)
    if change == "hand":
        await steps.enter_hands(world, ballot, {2: "for"})
    elif change == "cancellation":
        await samples.cancel(world, ballot, "ошибка")
    else:
        await vote_by_hands(world, meeting, "Утвердить смету", "+++++++")

    assert "нужно исправить" in await world.presses(CHAIR, ru("minutes-sign"))
    assert ru("minutes-sign") not in world.labels(CHAIR)
    assert "исправить протокол" in await world.says(ORGANISER, "/desk")
    await world.presses(ORGANISER, ru("task-minutes-reissue"), ru("form-send-minutes_issue"))
    assert "Протокол № 1, редакция 2" in world.screen(MEMBER)
    assert "новая редакция" in await force_signature(world, meeting, CHAIR, edition=1)
    assert await count_decisions(world) == 0
    assert "✓ Демидова" in await sign_minutes(world, meeting, CHAIR)


async def test_ballot_that_differs_from_the_journal_is_not_signed(world: World, meeting: Meeting):
    await issue_minutes(world, meeting)
    await world.execute("UPDATE votes SET salt = 'x' WHERE organisation_id = 2")
    await world.presses(CHAIR, ru("minutes-sign"))
    assert await count_decisions(world) == 0
    assert ru("minutes-state-unsigned") in await open_minutes(world, meeting)


@pytest.mark.essential
async def test_scan_signs_and_goes_to_the_whole_roll(world: World, meeting: Meeting):
    await issue_minutes(world, meeting)
    assert "✓ Отправитель скана — Ольга" in await upload_scan(world)

    assert await count_decisions(world) == 1
    assert ru("minutes-add-scan") not in await world.all_labels(ORGANISER)
    for account in (MEMBER, ABSENTEE):
        assert file_names(world, account) == ["скан.pdf"]
        assert "Ольга Секретарёва" in world.screen(account)
    await issue_minutes(world, meeting)
    await open_minutes(world, meeting, MEMBER)
    await world.presses(MEMBER, ru("minutes-files"), ru("minutes-edition-scan", edition=1))
    assert file_names(world, MEMBER) == ["скан.pdf"] * 2


async def test_scan_that_is_rejected_after_it_was_sent_can_be_sent_anew(
    world: World, meeting: Meeting
):
    await issue_minutes(world, meeting)
    await world.presses(ORGANISER, ru("minutes-add-scan"))
    world.telegram.faults.add(Fault("unreachable", method="getFile"))
    await world.sends_file(ORGANISER, "фото.pdf", b"not a PDF", mime="application/pdf")
    await world.presses(ORGANISER, ru("form-send-minutes_scan"))
    await wait(world, seconds=5)
    assert "«фото.pdf» не принят" in world.screen(ORGANISER)
    await wait(world, minutes=1)
    assert await count_decisions(world) == 0
    assert await world.rows("SELECT signed_at FROM minutes") == [(None,)]
    assert file_names(world, MEMBER) == []

    await open_minutes(world, meeting)
    await upload_scan(world)
    await wait(world)
    assert file_names(world, MEMBER)[-1] == "скан.pdf"
    assert await count_decisions(world) == 1


async def test_scans_review_names_all_files_and_one_button_replaces_them(
    world: World, meeting: Meeting
):
    async def send(name: str) -> None:
        await world.sends_file(ORGANISER, name, file_content(name), mime="application/pdf")

    await issue_minutes(world, meeting)
    await world.presses(ORGANISER, ru("minutes-add-scan"))
    await send("счёт.pdf")
    await send("скан.pdf")
    assert "из 2 файлов: счёт.pdf, скан.pdf?" in world.screen(ORGANISER).splitlines()[0]

    await world.presses(ORGANISER, ru("minutes-replace-scan"))
    await send("протокол.pdf")
    await world.presses(ORGANISER, ru("form-send-minutes_scan"))
    await wait(world)
    assert file_names(world, MEMBER) == ["протокол.pdf"]


async def send_slow_scan(world: World) -> str:
    """Send a scan whose download fails at first, and is tried again a few seconds later."""
    await world.presses(ORGANISER, ru("minutes-add-scan"))
    world.telegram.faults.add(Fault("unreachable", method="getFile"))
    await world.sends_file(ORGANISER, "скан.pdf", file_content("скан.pdf"), mime="application/pdf")
    return await world.presses(ORGANISER, ru("form-send-minutes_scan"))


async def test_scan_signs_only_once_its_file_has_arrived(world: World, meeting: Meeting):
    await issue_minutes(world, meeting)

    assert ru("minutes-line-awaiting-scan") in await send_slow_scan(world)
    assert await count_decisions(world) == 0
    assert file_names(world, MEMBER) == []

    await wait(world, seconds=5)
    await wait(world, seconds=5)
    assert await count_decisions(world) == 1
    assert file_names(world, MEMBER) == ["скан.pdf"]
    assert "Ольга Секретарёва, организатор" in world.screen(MEMBER)


async def test_awaited_scan_does_not_sign_a_later_edition(world: World, meeting: Meeting):
    await issue_minutes(world, meeting)
    await send_slow_scan(world)

    await issue_minutes(world, meeting)
    await wait(world, minutes=1)

    assert await count_decisions(world) == 0


async def test_guest_who_signs_under_a_members_name_is_shown_as_a_guest(world: World):
    await samples.add_members(world)
    guest_account = 777
    await add_representative(world, 8, guest_account)
    guest_id = await person_id(world, guest_account)
    await world.execute("UPDATE listings SET ended_at = 1 WHERE person_id = :id", id=guest_id)
    held = await hold_meeting(world, chair_id=guest_id)
    await world.execute(
        "INSERT INTO meeting_guests (meeting_id, person_id, listed_at) VALUES (:id, :guest_id, 0)",
        id=held.id,
        guest_id=guest_id,
    )
    await as_organiser(world, lambda r: r.store.people.set_full_name(guest_id, samples.NAMES[0]))
    await issue_minutes(world, held)

    seen = fingerprint(await load_content(world, held), [])
    await steps.as_person(world, guest_account, lambda r: signing.sign(r, held, 1, seen))
    await wait(world)

    assert f"✓ {samples.NAMES[0]}, гость собрания" in world.screen(MEMBER)


async def test_signature_appears_in_the_notices_that_were_sent(world: World, meeting: Meeting):
    await issue_minutes(world, meeting)
    assert ru("minutes-final-when-signed") in world.screen(MEMBER)

    await world.presses(CHAIR, ru("minutes-sign"))
    await wait(world)

    for account in (MEMBER, ABSENTEE):
        assert f"✓ Демидова Анна Павловна, {samples.name_of(1)}" in world.screen(account)
        assert ru("minutes-final-when-signed") not in world.screen(account)
    assert not any(ru("minutes-please-sign", number="1") in text for text in texts(world, CHAIR))


@pytest.mark.parametrize(("answer", "told"), [("minutes-tell-no", 0), ("minutes-tell-yes", 1)])
async def test_signed_minutes_are_reissued_with_a_typo_mended(
    world: World, meeting: Meeting, answer: str, told: int
):
    await issue_minutes(world, meeting)
    await sign_minutes(world, meeting, CHAIR)
    message_count = len(world.messages(MEMBER))
    await open_minutes(world, meeting)

    secretary, chair = CountedChat(world, ORGANISER), CountedChat(world, CHAIR)
    await secretary.presses(ru("minutes-correct"), ru("minutes-fix-typo"))
    await secretary.says("сабрание", "собрание")
    assert "Годовое собрание" in await secretary.presses(ru(answer))
    await secretary.presses(ru("form-send-minutes_typo"))
    assert "сабрание → собрание" in world.screen(CHAIR)
    assert "✓ Демидова" in await chair.presses(ru("minutes-sign"))
    assert secretary.actions + chair.actions <= 7

    assert len(world.messages(MEMBER)) == message_count + told
    assert (await read_minutes(world, meeting, MEMBER))[2:5] == [
        "ПРОТОКОЛ",
        "Годовое собрание",
        "Редакция 2 от 2 марта 2026 г.",
    ]
    await world.presses(MEMBER, ru("minutes-files"), ru("minutes-edition", edition=1))
    assert "Годовое сабрание" in text_lines(last_file(world, MEMBER))
    assert await count_decisions(world) == 1


@pytest.mark.parametrize("is_signed", [False, True])
async def test_typo_in_a_decision_is_mended_or_annotated(
    world: World, meeting: Meeting, is_signed: bool
):
    await issue_minutes(world, meeting)
    if is_signed:
        await sign_minutes(world, meeting, CHAIR)
    await open_minutes(world, meeting)
    await world.presses(ORGANISER, ru("minutes-correct"), ru("minutes-fix-typo"))
    assert "Не нашлось «плат»" in await world.says(ORGANISER, "плат")
    assert (
        ru("minutes-will-stand-beside") in await world.says(ORGANISER, "плам", "план")
    ) == is_signed
    await world.presses(ORGANISER, ru("form-send-minutes_typo"))

    lines = await read_minutes(world, meeting)
    assert "1.1.\tУтвердить план работы." in lines
    note = f"Примечание: исправлена опечатка; при голосовании было записано «{QUESTION}»."
    assert [line for line in lines if "плам" in line] == ([note] if is_signed else [])
    assert ((await steps.load_ballot(world, 1)).question == QUESTION) == is_signed
    assert "✓ Демидова" in await sign_minutes(world, meeting, CHAIR)


async def test_words_on_which_somebody_pressed_stay_the_text(world: World, meeting: Meeting):
    ballot = await steps.add_ballot(world, meeting, "Утвердить смиту")
    await steps.cast_vote(world, ballot, MEMBER, "for")
    await steps.close_ballot(world, ballot)
    await issue_minutes(world, meeting)
    assert ru("minutes-will-stand-beside") in await review_replacement(world, "смиту", "смету")
    await world.presses(ORGANISER, ru("form-send-minutes_typo"))

    lines = await read_minutes(world, meeting)
    assert "по предложению «Утвердить смиту»" in " ".join(lines)
    assert "Редакционная поправка: Утвердить смету." in lines


async def test_without_a_chair_an_attendee_is_asked_and_named(world: World, meeting: Meeting):
    changed = replace(meeting, chair_id=None)
    await as_organiser(world, lambda request: request.store.meetings.update(changed))
    shown = await issue_minutes(world, meeting)
    assert "Ждём, когда Садовый" in shown
    assert "записи изменились" not in shown

    lines = await read_minutes(world, meeting)
    assert "От участников\t\t\tСадовый Илья Андреевич" in lines
    assert [line for line in lines if "Председатель" in line] == ["Председатель\t\t\t" + "_" * 24]


async def test_edition_is_frozen_and_staff_see_that_records_changed(world: World, meeting: Meeting):
    assert ru("minutes-state-outdated") not in await issue_minutes(world, meeting)
    await samples.take_notes(world, meeting, 1, heard="Доклад о плане")

    assert ru("minutes-state-outdated") in await open_minutes(world, meeting)
    assert world.labels(ORGANISER)[0] == ru("minutes-reissue")
    assert "СЛУШАЛИ: Доклад о плане." not in await read_minutes(world, meeting)
    await issue_minutes(world, meeting)
    assert "СЛУШАЛИ: Доклад о плане." in await read_minutes(world, meeting)


async def test_reissue_keeps_the_name_of_somebody_erased(world: World, meeting: Meeting):
    await issue_minutes(world, meeting)
    erased_id = await person_id(world, MEMBER)
    await as_organiser(world, lambda r: erase_person(r, r.store.people.get(erased_id)))
    await issue_minutes(world, meeting)
    assert "Лугов Евгений Викторович\nДиректор" in " ".join(await read_minutes(world, meeting))


async def test_minutes_store_no_contacts_that_would_outlast_an_erasure(
    world: World, meeting: Meeting
):
    await world.execute("UPDATE listings SET phone = '+79135550102', unconfirmed_email = 'a@b.ru'")
    await issue_minutes(world, meeting)
    await sign_minutes(world, meeting, MEMBER)
    await issue_minutes(world, meeting)
    stored = str(await world.rows("SELECT * FROM minutes"))
    assert "Лугов" in stored
    assert "9135550102" not in stored
    assert "a@b.ru" not in stored


async def test_an_edition_replaces_the_unsent_message_of_the_one_before(
    world: World, meeting: Meeting
):
    with delayed_delivery(world):
        await issue_minutes(world, meeting)
        await issue_minutes(world, meeting)
    world.clock.tick(hours=12)
    await world.settle()
    [message] = texts(world, MEMBER, "Протокол № 1")
    assert "редакция 2" in message


async def test_tasks_lead_from_the_meeting_to_the_signature(world: World, meeting: Meeting):
    await as_organiser(world, lambda request: close_meeting(request, meeting))
    assert "оформить протокол" in await world.says(ORGANISER, "/desk")
    await world.presses(ORGANISER, ru("task-minutes-issue"))
    await answer_questions(world)
    await world.presses(ORGANISER, ru("form-send-minutes_issue"))

    assert "протокол" not in await world.says(ORGANISER, "/desk")
    for _day in range(14):
        world.clock.tick(days=1)
        await world.settle()
    assert len(texts(world, CHAIR, "ждёт вашей подписи")) == 2
    assert "Демидова Анна Павловна, +73830000001" in await world.says(ORGANISER, "/desk")
    assert "протокол" not in await world.says(MEMBER, "/desk")
    await world.says(CHAIR, "/desk")
    await CountedChat(world, CHAIR).presses(ru("task-minutes-sign"), ru("minutes-sign"))
    for account in (ORGANISER, CHAIR):
        assert "протокол" not in await world.says(account, "/desk")


async def test_reminder_signs_in_one_press_and_is_then_not_repeated(world: World, meeting: Meeting):
    await issue_minutes(world, meeting)
    world.clock.tick(days=2)
    await world.settle()
    assert "ждёт вашей подписи" in world.screen(CHAIR)
    await world.presses(CHAIR, ru("minutes-sign"))
    before = len(texts(world, CHAIR, "ждёт вашей подписи"))
    world.clock.tick(days=2)
    await world.settle()
    assert len(texts(world, CHAIR, "ждёт вашей подписи")) == before
    assert await count_decisions(world) == 1


async def test_tasks_name_the_job_and_the_meeting(world: World, meeting: Meeting):
    for each in (meeting, await hold_meeting(world, title="Совет")):
        await as_organiser(world, lambda request, each=each: close_meeting(request, each))
    assert "Совет · 2 марта" in await world.says(ORGANISER, "/desk")
    assert world.labels(ORGANISER).count(ru("task-minutes-issue")) == 2


async def test_final_absentee_results_need_no_issue_but_may_be_signed(world: World):
    await samples.add_members(world)
    vote = await samples.absentee_vote(world)
    await world.settle()

    assert texts(world, MEMBER, "Протокол") == []
    assert "протокол" not in await world.says(ORGANISER, "/desk")
    page = await open_minutes(world, vote, MEMBER)
    assert ru("minutes-state-automatic") in page
    assert ru("minutes-sign-is-optional") in page
    assert "✓ Лугов" in await sign_minutes(world, vote, MEMBER)


async def test_phoned_votes_wait_for_signed_minutes(world: World):
    await samples.add_members(world)
    vote = await steps.add_meeting(world, is_remote=True)
    await steps.enter_hands(
        world, await steps.add_ballot(world, vote), dict.fromkeys(range(1, 6), "for")
    )
    assert "когда голосование закончится" in await open_minutes(world, vote)
    await samples.close(world, vote)

    assert "Проект протокола" in await open_minutes(world, vote)
    await world.presses(ORGANISER, ru("minutes-issue"))
    await world.says(ORGANISER, "Лугов")
    await world.presses(ORGANISER, ru("form-send-minutes_issue"))
    assert await count_decisions(world) == 0
    await world.presses(MEMBER, ru("minutes-sign"))
    assert await count_decisions(world) == 1


@pytest.mark.parametrize("voters", [0, 2])
async def test_absentee_vote_that_decided_nothing_needs_no_minutes(world: World, voters: int):
    await samples.add_members(world)
    vote = await steps.add_meeting(world, is_remote=True)
    ballot = await steps.add_ballot(world, vote)
    await steps.enter_hands(world, ballot, dict.fromkeys(range(1, voters + 1), "for"))
    await samples.close(world, vote)
    await world.settle()

    assert "оформить протокол" not in await world.says(ORGANISER, "/desk")
    close = ru("task-minutes-close-button")
    assert ru("minutes-close-told") in await world.presses(ORGANISER, close)
    assert "решение не состоялось" in await world.presses(ORGANISER, close)
    assert "протокол" not in await world.says(ORGANISER, "/desk")
    assert "подписи" not in await world.says(MEMBER, "/ballots")
    assert (await steps.load_ballot(world, ballot.id)).final_at is None


async def test_a_colleagues_list_of_tasks_loses_the_vote_that_was_closed(world: World):
    await samples.add_members(world)
    vote = await steps.add_meeting(world, is_remote=True)
    await steps.add_ballot(world, vote)
    await samples.close(world, vote)
    await world.settle()
    close = ru("task-minutes-close-button")
    await world.says(users.SECOND_ORGANISER, "/desk")
    assert close in world.labels(users.SECOND_ORGANISER)

    await world.says(ORGANISER, "/desk")
    await world.presses(ORGANISER, close, close)
    world.clock.tick(seconds=5)
    await world.settle()
    assert CloseWithoutMinutes.TAG not in str(world.messages(users.SECOND_ORGANISER))


async def test_rejected_motion_is_not_closed_without_minutes(world: World):
    await samples.add_members(world)
    vote = await steps.add_meeting(world, is_remote=True)
    ballot = await steps.add_ballot(world, vote)
    await steps.enter_hands(world, ballot, dict.fromkeys(range(1, 6), "against"))
    await samples.close(world, vote)

    await press(world, ORGANISER, CloseWithoutMinutes(vote.id))
    assert "оформить протокол" in await world.says(ORGANISER, "/desk")


async def test_minutes_are_issued_and_signed_on_the_website(world: World, meeting: Meeting):
    secretary = await telegram_user_browser(world, ORGANISER)
    await secretary.opens(f"/minutes/{meeting.id}")
    form = await secretary.presses(ru("minutes-issue"))
    assert ru("form-send-minutes_issue") not in form
    assert form.count(meeting.title) == 1
    review = await secretary.fills(minutes_chair=str(meeting.chair_id))
    assert ru("minutes-please-sign", number="1") in review
    assert "Ждём, когда Демидова" in await secretary.presses(ru("form-send-minutes_issue"))
    chair = await telegram_user_browser(world, CHAIR)
    await chair.opens("/minutes")
    assert "Протокол подписан Демидова" in await chair.presses(meeting.title, ru("minutes-sign"))


async def test_only_the_signers_email_asks_for_a_signature_in_its_subject(tmp_path: Path):
    member_email = "lugov@lad.example"
    async with open_email_world(tmp_path) as world:
        await samples.add_members(world)
        await list_by_email(world, "Орлова Вера", ANNA_EMAIL)
        await list_by_email(world, "Лугов Евгений", member_email)
        [(chair_id,)] = await world.rows("SELECT id FROM people WHERE name = 'Орлова Вера'")
        meeting = await hold_meeting(world, chair_id=chair_id)
        await vote_by_hands(world, meeting, QUESTION, "+++++++")
        await issue_minutes(world, meeting)

        to_signer = world.mail.emails_to(ANNA_EMAIL)[-1]["Subject"]
        assert to_signer.startswith("Просим подписать протокол № 1")
        assert meeting.title in to_signer
        assert world.mail.emails_to(member_email)[-1]["Subject"].startswith("Протокол № 1")


async def test_emailed_link_reads_the_minutes_but_does_not_sign(tmp_path: Path):
    async with open_email_world(tmp_path) as world:
        await samples.add_members(world)
        await list_by_email(world, "Орлова Вера", ANNA_EMAIL)
        [(chair_id,)] = await world.rows("SELECT id FROM people WHERE name = 'Орлова Вера'")
        meeting = await hold_meeting(world, chair_id=chair_id)
        await vote_by_hands(world, meeting, QUESTION, "+++++++")
        await issue_minutes(world, meeting)
        links = email_links(world.mail.emails_to(ANNA_EMAIL)[-1])

        browser = WebSite(world).new_client()
        file = await browser.client.get(links[ru("minutes-get-file")])
        assert "2 марта 2026 г.\t№ 1" in text_lines(file.content)
        assert "«за» — 7" in await browser.opens(links[ru("minutes-sign")])
        assert browser.text.index(QUESTION) < browser.text.index(ru("minutes-sign"))
        await browser.presses(ru("minutes-sign"))
        assert await count_decisions(world) == 0

        await upload_scan(world)
        scan_link = email_links(world.mail.emails_to(ANNA_EMAIL)[-1])[ru("minutes-get-scan")]
        assert (await browser.client.get(scan_link)).content == file_content("скан.pdf")


async def test_decision_leads_to_its_extract(world: World, meeting: Meeting):
    await issue_minutes(world, meeting)
    await sign_minutes(world, meeting, CHAIR)
    await press(world, MEMBER, callbacks.ShowDecision(1))
    await world.presses(MEMBER, ru("decision-extract"))
    assert f"1.1.\t{QUESTION}." in text_lines(last_file(world, MEMBER))


async def test_meeting_recorded_afterwards_sends_only_its_minutes(world: World):
    await samples.add_members(world)
    count = len(world.messages(MEMBER))
    meeting = await hold_meeting(world, starts_at=world.clock.now() - timedelta(days=3))
    await as_organiser(world, lambda request: close_meeting(request, meeting))
    await vote_by_hands(world, meeting, QUESTION, "+++++++")
    await issue_minutes(world, meeting)

    assert len(world.messages(MEMBER)) == count + 1
    assert "27 февраля 2026 г.\t№ 1" in await read_minutes(world, meeting)


async def test_long_minutes_reach_the_chat_and_can_be_signed(world: World, meeting: Meeting):
    for number in range(15):
        await vote_by_hands(
            world, meeting, f"Утвердить {number} {'длинный текст ' * 60}", "+++++++"
        )
    await issue_minutes(world, meeting)

    assert "Утвердить 14" in " ".join(texts(world, MEMBER))
    await world.presses(CHAIR, ru("minutes-sign"))
    assert texts(world, CHAIR, "✓ Демидова")
    assert await count_decisions(world) == 16


async def test_reissue_asks_the_right_chair_once_a_wrong_one_is_replaced(world, meeting):
    await issue_minutes(world, meeting)
    chair_id = await person_id(world, MEMBER)
    await world.execute("UPDATE meetings SET chair_id = :id", id=chair_id)

    await issue_minutes(world, meeting)

    assert await world.rows("SELECT asked_id FROM minutes WHERE edition = 2") == [(chair_id,)]


async def test_signature_shows_on_the_request_that_was_pressed(world: World, meeting: Meeting):
    await issue_minutes(world, meeting)
    count = len(world.messages(CHAIR))
    assert world.screen(CHAIR).startswith(
        "Просим подписать протокол № 1\nГодовое сабрание, 2 марта"
    )
    assert world.screen(CHAIR).endswith("всё верно? Подписанные решения окончательны.")

    shown = await world.presses(CHAIR, ru("minutes-sign"))

    assert shown.startswith("Протокол № 1 подписан")
    assert len(world.messages(CHAIR)) == count
    assert world.labels(CHAIR) == [ru("minutes-download"), ru("dissent-button")]
    assert world.alert(CHAIR) == ru("minutes-toast-signed")


async def test_unfilled_seat_is_told_to_the_issuer_and_the_signer(world: World, meeting: Meeting):
    options = steps.options("Альфа", "Бета", "Гамма")
    ballot = await steps.add_ballot(
        world,
        meeting,
        "Кого избрать?",
        kind=BallotKind.CHOICE,
        options=options,
        seats=2,
        max_marks=2,
    )
    await steps.enter_hands(world, ballot, dict.fromkeys(range(1, 8), "A"))
    await steps.close_ballot(world, ballot)

    assert "Пункт 1.2: 1 место не занято" in await review_minutes(world, meeting)
    await world.presses(ORGANISER, ru("form-send-minutes_issue"))
    assert "1.2. Избран 1 из 2, одно место не занято" in world.unfolded(CHAIR)


async def test_signer_has_resolutions_in_view_and_assignments_folded(
    world: World, meeting: Meeting
):
    await samples.assign(world, meeting, 1, "Подать заявку на стенд", to=4)
    await issue_minutes(world, meeting)

    assert QUESTION in world.unfolded(CHAIR)
    assert "Подать заявку на стенд" in world.screen(CHAIR)
    assert "Подать заявку на стенд" not in world.unfolded(CHAIR)


async def test_scan_is_not_sent_without_its_senders_name(world: World, meeting: Meeting):
    await issue_minutes(world, meeting)
    organiser_id = await person_id(world, ORGANISER)
    await world.execute(f"UPDATE people SET name = '', full_name = NULL WHERE id = {organiser_id}")
    upload = AddMinutesScan(meeting.id, 1)
    await press(world, ORGANISER, upload)
    assert world.alert(ORGANISER) == ru("minutes-scan-needs-name")

    await press(world, ORGANISER, EditOwnName())
    await world.says(ORGANISER, "Ольга Орлова")
    assert ru("question-minutes_scan").splitlines()[0] in await press(world, ORGANISER, upload)


async def test_file_dropped_into_the_chat_can_become_the_scan(world: World, meeting: Meeting):
    await issue_minutes(world, meeting)
    await world.execute(
        f"UPDATE people SET language = 'en' WHERE id = {await person_id(world, ABSENTEE)}"
    )
    label = ru("minutes-use-as-scan", number="1")
    for account in (MEMBER, ORGANISER):
        await world.sends_file(
            account, "скан.pdf", file_content("скан.pdf"), mime="application/pdf"
        )
    assert label not in await world.all_labels(MEMBER)
    assert world.labels(ORGANISER)[0] == label
    assert ru("shortcut-announce") in world.labels(ORGANISER)
    assert "primary" not in str(world.messages(ORGANISER)[-1]["buttons"])

    assert "из 1 файла: скан.pdf?" in await world.presses(ORGANISER, label)
    await world.presses(ORGANISER, ru("form-send-minutes_scan"))
    assert await count_decisions(world) == 1
    assert "uploaded by Ольга Секретарёва, organiser" in world.screen(ABSENTEE)

    await wait(world, days=40)
    await open_minutes(world, meeting, MEMBER)
    await world.presses(MEMBER, ru("minutes-get-scan"))
    assert file_names(world, MEMBER) == ["скан.pdf"] * 2
