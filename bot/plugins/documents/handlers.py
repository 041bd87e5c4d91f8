"""The routes and record types of documents and their versions. Reviews are in `review`."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator
from dataclasses import replace
from functools import partial

from bot.features.absentee.proposals import propose
from bot.features.assembly.ballot_subjects import BallotSubject
from bot.features.assembly.callbacks import ShowBallot
from bot.features.assembly.models import Ballot
from bot.features.ballots.callbacks import ShowBallotSubject
from bot.features.home.views import menu_button
from bot.features.inbox.callbacks import SendToOrganisers
from bot.features.minutes.callbacks import ShowAllMinutes
from bot.framework.confirmation import Confirmation
from bot.framework.dates import until_day
from bot.framework.feature import Feature, MenuSection, merge_features
from bot.framework.forms.draft import Answers, FormState
from bot.framework.forms.questions import YES, to_picked_id, yes_or_no
from bot.framework.menu import list_tabs
from bot.framework.messages import MessageKind
from bot.framework.permissions import Permission
from bot.framework.records import copies
from bot.framework.records.cards import card
from bot.framework.records.declaration import (
    Editing,
    Messages,
    RecordType,
    Removal,
    Responding,
    Searching,
)
from bot.framework.records.editing import created
from bot.framework.records.files import file_table
from bot.framework.records.models import Audience, SearchEntry
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    Callout,
    Facts,
    Heading,
    Icon,
    Marker,
    Meta,
    NotInChat,
    Row,
    Screen,
    Table,
    Text,
    screen,
)
from bot.lib.refusal import Refusal, refuse_if_cancelled
from bot.plugins.documents import (
    callbacks,
    form_reviews,
    forms,
    from_message,
    policies,
    services,
    uploads,
    views,
)
from bot.plugins.documents.models import (
    Document,
    DocumentVersion,
    Review,
    VersionStatus,
)
from bot.plugins.documents.repository import DocumentRepository
from bot.plugins.documents.review import handlers as review_handlers
from bot.plugins.documents.review import services as reviews

BALLOT_SUBJECT_KIND = "document"
"""The `subject_kind` of a ballot that adopts a version. Its `subject_id` is the version's."""
UPLOADED = MessageKind("version uploaded", permission=Permission.MANAGE)


def _list_editable(request: Request, version: DocumentVersion) -> Collection[str]:
    keys = [forms.NOTE]
    if not services.is_version_relied_on(request, version):
        keys.append(forms.FILE)
    if request.actor.is_organiser:
        keys.append(forms.SEND)
    return keys


def _document_to_answers(document: Document) -> Answers:
    return {forms.TITLE: document.title, forms.DRAFTER: to_picked_id(document.drafter_id)}


def _version_to_answers(version: DocumentVersion) -> Answers:
    send = yes_or_no(version.is_sent)
    return {forms.FILE: version.file, forms.NOTE: version.note, forms.SEND: send}


def _document_audience(_context: Context, document: Document) -> Audience:
    if document.drafter_id is None:
        return Audience([])
    return Audience([document.drafter_id])


def _find_review_of_document(context: Context, document: Document) -> Review | None:
    return reviews.find_latest(context, document.id)


def _find_review_of_version(context: Context, version: DocumentVersion) -> Review | None:
    """Return the version's own review or, failing that, the latest review of its document."""
    review = reviews.find_for_version(context, version)
    return review or reviews.find_latest(context, version.document_id)


def _list_search_entries(request: Request) -> Iterator[SearchEntry]:
    documents = request.store.use(DocumentRepository)
    return documents.list_search_entries(
        request.list_acting_ids(), is_staff=request.actor.is_organiser
    )


DOCUMENT = RecordType[Document](
    model=Document,
    load=lambda context, document_id: context.store.use(DocumentRepository).find(document_id),
    policy=policies.DOCUMENT_POLICY,
    title=lambda document: document.title,
    wording=lambda document: document.title,
    show=callbacks.ShowDocument,
    show_list=callbacks.ShowDocuments(),
    editing=Editing(
        permission=Permission.MANAGE,
        form=forms.DOCUMENT_FORM,
        to_answers=_document_to_answers,
        save=services.save_document,
    ),
    removal=Removal(
        delete=services.remove_document,
        is_relied_on=services.is_document_relied_on,
        cancel=services.remove_document,
        is_permanent=services.is_document_permanent,
    ),
    messages=Messages(
        audience=_document_audience,
        notice=views.drafter_notice,
    ),
    responding=Responding(filing=reviews.filing(_find_review_of_document)),
    searching=Searching(
        list_entries=_list_search_entries,
        label="search-kind-document",
        position=40,
        icon=Icon.FILE,
    ),
)

VERSION = RecordType[DocumentVersion](
    model=DocumentVersion,
    load=lambda context, version_id: context.store.use(DocumentRepository).find_version(version_id),
    policy=policies.VERSION_POLICY,
    title=views.version_title,
    show=callbacks.ShowVersion,
    show_list=callbacks.ShowDocuments(),
    show_parent=lambda version: callbacks.ShowDocument(version.document_id),
    editing=Editing(
        permission=Permission.REPRESENT,
        form=forms.VERSION_FORM,
        to_answers=_version_to_answers,
        editable=_list_editable,
        save=services.save_version,
    ),
    removal=Removal(
        delete=services.remove_version,
        is_relied_on=services.is_version_relied_on,
        cancel=services.remove_version,
        is_permanent=services.is_version_permanent,
    ),
    messages=Messages(audience=services.version_audience, notice=views.version_notice),
    responding=Responding(filing=reviews.filing(_find_review_of_version)),
    files=lambda version: version.file.split(),
)

routes = Routes(Permission.READ, section=callbacks.ShowDocuments, marker=Marker.DOCUMENT)
routes.tab(MenuSection.DOCUMENTS, callbacks.ShowDocuments(), "menu-documents", 1)


@routes.page(callbacks.ShowDocuments, path="/documents", command="documents")
def show_documents(request: Request) -> Screen:
    """List the documents of which the user may read a version, and those that they draft."""
    is_staff = request.actor.is_organiser
    acting_ids = request.list_acting_ids()

    def sees_drafts(record: Document | DocumentVersion) -> bool:
        return is_staff or record.drafter_id in acting_ids

    readable_versions = defaultdict(list)
    repository = request.store.use(DocumentRepository)
    for version in repository.list_all_versions():
        if version.is_public or sees_drafts(version):
            readable_versions[version.document_id].append(version)
    documents = []
    for document in repository.list_all():
        if readable_versions[document.id] or sees_drafts(document):
            documents.append(document)

    def to_row(document: Document) -> Row:
        return views.document_row(request, document, readable_versions[document.id])

    none_yet = Callout("neutral", Text("documents-none"), text=Text("documents-about"))
    listing = Table(documents, to_row, search=Text("documents-search")).or_if_empty(none_yet)
    buttons = []
    if is_staff:
        buttons.append(Button(Text("document-new"), callbacks.NewDocument()).as_primary())
        buttons.append(Button(Text("review-new"), callbacks.NewDocumentReview()))
    buttons += list_tabs(request, callbacks.ShowDocuments())
    buttons.append(Button(Text("minutes-all"), ShowAllMinutes()))
    return screen(
        Heading(Text("menu-documents")),
        listing,
        buttons=[*buttons, menu_button()],
        source=callbacks.ShowDocuments(),
    )


@routes.page(callbacks.ShowDocument, path="/documents/{}", allows_email_link=True)
def show_document(request: Request, document: Document) -> Screen:
    """Show a document with its versions, and the file in force or, failing that, the latest."""
    is_drafter = policies.is_drafter(request, document.drafter_id)
    all_versions = request.store.use(DocumentRepository).list_versions(document.id)
    versions = [version for version in all_versions if version.is_public or is_drafter]
    uncancelled = [version for version in versions if not version.cancel_reason]

    heading = Heading(
        document.title,
        status=views.document_status(document, versions),
        meta=[Meta(Icon.PERSON, views.drafter_text(document))],
    )
    blocks: list[Block | None] = [views.cancellation(document.cancel_reason)]
    buttons = []
    review = reviews.find_latest(request, document.id)
    if review is not None:
        blocks.append(_review_callout(request, review))
        buttons.append(_review_button(review.id))
    steps = []
    if uncancelled:
        blocks.append(file_table(request, _choose_current(uncancelled)))
        steps = _next_steps(request, uncancelled[0])
    upload = None
    if is_drafter and not document.cancel_reason:
        upload = Button(Text("version-new"), callbacks.NewVersion(document.id))

    blocks.append(Heading(Text("document-versions"), link=upload))
    table = Table(versions, partial(views.version_row, request))
    blocks.append(table.or_if_empty(Text("document-no-versions")))
    if steps:
        blocks.append(Aside(_steps_callout(uncancelled[0], steps)))
    # In a chat, the likeliest step comes before "Upload a version", and the others after it.
    ordered = [*buttons, *steps[:1], upload, *steps[1:]]
    return card(request, document, *blocks, heading=heading, buttons=ordered, has_progress=False)


def _choose_current(versions: list[DocumentVersion]) -> DocumentVersion:
    """Return the version in force or, failing that, the first, which is the newest."""
    for version in versions:
        if version.status is VersionStatus.IN_FORCE:
            return version
    return versions[0]


def _review_button(review_id: int) -> Button:
    return Button(Text("review-show"), callbacks.ShowReview(review_id))


def _review_callout(context: Context, review: Review) -> Callout:
    buttons = [_review_button(review.id)]
    if not review.is_open:
        title = Text.of("review-of-version-over", edition=review.edition)
        return Callout("neutral", title, buttons=buttons)
    title = Text.of("review-of-version", edition=review.edition)
    text = Text.of("review-until", until=until_day(context, review.due))
    return Callout("active", title, text=text, buttons=buttons)


def _steps_callout(version: DocumentVersion, steps: list[Button]) -> Block:
    title = Text.of("version-next-steps", edition=version.edition)
    return NotInChat(Callout("neutral", title, buttons=steps))


def _next_steps(request: Request, version: DocumentVersion) -> list[Button]:
    """Return what staff can do next with a version."""
    if not request.actor.is_organiser or version.cancel_reason:
        return []
    buttons = []
    if services.find_obstacle(request, version) is None:
        if version.review_id is None:
            buttons.append(Button(Text("review-new"), callbacks.NewReview(version.id)))
        buttons.append(Button(Text("version-to-ballot"), callbacks.PutVersionToBallot(version.id)))
    if not (version.is_sent or version.adopted_by_id):
        buttons.append(Button(Text("version-publish"), callbacks.PublishVersion(version.id)))
    return buttons


@routes.form(
    callbacks.NewDocument,
    forms.DOCUMENT_FORM,
    permission=Permission.MANAGE,
    refresh=show_documents,
    preview=form_reviews.review_document,
)
def submit_document(request: Request, answers: Answers) -> Screen:
    drafter_id = forms.read_drafter_id(answers)
    repository = request.store.use(DocumentRepository)
    document_id = repository.add(answers[forms.TITLE], drafter_id)
    if file := answers[forms.FIRST_FILE]:
        version_id = repository.add_version(document_id, file, "", request.now, is_sent=False)
        created(request, VERSION, version_id)
    return created(request, DOCUMENT, document_id)


@routes.page(callbacks.ShowVersion, path="/documents/versions/{}", allows_email_link=True)
def show_version(request: Request, document_version: DocumentVersion) -> Screen:
    version = document_version
    blocks: list[Block | None] = [views.cancellation(version.cancel_reason)]
    if version.status is VersionStatus.DRAFT:
        blocks.append(Text("version-is-draft"))
    blocks.append(file_table(request, version))

    buttons = []
    aside: list[Block] = []
    if review := reviews.find_for_version(request, version):
        aside.append(_review_callout(request, review))
        buttons.append(_review_button(review.id))
    if version.adopted_by_id is not None:
        to_ballot = Button(Text("version-ballot"), ShowBallot(version.adopted_by_id))
        aside.append(Callout("good", Text("version-is-adopted"), buttons=[to_ballot]))
        buttons.append(to_ballot)
    if steps := _next_steps(request, version):
        aside.append(_steps_callout(version, steps))
        buttons += steps
    return card(
        request,
        version,
        *blocks,
        Aside(*aside),
        heading=views.version_heading(request, version),
        buttons=buttons,
        has_file_table=False,
    )


def prepare_upload(request: Request, document: Document) -> Answers:
    """Refuse a cancelled document, and hide the question about sending from all but staff."""
    refuse_if_cancelled(document)
    if request.actor.is_organiser:
        return {}
    return FormState().hiding(forms.SEND)


@routes.form(
    callbacks.NewVersion,
    forms.VERSION_FORM,
    permission=Permission.REPRESENT,
    refresh=show_document,
    initial=prepare_upload,
    preview=form_reviews.review_upload,
)
def submit_version(request: Request, document: Document, answers: Answers) -> Screen:
    """Add a draft, unless staff send it at once. Staff are told of a drafter's upload."""
    prepare_upload(request, document)
    reviews.count_upload(request)
    is_staff = request.actor.is_organiser
    repository = request.store.use(DocumentRepository)
    version_id = repository.add_version(
        document.id,
        answers[forms.FILE],
        answers[forms.NOTE],
        request.now,
        is_sent=is_staff and answers.get(forms.SEND) == YES,
    )
    if not is_staff:
        version = VERSION.get(request, version_id)
        request.notify_all(
            request.store.organisers.list_all(),
            upload_notice(version),
            kind=UPLOADED,
            about=version,
        )
    return created(request, VERSION, version_id)


def upload_notice(version: DocumentVersion) -> Screen:
    """Tell staff of a drafter's new version."""
    title = VERSION.title(version)
    notice = screen(
        Text("version-was-uploaded"),
        Heading(title, meta=[Meta(Icon.PERSON, views.drafter_text(version))]),
        buttons=[views.link_button(Text("version-check"), callbacks.ShowVersion(version.id))],
    ).marked(Marker.DOCUMENT)
    return notice.reworded_for_email(
        Heading(title, eyebrow=Text("email-kind-draft")),
        Text("email-draft"),
        Facts({"email-drafter": version.drafter}),
    )


def confirm_publishing(request: Request, document_version: DocumentVersion) -> Confirmation | None:
    version = document_version
    refuse_if_cancelled(version)
    if version.is_sent:
        return None
    blocks = form_reviews.describe_publishing(request, version)
    return Confirmation(blocks, Text("version-publish-yes"), is_destructive=False)


@routes.button(
    callbacks.PublishVersion,
    permission=Permission.MANAGE,
    refresh=show_version,
    confirm=confirm_publishing,
)
def publish_version(request: Request, document_version: DocumentVersion) -> Screen:
    sent = replace(document_version, is_sent=True)
    if not document_version.is_sent:
        services.update_version(request, document_version, sent)
        request.audit("document_version published", document_version=sent.id)
        request.redraw_cards(sent)
        copies.send_notice(request, sent)
    return show_version(request, VERSION.get(request, sent.id))


@routes.button(
    callbacks.PutVersionToBallot,
    only_opens=True,
    permission=Permission.MANAGE,
    refresh=show_version,
)
def put_to_ballot(request: Request, document_version: DocumentVersion) -> Screen:
    """Open the form of a ballot on this exact version."""
    ballot = Ballot(
        question=services.ballot_question(request, document_version),
        subject_kind=BALLOT_SUBJECT_KIND,
        subject_id=document_version.id,
    )
    return propose(request, ballot)


def show_ballot_version(request: Request, ballot: Ballot) -> Screen:
    """Show voters the very file that the ballot adopts, with the note on what has changed."""
    version = services.get_version(request, ballot.subject_id)
    back = Button(Text("form-back"), ShowBallot(ballot.id)).as_back()
    if not policies.may_read_version(request, version):
        key = "record-file-is-deleted" if version.cancel_reason else "version-shown-at-opening"
        return screen(Text(key), buttons=[back])
    return screen(
        Heading(views.version_title(version), summary=version.note),
        file_table(request, version),
        buttons=[back],
        source=ShowBallotSubject(ballot.id),
    )


def list_ballot_files(request: Request, ballot: Ballot) -> list[str]:
    """Return the file that a ballot adopts, unless it is a draft or the user is only a guest."""
    version = services.get_version(request, ballot.subject_id)
    if request.has_permission(Permission.READ) and policies.may_read_version(request, version):
        return version.file.split()
    return []


def prepare_review(request: Request, document_version: DocumentVersion) -> Answers:
    """Refuse a version that cannot be reviewed now, and suggest a deadline."""
    if obstacle := services.find_obstacle(request, document_version):
        raise obstacle
    if document_version.review_id:
        raise Refusal("review-exists")
    if not reviews.list_asked_ids(request, document_version.drafter_id):
        raise Refusal("review-nobody-to-ask")
    return {forms.DUE: reviews.default_due(request, document_version.document_id).isoformat()}


@routes.form(
    callbacks.NewReview,
    forms.REVIEW_FORM,
    permission=Permission.MANAGE,
    refresh=show_version,
    initial=prepare_review,
    preview=form_reviews.review_request_for_comments,
)
def submit_review(request: Request, document_version: DocumentVersion, answers: Answers) -> Screen:
    prepare_review(request, document_version)
    review_id = reviews.add(request, document_version, answers)
    return created(request, review_handlers.REVIEW, review_id)


routes.part(SendToOrganisers)(from_message.offer)


@routes.form(
    callbacks.NewDocumentReview,
    from_message.FORM,
    permission=Permission.MANAGE,
    refresh=show_documents,
    initial=from_message.prepare,
    preview=from_message.review,
)
def submit_sent_file(request: Request, answers: Answers) -> Screen:
    """Add a file as a new document, or as a version of its namesake, and open its review."""
    repository = request.store.use(DocumentRepository)
    answers = {**answers, forms.DUE: from_message.resolve_due(request, answers)}
    document = from_message.find_document(request, answers[forms.TITLE])
    document_id = document.id if document else repository.add(answers[forms.TITLE], None)
    file = answers[forms.FILE]
    version_id = repository.add_version(document_id, file, "", request.now, is_sent=False)
    created(request, VERSION, version_id)
    if document is None:
        created(request, DOCUMENT, document_id)
    return submit_review(request, VERSION.get(request, version_id), answers)


_ADOPTION = BallotSubject(
    label=Text("ballot-subject-document"),
    show=show_ballot_version,
    on_final=services.on_final_result,
    check_may_open=services.check_ballot_may_open,
    on_opened=services.on_ballot_opened,
    list_preview_notes=services.list_ballot_notes,
    list_files=list_ballot_files,
)
FEATURE = merge_features(
    [
        routes.feature(DOCUMENT, VERSION),
        review_handlers.FEATURE,
        Feature(uploads=uploads.KINDS, extensions={BALLOT_SUBJECT_KIND: _ADOPTION}),
    ]
)
