"""Adding documents and versions, sending and recalling them, and adopting one by ballot."""

from __future__ import annotations

from datetime import timedelta
from hashlib import sha256

import pytest

from bot.features.assembly.callbacks import NextRound
from bot.features.assembly.models import Ballot
from bot.features.assembly.operations.ballots import cancel_ballot, open_ballot
from bot.framework.records.callbacks import EditRecord, RemoveRecord
from bot.lib.refusal import Refusal
from bot.plugins.documents import callbacks
from bot.plugins.documents.repository import DocumentRepository
from bot.plugins.documents.review import services as reviews
from tests.plugins.documents.steps import (
    STRATEGY_TITLE,
    add_document,
    add_version,
    draft_adoption,
    open_document,
    open_review,
    open_version,
    show_review,
    write_comment,
)
from tests.support.labels import ru
from tests.support.samples import word
from tests.support.samples.word import DOCX_MIME, strategy_file
from tests.support.steps import assembly, voting
from tests.support.steps.assembly import add_body
from tests.support.steps.callbacks import press, press_old
from tests.support.steps.files import last_file
from tests.support.steps.people import as_organiser
from tests.support.steps.records import file_names, texts, wait
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

DRAFTER, MEMBER = 501, 502
DRAFTERS_NAME = "Обской медтехнопарк"
PAYROLL = "Зарплаты.pdf"


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 1, 2)
    return world


async def statuses(world: World) -> list[str]:
    """Return those of all versions, oldest first."""
    versions = await world.app.database.read(
        lambda store: store.use(DocumentRepository).list_all_versions()
    )
    return [version.status.value for version in reversed(versions)]


async def add_pdf(world: World) -> None:
    await add_document(world, word.pdf_file(), name=f"{STRATEGY_TITLE}.pdf")


async def cast_votes(world: World, choices: dict[int, str]) -> None:
    """Vote in the latest ballot; `choices` are labels by the number of a demo organisation."""
    [(ballot_id,)] = await world.rows("SELECT max(id) FROM ballots")
    ballot = await assembly.load_ballot(world, ballot_id)
    for number, label in choices.items():
        await voting.vote(world, VOTER_BASE + number, ballot, label)


async def vote(world: World, choice: str = ru("ballot-choice-for")) -> None:
    """Open the previewed ballot, have both organisations vote, and wait for the result."""
    await world.presses(ORGANISER, ru("form-send-absentee_vote"))
    await cast_votes(world, {1: choice, 2: choice})
    await wait_for_result(world)


async def wait_for_result(world: World) -> None:
    world.clock.tick(days=14)
    await world.settle()


def stop_reading(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    async def skip_reading() -> None:
        """Leave the uploads in the queue."""

    monkeypatch.setattr(world.app.upload_reader, "read_pending", skip_reading)


async def put_on_agenda(world: World) -> None:
    """Prepare the ballot on the latest version for a meeting that is about to start."""
    starts_at = world.clock.now() + timedelta(minutes=30)
    await assembly.add_meeting(world, "О стратегии", starts_at=starts_at)
    await draft_adoption(world)
    await world.presses(ORGANISER, ru("label-absentee_item"), "О стратегии", ru("form-send-ballot"))


async def open_prepared(world: World) -> Ballot:
    return await as_organiser(world, lambda r: open_ballot(r, r.store.ballots.get(1)))


async def test_a_draft_stays_private(cluster: World):
    await add_document(cluster, strategy_file(), drafter=DRAFTERS_NAME)
    assert "разработчиком этого документа" in cluster.screen(DRAFTER)
    assert ru("documents-none") in await cluster.says(MEMBER, "/documents")

    await add_version(cluster, strategy_file(75), person=DRAFTER)
    assert "Новый черновик от разработчика" in cluster.screen(SECOND_ORGANISER)
    await open_review(cluster)

    assert ru("version-number", edition=1) not in await open_document(cluster, MEMBER)
    assert "Такого документа нет" in await press_old(cluster, MEMBER, callbacks.ShowVersion(1))


async def test_a_drafter_can_neither_relabel_a_document_nor_send_it_to_everybody(cluster: World):
    await add_document(cluster, strategy_file(), drafter=DRAFTERS_NAME)
    before = cluster.messages(MEMBER)
    await add_version(cluster, strategy_file(75), person=DRAFTER)
    for_staff = {ru("version-publish"), ru("review-new"), ru("version-to-ballot")}
    assert not for_staff & {*await cluster.all_labels(DRAFTER)}
    await cluster.presses(DRAFTER, ru("record-edit"))
    assert ru("label-version_send") not in await cluster.all_labels(DRAFTER)
    for forged in (
        EditRecord(1, "document"),
        callbacks.NewDocument(),
        callbacks.PublishVersion(2),
        callbacks.NewReview(2),
        callbacks.PutVersionToBallot(2),
    ):
        await press_old(cluster, DRAFTER, forged)
    assert await cluster.rows("SELECT form FROM drafts") == [("document_version_edit",)]
    assert cluster.messages(MEMBER) == before

    await open_document(cluster)
    assert f"«{STRATEGY_TITLE}.docx»" in await cluster.presses(ORGANISER, ru("version-publish"))
    await cluster.presses(ORGANISER, ru("version-publish-yes"))
    assert "Разослали организаторы кластера\nГотовит АО «Обской" in cluster.screen(MEMBER)
    assert last_file(cluster, MEMBER) == strategy_file(75)
    for forged in (EditRecord(2, "document_version"), RemoveRecord(2, "document_version")):
        assert "только организаторы" in await press_old(cluster, DRAFTER, forged)


@pytest.mark.parametrize("name", ["Устав.docx.js", "Устав.pdf.VBS", "Устав.cmd"])
async def test_a_script_is_refused_as_a_version(cluster: World, name: str):
    await add_document(cluster, strategy_file(), drafter=DRAFTERS_NAME)
    await open_document(cluster, DRAFTER)
    await cluster.presses(DRAFTER, ru("version-new"))
    assert "это программа" in await cluster.sends_file(DRAFTER, name, b"run()", mime=DOCX_MIME)
    await cluster.sends_file(DRAFTER, "Устав.docx", strategy_file(75), mime=DOCX_MIME)
    assert "Файл: Устав.docx" in await cluster.presses(DRAFTER, ru("form-skip"))


@pytest.mark.parametrize(
    ("name", "make_file"),
    [
        ("Устав.docx", word.damaged_file),
        ("Устав.docx", word.oversized_file),
        ("Устав.pdf", word.pdf_file),
    ],
)
async def test_an_unreadable_file_is_still_a_version(cluster: World, name, make_file):
    await add_document(cluster, make_file(), name=name)
    assert await cluster.rows("SELECT is_read, text FROM document_versions") == [(1, "")]
    await open_review(cluster, title="Устав")
    assert last_file(cluster, MEMBER) == make_file()
    assert "Сократить" in await write_comment(cluster, MEMBER, "Сократить")


async def test_an_upload_is_read_after_a_restart(cluster: World, monkeypatch: pytest.MonkeyPatch):
    stop_reading(cluster, monkeypatch)
    await add_document(cluster, strategy_file())
    restarted = await cluster.restart()
    await restarted.settle()
    [(text,)] = await restarted.rows("SELECT text FROM document_versions")
    assert "Ежегодный взнос" in text


@pytest.mark.parametrize("is_answered", [False, True])
@pytest.mark.parametrize("part", [(), (ru("version-number", edition=1),), (ru("review-show"),)])
async def test_a_wrong_file_is_recalled_with_its_document_version_or_review(
    cluster: World, part: tuple[str, ...], is_answered: bool
):
    await add_document(cluster, word.pdf_file(), name=PAYROLL)
    preview = await cluster.presses(ORGANISER, ru("review-new"))
    assert f"файл «{PAYROLL}»" in preview
    await cluster.presses(ORGANISER, ru("form-send-review"))
    assert file_names(cluster, MEMBER) == [PAYROLL]
    if is_answered:
        await cluster.presses(DRAFTER, ru("review-no-comments"))

    await open_document(cluster, title="Зарплаты")
    if is_answered:
        await cluster.presses(ORGANISER, *part, ru("record-cancel"))
        await cluster.says(ORGANISER, "Не тот файл")
        await cluster.presses(ORGANISER, ru("record-cancel-yes"), ru("record-show-recall"))
    else:
        await cluster.presses(ORGANISER, *part, ru("record-delete"), ru("record-delete-yes"))
    await wait(cluster, seconds=30)

    assert "Убрано из чатов: 2 из 2" in cluster.screen(ORGANISER)
    assert file_names(cluster, MEMBER) == file_names(cluster, DRAFTER) == []
    assert len(texts(cluster, MEMBER, "Отозвано\n")) == 1
    assert ru("documents-none") in await cluster.says(MEMBER, "/documents")
    assert PAYROLL not in await press_old(cluster, MEMBER, callbacks.ShowReview(1))
    is_kept = (PAYROLL,) in await cluster.rows("SELECT name FROM files")
    assert is_kept == (part == (ru("review-show"),))
    before = cluster.messages(MEMBER)
    await wait(cluster, days=20)
    assert cluster.messages(MEMBER) == before


async def test_a_replaced_file_replaces_the_copies_and_leaves_no_text(cluster: World):
    await add_document(cluster, strategy_file(999))
    await open_review(cluster)
    await open_version(cluster, ORGANISER, 1)
    await cluster.presses(ORGANISER, ru("record-edit"), ru("label-version_file"))
    await cluster.sends_file(ORGANISER, "Верная.docx", strategy_file(), mime=DOCX_MIME)
    await cluster.presses(ORGANISER, ru("record-save"))
    await wait(cluster)

    assert file_names(cluster, MEMBER) == ["Верная.docx"]
    [(text,)] = await cluster.rows("SELECT text FROM document_versions")
    assert "100 тыс." in text
    assert "999" not in text


async def test_the_ballot_adopts_its_own_version_whatever_came_later(cluster: World):
    await add_document(cluster, strategy_file())
    await open_review(cluster)
    await write_comment(cluster, MEMBER, "Сократить")
    preview = await draft_adoption(cluster)
    assert "1 замечание осталось без ответа" in preview
    assert f"«{STRATEGY_TITLE}» в редакции 1" in preview
    assert "в редакции 1 (файл" not in preview
    assert "(файл" not in preview
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))
    await add_version(cluster, strategy_file(75))

    await cluster.presses(MEMBER, ru("ballot-subject-document"), f"{STRATEGY_TITLE}.docx")
    assert last_file(cluster, MEMBER) == strategy_file()
    await cast_votes(cluster, {1: ru("ballot-choice-for"), 2: ru("ballot-choice-for")})
    await wait_for_result(cluster)

    await cluster.app.file_fetcher.download_pending()
    [adopted] = await cluster.app.database.read(
        lambda store: store.use(DocumentRepository).list_in_force()
    )
    assert adopted.title == STRATEGY_TITLE
    stored = await cluster.app.database.read(lambda s: s.files.find(adopted.file, channel=""))
    assert stored.sha256 == sha256(strategy_file()).hexdigest()
    assert "Приём замечаний завершён" in await show_review(cluster, MEMBER)
    await open_version(cluster, ORGANISER, 1)
    assert ru("version-publish") not in await cluster.all_labels(ORGANISER)


async def test_the_form_of_a_ballot_names_the_document_and_its_version(cluster: World):
    await add_body(cluster, "Совет", [1])
    await add_document(cluster, strategy_file())
    named = f"«{STRATEGY_TITLE}» в редакции 1"

    assert named in await draft_adoption(cluster)
    assert "Совет · 1" in cluster.labels(ORGANISER)
    page = await telegram_user_browser(cluster, ORGANISER)
    assert named in await page.opens("/forms/proposal")


async def test_a_text_on_a_ballot_or_adopted_can_be_neither_removed_nor_replaced(cluster: World):
    await add_pdf(cluster)
    await draft_adoption(cluster)
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))
    await cast_votes(cluster, {1: ru("ballot-choice-for"), 2: ru("ballot-choice-for")})
    for status in ("on_ballot", "in_force"):
        assert await statuses(cluster) == [status]
        for name in ("document", "document_version"):
            assert "ни удалить" in await press_old(cluster, ORGANISER, RemoveRecord(1, name))
        await open_version(cluster, ORGANISER, 1)
        hidden = {
            ru("record-delete"),
            ru("record-cancel"),
            ru("version-to-ballot"),
            ru("review-new"),
        }
        assert not hidden & {*await cluster.all_labels(ORGANISER)}
        await cluster.presses(ORGANISER, ru("record-edit"))
        assert ru("label-version_file") not in await cluster.all_labels(ORGANISER)
        await wait_for_result(cluster)


async def test_a_ballot_without_a_decision_changes_nothing_and_its_repeat_can_adopt(cluster: World):
    await add_pdf(cluster)
    await draft_adoption(cluster)
    await vote(cluster, ru("ballot-choice-against"))
    await draft_adoption(cluster)
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))
    await wait_for_result(cluster)
    assert await statuses(cluster) == ["published"]

    await press(cluster, ORGANISER, NextRound(2))
    await vote(cluster)
    assert await statuses(cluster) == ["in_force"]


@pytest.mark.parametrize("is_cancelled", [False, True])
async def test_entered_votes_adopt_only_once_final_and_never_if_cancelled(
    cluster: World, is_cancelled
):
    await add_pdf(cluster)
    await draft_adoption(cluster)
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))
    await assembly.enter_hands(cluster, await assembly.load_ballot(cluster, 1), {1: "for"})
    await wait_for_result(cluster)
    assert await cluster.rows("SELECT verdict, final_at FROM ballots") == [("adopted", None)]
    assert await statuses(cluster) == ["on_ballot"]
    assert "Дождитесь итога" in await press_old(cluster, ORGANISER, callbacks.PutVersionToBallot(1))

    ballot = await assembly.load_ballot(cluster, 1)
    if is_cancelled:
        await as_organiser(cluster, lambda request: cancel_ballot(request, ballot, "Ошибка"))
    else:
        await assembly.finalise(cluster, ballot)
    assert await statuses(cluster) == ["published" if is_cancelled else "in_force"]


async def test_the_ballot_can_be_held_at_a_meeting_and_adopts_with_the_signature(cluster: World):
    await add_pdf(cluster)
    await put_on_agenda(cluster)
    assert await statuses(cluster) == ["draft"]
    await assembly.check_in(cluster, await as_organiser(cluster, lambda r: r.store.meetings.get(1)))
    ballot = await open_prepared(cluster)
    await cast_votes(cluster, {1: ru("ballot-choice-for"), 2: ru("ballot-choice-for")})
    await assembly.close_ballot(cluster, ballot)
    assert await statuses(cluster) == ["on_ballot"]
    await assembly.finalise(cluster, ballot)
    assert await statuses(cluster) == ["in_force"]


async def test_the_question_of_the_ballot_cannot_be_edited(cluster: World):
    await add_pdf(cluster)
    await draft_adoption(cluster)
    assert not {ru("label-ballot_question"), ru("label-ballot_kind")} & set(
        await cluster.all_labels(ORGANISER)
    )


async def test_a_ballot_prepared_before_a_change_of_title_cannot_open(cluster: World):
    await add_pdf(cluster)
    await put_on_agenda(cluster)
    await open_document(cluster)
    await cluster.presses(ORGANISER, ru("record-edit"), ru("label-document_title"))
    await cluster.says(ORGANISER, "Устав")
    await cluster.presses(ORGANISER, ru("record-save"))
    with pytest.raises(Refusal, match="version-ballot-outdated"):
        await open_prepared(cluster)


async def test_an_older_version_cannot_displace_the_adopted_one(cluster: World):
    await add_document(cluster, strategy_file())
    await draft_adoption(cluster)
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))
    await wait_for_result(cluster)
    await add_version(cluster, strategy_file(75))
    await add_version(cluster, strategy_file(50))
    assert "в редакции 3" in await draft_adoption(cluster)
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))
    attempts = (
        NextRound(1),
        callbacks.PutVersionToBallot(2),
    )

    for attempt in attempts:
        assert "Дождитесь итога" in await press_old(cluster, ORGANISER, attempt)
    await cast_votes(cluster, {1: ru("ballot-choice-for"), 2: ru("ballot-choice-for")})
    await wait_for_result(cluster)
    for attempt in attempts:
        assert "загрузите его как новую" in await press_old(cluster, ORGANISER, attempt)

    await add_version(cluster, strategy_file())
    assert "утратит силу действующая редакция 3" in await draft_adoption(cluster)
    await vote(cluster)
    assert await statuses(cluster) == ["superseded", "draft", "superseded", "in_force"]


async def test_members_see_only_the_versions_that_were_sent_or_put_to_a_vote(cluster: World):
    await add_document(cluster, strategy_file())
    await open_review(cluster)
    await add_version(cluster, strategy_file(999))
    await add_version(cluster, strategy_file(75))
    await add_version(cluster, strategy_file(50), note="Взнос снижен")
    assert ru("version-number", edition=3) not in await open_document(cluster, MEMBER)

    await open_version(cluster, ORGANISER, 3)
    await cluster.presses(ORGANISER, ru("version-publish"), ru("version-publish-yes"))
    assert ru("version-number", edition=2) not in await open_document(cluster, MEMBER)
    assert "редакция 3" in await cluster.presses(MEMBER, ru("version-number", edition=3))

    await draft_adoption(cluster)
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))
    assert "Взнос снижен" in await cluster.presses(MEMBER, ru("ballot-subject-document"))


async def test_the_drafter_deletes_a_wrong_draft_and_its_ballot_cannot_be_sent(cluster: World):
    await add_document(cluster, strategy_file(), drafter=DRAFTERS_NAME)
    await add_version(cluster, strategy_file(999), person=DRAFTER)
    await draft_adoption(cluster)

    await cluster.presses(DRAFTER, ru("record-delete"), ru("record-delete-yes"))

    assert "редакция 2" in await add_version(cluster, strategy_file(75), person=DRAFTER)
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))
    assert await cluster.rows("SELECT id FROM ballots") == []


async def test_deleting_ones_own_draft_on_the_website_leads_to_the_library(cluster: World):
    await add_document(cluster, strategy_file(), drafter=DRAFTERS_NAME)
    await add_version(cluster, strategy_file(999), person=DRAFTER)
    browser = await telegram_user_browser(cluster, DRAFTER)
    await browser.opens("/documents/1")
    await browser.presses(ru("version-number", edition=2))

    page = await browser.presses(ru("record-delete"), ru("record-delete-yes"))

    assert ru("record-deleted") in page
    assert browser.url == "/documents"


async def test_a_mere_contact_cannot_act_for_the_drafter(cluster: World):
    await add_document(cluster, strategy_file(), drafter=DRAFTERS_NAME)
    await cluster.execute("UPDATE listings SET role = 'contact' WHERE organisation_id = 1")

    assert ru("documents-none") in await cluster.says(DRAFTER, "/documents")
    assert "Такого документа нет" in await press_old(cluster, DRAFTER, callbacks.ShowVersion(1))
    assert "могут сделать" in await press_old(cluster, DRAFTER, callbacks.NewVersion(1))


async def test_uploads_have_a_daily_limit(cluster: World, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(reviews, "MAX_DAILY_UPLOADS", 1)
    await add_document(cluster, strategy_file(), drafter=DRAFTERS_NAME)
    for fee in (75, 50):
        await add_version(cluster, strategy_file(fee), person=DRAFTER)
    assert "Суточный предел" in cluster.alert(DRAFTER)


async def test_documents_lead_to_the_minutes(cluster: World) -> None:
    await cluster.says(MEMBER, "/documents")
    assert "ротокол" in await cluster.presses(MEMBER, ru("minutes-all"))
