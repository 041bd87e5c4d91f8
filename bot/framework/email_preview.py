"""Shows staff the email that a form or a button would send, before they send it.

A route switches it on with `email_preview=EmailPreview()`. The route's own handler runs inside a
savepoint, the email channel writes one of the messages that were queued, and all is rolled back.
So the preview cannot differ from what is sent, and a feature has no code for it. That is safe
because a handler acts only on the database: workers send its messages after the commit.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING, Annotated, TypeVar

from bot.framework import dates
from bot.framework.callbacks import Callback, CallbackCodec
from bot.framework.forms.engine import Draft
from bot.framework.rendered import RenderedScreen
from bot.framework.request import JobContext, Request
from bot.framework.screen import (
    Block,
    Button,
    EmailBody,
    Facts,
    Heading,
    Icon,
    Marker,
    Markup,
    Meta,
    Quoted,
    Screen,
    Text,
    joined,
    screen,
)
from bot.lib.address import EMAIL, TELEGRAM
from bot.lib.refusal import Refusal

if TYPE_CHECKING:
    from storage.emails import NewDelivery

T = TypeVar("T")


@dataclass(frozen=True)
class EmailPreview:
    """Declares that a form or a button writes to many, so that staff may see the email first."""

    job: str = ""
    """The kind of job that sends the message, if the handler may leave that for later."""
    further_job: str = ""
    """The kind of a second such job."""
    when: Callable[[Request, Draft], bool] = lambda _request, _draft: True
    """Whether a form sends anything. A page without a review asks before it has the answers."""
    no_email_key: str = "email-preview-nobody"
    """The locale key of the message that is shown if nothing would be sent after all."""


@dataclass(frozen=True)
class SampleEmail:
    """One recipient's email, without any link that works."""

    subject: str
    body: EmailBody


class PreviewEmail(Callback, tag="em"):
    """Show the email that another button would send."""

    action: Annotated[str, 60]
    """That button, encoded."""


def preview_button(codec: CallbackCodec, send: Callback) -> Button:
    """Return "Preview the email" for a button. Without mail, the renderer leaves it out."""
    return Button(Text("email-preview-button"), PreviewEmail(codec.encode(send)))


def is_offered(request: Request, draft: Draft) -> bool:
    """Return whether the user may preview the email of this form."""
    preview = request.app.forms[draft.form].email_preview
    if preview is None or EMAIL not in request.app.channels:
        return False
    return request.actor.is_organiser and preview.when(request, draft)


def show_email(
    request: Request, preview: EmailPreview, send: Callable[[], object], buttons: Sequence[Button]
) -> Screen:
    """Return the screen with the email that `send` queues, and undo all that it did.

    Raises:
        Refusal: If `send` refuses, or writes to nobody.
    """
    with rolled_back(request):
        deliveries = _list_deliveries(request, preview, send)
        if not deliveries:
            raise Refusal(preview.no_email_key)
        blocks = _describe(request, deliveries)
    return screen(*blocks, buttons=buttons).marked(Marker.MESSAGE)


class _RollBackError(Exception):
    """Leaves a savepoint whose work has gone well, but is not to be kept."""


@contextmanager
def rolled_back(request: Request) -> Iterator[None]:
    """Undo all that the block writes, whether or not it raises."""
    with suppress(_RollBackError), request.savepoint():
        yield
        raise _RollBackError


def run_with_jobs(request: Request, preview: EmailPreview, send: Callable[[], T]) -> T:
    """Call `send`, then those of the preview's jobs that it schedules. Only for `rolled_back`."""
    store = request.store
    # Those of other records must not run below.
    store.jobs.cancel_all(preview.job, request.now)
    store.jobs.cancel_all(preview.further_job, request.now)
    result = send()
    for job in store.jobs.list_waiting(preview.job) + store.jobs.list_waiting(preview.further_job):
        context = JobContext(
            job.due_at, store, request.app, job.key, job.due_at, rehearsed=request.rehearsed
        )
        request.app.features.jobs[job.kind].handler(context)
    return result


def _list_deliveries(
    request: Request, preview: EmailPreview, send: Callable[[], object]
) -> list[NewDelivery]:
    """Call `send`, then the job that it schedules; return the messages of the commonest kind.

    Other kinds are asides, such as the notice of a new body that is formed for an election.
    """
    store = request.store
    last_id = store.emails.find_last_delivery_id()
    run_with_jobs(request, preview, send)

    deliveries = []
    for delivery in store.emails.list_deliveries_after(last_id):
        if delivery.email or _goes_to_telegram(request, delivery):
            deliveries.append(delivery)
    counts = Counter(delivery.kind for delivery in deliveries)
    main_kind = max(counts, key=counts.__getitem__, default=None)
    return [delivery for delivery in deliveries if delivery.kind == main_kind]


def _goes_to_telegram(request: Request, delivery: NewDelivery) -> bool:
    return delivery.has_telegram and TELEGRAM in request.app.channels


def _describe(request: Request, deliveries: Sequence[NewDelivery]) -> list[Block]:
    """Say how many get the message and when, and show it: as an email, unless nobody gets one."""
    emails = [delivery for delivery in deliveries if not _goes_to_telegram(request, delivery)]
    chat_count = len(deliveries) - len(emails)
    sample = _choose_sample(request, emails or deliveries)

    meta = []
    if emails:
        meta.append(Meta(Icon.MAIL, Text.of("email-preview-by-email", count=len(emails))))
    if chat_count:
        meta.append(Meta(Icon.PEOPLE, Text.of("email-preview-by-chat", count=chat_count)))
    if sample.due_at > request.now:
        when = dates.weekday_and_time(request, sample.due_at)
        meta.append(Meta(Icon.CLOCK, Text.of("email-preview-later", when=when)))

    if not emails:
        message = Markup(RenderedScreen.from_json(sample.body).html)
        return [
            Heading(
                Text("email-preview-chat-title"), summary=Text("email-preview-chat"), meta=meta
            ),
            Quoted(Text.of("as-is", text=message)),
        ]
    email = request.app.write_sample_email(request, sample.id)
    return [
        Heading(Text("email-preview-title"), summary=Text("email-preview-unsent"), meta=meta),
        Facts(
            {
                "email-preview-to": joined(sample.name, sample.email),
                "email-preview-subject": email.subject,
            }
        ),
        email.body,
    ]


def _choose_sample(request: Request, deliveries: Sequence[NewDelivery]) -> NewDelivery:
    """Return the first message that is typical: in the user's language, and not a guest's."""
    counts = Counter(delivery.body for delivery in deliveries)

    def rank(delivery: NewDelivery) -> tuple[bool, int, bool]:
        return delivery.language == request.language, counts[delivery.body], bool(delivery.name)

    return max(deliveries, key=rank)
