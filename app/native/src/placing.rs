//! The twin of `placing.place_order`, for orders that are simply accepted.
//!
//! It never refuses. At the first doubt it leaves the order to the rules in Python, and nothing has
//! changed until then.

use std::collections::HashSet;
use std::sync::Arc;

use pyo3::IntoPyObjectExt;
use pyo3::intern;
use pyo3::prelude::*;
use pyo3::types::{PyString, PyTuple};
use uuid::Uuid;

use crate::command::Command;
use crate::order::{ACCEPTED, Order, OrderLine, PLACED, ReservationLine, Stock};
use crate::packing::{Ids, Packer, Placed};
use crate::rows::{Bar, Found, Ingredient, Kind, Product, Products, Shelf, Slot};

/// Leaves the order to Python where there is no such value.
macro_rules! or_leave {
    ($value:expr) => {
        match $value {
            Some(value) => value,
            None => return Ok(None),
        }
    };
}

/// What is kept from one run to the next.
pub struct Shelves {
    pub bars: Shelf<Bar>,
    pub products: Products,
    pub ingredients: Shelf<Ingredient>,
    pub is_plain_account: Py<PyAny>,
}

/// Orders that follow each other in the log. Memory shows none of them until the run has ended.
pub struct Run<'py> {
    accounts: Kind<'py>,
    bars: Kind<'py>,
    idempotency_records: Kind<'py>,
    ingredients: Kind<'py>,
    orders: Kind<'py>,
    price_rules: Kind<'py>,
    product_choices: Kind<'py>,
    products: Kind<'py>,
    tab_settings: Kind<'py>,
    use_key: Bound<'py, PyAny>,
    absent_keys_used: HashSet<(String, String)>,
    used_ids: HashSet<Uuid>,
}

/// The parts of the keys of the two rows that an order makes.
pub struct NewKeys<'py> {
    pub order: Bound<'py, PyTuple>,
    pub record: Bound<'py, PyTuple>,
}

/// What Python is told of an order, beside its bytes.
pub struct Made<'py> {
    pub keys: NewKeys<'py>,
    pub total_minor: i64,
    pub currency: Bound<'py, PyAny>,
}

/// `Draft`.
struct Draft<'a> {
    lines: Vec<OrderLine<'a>>,
    total_minor: i64,
    reservation: Vec<ReservationLine<'a>>,
    /// Of each counted ingredient what is reserved afterwards, in the order of first use.
    reserved: Vec<(&'a str, Slot, i64)>,
}

impl<'py> Run<'py> {
    pub fn new(rows: &Bound<'py, PyAny>, use_key: Bound<'py, PyAny>) -> PyResult<Self> {
        let py = rows.py();
        let kind = |name: &Bound<'py, PyString>| Kind::of(rows, name);
        Ok(Self {
            accounts: kind(intern!(py, "account"))?,
            bars: kind(intern!(py, "bar"))?,
            idempotency_records: kind(intern!(py, "idempotency"))?,
            ingredients: kind(intern!(py, "ingredient"))?,
            orders: kind(intern!(py, "order"))?,
            price_rules: kind(intern!(py, "price_rules"))?,
            product_choices: kind(intern!(py, "product_choices"))?,
            products: kind(intern!(py, "product"))?,
            tab_settings: kind(intern!(py, "tab_settings"))?,
            use_key,
            absent_keys_used: HashSet::new(),
            used_ids: HashSet::new(),
        })
    }

    /// Places the order of the entry at `index`, if it is plain.
    pub fn place(
        &mut self,
        shelves: &mut Shelves,
        packer: &mut Packer,
        command: &Command,
        index: i64,
    ) -> PyResult<Option<Made<'py>>> {
        let ids = or_leave!(Ids::of(command));
        let bar = or_leave!(self.plain_bar(shelves, command)?);
        let products = or_leave!(self.plain_products(shelves, command)?);
        let draft = or_leave!(self.draft(shelves, command, &products)?);
        let keys = or_leave!(self.new_keys(shelves, command, &ids)?);

        let bar = shelves.bars.change(bar);
        if command.business_day > bar.order_day.as_str() {
            command.business_day.clone_into(&mut bar.order_day);
            bar.order_number_last = 0;
        }
        bar.order_number_last += 1;
        for &(_, slot, reserved) in &draft.reserved {
            shelves.ingredients.change(slot).reserved = reserved;
        }
        accept(
            packer,
            command,
            index,
            &ids,
            bar,
            &shelves.ingredients,
            &draft,
        );
        Ok(Some(Made {
            currency: (&bar.currency).into_bound_py_any(keys.order.py())?,
            keys,
            total_minor: draft.total_minor,
        }))
    }

    fn plain_bar(&self, shelves: &mut Shelves, command: &Command) -> PyResult<Option<Slot>> {
        let spoilers = [&self.price_rules, &self.tab_settings];
        shelves
            .bars
            .find::<Bar>(&self.bars, &spoilers, command.bar_id)
    }

    fn plain_products(
        &self,
        shelves: &mut Shelves,
        command: &Command,
    ) -> PyResult<Option<Vec<Arc<Product>>>> {
        let shelf = &mut shelves.products;
        let mut products = Vec::with_capacity(command.lines.len());
        for line in &command.lines {
            let spoilers = [&self.product_choices];
            let slot =
                or_leave!(shelf.find::<Product>(&self.products, &spoilers, line.product_id)?);
            if shelf.get(slot).bar_id.as_str() != command.bar_id {
                return Ok(None);
            }
            products.push(shelf.get(slot).clone());
        }
        Ok(Some(products))
    }

    /// If the customer is plain, and both keys are new. They count as used from here on, so this is
    /// the last doubt: Python would have to look the idempotency key up.
    fn new_keys(
        &mut self,
        shelves: &Shelves,
        command: &Command,
        ids: &Ids,
    ) -> PyResult<Option<NewKeys<'py>>> {
        let py = self.use_key.py();
        let actor_id = PyString::new(py, command.actor_id);
        let Found::Row(account) = self.accounts.find(&PyTuple::new(py, [&actor_id])?)? else {
            return Ok(None);
        };
        let keys = NewKeys {
            order: PyTuple::new(py, [command.id])?,
            record: PyTuple::new(py, [actor_id, PyString::new(py, command.idempotency_key)])?,
        };
        let is_plain_account = shelves.is_plain_account.bind(py);
        let is_plain = is_plain_account.call1((account,))?.is_truthy()?
            && !matches!(self.orders.find(&keys.order)?, Found::Row(_))
            && self.used_ids.insert(ids.order)
            && self.is_new_record(&keys.record, command)?;
        Ok(is_plain.then_some(keys))
    }

    fn is_new_record(&mut self, parts: &Bound<'py, PyTuple>, command: &Command) -> PyResult<bool> {
        let may_have_been_used = self.use_key.call1((parts,))?.is_truthy()?;
        Ok(match self.idempotency_records.find(parts)? {
            Found::Row(_) => false,
            Found::NotLoaded => !may_have_been_used,
            // As of the beginning of the run.
            Found::Absent => self
                .absent_keys_used
                .insert((command.actor_id.into(), command.idempotency_key.into())),
        })
    }

    /// `draft_order`, if there is plenty of everything and the price is what the guest saw.
    fn draft<'a>(
        &self,
        shelves: &mut Shelves,
        command: &'a Command,
        products: &'a [Arc<Product>],
    ) -> PyResult<Option<Draft<'a>>> {
        let takes_count = products.iter().map(|product| product.takes.len()).sum();
        let mut draft = Draft {
            lines: Vec::with_capacity(products.len()),
            total_minor: 0,
            reservation: Vec::with_capacity(takes_count),
            reserved: Vec::with_capacity(takes_count),
        };
        for (index, (line, product)) in command.lines.iter().zip(products).enumerate() {
            let total_minor = or_leave!(product.price_minor.checked_mul(line.quantity));
            draft.total_minor = or_leave!(draft.total_minor.checked_add(total_minor));
            let Product {
                name,
                price_minor,
                recipe_version,
                ..
            } = &**product;
            draft.lines.push((
                line.product_id,
                name,
                line.quantity,
                *price_minor,
                total_minor,
                line.note,
                *recipe_version,
                [],
            ));
            for (id, quantity_base) in &product.takes {
                let id = id.as_str();
                let slot = or_leave!(shelves.ingredients.find::<Ingredient>(
                    &self.ingredients,
                    &[],
                    id
                )?);
                let ingredient = shelves.ingredients.get(slot);
                if !ingredient.is_counted {
                    continue;
                }
                let needed =
                    or_leave!(quantity_base.checked_mul(line.quantity).filter(|n| *n >= 0));
                draft.reservation.push((index, id, needed));
                let at = draft
                    .reserved
                    .iter()
                    .position(|one| one.1 == slot)
                    .unwrap_or_else(|| {
                        draft.reserved.push((id, slot, ingredient.reserved));
                        draft.reserved.len() - 1
                    });
                let reserved = draft.reserved[at].2.checked_add(needed);
                draft.reserved[at].2 =
                    or_leave!(reserved.filter(|n| *n <= ingredient.reserved_max));
            }
        }
        let is_agreed = command
            .total_minor_max
            .is_none_or(|most| draft.total_minor <= most);
        Ok(is_agreed.then_some(draft))
    }
}

/// `placing._accept`; bar and ingredients have counted the order already.
fn accept(
    packer: &mut Packer,
    command: &Command,
    index: i64,
    ids: &Ids,
    bar: &Bar,
    shelf: &Shelf<Ingredient>,
    draft: &Draft,
) {
    let at_ms = command.at_ms;
    let steps = [
        (PLACED, at_ms, command.actor_id, ""),
        (ACCEPTED, at_ms, "", ""),
    ];
    let (status, version, history) = match bar.accepts_at_once {
        true => (ACCEPTED, 2, &steps[..]),
        false => (PLACED, 1, &steps[..1]),
    };
    let order = &Order {
        id: command.id,
        number: bar.order_number_last,
        business_day: &bar.order_day,
        bar_id: command.bar_id,
        customer_id: command.actor_id,
        customer_name: "",
        status,
        lines: &draft.lines,
        total_minor: draft.total_minor,
        currency: &bar.currency,
        placed_at_ms: at_ms,
        updated_at_ms: at_ms,
        reservation: &draft.reservation,
        reservation_state: "active",
        history,
        version,
        table_name: "",
        is_counted: false,
    };
    let (ingredients, stock): (Vec<_>, Vec<_>) = draft
        .reserved
        .iter()
        .map(|&(ingredient_id, slot, reserved)| {
            let ingredient = shelf.get(slot);
            (
                ingredient,
                Stock {
                    ingredient_id,
                    on_hand: ingredient.on_hand,
                    reserved,
                },
            )
        })
        .unzip();
    packer.pack(&Placed {
        index,
        command,
        ids,
        order,
        bar,
        ingredients: &ingredients,
        stock: &stock,
    });
}
