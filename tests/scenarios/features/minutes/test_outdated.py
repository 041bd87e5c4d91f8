"""An unsigned edition is signed only while it agrees with the records, however they changed."""

from __future__ import annotations

import pytest

from bot.features.assembly.callbacks import AddDissent, IssueMinutes
from bot.features.assembly.models import Meeting
from bot.features.people.models import ListingRole
from bot.features.people.privacy.services import erase_person
from bot.framework.records.callbacks import EditRecord
from tests.support import users
from tests.support.labels import has_text, ru
from tests.support.samples import minutes as samples
from tests.support.samples.minutes import CHAIR, hold_meeting, vote_by_hands
from tests.support.snapshots import cached_step
from tests.support.steps import assembly as steps
from tests.support.steps.callbacks import press
from tests.support.steps.minutes import (
    answer_questions,
    issue_minutes,
    open_minutes,
    person_id,
    read_minutes,
    review_minutes,
    sign_minutes,
)
from tests.support.steps.people import add_colleague, as_organiser
from tests.support.steps.records import wait
from tests.support.users import COLLEAGUE, ORGANISER
from tests.support.world import World

MEMBER = CHAIR + 1
MINUTES = "Протокол № 1 от 2 марта"


@pytest.fixture
@cached_step
async def meeting(world: World) -> Meeting:
    """The chair has been asked to sign. MEMBER and a guest came, and MEMBER has an action item."""
    await samples.add_members(world)
    await add_colleague(world, users.participant(8), role=ListingRole.CONTACT)
    held = await hold_meeting(world, place="Малый зал")
    await vote_by_hands(world, held, "Утвердить план работы", "+-+++++")
    await samples.assign(world, held, 1, "Подготовить справку", to=2)
    member_id = await person_id(world, MEMBER)
    guest_id = await person_id(world, COLLEAGUE)
    await world.execute(f"UPDATE action_items SET assignee_id = {member_id}")
    await world.execute(
        "INSERT INTO meeting_guests (meeting_id, person_id, listed_at, is_present) "
        f"VALUES ({held.id}, {guest_id}, 0, 1)"
    )
    await issue_minutes(world, held)
    return held


async def edit(world: World, meeting: Meeting, label_key: str, answer: str) -> str:
    """Change a field of the meeting, and return the review."""
    await press(world, ORGANISER, EditRecord.of(meeting))
    await world.presses_keys(ORGANISER, label_key)
    return await world.says(ORGANISER, answer)


async def count_decisions(world: World) -> int:
    return len(await world.rows("SELECT id FROM decisions"))


@pytest.mark.parametrize(
    ("label_key", "answer", "topic_key"),
    [
        ("label-meeting_place", "Большой зал", "minutes-topic-place"),
        ("label-meeting_start", "27.02.2026 11:00", "minutes-topic-time"),
        ("label-meeting_chair", "Лугов", "minutes-topic-chair"),
        ("label-meeting_title", "Учредительное собрание", "minutes-topic-title"),
    ],
)
async def test_an_edit_warns_stops_the_signature_and_is_named_by_the_new_edition(
    world, meeting, label_key, answer, topic_key
):
    topics = ru(topic_key)
    review = await edit(world, meeting, label_key, answer)
    assert has_text(review, "minutes-will-be-outdated", minutes=MINUTES, topics=topics)
    await world.presses_keys(ORGANISER, "record-save")
    await wait(world, seconds=10)

    assert world.find_messages(CHAIR, "minutes-are-outdated", topics=topics)
    keyboards = [each["buttons"] for each in world.messages(CHAIR)]
    assert ru("minutes-sign") not in str(keyboards)

    page = await issue_minutes(world, meeting)
    assert has_text(page, "minutes-edition-changes", topics=topics)
    assert ru("minutes-edition-changes", topics=topics) in await read_minutes(world, meeting)


async def test_the_edition_can_be_signed_until_she_saves(world, meeting):
    await edit(world, meeting, "label-meeting_place", "Большой зал")
    await sign_minutes(world, meeting, CHAIR)
    assert await count_decisions(world) == 1
    assert await world.rows("SELECT place FROM meetings") == [("Малый зал",)]


async def test_undoing_the_edit_gives_the_signer_her_button_back(world, meeting):
    await edit(world, meeting, "label-meeting_place", "Большой зал")
    await world.presses_keys(ORGANISER, "record-save")
    await wait(world, seconds=10)
    await edit(world, meeting, "label-meeting_place", "Малый зал")
    await world.presses_keys(ORGANISER, "record-save")
    await wait(world, seconds=10)

    await world.presses_keys(CHAIR, "minutes-sign")
    assert await count_decisions(world) == 1


async def test_new_names_leavers_and_a_later_dissent_outdate_nothing(world, meeting):
    chair_id = await person_id(world, CHAIR)
    member_id = await person_id(world, MEMBER)
    guest_id = await person_id(world, COLLEAGUE)
    await press(world, MEMBER, AddDissent(1, 2))
    await world.says(MEMBER, "Срок нереален")
    await world.presses_keys(MEMBER, "form-send-dissent")
    await as_organiser(world, lambda r: r.store.people.rename(chair_id, "Светлова Анна Павловна"))
    await world.execute("UPDATE organisations SET short_name = 'ООО «Новое имя»' WHERE id = 2")
    await as_organiser(world, lambda r: erase_person(r, r.store.people.get(member_id)))
    await as_organiser(world, lambda r: erase_person(r, r.store.people.get(guest_id)))
    await world.execute("UPDATE action_items SET assignee_id = NULL")  # as its next save does

    await sign_minutes(world, meeting, CHAIR)
    assert await count_decisions(world) == 1


async def test_a_new_edition_calls_a_renamed_organisation_by_its_name_on_the_roll(world, meeting):
    await press(world, MEMBER, AddDissent(1, 2))
    await world.says(MEMBER, "Срок нереален")
    await world.presses_keys(MEMBER, "form-send-dissent")
    await world.execute("UPDATE organisations SET short_name = 'Новое имя ' || id")
    await edit(world, meeting, "label-meeting_place", "Большой зал")
    await world.presses_keys(ORGANISER, "record-save")

    await issue_minutes(world, meeting)

    paper = "\n".join(await read_minutes(world, meeting))
    assert "Большой зал" in paper
    assert "Подготовить справку" in paper
    assert "Новое имя" not in paper


async def test_signed_minutes_stay_in_force_and_she_is_told_that_they_keep_their_words(
    world, meeting
):
    await sign_minutes(world, meeting, CHAIR)

    review = await edit(world, meeting, "label-meeting_place", "Большой зал")
    assert has_text(review, "minutes-will-keep", minutes=MINUTES, topics=ru("minutes-topic-place"))
    await world.presses_keys(ORGANISER, "record-save")
    assert ru("minutes-state-outdated") not in await open_minutes(world, meeting, MEMBER)


@pytest.mark.parametrize(
    ("change", "is_printed"),
    [
        ("power_number = '8' WHERE organisation_id = 2", True),
        ("power_until = '2026-02-01' WHERE organisation_id = 2", True),
        ("position = 'Советник' WHERE organisation_id = 8 AND role = 'contact'", True),
        ("power_until = '2027-12-31' WHERE organisation_id = 2", False),
        ("position = 'Советник' WHERE organisation_id = 8 AND role <> 'contact'", False),
    ],
)
async def test_only_printed_credentials_outdate_the_edition(world, meeting, change, is_printed):
    await world.execute(f"UPDATE listings SET {change}")

    page = await open_minutes(world, meeting, CHAIR)

    assert (ru("minutes-topic-credentials") in page) == is_printed
    assert (ru("minutes-sign") in world.labels(CHAIR)) != is_printed


async def test_a_new_position_on_the_card_warns_that_the_minutes_print_it(world, meeting):
    [(listing_id,)] = await world.rows("SELECT id FROM listings WHERE organisation_id = 2")
    await press(world, ORGANISER, EditRecord(listing_id, "listing"))
    await world.presses_keys(ORGANISER, "label-listing_position")

    warning = await world.says(ORGANISER, "Советник")

    topics = ru("minutes-topic-credentials")
    assert has_text(warning, "minutes-will-be-outdated", minutes=MINUTES, topics=topics)


async def test_credentials_outdate_the_minutes_of_an_absentee_vote_too(world, meeting):
    vote = await steps.add_meeting(world, is_remote=True)
    ballot = await steps.add_ballot(world, vote)
    await steps.cast_vote(world, ballot, MEMBER, "for")
    await steps.enter_hands(world, ballot, dict.fromkeys((3, 4, 5), "for"))
    await samples.close(world, vote)
    await issue_minutes(world, vote)
    assert ru("minutes-state-outdated") not in await open_minutes(world, vote)

    await world.execute("UPDATE listings SET power_number = '8' WHERE organisation_id = 2")

    assert ru("minutes-topic-credentials") in await open_minutes(world, vote)


async def test_later_credentials_leave_signed_minutes_alone(world, meeting):
    await sign_minutes(world, meeting, CHAIR)

    await world.execute("UPDATE listings SET position = 'Советник', power_number = '8'")

    assert ru("minutes-state-edited") not in await open_minutes(world, meeting)


async def test_power_of_attorney_from_after_the_meeting_is_never_printed(world, meeting):
    await world.execute(
        "UPDATE listings SET power_number = 'А-7', power_date = '2026-03-02' "
        "WHERE organisation_id = 2"
    )
    await issue_minutes(world, meeting)

    await world.execute("UPDATE listings SET power_number = 'Б-8', power_date = '2026-03-03'")

    assert ru("minutes-state-outdated") not in await open_minutes(world, meeting)
    await edit(world, meeting, "label-meeting_place", "Большой зал")
    await world.presses_keys(ORGANISER, "record-save")
    await issue_minutes(world, meeting)
    paper = "\n".join(await read_minutes(world, meeting))
    assert "А-7" in paper
    assert "Б-8" not in paper


async def test_member_who_changes_her_position_is_warned_and_the_chair_sees_it(world, meeting):
    [(listing_id,)] = await world.rows("SELECT id FROM listings WHERE organisation_id = 2")
    await press(world, MEMBER, EditRecord(listing_id, "listing"))
    await world.presses_keys(MEMBER, "label-listing_position")

    warning = await world.says(MEMBER, "Советник")

    topics = ru("minutes-topic-credentials")
    assert has_text(warning, "minutes-will-be-outdated", minutes=MINUTES, topics=topics)
    await world.presses(MEMBER, world.labels(MEMBER)[0])
    await wait(world, minutes=1)
    assert has_text(world.screen(CHAIR), "minutes-are-outdated", topics=topics)
    assert ru("minutes-sign") not in world.labels(CHAIR)


async def test_a_wrong_position_or_power_in_signed_minutes_is_corrected_by_a_reissue(
    world, meeting
):
    await world.execute("UPDATE listings SET position = 'Инженер', power_number = 'А-7'")
    await issue_minutes(world, meeting)
    await sign_minutes(world, meeting, CHAIR)
    await world.execute("UPDATE listings SET position = 'Советник', power_number = 'Б-8'")
    await edit(world, meeting, "label-meeting_place", "Большой зал")
    await world.presses_keys(ORGANISER, "record-save")

    await press(world, ORGANISER, IssueMinutes(meeting.id))
    await world.presses_keys(ORGANISER, "minutes-cards-take")
    await answer_questions(world)
    await world.presses_keys(ORGANISER, "form-send-minutes_issue")

    paper = "\n".join(await read_minutes(world, meeting)).lower()
    assert all(words in paper for words in ("большой зал", "советник", "б-8"))
    assert not any(words in paper for words in ("инженер", "а-7"))
    await open_minutes(world, meeting, CHAIR)
    assert ru("minutes-sign") in world.labels(CHAIR)


async def test_review_says_that_a_renewed_power_of_attorney_is_left_out(world, meeting):
    second = await hold_meeting(world)
    await world.execute(
        "UPDATE listings SET power_number = 'Б-8', power_date = '2026-03-03' "
        "WHERE organisation_id = 2"
    )

    review = await review_minutes(world, second)

    assert has_text(review, "minutes-power-is-later", name=...)
