"""The application queue, the review card, and decision notices for applicants."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.applications.rules import WAITING, Application, Case, Kind, findings
from bot.people.applications.views import answers_given, open_button, subject
from bot.people.directory.views import second_thoughts
from bot.people.non_responders.views import silent_button
from bot.people.organisations.rules import Representative, votes_by_default
from bot.ui.feature import Task
from bot.ui.parsing.contacts import shown_phone
from bot.ui.pending_responses import Matter
from bot.ui.screen import PAGE_SIZE, Button, Screen, Tappable, Text, pages, screen


def application_card(
    case: Case, *, may_decide: bool = True, waits_until: datetime | None = None
) -> Screen:
    """Show an application's answers, warnings, and its decision or the decision buttons.

    `effective_at` is when its open proposal takes effect without a second approval.
    """
    application = case.application
    head = Text.of(
        f"admission-{application.kind}",
        number=application.id,
        name=subject(application),
        status=_status(case),
        at=application.sent_at,
    )
    is_waiting = application.status in WAITING
    outcome = _who_decides(case, may_decide=may_decide) if is_waiting else [_decision(case)]
    if waits_until is not None:
        vote = [] if is_waiting else [Text("proposal-open-vote")]
        outcome += [*vote, Text.of("proposal-waits", at=waits_until)]
    said = [head, *answers_given(application), *_checked(case), *_exchange(application), *outcome]
    about = [] if case.decider and may_decide else _participant(case)
    change = second_thoughts(case.admitted, case.proposal) if case.admitted and may_decide else []
    onward = [*change, *_scan(application), *about, [_onward(application)]]
    decisions = _decisions(application) if is_waiting and may_decide else []
    return screen(*said, buttons=[*decisions, *onward])


def _checked(case: Case) -> list[Text]:
    application = case.application
    if not application.answers:
        return []
    lines = [*(Text(f"finding-{one}") for one in findings(application, case.background))]
    lines += [Text.of("finding-double", name=name) for name in case.background.doubles]
    if application.status in WAITING:
        lines += [*map(_rival, case.background.rivals)]
        lines += [Text.of("finding-serves", name=name) for name in case.serves]
    wrong = [Text.of("admission-findings", lines=tuple(lines))] if lines else []
    return [Text(f"admission-checked-{application.kind}"), *wrong]


def _rival(application: Application) -> Text:
    return Text.of(
        "finding-rival",
        number=application.id,
        name=application.answers.get("name", ""),
        position=application.answers.get("position", ""),
    )


def _who_decides(case: Case, *, may_decide: bool) -> list[Text]:
    """Name the colleague who decides, or the representatives whom a claim would replace."""
    if case.decider is not None:
        if may_decide:
            return []
        phone = shown_phone(case.decider.phone)
        return [Text.of("admission-for-colleague", name=case.decider.name, phone=phone)]
    if case.organisation is None:
        return []
    status = Text(f"organisation-status-{case.organisation.status}")
    name = case.organisation.particulars.short_name
    team = tuple(_mandate(one) for one in case.team) or Text("admission-nobody-acts")
    return [Text.of("admission-claim", name=name, status=status, team=team)]


def _mandate(representative: Representative) -> Text:
    phone = shown_phone(representative.phone)
    name, position = representative.name, representative.position
    return Text.of("admission-acts-now", name=name, position=position, phone=phone)


def _exchange(application: Application) -> list[Text]:
    question = (
        [Text.of("admission-question", question=application.question)]
        if application.question
        else []
    )
    reply = [Text.of("admission-reply", reply=application.reply)] if application.reply else []
    return [*question, *reply]


def _status(case: Case) -> Text:
    observes = case.admitted and not case.admitted.votes and case.proposal is None
    return Text(
        "admission-observes" if observes else f"application-status-{case.application.status}"
    )


def _decision(case: Case) -> Text:
    application = case.application
    return Text.of(
        "admission-decision-reason" if application.reason else "admission-decision",
        status=_status(case),
        at=application.decided_at,
        by=case.decided_by or Text("admission-by-nobody"),
        reason=application.reason,
    )


def _decisions(application: Application) -> list[list[Button]]:
    number = application.id
    observing = Button(Text("admission-accept-observing"), callbacks.AcceptObserving(number))
    gets_a_vote = votes_by_default(application.answers.get("cluster_role", ""))
    may_observe = application.kind is Kind.ORGANISATION and gets_a_vote
    return [
        [
            Button(Text("admission-accept"), callbacks.AcceptDeciding(number)),
            Button(Text("admission-ask"), callbacks.Ask(number)),
        ],
        [
            Button(Text("admission-return"), callbacks.Return(number)),
            Button(Text("admission-refuse"), callbacks.RefuseDeciding(number)),
        ],
        *([[observing]] if may_observe else []),
    ]


def _scan(application: Application) -> list[list[Button]]:
    return (
        [[Button(Text("admission-scan"), callbacks.OpenScan(application.id))]]
        if application.answers.get("scan")
        else []
    )


def _participant(case: Case) -> list[list[Button]]:
    if case.organisation is None:
        return []
    return [
        [Button(Text("admission-participant"), callbacks.OpenParticipant(case.organisation.id))]
    ]


def _onward(application: Application) -> Button:
    """Link to the queue, or to the menu if the reviewer may be a representative."""
    is_for_all = application.kind is Kind.JOINING
    return menu_button() if is_for_all else Button(Text("admission-queue"), callbacks.OpenQueue(0))


def matter(application: Application) -> Text:
    """Return the application's number and organisation name, as the topic of an inquiry."""
    return Text.of("application-matter", number=application.id, name=subject(application))


def queue(waiting: Sequence[Application], *, total: int, silent: int, page: int) -> Screen:
    """Show a page of pending applications, and a link to applicants who owe a response."""
    owed = [silent_button(Matter.APPLICATION, 0, "applications-silent-button")] if silent else []
    rows = [[Button(_line(a), callbacks.Open(a.id))] for a in waiting]
    turn = pages(page, is_more=(page + 1) * PAGE_SIZE < total, to=callbacks.OpenQueue)
    said = Text.of("admission-waiting", count=total) if waiting else Text("admission-none")
    return screen(said, buttons=[*rows, turn, owed, [menu_button()]])


def _line(application: Application) -> Text:
    return Text.of(
        "admission-line", kind=application.kind, number=application.id, name=subject(application)
    )


def to_decide(application: Application, until: datetime) -> Task:
    text = Text.of("desk-application", number=application.id, name=subject(application))
    return Task(until, text, _open(application))


def _open(application: Application) -> Button:
    return Button(Text.of("desk-decide", number=application.id), callbacks.Open(application.id))


def promised(due: Sequence[tuple[Case, datetime]]) -> Screen:
    """Remind a reviewer of due and overdue applications, given as (review, deadline)."""
    lines = tuple(
        Text.of(
            "admission-promised-line",
            number=case.application.id,
            name=subject(case.application),
            day=until.date(),
            decider=_silent(case),
        )
        for case, until in due[:PAGE_SIZE]
    )
    buttons = [[_open(case.application)] for case, _ in due[:PAGE_SIZE]]
    queue_ = (
        [Button(Text("admission-queue"), callbacks.OpenQueue(0))] if len(due) > PAGE_SIZE else []
    )
    text = Text.of("admission-promised", count=len(due), lines=lines)
    return screen(text, buttons=[*buttons, queue_, [menu_button()]])


def _silent(case: Case) -> Text | str:
    if case.decider is None:
        return ""
    phone = shown_phone(case.decider.phone)
    return Text.of("admission-promised-by", name=case.decider.name, phone=phone)


def scan(application: Application) -> Screen:
    """Return a screen with the application's power of attorney scan attached."""
    text = Text.of("admission-scan-of", number=application.id)
    return Screen(
        (text,),
        ((Button(Text("admission-open"), callbacks.Open(application.id)),),),
        document=application.answers["scan"],
    )


def reply_arrived(application: Application) -> Screen:
    text = Text.of(
        "admission-replied",
        number=application.id,
        name=subject(application),
        reply=application.reply,
    )
    return screen(text, buttons=[[Button(Text("admission-open"), callbacks.Open(application.id))]])


def asked(application: Application) -> Screen:
    """Show the applicant the reviewer's question, with a button to reply."""
    reply = Button(Text("application-give-reply"), callbacks.GiveReply(application.id))
    return _tell("application-asked", application, reply)


def returned(application: Application) -> Screen:
    """Tell the applicant what to correct."""
    correct = Button(Text("application-correct"), callbacks.Correct(application.id))
    return _tell("application-returned", application, correct)


def refused(application: Application) -> Screen:
    return _tell("application-refused", application, open_button(application))


def _tell(key: str, application: Application, button: Button) -> Screen:
    said = {"question": Tappable(application.question), "reason": Tappable(application.reason)}
    text = Text.of(key, number=application.id, name=subject(application), **said)
    return screen(text, buttons=[[button]])
