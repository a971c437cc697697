"""The pod template: the node's container, with PostgreSQL as a native sidecar."""

from typing import Final

import msgspec

from bitebyte_operator.model.cluster import (
    BackupSpec,
    BarCluster,
    CaBundleSpec,
    OidcSpec,
    RecoverySpec,
)
from bitebyte_operator.resources.config_map import DSN_FILE, HBA_FILE, SETTINGS_FILE
from bitebyte_operator.resources.managed_settings import mail_credentials_dir
from bitebyte_operator.resources.naming import (
    ADMIN_PORT,
    ADMIN_TLS,
    HTTP_PORT,
    METRICS_PORT,
    PEER_PORT,
    PEER_TLS,
    Manifest,
    Naming,
)

USER_ID: Final = 10001
"""Both containers and the volume use this id. PostgreSQL authenticates the node by it."""

SHUTDOWN_DELAY_S: Final = 5
"""How long a stopping node keeps serving, so that traffic can drain."""
GRACE_PERIOD_S: Final = 60
"""Leadership transfer, the shutdown delay, in-flight requests and PostgreSQL's final checkpoint
take about 20 s at worst. The remainder allows for slow disks."""

DATA_DIR: Final = "/var/lib/bitebyte"
SOCKET_DIR: Final = "/run/postgresql"
CONFIG_DIR: Final = "/etc/bitebyte/config"
POSTGRES_SETTINGS_DIR: Final = "/etc/bitebyte/postgres"
PEER_TLS_DIR: Final = "/etc/bitebyte/peer-tls"
ADMIN_TLS_DIR: Final = "/etc/bitebyte/admin-tls"
TOKEN_DIR: Final = "/var/run/secrets/kubernetes.io/serviceaccount"
TOKEN_S_MAX: Final = 3600
BACKUP_DIR: Final = "/etc/bitebyte/backup"
RESTORE_DIR: Final = "/etc/bitebyte/restore"
BACKUP_PASSWORD: Final = "password"
"""The key in the user's Secret, and the name of the mounted file."""
ENCRYPTION_KEYS_DIR: Final = "/etc/bitebyte/sealing"
ENCRYPTION_KEYS_FILE: Final = "sealing-keys"
"""The key in the user's Secret, and the name of the mounted file."""
GENERATED_KEY_DIR: Final = "/etc/bitebyte/generated-key"
SETUP_DIR: Final = "/etc/bitebyte/setup"
CA_BUNDLE_DIR: Final = "/etc/bitebyte/ca-bundle"
OIDC_DIR: Final = "/etc/bitebyte/oidc"
OIDC_SECRET_FILE: Final = "client-secret"
READ_BY_GROUP: Final = 0o440

NODE_RESOURCES: Final[Manifest] = {
    "requests": {"cpu": "100m", "memory": "256Mi", "ephemeral-storage": "64Mi"},
    "limits": {"memory": "512Mi", "ephemeral-storage": "512Mi"},
}
"""There is no CPU limit, because throttling would cause missed heartbeats and elections."""
POSTGRES_RESOURCES: Final[Manifest] = {
    "requests": {"cpu": "100m", "memory": "256Mi", "ephemeral-storage": "64Mi"},
    "limits": {"memory": "1Gi", "ephemeral-storage": "512Mi"},
}

HOSTNAME: Final = "kubernetes.io/hostname"


def build_pod_spec(
    naming: Naming, cluster: BarCluster, *, cluster_id: str, is_ipv6: bool
) -> Manifest:
    """Builds the spec that all pods share. It never tells a node to bootstrap a cluster."""
    spec = cluster.spec
    pod: Manifest = {
        "serviceAccountName": naming.name,
        "automountServiceAccountToken": False,
        "enableServiceLinks": False,
        "terminationGracePeriodSeconds": GRACE_PERIOD_S,
        "securityContext": {
            "runAsNonRoot": True,
            "runAsUser": USER_ID,
            "runAsGroup": USER_ID,
            "fsGroup": USER_ID,
            "fsGroupChangePolicy": "OnRootMismatch",
            "seccompProfile": {"type": "RuntimeDefault"},
        },
        "affinity": _affinity(naming, spec.affinity),
        "topologySpreadConstraints": _spread(naming, cluster),
        "initContainers": [_postgres(cluster)],
        "containers": [_node(naming, cluster, cluster_id, is_ipv6)],
        "volumes": [
            {"name": "run", "emptyDir": {"medium": "Memory", "sizeLimit": "16Mi"}},
            {"name": "tmp", "emptyDir": {"sizeLimit": "256Mi"}},
        ],
    }
    _mount_own_files(pod, naming)
    _add_optional_features(pod, cluster)
    _add_environment(pod, spec.env)
    if spec.open_shift:
        _remove_fixed_ids(pod)
    if spec.image_pull_secrets:
        pod["imagePullSecrets"] = [dict(secret) for secret in spec.image_pull_secrets]
    if spec.node_selector:
        pod["nodeSelector"] = dict(spec.node_selector)
    if spec.tolerations:
        pod["tolerations"] = [dict(toleration) for toleration in spec.tolerations]
    if spec.priority_class_name is not None:
        pod["priorityClassName"] = spec.priority_class_name
    return pod


def _add_optional_features(pod: Manifest, cluster: BarCluster) -> None:
    """Adds the variables and volumes of the features that the spec turns on. A change to their
    order would restart existing clusters."""
    spec = cluster.spec
    if spec.backup is not None:
        _add_backup(pod, spec.backup, spec.restore)
    if spec.bootstrap.recovery is not None:
        _add_restore(pod, spec.bootstrap.recovery)
    if spec.sealing_secret_name is not None:
        _set_variables(
            pod, BITEBYTE_SEALING_KEYS_FILE=f"{ENCRYPTION_KEYS_DIR}/{ENCRYPTION_KEYS_FILE}"
        )
        _mount_secret(pod, "sealing", spec.sealing_secret_name, ENCRYPTION_KEYS_DIR)
    if cluster.has_generated_key:  # It stays next to the user's keys, for what it has encrypted.
        _set_variables(
            pod, BITEBYTE_GENERATED_KEYS_FILE=f"{GENERATED_KEY_DIR}/{ENCRYPTION_KEYS_FILE}"
        )
        _mount_secret(pod, "generated-key", cluster.key_secret_name, GENERATED_KEY_DIR)
    if spec.mail is not None and (secret_name := spec.mail.secret_name) is not None:
        _mount_secret(pod, "mail", secret_name, mail_credentials_dir(secret_name))
    if spec.administrator_secret_name is not None:
        _set_variables(pod, BITEBYTE_SETUP_DIR=SETUP_DIR)
        _mount_secret(pod, "setup", spec.administrator_secret_name, SETUP_DIR)
    if spec.ca_bundle is not None:
        _add_ca_bundle(pod, spec.ca_bundle)
    if spec.oidc is not None:
        _add_oidc(pod, spec.oidc, spec.oidc.site_url or spec.ingress_url)


def _postgres(cluster: BarCluster) -> Manifest:
    """Builds the sidecar, which starts before the node and stops after it. The node starts once the
    sidecar's startup probe has passed."""
    ready = ["pg_isready", "-h", SOCKET_DIR, "-d", "bitebyte", "-U", "bitebyte"]
    return {
        "name": "postgres",
        "image": cluster.spec.postgres.image,
        "imagePullPolicy": cluster.spec.image_pull_policy,
        "restartPolicy": "Always",
        "resources": _resources(POSTGRES_RESOURCES, cluster.spec.postgres.resources),
        "securityContext": _security_context(),
        # Allow 10 minutes for creating the database or for crash recovery.
        "startupProbe": {
            "exec": {"command": ready},
            "periodSeconds": 2,
            "timeoutSeconds": 5,
            "failureThreshold": 300,
        },
        "volumeMounts": [
            {"name": "data", "mountPath": DATA_DIR},
            {"name": "run", "mountPath": SOCKET_DIR},
            {"name": "tmp", "mountPath": "/tmp"},
        ],
    }


def _node(naming: Naming, cluster: BarCluster, cluster_id: str, is_ipv6: bool) -> Manifest:
    return {
        "name": "node",
        "image": cluster.spec.image,
        "imagePullPolicy": cluster.spec.image_pull_policy,
        "env": _environment(naming, cluster, cluster_id, is_ipv6),
        "ports": [
            {"name": "http", "containerPort": HTTP_PORT, "protocol": "TCP"},
            {"name": "peers", "containerPort": PEER_PORT, "protocol": "TCP"},
            {"name": "admin", "containerPort": ADMIN_PORT, "protocol": "TCP"},
            {"name": "metrics", "containerPort": METRICS_PORT, "protocol": "TCP"},
        ],
        "resources": _resources(NODE_RESOURCES, cluster.spec.resources),
        "securityContext": _security_context(),
        "startupProbe": _probe("/livez", period_s=2, timeout_s=2, failures=150),
        # Liveness depends only on the node's own loop, so a peer's failure causes no restart.
        "livenessProbe": _probe("/livez", period_s=10, timeout_s=5, failures=6),
        "readinessProbe": _probe("/readyz", period_s=2, timeout_s=2, failures=2),
        "volumeMounts": [
            {"name": "run", "mountPath": SOCKET_DIR},
            {"name": "tmp", "mountPath": "/tmp"},
            # Mounted to measure free space. The node can already read this data through PostgreSQL.
            {"name": "data", "mountPath": DATA_DIR, "readOnly": True},
        ],
    }


def _environment(
    naming: Naming, cluster: BarCluster, cluster_id: str, is_ipv6: bool
) -> list[Manifest]:
    """Builds the node's variables. `BITEBYTE_NAME` comes first because later ones refer to it."""
    any_address = "[::]" if is_ipv6 else "0.0.0.0"
    own_dns = naming.pod_dns("$(BITEBYTE_NAME)")
    values = {
        "BITEBYTE_CLUSTER_ID": cluster_id,
        "BITEBYTE_JOIN": "true",
        "BITEBYTE_DATABASE_DSN_FILE": f"{CONFIG_DIR}/{DSN_FILE}",
        "BITEBYTE_DATABASE_VOLUME": DATA_DIR,
        "BITEBYTE_LOG_ENTRIES_KEPT": str(cluster.spec.raft.log_entries_kept),
        "BITEBYTE_HTTP_LISTEN": f"{any_address}:{HTTP_PORT}",
        "BITEBYTE_HTTP_PROXIES": str(cluster.spec.trusted_proxies),
        "BITEBYTE_PEER_LISTEN": f"{any_address}:{PEER_PORT}",
        "BITEBYTE_PEER_ADVERTISE": f"{own_dns}:{PEER_PORT}",
        "BITEBYTE_PEER_CA_FILE": f"{PEER_TLS_DIR}/ca.crt",
        "BITEBYTE_PEER_CERTIFICATE_FILE": f"{PEER_TLS_DIR}/tls.crt",
        "BITEBYTE_PEER_KEY_FILE": f"{PEER_TLS_DIR}/tls.key",
        "BITEBYTE_ADMIN_LISTEN": f"{any_address}:{ADMIN_PORT}",
        "BITEBYTE_METRICS_LISTEN": f"{any_address}:{METRICS_PORT}",
        # For CLI commands such as `bitebyte member`, run inside the pod.
        "BITEBYTE_ADMIN": f"https://{own_dns}:{ADMIN_PORT}",
        "BITEBYTE_ADMIN_CA_FILE": f"{ADMIN_TLS_DIR}/ca.crt",
        "BITEBYTE_ADMIN_CERTIFICATE_FILE": f"{ADMIN_TLS_DIR}/tls.crt",
        "BITEBYTE_ADMIN_KEY_FILE": f"{ADMIN_TLS_DIR}/tls.key",
        "BITEBYTE_LEADER_ENDPOINTSLICE": f"{naming.namespace}/{naming.leader}",
        "BITEBYTE_SHUTDOWN_DELAY_S": str(SHUTDOWN_DELAY_S),
        "BITEBYTE_LOG_FORMAT": "json",
    }
    if (recovery := cluster.recovery) is not None:
        values["BITEBYTE_RECOVER_FROM"] = f"{recovery.previous_cluster_id}:{recovery.member_id}"
        if recovery.archive_index:
            values["BITEBYTE_RECOVER_FROM"] += f"+{recovery.archive_index}"
    if cluster.spec.has_managed_settings:
        values["BITEBYTE_MANAGED_SETTINGS_FILE"] = f"{CONFIG_DIR}/{SETTINGS_FILE}"
    if cluster.spec.rate_limit_percent is not None:
        values["BITEBYTE_RATE_LIMIT_PERCENT"] = str(cluster.spec.rate_limit_percent)
    if cluster.spec.tracing is not None:
        values["BITEBYTE_OTLP_ENDPOINT"] = cluster.spec.tracing.otlp_endpoint
        values["OTEL_RESOURCE_ATTRIBUTES"] = (
            f"k8s.namespace.name={naming.namespace},k8s.pod.name=$(BITEBYTE_NAME)"
        )
    return [
        {"name": "BITEBYTE_NAME", "valueFrom": _field("metadata.name")},
        {"name": "BITEBYTE_POD_IP", "valueFrom": _field("status.podIP")},
        *({"name": name, "value": value} for name, value in values.items()),
    ]


def _set_variables(pod: Manifest, **values: str | None) -> None:
    """Appends the node's variables, in place of earlier ones with their names. None sets none."""
    node = pod["containers"][0]
    node["env"] = [one for one in node["env"] if one["name"] not in values]
    node["env"] += [
        {"name": name, "value": value} for name, value in values.items() if value is not None
    ]


def _mount(pod: Manifest, volume: str, path: str, source: Manifest) -> None:
    mount = {"name": volume, "mountPath": path, "readOnly": True}
    pod["containers"][0]["volumeMounts"].append(mount)
    pod["volumes"].append({"name": volume, **source})


def _mount_secret(pod: Manifest, volume: str, name: str, path: str, **options: object) -> None:
    """Mounts a directory, which the kubelet updates without a restart. The Secret is optional,
    because orders must not stop over a missing one, and some may be deleted after use."""
    secret = {"secretName": name, "defaultMode": READ_BY_GROUP, **options, "optional": True}
    _mount(pod, volume, path, {"secret": secret})


def _add_backup(pod: Manifest, backup: BackupSpec, restore: RecoverySpec | None) -> None:
    """Adds the backup settings. Clusters without backups keep their template and do not restart."""
    # For a missing Secret, `envFrom` fails at once; a volume fails only after minutes.
    pod["containers"][0]["envFrom"] = [{"secretRef": {"name": backup.secret_name}}]
    _set_variables(
        pod,
        BITEBYTE_BACKUP_STORE=backup.store,
        BITEBYTE_BACKUP_PASSWORD_FILE=f"{BACKUP_DIR}/{BACKUP_PASSWORD}",
        BITEBYTE_BACKUP_HOUR=str(backup.hour),
        BITEBYTE_BACKUP_DAYS=str(backup.days),
        # `envFrom` imports every key, so mask the password, which is read from its file.
        **{BACKUP_PASSWORD: ""},
    )
    if restore is not None:
        _set_restore_target(pod, restore)
    if backup.endpoint is not None:
        allows_http = str(backup.endpoint.startswith("http://")).lower()
        _set_variables(pod, AWS_ENDPOINT_URL=backup.endpoint, AWS_ALLOW_HTTP=allows_http)
    items = [{"key": BACKUP_PASSWORD, "path": BACKUP_PASSWORD}]
    _mount_secret(pod, "backup", backup.secret_name, BACKUP_DIR, items=items)


def _set_restore_target(pod: Manifest, restore: RecoverySpec) -> None:
    _set_variables(
        pod,
        BITEBYTE_RESTORE_BACKUP=restore.backup or None,
        BITEBYTE_RESTORE_UNTIL=restore.until or None,
        BITEBYTE_RESTORE_LINEAGE=restore.lineage or None,
        BITEBYTE_RESTORE_ALLOW_PARTIAL="true" if restore.allow_partial else None,
    )


def _add_restore(pod: Manifest, recovery: RecoverySpec) -> None:
    """Adds the restore settings. The Secret is mounted as files, because the environment variables
    hold the credentials for the cluster's own backups."""
    _set_variables(
        pod,
        BITEBYTE_RESTORE_STORE=recovery.store,
        BITEBYTE_RESTORE_SECRET_DIR=RESTORE_DIR,
        BITEBYTE_RESTORE_ENDPOINT=recovery.endpoint or None,
    )
    _set_restore_target(pod, recovery)
    _mount_secret(pod, "restore", recovery.secret_name, RESTORE_DIR)
    # This makes the reason for a failed restore visible in `kubectl describe pod`.
    pod["containers"][0]["terminationMessagePolicy"] = "FallbackToLogsOnError"


def _add_ca_bundle(pod: Manifest, bundle: CaBundleSpec) -> None:
    """Mounts only the CA bundle's key, because a TLS Secret also holds a private key."""
    _set_variables(pod, BITEBYTE_CA_BUNDLE_FILE=f"{CA_BUNDLE_DIR}/ca.crt")
    pod["containers"][0]["terminationMessagePolicy"] = "FallbackToLogsOnError"
    source = {
        "name": bundle.secret_name or bundle.config_map_name,
        "items": [{"key": bundle.key, "path": "ca.crt"}],
        # The node reports a missing bundle at once; a missing volume only leaves the pod pending.
        "optional": True,
    }
    sources = [{"secret" if bundle.secret_name else "configMap": source}]
    _mount(pod, "ca-bundle", CA_BUNDLE_DIR, {"projected": {"sources": sources}})


def _add_oidc(pod: Manifest, oidc: OidcSpec, site_url: str | None) -> None:
    """Adds the provider's settings. The node reads the client secret at each sign-in, so a
    rotation restarts nothing."""
    values = {
        "BITEBYTE_PUBLIC_URL": site_url,
        "BITEBYTE_OIDC_ISSUER": oidc.issuer,
        "BITEBYTE_OIDC_CLIENT_ID": oidc.client_id,
        "BITEBYTE_OIDC_CLIENT_SECRET_FILE": f"{OIDC_DIR}/{OIDC_SECRET_FILE}",
        "BITEBYTE_OIDC_NAME": oidc.display_name,
    }
    # The kubelet expands $(NAME) in a value, and reads $$ as one dollar sign.
    _set_variables(pod, **{name: text.replace("$", "$$") for name, text in values.items() if text})
    items = [{"key": oidc.key, "path": OIDC_SECRET_FILE}]
    _mount_secret(pod, "oidc", oidc.secret_name, OIDC_DIR, items=items)


def _add_environment(pod: Manifest, extra: tuple[Manifest, ...]) -> None:
    """Appends the user's variables, so that they can refer to the operator's. The CRD reserves all
    of the operator's names except OTEL_RESOURCE_ATTRIBUTES, a list that a literal value extends."""
    node = pod["containers"][0]
    by_name = {variable["name"]: variable for variable in node["env"]}
    for variable in extra:
        name = variable["name"]
        own = by_name.pop(name, None)
        by_name[name] = dict(variable)
        if own is not None and variable.get("value"):
            by_name[name]["value"] = f"{own['value']},{variable['value']}"
    node["env"] = list(by_name.values())


def _remove_fixed_ids(pod: Manifest) -> None:
    """Removes the fixed user and group ids. OpenShift assigns its own and rejects any others."""
    (postgres,) = pod["initContainers"]
    for part in (pod, postgres, *pod["containers"]):
        for key in ("runAsUser", "runAsGroup", "fsGroup"):
            part["securityContext"].pop(key, None)
    path = f"{POSTGRES_SETTINGS_DIR}/{HBA_FILE}"
    postgres["volumeMounts"].append(
        {"name": "config", "mountPath": path, "subPath": HBA_FILE, "readOnly": True}
    )


def _mount_own_files(pod: Manifest, naming: Naming) -> None:
    """Mounts the configuration, the certificates and the token, without which no pod starts."""
    _mount(pod, "config", CONFIG_DIR, {"configMap": {"name": naming.config}})
    for purpose, path in ((PEER_TLS, PEER_TLS_DIR), (ADMIN_TLS, ADMIN_TLS_DIR)):
        secret = {"secretName": naming.secret(purpose), "defaultMode": READ_BY_GROUP}
        _mount(pod, purpose, path, {"secret": secret})
    sources = [
        {"serviceAccountToken": {"path": "token", "expirationSeconds": TOKEN_S_MAX}},
        {"configMap": {"name": "kube-root-ca.crt", "items": [{"key": "ca.crt", "path": "ca.crt"}]}},
        {"downwardAPI": {"items": [{"path": "namespace", **_field("metadata.namespace")}]}},
    ]
    token = {"defaultMode": READ_BY_GROUP, "sources": sources}
    _mount(pod, "token", TOKEN_DIR, {"projected": token})


def with_strict_spread(cluster: BarCluster) -> BarCluster:
    """Returns the cluster with the default spread rule of release 5, unless it has its own. This
    exists to recognize a StatefulSet that release 5 stored, whose pods must not restart for it."""
    if cluster.spec.topology_spread_constraints is not None:
        return cluster
    strict = ({"topologyKey": HOSTNAME},)
    spec = msgspec.structs.replace(cluster.spec, topology_spread_constraints=strict)
    return msgspec.structs.replace(cluster, spec=spec)


def _spread(naming: Naming, cluster: BarCluster) -> list[Manifest]:
    """Spreads the pods, by default one per machine. That is only a preference, because a strict
    rule would keep a member from a local volume that shares its machine with another member's."""
    wanted = cluster.spec.topology_spread_constraints
    if wanted is None:
        wanted = ({"topologyKey": HOSTNAME, "whenUnsatisfiable": "ScheduleAnyway"},)
    return [
        {
            "maxSkew": one.get("maxSkew", 1),
            "topologyKey": one["topologyKey"],
            "whenUnsatisfiable": one.get("whenUnsatisfiable", "DoNotSchedule"),
            "nodeTaintsPolicy": "Honor",
            "labelSelector": {"matchLabels": naming.selector},
        }
        for one in wanted
    ]


def _affinity(naming: Naming, wanted: Manifest) -> Manifest:
    """Adds the user's rules to the preference for one member per machine, so that an unrelated
    rule cannot put a quorum on one machine."""
    term = {"topologyKey": HOSTNAME, "labelSelector": {"matchLabels": naming.selector}}
    preferred = "preferredDuringSchedulingIgnoredDuringExecution"
    rules = wanted.get("podAntiAffinity", {})
    preferences = [{"weight": 100, "podAffinityTerm": term}, *rules.get(preferred, ())]
    return {**wanted, "podAntiAffinity": {**rules, preferred: preferences}}


def _resources(defaults: Manifest, wanted: Manifest) -> Manifest:
    """Merges the user's requests and limits over the defaults."""
    return {
        kind: {**defaults.get(kind, {}), **wanted.get(kind, {})} for kind in ("requests", "limits")
    }


def _security_context() -> Manifest:
    """Returns a `restricted` Pod Security Standard context with a read-only root file system."""
    return {
        "allowPrivilegeEscalation": False,
        "readOnlyRootFilesystem": True,
        "runAsNonRoot": True,
        "runAsUser": USER_ID,
        "runAsGroup": USER_ID,
        "capabilities": {"drop": ["ALL"]},
        "seccompProfile": {"type": "RuntimeDefault"},
    }


def _probe(path: str, *, period_s: int, timeout_s: int, failures: int) -> Manifest:
    return {
        "httpGet": {"path": path, "port": "http"},
        "periodSeconds": period_s,
        "timeoutSeconds": timeout_s,
        "failureThreshold": failures,
    }


def _field(path: str) -> Manifest:
    return {"fieldRef": {"fieldPath": path}}
