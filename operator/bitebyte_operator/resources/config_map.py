"""The ConfigMap with the pods' configuration files. It contains no secrets."""

from typing import Final

from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.resources.managed_settings import build_managed_settings
from bitebyte_operator.resources.naming import Manifest, Naming, build_manifest

DSN_FILE: Final = "database-dsn"
DSN: Final = "postgresql://bitebyte@/bitebyte?host=/run/postgresql"
"""No password is needed: PostgreSQL uses peer authentication on a socket inside the pod."""
HBA_FILE: Final = "pg_hba.conf"
HBA_FOR_ANY_USER_ID: Final = "local all all trust\n"
"""The image's pg_hba.conf requires the user name `bitebyte`, which OpenShift's user ids lack. This
admits the same processes, because `unix_socket_permissions` limits the socket to one user."""
FENCED_FILE: Final = "fenced"
"""The file that lists the fenced members. Nodes look for it next to the DSN file."""
SETTINGS_FILE: Final = "managed-settings.json"


def build_config_map(naming: Naming, cluster: BarCluster) -> Manifest:
    files = {DSN_FILE: DSN}
    if cluster.spec.open_shift:
        files[HBA_FILE] = HBA_FOR_ANY_USER_ID
    if cluster.spec.has_managed_settings:
        files[SETTINGS_FILE] = build_managed_settings(cluster.spec)
    if cluster.fenced_pods:
        files[FENCED_FILE] = "\n".join(cluster.fenced_pods)
    return build_manifest("ConfigMap", naming.metadata(naming.config, "config"), data=files)
