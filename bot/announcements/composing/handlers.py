"""Handlers that prepare an announcement: text, files, audience, importance and topic."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace

from bot.announcements import callbacks
from bot.announcements.composing import views
from bot.announcements.composing.forms import (
    ANNOUNCEMENT,
    COMPETENCE,
    cleaned,
    put_together,
    without_earlier_words,
)
from bot.announcements.composing.rules import JOINS_WITHIN, MOST_ORGANISATIONS, Scope
from bot.announcements.overview.handlers import (
    get_composed,
    get_unsent,
    list_announcements,
    open_card,
    show_card,
)
from bot.announcements.overview.rules import Announcement, check_is_unsent
from bot.home.callbacks import Announce
from bot.people.organisations.cluster_roles import CLUSTER_ROLES
from bot.people.organisations.rules import OrganisationStatus, is_able
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import (
    Audience,
    Command,
    Feature,
    FormRoute,
    FreeMessage,
    PersonalData,
    Route,
    always_send,
)
from bot.ui.forms.engine import Draft
from bot.ui.forms.multi_message import holding, messages_of
from bot.ui.forms.services import (
    gather_more,
    open_draft,
    open_form,
    show_open_form,
    take_gathered,
    take_part,
)
from bot.ui.parsing.rich_text import RichText
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text


def compose(request: Request, _trigger: Callback | Command) -> Screen:
    """Open the form for the text of a new announcement."""
    return open_form(request, ANNOUNCEMENT)


def rewrite(request: Request, callback: callbacks.Rewrite) -> Screen:
    """Open the text form of an unsent announcement, prefilled with its current text."""
    announcement = get_unsent(request, callback.announcement_id)
    given = {"text": RichText(announcement.html).kept()}
    return open_form(request, ANNOUNCEMENT, subject=announcement.id, given=given)


def submit_text(request: Request, draft: Draft) -> Screen:
    """Create a draft announcement, or update `draft.subject`, and show the preview.

    An update without files keeps the existing attachments.
    """
    written, messages = RichText.from_kept(draft.answers["text"]), messages_of(draft, "text")
    if draft.subject:
        before = get_unsent(request, draft.subject)
        if not written.file:
            messages = without_earlier_words(_messages_of(request, before) | messages)
            written = replace(written, file=before.file)
        return _rewritten(request, before.id, written, messages)
    return views.preview(_composed(request, written, messages))


def _composed(request: Request, written: RichText, messages: Mapping[str, str]) -> Announcement:
    by, now = request.actor.id, request.now
    store = request.store.announcements
    number = store.compose(written.html, file=written.file, by=by, now=now)
    request.store.manuscripts.keep(number, cleaned(messages), by=by, now=now)
    return store.get(number)


def announce_unasked(request: Request, callback: Announce) -> Screen:
    """Turn a message typed outside any form into a draft announcement and preview it.

    A repeated press shows the card of the announcement already created.

    Raises:
        Refusal: If the message was already used for something else.
    """
    store = request.store.unaddressed
    found = store.get(callback.unaddressed_id, request.actor.id)
    if found.announcement_id is not None:
        return show_card(request, found.announcement_id)
    if found.is_settled:
        raise Refusal("questions-offer-is-old")
    messages = {number: RichText(html).kept() for number, html in found.messages.items()}
    announcement = _composed(request, put_together(messages), messages)
    store.settle(found.id, announcement_id=announcement.id)
    return views.preview(announcement)


def _rewritten(
    request: Request, number: int, written: RichText, messages: Mapping[str, str]
) -> Screen:
    request.store.announcements.rewrite(number, written.html, file=written.file)
    by, now = request.actor.id, request.now
    request.store.manuscripts.keep(number, cleaned(messages), by=by, now=now)
    return views.preview(request.store.announcements.get(number))


def attach(request: Request, callback: callbacks.Attach) -> Screen:
    """Reopen an unsent announcement's form to collect more files and text."""
    announcement = get_unsent(request, callback.announcement_id)
    gather_more(request, ANNOUNCEMENT, _messages_of(request, announcement), subject=announcement.id)
    return show_open_form(request, callback)


def _messages_of(request: Request, announcement: Announcement) -> dict[str, str]:
    """Return the saved source messages, or the announcement itself if there are none."""
    whole = RichText(announcement.html, announcement.file).kept()
    return request.store.manuscripts.get(announcement.id) or {"1": whole}


def claim(request: Request, said: FreeMessage) -> Screen | None:
    """Apply an edited source message, or a follow-up message, to an unsent announcement.

    A new message is a follow-up if its sender wrote a draft within FOLLOW_UP_WINDOW. Returns None
    if the message concerns no such announcement.
    """
    if not request.may(Permission.ANNOUNCE):
        return None
    return _take_change(request, said) if said.is_edited else _take_more(request, said)


def _take_change(request: Request, said: FreeMessage) -> Screen | None:
    found = find_changed(request, said)
    if found is None or found[0].sent_at is not None:
        return None
    announcement, messages = found
    return or_as_it_was(
        request,
        announcement,
        lambda: _rewritten(request, announcement.id, put_together(messages), messages),
    )


def find_changed(request: Request, said: FreeMessage) -> tuple[Announcement, dict[str, str]] | None:
    """Find the announcement whose source message the user has edited. Saves nothing.

    Returns:
        The announcement and its source messages (id to `RichText` JSON) including the edit. None if
        the message is part of no announcement or its content is the same: Telegram also reports
        invisible edits.
    """
    number = request.store.manuscripts.find(request.actor.id, said.message_id)
    announcement = request.store.announcements.find(number) if number else None
    if announcement is None:
        return None
    before = request.store.manuscripts.get(announcement.id)
    after = before | cleaned({str(said.message_id): said.written.kept()})
    return None if after == before else (announcement, after)


def or_as_it_was(
    request: Request, announcement: Announcement, change: Callable[[], Screen]
) -> Screen:
    """Return the screen from `change`; on Refusal, roll it back and show the reason."""
    try:
        with request.store.undoable():
            return change()
    except Refusal as refusal:
        return views.as_it_was(announcement, refusal)


def _take_more(request: Request, said: FreeMessage) -> Screen | None:
    number = request.store.manuscripts.find_fresh(request.actor.id, request.now - JOINS_WITHIN)
    if number is None:
        return None
    announcement = request.store.announcements.get(number)
    return or_as_it_was(request, announcement, lambda: _joined(request, announcement, said))


def _joined(request: Request, announcement: Announcement, said: FreeMessage) -> Screen:
    """Attach a file at once, wait for the rest of an album, or ask what to do with a text."""
    messages = _messages_of(request, announcement)
    draft = gather_more(request, ANNOUNCEMENT, messages, subject=announcement.id)
    gathering = take_part(request, draft, said.written, message_id=said.message_id)
    if said.album:
        return gathering
    draft = _get_open(request)
    if said.written.file:
        return take_gathered(request, draft)
    return views.what_for(announcement, draft.version)


def _get_open(request: Request) -> Draft:
    draft = open_draft(request)
    if draft is None:
        raise Refusal("form-out-of-date")
    return draft


def take_last(request: Request, callback: callbacks.TakeLast) -> Screen:
    """Replace the announcement's text with the author's latest message, keeping files."""
    draft = _get_open(request)
    if draft.version != callback.version:
        raise Refusal("form-out-of-date")
    return take_gathered(request, holding(draft, without_earlier_words(messages_of(draft, "text"))))


def show_kept(request: Request, announcement_id: int) -> Screen:
    """Show the announcement's card, or the list if `announcement_id` is 0 (never saved)."""
    if announcement_id == 0:
        return list_announcements(request, callbacks.OpenList(0))
    return show_card(request, announcement_id)


def preview(request: Request, callback: callbacks.Preview) -> Screen:
    """Show the announcement as its recipients see it, in a new message."""
    announcement = request.store.announcements.get(callback.announcement_id)
    return views.preview(announcement)


def try_out(request: Request, callback: callbacks.TryOut) -> Screen:
    """Queue an unsent announcement for the current user only, with a note that it is a test."""
    announcement = request.store.announcements.get(callback.announcement_id)
    check_is_unsent(announcement)
    send_copy(request, announcement, views.message(announcement), kind="announcement test")
    send_copy(request, announcement, views.tried_out(announcement), kind="announcement was test")
    buttons = show_card(request, announcement.id).buttons
    return Screen((), buttons, alert=Text("writing-test-comes"))


def send_copy(request: Request, announcement: Announcement, copy: Screen, *, kind: str) -> None:
    """Queue `copy` for the current user, once per kind, announcement version and minute."""
    about = f"{announcement.id}:{announcement.version}:{request.now:%Y-%m-%dT%H:%M}"
    request.notify(request.store.people.get(request.actor.id), copy, kind=kind, key=about)


def ask_to_drop(request: Request, callback: callbacks.Drop) -> Screen:
    return views.sure_to_drop(get_composed(request, callback.announcement_id))


def drop(request: Request, callback: callbacks.DropForGood) -> Screen:
    """Discard a draft announcement and show the list."""
    request.store.announcements.drop(get_composed(request, callback.announcement_id).id)
    return list_announcements(request, callback)


def list_own(request: Request) -> PersonalData:
    """Return the announcements that the user wrote, for their personal data export."""
    written = request.store.own_acts.list_announcements(request.actor.id)
    return PersonalData("kept-announcements", [views.own(each) for each in written])


def ask_audience(request: Request, callback: callbacks.OfAnnouncement) -> Screen:
    """Show the ways to choose the recipients of a draft announcement."""
    announcement = get_composed(request, callback.announcement_id)
    keys = [audience.key for audience in request.app.features.audiences]
    return views.question(announcement, keys)


def show_question(request: Request, announcement_id: int) -> Screen:
    return ask_audience(request, callbacks.AskAudience(announcement_id))


def narrow(request: Request, callback: callbacks.Narrow) -> Screen:
    """Limit a draft to voting representatives, or lift the limit; show the audience menu."""
    announcement = get_composed(request, callback.announcement_id)
    wanted = callback.wanted is callbacks.Wanted.IN
    request.store.announcements.narrow(announcement.id, voting_only=wanted)
    return ask_audience(request, callback)


def take_everybody(request: Request, callback: callbacks.TakeEverybody) -> Screen:
    """Set the draft's audience to all participants and show its card."""
    return _address(request, callback, Scope.EVERYBODY)


def ask_role(request: Request, callback: callbacks.AskRole) -> Screen:
    """List the cluster roles to which the draft can be addressed."""
    return views.roles(get_composed(request, callback.announcement_id))


def take_role(request: Request, callback: callbacks.TakeRole) -> Screen:
    """Set the draft's audience to the participants with one cluster role; show its card."""
    if callback.role not in CLUSTER_ROLES:
        raise Refusal("press-out-of-date")
    return _address(request, callback, Scope.ROLE, cluster_role=callback.role)


def take_chosen(request: Request, callback: callbacks.TakeChosen) -> Screen:
    """Set the draft's audience to the selected organisations; raise Refusal if none are."""
    if not request.store.announcements.list_chosen(callback.announcement_id):
        raise Refusal("audiences-nothing-chosen")
    return _address(request, callback, Scope.CHOSEN)


def _address(
    request: Request, callback: callbacks.OfAnnouncement, audience: Scope, *, cluster_role: str = ""
) -> Screen:
    announcement = get_composed(request, callback.announcement_id)
    request.store.announcements.address(announcement.id, audience, cluster_role=cluster_role)
    return open_card(request, callback)


def list_choice(request: Request, callback: callbacks.OfAnnouncement) -> Screen:
    """Show a page of confirmed organisations to select as the draft's recipients."""
    announcement = get_composed(request, callback.announcement_id)
    page = callback.page if isinstance(callback, callbacks.OpenChoice | callbacks.Choose) else 0
    many, skipped = views.PAGE + 1, page * views.PAGE
    found = request.store.organisations.list_confirmed(many=many, skipped=skipped)
    chosen = request.store.announcements.list_chosen(announcement.id)
    return views.choice(announcement, found, chosen, page=page)


def choose(request: Request, callback: callbacks.Choose) -> Screen:
    """Select or deselect an organisation as a recipient, and show the picker again."""
    announcement = get_composed(request, callback.announcement_id)
    store = request.store.announcements
    if callback.wanted is callbacks.Wanted.OUT:
        has_changed = store.leave_out(announcement.id, callback.organisation_id)
    else:
        _check_takes_part(request, callback.organisation_id)
        has_changed = store.choose(announcement.id, callback.organisation_id)
    if has_changed and announcement.audience is Scope.CHOSEN:
        store.address(announcement.id, Scope.CHOSEN)
    return list_choice(request, callback)


def _check_takes_part(request: Request, organisation_id: int) -> None:
    if request.store.organisations.get(organisation_id).status is not OrganisationStatus.CONFIRMED:
        raise Refusal("participants-none-such")


def ask_competence(request: Request, callback: callbacks.AskCompetence) -> Screen:
    """Open the form that selects a draft's recipients by a competence keyword."""
    announcement = get_composed(request, callback.announcement_id)
    return open_form(request, COMPETENCE, subject=announcement.id)


def submit_competence(request: Request, draft: Draft) -> Screen:
    """Replace the selected recipients with organisations whose profile has the keyword.

    Shows the picker for review. Raises Refusal if none match.
    """
    word = draft.answers["text"]
    everybody = request.store.organisations.list_confirmed(many=MOST_ORGANISATIONS)
    able = [o.id for o in everybody if is_able(o.particulars, word)]
    return _tick(request, draft.subject, able)


def ask_option(request: Request, callback: callbacks.AskOption) -> Screen:
    """List the meetings or announcements on which the chosen `Audience` can be based."""
    announcement = get_composed(request, callback.announcement_id)
    found = _audience(request, callback.key).options(request)
    return views.options(announcement, callback.key, found)


def take_option(request: Request, callback: callbacks.TakeOption) -> Screen:
    """Replace the selected recipients with those that an `Audience` option returns.

    An example is "has not acknowledged announcement 5". Shows the picker for review. Raises Refusal
    if the option is out of date or matches nobody.
    """
    audience = _audience(request, callback.key)
    if callback.option not in {option for option, _ in audience.options(request)}:
        raise Refusal("press-out-of-date")
    named = audience.organisations(request, callback.option)
    return _tick(
        request, callback.announcement_id, named, source=f"{callback.key}:{callback.option}"
    )


def _audience(request: Request, key: str) -> Audience:
    for audience in request.app.features.audiences:
        if audience.key == key:
            return audience
    raise Refusal("press-out-of-date")


def _tick(
    request: Request, announcement_id: int, organisations: list[int], *, source: str = ""
) -> Screen:
    announcement = get_composed(request, announcement_id)
    if not organisations:
        raise Refusal("audiences-nobody-found")
    request.store.announcements.choose_all(announcement.id, organisations, source=source)
    if announcement.audience is Scope.CHOSEN:
        request.store.announcements.address(announcement.id, Scope.CHOSEN)
    return list_choice(request, callbacks.OpenChoice(announcement.id, 0))


def rank(request: Request, callback: callbacks.Rank) -> Screen:
    """Make a draft announcement urgent or normal, and show its card."""
    get_composed(request, callback.announcement_id)
    request.store.announcements.rank(callback.announcement_id, callback.importance)
    return open_card(request, callback)


def ask_topic(request: Request, callback: callbacks.AskTopic) -> Screen:
    return views.topics(get_composed(request, callback.announcement_id))


def file_under(request: Request, callback: callbacks.FileUnder) -> Screen:
    """Save the topic of a draft announcement and show its card."""
    get_composed(request, callback.announcement_id)
    request.store.announcements.file_under(callback.announcement_id, callback.topic)
    return open_card(request, callback)


FEATURE = Feature(
    routes=(
        Route("announce", compose, Permission.ANNOUNCE),
        Route(callbacks.Compose, compose, Permission.ANNOUNCE, refresh=list_announcements),
        Route(Announce, announce_unasked, Permission.ANNOUNCE, refresh=list_announcements),
        Route(callbacks.Preview, preview, Permission.ANNOUNCE),
        Route(callbacks.TryOut, try_out, Permission.ANNOUNCE, refresh=open_card),
        Route(
            callbacks.Rewrite, rewrite, Permission.ANNOUNCE, refresh=open_card, remove_buttons=True
        ),
        Route(callbacks.Attach, attach, Permission.ANNOUNCE, refresh=open_card),
        Route(callbacks.Drop, ask_to_drop, Permission.ANNOUNCE, refresh=list_announcements),
        Route(callbacks.DropForGood, drop, Permission.ANNOUNCE, refresh=list_announcements),
        Route(callbacks.TakeLast, take_last, Permission.ANNOUNCE, refresh=show_open_form),
        Route(callbacks.GoOn, ask_audience, Permission.ANNOUNCE, remove_buttons=True),
        Route(callbacks.AskAudience, ask_audience, Permission.ANNOUNCE, refresh=open_card),
        Route(callbacks.AskRole, ask_role, Permission.ANNOUNCE, refresh=open_card),
        Route(callbacks.OpenChoice, list_choice, Permission.ANNOUNCE, refresh=open_card),
        Route(callbacks.Choose, choose, Permission.ANNOUNCE, refresh=list_choice),
        Route(callbacks.TakeEverybody, take_everybody, Permission.ANNOUNCE, refresh=open_card),
        Route(callbacks.Narrow, narrow, Permission.ANNOUNCE, refresh=open_card),
        Route(callbacks.AskCompetence, ask_competence, Permission.ANNOUNCE, refresh=open_card),
        Route(callbacks.AskOption, ask_option, Permission.ANNOUNCE, refresh=open_card),
        Route(callbacks.TakeOption, take_option, Permission.ANNOUNCE, refresh=open_card),
        Route(callbacks.TakeRole, take_role, Permission.ANNOUNCE, refresh=open_card),
        Route(callbacks.TakeChosen, take_chosen, Permission.ANNOUNCE, refresh=list_choice),
        Route(callbacks.Rank, rank, Permission.ANNOUNCE, refresh=open_card),
        Route(callbacks.AskTopic, ask_topic, Permission.ANNOUNCE, refresh=open_card),
        Route(callbacks.FileUnder, file_under, Permission.ANNOUNCE, refresh=open_card),
    ),
    message_handlers=(claim,),
    forms=(
        FormRoute(
            ANNOUNCEMENT, Permission.ANNOUNCE, submit_text, show_kept, precondition=get_unsent
        ),
        FormRoute(COMPETENCE, Permission.ANNOUNCE, submit_competence, show_question),
    ),
    before_send={"announcement test": always_send, "announcement was test": always_send},
    personal_data=(list_own,),
)
