"""The way to the API server, the same for calls and for watches."""

from bitebyte_operator.connection.finding import Finder
from bitebyte_operator.connection.login import Login
from bitebyte_operator.connection.way import Connection, NoConnection

__all__ = ["Connection", "Finder", "Login", "NoConnection"]
