"""What the operator counts, for Prometheus.

definitions    the words in which a metric is defined
catalogue      all metrics of an operator
recording      counts, and writes out
page           docs/reference/metrics-operator.md, written from the catalogue
"""

from bitebyte_operator.metrics.catalogue import Outcome
from bitebyte_operator.metrics.recording import Metrics

__all__ = ["Metrics", "Outcome"]
