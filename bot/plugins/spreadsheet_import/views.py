"""The screens of an import: reading, the preview and the result."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import TypeVar

from bot.features.home.callbacks import ShowTasks
from bot.features.people import callbacks
from bot.features.people.labels import BACK_TO_REGISTER
from bot.features.people.organisations.views import (
    avatar,
    describe_likely_match,
    describe_votes,
    inn_text,
)
from bot.features.people.sheet_labels import cell_text, heading
from bot.framework.callbacks import LongJob
from bot.framework.phones import phone_text
from bot.framework.screen import (
    Block,
    Button,
    Callout,
    ChatOnly,
    Column,
    Facts,
    Figure,
    Figures,
    Folded,
    Group,
    Heading,
    NotInChat,
    Row,
    Screen,
    Table,
    Text,
    TextInput,
    joined,
    lines,
    screen,
)
from bot.lib.parsing.text import join_filled
from bot.plugins.spreadsheet_import.callbacks import (
    AnswerAboutAddress,
    AnswerAboutColumn,
    AnswerAboutOrganisation,
    ChangeImportLayout,
    ConfirmImport,
    DiscardImport,
    ImportList,
    ShowImport,
)
from bot.plugins.spreadsheet_import.cells import excerpt
from bot.plugins.spreadsheet_import.doubtful_rows import WHOLE_LIST
from bot.plugins.spreadsheet_import.models import (
    AddressAnswer,
    Fault,
    Import,
    Note,
    NoteKind,
    ParsedList,
    StatusAnswer,
)
from bot.plugins.spreadsheet_import.own_columns import views as column_views
from bot.plugins.spreadsheet_import.own_columns.models import UnreadValue
from bot.plugins.spreadsheet_import.pasted import join_messages, split_table
from bot.plugins.spreadsheet_import.reading.sheets import UnreadableReason
from bot.plugins.spreadsheet_import.rules import (
    ALL_NEW,
    AddressQuestion,
    DoubtfulRow,
    ErasureQuestion,
    OrganisationPlan,
    PersonPlan,
    Plan,
    SamenessQuestion,
    StatusQuestion,
)

T = TypeVar("T")

_MAX_LISTED = 5
_MAX_REMARKS = 30
"""How many names at one address are shown."""
_COLUMNS_PER_PARAGRAPH = 10

_FAULT_TEXT_KEYS: dict[str, tuple[str, str]] = {
    UnreadableReason.BROKEN: ("import-unreadable-broken", "import-unreadable-broken-body"),
    UnreadableReason.PROTECTED: ("import-unreadable-protected", "import-unreadable-protected-body"),
    UnreadableReason.TOO_LARGE: ("import-unreadable-too_large", "import-unreadable-too_large-body"),
    UnreadableReason.SPREAD_OUT: ("import-unreadable-spread", "import-unreadable-spread-body"),
    Fault.EMPTY: ("import-unreadable-empty", "import-unreadable-empty-body"),
    Fault.NO_NAMES: ("import-unreadable-no_names", "import-unreadable-no_names-body"),
    Fault.RUN_ON: ("import-unreadable-run_on", "import-unreadable-run_on-body"),
    Fault.LOST: ("import-unreadable-lost", "import-unreadable-lost-body"),
}
"""What is wrong with a list, and what to do about it."""
_STATUS_LABELS = {
    StatusAnswer.VOTE: Text("import-make-voters"),
    StatusAnswer.OBSERVE: Text("import-make-observers"),
    StatusAnswer.LEAVE_OUT: Text("import-make-left-out"),
}
_STATUS_STATES = {
    None: Text("import-status-unanswered"),
    StatusAnswer.VOTE: Text("import-status-votes"),
    StatusAnswer.OBSERVE: Text("import-status-observes"),
    StatusAnswer.LEAVE_OUT: Text("import-status-left-out"),
}
_NOTE_TEXT_KEYS = {
    NoteKind.READ_AS: "import-note-read-as",
    NoteKind.FORMULA: "import-note-formula",
    NoteKind.ROUNDED: "import-note-rounded",
    NoteKind.TYPO: "import-note-typo",
    NoteKind.CHECKSUM: "import-note-checksum",
    NoteKind.TOO_LONG: "import-note-too-long",
    NoteKind.INVALID: "import-note-invalid",
    NoteKind.NOT_UNDERSTOOD: "import-note-not-understood",
    NoteKind.SURPLUS: "import-note-surplus",
    NoteKind.SEVERAL_PEOPLE: "import-note-several-people",
    NoteKind.VALUE: "import-note-value",
    NoteKind.OTHER_COLUMN: "import-note-other-column",
    NoteKind.FAR_COLUMNS: "import-note-far-columns",
    NoteKind.OTHER_SHEET: "import-note-other-sheet",
    NoteKind.OTHER_PEOPLE: "import-note-other-people",
    NoteKind.DOUBTFUL: "import-note-doubtful",
    NoteKind.KEPT: "import-note-kept",
    NoteKind.ADDRESS_NOT_ADDED: "import-note-address-not-added",
    NoteKind.ENDED: "import-note-ended",
    NoteKind.NO_NAME: "import-note-no-name",
    NoteKind.RUN_ON: "import-note-run-on",
    NoteKind.FORMER: "import-note-former",
    NoteKind.REPEATED: "import-note-repeated",
    NoteKind.NOT_AN_ORGANISATION: "import-note-as-is",
    NoteKind.HIDDEN: "import-note-hidden",
    NoteKind.EXCLUDED: "import-note-excluded",
}


def import_button() -> Button:
    return Button(Text("import-start"), ImportList(), long_job=LongJob.FORM)


def _discard_button(pending: Import) -> Button:
    return Button(Text("import-discard"), DiscardImport(pending.id)).as_fallback()


def _layout_button(pending: Import) -> Button:
    return Button(Text("import-change-layout"), ChangeImportLayout(pending.id))


def _more_lines(pending: Import) -> TextInput | None:
    """Let the user go on typing a pasted list, which may not fit one message."""
    if pending.file:
        return None
    return TextInput(ShowImport(pending.id))


def reading_screen(pending: Import) -> Screen:
    return screen(
        Heading(Text("import-reading"), summary=Text("import-reading-details")),
        buttons=[
            Button(Text("import-show"), ShowImport(pending.id)).as_primary(),
            _discard_button(pending),
        ],
        source=ShowImport(pending.id),
        text_input=_more_lines(pending),
    )


def read_screen(pending: Import) -> Screen:
    """Say that the list has been read, without quoting it."""
    return screen(
        Heading(Text("import-preview"), summary=Text("import-what-follows")),
        buttons=[Button(Text("import-show"), ShowImport(pending.id)).as_primary()],
        source=ShowImport(pending.id),
    )


def unreadable_screen(pending: Import, parsed: ParsedList) -> Screen:
    send_again = import_button()
    if parsed.fault == Fault.RUN_ON:  # its usual label would read as "import it anyway"
        send_again = replace(send_again, label=Text("import-send-file"))
    buttons = [send_again.as_primary()]
    if parsed.sheet:
        buttons.append(_layout_button(pending))
    buttons.append(_discard_button(pending))
    fault_key, advice_key = _FAULT_TEXT_KEYS[parsed.fault]
    return screen(
        Heading(Text("import-preview")),
        Callout("bad", Text(fault_key), text=Text(advice_key)),
        *_describe_layout(parsed, {}),
        buttons=buttons,
        source=ShowImport(pending.id),
        text_input=_more_lines(pending),
    )


def doubtful_list_screen(pending: Import, names: Sequence[str]) -> Screen:
    """Ask whether a list has participants at all. Neither answer is the main one."""
    agree = Button(
        Text("import-are-participants"), AnswerAboutOrganisation(pending.id, WHOLE_LIST, 1)
    )
    return screen(
        Heading(Text("import-doubtful-list")),
        Text.of("import-doubtful-list-body", names=_join_first(names)),
        buttons=[agree, _layout_button(pending), _discard_button(pending)],
        source=ShowImport(pending.id),
        text_input=_more_lines(pending),
    )


def preview_screen(pending: Import, parsed: ParsedList, plan: Plan) -> Screen:
    """Show how the list was read, and what importing it adds, completes and leaves out."""
    skipped = _list_skipped(pending, parsed, plan)
    skipped_unasked = [pair for pair in skipped if pair[1].key is not NoteKind.DOUBTFUL]
    unchanged_with_notes = [planned for planned in plan.unchanged if planned.notes]
    new_with_notes_first = sorted(plan.new, key=lambda planned: not planned.notes)

    names = {planned.organisation.id: planned.organisation.name for planned in plan.organisations}

    undecided = {name for question in plan.unanswered_statuses for name in question.names}

    buttons: list[Button | None] = []
    summary = Text("import-nothing-new")
    if plan.has_effect or plan.columns.unanswered:
        summary = Text("import-what-follows")
    if plan.unanswered_statuses:
        summary = Text("import-answer-statuses")
    elif plan.has_effect:
        confirm = ConfirmImport(pending.id, plan.fingerprint)
        buttons.append(Button(Text("import-confirm"), confirm).as_primary())
    import_without = _import_without_columns_button(pending, plan)
    buttons += [
        _layout_button(pending),
        import_without,
        _all_observers_button(pending, plan),
        _discard_button(pending),
    ]

    figures = [
        _new_organisations_figure(plan),
        Figure(Text("import-count-people"), plan.new_people_count),
        Figure(Text("import-count-to-complete"), len(plan.completed)),
        *column_views.list_figures(plan.columns),
        Figure(Text("import-count-unchanged"), plan.unchanged_count),
        Figure(Text("import-count-skipped"), len(skipped)),
    ]
    blocks: list[Block | None] = [Heading(Text("import-preview"), summary=summary)]
    samples = None
    if pending.file or split_table(join_messages(pending.messages)):  # plain lines have no columns
        meanings, samples = _describe_layout(parsed, column_views.describe_sources(plan.columns))
        blocks.append(meanings)
    blocks += [_drop_zeros(figures), *_describe_new_votes(plan)]
    if warnings := _list_warnings(plan):
        blocks.append(Callout("warning", Text("import-warnings"), text=lines(*warnings)))
    blocks.append(column_views.new_columns_callout(plan.columns, import_without))
    questions = Group(
        _questions_table(
            plan.status_questions, partial(_status_row, pending, plan), Text("import-statuses")
        ),
        _questions_table(
            plan.erasure_questions, partial(_erasure_row, pending), Text("import-erased")
        ),
        _questions_table(
            plan.doubtful_rows, partial(_doubtful_row, pending), Text("import-doubtful")
        ),
        _questions_table(
            plan.sameness_questions, partial(_sameness_row, pending), Text("import-likely")
        ),
        Table(plan.questions, partial(_question_row, pending), caption=Text("import-shared")),
    )
    blocks += [
        questions,
        *column_views.list_tables(pending.id, plan.columns, names),
        Table(plan.columns.unread, partial(_unread_row, names), caption=Text("import-not-read")),
        Table(skipped_unasked, lambda pair: Row(note_text(*pair)), caption=Text("import-skipped")),
        Table(unchanged_with_notes, _organisation_row, caption=Text("import-unchanged")),
        Table(plan.completed, _organisation_row, caption=Text("import-completed")),
        Table(
            new_with_notes_first,
            partial(_organisation_row, undecided=undecided),
            caption=Text("import-new"),
        ),
    ]
    source = ShowImport(pending.id)
    return screen(*blocks, samples, buttons=buttons, source=source, text_input=_more_lines(pending))


def _list_skipped(pending: Import, parsed: ParsedList, plan: Plan) -> list[tuple[int, Note]]:
    """Return the number of each row that is left out, with the reason."""
    reasons = dict.fromkeys(parsed.hidden_rows, NoteKind.HIDDEN)
    reasons |= dict.fromkeys(pending.layout.excluded_rows, NoteKind.EXCLUDED)
    skipped = list(plan.skipped)
    for row, text in parsed.skipped:
        reason = reasons.get(row, NoteKind.NOT_AN_ORGANISATION)
        skipped.append((row, Note(reason, values={"cell": text})))
    return sorted(skipped, key=lambda pair: pair[0])


def _import_without_columns_button(pending: Import, plan: Plan) -> Button | None:
    shorter_plan = plan.without_new_columns()
    if plan.unanswered_statuses or not (plan.columns.new_columns and shorter_plan.has_effect):
        return None
    confirm = ConfirmImport(pending.id, shorter_plan.fingerprint)
    return Button(Text("import-confirm-without-columns"), confirm)


def _all_observers_button(pending: Import, plan: Plan) -> Button | None:
    """Offer to make all the new organisations observers, or to take that back."""
    if plan.are_all_observers:
        return Button(Text("import-not-all-observers"), AnswerAboutColumn(pending.id, ALL_NEW, 0))
    if not (plan.unanswered_statuses or any(each.organisation.votes for each in plan.new)):
        return None
    answer = AnswerAboutColumn(pending.id, ALL_NEW, int(StatusAnswer.OBSERVE))
    return Button(Text("import-all-observers"), answer)


def _unread_row(names: Mapping[int, str], unread: UnreadValue) -> Row:
    return Row(names[unread.key.organisation_id], [note_text(unread.row, unread.note)])


def result_screen(plan: Plan, unwelcomed_count: int, task_count: int) -> Screen:
    not_joined = Button(Text("not-joined"), callbacks.ShowNotJoined())
    if unwelcomed_count:
        label = Text.of("welcome-everybody", count=unwelcomed_count)
        welcome = Button(label, callbacks.WelcomeEverybody()).as_primary()
        buttons = [welcome, not_joined]
    else:
        buttons = [not_joined.as_primary()]
    figures = [
        _new_organisations_figure(plan),
        Figure(Text("import-count-people"), plan.new_people_count),
        Figure(Text("import-count-completed"), len(plan.completed)),
        Figure(Text("import-count-columns"), len(plan.columns.new_columns)),
        Figure(Text("import-count-saved-values"), len(plan.columns.changes)),
    ]
    blocks: list[Block] = [Heading(Text("import-done")), _drop_zeros(figures)]
    if task_count:
        blocks.append(Text.of("import-tasks-left", count=task_count))
        buttons.append(Button(Text("menu-tasks"), ShowTasks()))
    buttons.append(Button(BACK_TO_REGISTER, callbacks.ShowDirectory()).as_back())
    return screen(*blocks, buttons=buttons)


def _new_organisations_figure(plan: Plan) -> Figure:
    total = len(plan.new)
    if plan.unanswered_statuses:
        return Figure(Text("import-count-new"), total)
    voting_count = sum(planned.organisation.votes for planned in plan.new)
    return Figure(Text("import-count-new"), total, note=describe_votes(voting_count, total))


def _drop_zeros(figures: Sequence[Figure]) -> Figures:
    return Figures([figure for figure in figures if figure.number])


def _describe_new_votes(plan: Plan) -> list[Text]:
    """Name the authorities and the further people who would get a vote (product rule 10)."""
    authorities = []
    without_role_count = 0
    for planned in plan.new:
        role = planned.organisation.details.cluster_role
        has_status = any("status" in row.values or row.status_words for row in planned.rows)
        has_status |= planned.organisation.details.legal_form == "authority"  # she was asked
        has_status |= bool(planned.rows[0].blank_status_title)  # and about a blank status too
        has_status |= any(row.remark for row in planned.rows)  # and about a remark
        if planned.organisation.votes and role == "authority":
            authorities.append(planned.organisation.name)
        elif planned.organisation.votes and not (role or has_status):
            without_role_count += 1
    further = [name for planned in plan.organisations for name in planned.list_further_voters()]

    notes = []
    if authorities:
        names = "; ".join(authorities)
        notes.append(Text.of("import-authorities-vote", count=len(authorities), names=names))
    if without_role_count:
        notes.append(Text.of("import-vote-without-role", count=without_role_count))
    if further:
        notes.append(
            Text.of("import-further-voters", count=len(further), names=_join_first(further))
        )
    return notes


def _list_warnings(plan: Plan) -> list[Text]:
    warnings = []
    subheading_count = sum(note.key is NoteKind.DOUBTFUL for _row, note in plan.unread_rows)
    if unread_count := plan.unread_count - subheading_count:  # those are among the questions
        warnings.append(Text.of("import-unread", count=unread_count))
    warnings += [note_text(0, note) for note in plan.left_out[:_MAX_LISTED]]
    questions = [
        *plan.unanswered_statuses,
        *plan.columns.unanswered,
        *plan.erasure_questions,
        *plan.doubtful_rows,
        *plan.sameness_questions,
        *plan.questions,
    ]
    if questions:
        warnings.append(Text.of("import-questions", count=len(questions)))
    if plan.columns.far_off:
        warnings.append(Text.of("import-far-off-count", count=len(plan.columns.far_off)))
    if plan.columns.kept_count:
        warnings.append(Text.of("import-values-kept", count=plan.columns.kept_count))
    if names := [planned.organisation.name for planned in plan.new if planned.has_only_addresses]:
        warnings.append(Text.of("import-no-person-name", names=_join_first(names)))
    return warnings


def _describe_layout(parsed: ParsedList, own_labels: Mapping[int, Text]) -> tuple[Block, Block]:
    """List each column's heading, what it was taken for and its first values.

    Args:
        own_labels: Where those go that are none of the built-in ones, by their number.
    """
    rows = []
    for column in parsed.columns:
        meaning = own_labels.get(column.number, Text("import-unused"))
        if column.key:
            meaning = heading(column.key)
        title = Text.of("import-column", title=column.heading or column.title, meaning=meaning)
        rows.append(Row(title, [column.first_values]))
    heads = [Column(Text("import-columns")), Column(Text("import-first-values"))]
    blocks: list[Block] = []
    if len(parsed.sheet_names) > 1:
        blocks.append(Facts({"import-sheet": parsed.sheet_names[parsed.sheet - 1]}))
    table = Table(rows, lambda row: row, heads, caption=Text("import-layout"))
    samples = replace(table, caption=Text("import-first-values"))
    meanings = _run_titles_together(rows)
    return Group(*blocks, NotInChat(table), ChatOnly(meanings)), ChatOnly(Folded(samples))


def describe_columns(parsed: ParsedList) -> Text | None:
    """Say in one paragraph which columns are taken for the built-in ones."""
    meanings = []
    for column in parsed.columns:
        if column.key:
            meanings.append(
                Text.of("import-column", title=column.title, meaning=heading(column.key))
            )
    return joined(*meanings)


def _run_titles_together(rows: Sequence[Row]) -> Table[int]:
    """Write the columns' meanings as paragraphs: a line for each would fill a phone's screen."""
    titles = [row.title for row in rows]

    def to_row(start: int) -> Row:
        return Row(lines(joined(*titles[start : start + _COLUMNS_PER_PARAGRAPH])))

    starts = range(0, len(titles), _COLUMNS_PER_PARAGRAPH)
    return Table(starts, to_row, caption=Text("import-layout"))


def _join_first(texts: Sequence[str], limit: int = _MAX_LISTED) -> str:
    first = "; ".join(texts[:limit])
    if len(texts) > limit:
        return f"{first}; …"
    return first


def _questions_table(questions: Sequence[T], to_row: Callable[[T], Row], caption: Text) -> Table[T]:
    """Return a list that numbers several questions, so that a button says which it answers."""
    return Table(questions, to_row, caption=caption, is_numbered=len(questions) > 1)


def _status_row(pending: Import, plan: Plan, question: StatusQuestion) -> Row:
    """Name those of whom the list says the same, and offer the answers that are not in force."""
    title = Text("import-status-authorities")
    if question.words:
        title = Text.of("import-status-words", words=question.words)
    remarks = None
    if question.remarks:
        title = Text("import-status-remarks")
        starts = [excerpt(remark) for remark in question.remarks]
        remarks = Text.of("import-status-words", words=_join_first(starts, _MAX_REMARKS))
    labels = dict(_STATUS_LABELS)
    if plan.are_all_observers:
        del labels[StatusAnswer.VOTE]
    buttons = []
    for answer, label in labels.items():
        if answer is not question.answer:
            callback = AnswerAboutColumn(pending.id, question.digest, int(answer))
            buttons.append(Button(label, callback))
    names = _join_first(question.names)
    return Row(title, [remarks, names, _STATUS_STATES[question.answer]], buttons=buttons)


def _doubtful_row(pending: Import, row: DoubtfulRow) -> Row:
    """Say whether a row that may be a subheading is imported, and offer the other answer."""
    if row.is_participant:
        state = Text("import-is-participant")
        label = Text("import-make-subheading")
    else:
        state = Text("import-is-subheading")
        label = Text("import-make-participant")
    answer = AnswerAboutOrganisation(pending.id, row.digest, int(not row.is_participant))
    title = Text.of("import-likely-row", name=row.name, row=row.row)
    return Row(title, [state], buttons=[Button(label, answer)])


def _erasure_row(pending: Import, question: ErasureQuestion) -> Row:
    """Say why a new person may be an erased one, and offer the other answer."""
    reason = Text.of("import-erased-here", organisation=question.organisation)
    if question.has_erased_contact:
        reason = Text("import-erased-contact")
    if question.is_added:
        state = Text("import-erased-is-added")
        label = Text("import-erased-leave-out")
    else:
        state = Text("import-erased-is-left-out")
        label = Text("import-erased-add")
    answer = AnswerAboutOrganisation(pending.id, question.digest, int(not question.is_added))
    title = Text.of("import-likely-row", name=question.person, row=question.row)
    return Row(title, [reason, state], buttons=[Button(label, answer)])


def _sameness_row(pending: Import, question: SamenessQuestion) -> Row:
    """Name the likely match of a row, say what importing would do, and offer the other answers."""
    if question.is_same:
        state = Text("import-is-same-organisation")
    elif question.is_undecided:
        state = Text("import-is-undecided")
    else:
        state = Text("import-is-other-organisation")
    buttons = []
    if not question.is_same:
        same = AnswerAboutOrganisation(pending.id, question.digest, 1)
        buttons.append(Button(Text("import-make-same-organisation"), same))
    if question.is_same or question.is_undecided:
        other = AnswerAboutOrganisation(pending.id, question.digest, 0)
        buttons.append(Button(Text("import-make-other-organisation"), other))
    title = Text.of("import-likely-row", name=question.name, row=question.row)
    return Row(title, [describe_likely_match(question.match), state], buttons=buttons)


def _question_row(pending: Import, question: AddressQuestion) -> Row:
    """Show how an address with several names is treated, with buttons for the other answers."""
    holder = question.holder
    name = question.names[0]
    warning = None
    if question.is_passed:
        state = Text.of("import-is-passed", name=name, successor=question.names[1])
        if holder.cut_off:
            warning = Text.of("address-cuts-off", name=name, organisations=holder.cut_off)
    elif not question.is_shared:
        state = Text.of("import-is-one-person", name=name)
    elif holder.is_organiser:
        state = Text.of("import-is-somebody-else", name=name)
    else:
        state = Text.of("import-is-shared", name=name)
        if holder.has_signed_in:
            warning = Text.of("import-is-taken-away", name=name)
    shared_key = "import-make-somebody-else" if holder.is_organiser else "import-make-shared"
    labels = {
        AddressAnswer.ONE_PERSON: Text("import-make-one-person"),
        AddressAnswer.SHARED: Text(shared_key),
    }
    if question.may_be_passed:
        labels[AddressAnswer.PASSED] = Text("listing-holder-passed")
    del labels[question.answer]
    return Row(
        Text.of("import-shared-row", email=question.address, names=_join_first(question.names)),
        [state, warning],
        buttons=[
            Button(label, AnswerAboutAddress(pending.id, question.digest, int(answer)))
            for answer, label in labels.items()
        ],
    )


def _organisation_row(plan: OrganisationPlan, undecided: Collection[str] = ()) -> Row:
    organisation = plan.organisation
    inn = inn_text(organisation)
    status = None
    if plan.stored is None and organisation.name not in undecided:
        status = cell_text("status", organisation.status)
    title = Text.of("import-organisation", name=organisation.name, inn=inn, status=status)
    details = list(_describe_changes(plan))
    details += [note_text(row, note) for row, note in plan.notes]
    return Row(title, details, lead=avatar(organisation))


def _describe_changes(plan: OrganisationPlan) -> Iterator[Text]:
    columns = plan.filled
    if plan.stored is None and plan.organisation.details.legal_form:
        columns = ["legal_form"]  # it may have been read from the name
    for column in columns:
        value = _value_text(column, getattr(plan.organisation.details, column))
        yield Text.of("import-filled", column=heading(column), value=value)
    for person in plan.people:
        if person.listing is None:
            yield _describe_new_person(person)
            continue
        name = person.listing.name_or_email
        for column in person.filled:
            value = _value_text(column, getattr(person.details, column))
            yield Text.of("import-filled-person", column=heading(column), name=name, value=value)


def _describe_new_person(person: PersonPlan) -> Text:
    details = person.details
    known = join_filled(", ", (details.name, details.position, details.email))
    phone = phone_text(details.phone) if details.phone else None
    return Text.of(
        "import-person",
        details=known or Text("person-nameless"),
        phone=phone,
        role=_value_text("role", str(person.role)),
    )


def note_text(row: int, note: Note, *, is_imported: bool = False) -> Text:
    """Word a note for the preview or, if the list `is_imported`, for a task. Row 0 is none."""
    outcome = Text("import-was-left-out") if is_imported else Text("import-will-be-left-out")
    column = heading(note.column) if note.column else ""
    values: dict[str, object] = {**note.values, "column": column, "outcome": outcome}
    if "value" in note.values:
        values["value"] = _value_text(note.column, note.values["value"])
    if note.key is NoteKind.KEPT:  # its cell was valid, so it is a stored value too
        values["cell"] = _value_text(note.column, note.values["cell"])
    text = Text(_NOTE_TEXT_KEYS[note.key], values)
    if not row:
        return text
    return Text.of("import-row", row=row, text=text)


def _value_text(column: str, value: str) -> Text:
    """Format a value as `cell_text` does, cutting a long one unless it is a name or an address."""
    if column not in {"email", "name"}:
        value = excerpt(value)
    return cell_text(column, value)
