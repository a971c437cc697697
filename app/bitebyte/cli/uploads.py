"""Reads the files that the `bitebyte bar` commands upload."""

from pathlib import Path

from bitebyte.cli.errors import USAGE, fail


def read_upload(file: Path, description: str, bytes_max: int) -> bytes:
    """Reads the file. Exits if it is unreadable or too large to upload."""
    try:
        with file.open("rb") as opened:
            content = opened.read(bytes_max + 1)
    except OSError as error:
        fail(f"{file}: {error.strerror}", exit_code=USAGE)
    if len(content) > bytes_max:
        fail(f"{file}: a {description} can be at most {bytes_max // 2**20} MiB")
    return content
