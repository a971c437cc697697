"""Statically checks PromQL queries against the known series and their labels."""

import re
from collections.abc import Mapping

import promql_parser as promql
from known_metrics import Known

_GRAFANA_DURATION = re.compile(r"\$__(rate_interval|interval|range)")
_DEFAULT_STEP = re.compile(r":\]")
_OF_COUNTERS = {"rate", "irate", "increase", "resets"}
_TO_NOTHING = {"time", "vector", "scalar", "pi"}


def _parsed(query: str) -> promql.Expr:
    """Parses a query, with fixed durations for Grafana's variables and default subquery steps."""
    return promql.parse(_DEFAULT_STEP.sub(":1m]", _GRAFANA_DURATION.sub("5m", query)))


class WrongQuery(AssertionError):
    """The query would return no data or a meaningless result."""


def labels_of(query: str, known: Mapping[str, Known]) -> frozenset[str]:
    """Returns the labels of the query's result. Raises WrongQuery for an unknown series, label
    or value, and for a function that does not suit the metric type."""
    return _Reader(known).read(_parsed(query))


def series_of(query: str) -> set[str]:
    found: set[str] = set()

    def visit(expr: promql.Expr) -> None:
        selector = expr.vector_selector if isinstance(expr, promql.MatrixSelector) else expr
        if isinstance(selector, promql.VectorSelector) and selector.name:
            found.add(selector.name)

    promql.walk(_parsed(query), visit)
    return found


class _Reader:
    def __init__(self, known: Mapping[str, Known]) -> None:
        self._known = known
        self._is_test_for_zero = False
        """True inside `counter == 0`, which is the only valid use of a counter without a rate."""

    def read(self, expr: promql.Expr) -> frozenset[str]:
        match expr:
            case promql.VectorSelector():
                labels = self._select(expr)
                if self._known[expr.name or ""].kind == "counter" and not self._is_test_for_zero:
                    raise WrongQuery(f"{expr.name} says nothing without rate or increase")
                return labels
            case promql.MatrixSelector():
                return self._select(expr.vector_selector)
            case promql.ParenExpr() | promql.SubqueryExpr() | promql.UnaryExpr():
                return self.read(expr.expr)
            case promql.AggregateExpr():
                return self._aggregate(expr)
            case promql.BinaryExpr():
                return self._combine(expr)
            case promql.Call():
                return self._call(expr)
            case _:
                return frozenset()

    def _select(self, selector: promql.VectorSelector) -> frozenset[str]:
        name = selector.name or ""
        if name not in self._known:
            raise WrongQuery(f"there is no series {name}")
        series = self._known[name]
        for matcher in selector.matchers.matchers:
            if matcher.name not in series.labels:
                raise WrongQuery(f"{name} has no label {matcher.name}")
            values = series.values.get(matcher.name, ())
            if values and "$" not in matcher.value and not _finds(matcher, values):
                raise WrongQuery(f"{name} never has {matcher}")
        return series.labels

    def _aggregate(self, expr: promql.AggregateExpr) -> frozenset[str]:
        inner = self.read(expr.expr)
        operation = str(expr.op)
        if operation in {"topk", "bottomk"} and expr.modifier is None:
            return inner
        named = frozenset(expr.modifier.labels) if expr.modifier else frozenset[str]()
        if missing := named - inner:
            raise WrongQuery(f"{operation} by {sorted(missing)}, which is not there: {expr}")
        is_without = expr.modifier and expr.modifier.type == promql.AggModifierType.Without
        kept = inner - named if is_without else named
        if operation == "count_values":
            return kept | {str(expr.param).strip('"')}
        return kept

    def _combine(self, expr: promql.BinaryExpr) -> frozenset[str]:
        self._is_test_for_zero = (str(expr.op), str(expr.rhs)) == ("==", "0")
        left = self.read(expr.lhs)
        self._is_test_for_zero = False
        right = self.read(expr.rhs)
        matching = expr.modifier.matching if expr.modifier else None
        if matching is not None and matching.type == promql.LabelModifierType.Include:
            if missing := frozenset(matching.labels) - (left & right):
                raise WrongQuery(f"on {sorted(missing)}, which one side lacks: {expr}")
        elif left and right and left != right and str(expr.op) not in {"or", "unless"}:
            raise WrongQuery(f"{sorted(left ^ right)} is on one side only: {expr}")
        if str(expr.op) == "or":
            return left & right if left and right else left or right
        card = expr.modifier.card if expr.modifier else None
        if card == promql.VectorMatchCardinality.OneToMany:  # group_right
            return right
        return left or right

    def _call(self, expr: promql.Call) -> frozenset[str]:
        name = expr.func.name
        inner = [self.read(argument) for argument in expr.args]
        if name in _OF_COUNTERS or name in {"deriv", "predict_linear", "delta"}:
            [kind] = {self._known[series].kind for series in series_of(str(expr.args[0]))}
            if (kind == "counter") != (name in _OF_COUNTERS):
                raise WrongQuery(f"{name} of a {kind}: {expr}")
        if name in _TO_NOTHING:
            return frozenset()
        if name == "absent":
            return frozenset({"job"})
        if name == "histogram_quantile":
            if "le" not in inner[1]:
                raise WrongQuery(f"no le is left for {expr}")
            return inner[1] - {"le"}
        if name == "label_replace":
            target, source = (str(expr.args[place]).strip('"') for place in (1, 3))
            if source not in inner[0]:
                raise WrongQuery(f"there is no {source} in {expr}")
            return inner[0] | {target}
        return next((labels for labels in inner if labels), frozenset())


def _finds(matcher: promql.Matcher, values: tuple[str, ...]) -> bool:
    if matcher.op == promql.MatchOp.Equal:
        return matcher.value in values
    if matcher.op == promql.MatchOp.NotEqual:
        return matcher.value in values
    return all(
        any(re.fullmatch(part, value) for value in values) for part in matcher.value.split("|")
    )
