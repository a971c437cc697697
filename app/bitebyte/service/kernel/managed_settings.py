"""The settings that the deployment's configuration controls instead of an administrator."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Literal

from bitebyte.domain.accounts.installation import Policy

PolicyName = Literal["registration", "bar_opening"]


@dataclass(frozen=True)
class ManagedSettings:
    """This is not replicated. Every member reads it from its own copy of the same file."""

    policies: Mapping[PolicyName, Policy] = field(default_factory=dict[PolicyName, Policy])
    has_mail: bool = False
