"""Tests admission control, which limits the orders that wait at a node."""

from bitebyte.service.orders.admission import WAIT_S_MAX, WAITING_MAX, WAITING_MIN, Admission


def test_full_queue_admits_again_after_an_order_leaves() -> None:
    admission = Admission(lambda: 0.0)
    tickets = [admission.enter() for _ in range(WAITING_MAX)]
    assert admission.is_full
    admission.leave(tickets[7])
    assert not admission.is_full


def test_queue_limit_shrinks_while_the_oldest_order_waits_too_long() -> None:
    now_s = 0.0
    admission = Admission(lambda: now_s)
    oldest = admission.enter()
    now_s = 2 * WAIT_S_MAX
    for _ in range(WAITING_MIN - 1):
        assert not admission.is_full
        admission.enter()
    assert admission.is_full
    admission.leave(oldest)
    admission.enter()
    assert not admission.is_full
