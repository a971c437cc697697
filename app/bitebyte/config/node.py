"""A node's settings, which are read and validated together, once, at startup.

Each setting is both a flag of `bitebyte node` and an environment variable (`--http-listen` is
`BITEBYTE_HTTP_LISTEN`). The flag takes precedence. Secrets are always passed as files.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from fnmatch import fnmatchcase
from ipaddress import IPv4Network, IPv6Network, ip_network
from pathlib import Path
from typing import Annotated, Literal, Self
from urllib.parse import urlsplit

from pydantic import (
    AliasChoices,
    AnyHttpUrl,
    AwareDatetime,
    BeforeValidator,
    Field,
    IPvAnyAddress,
    ValidationError,
    field_validator,
    model_validator,
)
from pydantic_core import PydanticUseDefault
from pydantic_settings import BaseSettings, NoDecode, SettingsConfigDict

from bitebyte.config.addresses import (
    NAME,
    Address,
    Member,
    is_local_host,
    parse_issuer,
    parse_networks,
    parse_origin,
    parse_outbound_host,
    parse_private_host,
    parse_public_url,
)

_SLICE = re.compile(rf"{NAME.pattern}/[a-z0-9]([a-z0-9.-]{{0,251}}[a-z0-9])?")
_SURVIVOR = re.compile(r"([1-9][0-9]{0,18}):([1-9][0-9]{0,18})(?:\+([0-9]{1,19}))?")

NTFY_SERVER_DEFAULT = "https://ntfy.sh"

SITE_ORIGINS_MAX = 16
"""The limit per member, kept low because every status report includes the origins."""


SamplerName = Literal[
    "always_on",
    "always_off",
    "traceidratio",
    "parentbased_always_on",
    "parentbased_always_off",
    "parentbased_traceidratio",
]
"""The OpenTelemetry samplers that need no external service."""


def _standard(own: str, standard: str) -> AliasChoices:
    """Accepts our variable or OpenTelemetry's standard one. Ours takes precedence."""
    return AliasChoices(f"BITEBYTE_{own}", standard)


def _each(parse: Callable[[str], object]) -> BeforeValidator:
    """Parses a repeatable setting: the values of its flag, or its comma-separated variable."""

    def parse_all(value: str | Iterable[object]) -> tuple[object, ...]:
        items = filter(None, value.split(",")) if isinstance(value, str) else value
        return tuple(item if isinstance(item, Member) else parse(str(item)) for item in items)

    return BeforeValidator(parse_all)


_ADDRESS = BeforeValidator(lambda value: Address.parse(value) if isinstance(value, str) else value)


class ConfigProblems(Exception):
    """The configuration is invalid. The message lists every problem, one per line."""


class NodeConfig(BaseSettings):
    """All settings of one node.

    Each field becomes a flag of `bitebyte node` and a row in docs/reference/configuration.md. The
    first paragraph of its docstring is the flag's help; the reference shows all paragraphs. Give a
    new field bounds in its type and the unit at the end of its name, then run `make reference`.
    """

    model_config = SettingsConfigDict(
        env_prefix="BITEBYTE_",
        frozen=True,
        extra="forbid",
        populate_by_name=True,
        use_attribute_docstrings=True,
    )

    name: str
    """This member's name, such as node-1."""

    cluster_id: Annotated[int, Field(gt=0, lt=2**63)]
    """Numeric id of the cluster.

    Chosen at random when the cluster is created. Must be the same on all members.
    """

    member: Annotated[tuple[Member, ...], NoDecode, _each(Member.parse)] = ()
    """A member as name=id@host:port. Repeat for each member, including this one.

    Use the member's peer address. `--bootstrap` requires the full list. After that, the entries
    serve as seed addresses and override those stored in the cluster.
    """

    bootstrap: bool = False
    """Create a new cluster in an empty database. Use once, never for repair.

    The listed members become its voters. Never use it to recover from a lost disk.
    """

    join: bool = False
    """Join a cluster with an empty database and a new member id.

    The node waits to be added with `bitebyte member add`. Ignored if the database already belongs
    to a member, unless it is [damaged](../operating/damaged-disks.md).
    """

    recover_from: str | None = None
    """Surviving member to recover from after permanent quorum loss, as CLUSTERID:MEMBERID. Requires
    --join.

    That member catches up from `--backup-store` and becomes the only voter of `--cluster-id`, as
    with `bitebyte recover`; entries that neither has are lost. With `+INDEX` appended, it exits
    unless the store brings it up to that entry. The other members set their data aside and wait to
    be added. Ignored for any other database.
    """

    data_dir: Path | None = None
    """Data directory of the embedded PostgreSQL."""

    database_dsn_file: Path | None = None
    """File with the DSN of this node's database, instead of --data-dir.

    No other node may use that PostgreSQL server. If a file named `fenced` in the same folder lists
    this node, the node stops, and waits at its next start until it is no longer listed.
    """

    database_volume: Path | None = None
    """Folder on the database's volume, used to monitor free space. Requires --database-dsn-file.

    Lets the node stop writing before the volume fills up. No files in it are read.
    """

    sealing_keys_file: Path | None = None
    """File with the keys that encrypt secrets in the database. If unset, secrets are stored
    unencrypted.

    Must be the same on all members. Backups include the keys, encrypted with the backup password.
    Changes are reloaded without a restart. See [encryption](../operating/encryption.md).
    """

    generated_keys_file: Path | None = None
    """File with the encryption key that the Kubernetes operator generated.

    That key encrypts unless `--sealing-keys-file` has a key in use. The admin API returns it, so
    that the operator can recreate a deleted Secret.
    """

    managed_settings_file: Path | None = None
    """JSON file with policies and a mail server that administrators cannot change.

    Must be the same on all members. Changes are reloaded without a restart. See
    [managed settings](../operating/managed-settings.md).
    """

    setup_dir: Path | None = None
    """Folder with files named email and password, which create the first administrator.

    Further files open the first bar and set policies. Until the site has had an administrator,
    nobody can register or open a bar. Ignored once the site is set up. See
    [administration](../operating/administration.md#the-first-administrator).
    """

    require_setup_link: bool = False
    """Admit nobody to a site without bars or administrators, except by invitation.

    The owner of the first bar becomes the administrator. `bitebyte serve` always sets this. See
    [administration](../operating/administration.md#the-first-administrator).
    """

    backup_store: str | None = None
    """Backup location: a folder, for example on another disk, or s3://BUCKET/FOLDER.

    Must be the same on all members, except that folders can be local to each machine. If unset,
    backups are disabled. For a folder, make the first backup with `bitebyte backup create`.
    """

    backup_password_file: Path | None = None
    """File with the backup password. Backups cannot be restored without it."""

    backup_hour: Annotated[int, Field(ge=0, le=23)] = 5
    """Hour of the daily full backup, in local time.

    The log is archived continuously.
    """

    backup_days: Annotated[int, Field(ge=1, le=3650)] = 30
    """Backup retention in days. The three newest verified backups are always kept."""

    restore_backup: str | None = None
    """Backup to bootstrap a new cluster from: a backup name, or newest.

    See `bitebyte backup list` for names. Applies only when a node started with `--join` is asked to
    bootstrap the cluster, as the Kubernetes operator does. Elsewhere, use `bitebyte backup
    restore`.
    """

    restore_until: AwareDatetime | None = None
    """Point in time to restore to, such as 2026-12-23T21:30:00+01:00. Requires --restore-backup."""

    restore_lineage: Annotated[str, Field(pattern="^[0-9a-f]{16}$")] | None = None
    """Lineage to restore if the store holds several, by its id in the list of backups."""

    restore_allow_partial: bool = False
    """If the archived log has a gap or is damaged, restore what precedes it instead of failing."""

    restore_store: str | None = None
    """Location to restore from (read-only), if different from --backup-store."""

    restore_secret_dir: Path | None = None
    """Folder with the secrets for --restore-store: a file named password, and one file per
    environment variable.

    For example `AWS_ACCESS_KEY_ID`. This is the layout of a mounted Kubernetes Secret.
    """

    restore_endpoint: str | None = None
    """Endpoint URL for --restore-store, for S3-compatible storage other than AWS."""

    http_listen: Annotated[Address, NoDecode, _ADDRESS] = Address(host="127.0.0.1", port=8080)
    """Listen address for the site and API."""

    public_url: str | None = None
    """Address at which a reverse proxy or tunnel serves the site, such as https://bar.example.com.

    Cookies and all links follow from it, and pages opened at another address are redirected to it.
    See [HTTPS](../installing/https.md#behind-a-reverse-proxy).
    """

    trusted_proxy: Annotated[tuple[str, ...], NoDecode] = ()
    """IP address or network of a proxy whose X-Forwarded-For is believed. Repeatable.

    With `--public-url`, loopback addresses are trusted too.
    """

    site_certificate_file: Path | None = None
    """TLS certificate for the site. Enables HTTPS.

    PEM, followed by any intermediates, as in `fullchain.pem`. Requires `--site-key-file`. Changed
    files are reloaded within five seconds, without a restart. See [HTTPS](../installing/https.md).
    """

    site_key_file: Path | None = None
    """Private key of the site certificate, without a passphrase."""

    site_origin: Annotated[tuple[str, ...], NoDecode] = ()
    """Where browsers reach this member, such as http://192.168.1.20:8080. Repeatable.

    Lets open pages [fail over](../operating/failover.md#what-clients-see) to other members. Give
    the member's own address first, then up to 15 other names under which people open it.
    Leave unset behind an ingress or load balancer.
    """

    link_origin: str | None = None
    """Address to put in table codes and invitations. Must be one of the --site-origin values.

    Choose one that reaches any working member. It replaces a single machine's address or name in
    those links.
    """

    peer_listen: Annotated[Address, NoDecode, _ADDRESS] = Address(host="127.0.0.1", port=7080)
    """Listen address for traffic from other members."""

    peer_advertise: Annotated[Address | None, NoDecode, _ADDRESS] = None
    """Peer address advertised to other members, if different from --peer-listen.

    Defaults to this node's address in `--member`, if listed.
    """

    peer_ca_file: Path | None = None
    """CA certificate for peer traffic (mTLS).

    Set the CA, certificate and key together. Without them, members use plain TCP, on loopback
    addresses only.
    """

    peer_certificate_file: Path | None = None
    """This member's certificate, with its name as DNS SAN."""

    peer_key_file: Path | None = None
    """Private key of the peer certificate."""

    admin_listen: Annotated[Address | None, NoDecode, _ADDRESS] = None
    """Listen address for the admin API, such as 127.0.0.1:9080. Disabled if unset."""

    admin_ca_file: Path | None = None
    """CA that issues client certificates for the admin API (mTLS).

    Any certificate from this CA grants full admin access. Set the CA, certificate and key together.
    Without them, the admin API must listen on a loopback address.
    """

    admin_certificate_file: Path | None = None
    """Certificate of the admin API, with its host in the SAN."""

    admin_key_file: Path | None = None
    """Private key of the admin API certificate."""

    metrics_listen: Annotated[Address | None, NoDecode, _ADDRESS] = None
    """Listen address for Prometheus /metrics, such as 127.0.0.1:9180. Disabled if unset.

    Read-only, over plain HTTP. Labels include member and ingredient names.
    """

    leader_endpointslice: str | None = None
    """Kubernetes EndpointSlice (NAMESPACE/NAME) that the leader points at itself.

    The node does not create it, and the pod's role needs get and patch on it. Requires `--pod-ip`.
    """

    pod_ip: IPvAnyAddress | None = None
    """IP address to publish in the leader EndpointSlice."""

    service_account_dir: Path = Path("/var/run/secrets/kubernetes.io/serviceaccount")
    """Folder with the token and CA for the Kubernetes API server."""

    shutdown_delay_s: Annotated[float, Field(ge=0, le=60)] = 0.0
    """Seconds to keep serving after a stop signal, while reporting not ready.

    Gives load balancers time to drain the node. It gives up leadership first.
    """

    log_entries_kept: Annotated[int, Field(ge=1, le=1_000_000)] = 10_000
    """Log entries kept for lagging members.

    Counts applied entries, up to 16 MiB. A member that lags further receives a snapshot.
    """

    cached_rows_max: Annotated[int, Field(ge=100, le=20_000)] = 20_000
    """Rows of each kind that are cached in memory.

    Lower it to save memory on a small machine. Other rows are read from the database.
    """

    site_dir: Path | None = None
    """Folder with the built site (web/dist). If unset, the node serves only the API."""

    http_proxies: Annotated[int, Field(ge=0, le=5)] = 0
    """Number of trusted reverse proxies in front of the node, such as an ingress.

    Every request must pass through all of them. Each appends its client's address to
    `X-Forwarded-For`; earlier entries are not trusted.
    """

    rate_limit_percent: Annotated[int, Field(ge=0, le=100_000)] = 100
    """Scales the rate limits on new accounts, bars, uploads and streams; 0 disables them.

    At 100, the hourly limits are 1,000 accounts, 1,000 single sign-ons and 100 mailed links per IP
    address, and 100 bars and 1,000 uploads per account. An address may hold 1,500 event streams
    open. Loopback and private addresses are exempt, unless the request comes through a proxy.
    An account may also open 120 recipe links an hour, from any address.
    """

    insecure_cookie: bool = False
    """Allow session cookies over plain HTTP, when no proxy terminates TLS.

    Omits the `Secure` attribute, so anyone on the network path can read the cookies.
    """

    webhooks_to_loopback: bool = False
    """Allow webhooks and push subscriptions to use local http:// URLs, for development.

    Any bar owner or guest can then reach every service that listens on this machine.
    """

    outbound_host: Annotated[tuple[str, ...], NoDecode, _each(parse_outbound_host)] = ()
    """Allowed destination for webhooks, push notifications, payments and recipe links. Repeatable.

    If unset, any public host is allowed. Use `host` or `*.domain`, with `:port` unless it is 443.
    Must be the same on all members. See [connections](../operating/security.md#connections).
    """

    private_alert_host: Annotated[tuple[Address, ...], NoDecode, _each(parse_private_host)] = ()
    """Private host:port that webhooks and notification services may reach, also over plain HTTP.
    Repeatable.

    For example `homeassistant.local:8123`. The staff of every bar can send requests to it. It need
    not be in `--outbound-host`. Must be the same on all members. See
    [Home Assistant](../running-a-bar/alerts.md#home-assistant).
    """

    no_recipe_links: bool = False
    """Do not fetch the web pages that owners paste into the drink editor.

    They can still paste a recipe's text. Must be the same on all members. See
    [recipe links](../operating/security.md#recipe-links).
    """

    ntfy_server: str = NTFY_SERVER_DEFAULT
    """The ntfy server behind "Alert my phone", or "off" to disable that feature.

    Must be a public `https://HOST[:PORT]` that `--outbound-host` allows, or a
    `--private-alert-host`. Nothing is sent until a staff member
    [sets it up](../running-a-bar/alerts.md#alert-my-phone). Phones that are already set up keep
    their server.
    """

    oidc_issuer: str | None = None
    """Issuer URL of an OpenID Connect provider. Enables single sign-on.

    Requires `--oidc-client-id`, `--oidc-client-secret-file` and `--public-url`. At the provider,
    register the public URL followed by `/sign-in/oidc` as the redirect address. The issuer may be
    on a private network. Must be the same on all members.
    """

    oidc_client_id: Annotated[str, Field(max_length=255)] | None = None
    """Client id at the OpenID Connect provider."""

    oidc_client_secret_file: Path | None = None
    """File with the client secret for the OpenID Connect provider.

    It is read at each sign-in, so the secret can be rotated without a restart.
    """

    oidc_name: Annotated[str, Field(max_length=40)] | None = None
    """The provider's name on the sign-in button, as in "Sign in with Keycloak"."""

    log_format: Literal["console", "json"] = "json"
    """Log format: human-readable or JSON."""

    otlp_endpoint: AnyHttpUrl | None = Field(
        None, validation_alias=_standard("OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_ENDPOINT")
    )
    """OpenTelemetry collector to send traces to, such as http://127.0.0.1:4318.

    The base URL for OTLP over HTTP. If unset, tracing is disabled.
    """

    traces_sampler: SamplerName | None = Field(
        None, validation_alias=_standard("TRACES_SAMPLER", "OTEL_TRACES_SAMPLER")
    )
    """Trace sampler. By default all requests are traced, up to a limit.

    Under sustained load, the limit is ten writes and one read per second.
    """

    traces_sampler_arg: float = Field(
        1.0, ge=0, le=1, validation_alias=_standard("TRACES_SAMPLER_ARG", "OTEL_TRACES_SAMPLER_ARG")
    )
    """Sampling ratio for the traceidratio samplers."""

    traces_schedule_delay_ms: int = Field(
        5_000,
        ge=100,
        le=60_000,
        validation_alias=_standard("TRACES_SCHEDULE_DELAY_MS", "OTEL_BSP_SCHEDULE_DELAY"),
    )
    """Interval between trace exports.

    Unsent spans are lost in a crash.
    """

    @field_validator(
        "otlp_endpoint",
        "traces_sampler",
        "traces_sampler_arg",
        "traces_schedule_delay_ms",
        mode="before",
    )
    @classmethod
    def _empty_is_unset(cls, value: object) -> object:
        """Treats an empty value as unset, as the OpenTelemetry specification requires."""
        if value == "":
            raise PydanticUseDefault
        return value

    @field_validator("ntfy_server")
    @classmethod
    def _parse_ntfy_server(cls, value: str) -> str:
        return value if value == "off" else parse_origin(value)

    @field_validator("public_url")
    @classmethod
    def _parse_public_url(cls, value: str | None) -> str | None:
        return parse_public_url(value or "")

    @field_validator("oidc_issuer")
    @classmethod
    def _parse_oidc_issuer(cls, value: str | None) -> str | None:
        return parse_issuer(value or "")

    @field_validator("oidc_client_id", "oidc_client_secret_file", "oidc_name", mode="before")
    @classmethod
    def _blank_is_unset(cls, value: object) -> object:
        return (value.strip() or None) if isinstance(value, str) else value

    @field_validator("trusted_proxy", mode="before")
    @classmethod
    def _parse_trusted_proxies(cls, value: str | Iterable[str]) -> tuple[str, ...]:
        return parse_networks([value] if isinstance(value, str) else value)

    @field_validator("site_origin", mode="before")
    @classmethod
    def _parse_site_origins(cls, value: str | Iterable[str]) -> tuple[str, ...]:
        texts = filter(None, value.split(",")) if isinstance(value, str) else value
        return tuple(dict.fromkeys(map(parse_origin, texts)))

    @model_validator(mode="after")
    def _check_together(self) -> Self:
        problems: list[str] = []
        if self.bootstrap and self.join:
            problems.append("bootstrap and join are mutually exclusive: give one of them")
        if self.bootstrap and self.name not in {member.name for member in self.member}:
            problems.append(f"name {self.name!r} is not among the members")
        if not NAME.fullmatch(self.name):
            problems.append(f"name {self.name!r} is not a DNS label (a-z, 0-9 and -)")
        if len({m.name for m in self.member}) < len(self.member):
            problems.append("two members have the same name")
        if len({m.id for m in self.member}) < len(self.member):
            problems.append("two members have the same id")
        if (self.data_dir is None) == (self.database_dsn_file is None):
            problems.append("give either data_dir or database_dsn_file")
        if self.database_volume is not None and self.database_dsn_file is None:
            problems.append(
                "database_volume requires database_dsn_file and is not used with data_dir"
            )
        if (self.backup_store is None) != (self.backup_password_file is None):
            problems.append("backup_store and backup_password_file must be set together")
        if self.restore_backup is not None and not (self.backup_store or self.restore_store):
            problems.append("restore_backup needs backup_store or restore_store")
        elsewhere = (self.restore_store, self.restore_secret_dir)
        if any((*elsewhere, self.restore_endpoint)) and not all((*elsewhere, self.restore_backup)):
            problems.append(
                "restore_store, restore_secret_dir and restore_backup must be set together"
            )
        problems.extend(
            f"{option} requires restore_backup"
            for option in ("restore_until", "restore_lineage", "restore_allow_partial")
            if getattr(self, option) and self.restore_backup is None
        )
        problems.extend(self._peer_tls_problems())
        problems.extend(self._recovery_problems())
        problems.extend(self._site_problems())
        problems.extend(self._private_host_problems())
        problems.extend(self._ntfy_problems())
        problems.extend(self._oidc_problems())
        problems.extend(self._admin_problems())
        problems.extend(self._kubernetes_problems())
        if problems:
            raise ValueError("\n".join(problems))
        return self

    def _peer_tls_problems(self) -> Iterator[str]:
        files = (self.peer_ca_file, self.peer_certificate_file, self.peer_key_file)
        if any(files) and not all(files):
            yield "peer_ca_file, peer_certificate_file and peer_key_file must be set together"
        if not any(files):
            advertised = [self.peer_advertise] if self.peer_advertise else []
            addresses = [self.peer_listen, *advertised, *(m.address for m in self.member)]
            yield from (
                f"{address.host}:{address.port} is not a loopback address: peer traffic between "
                "machines requires TLS, so set the peer_*_file options"
                for address in addresses
                if not address.is_loopback
            )

    def _recovery_problems(self) -> Iterator[str]:
        if self.recover_from is None:
            return
        if self.survivor is None or max(self.survivor) >= 2**63:
            yield f"recover_from {self.recover_from!r} is not CLUSTERID:MEMBERID, 1 to 2^63 - 1"
        elif self.survivor[0] == self.cluster_id:
            yield "recover_from names the lost cluster: cluster_id has to be a new one"
        if not self.join:
            yield "recover_from requires join"

    def _site_problems(self) -> Iterator[str]:
        if (self.site_certificate_file is None) != (self.site_key_file is None):
            yield "site_certificate_file and site_key_file must be set together"
        if self.site_certificate_file is not None and self.insecure_cookie:
            yield "insecure_cookie is for plain HTTP and cannot be used with a site certificate"
        if len(self.site_origin) > SITE_ORIGINS_MAX:
            yield f"site_origin may be given at most {SITE_ORIGINS_MAX} times"
        if self.link_origin not in (None, *self.site_origin):
            yield "link_origin must be one of site_origin, in lower case and without a path"
        if any(one.startswith("http:") != self.insecure_cookie for one in self.site_origin):
            yield (
                "site_origin must begin with http:// with insecure_cookie, and https:// without. "
                "Behind a proxy that provides HTTPS, set public_url instead"
            )
        if self.trusted_proxy and self.http_proxies:
            yield "trusted_proxy and http_proxies are mutually exclusive: give one of them"
        if self.site_dir is not None and not (self.site_dir / "index.html").is_file():
            yield f"site_dir {self.site_dir} holds no index.html; build the site first"

    def _private_host_problems(self) -> Iterator[str]:
        """Reports an entry that would let a bar's staff send requests to the node itself, whose
        listeners trust loopback connections."""
        for option in ("http_listen", "peer_listen", "admin_listen", "metrics_listen"):
            listen: Address | None = getattr(self, option)
            for host in self.private_alert_host:
                if listen and host.port == listen.port and (host.is_loopback or host == listen):
                    yield f"private_alert_host {host} is this node's own {option}"

    def _ntfy_problems(self) -> Iterator[str]:
        """Reports a server that the outbound client would refuse to call. The default passes, so
        that an allowlist need not name it."""
        if self.ntfy_server in ("off", NTFY_SERVER_DEFAULT):
            return
        url = urlsplit(self.ntfy_server)
        is_plain = url.scheme == "http"
        address = Address(host=url.hostname or "", port=url.port or (80 if is_plain else 443))
        if address in self.private_alert_host:
            return
        is_for_development = is_plain and self.webhooks_to_loopback and address.is_loopback
        if (is_plain or is_local_host(address.host)) and not is_for_development:
            yield (
                f"ntfy_server {self.ntfy_server!r} cannot deliver alerts: it must be "
                f'https://HOST[:PORT] on the public Internet, or "off", unless you add {address} '
                "to private_alert_host"
            )
        elif self.outbound_host and not any(
            fnmatchcase(str(address), one) for one in self.outbound_host
        ):
            yield f"ntfy_server {self.ntfy_server!r} cannot deliver alerts: add it to outbound_host"

    def _oidc_problems(self) -> Iterator[str]:
        """The issuer alone turns single sign-on off, so the other settings may stay."""
        if self.oidc_issuer is None:
            return
        if self.oidc_client_id is None or self.oidc_client_secret_file is None:
            yield "oidc_issuer requires oidc_client_id and oidc_client_secret_file"
        if self.public_url is None:
            yield "oidc_issuer requires public_url, from which the redirect address is built"

    def _admin_problems(self) -> Iterator[str]:
        files = (self.admin_ca_file, self.admin_certificate_file, self.admin_key_file)
        listen = self.admin_listen
        if any(files) and not all(files):
            yield "admin_ca_file, admin_certificate_file and admin_key_file must be set together"
        if any(files) and listen is None:
            yield "the admin_*_file options need admin_listen"
        if listen is not None and not any(files) and not listen.is_loopback:
            yield (
                f"admin_listen {listen.host}:{listen.port} is not a loopback address: the admin "
                "API can remove members, so remote access requires the admin_*_file options"
            )

    def _kubernetes_problems(self) -> Iterator[str]:
        if (self.leader_endpointslice is None) != (self.pod_ip is None):
            yield "leader_endpointslice and pod_ip must be set together"
        name = self.leader_endpointslice
        if name is not None and not _SLICE.fullmatch(name):
            yield f"leader_endpointslice {name!r} is not NAMESPACE/NAME"

    @property
    def survivor(self) -> tuple[int, int] | None:
        """The cluster id and member id in `recover_from`."""
        match = _SURVIVOR.fullmatch(self.recover_from or "")
        return None if match is None else (int(match[1]), int(match[2]))

    @property
    def promised_index(self) -> int:
        """The log index in `recover_from`, or 0."""
        match = _SURVIVOR.fullmatch(self.recover_from or "")
        return int(match[3] or 0) if match else 0

    @property
    def site_url(self) -> str:
        """The URL of the site's listen address."""
        return f"http{'s' if self.site_certificate_file else ''}://{self.http_listen}"

    @property
    def browser_origin(self) -> str | None:
        """The origin for printed links, or None if the node cannot know its public address."""
        if self.public_url or self.site_origin:
            return self.public_url or self.link_origin or self.site_origin[0]
        return self.site_url if self.http_listen.is_loopback and not self.http_proxies else None

    @property
    def proxy_networks(self) -> tuple[IPv4Network | IPv6Network, ...]:
        """The peers whose `X-Forwarded-For` is believed."""
        local = ("127.0.0.0/8", "::1") if self.public_url else ()
        return tuple(map(ip_network, (*local, *self.trusted_proxy)))

    @property
    def local_name(self) -> str | None:
        """The host of `link_origin`, if it is a multicast DNS name."""
        host = urlsplit(self.link_origin or "").hostname or ""
        return host if host.endswith(".local") else None

    @property
    def advertised_peer_address(self) -> str:
        """The `host:port` that other members connect to."""
        listed = self.own.address if self.own is not None else None
        address = self.peer_advertise or listed or self.peer_listen
        return str(address)

    @property
    def volume(self) -> Path | None:
        """A folder on the database's volume, if one is known."""
        return self.data_dir or self.database_volume

    @property
    def own(self) -> Member | None:
        """This node's entry in `member`, or None if it is not listed."""
        return next((member for member in self.member if member.name == self.name), None)


def load_node_config(**options: object) -> NodeConfig:
    """Loads the flags (None means not given) and the environment. Raises ConfigProblems."""
    given = {key: value for key, value in options.items() if value is not None}
    try:
        return NodeConfig(**given)  # pyright: ignore[reportArgumentType]  pydantic checks them
    except ValidationError as error:
        lines: list[str] = []
        for item in error.errors(include_url=False, include_input=False):
            field = ".".join(str(part) for part in item["loc"])
            text = item["msg"].removeprefix("Value error, ")
            lines.extend(f"{field}: {line}" if field else line for line in text.splitlines())
        raise ConfigProblems("\n".join(lines)) from None
