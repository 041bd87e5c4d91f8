"""Shows "Share my number" under a chat's input field, and removes it afterwards.

Telegram offers that button only there, and only with a new message. The step's other buttons go
there too, so they arrive as typed words. The keyboard stays until another message removes it.
"""

from __future__ import annotations

from dataclasses import replace

from bot.framework.forms import engine, views
from bot.framework.forms.engine import Draft, Question
from bot.framework.request import Request
from bot.framework.screen import Screen, Text, screen
from bot.runtime.inbound.reply import Reply


def adjust_reply(request: Request, earlier: Draft | None, response: Screen, reply: Reply) -> Reply:
    """Add the keyboard to a chat's reply, or a line that removes it.

    Args:
        earlier: The draft that was open before the update.
    """
    # A refusal keeps its buttons in the message: it may offer what no typed word does.
    if response.asks_for_contact and not response.is_refusal:
        translate = request.app.renderer.translator.to_plain_text
        share = translate(Text("form-share-number"), request.language)
        others = [tuple(button.label for button in row) for row in reply.rendered.buttons]
        rendered = replace(reply.rendered, buttons=())
        keyboard = ((share,), *others)
        return replace(reply, rendered=rendered, contact_keyboard=keyboard)

    question = _find_contact_question(request, earlier)
    if earlier is None or question is None:
        return reply
    drafts = request.store.drafts
    if _find_contact_question(request, drafts.find_open(request.actor.id)):
        return reply
    draft = drafts.find(request.actor.id, earlier.form, earlier.subject) or earlier
    line = views.answer_line(question, draft.answers.get(question.key, ""))
    removal = request.render(screen(line), request.language)
    return replace(reply.as_note(), keyboard_removal=removal)


def _find_contact_question(request: Request, draft: Draft | None) -> Question | None:
    """Return the draft's present question if that asks for the user's own number."""
    if draft is None or draft.form not in request.app.forms:
        return None
    question = engine.current_question(request.app.forms[draft.form].form, draft)
    if question and question.asks_own_number:
        return question
    return None
