"""Adding, changing and withdrawing a dissent, which is the only kind of objection."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import (
    show_question,
    show_wording,
)
from bot.features.assembly.models import AgendaItem, Ballot, Dissent, Meeting, VoteSource
from bot.features.assembly.operations.cards import redraw_business
from bot.features.assembly.operations.votes import find_source, is_staff_in, load_accessible_box
from bot.features.assembly.views import show_meeting
from bot.features.decisions.callbacks import WithdrawDissent
from bot.features.decisions.views import dissent_text, list_dissents, list_item_roll_ids
from bot.features.people.own_records import load_own_listings
from bot.framework.acting import FIELD, Acting, ActingFor
from bot.framework.callbacks import Callback
from bot.framework.forms.draft import Answers
from bot.framework.forms.questions import single_question_form
from bot.framework.forms.reviews import Review
from bot.framework.messages import MessageKind
from bot.framework.permissions import Permission
from bot.framework.policies import object_ids
from bot.framework.records import access, authorship
from bot.framework.records.models import Audience, Subject
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Block,
    Button,
    Callout,
    Heading,
    Marker,
    Quoted,
    Row,
    Screen,
    Table,
    Text,
    by_channel,
    screen,
)
from bot.lib.parsing.text import paragraph_parser
from bot.lib.refusal import Refusal

MAX_DISSENT_CHARS = 1000
MAX_NOTICES_PER_DAY = 3
DISSENT_FORM = single_question_form(
    "dissent", paragraph_parser(MAX_DISSENT_CHARS), is_irreversible=True
)
ITEM_DISSENT_FORM = replace(DISSENT_FORM, name="item_dissent")


def _has_dissent(context: Context, _person_id: int, subject: Subject) -> bool:
    return bool(list_dissents(context, access.load(context, subject)))


DISSENT = MessageKind("dissent", before_send=_has_dissent)

routes = Routes(Permission.REPRESENT, section=callbacks.ShowDecisions, marker=Marker.DOCUMENT)


def _list_roll_ids(request: Request, ballot: Ballot) -> list[int]:
    return [entry.organisation_id for entry in load_accessible_box(request, ballot).roll]


def _list_item_roll_ids(request: Request, agenda_item: AgendaItem) -> list[int]:
    return list_item_roll_ids(request, agenda_item)


def _list_dissent(request: Request, callback: Callback) -> list[object]:
    """Return what a press could withdraw: any dissent, until it names an organisation."""
    [(record_type, record_id)] = object_ids(callback).items()
    subject = access.load(request, Subject(record_type, record_id))
    dissents = list_dissents(request, subject)
    if organisation_id := getattr(callback, FIELD):
        dissents = [each for each in dissents if each.organisation_id == organisation_id]
    return [(each.text, each.author_id) for each in dissents]


_ON_ROLL = Acting(among=_list_roll_ids, rests_on=_list_dissent)
_ON_MEETING_ROLL = Acting(among=_list_item_roll_ids, rests_on=_list_dissent)


@routes.page(callbacks.ChooseDissent)
def choose_subject(request: Request, minutes: Meeting) -> Screen:
    rows = []
    for ballot in request.store.ballots.list_for_meeting(minutes.id):
        if ballot.opened_at:
            rows.append(Row(show_wording(ballot), link=callbacks.AddDissent(ballot.id, 0)))
    for item in request.store.agenda.list_for(minutes.id):
        if list_item_roll_ids(request, item):
            title = Text.of("dissent-to-typed", title=item.title)
            rows.append(Row(title, link=callbacks.AddItemDissent(item.id, 0)))
    content: Block = Table(rows, lambda row: row)
    if not rows:
        content = Callout("neutral", Text("dissent-to-nothing"), text=Text("dissent-write-instead"))
    return screen(
        Heading(Text("dissent-to-which"), eyebrow=Text("dissent-button")),
        content,
        buttons=[Button(Text("form-back"), show_meeting(minutes)).as_back()],
        source=callbacks.ChooseDissent(minutes.id),
    )


def _show(request: Request, callback: Callback) -> Screen:
    """Show a card through its route, since this package may not import `ballots` or `minutes`."""
    return request.app.routes[type(callback)].handler(request, callback)


def _find_dissent(
    context: Context, subject: Ballot | AgendaItem, organisation_id: int
) -> Dissent | None:
    for dissent in list_dissents(context, subject):
        if dissent.organisation_id == organisation_id:
            return dissent
    return None


def _new_dissent(request: Request, acting_for: ActingFor, answers: Answers) -> Dissent:
    """Return the dissent of a submitted form, without what it is about."""
    return Dissent(
        ballot_id=None,
        organisation_id=acting_for.organisation_id,
        organisation=acting_for.name,
        text=answers["text"],
        author_id=request.actor.id,
        is_entered=acting_for.is_entered,
        at=request.now,
    )


def _notice(dissent: Dissent, subject: Ballot | AgendaItem) -> Screen:
    if isinstance(subject, Ballot):
        question = subject.question
        label = Text("minutes-to-ballot")
        show: Callback = callbacks.ShowBallot(subject.id)
    else:
        question = subject.title
        label = Text("minutes-open")
        show = callbacks.ShowMinutes(subject.meeting_id)
    notice = screen(
        Text("dissent-notice"),
        Heading(show_question(question)),
        Quoted(dissent_text(dissent)),
        buttons=[Button(by_channel(chat=label, elsewhere=Text("record-open")), show)],
    ).marked(Marker.DOCUMENT)
    return notice.reworded_for_email(
        Heading(show_question(question), eyebrow=Text("email-kind-dissent")),
        Text("email-dissent"),
        Callout("neutral", None, text=dissent_text(dissent)),
    )


def _review(dissent: Dissent, subject: Ballot | AgendaItem) -> Review:
    # The card is built here, since an author who keeps rewording sends no more notices.
    return Review(
        Text("dissent-review"),
        Text("dissent-review-readers"),
        cards=lambda _rehearsal: [_notice(dissent, subject)],
    )


def _announce(
    request: Request, dissent: Dissent, subject: Ballot | AgendaItem, *, key: str
) -> None:
    """Tell the organisation's people, the meeting's chair and secretary, and staff.

    An author who keeps rewording is never refused, but after a few notices no more are sent.
    """
    store = request.store
    about = Subject.of(subject)
    quota_key = f"{about.type} {about.id} {dissent.organisation_id} {request.actor.id}"
    try:
        request.use_daily_quota("dissent notice", quota_key, MAX_NOTICES_PER_DAY)
    except Refusal:
        return
    meeting = store.meetings.get(subject.meeting_id)
    audience = Audience(
        [dissent.organisation_id], [*meeting.officer_ids, *store.organisers.list_ids()]
    )
    request.notify_all(
        store.copies.list_addressees(audience),
        _notice(dissent, subject),
        kind=DISSENT,
        key=key,
        about=subject,
        exclude_id=request.actor.id,
    )


def _find_changeable(
    request: Request, subject: Ballot | AgendaItem, organisation_id: int
) -> Dissent | None:
    """Return an organisation's dissent, if it has one, after checking that the user may change it.

    Raises:
        Refusal: If the organisation wrote it itself, and the user is neither its author nor a
            colleague who may change it.
    """
    dissent = _find_dissent(request, subject, organisation_id)
    if dissent is None or not dissent.is_written_by_another(request.actor.id):
        return dissent
    if isinstance(subject, Ballot):
        _check_has_own_vote(request, subject, dissent)
    else:
        _check_was_listed(request, dissent)
    return dissent


def _check_has_own_vote(request: Request, ballot: Ballot, dissent: Dissent) -> None:
    """Refuse unless the user could cast the organisation's own vote and is not staff.

    So staff cannot remove a dissent, even by listing themselves or somebody new.
    """
    box = request.store.votes.load_part(ballot.id, [dissent.organisation_id], request.actor.id)
    [entry] = box.roll
    is_colleague = find_source(request, ballot, box, entry) is VoteSource.OWN
    if not is_colleague or is_staff_in(request, ballot, request.actor.id):
        raise Refusal("dissent-is-own", name=dissent.organisation)


def _check_was_listed(request: Request, dissent: Dissent) -> None:
    """Refuse unless the user was listed when a dissent was written, and has not been staff since.

    This is the rule where there is no ballot to say whose vote would be own.
    """
    is_staff = request.store.votes.has_been_organiser(request.actor.id, since=dissent.at)
    for listing in load_own_listings(request):
        is_colleague = (
            listing.organisation_id == dissent.organisation_id and listing.listed_at <= dissent.at
        )
        if is_colleague and not is_staff:
            return
    raise Refusal("dissent-to-item-is-own", name=dissent.organisation)


def _prefill(request: Request, subject: Ballot | AgendaItem, acting_for: ActingFor) -> Answers:
    dissent = _find_changeable(request, subject, acting_for.organisation_id)
    return {"text": dissent.text} if dissent else {}


def _redraw(context: Context, subject: Ballot | AgendaItem) -> None:
    """Redraw the pages that show a dissent: those of its meeting, and of its decisions."""
    redraw_business(context, subject.meeting_id)
    if isinstance(subject, AgendaItem):
        for decision in context.store.decisions.list_typed(subject.meeting_id):
            context.redraw_cards(decision, only_pages=True)
    elif voted := context.store.decisions.find_for_ballot(subject.id):
        context.redraw_cards(voted, only_pages=True)


def _save(request: Request, subject: Ballot | AgendaItem, dissent: Dissent) -> None:
    """Save and announce a dissent, replacing the organisation's earlier one."""
    _find_changeable(request, subject, dissent.organisation_id)
    request.store.dissents.save(dissent)
    _redraw(request, subject)
    about = {Subject.of(subject).type: subject.id}
    key = request.audit("dissent saved", **about, organisation=dissent.organisation_id)
    _announce(request, dissent, subject, key=key)


def _withdraw(request: Request, subject: Ballot | AgendaItem, organisation_id: int) -> None:
    if dissent := _find_changeable(request, subject, organisation_id):
        request.store.dissents.delete(dissent)
        _redraw(request, subject)
        about = {Subject.of(subject).type: subject.id}
        request.audit("dissent withdrawn", **about, organisation=organisation_id)
        if dissent.is_written_by_another(request.actor.id):
            author = Audience(person_ids=[dissent.author_id])
            authorship.tell_author(request, author, Text("dissent-withdrawn-by-colleague"), subject)


# To a ballot


def show_ballot(request: Request, ballot: Ballot) -> Screen:
    return _show(request, callbacks.ShowBallot(ballot.id))


def prefill_dissent(request: Request, ballot: Ballot, acting_for: ActingFor) -> Answers:
    return _prefill(request, ballot, acting_for)


def review_dissent(
    request: Request, ballot: Ballot, acting_for: ActingFor, answers: Answers
) -> Review:
    return _review(_new_dissent(request, acting_for, answers), ballot)


@routes.form(
    callbacks.AddDissent,
    DISSENT_FORM,
    refresh=show_ballot,
    initial=prefill_dissent,
    preview=review_dissent,
    acting=_ON_ROLL,
)
def save_dissent(
    request: Request, ballot: Ballot, acting_for: ActingFor, answers: Answers
) -> Screen:
    dissent = replace(_new_dissent(request, acting_for, answers), ballot_id=ballot.id)
    _save(request, ballot, dissent)
    return show_ballot(request, ballot).prepend(Text("dissent-saved"))


@routes.button(WithdrawDissent, refresh=show_ballot, acting=_ON_ROLL, rests_on=_list_dissent)
def withdraw_dissent(request: Request, ballot: Ballot, acting_for: ActingFor) -> Screen:
    _withdraw(request, ballot, acting_for.organisation_id)
    return show_ballot(request, ballot).prepend(Text("dissent-withdrawn"))


# To what was resolved without a vote


def show_minutes(request: Request, agenda_item: AgendaItem) -> Screen:
    return _show(request, callbacks.ShowMinutes(agenda_item.meeting_id))


def prefill_item_dissent(
    request: Request, agenda_item: AgendaItem, acting_for: ActingFor
) -> Answers:
    return _prefill(request, agenda_item, acting_for)


def review_item_dissent(
    request: Request, agenda_item: AgendaItem, acting_for: ActingFor, answers: Answers
) -> Review:
    return _review(_new_dissent(request, acting_for, answers), agenda_item)


@routes.form(
    callbacks.AddItemDissent,
    ITEM_DISSENT_FORM,
    refresh=show_minutes,
    initial=prefill_item_dissent,
    preview=review_item_dissent,
    acting=_ON_MEETING_ROLL,
)
def save_item_dissent(
    request: Request, agenda_item: AgendaItem, acting_for: ActingFor, answers: Answers
) -> Screen:
    dissent = replace(_new_dissent(request, acting_for, answers), agenda_item_id=agenda_item.id)
    _save(request, agenda_item, dissent)
    return show_minutes(request, agenda_item).prepend(Text("dissent-saved"))


@routes.button(
    callbacks.WithdrawItemDissent,
    refresh=show_minutes,
    acting=_ON_MEETING_ROLL,
    rests_on=_list_dissent,
)
def withdraw_item_dissent(
    request: Request, agenda_item: AgendaItem, acting_for: ActingFor
) -> Screen:
    _withdraw(request, agenda_item, acting_for.organisation_id)
    return show_minutes(request, agenda_item).prepend(Text("dissent-withdrawn"))


FEATURE = routes.feature()
