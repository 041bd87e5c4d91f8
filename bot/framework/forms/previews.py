"""Shows the email that submitting a draft would send; see `bot.framework.email_preview`."""

from __future__ import annotations

from functools import partial

from bot.framework.email_preview import show_email
from bot.framework.feature import FormRoute
from bot.framework.forms import engine, services
from bot.framework.forms.callbacks import ResumeForm
from bot.framework.forms.engine import Draft
from bot.framework.request import Request
from bot.framework.screen import Button, Screen, Text
from bot.lib.refusal import Refusal


def preview_draft(request: Request, route: FormRoute, draft: Draft) -> Screen:
    """Show the email of a saved draft, or else the question that submitting would ask again."""
    if route.email_preview is None or not request.actor.is_organiser:
        raise Refusal("button-expired")
    if obstacle := services.check_complete_draft(request, route, draft):
        return obstacle
    submission = engine.to_submission(route.form, draft)
    back = Button(Text("form-back"), ResumeForm(draft.subject, draft.form)).as_back()
    buttons = [services.submit_button(request, draft), back]
    if route.form.is_edit:  # its "Save" would not say that this email goes
        buttons[0] = Button(Text("record-save-and-tell"), buttons[0].callback)
    submit = partial(route.submit, request, submission)
    try:
        return show_email(request, route.email_preview, submit, buttons)
    except engine.QuestionNeededError as needed:
        return services.ask_needed_question(request, draft, needed)
