"""The routes of polls, and their record type."""

from __future__ import annotations

from functools import partial

from bot.features.assembly import callbacks
from bot.features.assembly.views import body_name
from bot.features.inbox.callbacks import SendToOrganisers
from bot.features.people.reachability import describe_audience, warn_of_unreached
from bot.features.polls import cards, forms, rules, services, tally, views
from bot.features.polls.callbacks import (
    UNTICK,
    AnswerPoll,
    ClosePoll,
    NewDatePoll,
    NewOpinionPoll,
    ShowPollAnswers,
    ShowPollFor,
)
from bot.features.polls.models import Poll
from bot.framework.acting import Acting, ActingFor, list_response
from bot.framework.confirmation import Confirmation
from bot.framework.feature import CommandPlace, Feature
from bot.framework.forms.draft import Answers
from bot.framework.forms.reading import TEXTS_KEY
from bot.framework.forms.rehearsal import commonest_notice
from bot.framework.forms.reviews import Review
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.permissions import Permission
from bot.framework.policies import Policy
from bot.framework.records.awaited import is_awaited_from
from bot.framework.records.declaration import (
    Editing,
    Messages,
    RecordType,
    Removal,
    Rescheduling,
    Responding,
    Searching,
)
from bot.framework.records.editing import created
from bot.framework.records.filing import Filing
from bot.framework.request import Context, JobContext, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Closing,
    Heading,
    Icon,
    Marker,
    ReplyKind,
    Screen,
    Text,
    lines,
    screen,
)
from bot.framework.stamps import HarmlessEntry
from bot.lib.refusal import Refusal, refuse_if_cancelled


def _read_answers(request: Request, answers: Answers, old: Poll | None = None) -> Poll:
    poll = forms.from_answers(request, answers, old)
    if not services.list_member_ids(request, poll.body_id):
        raise Refusal("poll-nobody-to-ask")
    return poll


def _save_edit(request: Request, poll: Poll, answers: Answers) -> None:
    services.save(request, poll, _read_answers(request, answers, poll))


def _warn_of_edit(request: Request, poll: Poll, answers: Answers) -> list[Text]:
    """Say how many answers an edit drops, and whether it leaves too few people for totals.

    Answers go with their options, or with the organisations that are no longer asked.
    """
    edited = forms.from_answers(request, answers, poll)
    is_open = edited.is_open(request.now)
    member_ids = services.list_member_ids(request, edited.body_id)
    dropped_count = 0
    left_out_count = 0
    for answer in request.store.polls.list_answers(poll.id):
        if is_open and answer.keys and answer.organisation_id not in member_ids:
            left_out_count += 1
        elif rules.surviving_marks(poll, edited, answer.keys) != answer.keys:
            dropped_count += 1
    warnings = services.warn_of_late_deadline(request, edited)
    if dropped_count:
        warnings.append(Text.of("poll-edit-drops", count=dropped_count))
    if left_out_count:
        warnings.append(Text.of("poll-edit-leaves-out", count=left_out_count))
    if (edited.is_anonymous, edited.body_id) != (poll.is_anonymous, poll.body_id):
        warnings += services.warn_of_no_totals(request, edited)
    return warnings


def _becomes_card(request: Request, poll: Poll) -> bool:
    """Only the card knows who may see an anonymous answer, so it replaces an answered notice."""
    if not poll.is_open(request.now):
        return True
    return poll.is_anonymous and not is_awaited_from(request, request.actor.id, poll)


def _list_scheduled_ids(context: Context) -> list[int]:
    return context.store.polls.list_open_ids(context.now)


POLL = RecordType[Poll](
    model=Poll,
    wording=lambda poll: (poll.question, poll.titles, poll.allows_several, poll.is_anonymous),
    load=lambda context, poll_id: context.store.polls.find(poll_id),
    policy=Policy(any_object={Permission.READ, Permission.MANAGE}),
    title=lambda poll: poll.question,
    show=callbacks.ShowPoll,
    show_list=callbacks.ShowBallots(),
    editing=Editing(
        permission=Permission.MANAGE,
        form=forms.EDITED_FORM,
        to_answers=forms.to_answers,
        editable=forms.list_editable,
        always_told=forms.list_always_told,
        save=_save_edit,
        warn_of_edit=_warn_of_edit,
        move_key=forms.DEADLINE,
    ),
    removal=Removal(
        delete=services.delete,
        is_relied_on=services.is_answered,
        cancel=services.cancel,
        cancel_wording="plan",
    ),
    messages=Messages(
        audience=services.audience,
        notice=views.notice,
        becomes_card=_becomes_card,
        is_notice_obsolete=services.is_closed,
        useful_until=lambda poll: poll.closes_at,
    ),
    responding=Responding(
        entry_button=views.entry_button,
        list_answers=views.list_given_answers,
        warn_of_reply=views.warn_of_reply,
        filing=Filing(
            services.list_filing_options,
            services.file_answer,
            services.list_marks,
            services.restore_marks,
        ),
    ),
    rescheduling=Rescheduling(list_scheduled_ids=_list_scheduled_ids),
    searching=Searching(
        list_entries=lambda request: request.store.polls.list_search_entries(),
        label="search-kind-poll",
        position=100,
        icon=Icon.VOTE,
    ),
)

routes = Routes(Permission.READ, section=callbacks.ShowBallots, marker=Marker.POLL)


def show_polls(request: Request) -> Screen:
    """Show the Ballots section, which lists polls too."""
    section = callbacks.ShowBallots()
    return request.app.routes[type(section)].handler(request, section)


@routes.page(callbacks.ShowPoll, path="/polls/{}", allows_email_link=True)
def show_poll(request: Request, poll: Poll) -> Screen:
    return cards.poll_card(request, poll)


@routes.page(ShowPollFor, path="/polls/{}/answers/{}", allows_email_link=True)
def show_poll_for(request: Request, poll: Poll, organisation_id: int) -> Screen:
    """Show one organisation's options, or the card if that has them or the user may not answer."""
    answers = request.store.polls.list_answers(poll.id)
    own_answers = services.list_own_answers(request, poll, answers)
    own_ids = [answer.organisation_id for answer in own_answers]
    may_answer = organisation_id in services.list_answerable(request, poll, answers)
    if not may_answer or own_ids == [organisation_id]:
        return show_poll(request, poll)
    return cards.options_screen(request, poll, answers, organisation_id)


@routes.page(ShowPollAnswers, path="/polls/{}/answers", allows_email_link=True)
def show_answers(request: Request, poll: Poll) -> Screen:
    if not cards.may_see_turnout(request, poll):
        return show_poll(request, poll)
    return cards.answers_screen(request, poll)


def _list_asked_ids(request: Request, poll: Poll) -> list[int]:
    """Return the organisations among which "For which organisation?" chooses."""
    refuse_if_cancelled(poll)
    if not poll.is_open(request.now):
        raise Refusal("poll-is-closed")
    asked_ids = request.store.polls.list_asked_ids(poll.id)
    if poll.is_anonymous:  # staff enter no answers
        return list(set(asked_ids).intersection(request.list_own_ids()))
    return asked_ids


def _list_replaced_marks(request: Request, poll: Poll, callback: AnswerPoll) -> list[object]:
    """Return who else has answered for the organisation, and the marks that a press would erase.

    Where several options can be marked, the others stay, so quick marks do not outdate each other.
    """
    entries = list_response(request, callback)
    load = partial(request.store.polls.load_answers_by_id, poll.id)
    answer = request.load_once(("poll answers", poll.id), load).get(callback.acting_for)
    marks = answer.keys if answer else frozenset()
    erased = marks - rules.updated_marks(poll, marks, callback.option, is_ticked=True)
    by_others = [entry for entry in entries if not isinstance(entry, HarmlessEntry)]
    if by_others or rules.takes_several(poll):
        return [*by_others, *sorted(erased)]
    return entries


@routes.button(
    AnswerPoll,
    refresh=show_poll,
    acting=Acting(among=_list_asked_ids, by_contacts=True, rests_on=_list_replaced_marks),
    is_answer=True,
    allows_email_link=True,
)
def answer_poll(
    request: Request, poll: Poll, acting_for: ActingFor, option: int, effect: int
) -> Screen:
    services.answer(request, poll, acting_for, option, effect)
    toast = Text("poll-mark-removed" if effect == UNTICK else "poll-answer-recorded")
    return show_poll_for(request, poll, acting_for.organisation_id).with_toast(toast)


def _confirm_closing(request: Request, poll: Poll) -> Confirmation | None:
    """Ask only if the poll is anonymous. A later deadline opens any other poll again."""
    if not (poll.is_anonymous and poll.is_open(request.now)):
        return None
    heading = Heading(Text("poll-close-sure"), summary=poll.question)
    no_reopening = Text("poll-cannot-reopen")
    if tally.has_enough_respondents(request, poll):
        return Confirmation([heading, no_reopening], Text("poll-close"))
    warning = Text("poll-would-have-no-totals")
    return Confirmation([heading, no_reopening, warning], Text("poll-close-without-totals"))


@routes.button(ClosePoll, permission=Permission.MANAGE, refresh=show_poll, confirm=_confirm_closing)
def close_poll(request: Request, poll: Poll) -> Screen:
    if poll.is_open(request.now):
        services.close(request, poll)
    return show_poll(request, POLL.get(request, poll.id)).shown_as(ReplyKind.CARD)


def describe_sending(request: Request, answers: Answers) -> Review:
    poll = forms.from_answers(request, answers)
    member_ids = services.list_member_ids(request, poll.body_id)
    body = request.store.bodies.get(poll.body_id)
    recipients = Text.of("poll-to", body=body_name(body))
    return Review(
        Text("poll-review"),
        describe_audience(request, recipients, len(member_ids), request.now),
        cards=commonest_notice,
        edits=(
            {
                forms.QUESTION: Text("label-poll_question"),
                forms.DATES: Text("label-poll_dates"),
                forms.OPTIONS: Text("label-poll_options"),
            },
            {forms.DEADLINE: Text("label-poll_until"), forms.SEVERAL: Text("label-poll_several")},
        ),
        quoted_keys=answers.keys(),
        warnings=[
            *warn_of_unreached(request, member_ids),
            *services.warn_of_no_totals(request, poll),
            *services.warn_of_late_deadline(request, poll),
        ],
    )


@routes.form(
    callbacks.NewPoll,
    forms.POLL_FORM,
    permission=Permission.MANAGE,
    refresh=show_polls,
    preview=describe_sending,
    command="poll",
    command_place=CommandPlace(61),
)
def submit_poll(request: Request, answers: Answers) -> Screen:
    return created(request, POLL, services.add(request, _read_answers(request, answers)))


@routes.part(SendToOrganisers)
def warn_under_message(request: Request) -> Screen:
    """Warn whoever types "No" while an anonymous poll awaits their answer."""
    if request.actor.is_organiser:
        return screen()
    for response in request.store.responses.list_awaited_from(request.actor.id):
        if response.subject.type != POLL.name:
            continue
        poll = POLL.get(request, response.subject.id)
        if warning := views.warn_of_reply(poll):
            named = Text.of("poll-anonymous-is-awaited", question=poll.question)
            return screen(Closing(lines(named, warning)))
    return screen()


@routes.button(NewDatePoll, permission=Permission.MANAGE, refresh=show_polls)
def start_date_poll(request: Request) -> Screen:
    return _start(request, forms.DATE)


@routes.button(NewOpinionPoll, permission=Permission.MANAGE, refresh=show_polls)
def start_opinion_poll(request: Request) -> Screen:
    return _start(request, forms.OPINION)


def _start(request: Request, kind: str) -> Screen:
    """Open the form with its kind chosen, or offer a draft in which something was typed."""
    draft = request.store.drafts.find(request.actor.id, forms.POLL_FORM.name, 0)
    if draft and draft.answers.keys() & {forms.QUESTION, TEXTS_KEY}:
        return open_form_with_defaults(request, forms.POLL_FORM)
    return open_form_with_defaults(request, forms.POLL_FORM, answers={forms.KIND: kind})


def close_at_deadline(job: JobContext) -> None:
    poll = job.store.polls.find(int(job.key))
    if poll and not poll.cancel_reason:
        services.close(job, poll)


routes.job(
    services.CLOSING_JOB,
    close_at_deadline,
    Text("failed-job-close-poll"),
    about="poll",
    is_closing=True,
)
routes.job(
    services.REDRAW_JOB, services.drop_past_date, Text("failed-job-redraw-poll"), about="poll"
)
routes.job(
    services.MEMBERS_JOB, services.update_members, Text("failed-job-send-poll"), about="poll"
)

_HOOKS = Feature(on_members_changed=(services.schedule_member_updates,))

FEATURE = routes.feature(POLL, hooks=_HOOKS)
