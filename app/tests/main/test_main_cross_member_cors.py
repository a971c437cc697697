"""A page served by one member may call the other members. Pages from other origins may not."""

import contextlib
from collections.abc import AsyncGenerator
from pathlib import Path

import httpx
import pytest
from node_cluster import Cluster, until

from bitebyte.api.http.headers import CONTENT_SECURITY_POLICY
from bitebyte.api.http.qr_codes import qr_svg
from bitebyte.config import ConfigProblems, load_node_config
from bitebyte.node.members.site_origins import MEMBERS_MAX, TRUSTED_MAX, SiteOrigins

NAME = "http://bar.local:8080"
FIRST, SECOND, THIRD = (f"http://10.0.0.{number}:8080" for number in (1, 2, 3))
OWN_DNS = "http://bar.home.arpa:8080"
ELSEWHERE = "http://10.0.0.99:8080"
ALLOWED = "access-control-allow-origin"
HANDOVER = "/api/v1/session/handover"
ANN = {"email": "ann@example.org", "password": "a night to remember"}


async def start(cluster: Cluster, number: int, *, bootstrap: bool) -> None:
    await cluster.start(
        number,
        bootstrap=bootstrap,
        site_origin=[f"http://10.0.0.{number}:8080", NAME, OWN_DNS],
        link_origin=NAME,
        insecure_cookie=True,
        site_dir=cluster.folder / "site",
    )


def browser_at(cluster: Cluster, number: int, url: str) -> httpx.AsyncClient:
    transport = httpx.ASGITransport(cluster.members[number].app)
    return httpx.AsyncClient(transport=transport, base_url=url)


async def until_all_known(cluster: Cluster) -> None:
    await until(
        lambda: all(len(node.keeper.site_origins.told()) == 3 for node in cluster.nodes),
        "every member knows all origins",
    )


@contextlib.asynccontextmanager
async def three_members(folder: Path) -> AsyncGenerator[Cluster]:
    (folder / "site").mkdir()
    (folder / "site" / "index.html").write_text("<html><head></head></html>")
    cluster = Cluster(folder, 3, None)
    try:
        for number in (1, 2, 3):
            await start(cluster, number, bootstrap=True)
        await cluster.until_ready()
        await until_all_known(cluster)
        yield cluster
    finally:
        await cluster.stop_all()


async def test_csp_cors_and_session_handover_allow_only_cluster_origins(tmp_path: Path) -> None:
    async with (
        three_members(tmp_path) as cluster,
        browser_at(cluster, 1, FIRST) as home,
        browser_at(cluster, 1, "http://proxy.example") as proxied,
        browser_at(cluster, 2, SECOND) as other,
    ):
        await check_policy(home, proxied)
        await check_cors(other)
        await check_links(cluster)
        await check_handover(home, proxied, other)

        await cluster.stop(1)
        await cluster.stop(2)
        await start(cluster, 2, bootstrap=False)
        await until_all_known(cluster)
        async with browser_at(cluster, 2, SECOND) as restarted:
            response = await restarted.get("/livez", headers={"Origin": FIRST})
        assert response.headers[ALLOWED] == FIRST, "it has forgotten the member that is down"


async def check_policy(home: httpx.AsyncClient, proxied: httpx.AsyncClient) -> None:
    members = f"{FIRST} {SECOND} {THIRD}"
    strict = CONTENT_SECURITY_POLICY.decode()
    page, plain = await home.get("/bars/eule"), await proxied.get("/bars/eule")
    assert page.headers.get_list("content-security-policy") == [
        strict.replace("connect-src 'self'", f"connect-src 'self' {members}")
    ]
    assert f'content="{members}" data-origin="{FIRST}"' in page.text
    assert plain.headers.get_list("content-security-policy") == [strict]
    assert "bitebyte-members" not in plain.text
    assert page.headers["etag"] != plain.headers["etag"]


async def check_links(cluster: Cluster) -> None:
    olga = {"email": "olga@example.org", "password": ANN["password"]}
    bar = {"name": "Eule", "slug": "eule", "currency": "EUR", "timezone": "UTC"}
    async with browser_at(cluster, 1, f"{FIRST}/api/v1") as owner:
        await owner.post("/accounts", json=olga | {"display_name": "Olga", "role": "merchant"})
        token = (await owner.post("/session", json=olga)).json()["token"]
        owner.headers["Authorization"] = bearer = f"Bearer {token}"
        await owner.post("/bars", json=bar)
        table = (await owner.post("/bars/eule/tables", json={"name": "Window"})).json()
    path = f"/bars/eule/tables/{table['id']}"
    for opened, name, address in ((FIRST, NAME, FIRST), (NAME, NAME, FIRST), (OWN_DNS,) * 3):
        async with browser_at(cluster, 1, opened) as page:
            tag = f'<meta name="bitebyte-link-origin" content="{NAME}" />'
            assert (tag in (await page.get("/")).text) == (name == NAME)
            for query, origin in (("", opened), ("?via=name", name), ("?via=address", address)):
                qr = await page.get(f"/api/v1{path}/qr{query}", headers={"Authorization": bearer})
                assert qr.content == qr_svg(f"{origin}{path}#{table['code']}"), (opened, query)
    for loopback in ("http://localhost:8080", "http://[::1]:8080"):
        async with browser_at(cluster, 1, loopback) as page:
            tag = f'<meta name="bitebyte-link-address" content="{FIRST}" />'
            assert tag in (await page.get("/")).text
            qr = await page.get(f"/api/v1{path}/qr", headers={"Authorization": bearer})
            assert qr.content == qr_svg(f"{NAME}{path}#{table['code']}")


async def check_cors(other: httpx.AsyncClient) -> None:
    for method in ("OPTIONS", "GET"):
        for origin in (FIRST, NAME):
            response = await other.request(method, "/api/v1/bars", headers={"Origin": origin})
            assert response.is_success
            assert response.headers[ALLOWED] == origin
            assert "access-control-allow-credentials" not in response.headers
        for origin in (ELSEWHERE, "null", "http://10.0.0.1:8081", "https://10.0.0.1:8080"):
            response = await other.request(method, "/api/v1/bars", headers={"Origin": origin})
            assert ALLOWED not in response.headers


async def check_handover(
    home: httpx.AsyncClient, proxied: httpx.AsyncClient, other: httpx.AsyncClient
) -> None:
    assert (await home.post(HANDOVER)).status_code == 401
    await home.post("/api/v1/accounts", json=ANN | {"display_name": "Ann", "role": "customer"})
    token = (await home.post("/api/v1/session", json=ANN)).json()["token"]
    assert (await home.post(HANDOVER, headers={"Origin": FIRST})).json() == {"token": token}
    for origin in (ELSEWHERE, SECOND):  # A cookie is valid only on its own origin.
        refused = await home.post(HANDOVER, headers={"Origin": origin})
        assert refused.json()["code"] == "cross_site_request"
    cookie = {"Cookie": f"bitebyte_session={token}"}
    assert (await proxied.post(HANDOVER, headers=cookie)).status_code == 404

    newer = (await other.post("/api/v1/session", json=ANN)).json()["token"]
    await home.post(HANDOVER, headers={"Authorization": f"Bearer {newer}"})
    assert home.cookies["bitebyte_session"] == newer
    replaced = await home.get("/api/v1/me", headers={"Authorization": f"Bearer {token}"})
    assert replaced.status_code == 401


def test_member_that_moves_is_listed_at_its_new_origin_and_its_old_one_stays_trusted() -> None:
    origins = SiteOrigins(1, (FIRST,))
    origins.note(2, ((2, (SECOND,)),))
    origins.note(2, ((2, (ELSEWHERE,)),))
    origins.note(3, ((3, (THIRD,)), (2, (SECOND,)), (1, (NAME,))))
    assert origins.addresses_of((1, 2)) == (FIRST, ELSEWHERE)
    assert origins.is_trusted(SECOND)


def test_a_member_without_an_origin_trusts_none() -> None:
    origins = SiteOrigins(1, ())
    origins.note(2, ((2, (SECOND,)),))
    assert (origins.is_trusted(SECOND), origins.told()) == (False, ())


def test_the_oldest_origins_are_forgotten() -> None:
    origins = SiteOrigins(0, (FIRST,))
    for number in range(1, TRUSTED_MAX + 1):
        origins.note(number, ((number, (f"http://host-{number}",)),))
    assert len(origins.told()) == MEMBERS_MAX + 1
    assert (origins.is_trusted("http://host-1"), origins.is_trusted(FIRST)) == (False, True)


def configured(*origins: str) -> tuple[str, ...]:
    options = {"name": "a", "cluster_id": 1, "data_dir": "a", "insecure_cookie": True}
    return load_node_config(site_origin=origins, **options).site_origin


def test_configured_origins_are_normalized_and_deduplicated() -> None:
    assert configured("HTTP://Bar.local:80/", FIRST, FIRST) == ("http://bar.local", FIRST)


@pytest.mark.parametrize(
    "origin",
    ["*", "bar.local", "http://*.local", "http://a/b", "http://a:70000", "http://a b", "https://a"],
)
def test_invalid_site_origin_is_rejected(origin: str) -> None:
    with pytest.raises(ConfigProblems, match=r"site_origin.*http://"):
        configured(origin)
