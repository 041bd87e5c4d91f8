"""Absentee votes from the form to the result, through the chat."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.features.absentee.callbacks import CloseEarly
from bot.features.absentee.proposals import propose
from bot.features.assembly import callbacks
from bot.features.assembly.callbacks import ShowBallots
from bot.features.assembly.models import (
    AbsenteeVote,
    Ballot,
    BallotKind,
    BallotSubjectKind,
    PaperCount,
    Procedure,
    Threshold,
    Verdict,
)
from bot.features.assembly.operations import votes
from bot.features.people.listings.services import add_listing, set_role
from bot.features.people.models import ListingDetails, ListingRole
from bot.framework.forms.callbacks import ResumeForm
from bot.framework.request import Request
from bot.runtime.delivery.channel import SendFailure, SendOutcome
from tests.support import users
from tests.support.labels import ru
from tests.support.records.clients import PageClient
from tests.support.records.samples import Sample
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.absentee import (
    QUESTION,
    answer,
    compose_choice,
    compose_vote,
    draft_legal_form_ballot,
    latest_vote,
    open_vote_card,
    reach_deadline,
    send_vote,
    start_vote,
)
from tests.support.steps.callbacks import press
from tests.support.steps.counting import CountedChat
from tests.support.steps.live_cards import stop_redrawing
from tests.support.steps.people import as_organiser
from tests.support.steps.records import add_organisations, attach, texts, wait
from tests.support.steps.voters import VOTER_BASE, add_representative, add_voters
from tests.support.steps.voting import enter_vote, open_card
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

NUMBERS = (2, 3, 4, 5)
RESULT = ", кворум — "
"""Only a result has these words."""
VOTERS = ANNA, BORIS, VERA, GLEB = tuple(VOTER_BASE + number for number in NUMBERS)
NAMES = tuple(users.participant(number).short_name for number in NUMBERS)
NEWCOMER = 777
FOUR_QUESTIONS = "1. Утвердить смету\n2. Принять устав\n3. Открыть счёт\n4. Нанять бухгалтера"
CHOICE = {
    ru("label-ballot_options"): "Томск\nОмск\nБарнаул",
}


@cached_step
async def set_up(world: World) -> None:
    await add_voters(world, *NUMBERS)


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up(world)
    return world


async def vote_in_notice(world: World, *labels: str) -> None:
    await world.all_press(dict(zip(VOTERS, labels, strict=False)))


async def register(world: World) -> list[str]:
    sql = "SELECT b.question FROM decisions d JOIN ballots b ON b.id = d.ballot_id ORDER BY d.id"
    return [text for (text,) in await world.rows(sql)]


def notice_labels(world: World, person: int) -> list[str]:
    [notice] = [m for m in world.messages(person) if "\nГолосование до" in m["text"]]
    return [button["text"] for row in notice["buttons"] for button in row]


async def list_contact(world: World) -> None:
    """List NEWCOMER as a contact of the first organisation."""
    await add_representative(world, NUMBERS[0], NEWCOMER)
    await change_role(world, ListingRole.CONTACT)


async def change_role(world: World, role: ListingRole) -> None:
    def work(request: Request) -> None:
        set_role(request, max(request.store.listings.list_for(1), key=lambda each: each.id), role)

    await as_organiser(world, work)
    await world.settle()


# Sending and the result


@pytest.mark.essential
async def test_remote_ballot_takes_four_actions_and_a_vote_takes_one(cluster: World):
    await cluster.says(ORGANISER, "/ballots")
    staff = CountedChat(cluster, ORGANISER)
    member = CountedChat(cluster, ANNA)

    await staff.presses(ru("absentee-new"), ru("ballot-kind-motion"))
    review = await staff.says(QUESTION)
    card = await staff.presses(ru("form-send-absentee_vote"))
    notice = cluster.screen(ANNA)
    receipt = await member.presses(ru("ballot-choice-for"))

    assert (staff.actions, member.actions) == (4, 1)
    assert ru("ballot-is-advisory") in review
    assert "Общее собрание, заочно и открыто. 4 организации" in review
    assert QUESTION in notice
    assert "Голосование до 10 марта, 18:00" in notice
    assert "✓ Голос " in receipt
    assert card.startswith(f"{QUESTION}\nГолосование до ")
    assert "собрани" not in notice.lower()


@pytest.mark.essential
async def test_own_votes_give_a_final_result_and_minutes_in_one_message(cluster: World):
    vote = await send_vote(cluster)
    await vote_in_notice(
        cluster, ru("ballot-choice-for"), ru("ballot-choice-for"), ru("ballot-choice-against")
    )
    before = {person: len(cluster.messages(person)) for person in (ANNA, SECOND_ORGANISER)}
    stop_redrawing(cluster)

    await reach_deadline(cluster, vote)

    for person, count in before.items():
        [result] = cluster.messages(person)[count:]
        assert "Рекомендация принята" in result["text"]
        assert ru("ballot-minutes") in cluster.labels(person)
    assert await register(cluster) == [QUESTION]
    await cluster.presses_under(GLEB, QUESTION, ru("ballot-choice-against"))
    assert cluster.alert(GLEB) == ru("ballot-is-over")
    assert "срок прошёл" not in await cluster.says(ORGANISER, "/desk")


@pytest.mark.essential
async def test_four_questions_are_one_notice_one_result_and_one_set_of_minutes(cluster: World):
    before = len(cluster.messages(GLEB))
    assert "по 4 вопросам" in await compose_vote(cluster, FOUR_QUESTIONS)
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))
    vote = await latest_vote(cluster)
    [notice] = cluster.messages(GLEB)[before:]
    assert "4. Нанять бухгалтера" in notice["text"]

    for person in (ANNA, BORIS):
        await cluster.presses(
            person,
            ru("ballot-go-vote"),
            *[ru("ballot-choice-for"), ru("ballot-next-question")] * 3,
            ru("ballot-choice-against"),
        )
    await cluster.presses(VERA, ru("ballot-go-vote"), ru("ballot-choice-for"))
    card = await open_vote_card(cluster, vote)
    assert "Ответили 2 из 4" in card
    assert card.count("Принять устав") == 1
    await reach_deadline(cluster, vote)

    [_notice, result] = cluster.messages(GLEB)[before:]
    assert (result["text"].count("Рекомендация принята"), result["text"].count("не принята")) == (
        3,
        1,
    )
    assert await cluster.rows("SELECT meeting_id, issued_by FROM minutes") == [(vote.id, None)]
    assert len(await register(cluster)) == 3


@pytest.mark.essential
async def test_reminder_goes_to_those_who_have_not_answered_every_question(cluster: World):
    await list_contact(cluster)
    await send_vote(cluster, "1. Утвердить смету\n2. Принять устав")
    await cluster.presses(ANNA, ru("ballot-go-vote"), ru("ballot-choice-for"))
    await cluster.presses(
        BORIS,
        ru("ballot-go-vote"),
        ru("ballot-choice-for"),
        ru("ballot-next-question"),
        ru("ballot-choice-for"),
    )

    await wait(cluster, days=2)

    assert [bool(texts(cluster, p, "Проголосуйте")) for p in VOTERS] == [True, False, True, True]
    assert ru("ballot-go-vote") in cluster.labels(ANNA)
    assert ru("ballot-go-vote") not in cluster.labels(NEWCOMER)
    await wait(cluster, days=6)
    assert ru("absentee-task-call", count=3) in await cluster.says(ORGANISER, "/desk")


async def test_ballots_section_leads_with_what_is_open_and_shows_unsigned_results(cluster: World):
    meeting = await assembly.add_meeting(cluster)
    await assembly.check_in(cluster, meeting)
    counted = await assembly.add_ballot(cluster, meeting, "Купить станок")
    await assembly.enter_hands(cluster, counted, dict.fromkeys((1, 2, 3), "for"))
    await assembly.close_ballot(cluster, counted)
    await send_vote(cluster)
    await send_vote(
        cluster, "Пока никому не видно", {ru("label-absentee_opens_at"): "завтра 10:00"}
    )

    shown = await cluster.says(ANNA, "/ballots")

    assert shown.index(QUESTION) < shown.index("Купить станок") < shown.index("ждёт подписи")
    assert "никому не видно" not in shown
    assert ru("absentee-new") not in cluster.labels(ANNA)
    assert "никому не видно" in await cluster.says(ORGANISER, "/ballots")


@pytest.mark.parametrize("person", [ANNA, ORGANISER])
async def test_vote_on_one_question_has_only_the_page_of_its_ballot(cluster: World, person: int):
    vote = await send_vote(cluster)
    await vote_in_notice(cluster, *[ru("ballot-choice-for")] * 3)

    for _ in ("open", "counted"):
        card = await open_card(cluster, person, vote.ballots[0])
        labels = cluster.labels(person)
        assert card.startswith(QUESTION)
        assert (await open_vote_card(cluster, vote, person), cluster.labels(person)) == (
            card,
            labels,
        )
        await reach_deadline(cluster, vote)

    assert ru("ballot-minutes") in labels


async def test_tabs_list_polls_too_and_show_outcomes(cluster: World):
    vote = await send_vote(cluster, "Где провести форум?", CHOICE)
    await cluster.says(ORGANISER, "/poll Когда обедаем?\nРано\nПоздно")
    await cluster.presses_keys(
        ORGANISER, "poll-kind-opinion", "poll-anonymity-named", "form-send-poll"
    )
    await cluster.presses(ANNA, "Рано")

    shown = await press(cluster, ANNA, ShowBallots())
    assert f"Где провести форум?\n{ru('ballots-awaits-answer')}" in shown
    assert f"Когда обедаем?\n{ru('ballots-has-answered')}" in shown
    assert ru("ballots-no-results") in await cluster.presses(ANNA, ru("ballots-tab-closed"))

    for person in VOTERS:
        await assembly.cast_vote(cluster, vote.ballots[0], person, "B")
    await reach_deadline(cluster, vote)

    assert ru("ballots-none") in await cluster.says(ANNA, "/ballots")
    shown = await cluster.presses(ANNA, ru("ballots-tab-closed"))
    assert "Где провести форум?\nРекомендация принята · Омск" in shown
    assert f"Когда обедаем?\n{ru('poll-state-closed')}" in shown


@pytest.mark.essential
async def test_ballot_is_sent_and_voted_on_the_website(cluster: World):
    staff = await PageClient.connect(cluster, ORGANISER)
    await staff.send(callbacks.ShowBallots())
    await staff.press(callbacks.NewAbsenteeVote)
    typed = {"ballot_question": "Где форум?", "ballot_kind": "choice"}
    typed["ballot_options"] = "Томск\nОмск\nНикто"
    await staff.fill({key: Sample(text, text) for key, text in typed.items()})
    await staff.submit()
    vote = await latest_vote(cluster)
    assert [option.title for option in vote.ballots[0].options] == ["Томск", "Омск"]

    member = await PageClient.connect(cluster, ANNA)
    await member.send(callbacks.ShowAbsenteeVote(vote.id))
    assert "Голос принят" in await member.press(callbacks.CastVote, choice="B")


async def test_prefilled_form_is_sent_unchanged_from_the_website(cluster: World):
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/legal-forms")
    await page.presses(ru("guide-put-to-vote"))
    review = await page.fills(offered_legal_forms=["2", "7"], own_legal_forms="Кооператив")
    assert ru("form-correct") in review
    await page.presses(ru("absentee-start-choice"))

    [ballot] = (await latest_vote(cluster)).ballots
    assert [option.key for option in ballot.options] == ["ano", "existing_organisation", "1"]


async def test_review_warns_of_a_second_ballot_on_the_same_question(cluster: World):
    page = await telegram_user_browser(cluster, ORGANISER)
    warned = []
    for _ in range(2):
        await page.opens("/legal-forms")
        await page.presses(ru("guide-put-to-vote"))
        review = await page.fills(offered_legal_forms=["2", "7"])
        warned.append(ru("absentee-review-same-question") in review)
        await page.presses(ru("absentee-start-choice"))
    assert warned == [False, True]


# Who votes


async def test_working_group_votes_among_its_own_members(cluster: World):
    await assembly.add_body(cluster, "Рабочая группа", (1, 2))
    vote = await send_vote(cluster, fields={ru("label-absentee_body"): "Рабочая группа"})
    await vote_in_notice(cluster, ru("ballot-choice-for"), ru("ballot-choice-for"))
    await reach_deadline(cluster, vote)

    assert "Рекомендация принята" in cluster.screen(ANNA)
    assert not texts(cluster, VERA, QUESTION)
    assert QUESTION in await open_vote_card(cluster, vote, VERA)


async def test_interested_member_is_left_out_told_why_and_not_counted(cluster: World):
    await compose_vote(cluster, "Заключить договор аренды")
    await cluster.presses(ORGANISER, ru("label-ballot_leaves_out"), NAMES[3], ru("form-complete"))
    assert "3 организации, сразу" in await cluster.says(ORGANISER, "Сторона договора")
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))

    for person in (ANNA, GLEB):
        assert f"Не голосует {NAMES[3]}. Причина: Сторона договора" in cluster.screen(person)
    assert ru("ballot-choice-for") not in cluster.labels(GLEB)
    await vote_in_notice(cluster, ru("ballot-choice-for"), ru("ballot-choice-for"))
    await reach_deadline(cluster, await latest_vote(cluster))
    assert "2 из 3" in cluster.screen(GLEB)


async def test_ballot_that_leaves_everybody_out_is_refused_and_the_form_stays(cluster: World):
    await compose_vote(cluster)
    await cluster.presses(ORGANISER, ru("label-ballot_leaves_out"), *NAMES, ru("form-complete"))
    await cluster.says(ORGANISER, "Все заинтересованы")
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))

    assert await cluster.rows("SELECT id FROM meetings") == []
    await cluster.presses(ORGANISER, ru("label-ballot_leaves_out"), ru("form-send-absentee_vote"))
    assert QUESTION in cluster.screen(ANNA)


async def test_contact_has_no_voting_buttons_until_given_the_vote(cluster: World):
    await list_contact(cluster)
    await send_vote(cluster)
    assert ru("ballot-choice-for") not in notice_labels(cluster, NEWCOMER)

    await change_role(cluster, ListingRole.REPRESENTATIVE)

    assert ru("ballot-choice-for") in notice_labels(cluster, NEWCOMER)


async def test_somebody_listed_while_it_is_open_gets_the_notice_once(cluster: World):
    await send_vote(cluster)

    await add_representative(cluster, NUMBERS[0], NEWCOMER)
    await add_representative(cluster, 6, VOTER_BASE + 6)

    assert ru("ballot-choice-for") in notice_labels(cluster, NEWCOMER)
    assert len(texts(cluster, ANNA, QUESTION)) == 1
    assert not texts(cluster, VOTER_BASE + 6, QUESTION), "The roll was fixed at the opening."


async def test_author_who_represents_an_organisation_votes_on_the_card(cluster: World):
    await as_organiser(
        cluster,
        lambda r: add_listing(
            r, 1, r.store.organisers.list_all()[0].person_id, None, ListingDetails()
        ),
    )
    await send_vote(cluster)

    assert "✓ Голос " in await CountedChat(cluster, ORGANISER).presses(
        ru("ballot-go-vote"), ru("ballot-choice-for")
    )


# One organiser cannot decide alone


@pytest.mark.parametrize("deadline", ["через 2 минуты", "4 марта 18:00", "5 марта 8:59"])
async def test_ballot_at_night_still_lasts_two_working_days(cluster: World, deadline: str):
    await wait(cluster, hours=17)  # Tuesday, 03:00
    await compose_vote(cluster)
    refusal = await answer(cluster, ru("label-absentee_open_until"), deadline)

    assert "Подойдёт 5 марта, 09:00 или позже" in refusal
    assert not texts(cluster, ANNA, QUESTION)
    await answer(cluster, ru("label-absentee_open_until"), "5 марта 9:00")
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))
    assert QUESTION in cluster.screen(ANNA)


async def test_phoned_votes_neither_close_a_ballot_nor_make_it_final(cluster: World):
    vote = await send_vote(cluster)
    for name in NAMES:
        await enter_vote(cluster, vote.ballots[0], name, ru("ballot-choice-for"))
    await open_vote_card(cluster, vote)
    assert ru("absentee-close") not in await cluster.all_labels(ORGANISER)
    await press(cluster, ORGANISER, CloseEarly(vote.id))
    assert (await latest_vote(cluster)).closed_at is None

    await reach_deadline(cluster, vote)
    assert "ждёт подписи" in cluster.screen(ANNA)
    await wait(cluster, days=60)

    assert await register(cluster) == []
    assert await cluster.rows("SELECT meeting_id FROM minutes") == []
    assert "ждёт подписи" in await cluster.says(BORIS, "/ballots")


@pytest.mark.essential
async def test_invented_organisations_are_announced_and_decide_nothing(cluster: World):
    await reach_deadline(cluster, await send_vote(cluster, "Открыть счёт"))
    await wait(cluster, hours=17)
    await add_organisations(cluster, "ООО «Рога»", "ООО «Копыта»", "ООО «Хвосты»", "ООО «Уши»")
    await add_representative(cluster, NUMBERS[0], NEWCOMER)
    vote = await send_vote(cluster)

    notice = cluster.screen(BORIS)
    assert "в список добавились 4 организации" in notice
    assert "организаторы внесли 1 представителя" in notice
    details = await cluster.presses(BORIS, ru("ballot-details"))
    assert "ООО «Рога»: теперь голосует" in details
    assert f"Человек {NEWCOMER}" in details
    await assembly.enter_hands(cluster, vote.ballots[0], dict.fromkeys((5, 6, 7, 8), "for"))
    await reach_deadline(cluster, vote)
    assert await register(cluster) == []


@pytest.mark.essential
async def test_vote_is_closed_early_only_when_all_have_voted_themselves(cluster: World):
    vote = await send_vote(cluster)
    await vote_in_notice(
        cluster, ru("ballot-choice-for"), ru("ballot-choice-for"), ru("ballot-choice-for")
    )
    await open_vote_card(cluster, vote)
    assert ru("absentee-close") not in await cluster.all_labels(ORGANISER)

    await cluster.presses(GLEB, ru("ballot-choice-against"))
    await open_vote_card(cluster, vote)
    card = await cluster.presses(ORGANISER, ru("absentee-close"), ru("absentee-close-yes"))
    await reach_deadline(cluster, vote)

    assert "Рекомендация принята" in card
    assert len(texts(cluster, ANNA, RESULT)) == 2, "the card and the result"
    assert await register(cluster) == [QUESTION]


async def test_recount_is_told_only_if_the_verdict_changes(cluster: World):
    vote = await send_vote(cluster)
    await assembly.enter_hands(cluster, vote.ballots[0], dict.fromkeys((1, 2, 3), "for"))
    await reach_deadline(cluster, vote)

    for choices, count in [({4: "for"}, 1), ({2: "against", 3: "against"}, 2), ({2: "for"}, 3)]:
        await assembly.enter_hands(cluster, vote.ballots[0], choices)
        await cluster.settle()
        assert len(texts(cluster, ANNA, RESULT)) == 1 + count, "the card and the results"


async def count_at_night(world: World) -> AbsenteeVote:
    """Let three entered votes adopt a motion at 23:00, so that the result waits for the morning."""
    vote = await send_vote(world, fields={ru("label-absentee_open_until"): "5 марта 23:00"})
    await assembly.enter_hands(world, vote.ballots[0], dict.fromkeys((1, 2, 3), "for"))
    await reach_deadline(world, vote)
    assert len(texts(world, ANNA, RESULT)) == 1, "only the card"
    return vote


@pytest.mark.parametrize(
    "choices", [{4: "for"}, {2: "against", 3: "against"}], ids=["numbers", "verdict"]
)
async def test_result_that_waits_for_the_morning_gives_way_to_its_recount(
    cluster: World, choices: dict[int, str]
):
    vote = await count_at_night(cluster)

    await assembly.enter_hands(cluster, vote.ballots[0], choices)
    await cluster.settle()
    await wait(cluster, days=4, hours=12)

    _card, result = texts(cluster, ANNA, RESULT)
    assert "За — 3" not in result


async def test_result_that_waits_for_the_morning_is_dropped_with_its_ballot(cluster: World):
    vote = await count_at_night(cluster)

    await open_vote_card(cluster, vote)
    await cluster.presses(ORGANISER, ru("ballot-cancel"))
    await cluster.says(ORGANISER, "Ошибка в смете")
    await cluster.presses(ORGANISER, ru("ballot-cancel-yes"))
    await wait(cluster, days=4, hours=12)

    assert not texts(cluster, ANNA, "ждёт подписи")


# Corrections


@pytest.mark.essential
async def test_mistyped_ballot_is_cancelled_and_sent_again_in_six_actions(cluster: World):
    mistyped = await send_vote(
        cluster, "Взнос 500 000", {ru("label-ballot_majority"): ru("ballot-majority-two_thirds")}
    )
    await cluster.presses(ANNA, ru("ballot-choice-for"))
    await open_vote_card(cluster, mistyped)
    staff = CountedChat(cluster, ORGANISER)

    await staff.presses(ru("ballot-cancel"))
    await staff.says("Лишний ноль")
    await staff.presses(ru("ballot-cancel-yes"))
    assert "Взнос 500 000" in await staff.presses(ru("ballot-send-corrected"))
    await staff.says("Взнос 50 000")
    await staff.presses(ru("form-send-absentee_vote"))

    assert staff.actions == 6
    [ballot] = (await latest_vote(cluster)).ballots
    assert (ballot.question, ballot.terms.threshold) == ("Взнос 50 000", Threshold.TWO_THIRDS)
    [cancellation] = texts(cluster, BORIS, "Взнос 500 000")
    assert "Лишний ноль" in cancellation
    await reach_deadline(cluster, mistyped)
    assert len(texts(cluster, BORIS, RESULT)) == 2, "the card and the result"


async def test_a_file_adds_no_row_to_the_notice_and_is_under_details(cluster: World):
    await compose_vote(cluster)
    await cluster.sends_file(ORGANISER, "Смета.pdf", b"%PDF-1.7", mime="application/pdf")
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))
    row_lengths = list(map(len, cluster.keyboard(ANNA)))
    await cluster.presses(ANNA, ru("ballot-choice-for"))
    assert list(map(len, cluster.keyboard(ANNA))) == row_lengths
    assert "Смета.pdf" in await cluster.presses(ANNA, ru("ballot-details"))


async def test_cancelling_deletes_the_files_which_nobody_could_delete_later(cluster: World):
    await compose_vote(cluster)
    await cluster.sends_file(ORGANISER, "Зарплаты.pdf", b"%PDF-1.7", mime="application/pdf")
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))
    vote = await latest_vote(cluster)
    assert vote.files
    await cluster.presses(ANNA, ru("ballot-choice-for"))
    await open_vote_card(cluster, vote)
    await cluster.presses(ORGANISER, ru("ballot-cancel"))
    await cluster.says(ORGANISER, "Не тот файл")
    await cluster.presses(ORGANISER, ru("ballot-cancel-yes"))
    assert await cluster.rows("SELECT name FROM files") == []


async def test_words_are_mended_until_a_vote_is_pressed_and_then_only_annotated(cluster: World):
    vote = await send_vote(cluster, "Утвердить смтеу")
    await cluster.presses(ORGANISER, ru("record-edit"))
    await answer(cluster, ru("label-ballot_question"), "Утвердить смету на гдо")
    await cluster.presses(ORGANISER, ru("record-save"))
    assert "Утвердить смету на гдо" in cluster.screen(BORIS)
    assert not texts(cluster, BORIS, "смтеу")

    await cluster.presses(ANNA, ru("ballot-choice-for"))
    await open_card(cluster, ORGANISER, vote.ballots[0])
    await cluster.presses(ORGANISER, ru("record-edit"))
    assert ru("label-ballot_question") not in await cluster.all_labels(ORGANISER)
    await answer(cluster, ru("label-ballot_correction"), "Утвердить смету на год")
    await cluster.presses(ORGANISER, ru("record-save"))

    assert cluster.screen(BORIS).startswith("Утвердить смету на гдо\n")
    assert "Редакционная поправка: Утвердить смету на год" in cluster.screen(BORIS)


async def test_options_of_an_open_ballot_can_be_respelled_but_not_added_to(cluster: World):
    await send_vote(cluster, "Где провести форум?", CHOICE)
    await cluster.presses(ORGANISER, ru("record-edit"))
    await answer(cluster, ru("label-ballot_options"), "Томск\nОмск\nБарнаул\nКемерово")
    await cluster.presses(ORGANISER, ru("record-save"))
    assert "Кемерово" not in notice_labels(cluster, ANNA)

    await answer(cluster, ru("label-ballot_options"), "Томск\nОмск\nг. Барнаул")
    await cluster.presses(ORGANISER, ru("record-save"))

    assert "г. Барнаул" in notice_labels(cluster, ANNA)


async def test_one_question_is_withdrawn_and_the_last_takes_the_vote_with_it(cluster: World):
    vote = await send_vote(cluster, "1. Взнос 500 000\n2. Принять устав")
    await assembly.cast_vote(cluster, vote.ballots[0], ANNA, "for")
    await assembly.cast_vote(cluster, vote.ballots[1], BORIS, "for")

    async def cancel(ballot: Ballot, reason: str) -> None:
        await open_card(cluster, ORGANISER, ballot)
        await cluster.presses(ORGANISER, ru("ballot-cancel"))
        await cluster.says(ORGANISER, reason)
        await cluster.presses(ORGANISER, ru("ballot-cancel-yes"))

    await cancel(vote.ballots[0], "Лишний ноль")
    assert texts(cluster, VERA, "1. Голосование по вопросу отменено\nПричина: Лишний ноль")
    assert "Ответили 1 из 4" in await open_vote_card(cluster, vote)

    await cancel(vote.ballots[1], "Устав не готов")
    assert "Голосование отменено" in cluster.screen(VERA)
    await reach_deadline(cluster, vote)
    assert not texts(cluster, VERA, "Итоги заочного")


async def test_deleting_the_only_question_recalls_the_notice(cluster: World):
    vote = await send_vote(cluster)
    await open_card(cluster, ORGANISER, vote.ballots[0])

    await cluster.presses(ORGANISER, ru("record-delete"), ru("record-delete-yes"))

    [recall] = texts(cluster, ANNA, QUESTION)
    assert recall.startswith("Отозвано")
    assert await cluster.rows("SELECT id FROM meetings") == []
    await press(cluster, ANNA, callbacks.CastVote(vote.ballots[0].id, 0, 0, "for"))
    assert "удалена" in cluster.alert(ANNA) + cluster.screen(ANNA)


async def test_deadline_only_moves_later_and_voters_are_told(cluster: World):
    vote = await send_vote(cluster)
    await cluster.presses(ORGANISER, ru("record-edit"))
    await answer(cluster, ru("label-absentee_open_until"), "6 марта 18:00")
    assert "только продлить" in cluster.screen(ORGANISER)

    await cluster.presses_keys(ORGANISER, "form-back", "label-absentee_open_until")
    await cluster.says(ORGANISER, "12 марта 18:00")
    await cluster.presses(ORGANISER, ru("record-save"))
    await wait(cluster, minutes=11)
    assert "Стало: 12 марта" in cluster.screen(ANNA)
    await reach_deadline(cluster, vote)

    assert "✓ Голос " in await cluster.presses(ANNA, ru("ballot-choice-for"))


# Sending later


async def test_unsent_vote_takes_questions_of_any_kind_and_can_be_sent_now(cluster: World):
    await compose_vote(cluster)
    await attach(cluster, "Смета.pdf")
    await answer(cluster, ru("label-absentee_opens_at"), "завтра 10:00")
    await start_vote(cluster)
    await cluster.presses_keys(ORGANISER, "absentee-add-question", "ballot-kind-choice")
    assert "Томск · Омск" in await cluster.says(ORGANISER, "Где провести форум?\nТомск\nОмск")
    await cluster.presses(ORGANISER, ru("label-ballot_kind"), ru("ballot-kind-ranking"))
    await cluster.presses(
        ORGANISER,
        ru("label-ballot_procedure"),
        ru("ballot-procedure-secret"),
        ru("form-send-absentee_question"),
    )
    assert not texts(cluster, ANNA, QUESTION)

    await cluster.presses(ORGANISER, ru("send-now"))
    await wait(cluster, days=1)

    [notice] = texts(cluster, ANNA, QUESTION)
    assert "2. Где провести форум?" in notice
    assert "Тайное голосование" in await cluster.presses(ANNA, "Где провести форум?")
    second = (await latest_vote(cluster)).ballots[1]
    assert (second.kind, second.procedure) == (BallotKind.RANKING, Procedure.SECRET)


async def test_vote_that_opens_late_keeps_its_minimum_length(cluster: World):
    await send_vote(
        cluster,
        fields={
            ru("label-absentee_opens_at"): "завтра 10:00",
            ru("label-absentee_open_until"): "5 марта 12:00",
        },
    )

    await wait(cluster, days=3)

    assert "Голосование до 10 марта, 18:00" in cluster.screen(ANNA)


async def test_staff_are_told_if_a_scheduled_vote_cannot_open(cluster: World):
    body_id = await assembly.add_body(cluster, "Совет", (1, 2))
    await send_vote(
        cluster,
        fields={ru("label-absentee_body"): "Совет", ru("label-absentee_opens_at"): "завтра 10:00"},
    )
    await as_organiser(cluster, lambda request: request.store.bodies.replace_members(body_id, ()))

    await wait(cluster, days=1)

    assert "Голосование не разослано" in cluster.screen(SECOND_ORGANISER)
    assert "Не отправлено" in await cluster.presses(SECOND_ORGANISER, ru("ballot-to-card"))


# Options


async def test_typed_against_all_becomes_the_built_in_choice_and_elects_nobody(cluster: World):
    review = await compose_choice(
        cluster, "Избрать директора", "1. Иванов\n2. Петров\n3. Против всех"
    )
    assert "«Против всех» убрано из вариантов" in review
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))
    assert cluster.labels(ANNA)[:4] == [
        "Иванов",
        "Петров",
        ru("ballot-choice-against_all"),
        ru("ballot-choice-abstain"),
    ]

    await vote_in_notice(
        cluster,
        ru("ballot-choice-against_all"),
        ru("ballot-choice-against_all"),
        ru("ballot-choice-against_all"),
        "Иванов",
    )
    await reach_deadline(cluster, await latest_vote(cluster))

    assert "Рекомендация не принята" in cluster.screen(ANNA)
    assert await register(cluster) == []


async def test_single_candidate_is_voted_for_or_against(cluster: World):
    await send_vote(
        cluster,
        "Избрать директора",
        {ru("label-ballot_kind"): ru("ballot-kind-choice"), ru("label-ballot_options"): "Иванов"},
    )

    assert "Иванов" in cluster.screen(ANNA)
    assert cluster.labels(ANNA)[:3] == [
        ru("ballot-choice-for"),
        ru("ballot-choice-against"),
        ru("ballot-choice-abstain"),
    ]


async def test_legal_form_ballot_offers_the_ticked_forms_and_links_to_the_guide(cluster: World):
    await cluster.says(ORGANISER, "/ballots")
    staff = CountedChat(cluster, ORGANISER)

    await staff.presses(ru("guide"), ru("guide-put-to-vote"))
    await staff.presses(*(ru(f"guide-option-{key}") for key in ("association", "ano", "fund")))
    await staff.presses(ru("form-complete"), ru("form-send-absentee_vote"))

    assert ru("guide-option-ooo") not in cluster.labels(ANNA)
    assert cluster.labels(ANNA)[:2] == [ru("guide-option-association"), ru("guide-option-ano")]
    assert "Учредители" in await cluster.presses(
        ANNA, ru("guide-compare-short"), ru("guide-to-forms"), ru("guide-option-fund")
    )
    assert ru("guide-put-to-vote") not in cluster.labels(ANNA)


async def test_legal_forms_can_be_ranked_and_narrowed(cluster: World):
    await draft_legal_form_ballot(cluster)
    await cluster.presses(ORGANISER, ru("label-ballot_kind"), ru("ballot-kind-ranking"))
    options = [ru("guide-option-ano"), ru("guide-option-fund"), "Кооператив"]
    await answer(cluster, ru("label-ballot_options"), "\n".join(options))
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))

    [ballot] = (await latest_vote(cluster)).ballots
    assert [option.key for option in ballot.options] == ["ano", "fund", "1"]
    assert (ballot.kind, ballot.max_marks, ballot.is_on_legal_form) == ("ranking", 3, True)


async def test_election_fills_a_body(cluster: World):
    body_id = await assembly.add_body(cluster, "Совет", ())
    await press(cluster, ORGANISER, callbacks.NewElection(body_id))
    await cluster.says(ORGANISER, "2")
    await cluster.presses(ORGANISER, *NAMES[:3], ru("form-complete"), ru("ballot-procedure-open"))
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))

    for person in VOTERS[:3]:
        await cluster.presses(person, NAMES[0], NAMES[2], ru("ballot-confirm"))
    await reach_deadline(cluster, await latest_vote(cluster))

    assert await cluster.rows("SELECT organisation_id FROM body_members") == [(1,), (3,)]


async def test_ballot_on_a_subject_keeps_its_words_and_can_go_to_a_meeting(cluster: World):
    body_id = await assembly.add_body(cluster, "Совет", ())
    starts_at = cluster.clock.now() + timedelta(days=3)
    meeting = await assembly.add_meeting(cluster, "Выборы совета", starts_at=starts_at)
    ballot = Ballot(
        question="Избрать совет",
        kind=BallotKind.CHOICE,
        options=assembly.options(*NAMES[:2]),
        subject_kind=BallotSubjectKind.BODY,
        subject_id=body_id,
    )
    await assembly.as_person(cluster, ORGANISER, lambda request: propose(request, ballot))
    await cluster.says(ORGANISER, "/menu")
    await press(cluster, ORGANISER, ResumeForm(0, "proposal"))

    await cluster.presses(
        ORGANISER, ru("label-absentee_item"), "Выборы совета", ru("form-send-ballot")
    )

    rows = await cluster.rows("SELECT meeting_id, subject_id, opened_at FROM ballots")
    assert rows == [(meeting.id, body_id, None)]
    assert not texts(cluster, ANNA, "Избрать совет")


async def test_ballot_of_any_kind_is_prepared_under_an_item_of_a_meeting(cluster: World):
    await assembly.add_meeting(cluster)
    await press(cluster, ORGANISER, callbacks.NewBallot(1))
    await cluster.presses_keys(ORGANISER, "ballot-kind-election", "ballot-elects-people")
    await cluster.says(ORGANISER, "Избрать ревизоров\nИванов\nПетров\nСидоров", "2")
    await cluster.presses(ORGANISER, ru("ballot-procedure-paper"), ru("form-send-ballot"))

    ballot = await assembly.load_ballot(cluster, 1)
    assert (ballot.seats, ballot.max_marks, ballot.procedure) == (2, 2, Procedure.PAPER)
    assert ballot.opened_at is None


# Next rounds


async def test_run_off_is_a_task_until_its_prefilled_round_is_sent(cluster: World):
    first = await send_vote(cluster, "Где провести форум?", CHOICE)
    await vote_in_notice(cluster, "Томск", "Томск", "Барнаул", "Барнаул")
    cluster.clock.current_time = first.ends_at - timedelta(minutes=1)
    await cluster.settle()  # or that morning's weekly note would come after the result
    await reach_deadline(cluster, first)
    assert ru("absentee-next-round", number=1, count=1) not in cluster.labels(ANNA)
    assert "Нужен следующий тур" in await cluster.says(SECOND_ORGANISER, "/desk")

    staff = CountedChat(cluster, ORGANISER)
    await staff.presses(ru("absentee-next-round", number=1, count=1), ru("form-send-absentee_vote"))

    assert cluster.labels(ANNA)[:3] == ["Томск", "Барнаул", ru("ballot-choice-against_all")]
    assert (await latest_vote(cluster)).ballots[0].previous_id == first.ballots[0].id
    assert "Нужен следующий тур" not in await cluster.says(SECOND_ORGANISER, "/desk")
    await press(cluster, SECOND_ORGANISER, callbacks.NextRound(first.ballots[0].id))
    assert ru("absentee-start-choice") not in cluster.labels(SECOND_ORGANISER)


async def test_paper_ballot_without_a_quorum_is_repeated_in_secret_by_the_same_body(cluster: World):
    body_id = await assembly.add_body(cluster, "Совет", (1, 2, 3))
    meeting = await assembly.add_meeting(cluster, body_id=body_id)
    ballot = await assembly.add_ballot(cluster, meeting, procedure=Procedure.PAPER)
    totals = PaperCount(issued=1, invalid=0, totals={"for": 1})
    counted = await as_organiser(cluster, lambda r: votes.enter_paper_count(r, ballot, totals))
    assert counted.verdict is Verdict.NO_QUORUM
    await wait(cluster, days=1)

    await open_card(cluster, ORGANISER, ballot)
    await cluster.presses(ORGANISER, ru("ballot-call-next-round"), ru("form-send-absentee_vote"))

    vote = await latest_vote(cluster)
    assert (vote.body_id, vote.ballots[0].procedure) == (body_id, Procedure.SECRET)


# Outages


async def run_until(world: World, vote: AbsenteeVote, **before_deadline: float) -> None:
    world.clock.current_time = vote.ends_at - timedelta(**before_deadline)
    await world.settle()


async def stay_off(world: World, **delta: float) -> World:
    world.clock.tick(**delta)
    restarted = await world.restart()
    await restarted.settle()
    return restarted


@pytest.mark.parametrize(("minutes", "is_extended"), [(50, False), (90, True)])
async def test_bot_that_was_off_for_over_an_hour_of_the_last_day_gives_one_more(
    cluster: World, minutes: int, is_extended: bool
):
    vote = await send_vote(cluster)
    await run_until(cluster, vote, hours=6)
    world = await stay_off(cluster, minutes=minutes)

    await reach_deadline(world, vote)

    for person in (ANNA, ORGANISER):
        assert ("можно до 11 марта, 18:00" in world.screen(person)) == is_extended
        assert (RESULT in world.screen(person)) != is_extended


async def test_vote_is_extended_once_if_the_bot_was_off_across_the_deadline(cluster: World):
    vote = await send_vote(cluster)
    await run_until(cluster, vote, days=2)

    world = await stay_off(cluster, days=3, hours=16)  # until Thursday, 10:00
    assert "можно до 13 марта, 10:00" in world.screen(ANNA)
    assert "✓ Голос " in await world.presses_keys(ANNA, "ballot-to-card", "ballot-choice-for")

    world = await stay_off(world, days=1, hours=1)
    assert RESULT in world.screen(ANNA)


async def test_outage_before_the_last_day_changes_nothing(cluster: World):
    vote = await send_vote(cluster)
    world = await stay_off(cluster, days=2)

    await reach_deadline(world, vote)

    assert RESULT in world.screen(ANNA)


async def test_outage_of_telegram_extends_the_vote(cluster: World):
    vote = await send_vote(cluster)
    await run_until(cluster, vote, hours=3)
    cluster.app.update_receiver.record_failure(SendFailure(SendOutcome.CONFLICT, "conflict"))
    for _ in range(13):
        await wait(cluster, minutes=5)
    cluster.app.update_receiver.mark_ready()

    await reach_deadline(cluster, vote)

    assert "Голосование продлено" in cluster.screen(ANNA)


async def test_the_guide_rates_no_legal_form(cluster: World):
    await cluster.says(ORGANISER, "/ballots")
    for key in ("guide", "guide-option-association"):
        assert "подходит" not in (await cluster.presses(ORGANISER, ru(key))).lower()
