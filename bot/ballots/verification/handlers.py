"""Handlers that check or void a ballot, send its file and look up a tracking code."""

from __future__ import annotations

import json
from hashlib import sha256

from bot.ballots import callbacks
from bot.ballots.overview.rules import Ballot
from bot.ballots.verification import rules, services, views
from bot.ballots.voting.handlers import show_ballot
from bot.refusal import Refusal
from bot.ui.feature import Feature, FreeMessage, Route, Task, always_send, id_from_key
from bot.ui.parsing.rich_text import strip_html
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text, screen


def verify_ballot(request: Request, callback: callbacks.VerifyBallot) -> Screen:
    """Show whether the ballot agrees with the journal. A mismatch stops an unfinished one."""
    ballot = request.store.ballots.get(callback.ballot_id)
    if not ballot.has_opened:
        raise Refusal("ballot-not-on")
    is_changed = services.stop_on_mismatch(request, ballot.id)
    return views.verification_screen(ballot, is_unchanged=not is_changed)


def void_stopped_ballot(request: Request, callback: callbacks.VoidBallot) -> Screen:
    """Void a ballot that a mismatch has stopped, and offer to repeat it."""
    ballot = request.store.ballots.get(callback.ballot_id)
    if not (ballot.is_stopped and services.stop_on_mismatch(request, ballot.id)):
        raise Refusal("ballot-not-to-void")
    services.void_ballot(request, ballot, rules.VoidReason.MISMATCH)
    return show_ballot(request, callback)


def list_stopped_ballot_tasks(request: Request) -> list[Task]:
    if not request.has_permission(Permission.MANAGE):
        return []
    return [views.stopped_task(ballot) for ballot in request.store.ballots.list_stopped()]


def is_still_stopped(context: Context, _person_id: int, key: str) -> bool:
    ballot = context.store.ballots.find(id_from_key(key))
    return ballot is not None and ballot.is_stopped


def download_ballot_file(request: Request, callback: callbacks.DownloadBallotFile) -> Screen:
    ballot = request.store.ballots.get(callback.ballot_id)
    return views.ballot_file_screen(ballot, _get_file(request, ballot))


def _get_file(request: Request, ballot: Ballot) -> str:
    if not ballot.file_sha256:
        raise Refusal("ballot-file-not-yet")
    content = request.store.ballot_files.find(ballot.id) or ""
    if sha256(content.encode()).hexdigest() != ballot.file_sha256:
        raise Refusal("ballot-file-changed")
    return content


def look_up_tracking_code(request: Request, message: FreeMessage) -> Screen | None:
    """Answer a message that holds a tracking code, so that nothing stores it with its sender.

    An unknown code is recognised only by its looks, and so not while a form awaits an answer.
    """
    store, text = request.store, strip_html(message.content.html)
    if not (code := rules.find_tracking_code(text)):
        return None
    ballot = store.ballots.find(store.ballot_files.find_ballot_id_by_code(code) or 0)
    if ballot is None and (
        not rules.looks_like_only_a_code(text) or store.drafts.find_open(request.actor.id)
    ):
        return None
    if not request.has_permission(Permission.READ):
        raise Refusal("ballot-for-participants")
    if ballot and ballot.file_sha256:
        for vote in json.loads(_get_file(request, ballot))["votes"]:
            if vote["code"] == code:
                return views.tracked_vote_screen(ballot, vote["choice"])
    return screen(Text("ballot-code-not-published"))


FEATURE = Feature(
    routes=(
        Route(callbacks.VerifyBallot, verify_ballot, Permission.VOTE, refresh=show_ballot),
        Route(callbacks.DownloadBallotFile, download_ballot_file, Permission.VOTE),
        Route(callbacks.VoidBallot, void_stopped_ballot, Permission.MANAGE, show_ballot),
    ),
    integrity_checks=(services.find_altered_ballots,),
    tasks=(list_stopped_ballot_tasks,),
    confidential_message_handlers=(look_up_tracking_code,),
    before_send={"ballot stopped": is_still_stopped, "ballot voided": always_send},
)
