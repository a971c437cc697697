"""`PublicApi` retries requests across the nodes of a cluster."""

import socket
import threading

import pytest
from cluster_double import ReceivedRequest, serve

from bitebyte.demo.api_client import PublicApi, Unreachable, call
from bitebyte_e2e.waiting import DEADLINE_S, NEVER_S

PROBLEM = {"code": "no_leader", "detail": "an election is under way", "status": 503}


def api(
    *urls: str, deadline_s: float = DEADLINE_S, stopping: threading.Event | None = None
) -> PublicApi:
    return PublicApi(urls, deadline_s=deadline_s, stopping=stopping or threading.Event())


def test_a_call_goes_on_to_the_next_node_when_one_has_no_leader_or_is_gone() -> None:
    with socket.socket() as reserved, serve(PROBLEM, status=503) as busy, serve({"ok": 1}) as good:
        reserved.bind(("127.0.0.1", 0))
        gone = f"http://127.0.0.1:{reserved.getsockname()[1]}"
        answer = api(busy, gone, good).request("GET", "/bars")
    assert (answer.status, answer.field("ok")) == (200, 1)


def test_409_response_is_returned_without_a_retry() -> None:
    heard: list[ReceivedRequest] = []
    with serve({"code": "slug_taken", "detail": "taken"}, status=409, heard=heard) as url:
        answer = api(url).request("POST", "/bars", json={"slug": "night-owl"})
    assert (answer.field("code"), answer.text) == ("slug_taken", "409 slug_taken: taken")
    assert len(heard) == 1


def test_retry_sends_the_same_body_idempotency_key_and_token() -> None:
    refused: list[ReceivedRequest] = []
    taken: list[ReceivedRequest] = []
    with (
        serve(PROBLEM, status=503, heard=refused) as busy,
        serve({}, status=201, heard=taken) as good,
    ):
        client = api(busy, good)
        client.token = "a-token"
        client.request("POST", "/orders", json={"lines": []}, idempotency_key="key-1")
    [first], [second] = refused, taken
    assert first.body == second.body == b'{"lines":[]}'
    assert first.path == second.path == "/api/v1/orders"
    for request in (first, second):
        assert request.headers["Idempotency-Key"] == "key-1"
        assert request.headers["Authorization"] == "Bearer a-token"


def test_request_sends_the_last_seen_log_index_as_its_minimum_index() -> None:
    heard: list[ReceivedRequest] = []
    with serve({}, heard=heard) as url:
        client = api(url)
        client.request("GET", "/bars")
        client.request("GET", "/bars")
    assert [one.headers["BiteByte-Min-Index"] for one in heard] == ["0", "1230"]


def test_error_after_the_deadline_includes_the_last_failure() -> None:
    with (
        serve(PROBLEM, status=503) as url,
        pytest.raises(Unreachable, match="503 no_leader: an election is under way"),
    ):
        api(url, deadline_s=0.0).request("GET", "/bars")


def test_retries_end_when_the_demo_is_stopped() -> None:
    stopping = threading.Event()
    stopping.set()
    with serve(PROBLEM, status=503) as url, pytest.raises(Unreachable, match="being stopped"):
        api(url, deadline_s=NEVER_S, stopping=stopping).request("GET", "/bars")


def test_non_json_response_is_returned_as_text() -> None:
    with serve({"a": 1}, content_type="text/html") as url:
        answer = call(url, "GET", "/", timeout_s=DEADLINE_S)
    assert answer.body == '{"a": 1}'
    assert answer.field("a") is None
