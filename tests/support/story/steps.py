"""From an empty cluster to its dossier, only through what people see and press."""

from __future__ import annotations

from datetime import time

from babel.dates import format_date
from playwright.async_api import expect

from bot.sandbox.demo.cluster import ORGANISERS
from tests.support.plugins import collect
from tests.support.samples.calendar import CALENDAR
from tests.support.shipped_demo import CODE
from tests.support.story.cast import ChatDirector, Story
from tests.support.story.tabs import Messenger
from tests.support.word_text import text_lines

MORNING = time(10)
MEETING_START = time(11)


async def play(story: Story) -> None:
    await story.skip_to(story.first_day, MORNING)
    await story.admit_organisers()
    await set_up_the_cluster(story)
    group = await connect_the_group(story)

    await story.admit_directors()
    for director in story.chat_directors:
        await apply_in_the_chat(story, director)
    await confirm_an_email_address(story)
    await apply_on_the_site(story)
    await accept_the_applications(story)
    await start_the_road_map(story)

    await ask_for_a_date(story)
    await answer_the_poll(story)
    await call_the_meeting(story)
    await answer_the_invitation(story, group)
    await prepare_the_ballot(story)

    await story.skip_to(story.meeting_day, MEETING_START)
    await check_in(story)
    await discuss_the_first_item(story)
    await story.skip_to(story.meeting_day, time(11, 40))
    await vote_on_the_legal_form(story)
    await count_the_votes(story)
    await issue_the_minutes(story)
    await sign_the_minutes(story)

    await story.skip_to(CALENDAR.add_working_days(story.meeting_day, 1), MORNING)
    await hear_of_the_milestone(story)
    await announce_what_comes_next(story)
    for ending in collect("story", "ENDING"):
        await ending(story)


async def set_up_the_cluster(story: Story) -> None:
    secretary = story.secretary
    await secretary.opens_settings()
    await secretary.presses("cluster-settings", "record-edit")
    await secretary.fills(
        cluster_name=story.texts.cluster,
        cluster_operator=story.texts.operator,
        cluster_front_text=story.demo_texts.front_text,
    )
    await secretary.main.locator("[name=cluster_identifiers]:visible").uncheck()
    await story.camera.site("settings-site", secretary)
    await secretary.presses("record-save")
    await secretary.goes_home()
    await expect(secretary.page.locator("a.brand")).to_have_text(story.texts.cluster)
    await story.camera.site("first-day-site", secretary)


async def connect_the_group(story: Story) -> Messenger:
    """Return a second tab of the secretary's, which shows the group."""
    chat = await Messenger.open(story.demo, story.context, ORGANISERS[0])
    await chat.presses("more-button", "menu-preferences", "group-chats")
    await chat.screen.get_by_role("link").click()
    await chat.page.get_by_role("dialog").locator("button.main").click()
    await expect(chat.page.locator("#title")).to_have_text(story.demo_texts.group_title)
    await chat.receives(story.label("group-connected"))
    return chat


async def apply_in_the_chat(story: Story, director: ChatDirector) -> None:
    chat = director.chat
    person = director.person
    await chat.presses("newcomer-apply")
    await chat.send(person.short_name)
    await chat.presses(f"cluster-role-{person.cluster_role}")
    await chat.write(f"{person.name}, {person.position}")  # the next question has no buttons
    await chat.receives(story.label("question-applicant_phone").splitlines()[0])
    await chat.send(person.phone)
    if director is story.director:
        await story.camera.chat("apply-chat", await chat.receives(person.short_name))
    await chat.presses("form-send-application")
    await chat.receives(story.label("application-waits"))


async def confirm_an_email_address(story: Story) -> None:
    site = story.site_director.site
    person = story.site_director.person
    await site.sees(story.demo_texts.front_text)
    await story.camera.site("front-page-phone", site)
    await site.presses("menu-apply")
    await site.fills(email=person.email)
    await site.presses("page-send-code")
    await site.sees(story.label("code-field"))
    async with await story.open_tab(person, "/mailbox") as mailbox:
        email = await mailbox.frame_locator("iframe").first.get_by_text(CODE).first.inner_text()
    await site.fills(code=CODE.findall(email)[0])
    await site.presses("page-login", "consent-agree")


async def apply_on_the_site(story: Story) -> None:
    site = story.site_director.site
    person = story.site_director.person
    await site.opens_more_settings()
    await site.fills(
        applicant_organisation=person.short_name,
        applicant_name=person.name,
        applicant_position=person.position,
        applicant_phone=person.phone,
    )
    await site.chooses(story.label(f"cluster-role-{person.cluster_role}"))
    await story.camera.site("apply-phone", site)
    await site.presses("form-send-application")
    await site.sees(story.label("application-waits"))


async def accept_the_applications(story: Story) -> None:
    secretary = story.secretary
    for organisation in story.organisations:
        await secretary.goes_home()
        await secretary.follows(organisation)
        if organisation == story.director.person.short_name:
            await story.camera.site("application-site", secretary)
        await secretary.presses("application-accept")
        await secretary.sees(story.label("application-status-accepted"))
    welcome = await story.director.chat.receives(story.label("application-accepted"))
    await story.camera.chat("accepted-chat", welcome)
    await secretary.opens_section("menu-participants")
    await secretary.sees(*story.organisations)
    await story.camera.site("register-site", secretary)


async def start_the_road_map(story: Story) -> None:
    secretary = story.secretary
    await secretary.opens_section("menu-roadmap")
    await secretary.presses("roadmap-template")
    await secretary.fills(template_date=story.meeting_day.isoformat())
    await secretary.presses("page-next", "form-send-roadmap_template")
    await secretary.presses("template-register", "action-done", "page-next")
    done_on_a_day = story.label("form-send-milestone_result")
    await secretary.clicks(secretary.main.get_by_role("button", name=done_on_a_day))
    await secretary.opens_section("menu-roadmap")
    await secretary.sees(story.label("template-legal_form"))


async def ask_for_a_date(story: Story) -> None:
    secretary = story.secretary
    days = [CALENDAR.add_working_days(story.meeting_day, later) for later in range(3)]
    options = "\n".join(f"{day:%d.%m.%Y}" for day in days)
    await secretary.opens_section("menu-ballots")
    await secretary.presses("absentee-new", "ballot-kind-date_poll")
    await secretary.fills(poll_question=story.texts.poll, poll_dates=options)
    await secretary.presses("page-next", "form-send-poll")


async def answer_the_poll(story: Story) -> None:
    """Everybody can come on the first of the dates."""
    for director in story.chat_directors:
        poll = await director.chat.receives(story.texts.poll)
        if director is story.director:
            await story.camera.chat("poll-chat", poll)
        await poll.locator(".key").first.click()
        await director.chat.receives(story.label("poll-how-to-change", several=1))
    site = story.site_director.site
    await site.goes_home()
    await site.follows(story.texts.poll)
    await site.clicks(site.main.locator(".option").first)
    await story.camera.site("poll-phone", site)
    await story.secretary.page.reload()
    await story.secretary.sees(*story.organisations)
    await story.camera.site("poll-site", story.secretary)
    await story.secretary.presses("poll-close")


async def call_the_meeting(story: Story) -> None:
    """The secretary writes one message in the chat, and after that only presses buttons."""
    chat = story.secretary_chat
    texts = story.texts
    day = format_date(story.meeting_day, "d MMMM", locale=story.language.value)
    await chat.send(texts.sentence.format(day=day))
    sentence = chat.page.locator("#messages > li.own").last
    await story.camera.chat("sentence-chat", chat.screen, first=sentence)
    await chat.presses("shortcut-meeting")
    await chat.takes_the_offer()  # of the title
    await chat.takes_the_offer()  # of the hall
    await chat.presses("body-legal-force-founding_preparatory")
    await story.camera.chat("review-chat", chat.screen, first=chat.screen)
    await chat.press(story.label("meeting-invite", count=len(story.organisations)))
    secretary = story.secretary
    await secretary.opens_section("menu-meetings")
    await secretary.follows(texts.meeting)
    await secretary.sees(texts.first_item, texts.second_item)


async def answer_the_invitation(story: Story, group: Messenger) -> None:
    meeting = story.texts.meeting
    pictured = await story.director.chat.receives(meeting)
    await story.camera.chat("invitation-chat", pictured, first=pictured)
    for director in story.chat_directors:
        await director.chat.answers(meeting, "rsvp-coming")
        invitation = await director.chat.receives(meeting)
        await expect(invitation.locator(".key.success")).to_have_text(story.label("rsvp-coming"))
    await story.camera.chat("answered-chat", pictured, first=pictured)
    site = story.site_director.site
    await site.goes_home()
    await site.follows(meeting)
    await story.camera.site("invitation-phone", site)
    await site.presses("rsvp-coming")
    await story.secretary.page.reload()
    coming = story.secretary.main.locator("summary", has_text=story.label("rsvp-is-coming"))
    await expect(coming).to_have_count(len(story.organisations))
    await story.camera.site("meeting-site", story.secretary)
    await story.camera.chat("group", await group.receives(meeting))


async def prepare_the_ballot(story: Story) -> None:
    secretary = story.secretary
    await secretary.follows(story.texts.second_item)
    await secretary.presses("item-add-vote", "ballot-kind-legal_form")
    for form in ("association", "ano", "ooo", "existing_organisation"):
        label = story.label(f"guide-option-{form}")
        await secretary.main.get_by_role("checkbox", name=label).first.check()
    await secretary.presses("page-next", "form-send-ballot")
    await secretary.sees(story.label("guide-question"))


async def check_in(story: Story) -> None:
    """One director checks herself in, and the secretary the other three."""
    site = story.site_director.site
    await site.goes_home()
    await story.camera.site("check-in-phone", site)
    await site.presses("attendance-here-in_person")
    await site.sees(
        story.label("attendance-own", name=story.organisations[-1], presence="in_person")
    )
    secretary = story.secretary
    await secretary.goes_home()
    await secretary.follows(story.texts.meeting)  # to "Who has come?", her next step
    await story.camera.site("attendance-site", secretary)
    await secretary.presses("attendance-all-promised", count=len(story.chat_directors))


async def discuss_the_first_item(story: Story) -> None:
    secretary = story.secretary
    await secretary.opens_section("menu-meetings")
    await secretary.follows(story.texts.meeting)
    await secretary.presses("item-run")
    await secretary.fills(typed=story.texts.note)
    await secretary.presses("item-note-save")
    await secretary.sees(story.texts.note)
    await story.camera.site("run-meeting-site", secretary)


async def vote_on_the_legal_form(story: Story) -> None:
    question = story.label("guide-question")
    await story.secretary.presses("item-next", "item-put", "hall-vote")
    await story.camera.chat("vote", await story.director.chat.receives(question))
    await _vote_in_the_chat(story, story.chair, "guide-option-association")
    await _vote_in_the_chat(story, story.director, "guide-option-association")
    await _vote_in_the_chat(story, story.dissenter, "guide-option-ano")
    site = story.site_director.site
    await site.goes_home()
    await site.follows(question)
    association = site.main.get_by_role("button", name=story.label("guide-option-association"))
    await site.clicks(association.first)
    await story.camera.site("vote-phone", site)


async def _vote_in_the_chat(story: Story, director: ChatDirector, option: str) -> None:
    await director.chat.answers(story.label("guide-question"), option)
    await director.chat.receives(f"{director.person.short_name}: {story.label(option)}")


async def count_the_votes(story: Story) -> None:
    secretary = story.secretary
    await secretary.page.reload()
    await secretary.presses("hall-close")
    await secretary.sees(story.label("ballot-verdict-adopted"), story.texts.resolution, "3 · 75")
    await story.camera.site("result-site", secretary)


async def issue_the_minutes(story: Story) -> None:
    secretary = story.secretary
    await secretary.presses("item-issue")
    await secretary.opens_more_settings()
    await secretary.chooses(story.chair.person.name)
    await secretary.presses("page-next")
    await secretary.presses("form-send-minutes_issue")
    await secretary.sees(story.label("minutes-issued"), story.texts.resolution)
    minutes = await secretary.downloads("minutes-get-file")
    printed = "\n".join(text_lines(minutes))
    for expected in (story.texts.note, story.texts.resolution, *story.organisations):
        assert expected in printed
    await story.camera.paper("minutes", minutes)


async def sign_the_minutes(story: Story) -> None:
    chat = story.chair.chat
    await story.camera.chat("sign-chat", await chat.receives(story.texts.resolution))
    await chat.answers(story.texts.resolution, "minutes-sign")
    await chat.receives(story.label("minutes-resolutions-are-final"))
    secretary = story.secretary
    await secretary.page.reload()
    await secretary.sees(story.label("minutes-state-signed"), story.chair.person.name)
    await story.camera.site("minutes-site", secretary)
    await secretary.opens_section("menu-decisions")
    await secretary.sees(story.texts.resolution)
    await story.camera.site("decisions-site", secretary)


async def hear_of_the_milestone(story: Story) -> None:
    """The signed decision completes the milestone, and everybody is told."""
    milestone = story.label("template-legal_form")
    chat = story.director.chat
    with_milestone = chat.page.locator("#messages > li", has_text=milestone)
    news = with_milestone.filter(has_text=story.texts.resolution)
    await expect(news).to_contain_text(story.label("news-milestone-done", count=2))
    await story.camera.chat("milestone-chat", news)
    secretary = story.secretary
    await secretary.opens_section("menu-roadmap")
    await story.camera.site("road-map-site", secretary)
    await secretary.follows(milestone)
    await secretary.sees(story.label("action-status-done"))
    await story.camera.site("milestone-site", secretary)


async def announce_what_comes_next(story: Story) -> None:
    secretary = story.secretary
    texts = story.texts
    await secretary.opens_section("menu-messages")
    await secretary.presses("announcement-new")
    await secretary.opens_more_settings()
    await secretary.fills(announcement_text=texts.announcement, announcement_subject=texts.subject)
    await secretary.presses("page-next", "form-send-announcement")
    for director in story.chat_directors:
        await director.chat.receives(texts.announcement)
    await story.camera.chat("announcement-chat", await story.director.chat.receives(texts.subject))
    await secretary.page.reload()
    await story.camera.site("announcement-site", secretary)
    site = story.site_director.site
    await site.goes_home()
    await site.sees(texts.resolution)
    await story.camera.site("home-phone", site)
