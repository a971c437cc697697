"""The options of a node: read once, at the start, and checked as a whole.

Every option is a flag of `bitebyte node` and an environment variable (`--http-listen` is
`BITEBYTE_HTTP_LISTEN`); the flag wins. Secrets are files, never values.
"""

import re
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Annotated, Literal, Self

from pydantic import (
    AliasChoices,
    AnyHttpUrl,
    AwareDatetime,
    Field,
    IPvAnyAddress,
    ValidationError,
    field_validator,
    model_validator,
)
from pydantic_settings import BaseSettings, NoDecode, SettingsConfigDict

from bitebyte.config.addresses import NAME, Address, Member, parse_outbound_host

_SLICE = re.compile(rf"{NAME.pattern}/[a-z0-9]([a-z0-9.-]{{0,251}}[a-z0-9])?")
_SURVIVOR = re.compile(r"([1-9][0-9]{0,18}):([1-9][0-9]{0,18})")


SamplerName = Literal[
    "always_on",
    "always_off",
    "traceidratio",
    "parentbased_always_on",
    "parentbased_always_off",
    "parentbased_traceidratio",
]
"""Those of OpenTelemetry that need nothing else."""


def _standard(own: str, standard: str) -> AliasChoices:
    """An option that has a variable of its own in OpenTelemetry, too; ours wins."""
    return AliasChoices(f"BITEBYTE_{own}", standard)


class ConfigProblems(Exception):
    """The configuration cannot be used. The text lists every problem, one a line."""


class NodeConfig(BaseSettings):
    """All options of one node.

    A field is a setting, whole: `bitebyte node` makes its flag of it, and `make reference` its row
    in docs/reference/configuration.md. The first paragraph below it is the flag's help; the page
    has all.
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
    """Number that says which cluster this is.

    Drawn at random when the cluster is created, and the same for all members."""

    member: Annotated[tuple[Member, ...], NoDecode] = ()
    """A member as name=id@host:port; once for each, this one too.

    The address is that of its peer listener. With `--bootstrap` all of them have to be there; later
    they only say where to look before anything else is known, and in place of addresses that the
    cluster has written down. In the environment they are separated by commas."""

    bootstrap: bool = False
    """Create a new cluster in an empty database. Once, never to repair.

    The members that are named become its voters. Never give it because a disk is empty."""

    join: bool = False
    """Enter a cluster with an empty database, under a new id.

    Nobody ever had that id, and the member waits to be added (`bitebyte member add`). Without
    effect on a database that belongs to a member, unless it is [damaged](damaged-disks.md)."""

    recover_from: str | None = None
    """With it: the survivor of a cluster whose quorum is lost for good, as CLUSTERID:MEMBERID.

    That member becomes the only voter of `--cluster-id`, as by `bitebyte recover`; what it never
    received is lost. The others set their data aside and wait to be added. Without effect on any
    other database."""

    data_dir: Path | None = None
    """Folder of the embedded PostgreSQL."""

    database_dsn_file: Path | None = None
    """Instead: a file with the DSN of this node's database.

    No other node may use that PostgreSQL. A node whose name stands in a file `fenced` beside this
    one stops, and waits at its next start until it stands there no more."""

    database_volume: Path | None = None
    """With it: a folder on its volume, to tell how full that is.

    So that writes stop in time, if this machine has that volume. Nothing is read there."""

    sealing_keys_file: Path | None = None
    """File with the keys that seal secrets in the database. Without it they are stored as they are.

    The same for all members, and in no backup. A file that is replaced is taken up without a
    restart. See [sealing.md](sealing.md)."""

    backup_store: str | None = None
    """Where backups lie: a folder, such as that of another disk, or s3://BUCKET/FOLDER.

    The same for all members; folders may be each machine's own. Without it there are no backups.
    In a folder, `bitebyte backup create` has to make the first one."""

    backup_password_file: Path | None = None
    """File with the password of the backups. Without it nobody can read them, you included."""

    backup_hour: Annotated[int, Field(ge=0, le=23)] = 5
    """Hour of the day, by this machine's clock, at which the whole bar is backed up.

    The log is copied all the time."""

    backup_days: Annotated[int, Field(ge=1, le=3650)] = 30
    """Days for which backups are kept. The newest three that count stay in any case."""

    restore_backup: str | None = None
    """Backup that a new cluster begins with: newest, or its name.

    `bitebyte backup list` names them. Only when a member that was started with `--join` is told to
    found the cluster, as the operator on Kubernetes does; later it has no effect. Elsewhere
    `bitebyte backup restore` does the same."""

    restore_until: AwareDatetime | None = None
    """With it: the moment to go back to, such as 2026-12-23T21:30:00+01:00."""

    restore_store: str | None = None
    """With it: where that backup lies, if not in the store of backups. It is only read."""

    restore_secret_dir: Path | None = None
    """Folder with the secrets of that store: a file named password, and one for each variable.

    Such as `AWS_ACCESS_KEY_ID`. This is how Kubernetes mounts a Secret."""

    restore_endpoint: str | None = None
    """Address of that store, if it speaks S3 and is not Amazon's."""

    http_listen: Annotated[Address, NoDecode] = Address(host="127.0.0.1", port=8080)
    """Site and API."""

    site_certificate_file: Path | None = None
    """Certificate of the site, with which it speaks HTTPS.

    PEM, and behind it the intermediate ones, as in the `fullchain.pem` of most programs that fetch
    one. Certificate and key go together. Files that are replaced are taken up within five seconds,
    without a restart. See [https.md](https.md)."""

    site_key_file: Path | None = None
    """That certificate's key, without a passphrase."""

    peer_listen: Annotated[Address, NoDecode] = Address(host="127.0.0.1", port=7080)
    """Other members."""

    peer_advertise: Annotated[Address | None, NoDecode] = None
    """Where other members reach it, if not at peer-listen.

    By default its address in `--member`, if it is there."""

    peer_ca_file: Path | None = None
    """CA of the peers (mTLS).

    CA, certificate and key go together. Without them members speak plain TCP, on loopback addresses
    only."""

    peer_certificate_file: Path | None = None
    """This member's certificate, with its name as DNS SAN."""

    peer_key_file: Path | None = None
    """The certificate's key."""

    admin_listen: Annotated[Address | None, NoDecode] = None
    """Admin API for operators, such as 127.0.0.1:9080. Without it there is none."""

    admin_ca_file: Path | None = None
    """CA whose certificates may use the admin API (mTLS).

    Whoever holds one may do everything there. CA, certificate and key go together; without them
    the address has to be a loopback one."""

    admin_certificate_file: Path | None = None
    """Certificate of the admin API, with its host in the SAN."""

    admin_key_file: Path | None = None
    """That certificate's key."""

    metrics_listen: Annotated[Address | None, NoDecode] = None
    """/metrics for Prometheus, such as 127.0.0.1:9180. Without it there are none.

    Over plain HTTP. It names members and ingredients, and nobody can change anything there."""

    leader_endpointslice: str | None = None
    """On Kubernetes: the EndpointSlice (NAMESPACE/NAME) that the leader points at itself.

    Made by somebody else; the pod's role needs get and patch of that one object. Goes together with
    `--pod-ip`."""

    pod_ip: IPvAnyAddress | None = None
    """The address that it writes there."""

    service_account_dir: Path = Path("/var/run/secrets/kubernetes.io/serviceaccount")
    """Token and CA for the API server of Kubernetes."""

    shutdown_delay_s: Annotated[float, Field(ge=0, le=60)] = 0.0
    """Seconds to go on serving, not ready, when told to stop.

    Until those who send requests here have heard of it. It does not lead any more then."""

    log_entries_kept: Annotated[int, Field(ge=1, le=1_000_000)] = 10_000
    """Log entries kept for lagging members.

    Applied ones, as far as they fit into 16 MiB; whoever lags more gets a snapshot."""

    site_dir: Path | None = None
    """The built site (web/dist). Without it the node serves the API alone."""

    http_proxies: Annotated[int, Field(ge=0, le=5)] = 0
    """Proxies that every request comes through, such as an ingress.

    One behind the other. Each adds to `X-Forwarded-For` where a request came to it from; what
    stands before that is anybody's word."""

    rate_limit_percent: Annotated[int, Field(ge=0, le=100_000)] = 100
    """Scales how fast accounts, bars and uploads may be made; 0 lifts the limits.

    At 100, in an hour: 1,000 accounts from an address; 100 bars and 1,000 uploads of an account.
    Requests from loopback and private addresses are not counted."""

    insecure_cookie: bool = False
    """Cookies for plain HTTP, where no proxy speaks HTTPS for it.

    They lack `Secure`, so that browsers send them there, too; anybody in between can read them."""

    webhooks_to_loopback: bool = False
    """Webhooks and browsers may also name http:// addresses of this machine, to develop receivers.

    Whoever owns a bar, or sits in one, can then reach everything that listens here."""

    outbound_host: Annotated[tuple[str, ...], NoDecode] = ()
    """A host that webhooks, news for browsers and payments may go to; once for each.

    Without it they go to any public one. As `host` or `*.domain`, with `:port` if that is not 443;
    in the environment separated by commas. The same for all members. See
    [connections](security.md#connections)."""

    log_format: Literal["console", "json"] = "json"
    """How log lines are written: for people or for programs."""

    otlp_endpoint: AnyHttpUrl | None = Field(
        None, validation_alias=_standard("OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_ENDPOINT")
    )
    """Trace requests, and send that to this collector, such as http://127.0.0.1:4318.

    The base URL of one that takes OTLP over HTTP. Without it nothing is traced."""

    traces_sampler: SamplerName | None = Field(
        None, validation_alias=_standard("TRACES_SAMPLER", "OTEL_TRACES_SAMPLER")
    )
    """Which requests are traced. Without it all, and under load one a second.

    One that writes and one that reads, to be exact."""

    traces_sampler_arg: float = Field(
        1.0, ge=0, le=1, validation_alias=_standard("TRACES_SAMPLER_ARG", "OTEL_TRACES_SAMPLER_ARG")
    )
    """Share of requests that the samplers with traceidratio in their name take."""

    traces_schedule_delay_ms: int = Field(
        5_000,
        ge=100,
        le=60_000,
        validation_alias=_standard("TRACES_SCHEDULE_DELAY_MS", "OTEL_BSP_SCHEDULE_DELAY"),
    )
    """Time between two exports of traces.

    A crash loses what was not sent."""

    @field_validator("member", mode="before")
    @classmethod
    def _parse_members(cls, value: object) -> object:
        if isinstance(value, str):
            value = [part for part in value.split(",") if part]
        if isinstance(value, list | tuple):
            return tuple(Member.parse(v) if isinstance(v, str) else v for v in value)
        return value

    @field_validator("outbound_host", mode="before")
    @classmethod
    def _parse_outbound_hosts(cls, value: str | Iterable[str]) -> tuple[str, ...]:
        texts = filter(None, value.split(",")) if isinstance(value, str) else value
        return tuple(map(parse_outbound_host, texts))

    @field_validator(
        "http_listen",
        "peer_listen",
        "peer_advertise",
        "admin_listen",
        "metrics_listen",
        mode="before",
    )
    @classmethod
    def _parse_address(cls, value: object) -> object:
        return Address.parse(value) if isinstance(value, str) else value

    @model_validator(mode="after")
    def _check_together(self) -> Self:
        problems: list[str] = []
        if self.bootstrap and self.join:
            problems.append("bootstrap begins a cluster and join enters one: give one of them")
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
            problems.append("database_volume goes with database_dsn_file; data_dir needs none")
        if (self.backup_store is None) != (self.backup_password_file is None):
            problems.append("backup_store and backup_password_file go together")
        if self.restore_backup is not None and not (self.backup_store or self.restore_store):
            problems.append("restore_backup needs backup_store or restore_store")
        elsewhere = (self.restore_store, self.restore_secret_dir)
        if any((*elsewhere, self.restore_endpoint)) and not all((*elsewhere, self.restore_backup)):
            problems.append("restore_store, restore_secret_dir and restore_backup go together")
        if self.restore_until is not None and self.restore_backup is None:
            problems.append("restore_until goes with restore_backup")
        files = (self.peer_ca_file, self.peer_certificate_file, self.peer_key_file)
        if any(files) and not all(files):
            problems.append("peer_ca_file, peer_certificate_file and peer_key_file go together")
        if not any(files):
            advertised = [self.peer_advertise] if self.peer_advertise else []
            addresses = [self.peer_listen, *advertised, *(m.address for m in self.member)]
            problems.extend(
                f"{address.host}:{address.port} is not a loopback address: peers speak plain TCP "
                "on one machine only, anything else needs the peer_*_file options"
                for address in addresses
                if not address.is_loopback
            )
        problems.extend(self._recovery_problems())
        problems.extend(self._site_problems())
        problems.extend(self._admin_problems())
        problems.extend(self._kubernetes_problems())
        if problems:
            raise ValueError("\n".join(problems))
        return self

    def _recovery_problems(self) -> Iterator[str]:
        if self.recover_from is None:
            return
        if self.survivor is None or max(self.survivor) >= 2**63:
            yield f"recover_from {self.recover_from!r} is not CLUSTERID:MEMBERID, 1 to 2^63 - 1"
        elif self.survivor[0] == self.cluster_id:
            yield "recover_from names the lost cluster: cluster_id has to be a new one"
        if not self.join:
            yield "recover_from goes with join"

    def _site_problems(self) -> Iterator[str]:
        if (self.site_certificate_file is None) != (self.site_key_file is None):
            yield "site_certificate_file and site_key_file go together"
        if self.site_certificate_file is not None and self.insecure_cookie:
            yield "insecure_cookie is for plain HTTP: leave it out where the site has a certificate"
        if self.site_dir is not None and not (self.site_dir / "index.html").is_file():
            yield f"site_dir {self.site_dir} holds no index.html; build the site first"

    def _admin_problems(self) -> Iterator[str]:
        files = (self.admin_ca_file, self.admin_certificate_file, self.admin_key_file)
        listen = self.admin_listen
        if any(files) and not all(files):
            yield "admin_ca_file, admin_certificate_file and admin_key_file go together"
        if any(files) and listen is None:
            yield "the admin_*_file options need admin_listen"
        if listen is not None and not any(files) and not listen.is_loopback:
            yield (
                f"admin_listen {listen.host}:{listen.port} is not a loopback address: whoever can"
                " reach the admin API may remove members, so anything else needs the admin_*_file"
                " options"
            )

    def _kubernetes_problems(self) -> Iterator[str]:
        if (self.leader_endpointslice is None) != (self.pod_ip is None):
            yield "leader_endpointslice and pod_ip go together"
        name = self.leader_endpointslice
        if name is not None and not _SLICE.fullmatch(name):
            yield f"leader_endpointslice {name!r} is not NAMESPACE/NAME"

    @property
    def survivor(self) -> tuple[int, int] | None:
        """Cluster id and member id of `recover_from`."""
        match = _SURVIVOR.fullmatch(self.recover_from or "")
        return None if match is None else (int(match[1]), int(match[2]))

    @property
    def site_url(self) -> str:
        """Of the address that it listens on."""
        return f"http{'s' if self.site_certificate_file else ''}://{self.http_listen}"

    @property
    def advertised_peer_address(self) -> str:
        """`host:port` for the other members."""
        listed = self.own.address if self.own is not None else None
        address = self.peer_advertise or listed or self.peer_listen
        return str(address)

    @property
    def volume(self) -> Path | None:
        """A folder on the volume that the database lies on, if that is known."""
        return self.data_dir or self.database_volume

    @property
    def own(self) -> Member | None:
        """This member among `member`; None if it is not listed."""
        return next((member for member in self.member if member.name == self.name), None)


def load_node_config(**options: object) -> NodeConfig:
    """The configuration from flags and environment; None means that a flag was not given.

    Raises ConfigProblems.
    """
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
