"""The routes of announcements, and the record type that describes them to the framework."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from zlib import crc32

from bot.features.announcements import callbacks, forms, review, services, views
from bot.features.announcements.callbacks import Place
from bot.features.announcements.models import Announcement
from bot.features.announcements.policies import POLICY
from bot.features.home.my_tasks import staff_only
from bot.features.home.views import menu_button
from bot.features.inbox.callbacks import SendToOrganisers
from bot.features.inbox.handlers import check_own_message
from bot.features.inbox.models import InboxItem, ItemState
from bot.features.inbox.views import write_button
from bot.features.people.callbacks import Selection, ShowOrganisation, WriteToSelection
from bot.features.people.models import Organisation
from bot.features.people.organisations import directory
from bot.framework import dates
from bot.framework.acting import Acting, ActingFor
from bot.framework.feature import CommandPlace, Feature, MenuSection, Overview, Task
from bot.framework.forms.callbacks import StepCallback
from bot.framework.forms.draft import Answers, Draft, FormState
from bot.framework.forms.engine import jump_to_question
from bot.framework.forms.pickers import in_words
from bot.framework.forms.questions import NOW, to_picked
from bot.framework.forms.services import (
    get_resumable_draft,
    handle_answer,
    open_form_with_defaults,
    show_open_form,
)
from bot.framework.menu import list_tabs
from bot.framework.permissions import Permission
from bot.framework.records import call_list, copies, responses
from bot.framework.records.answered import with_answer
from bot.framework.records.awaited import is_awaited_from
from bot.framework.records.cards import card
from bot.framework.records.declaration import (
    Editing,
    Messages,
    RecordType,
    Removal,
    Rescheduling,
    Responding,
    Searching,
)
from bot.framework.records.editing import created, edit_record
from bot.framework.records.filing import Filing
from bot.framework.records.models import Action, SearchEntry, Subject
from bot.framework.request import JobContext, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Block,
    Button,
    Callout,
    Capitalised,
    Closing,
    Deadline,
    Folded,
    Group,
    Heading,
    Icon,
    Marker,
    Markup,
    Meta,
    Screen,
    Table,
    Text,
    by_channel,
    joined,
    lines,
    screen,
)
from bot.lib.refusal import Refusal


def _list_search_entries(request: Request) -> Iterator[SearchEntry]:
    own_ids = request.list_own_ids()
    is_staff = request.actor.is_organiser
    return request.store.announcements.list_search_entries(own_ids, is_staff=is_staff)


ANNOUNCEMENT = RecordType[Announcement](
    model=Announcement,
    wording=lambda announcement: announcement.html,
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
        offer_new_text=review.offer_correction,
    ),
    removal=Removal(
        delete=services.delete,
        is_relied_on=services.is_acknowledged,
        cancel=services.cancel,
    ),
    messages=Messages(
        audience=services.audience,
        notice=views.notice,
        correction_news=services.correction_news,
        amend_correction=services.amend_correction,
    ),
    responding=Responding(
        answered_label="announcement-read-by",
        list_answers=services.list_answers,
        reminder_news="announcement-reminder-news",
        entry_button=views.entry_button,
        filing=Filing(services.list_filing_options, services.file_acknowledgement),
    ),
    rescheduling=Rescheduling(list_scheduled_ids=services.list_unsent_ids),
    files=lambda announcement: announcement.files.split(),
    searching=Searching(
        list_entries=_list_search_entries,
        label="search-kind-announcement",
        position=110,
        icon=Icon.MAIL,
    ),
)

_ASKED_ORGANISATION = Acting(among=services.list_asked_ids, by_contacts=True)
"""The source of a handler's `acting_for`: an organisation that is asked to confirm reading."""

routes = Routes(Permission.READ, section=callbacks.ShowAnnouncements, marker=Marker.ANNOUNCEMENT)
routes.shortcut(callbacks.NewAnnouncement(), "shortcut-announce", 1)
routes.tab(MenuSection.MESSAGES, callbacks.ShowAnnouncements(), "menu-announcements", 1)


# Reading


@routes.page(callbacks.ShowAnnouncements, path="/announcements")
def show_announcements(request: Request) -> Screen:
    """List all announcements for staff, and for a member those that were sent to them."""
    if request.actor.is_organiser:
        headlines = request.store.announcements.list_all()
        hint = Text("announcements-none-staff-hint")
        write = Button(Text("announcement-new"), callbacks.NewAnnouncement()).as_primary()
    else:
        headlines = request.store.announcements.list_sent_to(request.list_own_ids())
        hint = Text("announcements-none-hint")
        write = write_button()

    table = Table(headlines, lambda headline: views.list_row(request, headline))
    none_yet = Callout("neutral", Text("announcements-none"), text=hint)
    buttons = [write, *list_tabs(request, callbacks.ShowAnnouncements()), menu_button()]
    return screen(
        Heading(Text("menu-messages")),
        table.or_if_empty(none_yet),
        buttons=buttons,
        source=callbacks.ShowAnnouncements(),
    )


@routes.page(callbacks.ShowAnnouncement, path="/announcements/{}", allows_email_link=True)
def show_announcement(request: Request, announcement: Announcement) -> Screen:
    """Show the card. Only staff can read the text of a cancelled announcement."""
    is_staff = request.actor.is_organiser
    cancel_reason = announcement.cancel_reason
    if request.is_in_chat and not cancel_reason:
        if is_staff:
            return _show_progress(request, announcement)
        notice = _show_notice(request, announcement, Place.CARD)
        return card(
            request,
            announcement,
            *notice.blocks[1:],
            heading=notice.heading,
            buttons=notice.buttons,
        )

    blocks: list[Block] = []
    if cancel_reason:
        blocks.append(Callout("warning", Text("announcement-withdrawn"), text=cancel_reason))
    buttons = views.sending_buttons(request, announcement)
    if announcement.is_held(request.now):
        why = views.explain_holding(announcement)
        blocks.append(Callout("warning", Text("announcement-is-held"), text=why, buttons=buttons))
        buttons = []
    if is_staff or not cancel_reason:
        text = views.split_off_subject(announcement)
        heading = Heading(text.subject, eyebrow=views.number(announcement))
        if text.html:
            blocks.append(Text.of("as-is", text=Markup(text.html)))
    else:
        heading = Heading(views.number(announcement))
    heading = replace(
        heading, status=views.status(request, announcement), meta=_list_meta(request, announcement)
    )
    if _awaits_acknowledgement(request, announcement):
        blocks.append(views.acknowledgement_options(request, announcement))

    if not is_staff and not cancel_reason:
        buttons.append(views.ask_button(announcement))

    # `card` adds what every record has: its files, Edit, History, Delete and the way back.
    return card(
        request,
        announcement,
        *blocks,
        heading=heading,
        buttons=buttons,
        is_pending=announcement.is_sent,
    )


def _show_notice(request: Request, announcement: Announcement, place: Place) -> Screen:
    """Return the notice as it now stands for this reader."""
    notice = views.notice(request, announcement, place)
    if _awaits_acknowledgement(request, announcement):
        return notice
    own_ids = set(request.list_own_ids())
    if any(each.organisation_id in own_ids for each in responses.list_for(request, announcement)):
        return with_answer(notice, views.CONFIRMED)
    return views.notice(request, replace(announcement, acknowledge_by=None))  # they were not asked


def _show_progress(request: Request, announcement: Announcement) -> Screen:
    """Return the card for staff in a chat: how far it has got, above the folded text."""
    news = Text("announcement-is-sent")
    is_held = announcement.is_held(request.now)
    if is_held:
        news = Text("announcement-is-held")
    elif not announcement.is_sent:
        news = Text.of("announcement-goes-at", at=Deadline(announcement.send_at))
    heading = Heading(news, meta=[Meta(Icon.INFO, views.title(announcement))])
    _heading, text = views.text_blocks(announcement)
    facts = joined(
        views.number(announcement), *(each.text for each in _list_meta(request, announcement))
    )
    details = lines(Text.of("announcement-text", text=text), facts)

    blocks: list[Block] = [Folded(details)]
    if is_held:
        blocks = [Group(details), Closing(views.explain_holding(announcement))]
    elif _awaits_acknowledgement(request, announcement):
        blocks = [Group(details), views.acknowledgement_options(request, announcement)]
    elif announcement.acknowledge_by:
        day = dates.local_day(request, announcement.acknowledge_by)
        blocks.insert(0, Text.of("announcement-confirmations-due", day=day))
    buttons = views.sending_buttons(request, announcement)
    progress = card(
        request, announcement, heading=heading, buttons=buttons, is_pending=announcement.is_sent
    )
    return progress.append(*blocks)


def _list_meta(request: Request, announcement: Announcement) -> list[Meta]:
    """Return when it was sent and corrected; for staff also the recipients and the deadline."""
    sent_at = dates.weekday_and_time(request, announcement.send_at)
    meta = [Meta(Icon.CLOCK, Capitalised(sent_at))]
    if announcement.corrected_at:
        corrected = Text.of("announcement-corrected", at=announcement.corrected_at)
        meta.append(Meta(Icon.INFO, corrected))
    if not request.actor.is_organiser:
        return meta

    if announcement.body_id is None:
        ticked = to_picked(announcement.ticked_ids)
        recipients = in_words(request, forms.ORGANISATIONS_QUESTION, ticked)
    else:
        recipients = in_words(request, forms.AUDIENCE_QUESTION, str(announcement.body_id))
    meta.append(Meta(Icon.PEOPLE, recipients))
    if groups := in_words(request, forms.GROUPS_QUESTION, to_picked(announcement.group_ids)):
        meta.append(Meta(Icon.MAIL, Text.of("announcement-in-groups", names=groups)))
    if announcement.acknowledge_by and not (announcement.cancel_reason or request.is_in_chat):
        until = dates.until_time(request, announcement.acknowledge_by)
        meta.append(Meta(Icon.CHECK, Text.of("announcement-confirm-until", until=until)))
    return meta


def _awaits_acknowledgement(request: Request, announcement: Announcement) -> bool:
    return is_awaited_from(request, request.actor.id, announcement)


# Writing and sending


@routes.form(
    callbacks.NewAnnouncement,
    forms.ANNOUNCEMENT_FORM,
    permission=Permission.MANAGE,
    command="announce",
    command_place=CommandPlace(60),
    refresh=show_announcements,
    initial=forms.initial_answers,
    preview=review.describe_sending,
    submit_label=review.label_submit_button,
    sending_jobs=[services.SEND_JOB],
)
def submit_announcement(request: Request, answers: Answers) -> Screen:
    """Save a new announcement and show its card. Unless it is for later, it is sent now."""
    announcement_id = services.add(request, answers)
    return created(request, ANNOUNCEMENT, announcement_id)


def _get_draft(request: Request, callback: StepCallback) -> Draft:
    draft = request.store.drafts.find_by_version(request.actor.id, callback.version)
    if draft is None or draft.form != forms.ANNOUNCEMENT_FORM.name:
        raise Refusal("form-out-of-date")
    return draft


@routes.button(callbacks.KeepNewText, permission=Permission.MANAGE, refresh=show_open_form)
def keep_new_text(request: Request, callback: callbacks.KeepNewText) -> Screen:
    draft = _get_draft(request, callback)
    at_text = jump_to_question(forms.ANNOUNCEMENT_FORM, draft, forms.TEXT)
    return handle_answer(request, at_text, draft.control.added)


@routes.part(SendToOrganisers)
def offer_to_announce(request: Request, inbox_item_id: int) -> Screen:
    """Offer staff to announce a message that no form expects, unless it had a secret code."""
    if not request.actor.is_organiser or request.has_masked_code:
        return screen()
    announce = Button(Text("shortcut-announce"), callbacks.AnnounceMessage(inbox_item_id))
    return screen(Text("announcement-offer"), buttons=[announce.as_primary().in_row(1)])


@routes.button(
    callbacks.AnnounceMessage,
    only_opens=True,
    permission=Permission.MANAGE,
    refresh=show_open_form,
    authorise=check_own_message,
)
def announce_message(request: Request, inbox_item: InboxItem) -> Screen:
    """Open the review of a message with its files. An earlier draft stays as it is."""
    if inbox_item.state is not ItemState.HELD:
        raise Refusal("button-expired")
    form = forms.ANNOUNCEMENT_FORM
    subject = forms.separate_subject(inbox_item.id)
    opened = open_form_with_defaults(request, form, subject, {forms.FILES: inbox_item.files})
    if not inbox_item.html:
        return opened
    draft = get_resumable_draft(request, form.name, subject)
    request.store.typed_messages.move_to_draft(
        request.actor.id, Subject.of(inbox_item), draft, forms.TEXT
    )
    return handle_answer(request, draft, inbox_item.html)


def _list_what_goes(request: Request, announcement: Announcement) -> list[object]:
    return [ANNOUNCEMENT.read_answers(request, announcement), sorted(announcement.ticked_ids)]


@routes.button(
    callbacks.SendAnnouncementNow,
    permission=Permission.MANAGE,
    refresh=show_announcement,
    rests_on=_list_what_goes,
)
def send_now(request: Request, announcement: Announcement) -> Screen:
    """Send a scheduled announcement. Once it is sent, its time cannot be edited any more."""
    edit_record(request, announcement, {forms.SEND_AT: NOW})
    sent = ANNOUNCEMENT.get(request, announcement.id)
    return show_announcement(request, sent).prepend(
        by_channel(elsewhere=Text("announcement-is-sent"))
    )


@routes.button(
    WriteToSelection,
    only_opens=True,
    permission=Permission.MANAGE,
    refresh=directory.show_directory,
)
def write_to_selection(request: Request, selection: Selection) -> Screen:
    return open_form_for(request, directory.list_selected(request, selection))


def open_form_for(request: Request, organisations: Sequence[Organisation]) -> Screen:
    """Open the form with a filter's organisations chosen, or offer the draft of a letter to them.

    It offers no group.
    """
    recipient_ids = [organisation.id for organisation in organisations]
    if not recipient_ids:
        raise Refusal("directory-filter-empty")
    form = forms.ANNOUNCEMENT_FORM
    picked = to_picked(recipient_ids)
    subject = forms.separate_subject(crc32(picked.encode()), min(recipient_ids))
    saved = request.store.drafts.find(request.actor.id, form.name, subject)
    if saved and forms.TEXT in saved.answers:
        return open_form_with_defaults(request, form, subject)
    answers = FormState({forms.ORGANISATIONS: picked}).hiding(forms.GROUPS)
    return open_form_with_defaults(request, form, subject, answers)


@routes.part(ShowOrganisation)
def offer_to_write(request: Request, organisation_id: int) -> Screen:
    """Give staff the button that writes to one organisation, unless nobody is listed for it."""
    if not request.actor.is_organiser or not request.store.listings.list_for(organisation_id):
        return screen()
    write = Button(Text("announcement-write-to"), callbacks.NewAnnouncement(organisation_id))
    if not request.sender.session:  # in a chat it would push a daily action under "More"
        return screen(buttons=[write.as_rare()])
    return screen(buttons=[write.as_primary()])


def send_scheduled(job: JobContext) -> None:
    """Send an announcement whose time has come, unless it is so late that it is held.

    Its author signs it, and gets no copy.
    """
    announcement = services.find(job, int(job.key))
    if announcement is None or announcement.is_sent:
        return
    job.redraw_cards(announcement)
    # After a restore it may have gone already, so staff decide on its messages as on any repeat.
    restored_at = job.store.held_messages.find_pending_restore_time()
    is_repeat = restored_at is not None and job.due_at <= restored_at
    if announcement.is_held(job.now) and not is_repeat:
        return
    creation = job.store.changes.find(Subject.of(announcement), Action.CREATED)
    author_ids = []
    if creation and creation.author_id:
        author_ids.append(creation.author_id)
        job = job.on_behalf_of(creation.author_id)
    announcement = services.save(job, replace(announcement, send_at=job.now))
    copies.send_notice(job, announcement, except_ids=author_ids)
    job.store.cards.watch_pages(Subject.of(announcement), job.now)


routes.job(
    services.SEND_JOB, send_scheduled, Text("failed-job-send-announcement"), about="announcement"
)


@staff_only
def list_held_tasks(request: Request) -> list[Task]:
    """Lead staff to each held announcement's card, where it is sent, rescheduled or deleted."""
    tasks = []
    for headline in request.store.announcements.list_unsent():
        if headline.is_held(request.now):
            text = Text.of("task-announcement-held", title=views.title(headline))
            button = Button(Text("record-open"), callbacks.ShowAnnouncement(headline.id))
            detail = views.explain_holding(headline)
            tasks.append(Task(None, text, button, detail=detail, icon=Icon.ALERT))
    return tasks


# Acknowledging


def show_place(request: Request, announcement: Announcement, place: Place) -> Screen:
    """Return the screen that a button was on."""
    if place is Place.CALL_LIST and request.actor.is_organiser:
        return call_list.call_list_screen(request, announcement)
    is_on_notice = place is Place.NOTICE and request.is_in_chat
    if not is_on_notice or announcement.cancel_reason:
        return show_announcement(request, announcement)
    notice = _show_notice(request, announcement, place)
    return replace(notice, source=callbacks.ShowAnnouncement(announcement.id))


@routes.button(
    callbacks.Acknowledge,
    refresh=show_place,
    acting=_ASKED_ORGANISATION,
    allows_email_link=True,
    is_answer=True,
)
def acknowledge(
    request: Request, announcement: Announcement, acting_for: ActingFor, place: Place
) -> Screen:
    """Note that an organisation has read the announcement. Staff can enter that for it."""
    responses.mark_answered(request, announcement, acting_for)
    reply = show_place(request, announcement, place)
    if acting_for.is_entered:
        # Offer Undo at the top: the organisation's row may have moved to another page of the list.
        undo = callbacks.UndoAcknowledgement(announcement.id, acting_for.organisation_id)
        reply = reply.prepend_buttons(Button(Text("announcement-undo"), undo))

    receipt = Text.of("announcement-noted", name=acting_for.name)
    if place is not Place.CALL_LIST and len(request.list_own_organisations()) == 1:
        receipt = by_channel(elsewhere=receipt)  # a chat need not say for whom
    return reply.prepend(receipt).with_toast(Text("announcement-thanks"))


def show_call_list(request: Request, announcement: Announcement) -> Screen:
    """Show staff which organisations have confirmed, and whom to telephone."""
    return call_list.call_list_screen(request, announcement)


@routes.button(
    callbacks.UndoAcknowledgement,
    permission=Permission.MANAGE,
    refresh=show_call_list,
    acting=_ASKED_ORGANISATION,
)
def undo_acknowledgement(
    request: Request, announcement: Announcement, acting_for: ActingFor
) -> Screen:
    responses.undo_entry(request, announcement, acting_for.organisation_id)
    return show_call_list(request, announcement)


def build_overview(request: Request) -> Overview:
    """Let staff announce from the website's start page."""
    if not request.actor.is_organiser:
        return Overview()
    return Overview(buttons=[Button(Text("announcement-new"), callbacks.NewAnnouncement())])


FEATURE = routes.feature(
    ANNOUNCEMENT, hooks=Feature(overviews=(build_overview,), tasks=(list_held_tasks,))
)
