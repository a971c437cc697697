import asyncio

from member_waiting import until

from bitebyte.backup.errors import StoreUnavailable
from bitebyte.backup.formats import FoundBackup
from bitebyte.backup.requests import BackupRequests


def test_backup_requests_run_one_at_a_time_and_rerun_only_with_a_new_attempt_number() -> None:
    begun: list[str] = []

    async def fail(key: str) -> FoundBackup:
        begun.append(key)
        raise StoreUnavailable("no room")

    async def scenario() -> None:
        requests = BackupRequests("place", fail)
        assert [requests.ask(key, 0).state for key in "aab"] == ["running", "running", "busy"]
        await until(lambda: requests.ask("a", 0).reason == "no room", "the failure")
        assert begun == ["a"]
        await until(lambda: requests.ask("a", 1).state == "failed", "the next one")
        assert begun == ["a", "a"]
        await requests.close()

    asyncio.run(scenario())
