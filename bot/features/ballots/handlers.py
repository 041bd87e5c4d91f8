"""The pages of a ballot, and everything else that this package registers."""

from __future__ import annotations

from bot.features.assembly import callbacks
from bot.features.assembly.models import Ballot
from bot.features.assembly.operations.ballots import find_subject
from bot.features.ballots import (
    ballot_page,
    code_lookup,
    details_page,
    question_heading,
    record,
    result_section,
    verification,
    voting,
)
from bot.features.ballots.callbacks import (
    ShowBallotDetails,
    ShowBallotSubject,
    ShowBallotVotes,
    ShowResolutions,
)
from bot.framework.feature import Feature, merge_features
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Marker, Screen
from bot.lib.refusal import require_target

routes = Routes(Permission.SEE_MEETINGS, section=callbacks.ShowBallots, marker=Marker.BALLOT)


@routes.page(callbacks.ShowBallot, path="/ballots/{}", allows_email_link=True)
def show_ballot(request: Request, ballot: Ballot) -> Screen:
    return ballot_page.show_card(request, ballot)


@routes.page(ShowBallotDetails, path="/ballots/{}/details", allows_email_link=True)
def show_ballot_details(request: Request, ballot: Ballot) -> Screen:
    return details_page.show_details(request, ballot)


@routes.page(ShowResolutions, path="/ballots/{}/resolutions", allows_email_link=True)
def show_resolutions(_request: Request, ballot: Ballot) -> Screen:
    return question_heading.resolutions_screen(ballot)


@routes.page(ShowBallotVotes, path="/ballots/{}/votes", allows_email_link=True)
def show_ballot_votes(request: Request, ballot: Ballot) -> Screen:
    return result_section.votes_screen(request, ballot)


@routes.page(ShowBallotSubject, permission=Permission.READ)
def show_ballot_subject(request: Request, ballot: Ballot) -> Screen:
    subject = require_target(find_subject(request, ballot))
    return subject.show(request, ballot)


_HOOKS = Feature(
    confidential_message_handlers=(code_lookup.look_up_tracking_code,),
    text_handlers={ShowBallotDetails: code_lookup.refuse_other_than_code},
    exports={"votes": details_page.export_votes},
    problems=(verification.list_failed_checks,),
    integrity_checks=(verification.find_altered_ballots, verification.find_altered_typed_decisions),
)

FEATURE = merge_features([record.FEATURE, routes.feature(hooks=_HOOKS), voting.routes.feature()])
