"""A scrape reports only what the member knows."""

from types import SimpleNamespace
from unittest.mock import MagicMock

from bitebyte.main.scrape_collectors import ScrapeCollector


async def test_starting_member_does_not_report_an_unnamed_peer_as_down() -> None:
    metrics, member = MagicMock(), MagicMock()
    member.app.requests.active_count = member.app.stream_count = 0
    member.node.status().members = [
        SimpleNamespace(id=2, name=name, peer_address=address, is_healthy=False, match_index=None)
        for name, address in (("attic", "attic:7080"), ("7fb32a7e6f5f3613", None))
    ]
    collector = ScrapeCollector(metrics, MagicMock(), None)
    collector._read_raft = collector._read_state = MagicMock()
    collector.watch(member)
    collector.refresh()
    metrics.peers.healthy.replace.assert_called_once_with({("attic",): False})
