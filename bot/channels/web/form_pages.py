"""The endpoints of /forms/<name>[/<subject>], where any form is filled in on one page."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial

from starlette.datastructures import UploadFile
from starlette.exceptions import HTTPException
from starlette.requests import Request as HttpRequest
from starlette.responses import Response

from bot.channels.web import urls
from bot.channels.web.actions import WebActions
from bot.channels.web.files import can_send_as_photo
from bot.channels.web.form_view import load_form_view, render_last_step
from bot.channels.web.navigation import basic_viewer, load_viewer
from bot.channels.web.security_headers import redirect
from bot.channels.web.sessions import (
    Visitor,
    is_same_origin,
    normalise_field,
    read_form,
    read_form_field,
)
from bot.framework.forms.callbacks import EditAnswer, ResumeForm
from bot.framework.forms.draft import Draft
from bot.framework.forms.engine import REVIEW_STEP
from bot.framework.forms.question_types import Question, Widget
from bot.framework.forms.services import load_route
from bot.framework.permissions import is_outsider
from bot.framework.policies import authorise_form
from bot.framework.records.callbacks import EditRecord
from bot.framework.request import Request
from bot.framework.screen import Text
from bot.lib.refusal import Refusal
from bot.runtime.file_quota import remaining_bytes
from bot.runtime.file_store import (
    FILE_HEADER_BYTES,
    MAX_FILE_BYTES,
    FileNotSavedError,
    content_matches_extension,
)
from bot.runtime.inbound.events import ButtonPress, FileMessage, FormPost
from bot.runtime.inbound.reply import Reply
from storage.database import DatabaseUnavailableError, suppress_write_attempt


class FormPages:
    """Shows and receives the user's drafts. Only a feature's own button starts one."""

    def __init__(self, actions: WebActions) -> None:
        self.actions = actions
        self.pages = actions.pages
        self._quota_lock = asyncio.Lock()

    async def show(self, request: HttpRequest, visitor: Visitor) -> Response:
        """Show the draft with the errors of its last POST; without one, go to its subject."""
        address = _form_address(request)
        if address.form_name not in self.pages.app_context.forms:
            raise HTTPException(404)
        draft = await self.actions.find_draft(visitor, address)
        if draft is None:
            path = await self.pages.read_as(visitor, partial(_subject_path, address=address))
            return redirect(path)
        access = (await self.pages.read_as(visitor, basic_viewer)).access
        path = urls.form_path(draft.form, draft.subject)
        saved = self.pages.screens.find(visitor.session_key, access, path)
        reply = None
        entered: Mapping[str, str] = {}
        if saved and saved.draft_version == draft.version:
            reply = saved.reply
            entered = saved.entered
        errors = reply.field_errors if reply else {}
        load = partial(load_form_view, draft=draft, entered=entered, refused_keys=errors)
        view = await self.pages.read_as(visitor, load)
        if "edit" in request.query_params or errors:
            view = replace(view, last_step=None)
        elif draft.step == REVIEW_STEP:  # only a rehearsal can tell whom the form would write to
            show_review = partial(render_last_step, draft=draft)
            review = await self.pages.dispatcher.rehearse_as(visitor.sender, show_review)
            view = replace(view, last_step=review)
        subject_data = view.subject.source if view.subject else ""
        viewer = await self.pages.read_as(visitor, partial(load_viewer, callback_data=subject_data))
        return self.pages.render_in_layout(
            visitor, viewer, "form.html", form_view=view, path=path, reply=reply
        )

    async def submit(self, request: HttpRequest, visitor: Visitor) -> Response:
        """Store the uploads and dispatch all fields as one event."""
        address = _form_address(request)
        texts = await _read_texts(request, await self._list_questions(request, visitor))
        draft = await self.actions.find_draft(visitor, address)
        try:
            files = await self._store_uploads(request, visitor, draft) if draft else {}
        except DatabaseUnavailableError:
            return await self.refuse(request, visitor, "page-busy")
        draft_version = _to_number(await read_form_field(request, "draft"))
        data = await read_form(request)
        post = FormPost(
            address.form_name,
            address.form_subject,
            draft_version,
            texts,
            files,
            removed=tuple(str(value) for value in data.getlist("remove")),
            saves_only="save" in request.query_params,
        )
        reply = await self.actions.handle(request, visitor, post)
        pressed = await read_form_field(request, "data")
        if pressed and not (reply.refused or reply.field_errors):
            return await self._press_after_saving(request, visitor, pressed, reply, draft)
        return await self._redirect(request, visitor, reply, draft)

    async def _press_after_saving(
        self, request: HttpRequest, visitor: Visitor, data: str, reply: Reply, before: Draft | None
    ) -> Response:
        """Press a button that leads away from the fields, unless the draft lacks a typed text."""
        draft = await self.actions.find_draft(visitor, _form_address(request))
        questions = await self._list_questions(request, visitor)
        texts = await _read_texts(request, questions)
        if draft is None or _has_unsaved_text(questions, draft, texts):
            return await self._redirect(request, visitor, reply, before)
        codec = self.pages.app_context.renderer.codec
        callback = codec.find(data)
        if isinstance(callback, EditAnswer):  # saving has made a new version
            data = codec.encode(replace(callback, version=draft.version))
        reply = await self.actions.handle(request, visitor, ButtonPress(data, ""))
        origin = ""
        if isinstance(callback, EditRecord):  # she comes back to send this form
            origin = urls.form_path(draft.form, draft.subject)
        elif draft.has_changes and not (isinstance(callback, EditAnswer) or reply.refused):
            viewer = await self.pages.read_as(visitor, basic_viewer)
            note = self.actions.alert_reply(viewer, Text("form-saved")).rendered.alert
            reply = replace(reply, rendered=replace(reply.rendered, alert=note))
        return await self.actions.redirect_to_reply(request, visitor, reply, origin=origin)

    async def refuse(
        self, request: HttpRequest, visitor: Visitor, key: str = "form-page-expired"
    ) -> Response:
        """Save nothing, and show the form again with what was typed on this site."""
        if not is_same_origin(request):
            return await self.actions.redirect_with_alert(
                request, visitor, Text("page-out-of-date")
            )
        viewer = await self.pages.read_as(visitor, basic_viewer)
        reply = self.actions.alert_reply(viewer, Text(key))
        draft = await self.actions.find_draft(visitor, _form_address(request))
        return await self._redirect(request, visitor, reply, draft)

    async def _redirect(
        self, request: HttpRequest, visitor: Visitor, reply: Reply, before: Draft | None
    ) -> Response:
        """Return to the form for as long as its draft exists, and otherwise show the reply.

        `before` is the draft as it was before the POST. What was typed but not saved is put back
        into its fields. A warning that awaits "Yes" gets its own page, like that of a button.
        """
        draft = await self.actions.find_draft(visitor, _form_address(request))
        is_saved = draft != before
        if draft is None or (is_saved and draft.control.warned):
            return await self.actions.redirect_to_reply(request, visitor, reply)
        questions = await self._list_questions(request, visitor)
        texts = await _read_texts(request, questions)
        if is_saved:
            texts = _select_unsaved_texts(questions, draft, texts)
        response = await self.actions.redirect_to_form(visitor, reply, draft, entered=texts)
        if not is_saved:
            response.headers["location"] += "?edit"
        return response

    async def _list_questions(self, request: HttpRequest, visitor: Visitor) -> Sequence[Question]:
        """Return the questions of the form that was posted."""
        address = _form_address(request)
        route = self.pages.app_context.forms.get(address.form_name)
        if route is None:
            return ()
        if route.form.build_for is None:
            return route.form.questions
        return await self.pages.read_as(visitor, partial(_build_questions, address=address))

    async def _store_uploads(
        self, request: HttpRequest, visitor: Visitor, draft: Draft
    ) -> dict[str, list[FileMessage]]:
        data = await read_form(request)
        files: dict[str, list[FileMessage]] = {}
        for question in self.pages.app_context.forms[draft.form].form.questions:
            if not question.accepts_files:
                continue
            for upload in data.getlist(f"{question.key}-file"):
                if isinstance(upload, UploadFile) and upload.filename:  # an unused input has none
                    async with self._quota_lock:
                        file = await self._store(visitor, upload)
                    files.setdefault(question.key, []).append(file)
        return files

    async def _store(self, visitor: Visitor, upload: UploadFile) -> FileMessage:
        """Save an upload, or only describe it if `check_file` is going to refuse it."""
        content = await upload.read(MAX_FILE_BYTES + 1)
        file = FileMessage("", (upload.filename or "")[-100:], len(content))
        if not 0 < file.size <= MAX_FILE_BYTES:
            return file
        if not content_matches_extension(file.name, content[:FILE_HEADER_BYTES]):
            return replace(file, rejection_key="file-wrong-content")
        if await self.actions.file_store.has_credentials(content):
            return replace(file, rejection_key="file-has-credentials")
        owner_id, quota, is_from_outsider = await self.pages.read_as(visitor, _load_uploader)
        if file.size > quota:
            return replace(file, rejection_key="form-file-over-quota")
        kind = "photo" if can_send_as_photo(content) else "document"
        try:
            reference = await self.actions.file_store.add(
                file.name, content, kind, owner_id=owner_id, is_from_outsider=is_from_outsider
            )
        except FileNotSavedError:
            return replace(file, rejection_key="file-no-space")
        return replace(file, reference=reference)


def _build_questions(request: Request, address: ResumeForm) -> Sequence[Question]:
    """Return the questions of a form that is made from data; () if the user may not fill it in."""
    try:
        authorise_form(request, address.form_name, address.form_subject)
        return load_route(request, Draft(address.form_name, address.form_subject)).form.questions
    except Refusal:
        return ()


async def _read_texts(request: HttpRequest, questions: Sequence[Question]) -> dict[str, str]:
    """Take each question's first non-empty value, or all the ticked options of a picker."""
    data = await read_form(request)
    texts = {}
    for question in questions:
        if question.key not in data:
            continue
        values = [normalise_field(value) for value in data.getlist(question.key)]
        values = [value for value in values if value]
        if question.widget is not Widget.CHECKBOXES:
            values = values[:1]
        texts[question.key] = " ".join(values)
    return texts


def _select_unsaved_texts(
    questions: Sequence[Question], draft: Draft, texts: Mapping[str, str]
) -> dict[str, str]:
    """Return the typed texts for which the draft has no answer, by question.

    The value of a suggestion's button was not typed, so it is left out.
    """
    unsaved = {}
    for question in questions:
        text = texts.get(question.key)
        if not text or question.key in draft.answers:
            continue
        suggested_values = [value for _, value in question.suggest(draft.state).answers]
        if text not in suggested_values:
            unsaved[question.key] = text
    return unsaved


def _has_unsaved_text(
    questions: Sequence[Question], draft: Draft, texts: Mapping[str, str]
) -> bool:
    asked = [question for question in questions if question.applies(draft.state)]
    return bool(_select_unsaved_texts(asked, draft, texts))


def _load_uploader(request: Request) -> tuple[int, int, bool]:
    """Return the user's id, how many bytes they may still upload, and if they are an outsider."""
    actor = request.actor
    quota = remaining_bytes(request.store, actor.address, request.now)
    return actor.id, quota, is_outsider(request.store, actor.address)


def _form_address(request: HttpRequest) -> ResumeForm:
    subject_id = _to_number(request.path_params.get("subject", ""))
    return ResumeForm(subject_id, request.path_params["name"])


def _to_number(text: str) -> int:
    """Return a number that fits a database integer; 0 for any other text."""
    return int(text[:18]) if text.isdecimal() else 0


def _subject_path(request: Request, address: ResumeForm) -> str:
    """Return the path of the record that a form is about; "/" if the user can open none."""
    codec = request.app.renderer.codec
    with suppress(Refusal), suppress_write_attempt(request.store):
        route = authorise_form(request, address.form_name, address.form_subject)
        source = route.refresh(request, address.form_subject).source
        if source and not isinstance(source, ResumeForm):
            return urls.to_path(codec, codec.encode(source))
    return "/"
