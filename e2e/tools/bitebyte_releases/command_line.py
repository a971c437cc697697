"""Describes the command line as data, and finds changes that would break existing scripts."""

import argparse
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import typer
from pydantic import TypeAdapter

from bitebyte_releases.schemas import Json, SchemaComparison


def describe_command_line(app: typer.Typer) -> Json:
    """Maps each full command name, such as `bitebyte member add`, to its options and arguments."""
    return dict(_commands("bitebyte", typer.main.get_command(app)))


def _commands(name: str, command: Any) -> Iterator[tuple[str, Json]]:
    inner: dict[str, Any] = getattr(command, "commands", {})
    if not inner:
        yield (
            name,
            {
                "exit_codes": _exit_codes(command.help),
                "parameters": [_parameter(param) for param in command.params],
            },
        )
    for part, one in sorted(inner.items()):
        yield from _commands(f"{name} {part}", one)


def _exit_codes(help_text: str | None) -> list[str]:
    # Every command's help names its exit codes: "Exit codes: 0 done; 1 refused, and ...".
    told = re.search(r"Exit codes?:(.*)", help_text or "", re.DOTALL)
    return re.findall(r"(?<![\w.])\d\b", told[1]) if told else []


def describe_parser(parser: argparse.ArgumentParser) -> Json:
    """Like `describe_command_line`, for a program that uses argparse."""
    commands: Json = {}
    parameters: list[Json] = []
    for action in parser._actions:  # pyright: ignore[reportPrivateUsage]  there is no public list
        if isinstance(action.choices, dict):
            for subparser in action.choices.values():
                commands |= describe_parser(subparser)
        else:
            parameters.append(_action(action))
    own = {"exit_codes": _exit_codes(parser.epilog), "parameters": parameters}
    return commands | {parser.prog: own}


def _action(action: argparse.Action) -> Json:
    schema: Json = {"type": "boolean" if action.nargs == 0 else "string"}
    if action.choices:
        schema["enum"] = list(action.choices)
    if action.default not in (None, False, argparse.SUPPRESS):
        schema["default"] = action.default
    return {
        "typed": sorted(action.option_strings),
        "name": action.dest,
        "environment": None,
        "is_flag": action.nargs == 0,
        "is_repeatable": type(action).__name__ == "_AppendAction",
        "is_required": action.required,
        "schema": schema,
    }


def _parameter(parameter: Any) -> Json:
    is_option = parameter.param_type_name == "option"
    schema = TypeAdapter[Any](parameter.type_descriptor.annotation).json_schema()
    schema |= {"minimum": parameter.min} if parameter.min is not None else {}
    schema |= {"maximum": parameter.max} if parameter.max is not None else {}
    if parameter.default not in (None, "", False):
        schema["default"] = _plain(parameter.default)
    return {
        "typed": sorted([*parameter.opts, *parameter.secondary_opts]) if is_option else [],
        "name": parameter.name,
        "environment": parameter.envvar,
        "is_flag": bool(is_option and parameter.is_flag),
        "is_repeatable": parameter.multiple or parameter.nargs == -1,
        "is_required": parameter.required,
        "schema": schema,
    }


def _plain(default: Any) -> Any:
    """Replaces the home directory with `~`, so that the recording is the same for every user."""
    if isinstance(default, Path):
        return str(default).replace(str(Path.home()), "~")
    return default


def command_line_breaks(old: Json, new: Json) -> Iterator[str]:
    """Yields each change that would break a script written for the old command line."""
    schemas = SchemaComparison(old, new)
    for command, before in old.items():
        now = new.get(command)
        if now is None:
            yield f"{command} is gone"
            continue
        for code in before["exit_codes"]:
            if code not in now["exit_codes"]:
                yield f"{command}: exit code {code} is gone"
        yield from _option_breaks(command, before["parameters"], now["parameters"], schemas)
        yield from _argument_breaks(command, before["parameters"], now["parameters"], schemas)


def _option_breaks(
    command: str, old: list[Json], new: list[Json], schemas: SchemaComparison
) -> Iterator[str]:
    options_now = {typed: one for one in new for typed in one["typed"]}
    for option in old:
        for typed in option["typed"]:
            now = options_now.get(typed)
            if now is None:
                yield f"{command} {typed} is gone"
            elif now["is_flag"] != option["is_flag"]:
                yield f"{command} {typed} takes {'no' if now['is_flag'] else 'a'} value now"
            else:
                yield from _value_breaks(f"{command} {typed}", option, now, schemas)
    known = {typed for option in old for typed in option["typed"]}
    for option in new:
        if option["is_required"] and option["typed"] and known.isdisjoint(option["typed"]):
            yield f"{command} {option['typed'][0]} is new and required"


def _argument_breaks(
    command: str, old: list[Json], new: list[Json], schemas: SchemaComparison
) -> Iterator[str]:
    """Compares arguments by position, because users never type their names."""
    before, now = ([one for one in side if not one["typed"]] for side in (old, new))
    for place, argument in enumerate(before):
        name = f"{command} {argument['name'].upper()}"
        if place >= len(now):
            yield f"{name} is gone"
        else:
            yield from _value_breaks(name, argument, now[place], schemas)
    for argument in now[len(before) :]:
        if argument["is_required"]:
            yield f"{command} {argument['name'].upper()} is new and required"


def _value_breaks(place: str, old: Json, new: Json, schemas: SchemaComparison) -> Iterator[str]:
    yield from schemas.taken(place, old["schema"], new["schema"])
    if new["is_required"] and not old["is_required"]:
        yield f"{place} is required now"
    if old["is_repeatable"] and not new["is_repeatable"]:
        yield f"{place} can be given only once now"
    if old["environment"] and old["environment"] != new["environment"]:
        yield f"{place} is not read from {old['environment']} any more"
