"""Type-checks every call of `copy_fields`, whose copied fields the type checker cannot see."""

import ast
import importlib
from collections.abc import Iterator
from pathlib import Path
from types import NoneType, UnionType
from typing import Any, Literal, NotRequired, TypedDict, Union, get_args, get_origin, get_type_hints

import msgspec
import pytest

from bitebyte import api
from bitebyte.api.schemas.copying import copy_fields

Names = dict[str, Any]


def members(hint: Any) -> tuple[Any, ...]:
    return get_args(hint) if get_origin(hint) in (Union, UnionType) else (hint,)


def field_type(row: Any, name: str) -> Any:
    """Returns the type of a field or property, or None if the row has neither."""
    row, *others = (one for one in members(row) if one is not NoneType)
    if not others and getattr(generic := get_origin(row), "__type_params__", ()):
        hint = field_type(generic, name)
        return dict(zip(generic.__type_params__, get_args(row), strict=True)).get(hint, hint)
    if others or not isinstance(row, type):
        return None
    found = getattr(row, name, None)
    if isinstance(found, property):
        return get_type_hints(found.fget)["return"]
    return get_type_hints(row).get(name)


def fits(have: Any, want: Any) -> bool:
    if len(members(have)) > 1 or len(members(want)) > 1:
        return all(any(fits(one, other) for other in members(want)) for one in members(have))
    if get_origin(have) is tuple and get_origin(want) is list:
        return all(fits(one, get_args(want)[0]) for one in get_args(have) if one is not ...)
    if get_origin(have) is Literal and isinstance(want, type):
        return all(type(one) is want for one in get_args(have))
    return have == want or (want is str and isinstance(have, type) and issubclass(have, str))


def type_of(node: ast.expr, names: Names) -> Any:
    """Returns the type of a name or attribute, or None for anything else."""
    if isinstance(node, ast.Attribute) and (owner := type_of(node.value, names)):
        return field_type(owner, node.attr)
    return names.get(node.id) if isinstance(node, ast.Name) else None


def is_copy(node: ast.AST) -> bool:
    return isinstance(node, ast.Call) and ast.unparse(node.func) == "copy_fields"


def check(node: ast.AST, names: Names, module: Names) -> Iterator[list[str]]:
    """Yields the errors of each call within `node`. `names` has the types of the variables."""
    children = list(ast.iter_child_nodes(node))
    match node:
        case ast.FunctionDef(name=name) | ast.AsyncFunctionDef(name=name) if name in module:
            names = dict(module[name].__annotations__)
        case ast.Assign(targets=[ast.Name(id=name)], value=value):
            names[name] = type_of(value, names)
        case ast.AnnAssign(target=ast.Name(id=name), annotation=ast.Name(id=hint)):
            names[name] = module.get(hint)
        case ast.Assign(targets=[ast.Tuple(elts=targets)], value=ast.Tuple(elts=values)):
            for target, value in zip(targets, values, strict=True):
                names[ast.unparse(target)] = type_of(value, names)
        case ast.ListComp(generators=[ast.comprehension(target=ast.Name(id=name), iter=items)]):
            names = names | {name: next(iter(get_args(type_of(items, names))), None)}
        case ast.Dict(keys=[None, *keys], values=[first, *rest]) if is_copy(first):
            children, given = rest, set[str]()
            for key, value in zip(keys, rest, strict=True):
                if key is None:
                    spread = module[ast.unparse(value.func)].__annotations__["return"]
                    given |= spread.__required_keys__
                else:
                    given.add(ast.literal_eval(key))
            yield list(errors_of(first, given, names, module))
        case _ if is_copy(node):
            yield list(errors_of(node, set(), names, module))
    for child in children:
        yield from check(child, names, module)


def errors_of(call: Any, given: set[str], names: Names, module: Names) -> Iterator[str]:
    answer = module[ast.unparse(call.args[0])]
    rows = [type_of(row, names) for row in call.args[1:]]
    assert all(rows), f"{ast.unparse(call)}: pass annotated parameters or their attributes"
    for name, want in get_type_hints(answer).items():
        if name in answer.__required_keys__ - given:
            have = next(filter(None, (field_type(row, name) for row in rows)), None)
            if have is None or not fits(have, want):
                yield f"{answer.__name__}.{name} is {'mistyped' if have else 'missing'}"


def test_every_copied_response_is_complete_and_well_typed() -> None:
    package, calls = Path(api.__file__).parent, list[list[str]]()
    for file in sorted(package.rglob("*.py")):
        source = file.read_text(encoding="utf-8")
        if "import copy_fields" in source:
            name = ".".join(file.relative_to(package.parents[1]).with_suffix("").parts)
            calls += check(ast.parse(source), {}, vars(importlib.import_module(name)))
    assert len(calls) > 20
    assert [error for errors in calls for error in errors] == []


class Row(msgspec.Struct):
    id: str = "a"
    tags: tuple[str, ...] = ("sour",)
    note: str | None = None
    secret: str = "hidden"


class RowAnswer(TypedDict):
    id: str
    at: str
    tags: list[str]
    note: str
    secret: NotRequired[str]


@pytest.mark.parametrize(
    ("source", "errors"),
    [
        ("copy_fields(RowAnswer, row)", ["RowAnswer.at is missing", "RowAnswer.note is mistyped"]),
        ("{**copy_fields(RowAnswer, row), 'note': ''}", ["RowAnswer.at is missing"]),
        ("{**copy_fields(RowAnswer, row), 'note': '', 'at': ''}", []),
    ],
)
def test_the_check_finds_missing_and_mistyped_fields(source: str, errors: list[str]) -> None:
    assert list(check(ast.parse(source), {"row": Row}, globals())) == [errors]


def test_required_fields_come_from_the_first_row_in_declared_order() -> None:
    answer = {**copy_fields(RowAnswer, object(), Row(note="x"), Row(id="b")), "at": "now"}
    assert list(answer.items()) == [("id", "a"), ("at", "now"), ("tags", ["sour"]), ("note", "x")]


def test_a_forgotten_field_cannot_be_sent() -> None:
    with pytest.raises(TypeError, match="unsupported"):
        msgspec.json.encode(copy_fields(RowAnswer, Row()))
