"""What the operator knows about the images in a spec, before it lets any member run them."""

from typing import Annotated

import msgspec

from bitebyte_operator.model.object_version import ObjectVersion

_Level = Annotated[int, msgspec.Meta(ge=0, lt=2**31)]


class Images(msgspec.Struct, frozen=True, kw_only=True):
    """The images of a member's two containers."""

    node: str
    postgres: str


class Release(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """The release in a node image, as the program in it reported, within the CRD's bounds."""

    images: Images
    version: Annotated[str, msgspec.Meta(max_length=64)]
    level: _Level
    """The highest command level that it supports. Every release has raised both the level and the
    database schema, so it cannot open a database that a release with a higher level has opened."""
    level_floor: _Level
    """The lowest level of a cluster that it can join in a rolling update, or 0 for any."""


class CheckRun(ObjectVersion, frozen=True, kw_only=True):
    """The StatefulSet whose one pod asks a node image for its release."""

    created_s: float
    is_outdated: bool = False
    """Whether it was made for an earlier spec."""
    scheduling_problem: str = ""
    """The scheduler's message, while it finds no machine."""
    problem: str = ""
    """A clause that says why the containers do not run, or gave no answer."""
    release: Release | None = None


class ReleaseCheck(msgspec.Struct, frozen=True, kw_only=True):
    """The check of a new `spec.image`. The default means that there is nothing to check."""

    held_images: Images | None = None
    """The images that the members keep, because the spec's have not been accepted."""
    run: CheckRun | None = None
    rejection: str = ""
    """Why the API server did not create the StatefulSet or its pod."""
    may_start: bool = True
    """False during the backoff after a rejection."""
