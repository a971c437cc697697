//! What a guest is told of a plain order: the JSON of `order_answer` in `api/routes/orders.py`.

use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};

use crate::packing::ACCEPTED_ORDER;

/// `Order` as it is stored.
#[derive(Deserialize)]
struct Stored<'a> {
    id: &'a str,
    number: i64,
    business_day: &'a str,
    bar_id: &'a str,
    customer_id: &'a str,
    _customer_name: IgnoredAny,
    status: &'a str,
    lines: Vec<Line<'a>>,
    total_minor: i64,
    currency: &'a str,
    _placed_at_ms: IgnoredAny,
    _updated_at_ms: IgnoredAny,
    _reservation: IgnoredAny,
    _reservation_state: IgnoredAny,
    history: Vec<(&'a str, IgnoredAny, &'a str, &'a str)>,
    version: i64,
    _table_name: IgnoredAny,
    _is_counted: IgnoredAny,
}

/// `OrderLine` as it is stored, and `OrderLineAnswer`.
#[derive(Deserialize, Serialize)]
struct Line<'a> {
    product_id: &'a str,
    name: &'a str,
    quantity: i64,
    unit_price_minor: i64,
    total_minor: i64,
    note: &'a str,
    #[serde(skip_serializing)]
    _recipe_version: i64,
    #[serde(skip_serializing)]
    _substitutions: [(); 0],
}

/// `OrderAnswer`.
#[derive(Serialize)]
struct Answer<'a> {
    id: &'a str,
    number: i64,
    business_day: &'a str,
    bar_id: &'a str,
    customer_id: &'a str,
    status: &'a str,
    lines: &'a [Line<'a>],
    total_minor: i64,
    currency: &'a str,
    version: i64,
    placed_at: &'a str,
    updated_at: &'a str,
    history: Vec<Step<'a>>,
}

/// `OrderHistoryAnswer`.
#[derive(Serialize)]
struct Step<'a> {
    status: &'a str,
    at: &'a str,
    by: &'a str,
    reason: &'a str,
}

/// The JSON, and the order's version. `stored` is a `Packer`'s answer, all of whose times are `at`.
pub fn encode(stored: &[u8], at: &str) -> Option<(Vec<u8>, i64)> {
    let order: Stored = rmp_serde::from_slice(stored.strip_prefix(ACCEPTED_ORDER)?).ok()?;
    let steps = order.history.iter().map(|&(status, _, actor_id, reason)| {
        let is_customer = actor_id == order.customer_id;
        Step {
            status,
            at,
            by: if is_customer { "customer" } else { "bar" },
            reason,
        }
    });
    let answer = Answer {
        id: order.id,
        number: order.number,
        business_day: order.business_day,
        bar_id: order.bar_id,
        customer_id: order.customer_id,
        status: order.status,
        lines: &order.lines,
        total_minor: order.total_minor,
        currency: order.currency,
        version: order.version,
        placed_at: at,
        updated_at: at,
        history: steps.collect(),
    };
    let mut json = Vec::with_capacity(2 * stored.len());
    serde_json::to_writer(&mut json, &answer).ok()?;
    Some((json, order.version))
}
