"""Reads a ZIP archive of recipe files, and matches its photos to the drinks.

    cocktails/negroni/data.json      a Bar Assistant data pack, or `recipe.json` in its exports
    Sours/Daiquiri.md                Markdown, text, JSON or YAML, usually with one recipe per file
    12.zip, Sour.paprikarecipe       Tandoor's and Paprika's bundles of a recipe and its photo
    menu.json, photos/negroni.webp   an export with photos

Recipe files are unpacked one at a time and with a size limit. Photos are never unpacked here; see
`archive_entries`.
"""

import io
import posixpath
import re
import zipfile
import zlib
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from typing import Any, Final

from msgspec.structs import replace

from bitebyte.domain.kernel.limits import MENU_FILE_BYTES_MAX, MENU_FILE_ROWS_MAX, NAME_LENGTH_MAX
from bitebyte.domain.kernel.names import fold
from bitebyte.files.menus.apps.bar_assistant import (
    SHELF_FILE,
    OwnedBottle,
    markdown_recipe,
    owned_bottles,
)
from bitebyte.files.menus.apps.mealie import is_backup
from bitebyte.files.menus.archive_entries import (
    GZIP_SIGNATURE,
    UNPACKED_BYTES_MAX,
    PackedFile,
    TooLarge,
    files_of,
    is_bundle,
    is_ignored,
    is_office_document,
    is_photo,
    is_recipe_file,
    loose_file,
    with_bundles_opened,
)
from bitebyte.files.menus.archive_photos import PhotoFinder, label_of, linked_photos, stem_of
from bitebyte.files.menus.draft import DraftPhoto, DraftRecipe
from bitebyte.files.menus.external_recipes import content_of, take_recipes
from bitebyte.files.menus.json_menu import read_menus
from bitebyte.files.menus.json_normalisation import normalise_menu
from bitebyte.files.menus.json_recipes import all_recipes
from bitebyte.files.menus.menu_builder import MIB, MenuBuilder
from bitebyte.files.menus.parsed_menu import ArchivePhoto, ParsedMenu, names_note
from bitebyte.files.menus.recipe_lines import ReadOptions
from bitebyte.files.menus.recipe_text import read_recipe_text
from bitebyte.files.menus.text_lines import TEXT_LINES_MAX, numbered_lines
from bitebyte.files.text.file_kinds import ARCHIVE, HEAD_BYTES_MAX, names_in
from bitebyte.files.text.file_text import NotText, decode
from bitebyte.files.text.json_values import objects_of
from bitebyte.files.text.lenient_json import TOO_DEEP, Object, Unreadable, ValueBudget, load_json
from bitebyte.files.text.plain_text import plain_text
from bitebyte.files.text.yaml_values import YAML_SEPARATORS, load_yaml
from bitebyte.measures.ingredient_text import split_ingredient

RECIPE_BYTES_MAX: Final = 256 * 1024
"""The limit on one recipe of a data pack. The largest in the public collection is 8 KiB."""
ALL_TEXT_LINES_MAX: Final = 5 * TEXT_LINES_MAX
"""The limit on all text files together: a thousand recipes of fifty lines."""
_TEXT_BYTES_MAX: Final = 4 * MIB
"""Text and YAML take much longer to read than JSON."""
_LISTED_MAX: Final = 1_000
"""The most lines without a place that are listed one by one. After that, only their files are."""

_OF_A_PACK: Final = re.compile(r"(?:^|/)cocktails/[^/]+/(?:data|recipe)\.json$")
_XML_EXPORT: Final = re.compile(r"(?:^|/)cocktails/[^/]+/recipe\.xml$")
_ABOUT_THE_ARCHIVE: Final = re.compile(
    r"readme|licen[cs]e|copying|changelog|contributing|code.of.conduct|index", re.IGNORECASE
)
_JSON: Final = re.compile(r"\.json(ld)?$", re.IGNORECASE)
_YAML: Final = re.compile(r"\.ya?ml$", re.IGNORECASE)
_TOP_HEADING: Final = re.compile(r"\s*# +([^\r\n]{1,120})")


def is_recipe_archive(data: bytes) -> bool:
    """Returns whether the file is a ZIP archive with files that may be recipes, or one recipe of
    Paprika's, which is JSON in gzip."""
    if data.startswith(GZIP_SIGNATURE):
        with suppress(zlib.error):
            return zlib.decompressobj(wbits=31).decompress(data[:HEAD_BYTES_MAX], 1) == b"{"
    names = names_in(data) if data.startswith(b"PK\x03\x04") else frozenset[str]()
    return not is_office_document(names) and any(
        (is_recipe_file(name) or is_bundle(name) or _XML_EXPORT.search(name))
        and not is_ignored(name)
        for name in names
    )


def _files_in(data: bytes) -> dict[str, PackedFile]:
    if data.startswith(GZIP_SIGNATURE):
        return {"recipe.paprikarecipe": loose_file(data)}
    return files_of(zipfile.ZipFile(io.BytesIO(data)))


def parse_archive(data: bytes, *, currency: str, options: ReadOptions) -> ParsedMenu:
    """Parses an archive, which may expand to 32 MiB of recipes. A row is the
    number of a drink or an unreadable file."""
    reader = MenuBuilder(options)
    try:
        entries = with_bundles_opened(_files_in(data), len(data))
        found = _Collection(reader, PhotoFinder(entries.keys()))
        found.read(entries)
    except TooLarge as error:
        reader.fault_of_file(str(error))
        return reader.finish()
    count = read_menus(reader, found.menus, currency)
    reader.path = ""
    recipes = (replace(recipe, rows=(row,)) for row, recipe in enumerate(found.recipes, count + 1))
    take_recipes(reader, recipes, currency)
    for row, (name, message) in enumerate(found.faults, count + len(found.recipes) + 1):
        reader.begin_product(name, (row,))
        reader.fault("file" if count or found.recipes else "", message, row=row)
    reader.end_products()
    if not (found.menus or found.recipes or found.faults):
        reader.fault("", _why_empty(entries), row=1)
    reader.notes += names_note(
        "renamed, because another file has a drink of the same name", found.renamed
    )
    used = set(found.photos.values())
    unused = [name for name in entries if is_photo(name) and name not in used]
    for name in unused:
        reader.ledger.leave_out_part(None, "spare_photo", posixpath.basename(name))
    if unused:
        reader.notes.append(
            f"photos that match no drink, or are a drink's second, are left out ({len(unused)})"
        )
    parsed = reader.finish()
    photos = (
        ArchivePhoto(product.name, entry)
        for product in parsed.products
        if (entry := found.photos.get(fold(product.name))) and not product.hides
    )
    return replace(parsed, photos=tuple(photos))


def _why_empty(names: Iterable[str]) -> str:
    if any(map(_XML_EXPORT.search, names)):
        return "it has XML recipes, which are not read. In Bar Assistant, export a data pack"
    return f"it is an archive without recipes. {ARCHIVE.remedy}"


def read_shelf_files(data: bytes) -> list[OwnedBottle]:
    """Returns the shelf of a Bar Assistant data pack, and nothing for any other upload. It skips a
    file that cannot be read, which `parse_archive` reports."""
    files = _files_in(data) if is_recipe_archive(data) else {}
    found = {name: match for name in files if (match := SHELF_FILE.search(name))}
    lists = [name for name, match in found.items() if match[1]]
    if not lists or sum(files[name].size_bytes for name in found) > UNPACKED_BYTES_MAX:
        return []
    documents, budget = dict[str, Any](), ValueBudget()
    for name in found:
        with suppress(ValueError):
            budget.spend(text := (files[name].read(RECIPE_BYTES_MAX) or b"").decode())
            documents[name] = load_json(text)
    return owned_bottles(documents.pop(lists[0], None), documents.values())


class _Collection:
    """Sorts an archive's files into recipes, menus in BiteByte's format, and faults."""

    def __init__(self, reader: MenuBuilder, finder: PhotoFinder) -> None:
        self.recipes: list[DraftRecipe] = []
        self.menus: list[Object] = []
        self.faults: list[tuple[str, str]] = []
        """Each unreadable file, and a message that names it."""
        self.photos: dict[str, str] = {}
        """The entry of each drink's photo, by the drink's folded name."""
        self.renamed: list[str] = []
        self._reader, self._finder = reader, finder
        self._options = reader.options
        self._by_name: dict[str, DraftRecipe] = {}
        self._texts: dict[str, str] = {}
        self._documents: dict[str, str] = {}
        """The text of each JSON or YAML file, until it is parsed."""
        self._budget = ValueBudget()
        self._recipes_by_file: dict[str, list[DraftRecipe]] = {}
        self._is_pack = False
        self._text_lines = self._text_length = self._recipe_count = self._listed = 0

    def read(self, entries: Mapping[str, PackedFile]) -> None:
        """Raises TooLarge. All files are measured before any is parsed, which is slow."""
        self._unpack(entries)
        for name in list(self._documents):
            self._read_document(name, self._documents.pop(name))
        for name, text in self._texts.items():
            self._read_text(name, text)
        self._prefer_top_headings()
        # Without its extension, `sour.md` comes before `sour-2.md`, and so keeps the plain title.
        files = sorted(self._recipes_by_file.items(), key=lambda x: posixpath.splitext(x[0]))
        with_own_file = {fold(recipes[0].name) for _, recipes in files if len(recipes) == 1} - {""}
        for name, recipes in files:
            for recipe in recipes:
                if len(recipes) > 1 and fold(recipe.name) in with_own_file:
                    # Collections often have a page that repeats all their recipes.
                    text = f"{posixpath.basename(name)}: {recipe.name}"
                    self._reader.ledger.leave_out_part(None, "duplicate", text)
                else:
                    self._take(name, recipe, is_alone=len(recipes) == 1)

    def _prefer_top_headings(self) -> None:
        """Names a file's only recipe after the file's top heading if other files give the same
        name. That name is then a label, such as `Ingredients` in a language that is not known."""
        alone = {name: found[0] for name, found in self._recipes_by_file.items() if len(found) == 1}
        counts = Counter(fold(recipe.name) for recipe in alone.values())
        for name, recipe in alone.items():
            heading = _TOP_HEADING.match(self._texts.get(name, ""))
            if heading and counts[fold(recipe.name)] > 1 and recipe.name not in heading[1]:
                self._recipes_by_file[name] = [replace(recipe, name=heading[1], section="")]

    def _unpack(self, entries: Mapping[str, PackedFile]) -> None:
        left = UNPACKED_BYTES_MAX
        packed = {posixpath.dirname(name) for name in entries if _OF_A_PACK.search(name)}
        self._is_pack = bool(packed)
        for name, entry in entries.items():
            is_other_form = posixpath.dirname(name) in packed and not _OF_A_PACK.search(name)
            if is_photo(name) or is_other_form:
                continue
            if not is_recipe_file(name):
                self._leave_out(name)
                continue
            bytes_max = _bytes_max(name)
            content = entry.read(bytes_max)
            left -= len(content or b"")
            if left < 0:
                raise TooLarge(f"its recipes exceed {UNPACKED_BYTES_MAX // MIB} MiB: split it")
            if content is None:
                self.faults.append((name, f"{name} cannot be unpacked"))
            elif len(content) > bytes_max:
                self.faults.append((name, f"{name} is larger than any recipe"))
            else:
                self._measure(name, content)

    def _measure(self, name: str, content: bytes) -> None:
        try:
            read = decode(content, encoding=self._options.encoding, usual=self._options.code_page)
        except NotText as error:
            self.faults.append((name, f"{name}, line {error.line}: {error}"))
            return
        self._reader.notes += (note for note in read.notes if note not in self._reader.notes)
        if _JSON.search(name):
            self._keep_document(name, read.text, ",")
        elif _YAML.search(name):
            self._count_text(len(read.text))
            self._keep_document(name, read.text, YAML_SEPARATORS)
        elif exported := markdown_recipe(read.text):
            self._count_text(len(read.text))
            self._read_json(name, exported)
        else:
            self._keep_text(name, read.text)

    def _keep_document(self, name: str, text: str, separators: str) -> None:
        try:
            self._budget.spend(text, separators)
        except Unreadable as error:
            raise TooLarge(f"it {error}") from None
        self._documents[name] = text

    def _read_document(self, name: str, text: str) -> None:
        try:
            if _YAML.search(name):
                # Its text is counted already, but not what its aliases add.
                self._read_json(name, load_yaml(text, lambda n: self._count_text(n - len(text))))
            elif SHELF_FILE.search(name):
                load_json(text)
            else:
                self._read_json(name, load_json(text))
        except Unreadable as error:
            self.faults.append((name, f"{name} {error} in line {error.line}"))
        except RecursionError:
            self.faults.append((name, f"{name} {TOO_DEEP}"))

    def _read_json(self, name: str, document: Any) -> None:
        if is_backup(document):
            self.faults.append((name, f"{name} is a backup. In Mealie, export the recipes instead"))
            return
        menu = normalise_menu(document)
        if menu is not None and not _OF_A_PACK.search(name):
            self.menus.append(menu)
            for product in _products_of(menu):
                link, title = product.pop("image", None), str(product.get("name"))
                links = [DraftPhoto(link)] if isinstance(link, str) else []
                self._match_photo(name, title, links, is_alone=False)
            return
        recipes = [recipe for recipe in all_recipes(document) if recipe.name or recipe.lines]
        self._add(name, recipes)

    def _count_text(self, length: int, line_count: int = 0) -> None:
        self._text_length += length
        self._text_lines += line_count
        if self._text_lines > ALL_TEXT_LINES_MAX or self._text_length > _TEXT_BYTES_MAX:
            raise TooLarge(
                f"its text files exceed {ALL_TEXT_LINES_MAX:,} lines or"
                f" {_TEXT_BYTES_MAX // MIB} MiB together: split it"
            )

    def _keep_text(self, name: str, text: str) -> None:
        line_count = len(numbered_lines(text))
        self._count_text(len(text), line_count)
        if line_count > TEXT_LINES_MAX:
            self.faults.append((name, f"{name} has more than {TEXT_LINES_MAX:,} lines"))
        else:
            self._texts[name] = text

    def _read_text(self, name: str, text: str) -> None:
        read = read_recipe_text(text)
        recipes = [recipe for recipe in read.recipes if recipe.lines]
        if _ABOUT_THE_ARCHIVE.fullmatch(stem_of(name)):
            recipes = [recipe for recipe in recipes if _has_amount(recipe)]
        if len(recipes) == 1:
            recipes = [replace(recipes[0], photos=tuple(map(DraftPhoto, linked_photos(text))))]
        if recipes:
            placed = {*read.headings, *(row for recipe in recipes for row in recipe.rows)}
            unplaced = [
                (line, number in read.remarks)
                for number, line in read.written.items()
                if number not in placed and not linked_photos(line)
            ]
            self._list_unplaced(name, [*unplaced, *((text, True) for _, text in read.comments)])
        self._add(name, recipes)

    def _list_unplaced(self, name: str, lines: list[tuple[str, bool]]) -> None:
        """Lists lines that fit no field. Each says whether it is a mere remark."""
        if lines and self._listed + len(lines) > _LISTED_MAX:
            lines = [(f"{len(lines)} lines", all(is_remark for _, is_remark in lines))]
        self._listed += len(lines)
        for line, is_remark in lines:
            text = f"{posixpath.basename(name)}: {line}"
            self._reader.ledger.leave_out_detail("remark" if is_remark else "unread", text)

    def _leave_out(self, name: str) -> None:
        """Lists a file without a recipe. It counts as a drink unless it is known to be none."""
        is_beside_drinks = self._is_pack and not _OF_A_PACK.search(name)
        is_about = is_beside_drinks or _ABOUT_THE_ARCHIVE.fullmatch(stem_of(name))
        self._reader.ledger.leave_out_part(None, "remark" if is_about else "unread", name)

    def _add(self, name: str, recipes: list[DraftRecipe]) -> None:
        if not recipes:
            self._leave_out(name)
        self._recipes_by_file[name] = recipes
        self._recipe_count += len(recipes)
        if self._recipe_count > MENU_FILE_ROWS_MAX:
            raise TooLarge(f"it has more than {MENU_FILE_ROWS_MAX:,} recipes: split it")

    def _take(self, name: str, found: DraftRecipe, *, is_alone: bool) -> None:
        recipe = self._named(name, replace(found, rows=(), photos=()))
        photo = self._match_photo(name, recipe.name, found.photos, is_alone=is_alone)
        self.recipes.append(replace(recipe, photo_credit=photo.credit if photo else ""))

    def _named(self, name: str, recipe: DraftRecipe) -> DraftRecipe:
        """Names a recipe without a title after its file. If a different recipe has the title, the
        file's name, its folder or a number is added."""
        label = label_of(name)
        recipe = replace(recipe, name=plain_text(recipe.name or label, NAME_LENGTH_MAX))
        folder = posixpath.basename(posixpath.dirname(name))
        marks = (mark for mark in (label, folder) if mark and fold(mark) != fold(recipe.name))
        for mark in ("", *marks, str(len(self.recipes) + 1)):
            suffix = f" ({mark[: NAME_LENGTH_MAX // 2]})" if mark else ""
            title = recipe.name[: NAME_LENGTH_MAX - len(suffix)] + suffix
            if self._by_name.setdefault(fold(title), content_of(recipe)) == content_of(recipe):
                if mark:
                    self.renamed.append(title)
                return replace(recipe, name=title)
        return recipe

    def _match_photo(
        self, name: str, title: str, links: Iterable[DraftPhoto], *, is_alone: bool
    ) -> DraftPhoto | None:
        """Chooses a drink's photo, and returns its link if it has one. In order, it is:

        1. the first that the recipe links to;
        2. one that is named like the file, if that `is_alone` with its recipe, or like the drink;
        3. the only one in a folder with only this recipe.
        """
        for link in links:
            if entry := self._finder.linked(name, link.address):
                self.photos.setdefault(fold(title), entry)
                return link
        entry = self._finder.named(name, (label_of(name), title) if is_alone else (title,))
        if entry := entry or (is_alone and self._finder.alone_with(name)):
            self.photos.setdefault(fold(title), entry)
        return None


def _bytes_max(name: str) -> int:
    if _OF_A_PACK.search(name) or SHELF_FILE.search(name):
        return RECIPE_BYTES_MAX
    return MENU_FILE_BYTES_MAX


def _has_amount(recipe: DraftRecipe) -> bool:
    return any(isinstance(line, str) and split_ingredient(line).amount for line in recipe.lines)


def _products_of(menu: Object) -> Iterator[Object]:
    for section in objects_of(menu.get("sections")):
        yield from objects_of(section.get("products"))
