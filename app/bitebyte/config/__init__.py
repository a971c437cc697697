"""What a node is told at its start."""

from bitebyte.config.addresses import Address, Member
from bitebyte.config.node import ConfigProblems, NodeConfig, load_node_config

__all__ = ["Address", "ConfigProblems", "Member", "NodeConfig", "load_node_config"]
