"""The demo's data folder.

<data>/bitebyte.lock    locked while a demo runs
<data>/cluster.json     the ids generated at the first start, and whether the bar is loaded
<data>/demo-site/       the site with the demo's logins (site_copy.py)
<data>/history-clock    exists until the sales history is loaded (history_clock.py)
<data>/node-N/          the node's PostgreSQL data, and its output in node.log
"""

from pathlib import Path
from typing import Annotated, Final, Literal

import msgspec

from bitebyte.demo.errors import DemoError
from bitebyte.home.folder import draw_id, read_json, write_json

type NodeName = Literal["node-1", "node-2", "node-3"]
type Id = Annotated[int, msgspec.Meta(gt=0)]

NODE_NAMES: Final[tuple[NodeName, ...]] = ("node-1", "node-2", "node-3")
"""Three is the smallest cluster that survives the loss of a node."""


class MemberIdentity(msgspec.Struct, frozen=True):
    name: NodeName
    id: Id


class ClusterFile(msgspec.Struct, frozen=True, kw_only=True):
    """The contents of `cluster.json`."""

    format: Literal["bitebyte-demo"] = "bitebyte-demo"
    format_version: Literal[1] = 1
    cluster_id: Id
    members: tuple[MemberIdentity, MemberIdentity, MemberIdentity]
    is_bar_loaded: bool
    """Until it is, the nodes admit only the loader, so the databases hold nothing of value."""


def read_or_draw_cluster(data_dir: Path) -> ClusterFile:
    """Reads `cluster.json`, or writes a new one if there is none. Raises FolderError, or DemoError
    if a database exists but the file does not."""
    path = data_dir / "cluster.json"
    if (cluster := read_json(path, ClusterFile)) is not None:
        return cluster
    if orphan := next(data_dir.glob("node-*/postgres"), None):
        raise DemoError(
            f"{orphan} holds a database, but {path} is missing, so its cluster is unknown. "
            f"Restore the file, or delete {data_dir} to start over"
        )
    first, second, third = (MemberIdentity(name, draw_id()) for name in NODE_NAMES)
    cluster = ClusterFile(cluster_id=draw_id(), members=(first, second, third), is_bar_loaded=False)
    write_json(path, cluster)
    return cluster


def mark_bar_loaded(data_dir: Path) -> ClusterFile:
    """Raises FolderError."""
    cluster = msgspec.structs.replace(read_or_draw_cluster(data_dir), is_bar_loaded=True)
    write_json(data_dir / "cluster.json", cluster)
    return cluster
