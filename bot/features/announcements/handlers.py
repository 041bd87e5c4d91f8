"""The routes of announcements and their record type. New domains follow this one."""

from __future__ import annotations

from dataclasses import replace

from bot.features.announcements import callbacks, forms, services, views
from bot.features.announcements.callbacks import Place
from bot.features.announcements.models import Announcement
from bot.features.announcements.policies import POLICY
from bot.features.home.views import menu_button
from bot.features.people.reachability import unreachable_lines
from bot.framework.acting import Acting, ActingFor
from bot.framework.forms.engine import Answers
from bot.framework.forms.pickers import in_words
from bot.framework.forms.questions import to_picked
from bot.framework.permissions import Permission
from bot.framework.records import copies, responses
from bot.framework.records.cards import card
from bot.framework.records.declaration import (
    Editing,
    Messages,
    RecordType,
    Removal,
    Rescheduling,
    Responding,
)
from bot.framework.records.editing import created
from bot.framework.records.filing import Filing
from bot.framework.records.models import Action, Subject
from bot.framework.request import JobContext, Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Facts, Heading, Markup, Screen, Table, Text, screen

ANNOUNCEMENT = RecordType[Announcement](
    model=Announcement,
    load=services.find,
    policy=POLICY,
    title=views.title,
    show=callbacks.ShowAnnouncement,
    show_list=callbacks.ShowAnnouncements(),
    editing=Editing(
        permission=Permission.MANAGE,
        form=forms.ANNOUNCEMENT_FORM,
        to_answers=forms.to_answers,
        save=services.save_edit,
    ),
    removal=Removal(
        delete=services.delete,
        is_relied_on=services.is_acknowledged,
        cancel=services.cancel,
    ),
    messages=Messages(
        audience=services.audience,
        notice=views.notice,
        chooses_own_time=True,
    ),
    responding=Responding(
        entry_button=views.entry_button,
        filing=Filing(services.list_filing_options, services.file_acknowledgement),
    ),
    rescheduling=Rescheduling(list_scheduled_ids=services.list_unsent_ids),
    files=lambda announcement: announcement.files.split(),
)

_ASKED = Acting(among=services.list_asked_ids, by_contacts=True)

routes = Routes(Permission.READ, section=callbacks.ShowAnnouncements)


@routes.page(callbacks.ShowAnnouncements, path="/announcements", menu=("menu-announcements", 4))
def show_announcements(request: Request) -> Screen:
    repository, is_staff = request.store.announcements, request.actor.is_organiser
    own_ids = [organisation.id for organisation in request.list_own_organisations()]
    headlines = repository.list_all() if is_staff else repository.list_sent_to(own_ids)
    new = Button(Text("announcement-new"), callbacks.NewAnnouncement()).as_primary()
    return screen(
        Heading(Text("menu-announcements")),
        Table(headlines, lambda headline: views.list_row(headline, request.now)),
        None if headlines else Text("announcements-none"),
        buttons=[new if is_staff else None, menu_button()],
        source=callbacks.ShowAnnouncements(),
    )


@routes.page(callbacks.ShowAnnouncement, path="/announcements/{}", allows_email_link=True)
def show_announcement(request: Request, announcement: Announcement) -> Screen:
    is_staff, reason = request.actor.is_organiser, announcement.cancel_reason
    is_readable = is_staff or not reason
    lines = tuple(views.list_remarks(announcement)) if not reason else ()
    acknowledge = views.acknowledge_button(announcement, Place.CARD)
    return card(
        request,
        announcement,
        Text.of("announcement-cancelled-because", reason=reason) if reason else None,
        Text.of("as-is", text=Markup(announcement.html)) if is_readable else None,
        Text.of("lines", lines=lines) if lines else None,
        _facts(request, announcement),
        heading=views.number(announcement),
        buttons=[
            acknowledge if _is_awaited(request, announcement) else None,
            None if reason or is_staff else views.ask_button(announcement),
        ],
    )


def _facts(request: Request, announcement: Announcement) -> Facts:
    """Members see only the time."""
    time_key = "announcement-sent" if announcement.is_sent else "announcement-will-be-sent"
    if not request.actor.is_organiser:
        return Facts({time_key: announcement.send_at})
    questions = {question.key: question for question in forms.ANNOUNCEMENT_FORM.questions}
    names = in_words(
        request, questions[forms.ORGANISATIONS], to_picked(announcement.organisation_ids)
    )
    groups = in_words(request, questions[forms.GROUPS], to_picked(announcement.group_ids))
    body = in_words(request, questions[forms.AUDIENCE], str(announcement.body_id or ""))
    return Facts(
        {
            time_key: announcement.send_at,
            f"label-{forms.AUDIENCE}": body or names,
            f"label-{forms.GROUPS}": groups or None,
        }
    )


def _is_awaited(request: Request, announcement: Announcement) -> bool:
    return responses.is_awaited_from(request, request.actor.id, announcement)


def describe_sending(request: Request, answers: Answers) -> Text:
    """Say how many organisations it is for, and name those that it will not reach."""
    ids = services.list_recipient_ids(request, forms.from_answers(answers, request.now))
    lines = (Text.of("announcement-preview", count=len(ids)), *unreachable_lines(request, ids))
    return Text.of("lines", lines=lines)


@routes.form(
    callbacks.NewAnnouncement,
    forms.ANNOUNCEMENT_FORM,
    permission=Permission.MANAGE,
    command="announce",
    refresh=show_announcements,
    initial=forms.default_time,
    preview=describe_sending,
)
def submit_announcement(request: Request, answers: Answers) -> Screen:
    return created(request, ANNOUNCEMENT, services.add(request, answers))


@routes.job(services.SEND_JOB)
def send_scheduled(job: JobContext) -> None:
    announcement = services.find(job, int(job.key))
    if announcement and not announcement.is_sent:
        creation = job.store.changes.find(Subject.of(announcement), Action.CREATED)
        author_ids = [creation.author_id] if creation and creation.author_id else []
        copies.send_notice(job, services.save(job, announcement), except_ids=author_ids)


def show_place(request: Request, announcement: Announcement, place: Place) -> Screen:
    """Return the screen that a button was on. A notice keeps its text and gets new buttons."""
    if place is Place.CALL_LIST and request.actor.is_organiser:
        return responses.call_list_screen(request, announcement)
    # With several organisations the press came from "For which organisation?", not the notice.
    is_on_notice = place is Place.NOTICE and len(request.list_own_organisations()) == 1
    if is_on_notice and not (_is_awaited(request, announcement) or announcement.cancel_reason):
        return screen(buttons=views.notice_buttons(announcement, is_acknowledged=True))
    return show_announcement(request, announcement)


@routes.button(callbacks.Acknowledge, refresh=show_place, acting=_ASKED, allows_email_link=True)
def acknowledge(
    request: Request, announcement: Announcement, acting_for: ActingFor, place: Place
) -> Screen:
    responses.mark_answered(request, announcement, acting_for)
    shown, noted = (
        show_place(request, announcement, place),
        Text.of("announcement-noted", name=acting_for.name),
    )
    if acting_for.is_entered:  # its row may have moved to another page
        undo = callbacks.UndoAcknowledgement(announcement.id, acting_for.organisation_id)
        shown = shown.prepend_buttons(Button(Text("announcement-undo"), undo))
    return shown.prepend(noted) if shown.blocks else replace(shown, alert=noted)


def show_call_list(request: Request, announcement: Announcement) -> Screen:
    return responses.call_list_screen(request, announcement)


@routes.button(
    callbacks.UndoAcknowledgement,
    permission=Permission.MANAGE,
    refresh=show_call_list,
    acting=_ASKED,
)
def undo_acknowledgement(
    request: Request, announcement: Announcement, acting_for: ActingFor
) -> Screen:
    responses.undo_entry(request, announcement, acting_for.organisation_id)
    return show_call_list(request, announcement)


FEATURE = routes.feature(ANNOUNCEMENT)
