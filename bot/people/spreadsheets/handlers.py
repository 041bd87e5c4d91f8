"""Importing participants from a spreadsheet after a preview, and spreadsheet exports."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from functools import partial

from bot.home.menu.views import in_order
from bot.people import callbacks
from bot.people.second_approval.rules import Act
from bot.people.second_approval.services import ask_seconds, effective_at, propose
from bot.people.spreadsheets import services, views
from bot.people.spreadsheets.parser import LIST, SPREADSHEETS
from bot.people.spreadsheets.rules import Listing, Upload, UploadState
from bot.refusal import Refusal
from bot.reports.spreadsheet_writer import Table
from bot.ui.callbacks import Callback
from bot.ui.feature import (
    Feature,
    FormRoute,
    FreeMessage,
    MenuEntry,
    PersonalData,
    Route,
    Task,
    always_send,
)
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.i18n import Language
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text


def ask_for_list(request: Request, _callback: Callback) -> Screen:
    """Ask for a spreadsheet of participants, offering the template for download."""
    return views.with_template(open_form(request, LIST))


def take_template(request: Request, _callback: Callback) -> Screen:
    return views.template(_say(request), request.local_now)


def take_file(request: Request, draft: Draft) -> Screen:
    """Queue the uploaded spreadsheet for parsing; the preview is sent separately."""
    return _begun(request, draft.answers["sheet"])


def take_sheet(request: Request, said: FreeMessage) -> Screen | None:
    """Queue a spreadsheet that was sent outside the form for parsing.

    Returns None for other messages and for users who may not import participants.
    """
    is_sheet = said.file_name.lower().endswith(SPREADSHEETS) and not said.is_edited
    if not is_sheet or not request.may(Permission.KEEP_REGISTER):
        return None
    return _begun(request, said.written.file)


def _begun(request: Request, file: str) -> Screen:
    """Save the upload. Parsing is slow, so a worker does it after the commit."""
    request.store.uploads.add(file, by=request.actor.id, now=request.now)
    return views.reading()


def open_upload(request: Request, callback: callbacks.OfUpload) -> Screen:
    return services.show(request, _upload(request, callback))


def open_rest(request: Request, callback: callbacks.OpenRest) -> Screen:
    """Show what importing an upload would change if rows with errors are skipped."""
    upload = _undecided(request, callback)
    return views.checked(upload, upload.listing, services.plan(request, upload.listing))


def take_check(request: Request, callback: callbacks.TakeCheck) -> Screen:
    """Send a spreadsheet of all errors and planned changes of an upload."""
    upload = _undecided(request, callback)
    found = services.plan(request, upload.listing)
    return views.check_file(upload.listing, found, _say(request), request.local_now)


def keep_list(request: Request, callback: callbacks.KeepList) -> Screen:
    """Apply a previewed import and propose voting rights for the new non-observers.

    Skipped rows are attached to the receipt as a spreadsheet.

    Raises:
        Refusal: If the upload is already decided or the plan has changed since the preview.
    """
    upload, store = _undecided(request, callback), request.store
    found = services.plan(request, upload.listing)
    if found.mark != callback.mark:
        raise Refusal("list-changed-meanwhile")
    source = Text.of("list-source", day=request.today)
    renews = bool(callback.renews)
    new = services.load(request, found, renews=renews, source=request.app.plain(source))
    store.uploads.settle(upload.id, UploadState.KEPT, tuple(new))
    at = _propose_votes(request, services.voting(new))
    listing = upload.listing
    faulty = (
        views.faulty_rows(listing, _say(request), request.local_now) if listing.faulty else None
    )
    many = len(found.renewed) if renews else 0
    said = views.loaded(tuple(new), many, votes_at=at, faulty=faulty)
    return request.give_receipt(said, key=f"upload:{upload.id}")


def drop_list(request: Request, callback: callbacks.DropList) -> Screen:
    upload = _undecided(request, callback)
    request.store.uploads.settle(upload.id, UploadState.DROPPED)
    return open_upload(request, callback)


def propose_votes_of(request: Request, callback: callbacks.ProposeVotes) -> Screen:
    """Propose voting rights for organisations imported from the command line.

    Such an import has no organiser to propose them. Organisations that already vote or have an open
    proposal are skipped.
    """
    upload = _awaiting(request, callback)
    get = request.store.organisations.get
    silent = [one for one in map(get, upload.organisations) if one.is_confirmed and not one.votes]
    proposed = {p.organisation_id for p in request.store.proposals.list_open()}
    wanted = [one.id for one in silent if one.id not in proposed]
    return views.votes_proposed(len(wanted), _propose_votes(request, wanted))


def _propose_votes(request: Request, organisations: Sequence[int]) -> datetime | None:
    """Propose voting rights; return when they take effect if no organiser responds."""
    proposals = [propose(request, Act.VOTE, each) for each in organisations]
    if not proposals:
        return None
    ask_seconds(request)
    return effective_at(request, proposals[0])


def leave_observers(request: Request, callback: callbacks.LeaveObservers) -> Screen:
    """Record that organisations imported from the command line get no voting rights."""
    return views.left_observers(len(_awaiting(request, callback).organisations))


def _awaiting(request: Request, callback: callbacks.OfUpload) -> Upload:
    """Mark the upload's voting rights as decided; refuse if another organiser was first."""
    if not request.store.uploads.note_votes_proposed(callback.upload_id):
        raise Refusal("list-decided")
    return request.store.uploads.get(callback.upload_id)


def _upload(request: Request, callback: callbacks.OfUpload) -> Upload:
    """Return the user's or a command-line upload; refuse another person's."""
    upload = request.store.uploads.get(callback.upload_id)
    if upload.sent_by not in {None, request.actor.id}:
        raise Refusal("list-none-such")
    return upload


def _undecided(request: Request, callback: callbacks.OfUpload) -> Upload:
    upload = _upload(request, callback)
    if upload.state is not UploadState.READ:
        raise Refusal("list-decided")
    return upload


def _say(request: Request) -> views.Say:
    return partial(request.app.renderer.texts.plain, language=request.language)


def list_waiting(request: Request) -> list[Task]:
    """Return tasks for undecided uploads and command-line imports awaiting voting rights.

    Only the user's own uploads without errors count as undecided.
    """
    if not request.may(Permission.KEEP_REGISTER):
        return []
    mine = request.store.uploads.list_of(request.actor.id)
    read = [one for one in mine if one.state is UploadState.READ and _is_ready(one.listing)]
    votes = request.store.uploads.list_awaiting_votes()
    return [*map(views.to_decide, read), *map(views.votes_to_propose, votes)]


def _is_ready(listing: Listing) -> bool:
    return bool(listing.entries) and not listing.flaws


def list_own(request: Request) -> PersonalData:
    return PersonalData(
        "kept-lists", [*map(views.own, request.store.uploads.list_of(request.actor.id))]
    )


def list_tables(request: Request, _callback: Callback) -> Screen:
    return views.tables([*request.app.features.exports])


def take_table(request: Request, callback: callbacks.TakeTable) -> Screen:
    make = request.app.features.exports.get(callback.name)
    if make is None:
        raise Refusal("table-none-such")
    return views.drawn(make(request, request.language))


def participants(context: Context, language: Language) -> Table:
    """Return a table of the confirmed organisations that can be imported again."""
    return _of_present(context, language, views.participants)


def representatives(context: Context, language: Language) -> Table:
    """Return a table of all representatives and contacts of confirmed organisations."""
    return _of_present(context, language, views.representatives)


def tasks(context: Context, language: Language) -> Table:
    """Return a table of every confirmed organisation's open tasks, with a contact person."""
    organisations, sources = (
        context.store.organisations,
        context.app.features.organisation_tasks,
    )
    found = [
        (each, row)
        for each in organisations.list_all()
        if each.is_confirmed
        for row in in_order([row for source in sources for row in source(context, each.id)])
    ]
    return views.tasks(
        found, organisations.list_people(), _say_exporting(context, language), context.local_now
    )


def _of_present(context: Context, language: Language, make: views.Make) -> Table:
    organisations = context.store.organisations
    present = [each for each in organisations.list_all() if each.is_confirmed]
    return make(
        present, organisations.list_people(), _say_exporting(context, language), context.local_now
    )


def _say_exporting(context: Context, language: Language) -> views.Say:
    return partial(context.app.renderer.texts.plain, language=language)


FEATURE = Feature(
    routes=(
        Route(callbacks.SendList, ask_for_list, Permission.KEEP_REGISTER, has_side_effects=True),
        Route(callbacks.TakeTemplate, take_template, Permission.KEEP_REGISTER),
        Route(callbacks.OpenUpload, open_upload, Permission.KEEP_REGISTER),
        Route(callbacks.OpenRest, open_rest, Permission.KEEP_REGISTER, refresh=open_upload),
        Route(callbacks.TakeCheck, take_check, Permission.KEEP_REGISTER, refresh=open_upload),
        Route(callbacks.KeepList, keep_list, Permission.KEEP_REGISTER, refresh=open_upload),
        Route(callbacks.DropList, drop_list, Permission.KEEP_REGISTER, refresh=open_upload),
        Route(
            callbacks.ProposeVotes, propose_votes_of, Permission.KEEP_REGISTER, refresh=open_upload
        ),
        Route(
            callbacks.LeaveObservers, leave_observers, Permission.KEEP_REGISTER, refresh=open_upload
        ),
        Route(callbacks.OpenTables, list_tables, Permission.KEEP_REGISTER),
        Route(callbacks.TakeTable, take_table, Permission.KEEP_REGISTER),
    ),
    forms=(FormRoute(LIST, Permission.KEEP_REGISTER, take_file, lambda r, _: r.app.home(r, None)),),
    tasks=(list_waiting,),
    message_handlers=(take_sheet,),
    personal_data=(list_own,),
    before_send={
        "list read": services.is_undecided,
        "card renewed": always_send,
        "list of console": always_send,
    },
    menu=(MenuEntry("menu-tables", callbacks.OpenTables(), Permission.KEEP_REGISTER, 7),),
    exports={"participants": participants, "representatives": representatives, "tasks": tasks},
)
