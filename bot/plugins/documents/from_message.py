"""Sends round for comments a file that staff have sent to the chat, by one form (rule 6)."""

from __future__ import annotations

from dataclasses import replace
from pathlib import PurePosixPath

from bot.features.inbox.models import InboxItem
from bot.features.inbox.views import job_button
from bot.framework.forms.draft import Answers
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Choices, ParseContext
from bot.framework.forms.reviews import Review
from bot.framework.request import Context, Request
from bot.framework.screen import Screen, Text, screen
from bot.lib.parsing.clauses import list_content_words, only_words
from bot.lib.parsing.deadlines import ask_if_deadline_left, read_closing
from bot.lib.parsing.form_reading import Reading
from bot.lib.parsing.sentences import to_sentences
from bot.lib.parsing.text_folding import contains_words
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.reading import ANSWERING, COMMENTING
from bot.plugins.documents import form_reviews, forms
from bot.plugins.documents.models import Document
from bot.plugins.documents.repository import DocumentRepository
from bot.plugins.documents.review import services as reviews

_MAX_OFFERED_DOCUMENTS = 3
_ANSWERING = f"{ANSWERING}|{COMMENTING}"
_USUAL = "usual"
"""The answer that stands for the default deadline, which depends on the title that she gives."""


def _list_documents(context: Context) -> list[Document]:
    """Return the documents that can get a new version, the newest first."""
    documents = context.store.use(DocumentRepository).list_all()
    current = [document for document in documents if not document.cancel_reason]
    return sorted(current, key=lambda document: document.id, reverse=True)


def find_document(context: Context, title: str) -> Document | None:
    """Return the document with this title, of which the file is then a new version."""
    for document in _list_documents(context):
        if only_words(document.title) == only_words(title):
            return document
    return None


def _read(request: Request, text: str, context: ParseContext) -> Reading:
    """Take her words as the note, read their deadline, and offer titles."""
    reading = Reading(is_plain=True)
    sentences = to_sentences(text.splitlines())
    if any(list_content_words(sentence.prose) for sentence in sentences):  # not a date alone
        reading.add(forms.REVIEW_NOTE, [text])
    read_closing(reading, forms.DUE, sentences, context.now, is_final=False, answering=_ANSWERING)
    ask_if_deadline_left(reading, forms.DUE, sentences, context.now)

    titles = [document.title for document in _list_documents(request)[:_MAX_OFFERED_DOCUMENTS]]
    if file := context.answers.get(forms.FILE):
        name = PurePosixPath(request.store.files.get_name(file)).stem
        titles.insert(0, name.replace("_", " "))
        # «Устав испр.docx» is more likely a version of «Устав» than a new document.
        known = [title for title in titles[1:] if contains_words(name, title)]
        titles.sort(key=lambda title: title not in known)
    reading.add(forms.TITLE, titles, is_sure=False)
    return reading


def resolve_due(context: Context, answers: Answers) -> str:
    """Return the deadline as a day, also if it is the usual one."""
    if answers[forms.DUE] != _USUAL:
        return answers[forms.DUE]
    document = find_document(context, answers.get(forms.TITLE, ""))
    return reviews.default_due(context, document.id if document else None).isoformat()


_DUE_QUESTION = forms.REVIEW_FORM.questions_by_key[forms.DUE]


def _parse_due(text: str, context: ParseContext) -> str:
    if text == _USUAL:
        return text
    return _DUE_QUESTION.parse(text, context)


def _display_due(answer: str) -> object:
    if answer == _USUAL:
        return Text("review-due-usual")
    return _DUE_QUESTION.display(answer)


FORM = Form(
    "document_review",
    (
        forms.DOCUMENT_FORM.questions_by_key[forms.TITLE],
        forms.VERSION_FORM.questions_by_key[forms.FILE],
        replace(
            _DUE_QUESTION,
            parse=_parse_due,
            display=_display_due,
            resolve=resolve_due,
            choices=Choices((_USUAL,), label_prefix="review-due"),
            default=_USUAL,
        ),
        forms.REVIEW_FORM.questions_by_key[forms.REVIEW_NOTE],
    ),
    read=_read,
    read_uses_store=True,
)


def prepare(request: Request) -> Answers:
    """Refuse if there is nobody to ask."""
    if not reviews.list_asked_ids(request, None):
        raise Refusal("review-nobody-to-ask")
    return {}


def review(request: Request, answers: Answers) -> Review:
    document = find_document(request, answers[forms.TITLE])
    return form_reviews.review_sent_file(request, document, answers[forms.FILE])


def offer(request: Request, inbox_item: InboxItem) -> Screen:
    """Offer the form under an organiser's message that has a document."""
    has_document = inbox_item.files.startswith("document:")
    if not (request.actor.is_organiser and has_document):
        return screen()
    return screen(buttons=[job_button(Text("review-new"), inbox_item.id, FORM, row=4)])
