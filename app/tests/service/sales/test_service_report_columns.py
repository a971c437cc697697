from bitebyte.domain.orders.status import LOST, statuses_in
from bitebyte.service.sales.reports import Drinks


def test_every_lost_order_status_has_a_report_column() -> None:
    assert set(statuses_in(LOST)) <= set(Drinks.__struct_fields__)
