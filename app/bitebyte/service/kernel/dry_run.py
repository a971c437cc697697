"""Applies a command to this node's rows without storing or replicating anything."""

import asyncio
from collections.abc import Sequence
from typing import Any

from msgspec.structs import replace

from bitebyte.domain.apply import needs
from bitebyte.domain.commands import HANDLERS, AnyCommand
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.results import Accepted, Applied
from bitebyte.domain.kernel.view import NotLoaded
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller


class _LoadedRows:
    def __init__(self) -> None:
        self.rows = dict[Key, Entity | None]()

    def get(self, key: Key) -> Entity | None:
        if key not in self.rows:
            raise NotLoaded((key,))
        return self.rows[key]

    def is_loaded(self, key: Key) -> bool:
        return key in self.rows


def _handle(view: _LoadedRows, command: AnyCommand) -> Applied[Any]:
    if missing := needs(view, command):
        raise NotLoaded(missing)
    return HANDLERS[type(command)].apply(view, command)


async def dry_run(backend: Backend, caller: Caller, command: AnyCommand) -> Sequence[Entity]:
    """Returns the rows that the handler would change. New rows have provisional ids."""
    view, at_ms = _LoadedRows(), backend.now_ms()
    command_id = backend.ids.new_id(at_ms)
    command = replace(command, id=command_id, at_ms=at_ms, actor_id=caller.account_id)
    while True:  # Each round loads more of the command's bounded set of rows.
        try:
            applied = await asyncio.to_thread(_handle, view, command)
        except NotLoaded as missing:
            found = await backend.rows(missing.keys)
            view.rows.update({key: found.get(key) for key in missing.keys})
        else:
            return applied.changes if isinstance(applied.result, Accepted) else ()
