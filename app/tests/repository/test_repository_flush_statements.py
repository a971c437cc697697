from itertools import combinations

from bitebyte.repository.state.store import FLUSH_STATEMENTS_CACHED_MAX, flush_statement
from bitebyte.repository.tables import TABLES


def test_the_cache_evicts_and_keeps_the_statement_that_is_in_use() -> None:
    usual = flush_statement(("order",), ())
    for kinds in combinations(TABLES, 2):
        flush_statement(kinds, ())
        assert flush_statement(("order",), ()) is usual
    assert flush_statement.cache_info().currsize == FLUSH_STATEMENTS_CACHED_MAX
