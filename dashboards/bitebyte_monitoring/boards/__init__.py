"""The dashboards, in the order in which an on-call engineer reads them."""

from typing import Final

from bitebyte_monitoring.boards.database import DATABASE
from bitebyte_monitoring.boards.operator import OPERATOR
from bitebyte_monitoring.boards.orders import ORDERS
from bitebyte_monitoring.boards.overview import OVERVIEW
from bitebyte_monitoring.boards.raft import RAFT
from bitebyte_monitoring.panels import Board

BOARDS: Final[tuple[Board, ...]] = (OVERVIEW, RAFT, ORDERS, DATABASE, OPERATOR)
