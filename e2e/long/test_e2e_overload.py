"""Far more customers at once than may wait at a node."""

from bench import ours
from bench.load import Target, allow_many_connections
from bench.overload import RETRY_AFTER_MS, crowd
from bench.waterfall import running_version


def test_of_a_crowd_some_are_refused_and_all_who_were_confirmed_are_stored() -> None:
    allow_many_connections()
    with running_version(None) as version:
        target = Target(ours.thaw(version.cluster), version.load_file)
        # It fails if the database holds other orders than were confirmed.
        figures = crowd(version, target, pause_ms=RETRY_AFTER_MS, duration_s=6)
        assert 0 < figures["confirmed/s"] < figures["asked/s"]
        hashes = version.cluster.state_hashes(version.cluster.wait_settled())
        assert len(set(hashes.values())) == 1
