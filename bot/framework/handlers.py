"""The routes that belong to no domain: paging, confirming, acting for others, forms."""

from __future__ import annotations

from bot.framework.acting import PickOrganisation, show_picker
from bot.framework.callbacks import ShowMoreButtons, ShowPage
from bot.framework.confirmation import Confirm
from bot.framework.feature import Feature, FreeMessage, merge_features
from bot.framework.forms import handlers as forms
from bot.framework.permissions import Permission
from bot.framework.policies import decode_and_authorise
from bot.framework.records import handlers as records
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Screen
from bot.framework.stamps import list_grounds
from bot.lib.parsing.rich_text import strip_html
from bot.lib.refusal import require_target

routes = Routes(Permission.USE_OWN_DATA)


@routes.page(ShowPage, permission=Permission.PUBLIC)
@routes.page(ShowMoreButtons, permission=Permission.PUBLIC)
def show_source(request: Request, callback: ShowPage | ShowMoreButtons) -> Screen:
    """Build a screen again, for the renderer to show another part of it."""
    source = decode_and_authorise(request, callback.source)
    return request.app.routes[type(source)].read_only_handler(request, source)


def show_current_state(request: Request, callback: Confirm) -> Screen:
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


@routes.page(PickOrganisation)
def pick_organisation(request: Request, callback: PickOrganisation) -> Screen:
    return show_picker(request, callback)


def filter_picker(request: Request, callback: PickOrganisation, message: FreeMessage) -> Screen:
    return show_picker(request, callback, strip_html(message.content.html))


_HOOKS = Feature(text_handlers={PickOrganisation: filter_picker})
FEATURE = merge_features([forms.FEATURE, records.FEATURE, routes.feature(hooks=_HOOKS)])
