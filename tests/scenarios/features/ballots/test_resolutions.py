"""The hints and resolutions of a choice, the ready-made ballot on the legal form, next rounds."""

from __future__ import annotations

from io import BytesIO
from zipfile import ZipFile

import pytest

from bot.features.absentee.callbacks import NewLegalFormBallot, SendNow, ShowClosedBallots
from bot.features.assembly import callbacks
from bot.features.assembly.models import LEGAL_FORM_KEYS, AbsenteeVote, Ballot
from bot.features.assembly.operations import integrity
from bot.features.ballots.callbacks import ShowBallotDetails, ShowBallotVotes
from bot.features.minutes import typos
from bot.features.minutes.files import minutes_file
from bot.framework.i18n import Language
from bot.framework.records.callbacks import EditRecord
from tests.support.labels import en, ru
from tests.support.records.clients import PageClient
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.absentee import (
    answer,
    draft_legal_form_ballot,
    latest_vote,
    reach_deadline,
    send_vote,
    tick_legal_forms,
)
from tests.support.steps.agenda import list_items, open_item
from tests.support.steps.callbacks import press
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.steps.voting import open_card
from tests.support.users import ORGANISER
from tests.support.world import World

NUMBERS = (2, 3, 4, 5)
VOTERS = ANNA, BORIS, VERA, GLEB = tuple(VOTER_BASE + number for number in NUMBERS)
OPTIONS = ru("label-ballot_options")
RESOLUTION = ru("label-ballot_resolution")
OWN_WORDS = "Создать фонд «Медтех»"


@cached_step
async def set_up(world: World) -> None:
    await add_voters(world, *NUMBERS)


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up(world)
    return world


async def send_legal_forms(world: World, *fields: tuple[str, str]) -> AbsenteeVote:
    await draft_legal_form_ballot(world)
    if OPTIONS in dict(fields):  # to be reworded, the forms become the options of a choice
        await answer(world, ru("label-ballot_kind"), ru("ballot-kind-choice"))
    for field, text in fields:
        await answer(world, field, text)
    await world.presses_keys(ORGANISER, "form-send-absentee_vote")
    return await latest_vote(world)


async def add_in_hall(world: World) -> Ballot:
    meeting = await assembly.add_meeting(world, "О правовой форме")
    await assembly.check_in(world, meeting)
    await open_item(world, meeting)
    await world.presses_keys(ORGANISER, "item-add-vote", "ballot-kind-legal_form")
    await tick_legal_forms(world)
    await world.presses_keys(ORGANISER, "form-send-ballot")
    return await assembly.load_ballot(world, 1)


async def edit(world: World, ballot: Ballot, field: str, text: str) -> Ballot:
    await press(world, ORGANISER, EditRecord.of(ballot))
    await answer(world, field, text)
    await world.presses_keys(ORGANISER, "record-save")
    ballot = await assembly.load_ballot(world, ballot.id)
    mismatches = await as_organiser(world, lambda r: integrity.find_mismatches(r.store, ballot.id))
    assert not mismatches
    return ballot


def list_resolutions(ballot: Ballot) -> list[str | None]:
    return [option.resolution.ru if option.resolution else None for option in ballot.options]


async def test_every_form_is_stored_with_its_hint_and_resolution_in_both_languages(cluster):
    vote = await send_legal_forms(cluster)
    [ballot] = vote.ballots

    assert ballot.keys == (*LEGAL_FORM_KEYS, "against_all", "abstain")
    for option in ballot.options:
        assert option.hint.ru == ru(f"guide-hint-{option.key}")
        assert option.hint.en == en(f"guide-hint-{option.key}")
        assert option.resolution.ru == ru(f"guide-resolution-{option.key}")
        assert option.resolution.en == en(f"guide-resolution-{option.key}")
        assert f"{option.title}. {option.hint.ru}" in cluster.screen(ANNA)
    assert [item.title for item in await list_items(cluster, vote)] == [ru("guide-agenda-item")]


async def test_resolutions_and_the_comparison_are_at_hand_and_lead_back(cluster: World):
    await send_legal_forms(cluster)

    assert ru("guide-resolution-fund") in await cluster.presses_keys(
        ANNA, "ballot-details", "ballot-resolutions"
    )
    await cluster.presses_keys(ANNA, "ballot-to-card", "guide-compare-short")
    await cluster.presses_keys(ANNA, "ballot-to-card")
    assert ru("guide-compare-short") in cluster.labels(ANNA)  # and not under "More"
    assert "✓ Голос " in await cluster.presses_keys(ANNA, "guide-option-fund")


async def test_an_english_reader_gets_english_words(cluster: World):
    [ballot] = (await send_legal_forms(cluster)).ballots
    await cluster.says(ANNA, "/language")
    await cluster.presses(ANNA, en("language-en"))

    assert en("guide-hint-ano") in await open_card(cluster, ANNA, ballot)
    assert en("guide-resolution-ano") in await cluster.presses(
        ANNA, en("ballot-details"), en("ballot-resolutions")
    )


def assert_is_english(shown: str) -> None:
    assert ru("guide-question")[:20] not in shown
    for key in LEGAL_FORM_KEYS:
        if key not in {"ano", "ooo"}:  # the names of organisations have these
            assert ru(f"guide-option-{key}") not in shown


async def test_ready_made_question_and_titles_are_english_from_notice_to_minutes(cluster: World):
    await cluster.says(ANNA, "/language")
    await cluster.presses(ANNA, en("language-en"))
    seen_count = len(cluster.messages(ANNA))
    vote = await send_legal_forms(cluster)
    [ballot] = vote.ballots
    assert en("guide-question") in cluster.screen(ANNA)
    assert ru("guide-question") in cluster.screen(BORIS)

    await cluster.presses(ANNA, en("guide-option-fund"))
    for voter in (BORIS, VERA, GLEB):
        await cluster.presses_keys(voter, "guide-option-fund")
    await reach_deadline(cluster, vote)
    assert en("guide-resolution-fund") in await open_card(cluster, ANNA, ballot)
    for message in cluster.messages(ANNA)[seen_count:]:
        assert_is_english(f"{message['text']} {message['buttons']}")
    for callback in (
        ShowClosedBallots(),
        ShowBallotVotes(ballot.id),
        ShowBallotDetails(ballot.id),
        callbacks.ShowMinutes(vote.id),
    ):
        assert_is_english(await press(cluster, ANNA, callback))

    file = await as_organiser(
        cluster, lambda r: minutes_file(r, r.store.minutes.find_latest(vote.id), Language.EN)
    )
    document = file.render()
    minutes = ZipFile(BytesIO(document)).read("word/document.xml").decode()
    assert_is_english(minutes)
    assert en("guide-option-fund") in minutes
    stored = await assembly.load_ballot(cluster, ballot.id)
    assert (stored.question, stored.options) == (ru("guide-question"), ballot.options)


async def test_reworded_question_and_title_are_the_same_for_everybody(cluster: World):
    await cluster.says(ANNA, "/language")
    await cluster.presses(ANNA, en("language-en"))
    question = (ru("label-ballot_question"), "Какую форму выбрать?")
    await send_legal_forms(cluster, question, (OPTIONS, "Фонд развития\nАссоциация"))

    assert "Какую форму выбрать?" in cluster.screen(ANNA)
    assert cluster.labels(ANNA)[:2] == ["Фонд развития", en("guide-option-association")]


async def test_page_has_each_hint_inside_its_button_and_leads_to_the_resolutions(cluster: World):
    [ballot] = (await send_legal_forms(cluster)).ballots
    member = await PageClient.connect(cluster, ANNA)
    await member.send(callbacks.ShowBallot(ballot.id))

    assert f'Фонд <small class="hint">{ru("guide-hint-fund")}</small>' in member.page.html
    assert ru("guide-resolution-fund") in await member.page.presses(ru("ballot-resolutions"))


async def test_secret_ballot_lists_the_hints_in_its_notice_and_on_its_voting_screen(cluster):
    await send_legal_forms(cluster, (ru("label-ballot_procedure"), ru("ballot-procedure-secret")))

    assert cluster.screen(ANNA).count(ru("guide-hint-fund")) == 1
    shown = await cluster.presses_keys(ANNA, "guide-option-fund")
    assert shown.count(ru("guide-hint-fund")) == 1
    assert ru("guide-compare-short") in cluster.labels(ANNA)


async def test_it_is_added_under_an_item_and_sent_to_the_hall(cluster: World):
    await add_in_hall(cluster)
    await cluster.presses_keys(ORGANISER, "hall-vote")

    assert ru("guide-hint-ano") in cluster.screen(ANNA)
    assert ru("guide-compare-short") in cluster.labels(ANNA)


@pytest.mark.parametrize("stage", ["draft", "prepared", "open"])
async def test_words_follow_a_moved_or_mended_option_but_not_a_reworded_one(cluster, stage):
    titles = "Фонд\nассоциация\nАО (публичное)\nКооператив\nООО\nАНО\nПАО\nДругая форма"
    if stage == "draft":
        [ballot] = (await send_legal_forms(cluster, (OPTIONS, titles))).ballots
    else:
        ballot = await add_in_hall(cluster)
        if stage == "open":
            await cluster.presses_keys(ORGANISER, "hall-vote")
        ballot = await edit(cluster, ballot, OPTIONS, titles)

    keys = ["fund", "association", None, None, "ooo", "ano", None, "other"]
    assert list_resolutions(ballot) == [key and ru(f"guide-resolution-{key}") for key in keys]
    assert [bool(option.hint) for option in ballot.options] == [bool(key) for key in keys]


async def test_secretary_rewords_a_resolution_until_somebody_votes(cluster: World):
    [ballot] = (await send_legal_forms(cluster)).ballots
    ballot = await edit(cluster, ballot, RESOLUTION, f"фонд: {OWN_WORDS}")
    assert ballot.wording_version == 1
    assert list_resolutions(ballot)[3:5] == [ru("guide-resolution-nao"), OWN_WORDS]
    card = await press(cluster, ANNA, callbacks.ShowBallot(ballot.id))
    assert OWN_WORDS in card
    assert card.startswith(ballot.question)

    await assembly.cast_vote(cluster, ballot, ANNA, "E")
    await press(cluster, ORGANISER, EditRecord.of(ballot))
    assert RESOLUTION not in await cluster.all_labels(ORGANISER)


async def test_removing_an_option_in_the_form_keeps_the_other_typed_resolutions(cluster: World):
    typed = (RESOLUTION, f"Фонд: {OWN_WORDS}\nООО: Создать ООО")
    [ballot] = (await send_legal_forms(cluster, typed, (OPTIONS, "Фонд\nАНО"))).ballots

    assert list_resolutions(ballot) == [OWN_WORDS, ru("guide-resolution-ano")]


async def test_second_round_says_so_and_keeps_the_words(cluster: World):
    vote = await send_legal_forms(cluster, (RESOLUTION, f"Фонд: {OWN_WORDS}"))
    for voter, choice in zip(VOTERS, ["B", "E", "abstain", "abstain"], strict=True):
        await assembly.cast_vote(cluster, vote.ballots[0], voter, choice)
    await reach_deadline(cluster, vote)
    why = f"Второй тур. {ru('ballot-round-after-run_off')}"

    assert why in await press(cluster, ORGANISER, callbacks.NextRound(vote.ballots[0].id))
    await cluster.presses_keys(ORGANISER, "form-send-absentee_vote")
    vote = await latest_vote(cluster)
    [second] = vote.ballots
    assert list_resolutions(second) == [ru("guide-resolution-ano"), OWN_WORDS]
    await press(cluster, ORGANISER, SendNow(vote.id))  # the count ended the working day
    assert why in cluster.screen(ANNA)
    assert why in await open_card(cluster, ANNA, second)

    for voter in VOTERS:
        await assembly.cast_vote(cluster, second, voter, "B")
    await reach_deadline(cluster, await latest_vote(cluster))
    assert why in cluster.screen(BORIS)
    assert f"Рекомендация принята: Фонд\n{OWN_WORDS}" in cluster.screen(BORIS)


async def test_any_choice_can_have_a_resolution_with_a_place(cluster: World):
    fields = {
        ru("label-ballot_kind"): ru("ballot-kind-choice"),
        OPTIONS: "Омск\nТомск",
        RESOLUTION: "Провести форум в городе [победитель]",
    }
    vote = await send_vote(cluster, "Где провести форум?", fields)
    assert "Проект решения. Провести форум в городе (победивший вариант)." in cluster.screen(ANNA)
    assert "Кворум — " in cluster.unfolded(ANNA)

    for voter in VOTERS:
        await assembly.cast_vote(cluster, vote.ballots[0], voter, "B")
    await reach_deadline(cluster, vote)
    assert "Рекомендация принята: Томск\nПровести форум в городе Томск." in cluster.screen(ANNA)


@pytest.mark.parametrize(
    ("wrong", "right", "resolution"),
    [
        ("Фонд", "ФОНД", ru("guide-resolution-fund")),
        ("Фонд", "Кооператив", None),
        ("фонда", "фонда развития", ru("guide-resolution-fund").replace("а.", "а развития.")),
    ],
)
async def test_typo_in_the_minutes_keeps_only_words_that_still_fit(
    cluster, wrong, right, resolution
):
    ballot = await count_for_a_foundation(cluster, is_pressed=False)
    mended = await mend(cluster, ballot, wrong, right)

    assert list_resolutions(mended)[4] == resolution
    assert mended.options[:4] == ballot.options[:4]


async def test_typo_in_a_resolution_on_which_somebody_voted_stands_beside_it(cluster: World):
    ballot = await count_for_a_foundation(cluster, is_pressed=True)
    mended = await mend(cluster, ballot, "фонда", "фонда развития")

    assert mended.options == ballot.options
    assert "(фонда → фонда развития)" in mended.correction


async def count_for_a_foundation(world: World, *, is_pressed: bool) -> Ballot:
    ballot = await add_in_hall(world)
    await world.presses_keys(ORGANISER, "hall-vote")
    await assembly.enter_hands(world, ballot, dict.fromkeys((1, 2, 3, 4), "E"))
    if is_pressed:
        await assembly.cast_vote(world, ballot, ANNA, "E")
    return await assembly.close_ballot(world, ballot)


async def mend(world: World, ballot: Ballot, wrong: str, right: str) -> Ballot:
    meeting = await as_organiser(world, lambda r: r.store.meetings.get(ballot.meeting_id))
    assert await as_organiser(world, lambda r: typos.list_matches(r, meeting, wrong))
    await as_organiser(world, lambda r: typos.mend(r, meeting, wrong, right))
    return await assembly.load_ballot(world, ballot.id)


async def test_example_for_a_legal_form_replaces_only_its_own_resolution(cluster: World):
    example = ru("question-legal_resolution").splitlines()[-1]
    await draft_legal_form_ballot(cluster)
    assert example in await cluster.presses(ORGANISER, ru("form-correct-rest"), RESOLUTION)

    await cluster.says(ORGANISER, example)
    await cluster.presses_keys(ORGANISER, "form-send-absentee_vote")

    [ballot] = (await latest_vote(cluster)).ballots
    assert list_resolutions(ballot)[:2] == [example.partition(": ")[2], ru("guide-resolution-ano")]


async def test_organiser_compares_the_forms_and_returns_to_her_ticks(cluster: World):
    await press(cluster, ORGANISER, NewLegalFormBallot())
    ticked = await cluster.presses_keys(ORGANISER, "guide-option-fund")

    comparison = await cluster.presses_keys(ORGANISER, "guide-compare-short")

    assert ru("guide-in-brief", form="ano", name=ru("guide-option-ano")) in comparison
    assert await cluster.presses_keys(ORGANISER, "form-back") == ticked


async def test_page_explains_each_form_that_can_be_ticked(cluster: World):
    organiser = await PageClient.connect(cluster, ORGANISER)
    await organiser.send(NewLegalFormBallot())

    for key in LEGAL_FORM_KEYS:
        assert ru(f"guide-hint-{key}") in organiser.text


async def test_review_never_breaks_a_line_inside_an_answer(cluster: World):
    await draft_legal_form_ballot(cluster)

    assert "Против\N{NO-BREAK SPACE}всех" in cluster.telegram.history(ORGANISER)[-1]["text"]
