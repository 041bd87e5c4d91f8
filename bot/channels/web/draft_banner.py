"""The reminder of an unfinished form, which pages show until the user closes it."""

from __future__ import annotations

from dataclasses import dataclass

from bot.framework import dates
from bot.framework.forms import callbacks
from bot.framework.forms.services import list_resumable_drafts
from bot.framework.request import Request
from bot.framework.screen import Capitalised, Text


@dataclass(frozen=True)
class DraftBanner:
    """What the banner says, and the callback data of its three buttons."""

    text: Text
    resume_data: str
    delete_data: str
    hide_data: str


def load_draft_banner(request: Request) -> DraftBanner | None:
    """Describe the user's latest draft that has answers and whose banner they have not closed."""
    encode = request.app.renderer.codec.encode
    for draft in list_resumable_drafts(request):
        if draft.is_banner_hidden or not draft.has_changes:
            continue
        title = Capitalised(request.app.forms[draft.form].form.title)
        day = dates.short_day(request, dates.local_day(request, draft.changed_at or request.now))
        return DraftBanner(
            Text.of("page-unfinished", form=title, day=day),
            resume_data=encode(callbacks.ResumeForm(draft.subject, draft.form)),
            delete_data=encode(callbacks.DeleteDraft(draft.version)),
            hide_data=encode(callbacks.HideDraftBanner(draft.version)),
        )
    return None
