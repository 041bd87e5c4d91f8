"""Every resolution is shown to its signer, numbered, registered and cited, voted on or not."""

from __future__ import annotations

import re
from dataclasses import replace

import pytest

from bot.app.admin.checks import verify_journal
from bot.channels.web.cards import ROWS_PER_PAGE
from bot.channels.web.urls import to_path
from bot.features.absentee.callbacks import ShowClosedBallots
from bot.features.assembly import callbacks
from bot.features.assembly.models import (
    ASSEMBLY_ID,
    BallotKind,
    BallotSubjectKind,
    Body,
    Meeting,
    Option,
    QuorumRule,
    VotingTerms,
)
from bot.features.assembly.operations import attendance
from bot.features.assembly.operations.ballots import save_wording
from bot.features.assembly.operations.roll import list_seats
from bot.features.bodies import services as bodies
from bot.features.decisions.wording import decision_text
from bot.features.groups.posts import POSTS
from bot.features.minutes.callbacks import SignMinutes
from bot.features.minutes.content import fingerprint
from bot.framework.i18n import Language
from bot.framework.records.callbacks import EditRecord
from bot.lib.refusal import Refusal
from bot.sandbox.telegram.text import plain_spaces
from tests.support import engines
from tests.support.labels import has_text, ru
from tests.support.samples import minutes as samples
from tests.support.samples.minutes import CHAIR, hold_meeting, take_notes, vote_by_hands
from tests.support.snapshots import cached_step
from tests.support.steps import assembly as steps
from tests.support.steps.agenda import list_items, open_item
from tests.support.steps.callbacks import press
from tests.support.steps.files import last_file
from tests.support.steps.live_cards import stop_redrawing
from tests.support.steps.minutes import (
    issue_minutes,
    load_content,
    open_minutes,
    person_id,
    read_minutes,
    review_minutes,
    review_replacement,
    sign_minutes,
)
from tests.support.steps.people import as_organiser
from tests.support.steps.records import texts, wait
from tests.support.steps.voters import add_representative
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.word_text import text_lines
from tests.support.world import World

MEMBER = CHAIR + 1
FEE = "Взнос 500 000 руб. с каждого"
TYPED = "Принято без голосования"
FEE_CLAUSE = f"2.1. {TYPED}\n{FEE}."
LISTED_FEE = "Протокол № 1 от 02.03.2026, п. 2.1 · без голосования"


@pytest.fixture
@cached_step
async def meeting(world: World) -> Meeting:
    """Seven of eight came, voted on the first item, and typed a resolution under the second."""
    await samples.add_members(world)
    held = await hold_meeting(world, "О плане работы", "О взносах")
    await vote_by_hands(world, held, "Утвердить план", "+++++++")
    await open_item(world, held, 2)
    await world.says(ORGANISER, "Решили: взнос 500 000 руб. с каждого")
    return held


async def read_register(world: World) -> str:
    browser = await telegram_user_browser(world, MEMBER)
    return await browser.opens("/decisions")


async def issue_and_sign(world: World, meeting: Meeting) -> None:
    await issue_minutes(world, meeting)
    await sign_minutes(world, meeting, CHAIR)
    await wait(world)


async def edit_decided(world: World, meeting: Meeting, text: str) -> str:
    item = (await list_items(world, meeting))[1]
    await press(world, ORGANISER, EditRecord(item.id, "agenda_item"))
    await world.presses(ORGANISER, ru("label-item_decided"))
    await world.says(ORGANISER, text)
    shown = await world.presses(ORGANISER, ru("record-save"))
    if ru("correction-yes") in world.labels(ORGANISER):
        shown = await world.presses_keys(ORGANISER, "correction-yes")
    return f"{world.alert(ORGANISER)} {shown}"


@pytest.mark.essential
async def test_typed_resolution_is_shown_to_all_and_final_once_signed(
    world: World, meeting: Meeting
):
    await issue_minutes(world, meeting)
    for account in (CHAIR, MEMBER):
        assert "1.1. Принято единогласно\nУтвердить план." in world.unfolded(account)
        assert FEE_CLAUSE in world.unfolded(account)
    assert await world.rows("SELECT id FROM decisions") == []

    await world.presses(CHAIR, ru("minutes-sign"))

    assert f"{FEE}. {LISTED_FEE}" in await read_register(world)
    assert "Утвердить план. Протокол № 1 от 02.03.2026, п. 1.1" in await read_register(world)


async def test_typed_resolution_is_listed_once_from_the_issue_on(world: World, meeting: Meeting):
    awaited = ru("decision-awaits-signature")
    assert FEE not in await read_register(world)

    await issue_minutes(world, meeting)
    listed = await press(world, MEMBER, callbacks.ShowDecisions())
    assert f"{FEE}. — {awaited}\n2 марта · без голосования" in listed
    assert "Протокол № 1" in await world.presses(MEMBER, FEE)

    await sign_minutes(world, meeting, CHAIR)
    await issue_minutes(world, meeting)
    register = await read_register(world)
    assert register.count(FEE) == 1
    assert awaited not in register


async def test_issuer_is_warned_of_a_decision_among_the_speeches(world: World, meeting: Meeting):
    await world.says(ORGANISER, "В итоге мы решили, что взнос платят все")

    shown = await review_minutes(world, meeting)

    assert ru("minutes-stray-resolution", number=2) in shown
    assert "В итоге мы решили" in await world.presses(ORGANISER, ru("minutes-open-item", number=2))


async def test_members_do_not_read_typed_resolutions_before_the_issue(
    world: World, meeting: Meeting
):
    assert FEE_CLAUSE in await open_minutes(world, meeting)
    assert "500 000" not in await open_minutes(world, meeting, MEMBER)


async def test_without_a_quorum_nothing_typed_is_a_decision(world: World):
    await samples.add_members(world)
    thin = await hold_meeting(world, present=3)
    await take_notes(world, thin, 1, decided=FEE)

    assert ru("minutes-will-not-resolve") in await review_minutes(world, thin)
    assert ru("attendance-who-came-question") in world.labels(ORGANISER)
    await world.presses(ORGANISER, ru("form-send-minutes_issue"))
    assert f"{ru('minutes-without-quorum')}\n{FEE}" in world.screen(CHAIR)
    await world.presses(CHAIR, ru("minutes-sign"))

    assert await world.rows("SELECT id FROM decisions") == []


async def test_sign_follows_the_last_part_of_a_long_list(world: World, meeting: Meeting):
    resolutions = [
        f"Решение {number}: {'очень длинное, ' * 25}конец {number}" for number in range(40)
    ]
    await take_notes(world, meeting, 2, decided="\n".join(resolutions))
    await issue_minutes(world, meeting)
    await wait(world, minutes=1)

    for _way in ("the notice", "the screen"):
        messages = world.messages(CHAIR)
        signable_id = world.find_message_with_button(CHAIR, ru("minutes-sign"))
        assert signable_id == messages[-1]["message_id"]
        assert "reply_markup" not in messages[-2]
        shown = " ".join(" ".join(texts(world, CHAIR)[-6:]).split())
        assert [text for text in resolutions if text not in shown] == []
        await open_minutes(world, meeting, CHAIR)

    browser = await telegram_user_browser(world, CHAIR)
    seen = fingerprint(await load_content(world, meeting), [])
    codec = world.app.context.renderer.codec
    sign = codec.encode(SignMinutes(meeting.id, 1, seen))
    for path in (f"/minutes/{meeting.id}", to_path(codec, sign)):
        await browser.opens(path)
        assert browser.text.index("конец 39") < browser.text.index(ru("minutes-sign"))


async def test_site_has_one_sign_button_below_more_resolutions_than_fit_a_page(
    world: World, meeting: Meeting
):
    resolutions = [f"Утвердить пункт {number} сметы." for number in range(ROWS_PER_PAGE + 1)]
    await take_notes(world, meeting, 2, decided="\n".join(resolutions))
    await issue_minutes(world, meeting)

    for account in (CHAIR, MEMBER):  # the one who is asked, and one who merely may sign
        browser = await telegram_user_browser(world, account)
        await browser.opens(f"/minutes/{meeting.id}")
        above, _below = browser.text.split(ru("minutes-sign"))
        assert [text for text in resolutions if text not in above] == []


async def test_optional_signature_stands_below_the_resolutions_too(world: World):
    await samples.add_members(world)
    vote = await samples.absentee_vote(world)
    await world.settle()
    codec = world.app.context.renderer.codec
    seen = fingerprint(await load_content(world, vote), [])
    sign = codec.encode(SignMinutes(vote.id, 1, seen))

    browser = await telegram_user_browser(world, MEMBER)
    for path in (f"/minutes/{vote.id}", to_path(codec, sign)):
        await browser.opens(path)
        assert browser.text.index("1.1.") < browser.text.index(ru("minutes-sign"))


async def test_signer_sees_all_that_the_file_prints_as_binding(world: World, meeting: Meeting):
    item = (await list_items(world, meeting))[0]
    await press(world, ORGANISER, EditRecord(item.id, "agenda_item"))
    await world.presses(ORGANISER, ru("label-item_spoke"))
    await world.says(ORGANISER, "Орлова М. И.\nРЕШИЛИ:\n1.2. Купить здание")
    await world.presses(ORGANISER, ru("record-save"))
    await samples.assign(world, meeting, 1, "перечислить 900 000 руб.", to=4)

    await issue_minutes(world, meeting)

    for shown in (world.screen(CHAIR), await open_minutes(world, meeting, CHAIR)):
        assert f"1.2. {TYPED}\nКупить здание." in shown
        assert "перечислить 900 000 руб." in shown
    assert (await list_items(world, meeting))[0].spoke == "Орлова М. И."


async def test_long_voted_resolution_is_not_shortened(world: World, meeting: Meeting):
    question = f"Утвердить {'подробный ' * 40}план и взнос в миллион"
    await vote_by_hands(world, meeting, question, "+++++++")

    await issue_minutes(world, meeting)

    assert question in world.screen(CHAIR)


async def test_clauses_keep_their_numbers_and_none_is_used_again(world: World, meeting: Meeting):
    await take_notes(world, meeting, 2, decided=f"{FEE}\nСобраться в мае\nНанять юриста")
    await issue_minutes(world, meeting)
    await take_notes(world, meeting, 2, decided="Собраться в мае")
    await issue_minutes(world, meeting)
    await take_notes(world, meeting, 2, decided="Собраться в июне\nИздать каталог")

    shown = await issue_minutes(world, meeting)

    assert f"2.2. {TYPED}\nСобраться в июне." in shown
    assert f"2.4. {TYPED}\nИздать каталог." in shown
    assert "2.1." not in shown


@pytest.mark.parametrize("decided", ["", f"{FEE}\nНанять юриста", "Взнос 50 000 руб. с каждого"])
async def test_edition_with_other_resolutions_is_signed_again_and_goes_to_all(
    world: World, meeting: Meeting, decided: str
):
    await issue_minutes(world, meeting)
    await take_notes(world, meeting, 2, decided=decided)
    await world.presses(CHAIR, ru("minutes-sign"))
    assert await world.rows("SELECT id FROM decisions") == []

    await issue_minutes(world, meeting)

    assert "редакция 2" in world.screen(MEMBER)
    assert ru("minutes-please-sign", number="1") in world.screen(CHAIR)


async def test_correction_stands_beside_a_signed_resolution(world: World, meeting: Meeting):
    await issue_and_sign(world, meeting)
    await open_minutes(world, meeting)
    await review_replacement(world, "500 000", "50 000")
    await world.presses(ORGANISER, ru("form-send-minutes_typo"))
    corrected = f"{FEE_CLAUSE} (Редакционная поправка: Взнос 50 000 руб. с каждого)"

    assert corrected in world.screen(MEMBER)
    assert "поправка" not in await read_register(world)
    await sign_minutes(world, meeting, CHAIR)
    listed = f"{FEE}. (Редакционная поправка: Взнос 50 000 руб. с каждого) {LISTED_FEE}"
    assert listed in await read_register(world)
    assert len(await world.rows("SELECT id FROM decisions")) == 2


async def correct_ballot(world: World, text: str) -> None:
    await as_organiser(
        world, lambda r: save_wording(r, replace(r.store.ballots.get(1), correction=text))
    )


async def test_correction_after_the_issue_needs_a_new_edition(world: World, meeting: Meeting):
    await issue_minutes(world, meeting)
    await correct_ballot(world, "Утвердить план и взнос")

    await world.presses(CHAIR, ru("minutes-sign"))

    assert await world.rows("SELECT id FROM decisions") == []


async def test_correction_of_a_decision_is_marked_until_signed(world: World, meeting: Meeting):
    await issue_and_sign(world, meeting)
    await correct_ballot(world, "Утвердить план и смету")
    marked = "Утвердить план. (Редакционная поправка, не подписана: Утвердить план и смету)"
    assert marked in await press(world, MEMBER, callbacks.ShowDecision(1))
    await issue_minutes(world, meeting)
    assert "смету" in world.screen(MEMBER)
    assert marked in await press(world, MEMBER, callbacks.ShowDecisions())

    await sign_minutes(world, meeting, CHAIR)
    assert "не подписана" not in await read_register(world)
    await correct_ballot(world, "Утвердить взнос")

    assert "(Редакционная поправка: Утвердить план и смету)" in await read_register(world)


async def test_signed_resolution_cannot_be_taken_out(world: World, meeting: Meeting):
    await issue_and_sign(world, meeting)

    await take_notes(world, meeting, 2, decided=f"{FEE}\nНанять юриста")
    assert "Решение 2.1 уже подписано" in await edit_decided(world, meeting, "Нанять юриста")
    with pytest.raises(Refusal, match="attendance-is-final"):
        await as_organiser(
            world, lambda r: attendance.remove_attendance(r, meeting, list_seats(r, meeting, [7]))
        )

    await take_notes(world, meeting, 2, decided="")
    assert FEE_CLAUSE in await issue_minutes(world, meeting)


async def test_items_of_issued_minutes_keep_their_order(world: World, meeting: Meeting):
    await issue_minutes(world, meeting)

    await press(world, ORGANISER, EditRecord(meeting.id, "meeting"))
    await world.presses(ORGANISER, ru("label-meeting_agenda"))
    await world.says(ORGANISER, "1. О взносах\n2. О плане работы")
    shown = await world.presses(ORGANISER, ru("record-save"))

    assert ru("meeting-agenda-is-numbered") in f"{world.alert(ORGANISER)} {shown}"
    assert [item.title for item in await list_items(world, meeting)][1] == "О взносах"


async def test_decisions_state_the_force_with_which_they_were_taken(world: World, meeting: Meeting):
    await issue_and_sign(world, meeting)
    await world.execute("UPDATE bodies SET legal_force = 'statutory'")
    voted_id, typed_id = 1, 2

    for decision_id in (voted_id, typed_id):
        page = await press(world, MEMBER, callbacks.ShowDecision(decision_id))
        assert ru("decision-force-advisory") in page


async def test_typed_decision_repeals_only_a_typed_one(world: World, meeting: Meeting):
    await issue_and_sign(world, meeting)
    later = await hold_meeting(world)
    await take_notes(world, later, 1, decided="Отменить прежние решения")
    await issue_and_sign(world, later)
    voted_id, typed_id = 1, 2

    await press(world, ORGANISER, callbacks.ShowDecision(voted_id))
    assert ru("decision-repeal") not in await world.all_labels(ORGANISER)
    await press(world, ORGANISER, callbacks.ShowDecision(typed_id))
    shown = await world.presses(ORGANISER, ru("decision-repeal"), ru("form-send-repeal"))

    assert "позднее решение (протокол № 2 от 02.03.2026, п. 1.1)" in shown


async def test_register_follows_the_clauses(world: World, meeting: Meeting):
    await take_notes(world, meeting, 1, decided="Открыть счёт")
    last = await steps.add_ballot(world, meeting, "Нанять юриста", item=2)
    await steps.enter_hands(world, last, dict.fromkeys(range(1, 8), "for"))
    await steps.close_ballot(world, last)
    await issue_and_sign(world, meeting)

    clauses = ["1.1", "1.2", "2.1", "2.2"]
    assert re.findall(r"п\. (\d\.\d)", await read_register(world)) == clauses


async def test_citation_names_a_body_other_than_the_assembly(world: World):
    await samples.add_members(world)
    council = await hold_meeting(world, body_id=await steps.add_body(world, "Совет", [1, 2, 3]))
    await take_notes(world, council, 1, decided=FEE)

    await issue_and_sign(world, council)

    assert "Совет, протокол № 1 от 02.03.2026, п. 1.1" in await read_register(world)


@pytest.mark.parametrize(
    ("kind", "resolution"),
    [
        (BallotSubjectKind.BODY, "Избрать совет в составе: Лад."),
        (BallotSubjectKind.BY_ELECTION, "Дополнительно избрать в совет: Лад."),
    ],
)
async def test_election_resolves_what_it_does_whatever_its_question(
    world: World, kind: BallotSubjectKind, resolution: str
):
    await samples.add_members(world)
    council_id = await steps.add_body(world, "Совет", [1, 2, 3])
    held = await hold_meeting(world)
    election = await steps.add_ballot(
        world,
        held,
        "Утвердить устав и поручить его регистрацию",
        kind=BallotKind.CHOICE,
        options=(Option("7", "Лад"), Option("8", "Луч")),
        subject_kind=kind,
        subject_id=council_id,
    )
    await steps.enter_hands(world, election, dict.fromkeys(range(1, 8), "A"))
    await steps.close_ballot(world, election)

    assert f"1.1. Принято единогласно\n{resolution}" in await issue_minutes(world, held)
    await sign_minutes(world, held, CHAIR)
    assert resolution in await read_register(world)
    assert "устав" not in await read_register(world)
    [decision] = await world.app.database.read(lambda store: store.decisions.list_all())
    english = world.app.context.renderer.translator.to_plain_text(
        decision_text(decision), Language.EN
    )
    assert re.fullmatch("To elect .*“Совет”.*: Лад.", english)


async def test_point_of_procedure_stays_one_once_a_vote_is_pressed(world: World, meeting: Meeting):
    ballot = await steps.add_ballot(world, meeting, "Избрать счётчиком Кима", is_procedural=True)
    await steps.cast_vote(world, ballot, MEMBER, "for")

    await press(world, ORGANISER, EditRecord(ballot.id, "ballot"))
    assert not any(
        ru("label-ballot_is_procedural") in label for label in await world.all_labels(ORGANISER)
    )
    with pytest.raises(Refusal, match="ballot-words-are-fixed"):
        await as_organiser(world, lambda r: save_wording(r, replace(ballot, is_procedural=False)))


async def test_adopted_order_is_a_decision_too(world: World):
    await samples.add_members(world)
    held = await hold_meeting(world)
    options = steps.options("Сайт", "Выставка")
    ballot = await steps.add_ballot(
        world, held, "Что важнее?", kind=BallotKind.RANKING, options=options, seats=0, max_marks=2
    )
    await steps.enter_hands(world, ballot, dict.fromkeys(range(1, 8), "BA"))
    await steps.close_ballot(world, ballot)

    await issue_and_sign(world, held)

    assert "очерёдность: 1) Выставка; 2) Сайт." in await read_register(world)


async def test_member_dissents_from_a_typed_resolution(world: World, meeting: Meeting):
    stop_redrawing(world)
    reason = "Об этом взносе не говорили"
    await issue_minutes(world, meeting)
    await world.presses(MEMBER, ru("dissent-button"), ru("dissent-to-typed", title="О взносах"))
    await world.says(MEMBER, reason)
    await world.presses_keys(MEMBER, "form-send-dissent")

    item = (await list_items(world, meeting))[1]
    world.clock.tick(minutes=1)
    await add_representative(world, 2, 777)
    for account in (ORGANISER, 777):
        await press(world, account, callbacks.WithdrawItemDissent(item.id, 2))
    assert reason in await world.presses(CHAIR, ru("minutes-sign"))
    assert await world.rows("SELECT id FROM decisions") == []

    await issue_and_sign(world, meeting)
    assert any(reason in line for line in await read_minutes(world, meeting))
    assert reason in await press(world, MEMBER, callbacks.ShowDecision(2))
    assert reason not in await world.presses(MEMBER, ru("dissent-withdraw-nth", count=1))


async def test_dissent_stays_when_its_resolution_is_moved(world: World, meeting: Meeting):
    await issue_minutes(world, meeting)
    await world.presses(MEMBER, ru("dissent-button"), ru("dissent-to-typed", title="О взносах"))
    await world.says(MEMBER, "Мы против взноса")
    await world.presses_keys(MEMBER, "form-send-dissent")
    await take_notes(world, meeting, 2, decided="", is_reached=False)
    await take_notes(world, meeting, 1, decided=FEE)

    await issue_minutes(world, meeting)

    assert "Мы против взноса" in world.screen(CHAIR)
    assert any("Мы против взноса" in line for line in await read_minutes(world, meeting))


@pytest.mark.parametrize(
    "change",
    [
        "UPDATE decisions SET text = 'Взнос 5 руб.' WHERE ballot_id IS NULL",
        "UPDATE decisions SET clause = '2.7' WHERE ballot_id IS NULL",
        "DELETE FROM decisions WHERE ballot_id IS NULL",
    ],
)
async def test_altered_typed_decision_is_found(world: World, meeting: Meeting, change: str):
    await issue_and_sign(world, meeting)
    assert verify_journal(world.settings) == []

    engines.current.tamper(world.settings.database_path, change)

    [problem] = verify_journal(world.settings)
    assert problem.text.key == "problem-decisions-altered"


async def test_correction_stands_beside_the_voted_words_in_lists_and_posts(world: World):
    await samples.add_members(world)
    vote = await samples.absentee_vote(world)
    [(voted,)] = await world.rows("SELECT question FROM ballots WHERE id = 1")
    await correct_ballot(world, FEE)

    def read_post(request) -> str:
        post = POSTS["absentee_vote"].result(request, request.store.meetings.get(vote.id))
        return request.app.in_default_language(post.blocks[1])

    listed = await press(world, MEMBER, ShowClosedBallots())
    for shown in (listed, await as_organiser(world, read_post)):
        assert has_text(shown, "resolution-corrected", text=voted, correction=FEE)


async def test_members_learn_who_signs_and_of_a_change_of_chair(world: World, meeting: Meeting):
    await issue_minutes(world, meeting)
    name = (await load_content(world, meeting)).chair.name
    assert has_text(world.unfolded(MEMBER), "minutes-asked-to-sign", name=name)

    await world.execute("UPDATE meetings SET chair_id = :id", id=await person_id(world, MEMBER + 1))
    await issue_minutes(world, meeting)

    name = (await load_content(world, meeting)).chair.name
    assert has_text(world.unfolded(MEMBER), "minutes-asked-to-sign", name=name)


async def test_signer_sees_a_whole_dissent_and_who_was_present(world: World, meeting: Meeting):
    dissent = f"{'Возражаем по многим причинам. ' * 10}Кворума не было."
    await press(world, MEMBER, callbacks.AddDissent(1, 0))
    await world.says(MEMBER, dissent)
    await world.presses_keys(MEMBER, "form-send-dissent")
    await issue_minutes(world, meeting)

    for _way in ("the notice", "the card"):
        assert dissent in world.unfolded(CHAIR)
        assert "Присутствовали 7 из 8" in world.unfolded(CHAIR)
        assert samples.name_of(7) in world.screen(CHAIR)
        assert samples.name_of(7) not in world.unfolded(CHAIR)
        assert samples.name_of(8) not in world.screen(CHAIR)
        await open_minutes(world, meeting, CHAIR)


async def test_names_that_do_not_fit_are_one_press_from_sign(world: World):
    await samples.add_members(world)
    ending = " с очень длинным названием" * 25
    await world.execute("UPDATE organisations SET short_name = short_name || :end", end=ending)
    meeting = await hold_meeting(world, "О плане работы")
    await vote_by_hands(world, meeting, "Утвердить план", "+++++++")
    await issue_minutes(world, meeting)
    names = [samples.name_of(number) + ending for number in range(1, 8)]

    for _way in ("the notice", "the card"):
        assert {ru("minutes-sign"), ru("minutes-download")} <= set(world.labels(CHAIR))
        assert "Присутствовали 7 из 8" in world.unfolded(CHAIR)
        assert has_text(world.unfolded(CHAIR), "minutes-names-in-file")
        assert samples.name_of(7) not in world.screen(CHAIR)
        await world.presses(CHAIR, ru("minutes-download"))
        printed = plain_spaces(" ".join(text_lines(last_file(world, CHAIR))))
        assert [name for name in names if name not in printed] == []
        await open_minutes(world, meeting, CHAIR)

    browser = await telegram_user_browser(world, CHAIR)
    page = await browser.opens(f"/minutes/{meeting.id}")
    assert [name for name in names if name not in page] == []


async def test_quorum_rule_is_fixed_once_business_has_begun(world: World):
    await samples.add_members(world)
    thin = await hold_meeting(world, present=1)
    await take_notes(world, thin, 1, decided=FEE)

    def drop_quorum(request) -> None:
        body = request.store.bodies.get(ASSEMBLY_ID)
        bodies.save(request, body, replace(body, terms=VotingTerms(QuorumRule.NONE)))

    await as_organiser(world, drop_quorum)
    await vote_by_hands(world, thin, "Утвердить план", "+")
    await issue_and_sign(world, thin)

    assert await world.rows("SELECT id FROM decisions") == []


@pytest.mark.parametrize(
    "name",
    [
        "Общее собрание",
        "Общее собрание участников",
        "«OБЩЕЕ собрание».",
        "General Assembly",
        "совет",
    ],
)
@pytest.mark.usefixtures("meeting")
async def test_no_body_decides_under_the_name_of_another(world: World, name: str):
    def rename_group(request) -> None:
        bodies.add(request, Body(name="Совет"))
        group = request.store.bodies.get(bodies.add(request, Body(name="Рабочая группа")))
        bodies.save(request, group, replace(group, name=name))

    with pytest.raises(Refusal, match="body-name-is-taken"):
        await as_organiser(world, rename_group)


async def test_resolutions_stand_in_the_order_in_which_they_were_taken(world: World):
    await samples.add_members(world)
    held = await hold_meeting(world)
    await take_notes(world, held, 1, decided="Открыть счёт")
    await vote_by_hands(world, held, "Утвердить план", "+++++++")
    await take_notes(world, held, 1, decided="Открыть счёт\nНанять юриста")

    shown = await issue_minutes(world, held)

    order = r"(?s)1\.1\.\sОткрыть счёт.*1\.2\.\sУтвердить план.*1\.3\.\sНанять юриста"
    assert re.search(order, re.sub("Принято.*\n", "", shown))
    assert re.search(order, "\n".join(await read_minutes(world, held)))


async def test_long_resolutions_and_rejections_are_not_folded(world: World, meeting: Meeting):
    await vote_by_hands(world, meeting, "Купить томограф", "-------")
    await take_notes(world, meeting, 2, decided=f"{FEE}{', кто согласен' * 60}")
    await issue_minutes(world, meeting)

    await open_minutes(world, meeting)

    card = world.unfolded(ORGANISER)
    assert card.index(FEE) < card.index(ru("minutes-other-results"))


async def test_signer_of_several_organisations_is_named_with_all(world: World, meeting: Meeting):
    await add_representative(world, 8, CHAIR)
    await issue_and_sign(world, meeting)

    shown = await open_minutes(world, meeting, MEMBER)

    [signature] = [line for line in shown.splitlines() if samples.NAMES[0] in line]
    assert samples.name_of(1) in signature
    assert samples.name_of(8) in signature
