"""Finds the things that a JSON document lists, however it nests them.

    [{"name": "Pils"}]
    {"sections": [{"title": "Beer", "items": [{"name": "Pils"}]}]}
    {"Beer": ["Pils"]}
    {"Pils": {"price": 4}}

Every object is a record, a part of one, or a container whose name heads the records in it.
"""

from collections.abc import Callable, Iterator
from enum import IntEnum
from itertools import islice
from typing import Any, Final, NamedTuple, cast

from bitebyte.files.tables.headers import phrases, read_heading, words_of, words_of_key
from bitebyte.files.text.lenient_json import Object, Unreadable
from bitebyte.vocabulary import word_list

_ITEM_LISTS: Final = phrases(word_list("headers", "item_lists"))
_WRAPPERS: Final = phrases(word_list("headers", "wrappers")) | _ITEM_LISTS
_SIZE_LISTS: Final = phrases(word_list("headers", "size_lists"))
_PRICES: Final = frozenset({"price", "selling price", "regular price"})
_INHERITED: Final = ("currency", "unit")
"""The values of a whole document that apply to each of its objects."""
_SECTIONS: Final = frozenset({"section", "sections", "type"})
_RECORDS_MAX: Final = 20_000
"""Four times the rows of a table, because a recipe collection may also list its ingredients."""
_KEYS_MAX: Final = 10_000
"""Each key is read as a header, which takes time. In a list by name, each drink has its own."""
_CELL_DEPTH_MAX: Final = 6
"""Anything deeper would be unreadable in one cell."""
_HEADING_FIELDS_MAX: Final = 4
"""A heading has a name and a list, and perhaps an id and a description."""


class Form(IntEnum):
    """How a record is written, from the most explicit to the least."""

    LISTED_OBJECT = 0
    KEYED_OBJECT = 1
    VALUE = 2
    OTHER = 3


class Record(NamedTuple):
    fields: Object
    form: Form
    heading: str
    key: str
    """The key of the list or object that holds the record."""
    holder_id: int


def find_records(
    document: Any, is_known: Callable[[Object], bool] = lambda _: False
) -> list[Record]:
    """Returns the records in document order. An object that `is_known` is one at any depth. Raises
    Unreadable or RecursionError."""
    found = _Finder(document, is_known).within(document, "", "", is_root=True)
    records = list(islice(found, _RECORDS_MAX + 1))
    if len(records) > _RECORDS_MAX:
        raise Unreadable(f"the file has more than {_RECORDS_MAX} entries")
    root = cast("Object", document) if isinstance(document, dict) else {}
    for meaning in _INHERITED:
        if value := _label(root, frozenset({meaning})):
            records = [
                record._replace(fields=record.fields | {meaning: value})
                if record.form < Form.VALUE and not _label(record.fields, frozenset({meaning}))
                else record
                for record in records
            ]
    return records


def by_size(fields: Object) -> list[Object]:
    """Returns a record once for each of its priced sizes, or else as it is."""
    for key, value in fields.items():
        sizes = _objects_in(value)
        if sizes and words_of_key(key)[-1:] in _SIZE_LISTS and all(map(has_price, sizes)):
            shared = {name: inner for name, inner in fields.items() if name != key}
            return [
                shared
                | {"size" if _name({name: "?"}) else name: inner for name, inner in size.items()}
                for size in sizes
            ]
    return [fields]


def has_price(fields: Object) -> bool:
    return any(read_heading(key).meaning in _PRICES for key in fields)


def flat_cells(fields: Object) -> dict[str, str]:
    """Returns a record's values as text. A nested object gives a cell for each of its fields."""
    cells: dict[str, str] = {}
    for key, value in fields.items():
        if isinstance(value, dict) and "name" not in value:
            nested = cast("Object", value).items()
            cells |= {f"{key} {name}": _text(inner) for name, inner in nested if inner is not None}
        elif value is not None:
            cells[key] = _text(value)
    return cells


def _text(value: Any, depth: int = 0) -> str:
    if depth > _CELL_DEPTH_MAX:
        return "…"
    if isinstance(value, list):
        return "; ".join(
            filter(None, (_text(item, depth + 1) for item in cast("list[Any]", value)))
        )
    if isinstance(value, dict):
        fields = cast("Object", value).items()
        return " ".join(
            _text(inner, depth + 1) for key, inner in fields if words_of(key)[-1:] != ("id",)
        )
    if isinstance(value, bool):
        return str(value).lower()
    return "" if value is None else str(value)


def _is_nested(value: Any) -> bool:
    return isinstance(value, list | dict) and bool(cast("list[Any]", value))


def _objects_in(value: Any) -> list[Object]:
    items = cast("list[Any]", value) if isinstance(value, list) else []
    return [item for item in items if isinstance(item, dict)]


def _label(fields: Object, meanings: frozenset[str]) -> str:
    labels = (
        value
        for key, value in fields.items()
        if isinstance(value, str) and read_heading(key).meaning in meanings
    )
    return next(labels, "")


def _name(fields: Object) -> str:
    return _label(fields, frozenset({"product"}))


def _is_wrapper(key: str) -> bool:
    return words_of_key(key)[-1:] in _WRAPPERS


class _Finder:
    def __init__(self, document: Any, is_known: Callable[[Object], bool]) -> None:
        self._known, self._around_known = set[int](), set[int]()
        self._is_known = is_known
        self._containers: dict[int, bool] = {}
        self._keys = set[str]()
        self._mark_known(document if _is_nested(document) else [])

    def _mark_known(self, value: Any) -> bool:
        if isinstance(value, dict) and self._is_known(fields := cast("Object", value)):
            self._known.add(id(fields))
            return True
        inner = value
        if isinstance(value, dict):
            inner = cast("Object", value).values()
            self._keys.update(cast("Object", value))
        if len(self._keys) > _KEYS_MAX:
            raise Unreadable(f"the file has more than {_KEYS_MAX} different keys")
        if not sum(map(self._mark_known, filter(_is_nested, inner))):
            return False
        self._around_known.add(id(cast("object", value)))
        return True

    def within(self, value: Any, heading: str, key: str, *, is_root: bool) -> Iterator[Record]:
        """Yields the records in a document, or in the value under `key`."""
        if isinstance(value, list):
            yield from self._listed(cast("list[Any]", value), heading, key)
        elif isinstance(value, dict):
            fields = cast("Object", value)
            if id(fields) in self._known:
                yield Record(fields, Form.LISTED_OBJECT, heading, key, id(fields))
            elif self._is_container(fields) or (is_root and self._is_document(fields)):
                own = "" if is_root else _name(fields)
                yield from self._inside(fields, _label(fields, _SECTIONS) or own or heading)
            elif _name(fields):
                yield Record(fields, Form.KEYED_OBJECT, heading, key, id(fields))
            elif self._describes_its_key(fields) and key and not _is_wrapper(key):
                yield Record({"name": key} | fields, Form.KEYED_OBJECT, heading, key, id(fields))
            elif any(map(_is_nested, fields.values())):
                yield from self._inside(fields, heading)
            elif self._describes_its_key(fields):
                yield Record(fields, Form.KEYED_OBJECT, heading, key, id(fields))
            else:
                for name, scalar in fields.items():
                    title = "in stock" if isinstance(scalar, bool) else ""
                    yield Record(
                        {"name": name, title: scalar},
                        Form.VALUE,
                        heading,
                        key,
                        id(fields),
                    )

    def _listed(self, items: list[Any], heading: str, key: str) -> Iterator[Record]:
        form = Form.LISTED_OBJECT if _objects_in(items) else Form.VALUE
        for item in items:
            if isinstance(item, dict) and self._is_container(fields := cast("Object", item)):
                yield from self._inside(
                    fields, _name(fields) or _label(fields, _SECTIONS) or heading
                )
            elif isinstance(item, dict):
                yield Record(cast("Object", item), form, heading, key, id(items))
            elif id(item) in self._around_known or _objects_in(item):
                yield from self._listed(item, heading, key)
            elif text := _text(item):
                is_name = isinstance(item, str)
                yield Record(
                    {"name": text}, form if is_name else Form.OTHER, heading, key, id(items)
                )

    def _inside(self, fields: Object, heading: str) -> Iterator[Record]:
        """A key heads its records only beside others, because a single one wraps the whole file."""
        nested = {key: value for key, value in fields.items() if _is_nested(value)}
        for key, value in nested.items():
            is_record = isinstance(value, dict) and self._is_keyed_record(cast("Object", value))
            is_heading = len(nested) > 1 and not (is_record or _is_wrapper(key))
            yield from self.within(value, key if is_heading else heading, key, is_root=False)

    def _is_keyed_record(self, fields: Object) -> bool:
        return id(fields) in self._known or (
            not self._is_container(fields)
            and (bool(_name(fields)) or self._describes_its_key(fields))
        )

    def _is_document(self, fields: Object) -> bool:
        return not has_price(fields) and any(map(_objects_in, fields.values()))

    def _describes_its_key(self, fields: Object) -> bool:
        """Tells `{"price": 4}` from `{"Pils": 4}` and `{"Beer": […]}`."""
        return any(
            heading.name
            and not heading.qualifier
            and (heading.meaning == "ingredient" or not nested)
            for key, value in fields.items()
            for heading, nested in ((read_heading(key), _is_nested(value)),)
        )

    def _is_container(self, fields: Object) -> bool:
        """Tells a section from a thing with lists of its own, such as its sizes or tags."""
        if id(fields) in self._known or id(fields) in self._around_known:
            return id(fields) in self._around_known
        lists = [(key, value) for key, value in fields.items() if isinstance(value, list) and value]
        if has_price(fields):  # Its items may be the parts of a set, unless they have prices too.
            lists = [
                (key, value) for key, value in lists if any(map(has_price, _objects_in(value)))
            ]
            lists = [(key, value) for key, value in lists if words_of_key(key)[-1:] in _ITEM_LISTS]
        if not lists:
            return False
        if id(fields) not in self._containers:
            self._containers[id(fields)] = any(self._lists_things(fields, key) for key, _ in lists)
        return self._containers[id(fields)]

    def _lists_things(self, fields: Object, key: str) -> bool:
        objects = _objects_in(fields[key])
        if words_of_key(key)[-1:] in _ITEM_LISTS:
            return bool(objects) or len(fields) <= _HEADING_FIELDS_MAX
        return any(map(self._is_container, objects)) or (
            words_of_key(key)[-1:] not in _SIZE_LISTS
            and any(has_price(inner) and _name(inner) for inner in objects)
        )
