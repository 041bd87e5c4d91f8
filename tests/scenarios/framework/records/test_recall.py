"""Deleting and cancelling a record that was sent, shown on announcements."""

from __future__ import annotations

import asyncio
import re
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import httpx
import pytest

from bot.framework.rendered import RenderedScreen
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome
from bot.sandbox.telegram.faults import Fault
from bot.sandbox.telegram.text import plain_spaces
from tests.support.labels import ru
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    SECOND_ORGANISER,
    compose_announcement,
    schedule_announcement,
    set_up_audience,
)
from tests.support.steps.emails import (
    ANNA_EMAIL,
    email_attachments,
    email_text,
    link_email,
    open_email_world,
)
from tests.support.steps.records import (
    ANNAS_ORGANISATION,
    BORISS_ORGANISATION,
    NOTICE,
    RECALLED,
    announce,
    delete,
    edit,
    file_names,
    open_card,
    pdf,
    texts,
    wait,
)
from tests.support.web_client import telegram_user_browser
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


REMAINING = "У кого могло остаться"


@pytest.mark.essential
async def test_deleting_removes_copies_and_tells_who_had_one(cluster: World) -> None:
    cluster.telegram.faults.add(Fault("429", method="sendmessage", chat_id=BORIS, retry_after=600))
    boriss_chat = texts(cluster, BORIS)
    await announce(cluster)
    history = await delete(cluster)
    assert "Убрано из чатов: 1 из 1." in history
    assert REMAINING not in history

    await wait(cluster, hours=1)
    assert not texts(cluster, ANNA, ANNOUNCEMENT_TEXT)
    assert cluster.screen(ANNA).startswith(f"{RECALLED}\n\nМы направили вам сообщение 2 марта")
    assert texts(cluster, BORIS) == boriss_chat, "his copy was still queued"
    assert ANNOUNCEMENT_TEXT not in str(await cluster.rows("SELECT body FROM outbox"))


async def test_corrections_and_reminders_go_with_the_record(cluster: World) -> None:
    await announce(cluster, ru("label-announcement_confirm"))
    await edit(cluster, ru("record-save-and-tell"), text="Пароль 1234")
    await wait(cluster, minutes=10)
    await open_card(cluster, ru("call-list-button"), ru("reminder-button"))
    assert len(texts(cluster, ANNA, "Пароль 1234")) == 3
    await delete(cluster)
    await wait(cluster, days=3)
    assert not texts(cluster, ANNA, "Пароль 1234")
    assert ru("task-empty") in await cluster.says(ANNA, "/desk")


async def test_two_organisers_who_delete_at_once_recall_once(cluster: World) -> None:
    await announce(cluster)
    for person in (ORGANISER, SECOND_ORGANISER):
        await open_card(cluster, ru("record-delete"), person=person)
    await cluster.all_press(dict.fromkeys([ORGANISER, SECOND_ORGANISER], ru("record-delete-yes")))
    await wait(cluster)
    assert len(texts(cluster, ANNA, RECALLED)) == 1
    assert "Эта запись удалена" in cluster.alert(ORGANISER) + cluster.alert(SECOND_ORGANISER)


async def test_at_night_the_copy_is_deleted_and_that_is_told_at_once(cluster: World) -> None:
    await announce(cluster)
    cluster.clock.tick(hours=13)
    await delete(cluster)
    assert not texts(cluster, ANNA, ANNOUNCEMENT_TEXT)
    assert cluster.screen(ANNA).startswith(RECALLED)


@pytest.mark.parametrize("kind", ["429", "lost"])
async def test_a_failed_deletion_is_repeated_after_a_restart(cluster: World, kind: str) -> None:
    await announce(cluster)
    cluster.telegram.faults.add(Fault(kind, method="deletemessage", chat_id=ANNA, retry_after=60))
    await open_card(cluster, ru("record-delete"), ru("record-delete-yes"))
    restarted = await cluster.restart()
    await wait(restarted, minutes=2)
    assert not texts(restarted, ANNA, ANNOUNCEMENT_TEXT)
    assert len(texts(restarted, ANNA, RECALLED)) == 1
    assert "Убрано из чатов: 2 из 2." in restarted.screen(ORGANISER)


async def test_a_copy_that_its_reader_deleted_counts_as_removed(cluster: World) -> None:
    await announce(cluster)
    cluster.telegram.data.messages[cluster.messages(ANNA)[-1]["message_id"]].deleted = True
    await edit(cluster, text="Пароль 1234")
    assert "Убрано из чатов: 2 из 2." in await delete(cluster)
    assert not texts(cluster, ANNA, "Пароль 1234")


# Who may still have it


async def test_whoever_blocked_the_bot_is_listed_with_a_telephone(cluster: World) -> None:
    await announce(cluster)
    cluster.telegram.block(BORIS)
    history = await delete(cluster)
    assert "Убрано из чатов: 1 из 2." in history
    assert f"{BORISS_ORGANISATION}, +7 383 000-00-07" in history.partition(REMAINING)[2]
    assert ANNAS_ORGANISATION not in history


async def test_an_attempt_of_unknown_outcome_may_have_left_a_copy(cluster: World) -> None:
    cluster.telegram.faults.add(Fault("lost", method="sendmessage", chat_id=ANNA))
    await announce(cluster, files=("1.pdf", "2.pdf"))
    await wait(cluster, minutes=1)
    assert cluster.screen(ANNA).startswith("Повтор")
    assert len(file_names(cluster, ANNA)) == 4
    assert ANNAS_ORGANISATION in (await delete(cluster)).partition(REMAINING)[2]
    assert file_names(cluster, ANNA) == []
    assert len(texts(cluster, ANNA, RECALLED)) == 1


@pytest.mark.parametrize("files", [(), ("1.pdf",), ("1.pdf", "2.pdf")], ids=len)
async def test_after_48_hours_the_text_is_replaced_but_files_remain(
    cluster: World, files: tuple[str, ...]
) -> None:
    await announce(cluster, files=files)
    cluster.clock.tick(hours=49)
    history = await delete(cluster)
    assert not texts(cluster, ANNA, ANNOUNCEMENT_TEXT)
    assert "Сообщение отозвано." in texts(cluster, ANNA)
    assert file_names(cluster, ANNA) == list(files)
    assert (ANNAS_ORGANISATION in history) == bool(files)


async def test_an_email_links_to_its_files_and_the_links_close(tmp_path: Path) -> None:
    async with open_email_world(tmp_path) as world:
        await set_up_audience(world)
        await link_email(world, ANNA)
        await announce(world, files=("payroll.pdf",))
        email = world.mail.emails_to(ANNA_EMAIL)[-1]
        assert email_attachments(email) == {}
        [link] = re.findall(r"https://\S+/files/[\w:]+", email_text(email))
        page = await telegram_user_browser(world, ANNA)
        assert (await page.client.get(link)).content == pdf("payroll.pdf").content

        history = await delete(world)
        assert "письмо не удалить" in history.partition(ANNAS_ORGANISATION)[2]
        assert (await page.client.get(link)).status_code == httpx.codes.NOT_FOUND
        recall = email_text(world.mail.emails_to(ANNA_EMAIL)[-1])
        assert "Отзываем сообщение «Собрание переносится на пятницу»" in recall


# A copy that is on its way


@asynccontextmanager
async def sending_to_anna(world: World, outcome: SendOutcome) -> AsyncIterator[None]:
    """Send the reviewed announcement, and hold the request for Anna's copy during the block."""
    sender, started, release = world.app.telegram_sender, asyncio.Event(), asyncio.Event()
    send_all = sender.send_all

    async def hold(chat_id: int, rendered: RenderedScreen, *, preface: str = "") -> tuple[int, ...]:
        if chat_id != ANNA or started.is_set():
            return await send_all(chat_id, rendered, preface=preface)
        started.set()
        await release.wait()
        is_accepted = outcome is not SendOutcome.NOT_SENT
        message_ids = await send_all(chat_id, rendered) if is_accepted else ()
        if outcome is not SendOutcome.DONE:
            raise DeliveryError(SendFailure(outcome))
        return message_ids

    async def leave_to_the_running_worker() -> None:
        pass

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(sender, "send_all", hold)
        deliver_due = world.app.telegram_outbox.deliver_due
        patch.setattr(world.app.telegram_outbox, "deliver_due", leave_to_the_running_worker)
        await world.presses(ORGANISER, ru("form-send-announcement"))
        worker = asyncio.create_task(deliver_due())
        await started.wait()
        try:
            yield
        finally:
            release.set()
            await worker
    await wait(world, minutes=2)


OUTCOMES = [SendOutcome.DONE, SendOutcome.NOT_SENT, SendOutcome.MAYBE_SENT]


@pytest.mark.parametrize("outcome", OUTCOMES)
async def test_a_copy_deleted_on_its_way_is_not_retried(
    cluster: World, outcome: SendOutcome
) -> None:
    await compose_announcement(cluster)
    async with sending_to_anna(cluster, outcome):
        await cluster.presses(ORGANISER, ru("record-delete"), ru("record-delete-yes"))
    accepted = [a.text for a in cluster.telegram.accepted_messages if a.chat_id == ANNA]
    has_arrived = outcome is not SendOutcome.NOT_SENT
    assert (
        sum(NOTICE in plain_spaces(text) for text in accepted)
        == len(texts(cluster, ANNA, RECALLED))
        == has_arrived
    )
    remains = outcome is SendOutcome.MAYBE_SENT
    assert bool(texts(cluster, ANNA, NOTICE)) == remains
    assert (ANNAS_ORGANISATION in cluster.screen(ORGANISER)) == remains


@pytest.mark.parametrize("outcome", OUTCOMES)
async def test_a_copy_edited_on_its_way_ends_up_corrected(
    cluster: World, outcome: SendOutcome
) -> None:
    await compose_announcement(cluster)
    async with sending_to_anna(cluster, outcome):
        await edit(cluster, text="Собрание в субботу.")
    assert texts(cluster, ANNA, "Собрание в субботу.") == [cluster.screen(ANNA)]


# Confirming and cancelling


async def test_the_confirmation_is_asked_again_if_it_would_read_differently(cluster: World) -> None:
    cluster.clock.tick(hours=13)
    await schedule_announcement(cluster, "03.03.2026 09:00")
    assert "Восстановить будет нельзя" in await open_card(cluster, ru("record-delete"))
    await wait(cluster, hours=10)
    question = await cluster.presses(ORGANISER, ru("record-delete-yes"))
    assert question.startswith("Пока вы решали, кое-что изменилось")
    assert ru("record-will-be-recalled") in question
    assert cluster.screen(ANNA) == NOTICE
    assert (await cluster.presses(ORGANISER, ru("record-delete-yes"))).startswith("Удалено")


async def test_back_from_the_confirmation_deletes_nothing(cluster: World) -> None:
    await announce(cluster)
    assert (await open_card(cluster, ru("record-delete"), ru("confirm-keep"))).startswith(
        ru("announcement-is-sent")
    )
    assert cluster.screen(ANNA) == NOTICE


async def test_an_answer_during_the_confirmation_turns_it_into_cancelling(cluster: World) -> None:
    await announce(cluster, ru("label-announcement_confirm"))
    await open_card(cluster, ru("record-delete"))
    await cluster.presses(ANNA, ru("announcement-acknowledge"))
    assert "Почему отзываете?" in await cluster.presses(ORGANISER, ru("record-delete-yes"))
    assert texts(cluster, BORIS, ANNOUNCEMENT_TEXT)


async def test_what_was_acknowledged_is_cancelled_with_a_reason(cluster: World) -> None:
    await announce(
        cluster, ru("label-announcement_confirm"), text="Черновик", files=("payroll.pdf",)
    )
    await edit(cluster, ru("record-save-and-tell"), text=ANNOUNCEMENT_TEXT)
    await wait(cluster, minutes=10)
    await cluster.presses(ANNA, ru("announcement-acknowledge"))
    await open_card(
        cluster, ru("record-edit"), ru("label-announcement_confirm"), person=SECOND_ORGANISER
    )
    await open_card(cluster, ru("record-cancel"))
    await cluster.says(ORGANISER, "Ошиблась датой")
    await cluster.presses(ORGANISER, ru("record-cancel-yes"))
    await wait(cluster, days=3)

    for person in (ANNA, BORIS):
        assert cluster.screen(person).endswith("Причина: Ошиблась датой")
        card = await open_card(cluster, person=person)
        assert "Ошиблась датой" in card
        assert "переносится" not in card
        assert "Просим" not in card
        assert (texts(cluster, person, ANNOUNCEMENT_TEXT), file_names(cluster, person)) == ([], [])
    await cluster.presses(SECOND_ORGANISER, ru("record-save"))
    assert "отменено или отозвано" in cluster.alert(SECOND_ORGANISER)
    assert "Просим подтвердить участие." in await open_card(cluster), "staff keep the text"
    labels = set(await cluster.all_labels(ORGANISER)) - {ru("more-button")}
    assert labels == {ru("record-history"), ru("form-back")}
