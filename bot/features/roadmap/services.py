"""Adding, changing and reporting on action items. `news` tells people of it."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from datetime import date

from bot.features.people.reachability import warn_of_unreached
from bot.features.roadmap import forms, lifecycle, news, pasted_plan, rules
from bot.features.roadmap.models import ActionItem, ActionItemStage, Report, State
from bot.framework.acting import ActingFor
from bot.framework.dates import short_day
from bot.framework.forms.draft import Answers, Draft
from bot.framework.forms.questions import MOVE_REASON
from bot.framework.forms.rehearsal import commonest_notice
from bot.framework.forms.reviews import Review
from bot.framework.records import authorship, editing, responses
from bot.framework.records.declaration import TellingChoice, type_of
from bot.framework.records.filing import Reply
from bot.framework.records.models import Action, Audience, Subject
from bot.framework.request import Context, Request
from bot.framework.screen import Screen, Text
from bot.lib.refusal import Refusal


def review_item(request: Request, answers: Answers) -> Review:
    """Word the review of a new item, with the message that its owners will get, if any."""
    if forms.is_list(answers):
        return pasted_plan.review(request, answers[forms.TEXT])
    item = forms.from_answers(request, answers)
    owner_ids = []
    quoted_keys = [forms.TEXT, forms.DUE, forms.RESULT]
    if item.organisation_id:
        owner_ids.append(item.organisation_id)
        quoted_keys.append(forms.ASSIGNEE)  # the name says that it is an organisation or a person
    warnings = [Text("roadmap-is-public"), *warn_of_unreached(request, owner_ids)]
    if namesake := pasted_plan.KnownMilestones(request).describe_namesake(item):
        warnings.insert(0, namesake)
    return Review(
        Text.of("roadmap-item-review", text=item.text),
        cards=commonest_notice,
        quoted_keys=quoted_keys,
        warnings=warnings,
    )


def create(request: Request, item: ActionItem, *, is_published: bool = True) -> Screen:
    """Save and journal a new item, and return its card. For the arguments, see `add`."""
    item = add(request, item, is_published=is_published)
    return editing.created(request, type_of(request, item), item.id)


def create_all(request: Request, items: Iterable[ActionItem]) -> None:
    """Save and journal new items without drawing their cards."""
    for item in items:
        saved = add(request, item)
        editing.announce_created(request, type_of(request, saved), saved.id)


def add(request: Request, item: ActionItem, *, is_published: bool = True) -> ActionItem:
    """Save a new item and return it. Only its assignees hear that it was added.

    Args:
        is_published: False for an item of a meeting whose minutes are still to be issued.
    """
    if is_published:
        stage = rules.stage_to_remember(item, request.today)
        item = replace(
            item, published_on=request.today, notified_stage=stage, notified_due=item.due
        )
    item_id = request.store.action_items.add(item)
    return lifecycle.save(request, replace(item, id=item_id), is_new=True)


def save_edit(request: Request, old: ActionItem, answers: Answers) -> None:
    """Save an edited item. Former assignees are told, and a new owner is asked for a report."""
    new = forms.from_answers(request, answers, old)
    if new.due != old.due:
        new = replace(new, is_due_chosen=True)
    has_same_owner = (
        new.organisation_id == old.organisation_id and new.is_for_everybody == old.is_for_everybody
    )
    if not has_same_owner or new.person_id != old.person_id:
        news.tell_withdrawn(request, old, is_deleted=False)
        # What was still to be told to the former owner is not for the new one.
        request.store.changes.take_to_tell(Subject.of(old))
        new = replace(new, is_assignee_notified=False, private_reason_id=None)
    if new.is_open and not has_same_owner:
        request.store.responses.delete_all(Subject.of(old))
        new = replace(new, is_reported=False, has_owner_left_project=False)
        if new.notified_stage is ActionItemStage.REPORTED:
            new = replace(new, notified_stage=new.stage(request.today))
    is_moved_to_past = new.due != old.due and new.stage(request.today) is ActionItemStage.OVERDUE
    if is_moved_to_past and new.notified_stage in {ActionItemStage.PLANNED, ActionItemStage.SOON}:
        new = replace(
            new, notified_stage=ActionItemStage.OVERDUE
        )  # a correction of the record is no news
    if old.is_backdated and new.is_open and new.due != old.due:  # nobody has heard of it yet
        stage = rules.stage_to_remember(new, request.today)
        new = replace(new, notified_stage=stage, notified_due=new.due)
    lifecycle.save(request, new)


def offer_to_tell_everybody(
    context: Context, item: ActionItem, changed: Answers
) -> TellingChoice | None:
    """Ask whether all are to hear of a milestone's new date, or of its corrected result or day."""
    if _is_moved(context, item, changed):
        no_key = "action-tell-nobody"
        if item.organisation_id and not item.is_for_observer:  # the bot gives an observer no dates
            no_key = "action-tell-owner"
        question = Text("action-tell-of-move")
        if item.is_move_public:
            question = Text("action-tell-of-second-move")
        return TellingChoice(question, "action-tell-all", no_key)
    if _corrects_news(item, changed):
        return TellingChoice(Text("action-tell-of-result"))
    return None


def keep_telling_choice(request: Request, old: ActionItem, changed: Answers, draft: Draft) -> None:
    """Note who is to hear of a saved edit and of its reason; see `offer_to_tell_everybody`.

    A reason replaces only an earlier one for the same audience, so both may wait to be told.
    """
    item = request.store.action_items.get(old.id)
    is_for_all = not draft.control.is_silent
    reason_id = None
    if item.published_on and forms.DUE in changed and draft.answers.get(MOVE_REASON):
        reason_id = request.store.changes.list_for(Subject.of(item))[0].id

    if is_for_all and _is_moved(request, old, changed):
        public_reason_id = reason_id or item.public_reason_id
        item = replace(item, is_move_public=True, public_reason_id=public_reason_id)
    elif is_for_all and _corrects_news(old, changed):
        item = replace(item, notified_stage=ActionItemStage.REPORTED, is_move_public=True)
    elif reason_id:
        item = replace(item, private_reason_id=reason_id)
    if item.is_open and item.is_assignee_notified and item.due == item.notified_due:
        item = item.without_untold_move()
    request.store.action_items.update(item)


def _is_moved(context: Context, item: ActionItem, changed: Answers) -> bool:
    """Return whether a milestone gets a coming date, of which otherwise not all would hear."""
    is_coming = changed.get(forms.DUE, "") >= context.today.isoformat()
    is_planned = item.is_milestone and item.awaits_report and not item.is_backdated
    is_given_to_all = changed.get(forms.ASSIGNEE) == forms.AssigneeKind.EVERYBODY
    return is_coming and is_planned and not (item.is_for_everybody or is_given_to_all)


def _corrects_news(item: ActionItem, changed: Answers) -> bool:
    was_told = item.is_milestone and item.notified_stage is ActionItemStage.DONE
    is_corrected = bool(changed.keys() & {forms.DONE_ON, forms.ACHIEVED_RESULT})
    return was_told and is_corrected and not rules.is_history(item)


def review_result(_request: Request, action_item: ActionItem, answers: Answers) -> Review:
    """Quote the news of a reached milestone, or say that nobody will get any."""
    question = Text.of("action-done-review", text=action_item.text)
    edits = [{forms.DONE_ON: Text("action-other-day")}]
    if rules.is_history(replace(action_item, done_on=forms.read_done_on(answers))):
        return Review(question, Text("action-is-history"), edits=edits)
    return Review(
        question,
        Text("action-done-review-told"),
        cards=commonest_notice,
        edits=edits,
        quoted_keys=(forms.ACHIEVED_RESULT,),
    )


def label_confirmation(request: Request, answers: Answers) -> Text:
    """Name the day on the review's button, so that she never confirms a proposed day unseen."""
    day = date.fromisoformat(answers[forms.DONE_ON])
    return Text.of("action-done-that-day", day=short_day(request, day))


def mark_reached(
    request: Request, item: ActionItem, answers: Answers, decision_id: int | None = None
) -> None:
    """Close a milestone with its result and day. Its history keeps when they were entered."""
    reached = replace(item, achieved_result=answers.get(forms.ACHIEVED_RESULT) or None)
    lifecycle.close(request, reached, decision_id, day=forms.read_done_on(answers))
    request.store.changes.add(
        Subject.of(item),
        Action.EDITED,
        request.actor.id,
        request.now,
        field=forms.DONE_ON,
        new_value=answers[forms.DONE_ON],
    )


def is_relied_on(context: Context, item: ActionItem) -> bool:
    """Return whether it is in the minutes, was completed by a decision or has a report."""
    is_minuted = item.agenda_item_id and item.published_on
    return bool(is_minuted or item.decision_id or context.store.action_items.list_reports(item.id))


def delete(request: Request, item: ActionItem) -> None:
    news.tell_withdrawn(request, item, is_deleted=True)
    request.store.action_items.delete(item.id)
    request.redraw_cards(news.ROADMAP)
    # Another milestone's news may name this one as the next.
    request.store.cards.mark_stale_of_type(Subject.of(item).type, request.now)


def cancel(request: Request, item: ActionItem, _reason: str) -> None:
    lifecycle.save(
        request, replace(item, state=State.CANCELLED, done_on=None, achieved_result=None)
    )


# Reports


def check_is_open(item: ActionItem) -> None:
    if item.state is State.DONE:
        raise Refusal("action-is-done")
    if item.state is State.CANCELLED:
        raise Refusal("action-is-cancelled")


def list_reporting_ids(context: Context, action_item: ActionItem) -> list[int]:
    """Return the organisations that may report now; refuse if it is done or cancelled."""
    check_is_open(action_item)
    return news.list_owner_ids(context, action_item)


def add_report(
    request: Request,
    item: ActionItem,
    acting_for: ActingFor,
    reply: Reply,
    done_on: date | None = None,
    *,
    is_public: bool,
) -> Report:
    """Save a report and return it. For `is_public`, see `Report`."""
    report = Report(
        action_item_id=item.id,
        organisation_id=acting_for.organisation_id,
        html=reply.html,
        files=" ".join(reply.files),
        is_entered=acting_for.is_entered,
        at=reply.sent_at,
        done_on=done_on,
        is_public=is_public,
    )
    report = replace(report, id=request.store.action_items.add_report(report))
    mark_reported(request, item, acting_for)
    return report


def mark_reported(request: Request, item: ActionItem, acting_for: ActingFor) -> None:
    """Note that an organisation has done its part.

    The last missing report closes an ordinary item. A milestone waits for staff to confirm it.
    """
    repository = request.store.action_items
    if item.is_for_observer:  # it was not asked, so no response awaits this answer
        due_at = lifecycle.deadline(request, item)
        request.store.responses.add_all(Subject.of(item), [acting_for.organisation_id], due_at)
    responses.mark_answered(request, item, acting_for)
    item = repository.get(item.id)
    if item.is_reported:
        item = replace(
            item,
            notified_stage=ActionItemStage.REPORTED,
            notified_due=item.due,
            is_assignee_notified=True,
        )
        repository.update(item)
        if not item.is_milestone:
            lifecycle.close(request, item)


def list_filing_options(context: Context, item: ActionItem) -> dict[int, Text]:
    """Return the answers as which staff can file a reply from the inbox, by option number."""
    if item.is_open and news.list_owner_ids(context, item):
        return {1: Text("report-file-as")}
    return {}


def file_reply(
    request: Request, item: ActionItem, acting_for: ActingFor, reply: Reply, _option: int
) -> Subject:
    """Store an item of the inbox as its sender's report."""
    if acting_for.organisation_id not in list_reporting_ids(request, item):
        raise Refusal("action-not-theirs")
    for report in request.store.action_items.list_reports(item.id):
        is_own = report.organisation_id == acting_for.organisation_id and not report.is_entered
        if is_own and report.at > reply.sent_at:
            raise Refusal("filing-answered-since")
    report = add_report(request, item, acting_for, reply, is_public=item.has_public_reports)
    editing.created(request, type_of(request, report), report.id)
    return Subject.of(report)


def list_editable_in_report(request: Request, report: Report) -> list[str]:
    if authorship.may_rewrite(request, report):
        return list(forms.report_to_answers(report))
    return []


def _tell_of_report(request: Request, report: Report, news_text: Text) -> None:
    item = request.store.action_items.get(report.action_item_id)
    authorship.tell_author(request, Audience([report.organisation_id]), news_text, item)


def save_report(request: Request, report: Report, answers: Answers) -> None:
    """Save an edited report. The organisation is told if staff have changed their entry."""
    edited = replace(
        report,
        html=answers[forms.REPORT_TEXT],
        files=answers[forms.REPORT_FILES],
        done_on=forms.read_done_on(answers),
        is_entered=not request.may_act_for(report.organisation_id),
    )
    request.store.action_items.update_report(edited)
    if edited.is_entered:
        _tell_of_report(request, report, Text("report-entry-changed"))
    request.redraw_cards(Subject("action_item", report.action_item_id))  # its news quotes it
    request.redraw_cards(news.ROADMAP)


def delete_report(request: Request, report: Report) -> None:
    """Delete a report and, if it was its organisation's only one, ask for a report again.

    An item that its reports had closed is reopened for that. Any other closed item stays closed.
    """
    repository = request.store.action_items
    organisation_id = report.organisation_id
    repository.delete_report(report.id)
    if not authorship.may_rewrite(request, report):
        _tell_of_report(request, report, Text("report-was-deleted"))
    item = repository.get(report.action_item_id)
    request.redraw_cards(item)  # its news quotes the report
    request.redraw_cards(news.ROADMAP)
    other_reports = repository.list_reports(item.id)
    if any(other.organisation_id == organisation_id for other in other_reports):
        return
    if not item.is_open:
        was_closed_by_reports = (
            item.state is State.DONE and item.is_reported and not item.is_milestone
        )
        if not was_closed_by_reports or organisation_id not in news.list_owner_ids(request, item):
            return

    responses.undo_entry(request, item, organisation_id)
    request.store.responses.clear(Subject.of(item), [organisation_id])
    item = replace(repository.get(item.id), state=State.OPEN, done_on=None, achieved_result=None)
    if item.notified_stage in {ActionItemStage.REPORTED, ActionItemStage.DONE}:
        item = replace(item, notified_stage=item.stage(request.today))
    lifecycle.save(request, item)
