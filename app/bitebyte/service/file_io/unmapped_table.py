"""The error for a table that may be importable with a different column mapping."""

from bitebyte.domain.kernel.results import FieldError
from bitebyte.files.tables.column_mapping import TableMapping, TableRefused
from bitebyte.service.kernel.errors import Denied


class Unmapped(Denied):
    """A `validation_failed` that includes the detected columns and open questions about them."""

    def __init__(self, detail: str, errors: tuple[FieldError, ...], mapping: TableMapping) -> None:
        super().__init__("validation_failed", detail, errors=errors)
        self.mapping = mapping


def file_refusal(cause: Exception, detail: str, message: str) -> Denied:
    """Returns the `validation_failed` for a file, with its table if one was found."""
    errors = (FieldError("", message),)
    if isinstance(cause, TableRefused):
        return Unmapped(detail, errors, cause.mapping)
    return Denied("validation_failed", detail, errors=errors)
