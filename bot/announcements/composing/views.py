"""The announcement as recipients see it, and the screens for preparing it."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime

from bot.announcements import callbacks
from bot.announcements.composing.rules import (
    LONGEST_CAPTION,
    Importance,
    Reach,
    Scope,
    Topic,
    opening,
)
from bot.announcements.overview.rules import Announcement, State
from bot.announcements.preferences.views import below_button
from bot.announcements.sending.rules import Progress
from bot.home.inquiries import views as inquiries_views
from bot.home.inquiries.rules import Kind
from bot.people.organisations.cluster_roles import CLUSTER_ROLES
from bot.people.organisations.rules import Organisation
from bot.quiet_hours import HOURS
from bot.refusal import Refusal
from bot.ui.feature import Task
from bot.ui.forms.views import Complete, Leave
from bot.ui.i18n import refused
from bot.ui.parsing.rich_text import length, words
from bot.ui.screen import Button, Markup, Screen, Text, in_rows, pages, screen

EXCERPT = 24

PAGE = 8


def card_button(announcement: Announcement) -> Button:
    """Return the button that opens the staff's card of the announcement."""
    return Button(Text("announcements-open"), callbacks.OpenCard(announcement.id))


def desk_row(announcement: Announcement, text: Text) -> Task:
    """Return a task without a deadline whose button opens the announcement's card."""
    label = Text.of("announcements-waits-open", number=announcement.number)
    return Task(None, text, Button(label, callbacks.OpenCard(announcement.id)))


def named(announcement: Announcement) -> Text:
    """Return the announcement's number, state and first words."""
    state, start = Text(f"announcements-state-{announcement.state}"), _start(announcement)
    return Text.of("announcements-row", number=announcement.number, state=state, start=start)


def _start(announcement: Announcement) -> str:
    start = " ".join(words(announcement.html).split())
    return start if len(start) <= EXCERPT else f"{start[:EXCERPT].rstrip()}…"


def subject(announcement: Announcement) -> Text:
    """Return the announcement's number and first words, for referring to it elsewhere."""
    return Text.of("announcements-subject", number=announcement.number, start=_start(announcement))


def wording(announcement: Announcement) -> Text:
    """Return the full text under its heading, which notes late sending or a correction."""
    late, corrected = announcement.meant_for, announcement.corrected_at
    heading = (
        Text.of("writing-heading", number=announcement.number),
        *([Text.of("writing-late", at=late)] if late else []),
        *([Text.of("writing-corrected", at=corrected)] if corrected else []),
    )
    return Text.of("writing-message", heading=heading, text=Markup(announcement.html))


def message(announcement: Announcement, acknowledged_at: datetime | None = None) -> Screen:
    """Return the message that a recipient gets, with its files and buttons.

    `acknowledged_at`, in local time, is shown on the acknowledgement button.
    """
    buttons = copy_buttons(announcement, acknowledged_at)
    return Screen((wording(announcement),), buttons, document=announcement.file)


def own(written: Mapping[str, object]) -> Text:
    """Format an announcement or correction (keys id, at, html) for a personal data export."""
    number, html = str(written["id"]), str(written["html"])
    return Text.of("kept-announcement", number=number, at=written["at"], text=Markup(html))


def is_under_file(announcement: Announcement) -> bool:
    """Return whether there is exactly one file and the text fits in its caption."""
    has_one_file = len(announcement.file.split()) == 1
    return has_one_file and length(announcement.html) <= LONGEST_CAPTION


def copy_buttons(
    announcement: Announcement, acknowledged_at: datetime | None = None
) -> tuple[tuple[Button, ...], ...]:
    """Return the button rows: acknowledge (if required), ask a question, preferences.

    `acknowledged_at`, in local time, replaces the label of the acknowledgement button.
    """
    ask = (inquiries_views.ask_button(Kind.ANNOUNCEMENT, announcement.id), below_button())
    if not announcement.asks_acknowledgement:
        return (ask,)
    label = Text("acknowledgements-acknowledge")
    if acknowledged_at:
        day, clock = acknowledged_at.date(), f"{acknowledged_at:%H:%M}"
        label = Text.of("acknowledgements-done", day=day, clock=clock)
    return ((Button(label, callbacks.Acknowledge(announcement.id)),), ask)


def tried_out(announcement: Announcement) -> Screen:
    """Return the note that follows a test copy and says that it was a test."""
    text = Text.of("writing-was-test", number=announcement.number)
    return screen(text, buttons=[[card_button(announcement)]])


def sure_to_drop(announcement: Announcement) -> Screen:
    yes = Button(Text("writing-drop-yes"), callbacks.DropForGood(announcement.id))
    said = Text.of("writing-drop-sure", number=announcement.number)
    return screen(said, buttons=[[yes], [card_button(announcement)]])


def preview(announcement: Announcement) -> Screen:
    """Return the recipients' message with staff buttons; a draft gets editing buttons."""
    buttons: tuple[tuple[Button, ...], ...] = ((card_button(announcement),),)
    if announcement.state is State.COMPOSED:
        rewrite = Button(Text("writing-rewrite"), callbacks.Rewrite(announcement.id))
        drop = Button(Text("writing-drop"), callbacks.Drop(announcement.id))
        go_on = Button(Text("writing-go-on"), callbacks.GoOn(announcement.id))
        on = card_button(announcement) if announcement.audience else go_on
        attach = Button(Text("writing-attach"), callbacks.Attach(announcement.id))
        buttons = ((on,), (rewrite, attach), (drop,))
    return replace(message(announcement), buttons=buttons, permanent=True)


def as_it_was(announcement: Announcement, refusal: Refusal) -> Screen:
    """Return the reason for the refusal and a note that the announcement is unchanged."""
    text = Text.of("writing-as-it-was", number=announcement.number)
    return screen(refused(refusal), text, buttons=[[card_button(announcement)]])


def what_for(announcement: Announcement, version: int) -> Screen:
    """Ask whether the author's new text extends the announcement, replaces it, or neither."""
    add = Button(Text("writing-add"), Complete(version))
    instead = Button(Text("writing-instead"), callbacks.TakeLast(version))
    neither = Button(Text("writing-neither"), Leave(version))
    text = Text.of("writing-what-for", number=announcement.number)
    return screen(text, buttons=[[add, instead], [neither]])


def ask_button(announcement: Announcement) -> Button:
    key = "audiences-change" if announcement.audience else "audiences-choose"
    return Button(Text(key), callbacks.AskAudience(announcement.id))


def scope(announcement: Announcement) -> Text:
    """Return the card line naming the audience: everybody, a role or selected organisations."""
    if announcement.audience is Scope.ROLE:
        role = Text(f"cluster-role-{announcement.cluster_role}")
        return Text.of("audiences-to-role", role=role)
    key = f"audiences-to-{announcement.audience}"
    return Text.of(key, organisations=announcement.chosen)


def reached(announcement: Announcement, reach: Reach) -> list[Text]:
    """Return the card lines on how many would and would not receive the announcement."""
    counts = {"people": reach.people, "organisations": reach.organisations}
    silent = Text.of("audiences-silent", organisations=reach.silent)
    return [
        *([Text("audiences-voting-only")] if announcement.voting_only else []),
        Text.of("audiences-reach", **counts, unreachable=reach.unreachable, absent=reach.absent),
        *([silent] if reach.silent else []),
    ]


def question(announcement: Announcement, keys: Sequence[str]) -> Screen:
    """Return the ways to choose recipients, including each registered `Audience` key."""
    number = announcement.id
    narrow = callbacks.Wanted.OUT if announcement.voting_only else callbacks.Wanted.IN
    label = "audiences-voting-ticked" if announcement.voting_only else "audiences-voting-unticked"
    buttons = [
        Button(Text("audiences-everybody"), callbacks.TakeEverybody(number)),
        Button(Text("audiences-role"), callbacks.AskRole(number)),
        Button(Text("audiences-competence"), callbacks.AskCompetence(number)),
        Button(Text("audiences-chosen"), callbacks.OpenChoice(number, 0)),
        *(Button(Text(f"audiences-{key}"), callbacks.AskOption(number, key)) for key in keys),
        Button(Text(label), callbacks.Narrow(number, narrow)),
        card_button(announcement),
    ]
    text = Text.of("audiences-question", number=announcement.number)
    return screen(text, buttons=in_rows(buttons, width=1))


def options(announcement: Announcement, key: str, found: Sequence[tuple[int, Text]]) -> Screen:
    """Return a button for each (id, label) of a meeting or announcement in `options`."""
    rows = [
        [Button(label, callbacks.TakeOption(announcement.id, option, key))]
        for option, label in found
    ]
    text = Text(f"audiences-which-{key}" if found else f"audiences-none-{key}")
    return screen(text, buttons=[*rows, [ask_button(announcement)]])


def roles(announcement: Announcement) -> Screen:
    """Return a button for each cluster role to which the announcement can be addressed."""
    take = [
        Button(Text(f"cluster-role-{r}"), callbacks.TakeRole(announcement.id, r))
        for r in CLUSTER_ROLES
    ]
    back = [card_button(announcement)]
    return screen(Text("audiences-which-role"), buttons=[*in_rows(take), back])


def choice(
    announcement: Announcement,
    found: Sequence[Organisation],
    chosen: Collection[int],
    *,
    page: int,
) -> Screen:
    """Return a page of recipient checkboxes; an item beyond PAGE_SIZE signals a next page."""
    rows = [[_tick(announcement, o, page, is_in=o.id in chosen)] for o in found[:PAGE]]
    is_more = len(found) > PAGE
    turn = pages(page, is_more=is_more, to=lambda at: callbacks.OpenChoice(announcement.id, at))
    label = Text.of("audiences-done", organisations=len(chosen))
    done = [Button(label, callbacks.TakeChosen(announcement.id))] if chosen else []
    back = [card_button(announcement)]
    return screen(Text("audiences-which-organisations"), buttons=[*rows, turn, done, back])


def _tick(
    announcement: Announcement, organisation: Organisation, page: int, *, is_in: bool
) -> Button:
    key = "audiences-ticked" if is_in else "audiences-unticked"
    wanted = callbacks.Wanted.OUT if is_in else callbacks.Wanted.IN
    label = Text.of(key, name=organisation.particulars.short_name)
    return Button(label, callbacks.Choose(announcement.id, organisation.id, page, wanted))


def lines(announcement: Announcement, reach: Reach, now: datetime) -> list[Text]:
    """Return the card lines on importance, topic, quiet hours delay and muted recipients."""
    moment = announcement.due_at or now
    opens = opening(announcement.importance, moment, now.tzinfo or UTC)
    quiet = "importance-planned-quiet" if announcement.due_at else "importance-now-quiet"
    topic = Text(f"topic-{announcement.topic}")
    return [
        Text.of(f"importance-is-{announcement.importance}", topic=topic, **HOURS),
        *([Text.of(quiet, at=opens)] if opens else []),
        *([Text.of("importance-muted", people=reach.muted)] if reach.muted else []),
    ]


def choices(announcement: Announcement) -> list[Button]:
    is_urgent = announcement.importance is Importance.URGENT
    other = Importance.NORMAL if is_urgent else Importance.URGENT
    topic = Text.of("importance-topic", topic=Text(f"topic-{announcement.topic}"))
    return [
        Button(Text(f"importance-make-{other}"), callbacks.Rank(announcement.id, other)),
        Button(topic, callbacks.AskTopic(announcement.id)),
    ]


def send_label(announcement: Announcement, now: datetime) -> Text:
    """Return "send now", or "send later" if quiet hours apply at the local time `now`."""
    waits = opening(announcement.importance, now, now.tzinfo or UTC)
    return Text("importance-send-later" if waits else "sending-now")


def is_waiting(announcement: Announcement, progress: Progress, now: datetime) -> bool:
    """Return whether a sent announcement has messages waiting for quiet hours to end."""
    is_early = announcement.opens_at is not None and now < announcement.opens_at
    return bool(is_early and announcement.state is State.SENT and progress.waiting)


def sure(announcement: Announcement, reach: Reach) -> Screen:
    """Ask for confirmation of an urgent announcement, giving the number of recipients."""
    yes = [
        Button(
            Text("importance-yes-urgent"),
            callbacks.SendUrgent(announcement.id, announcement.version),
        )
    ]
    back = [card_button(announcement)]
    text = Text.of("importance-sure", number=announcement.number, people=reach.people)
    return screen(text, buttons=[yes, back])


def topics(announcement: Announcement) -> Screen:
    buttons = [
        Button(Text(f"topic-{topic}"), callbacks.FileUnder(announcement.id, topic))
        for topic in Topic
    ]
    back = [card_button(announcement)]
    asked = Text.of("importance-which-topic", number=announcement.number)
    return screen(asked, buttons=[*in_rows(buttons), back])
