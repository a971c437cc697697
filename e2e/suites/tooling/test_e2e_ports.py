"""The harness's allocation of free ports for nodes that have not started yet."""

from bitebyte_e2e.ports import free_ports


def test_nodes_that_are_yet_to_start_do_not_share_a_port() -> None:
    taken = free_ports(300)
    assert len(set(taken)) == 300
    assert not {*taken} & {*free_ports(300, besides=taken)}


def test_separate_calls_do_not_return_the_same_port():
    assert len({port for _ in range(300) for port in free_ports(1)}) == 300
