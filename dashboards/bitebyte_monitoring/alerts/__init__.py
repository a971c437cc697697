"""All rule groups. Every alert must give its recipient something to do."""

from typing import Final

from bitebyte_monitoring.alerts.backups import BACKUPS_GROUP
from bitebyte_monitoring.alerts.cluster import CLUSTER_GROUP
from bitebyte_monitoring.alerts.database import DATABASE_GROUP
from bitebyte_monitoring.alerts.inventory import INVENTORY_GROUP
from bitebyte_monitoring.alerts.operator import OPERATOR_GROUP
from bitebyte_monitoring.alerts.promises import PROMISES_GROUP
from bitebyte_monitoring.alerts.scope import SCOPE_GROUP, scoped
from bitebyte_monitoring.alerts.service_levels import SERVICE_LEVELS_GROUP
from bitebyte_monitoring.rules import Alert, Group

_UNSCOPED: Final = (
    SERVICE_LEVELS_GROUP,
    CLUSTER_GROUP,
    PROMISES_GROUP,
    INVENTORY_GROUP,
    DATABASE_GROUP,
    BACKUPS_GROUP,
    OPERATOR_GROUP,
)
GROUPS: Final[tuple[Group, ...]] = (SCOPE_GROUP, *map(scoped, _UNSCOPED))
ALERTS: Final = tuple(rule for group in GROUPS for rule in group.rules if isinstance(rule, Alert))
