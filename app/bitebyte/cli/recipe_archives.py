"""Prepares recipe archives for an import, and uploads their photos after it.

The site does the same in `web/src/features/menu/upload/archive.ts`.
"""

import io
import os
from collections.abc import Generator, Mapping, Sequence
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import Final, cast
lazy import zipfile

import typer

from bitebyte.cli.errors import USAGE, fail
from bitebyte.cli.merchant_session import Merchant, accepted, describe_refusal
from bitebyte.cli.outcome import UNKNOWN
from bitebyte.demo.api_client import Unreachable
from bitebyte.domain.kernel.limits import MENU_FILE_BYTES_MAX
lazy from bitebyte.api.routes.menu.products import ProductList
lazy from bitebyte.api.schemas.menu.imports import ArchivePhotoAnswer
lazy from bitebyte.files.menus.archive_entries import (
    FILES_MAX,
    PHOTO_BYTES_MAX,
    UNPACKED_BYTES_MAX,
    PackedFile,
    TooLarge,
    files_of,
    is_ignored,
    is_office_document,
    is_recipe_file,
    with_bundles_opened,
)

_MIB: Final = 1024 * 1024
_GO_ON: Final = "The drinks are imported. Run the command again to upload the remaining photos"


@contextmanager
def open_collection(paths: Sequence[Path]) -> Generator[Mapping[str, PackedFile] | None]:
    """Yields the files of an archive, of a folder, or of several paths, by their relative names.
    Yields None for a single file of another kind. Exits if an archive is damaged."""
    # A pipe can be read only once, so it is never examined.
    is_file = paths[0].is_file()
    is_zip = is_file and zipfile.is_zipfile(paths[0])
    is_paprika = is_file and paths[0].suffix.casefold() == ".paprikarecipe"
    if len(paths) > 1 or paths[0].is_dir() or is_paprika:
        files = _loose_files(paths)
        yield _opened(files, sum(file.size_bytes for file in files.values()), paths[0])
        return
    if not is_zip:
        yield None
        return
    try:
        archive = zipfile.ZipFile(paths[0])
    except zipfile.BadZipFile, OSError, ValueError, NotImplementedError:
        fail(f"{paths[0]}: the archive is damaged")
    with archive:
        files, size_bytes = files_of(archive), paths[0].stat().st_size
        yield None if is_office_document(files) else _opened(files, size_bytes, paths[0])


def _opened(files: Mapping[str, PackedFile], size_bytes: int, path: Path) -> dict[str, PackedFile]:
    try:
        return with_bundles_opened(files, size_bytes)
    except TooLarge as error:
        fail(f"{path}: {error}")


def _loose_files(paths: Sequence[Path]) -> dict[str, PackedFile]:
    whole = [Path(os.path.abspath(path)) for path in paths]  # Links keep their names.
    root = Path(os.path.commonpath([path.parent for path in whole]))
    files: dict[str, PackedFile] = {}
    for path in (x for top in whole for x in (top.rglob("*") if top.is_dir() else [top])):
        name = os.fsencode(path.relative_to(root).as_posix()).decode(errors="replace")
        if path.is_file() and not is_ignored(name):
            files[name] = PackedFile(path.stat().st_size, partial(_read_file, path))
        if len(files) > FILES_MAX:
            break
    if not files:
        fail(f"{paths[0]}: there are no files to import", exit_code=USAGE)
    return files


def _read_file(path: Path, bytes_max: int) -> bytes | None:
    with suppress(OSError), path.open("rb") as file:
        return file.read(bytes_max + 1)
    return None


def recipes_only(files: Mapping[str, PackedFile], title: str) -> bytes:
    """Returns an archive in which all but the recipe files are empty. Exits past a limit."""
    if len(files) > FILES_MAX:
        fail(f"{title}: an import can have at most {FILES_MAX:,} files: split it")
    too_large = (
        f"{title}: the recipes of an import can take at most {UNPACKED_BYTES_MAX // _MIB} MiB, or"
        f" {MENU_FILE_BYTES_MAX // _MIB} MiB compressed, not counting photos: split it"
    )
    recipes = {name: file for name, file in files.items() if is_recipe_file(name)}
    if sum(file.size_bytes for file in recipes.values()) > UNPACKED_BYTES_MAX:
        fail(too_large)
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, file in files.items():
            content = file.read(file.size_bytes) if name in recipes else b""
            if content is None or len(content) > file.size_bytes:
                fail(f"{title}: {name!r} cannot be read; it may be damaged or have a password")
            archive.writestr(name, content)
            if packed.tell() > MENU_FILE_BYTES_MAX:
                fail(too_large)
    if packed.tell() > MENU_FILE_BYTES_MAX:
        fail(too_large)
    return packed.getvalue()


def upload_photos(
    merchant: Merchant, files: Mapping[str, PackedFile], wanted: Sequence[ArchivePhotoAnswer]
) -> None:
    """Uploads the photos one by one. An unusable one is reported and skipped. Exits with UNKNOWN if
    the rest cannot be sent, because the menu has changed by then and a retry is safe."""
    listed = accepted(merchant.ask("GET", "/bars/{bar}/products", decides=True), "list the drinks")
    products = cast("ProductList", listed.body)["items"]
    ids = {product["name"]: product["id"] for product in products if product["image"] is None}
    photos = [photo for photo in wanted if photo["product"] in ids]
    with typer.progressbar(photos, label="Uploading photos", show_pos=True) as progress:
        skipped = [
            f"! {photo['product']} has no photo: {reason}"
            for photo in progress
            if (reason := _upload_photo(merchant, ids[photo["product"]], photo, files))
        ]
    for line in skipped:
        typer.echo(line)
    typer.echo(f"Uploaded {len(photos) - len(skipped):,} of {len(photos):,} photos.")


def _upload_photo(
    merchant: Merchant, product_id: str, photo: ArchivePhotoAnswer, files: Mapping[str, PackedFile]
) -> str:
    """Returns why the photo is unusable, or "" once it is stored."""
    file = files.get(photo["entry"])
    content = file and file.read(PHOTO_BYTES_MAX)
    if not content:
        return "its file is empty or damaged"
    if len(content) > PHOTO_BYTES_MAX:
        return f"its file is larger than {PHOTO_BYTES_MAX // _MIB} MiB"
    path = f"/products/{product_id}/image?compact={str(photo['compact']).lower()}"
    try:
        answer = merchant.api.request("PUT", path, image=content)
    except Unreachable as error:
        fail(f"{error}. {_GO_ON}.", exit_code=UNKNOWN)
    if answer.status in {404, 413, 422}:
        return describe_refusal(answer)
    if answer.status >= 300:
        fail(f"{describe_refusal(answer)} {_GO_ON}.", exit_code=UNKNOWN)
    return ""
