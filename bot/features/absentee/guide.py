"""The guide to legal forms, and the comparison of those that a ballot offers."""

from __future__ import annotations

from bot.features.absentee.callbacks import (
    NewLegalFormBallot,
    ShowComparedForm,
    ShowGuide,
    ShowLegalForm,
)
from bot.features.absentee.legal_forms import LegalForm, load_guide
from bot.features.absentee.proposals import propose_kind
from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import LEGAL_FORM_TITLES
from bot.features.assembly.models import Ballot
from bot.features.ballots.forms import LEGAL_FORM
from bot.features.ballots.links import card_button
from bot.framework.forms.callbacks import ResumeForm
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Block,
    Button,
    ChatOnly,
    Column,
    Facts,
    Heading,
    Marker,
    NotInChat,
    Row,
    Screen,
    Sidebar,
    Table,
    Text,
    by_channel,
    lines,
    screen,
)
from bot.lib.refusal import Refusal

routes = Routes(Permission.READ, section=callbacks.ShowBallots, marker=Marker.BALLOT)


@routes.page(ShowGuide, path="/legal-forms")
def show_guide(request: Request) -> Screen:
    guide = load_guide()
    language = request.language

    def to_row(form: LegalForm) -> Row:
        return Row(
            form.short_name[language],
            [by_channel(elsewhere=form.summary[language])],
            link=ShowLegalForm(guide.forms.index(form)),
        )

    buttons = []
    if request.actor.is_organiser:
        put_to_vote = Button(Text("guide-put-to-vote"), NewLegalFormBallot())
        buttons.append(put_to_vote.as_primary())
    buttons.append(
        Button(
            by_channel(chat=Text("form-back"), elsewhere=Text("menu-ballots")),
            callbacks.ShowBallots(),
        ).as_back()
    )
    return screen(
        Heading(Text("guide"), summary=Text("guide-body")),
        Table(guide.forms, to_row),
        Sidebar(Text.of("as-is", text=guide.disclaimer[language])),
        buttons=buttons,
        source=ShowGuide(),
    )


@routes.page(ShowLegalForm, path="/legal-forms/{}")
def show_legal_form(request: Request, index: int) -> Screen:
    return screen(
        *_describe_form(request, index),
        buttons=[
            Button(
                by_channel(chat=Text("form-back"), elsewhere=Text("guide-back")),
                ShowGuide(),
            ).as_back()
        ],
        source=ShowLegalForm(index),
    )


def _describe_form(request: Request, index: int) -> list[Block]:
    guide = load_guide()
    language = request.language
    if index >= len(guide.forms):
        raise Refusal("button-expired")
    form = guide.forms[index]
    facts = {
        "guide-founders": form.founders[language],
        "guide-governance": form.governance[language],
        "guide-profit": form.profit[language],
        "guide-member_liability": form.member_liability[language],
        "guide-exit": form.exit[language],
        "guide-laws": "; ".join(law[language] for law in form.laws),
    }
    return [
        Heading(
            form.name[language],
            summary=Text.of("guide-form", summary=form.summary[language]),
        ),
        Facts(facts),
        Sidebar(Text.of("as-is", text=guide.disclaimer[language])),
    ]


@routes.page(
    callbacks.CompareLegalForms,
    permission=Permission.SEE_MEETINGS,
    path="/ballots/{}/legal-forms",
    allows_email_link=True,
)
def compare_forms(request: Request, ballot: Ballot) -> Screen:
    """Show the forms that a ballot offers side by side, to anybody who can see the ballot."""
    guide = load_guide()
    language = request.language
    offered_keys = set(ballot.option_keys)
    forms = [form for form in guide.forms if form.id in offered_keys]

    def show_form(form: LegalForm) -> ShowComparedForm:
        return ShowComparedForm(ballot.id, guide.forms.index(form))

    def to_page_row(form: LegalForm) -> Row:
        cells = (form.summary[language], form.profit[language], form.founders[language])
        more = Button(Text("guide-more"), show_form(form))  # a link would hide cells on a phone
        return Row(form.short_name[language], cells, buttons=[more])

    columns = [
        Column(Text("guide-column-form")),
        Column(Text("guide-summary")),
        Column(Text("guide-profit")),
        Column(Text("guide-founders"), is_main=False),
    ]
    buttons = [card_button(ballot).as_back()]
    if request.has_permission(Permission.READ):
        buttons.append(Button(Text("guide-to-forms"), ShowGuide()).as_back().chat_only())
    return screen(
        Heading(Text("guide-comparison"), summary=by_channel(chat=Text("guide-is-no-advice"))),
        NotInChat(
            Table(forms, to_page_row, columns), Text.of("as-is", text=guide.disclaimer[language])
        ),
        ChatOnly(lines(*map(_describe_briefly, forms))),
        buttons=buttons,
        source=callbacks.CompareLegalForms(ballot.id),
    )


def _describe_briefly(form: LegalForm) -> Text:
    return Text.of("guide-in-brief", form=form.id, name=LEGAL_FORM_TITLES.get(form.id))


@routes.button(callbacks.CompareAllLegalForms, refresh=show_guide)
def compare_all_forms(_request: Request, callback: callbacks.CompareAllLegalForms) -> Screen:
    back = Button(Text("form-back"), ResumeForm(callback.form_subject, callback.form_name))
    forms = [form for form in load_guide().forms if form.id in LEGAL_FORM_TITLES]
    return screen(
        Heading(Text("guide-comparison"), summary=Text("guide-is-no-advice")),
        lines(*map(_describe_briefly, forms)),
        buttons=[back.as_back()],
    ).marked(Marker.BALLOT)


@routes.page(
    ShowComparedForm,
    permission=Permission.SEE_MEETINGS,
    path="/ballots/{}/legal-forms/{}",
    allows_email_link=True,
)
def show_compared_form(request: Request, ballot: Ballot, index: int) -> Screen:
    compare = Button(Text("guide-back-to-comparison"), callbacks.CompareLegalForms(ballot.id))
    return screen(
        *_describe_form(request, index),
        buttons=[card_button(ballot), compare.as_back()],
        source=ShowComparedForm(ballot.id, index),
    )


@routes.button(
    NewLegalFormBallot, only_opens=True, permission=Permission.MANAGE, refresh=show_guide
)
def propose_legal_forms(request: Request) -> Screen:
    return propose_kind(request, LEGAL_FORM)


FEATURE = routes.feature()
