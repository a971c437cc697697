"""The commands that use the admin API: their connection options, errors and paged lists."""

import contextlib
import functools
import inspect
import ssl
import sys
from collections.abc import Callable, Generator, Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Annotated, Any, Final
from urllib.parse import urlencode

import typer
from rich.console import Console

from bitebyte.cli.admin_client import AdminClient, Refused, Unknown, check_url
from bitebyte.cli.errors import USAGE, fail
from bitebyte.cli.fitted_table import FittedTable
from bitebyte.cli.home_options import Data, data_folder
from bitebyte.cli.outcome import UNKNOWN, print_json
from bitebyte.cli.running_bar import running_bar
from bitebyte.home.folder import FolderError
lazy from bitebyte.transport.tls import PeerTls, TlsConfigError

SITE_PATH: Final = "/admin/v1/site"
DEMO_URLS: Final = ("http://127.0.0.1:9080", "http://127.0.0.1:9081", "http://127.0.0.1:9082")
URLS_MAX: Final = 32

_EXIT_CODES: Final = (
    "Exit codes: 0 done; 1 refused, nothing changed; 2 usage error; 3 timed out or outcome unknown "
    "(safe to retry)."
)
_PIPE_COLUMNS: Final = 1000
"""The table width for piped output, as with `kubectl exec`, so that rows do not wrap."""

AdminUrls = Annotated[
    list[str] | None,
    typer.Option(
        envvar="BITEBYTE_ADMIN",
        description="Admin URL of any node, such as http://127.0.0.1:9080. Repeatable "
        "(space-separated in the environment). If omitted, uses the bar on this machine.",
    ),
]
# These options share the node's environment variables, so on a node they default to its files.
AdminCa = Annotated[
    Path | None,
    typer.Option(
        envvar="BITEBYTE_ADMIN_CA_FILE", description="CA that issued the nodes' admin certificates."
    ),
]
AdminCert = Annotated[
    Path | None,
    typer.Option(
        envvar="BITEBYTE_ADMIN_CERTIFICATE_FILE",
        description="Client certificate for the admin API.",
    ),
]
AdminKey = Annotated[
    Path | None,
    typer.Option(
        envvar="BITEBYTE_ADMIN_KEY_FILE", description="Private key of the client certificate."
    ),
]
TimeoutS = Annotated[
    float, typer.Option("--timeout", ge=1.0, le=86_400.0, description="Seconds to keep trying.")
]
type Command = Callable[..., None]


def home_urls(data: Data = None, admin: AdminUrls = None) -> Sequence[str]:
    """Defaults to the bar in the data folder, which must be running. Raises FolderError."""
    return admin or [running_bar(data_folder(data)).running.admin_url]


def cluster_urls(admin: AdminUrls = None) -> Sequence[str]:
    """Defaults to the demo's nodes. The first also has a home install's default port."""
    return admin or DEMO_URLS


def admin_command(
    find_urls: Callable[..., Sequence[str]], *, timeout_s: float = 30.0
) -> Callable[[Command], Command]:
    """Makes a function a command. Its first parameter, the client, is replaced by the parameters
    of `find_urls` and the connection options. Refused and Unknown become exit codes and, with
    `--json`, an object with `outcome`, `code` and `detail`."""

    def connect(
        urls: Sequence[str],
        admin_ca: AdminCa = None,
        admin_cert: AdminCert = None,
        admin_key: AdminKey = None,
        timeout_s: TimeoutS = timeout_s,
    ) -> AdminClient:
        chosen = tuple(dict.fromkeys(url.rstrip("/") for url in urls))
        if len(chosen) > URLS_MAX:
            fail(f"--admin: at most {URLS_MAX} addresses are allowed", exit_code=USAGE)
        for url in chosen:
            check_url(url, "--admin")
        tls = _tls_context(admin_ca, admin_cert, admin_key)
        return AdminClient(chosen, tls=tls, timeout_s=timeout_s)

    finding = inspect.signature(find_urls).parameters.values()
    _, *connecting = inspect.signature(connect).parameters.values()

    def decorate(run: Command) -> Command:
        @functools.wraps(run)
        def command(**options: Any) -> None:
            with _reporting_outcome(as_json=options.get("as_json", False)):
                urls = find_urls(**{option.name: options.pop(option.name) for option in finding})
                run(connect(urls, *(options.pop(option.name) for option in connecting)), **options)

        _, *own = inspect.signature(run).parameters.values()
        vars(command)["__signature__"] = inspect.Signature(
            [option.replace(kind=option.KEYWORD_ONLY) for option in (*own, *finding, *connecting)]
        )
        if "Exit codes" not in (text := inspect.getdoc(run) or ""):
            command.__doc__ = f"{text}\n\n{_EXIT_CODES}"
        return command

    return decorate


def _tls_context(
    ca_file: Path | None, certificate_file: Path | None, key_file: Path | None
) -> ssl.SSLContext | None:
    if ca_file is None and certificate_file is None and key_file is None:
        return None
    if ca_file is None or certificate_file is None or key_file is None:
        fail("--admin-ca, --admin-cert and --admin-key must be set together", exit_code=USAGE)
    try:
        return PeerTls(ca_file, certificate_file, key_file).client_context()
    except TlsConfigError as error:
        fail(str(error), exit_code=USAGE)


@contextlib.contextmanager
def _reporting_outcome(*, as_json: bool) -> Generator[None]:
    try:
        yield
    except FolderError as error:
        fail(str(error))
    except Refused as error:
        if as_json:
            print_json({"outcome": "refused", "code": error.code, "detail": str(error)})
        fail(f"{error.code}: {error}")
    except Unknown as error:
        if as_json:
            print_json({"outcome": "unknown", "code": "outcome_unknown", "detail": str(error)})
        fail(f"outcome unknown: {error}", exit_code=UNKNOWN)


def show_progress(text: str, *, as_json: bool) -> None:
    if not as_json:
        typer.echo(text, err=True)


def call_site(client: AdminClient, method: str, path: str, body: object = None) -> Any:
    """Calls a site administration route and returns the decoded response body."""
    return client.request(method, SITE_PATH + path, body).body


def items_of(client: AdminClient, path: str, **query: str | int) -> Iterator[Any]:
    """Yields the items from every page of a list."""
    while True:
        page = call_site(client, "GET", f"{path}?{urlencode(query)}")
        yield from page["items"]
        if not page.get("next_cursor"):
            return
        query["cursor"] = page["next_cursor"]
        client.renew_deadline()


def print_list(
    title: str, items: Iterable[Any], columns: Mapping[str, Callable[[Any], str]], *, as_json: bool
) -> None:
    """Prints the items as a table or, with `as_json`, as the API returned them."""
    if as_json:
        print_json(list(items))
        return
    rows = [[cell(item) for cell in columns.values()] for item in items]
    console = Console(width=None if sys.stdout.isatty() else _PIPE_COLUMNS)
    console.print(FittedTable(f"{title}: {len(rows)}", list(columns), rows))
