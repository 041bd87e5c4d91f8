"""The routes that belong to no domain: paging, confirming, previews, acting for others, forms."""

from __future__ import annotations

from functools import partial

from bot.framework.acting import PickOrganisation, show_picker
from bot.framework.callbacks import ShowMoreButtons, ShowPage
from bot.framework.confirmation import Confirm
from bot.framework.email_preview import PreviewEmail, show_email
from bot.framework.feature import Feature, FreeMessage, merge_features
from bot.framework.forms import handlers as forms
from bot.framework.forms.callbacks import SubmitForm
from bot.framework.permissions import Permission
from bot.framework.policies import decode_and_authorise
from bot.framework.records import handlers as records
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Screen, Text
from bot.framework.stamps import list_grounds
from bot.lib.address import EMAIL
from bot.lib.parsing.rich_text import strip_html
from bot.lib.refusal import Refusal, require_target

routes = Routes(Permission.USE_OWN_DATA)


@routes.page(ShowPage, permission=Permission.PUBLIC)
@routes.page(ShowMoreButtons, permission=Permission.PUBLIC)
def show_source(request: Request, callback: ShowPage | ShowMoreButtons) -> Screen:
    """Build a screen again, for the renderer to show another part of it."""
    source = decode_and_authorise(request, callback.source)
    return request.app.routes[type(source)].read_only_handler(request, source)


def show_current_state(request: Request, callback: Confirm | PreviewEmail) -> Screen:
    action = decode_and_authorise(request, callback.action)
    return request.app.routes[type(action)].read_only_handler(request, action)


def _list_confirmed_grounds(request: Request, callback: Confirm) -> list[object]:
    return list_grounds(request, decode_and_authorise(request, callback.action))


@routes.button(Confirm, refresh=show_current_state, rests_on=_list_confirmed_grounds)
def run_confirmed(request: Request, callback: Confirm) -> Screen:
    """Act if the confirmation would still read the same; otherwise ask again."""
    action = decode_and_authorise(request, callback.action)
    handler = require_target(request.app.routes[type(action)].confirmed_handler)
    return handler(request, action, callback.digest)


@routes.button(
    PreviewEmail,
    only_opens=True,
    permission=Permission.MANAGE,
    refresh=show_current_state,
    required_channel=EMAIL,
)
def preview_email(request: Request, callback: PreviewEmail) -> Screen:
    """Show the email that a button would send, with that button and the way back.

    Only a route that declares it may be tried out. Trying "Close now" would reveal a count.
    """
    action = decode_and_authorise(request, callback.action)
    if EMAIL not in request.app.channels:
        raise Refusal("button-expired")
    if isinstance(action, SubmitForm):
        return forms.preview_form(request, action)
    declared_action = action
    if isinstance(action, Confirm):
        declared_action = decode_and_authorise(request, action.action)
    preview = require_target(request.app.routes[type(declared_action)].email_preview)

    buttons = [Button(Text("email-preview-send"), action).as_primary()]
    if origin := show_current_state(request, callback).source:
        buttons.append(Button(Text("form-back"), origin).as_back())
    press = partial(request.app.routes[type(action)].handler, request, action)
    return show_email(request, preview, press, buttons)


@routes.page(PickOrganisation)
def pick_organisation(request: Request, callback: PickOrganisation) -> Screen:
    return show_picker(request, callback)


def filter_picker(request: Request, callback: PickOrganisation, message: FreeMessage) -> Screen:
    return show_picker(request, callback, strip_html(message.content.html))


_HOOKS = Feature(text_handlers={PickOrganisation: filter_picker})
FEATURE = merge_features([forms.FEATURE, records.FEATURE, routes.feature(hooks=_HOOKS)])
