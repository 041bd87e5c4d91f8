"""The buttons of an import."""

from __future__ import annotations

from bot.framework.callbacks import Callback


class ImportList(Callback, tag="import"):
    pass


class ShowImport(Callback, tag="imp"):
    import_id: int


class ChangeImportLayout(Callback, tag="implayout"):
    import_id: int


class AnswerAboutAddress(Callback, tag="impaddr"):
    """Say whose an address of a list is. `enabled` is an `AddressAnswer`."""

    import_id: int
    digest: int
    enabled: int


class AnswerAboutOrganisation(Callback, tag="impsame"):
    """Say yes (`enabled`) or no about a row of a list.

    The question is whether it is the organisation that it resembles or, if it may be a subheading,
    whether it is a participant. With the digest `WHOLE_LIST`, it is whether the list has any.
    For a person who may have been erased, it is whether to add them.
    """

    import_id: int
    digest: int
    enabled: int


class AnswerAboutColumn(Callback, tag="impcol"):
    """Say what becomes of a list's other column, or how its numbers or statuses are read."""

    import_id: int
    digest: int
    number: int
    """The answer: a member of `own_columns.models.Answer` or of `StatusAnswer`, or a year."""


class AddLeftOutRow(Callback, tag="impadd"):
    """Begin to add the organisation of a row that an import left out."""

    number: int
    """The id of the row's task."""


class DismissImportTask(Callback, tag="impdone"):
    number: int
    """The id of the task. Any organiser may dismiss any of them."""


class ConfirmImport(Callback, tag="impyes"):
    import_id: int
    fingerprint: int


class DiscardImport(Callback, tag="impno"):
    import_id: int
