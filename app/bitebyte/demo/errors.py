"""The errors that stop the demo. Each message tells the user what to do."""


class DemoError(Exception):
    """The base class of fatal demo errors. The message is shown in the terminal."""


class PortTaken(DemoError):
    """A port that a node needs is in use."""


class DataFolderInUse(DemoError):
    """Another demo is running on the same data folder."""


class DataFolderBroken(DemoError):
    """The data folder has unexpected contents, or cannot be read or written."""


class DatabaseVanished(DemoError):
    """A node that was already bootstrapped has lost its database."""


class NodeRefused(DemoError):
    """A node exited during start-up. The reason is in its log."""


class NodesNotReady(DemoError):
    """The nodes did not become ready before the deadline."""


class BarNotLoaded(DemoError):
    """The public API rejected a request while the demo bar was being loaded."""


class FailoverNotMeasured(DemoError):
    """The failover that the user asked for did not complete. The demo keeps running."""
