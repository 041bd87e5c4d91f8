"""From an empty cluster to its first meeting: the checklist and emails to listed contacts."""

from __future__ import annotations

import re

import pytest

from bot.people import callbacks
from bot.people.invitations.rules import EMAIL_BURST
from bot.sandbox.demo.cluster import start_and_consent
from bot.sandbox.demo.driver import button_label
from bot.ui.callbacks import Callback
from tests.support.steps.callbacks import dispatch_callbacks
from tests.support.steps.emails import ANNA_EMAIL, EmailWorld, email_text, open_email_world
from tests.support.steps.invitations import end_founding_period, extract_invitation_code
from tests.support.steps.meetings import (
    close_meeting,
    edit_meeting,
    fill_meeting_form,
    open_meeting_controls,
    schedule_meeting,
)
from tests.support.steps.people import register_organisers, skip_founding
from tests.support.steps.spreadsheets import upload_spreadsheet
from tests.support.users import APPLICANT, FOREIGNER, ORGANISER, SECOND_ORGANISER, STRANGER
from tests.support.web_client import PUBLIC_URL, WebSite, telegram_user_browser
from tests.support.world import World

BORIS_EMAIL = "boris@example.org"
LIST = f"""Название;Контакт;Должность;Телефон;Почта
Альфа;Анна Демидова;Директор;+7 383 000-00-01;{ANNA_EMAIL}
Бета;Борис Львов;Директор;+7 383 000-00-02;{BORIS_EMAIL}
Гамма;Вера Ильина;Директор;+7 383 000-00-03;
"""
VOTERS = "SELECT organisation_id FROM representatives WHERE is_voting = 1"


@pytest.fixture
async def cluster(tmp_path):
    """Three listed participants, approved by a second organiser."""
    async with open_email_world(tmp_path) as world:
        await register_organisers(world)
        await skip_founding(world)
        await import_list(world)
        assert ANNA_EMAIL in world.screen(SECOND_ORGANISER)
        await world.presses(SECOND_ORGANISER, "Дать голос всем")
        yield world


async def import_list(world: World, text: str = LIST, button: str = "Загрузить новые") -> None:
    await upload_spreadsheet(world, text.encode(), name="list.csv")
    await world.presses(ORGANISER, button)


async def open_invitations(world: World, organiser: int = ORGANISER) -> str:
    await world.says(organiser, "/participants")
    return await world.presses(organiser, "Разослать приглашения")


async def send_invitations(world: World, organiser: int = ORGANISER) -> None:
    await open_invitations(world, organiser)
    await world.presses(organiser, "Отправить письма")


def inbox(world: EmailWorld, address: str = ANNA_EMAIL) -> list[str]:
    return [email_text(email) for email in world.mail.emails_to(address)]


async def join(world: World, text: str) -> None:
    await world.starts(APPLICANT, extract_invitation_code(text))
    await world.presses(APPLICANT, button_label(world, "consent-agree"), "Да, это я")


async def press(world: World, person: int, callback: Callback) -> str:
    payload = world.app.context.renderer.codec.encode(callback)
    return " ".join((await dispatch_callbacks(world, person, [payload]))[0])


async def opt_out(world: World, text: str) -> str:
    await world.starts(STRANGER)
    return await press(world, STRANGER, callbacks.EraseContact(extract_invitation_code(text)))


async def set_email(world: World, contact_id: int, address: str) -> None:
    field = callbacks.RepresentativeField.EMAIL
    await press(world, ORGANISER, callbacks.EditPersonalDetail(contact_id, field))
    await world.says(ORGANISER, address)


async def list_anna_for(world: World, count: int) -> None:
    rows = "".join(f"Фирма {number};Анна Демидова;{ANNA_EMAIL}\n" for number in range(count))
    await import_list(world, f"Название;Контакт;Почта\n{rows}")


async def test_checklist_leads_from_an_empty_cluster_to_the_first_meeting(tmp_path):
    async with open_email_world(tmp_path) as world:
        await start_and_consent(world, ORGANISER)
        assert "ИНН" not in await world.starts(ORGANISER)
        assert world.labels(ORGANISER)[:2] == ["Добавить участника", "Загрузить из Excel"]
        assert "ничего не нужно" not in await world.says(ORGANISER, "/desk")

        await import_list(world)
        await world.says(ORGANISER, "/menu")
        await world.presses(ORGANISER, "Разослать приглашения", "Отправить письма")
        assert "Приглашены 2 из 3 ✓" in await world.says(ORGANISER, "/menu")
        assert "Созвать первое собрание" in world.labels(ORGANISER)
        await world.presses(ORGANISER, "Пригласить остальных")
        assert "Готова 1 ссылка" in await world.presses(ORGANISER, "Скачать приглашения")
        await join(world, inbox(world)[0])
        assert await world.rows(VOTERS) == [(1,)]
        assert "Присоединились 1 из 3" in await world.says(ORGANISER, "/menu")
        assert world.labels(ORGANISER)[0] == "Созвать первое собрание"

        await schedule_meeting(world)
        assert "Присоединились 1 из 3" in await world.says(ORGANISER, "/menu")
        assert "ничего не нужно" not in await world.says(ORGANISER, "/desk")

        await world.starts(STRANGER, extract_invitation_code(inbox(world, BORIS_EMAIL)[0]))
        await world.presses(STRANGER, button_label(world, "consent-agree"), "Да, это я")
        assert "Первые шаги" not in await world.says(ORGANISER, "/menu")


async def test_approvers_see_who_signed_in_with_a_forwarded_link(cluster):
    await set_email(cluster, 1, "changed@example.org")
    await send_invitations(cluster)
    code = extract_invitation_code(inbox(cluster, "changed@example.org")[0])
    browser = WebSite(cluster).new_client()
    await browser.opens(f"/c/start/{code}")
    await browser.submits(browser.forms[0], email="friend@example.org")
    await browser.opens(re.search(r"/login/\S+", inbox(cluster, "friend@example.org")[-1])[0])
    await browser.presses("Войти", "Согласен(на)", "Да, это я", "Отправить")
    await cluster.settle()
    assert "Входит через friend@example.org" in cluster.screen(SECOND_ORGANISER)
    card = await press(cluster, SECOND_ORGANISER, callbacks.ReviewApplication(1))
    assert "changed@example.org" in card
    assert "friend@example.org" in card


async def test_checklist_ends_with_the_first_meeting_even_if_few_have_joined(cluster):
    await schedule_meeting(cluster)
    await join(cluster, inbox(cluster)[0])
    cluster.clock.tick(days=15)
    await cluster.settle()
    assert "Первые шаги" in await cluster.says(ORGANISER, "/menu")
    await open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Внести")
    await close_meeting(cluster)

    assert "Первые шаги" not in await cluster.says(ORGANISER, "/menu")


async def test_two_organisers_send_each_previewed_contact_one_invitation(cluster):
    assert ANNA_EMAIL in await open_invitations(cluster, SECOND_ORGANISER)
    assert inbox(cluster) == []
    await send_invitations(cluster)
    await cluster.presses(SECOND_ORGANISER, "Отправить письма")

    assert len(inbox(cluster)) == len(inbox(cluster, BORIS_EMAIL)) == 1
    assert await cluster.rows("SELECT address FROM identities WHERE channel = 'email'") == []


async def test_rejected_address_is_shown_and_can_be_corrected(cluster):
    cluster.mail.rejected_recipients[ANNA_EMAIL] = "550 5.1.1 No such user"
    await send_invitations(cluster)
    assert "Не доставлено приглашений: 1" in await cluster.says(ORGANISER, "/menu")
    assert f"{ANNA_EMAIL} · не доставлено" in await open_invitations(cluster)

    await import_list(cluster, LIST.replace("anna@", "new@"), "Обновить карточки")
    await send_invitations(cluster)
    assert len(inbox(cluster, "new@example.org")) == len(inbox(cluster, BORIS_EMAIL)) == 1


async def test_approved_address_needs_no_second_approval_after_the_first_ballot(cluster):
    await end_founding_period(cluster)
    await send_invitations(cluster)
    await join(cluster, inbox(cluster)[0])

    assert await cluster.rows(VOTERS) == [(1,)]


@pytest.mark.parametrize("sender", [ORGANISER, SECOND_ORGANISER])
async def test_organiser_who_changes_an_approved_address_cannot_take_the_vote(cluster, sender):
    await end_founding_period(cluster)
    await send_invitations(cluster)
    await import_list(cluster, LIST.replace("anna@", "own@"), "Обновить карточки")
    old_code = extract_invitation_code(inbox(cluster)[0])
    assert "больше не действует" in await cluster.starts(APPLICANT, old_code)
    await send_invitations(cluster, sender)
    await join(cluster, inbox(cluster, "own@example.org")[0])

    assert await cluster.rows(VOTERS) == []
    assert "по заявке" in await cluster.says(SECOND_ORGANISER, "/desk")
    assert "по заявке" not in await cluster.says(ORGANISER, "/desk")
    await cluster.says(ORGANISER, "/applications")
    await cluster.presses(ORGANISER, "№ 1")
    assert "Принять" not in await cluster.all_labels(ORGANISER)


async def test_contact_hears_of_a_meeting_and_its_cancellation_and_joins_from_the_notice(cluster):
    assert "Не получит 1 организация: Гамма." in await fill_meeting_form(cluster)
    await cluster.presses(ORGANISER, "Созвать собрание", "Карточка собрания")
    await cluster.presses(ORGANISER, "Отменить собрание")
    await cluster.says(ORGANISER, "Зал занят")
    await cluster.presses(ORGANISER, "Отменить собрание")

    notice, cancellation = inbox(cluster)
    assert "Повестка" in notice
    assert "Зал занят" in cancellation
    await join(cluster, notice)
    assert await cluster.rows(VOTERS) == [(1,)]


async def test_revoked_invitation_stops_the_notices(cluster):
    await send_invitations(cluster)
    await cluster.says(ORGANISER, "/participants")
    await cluster.presses(ORGANISER, "Альфа", "Пригласить", "1. Анна", "Отозвать ссылку")
    await schedule_meeting(cluster)

    assert (len(inbox(cluster)), len(inbox(cluster, BORIS_EMAIL))) == (1, 2)


async def test_contact_opts_out_even_after_the_link_has_expired(cluster):
    await send_invitations(cluster)
    cluster.clock.tick(days=8)
    link = re.search(r"Удалить мои данные: (\S+)", inbox(cluster)[0])[1]
    assert link in cluster.mail.emails_to(ANNA_EMAIL)[0]["List-Unsubscribe"]
    browser = WebSite(cluster).new_client()
    await browser.opens(link.removeprefix(PUBLIC_URL))
    await browser.submits(browser.forms[0], email=ANNA_EMAIL)
    await browser.opens(re.search(r"/login/\S+", inbox(cluster)[-1])[0])
    await browser.submits(browser.forms[0])
    cluster.mail.received.pop()
    assert "стёрты" in await browser.presses("Да, стереть")
    await send_invitations(cluster)

    assert (len(inbox(cluster)), len(inbox(cluster, BORIS_EMAIL))) == (1, 2)
    assert await cluster.rows("SELECT contact_id FROM contact_emails") == [(2,)]


async def test_several_lines_are_not_joined_into_one_participant(cluster):
    await cluster.says(ORGANISER, "/participants")
    await cluster.presses(ORGANISER, "Добавить участника")
    assert "одно название" in await cluster.says(ORGANISER, "ООО «Лад»\nООО «Луч»\nООО «Маяк»")
    assert "ИНН" in await cluster.says(ORGANISER, "ООО «Лад»")


async def repeat_address_in_an_earlier_contact(world: World) -> None:
    await set_email(world, 1, "own@example.org")


async def other_organiser_imports_a_new_phone(world: World) -> None:
    table = "Название;Контакт;Телефон\nАльфа;Иван Второй;+7 383 000-00-09\n"
    await upload_spreadsheet(world, table.encode(), name="list.csv", person=SECOND_ORGANISER)
    await world.presses(SECOND_ORGANISER, "Обновить карточки")


@pytest.mark.parametrize(
    "disguise", [repeat_address_in_an_earlier_contact, other_organiser_imports_a_new_phone]
)
async def test_whoever_entered_the_address_cannot_give_the_second_approval(cluster, disguise):
    await end_founding_period(cluster)
    table = "Название;Контакт;Должность;Телефон;Почта\n"
    table += "Альфа;Иван Второй;Директор;+7 383 000-00-08;own@example.org\n"
    await import_list(cluster, table + LIST.splitlines()[1], "Обновить карточки")
    await send_invitations(cluster, SECOND_ORGANISER)
    await disguise(cluster)
    await join(cluster, inbox(cluster, "own@example.org")[0])

    assert await cluster.rows(VOTERS) == []
    assert "по заявке" in await cluster.says(SECOND_ORGANISER, "/desk")
    assert "по заявке" not in await cluster.says(ORGANISER, "/desk")


async def inviter_leaves(world: EmailWorld) -> None:
    await world.says(SECOND_ORGANISER, "/forget")
    await world.presses(SECOND_ORGANISER, "Да")


async def colleague_abandons_the_form(world: EmailWorld) -> None:
    await world.starts(FOREIGNER, extract_invitation_code(inbox(world)[0]))
    await world.presses(FOREIGNER, "I agree")
    await world.presses(FOREIGNER, world.labels(FOREIGNER)[1])


@pytest.mark.parametrize("end_link", [inviter_leaves, colleague_abandons_the_form])
async def test_next_notice_replaces_a_link_that_no_longer_works(cluster, end_link):
    await send_invitations(cluster, SECOND_ORGANISER)
    await end_link(cluster)
    await schedule_meeting(cluster)
    _, notice = inbox(cluster)
    await join(cluster, notice)

    assert await cluster.rows(VOTERS) == [(1,)]


@pytest.mark.parametrize("end_link", [inviter_leaves, colleague_abandons_the_form])
async def test_contact_opts_out_with_a_link_that_has_been_replaced(cluster, end_link):
    await send_invitations(cluster, SECOND_ORGANISER)
    await end_link(cluster)
    await schedule_meeting(cluster)
    assert "стёрты" in await opt_out(cluster, inbox(cluster)[0])
    await edit_meeting(cluster, "Место", "Другой зал")

    assert (len(inbox(cluster)), len(inbox(cluster, BORIS_EMAIL))) == (2, 3)


async def test_link_to_a_former_address_erases_nobody(cluster):
    await send_invitations(cluster)
    await set_email(cluster, 1, BORIS_EMAIL)

    assert "стёрты" not in await opt_out(cluster, inbox(cluster)[0])


async def test_address_of_many_organisations_gets_one_notice_and_opts_out_once(cluster):
    await list_anna_for(cluster, 3)
    await schedule_meeting(cluster)
    [notice] = inbox(cluster)
    await opt_out(cluster, notice)
    await edit_meeting(cluster, "Место", "Другой зал")

    assert inbox(cluster) == [notice]
    emails = await cluster.rows("SELECT email FROM representatives WHERE email IS NOT NULL")
    assert emails == [(BORIS_EMAIL,)]


async def test_address_over_its_limit_later_gets_only_the_latest_state(cluster):
    await list_anna_for(cluster, EMAIL_BURST + 2)
    await send_invitations(cluster)
    assert "Пригласите их завтра" in cluster.screen(ORGANISER)
    await schedule_meeting(cluster)
    for place in ("Малый зал", "Новый зал"):
        await edit_meeting(cluster, "Место", place)
    assert len(inbox(cluster)) == EMAIL_BURST

    for _ in range(3):
        cluster.clock.tick(hours=2)
        await cluster.settle()
    [notice] = inbox(cluster)[EMAIL_BURST:]
    assert "Новый зал" in notice
    assert "Повестка" in notice


async def test_lone_organiser_is_told_why_a_vote_is_delayed(cluster):
    await inviter_leaves(cluster)
    await send_invitations(cluster)
    await join(cluster, inbox(cluster)[0])
    await end_founding_period(cluster)
    await import_list(cluster, "Название;Почта\nДельта;delta@example.org\n")
    await cluster.says(ORGANISER, "/participants")
    card = await cluster.presses(ORGANISER, "Дельта")

    assert "время на возражения" in card
    assert "второго организатора" not in card


async def test_participants_who_need_a_link_are_named_under_their_caption(cluster):
    assert "перешлите ссылку сами\n• Гамма" in await open_invitations(cluster)


async def test_tasks_of_one_kind_have_numbered_buttons_without_cut_text(cluster):
    await schedule_meeting(cluster)
    await schedule_meeting(cluster, starts="через 20 дней в 11:00", reply_by="")
    await join(cluster, inbox(cluster)[0])
    await cluster.says(APPLICANT, "/desk")

    assert cluster.labels(APPLICANT)[:2] == [f"{n}. Ответить на приглашение" for n in (1, 2)]


async def test_cell_that_is_only_left_out_is_not_headlined_as_an_error(cluster):
    table = "Название;Контакт;Телефон\nДельта;Иван Второй;000-00-09\n"
    await upload_spreadsheet(cluster, table.encode(), name="list.csv")

    assert cluster.screen(ORGANISER).startswith("Проверьте, верно ли прочитан список")
    assert "Можно загрузить без этих ячеек" in cluster.screen(ORGANISER)


async def test_draft_is_mentioned_once_on_a_page(cluster):
    await fill_meeting_form(cluster)
    browser = await telegram_user_browser(cluster, ORGANISER)

    for path in ("/", "/tasks", "/meetings"):
        page = await browser.opens(path)
        assert page.count("черновик:") + page.count("Вы не закончили") == 1


async def test_contact_is_reminded_the_day_before_unless_staff_recorded_an_rsvp(cluster):
    await schedule_meeting(cluster)
    await open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Кто придёт", "Записать ответ: Бета", "Не ")
    await cluster.says(ORGANISER, "по телефону")
    cluster.clock.tick(days=11, hours=3)
    await cluster.settle()

    _, reminder = inbox(cluster)
    assert "Вы придёте?" in reminder
    assert len(inbox(cluster, BORIS_EMAIL)) == 1
    await join(cluster, reminder)
    assert await cluster.rows(VOTERS) == [(1,)]


async def test_sign_in_page_knows_the_address_only_from_an_open_emailed_link(cluster):
    await send_invitations(cluster)
    path = f"/c/start/{extract_invitation_code(inbox(cluster)[0])}"
    browser = WebSite(cluster).new_client()
    await browser.opens(path)
    assert ANNA_EMAIL in await browser.submits(browser.forms[0])
    assert "/login/" in inbox(cluster)[-1]

    cluster.clock.tick(days=8)
    for unusable in (path, f"{path}x"):
        await browser.opens(unusable)
        assert ANNA_EMAIL not in await browser.submits(browser.forms[0])


async def test_contact_without_a_name_is_asked_about_their_details(cluster):
    await import_list(cluster, "Название;Почта\nДельта;info@example.org\n")
    await send_invitations(cluster)
    await cluster.starts(APPLICANT, extract_invitation_code(inbox(cluster, "info@example.org")[0]))
    question = await cluster.presses(APPLICANT, button_label(cluster, "consent-agree"))

    assert question.startswith("Это ваши контактные данные?")
    assert "info@example.org" in question
