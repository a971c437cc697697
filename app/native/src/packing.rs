//! The bytes of orders that are placed: for the state hash, the stored answer and the database.

use serde::Serialize;
use sha2::{Digest, Sha256};
use uuid::Uuid;

use crate::command::Command;
use crate::order::{Order, Stock};
use crate::rows::{Bar, Ingredient};
use crate::{copy, events};

/// `idempotency.encode_answer` of an order, up to the order.
pub const ACCEPTED_ORDER: &[u8] = b"\xde\x00\x02\xa1r\xa8accepted\xa5order";

/// Those of an order that are uuid in the database.
pub struct Ids {
    pub order: Uuid,
    bar: Uuid,
    customer: Uuid,
}

impl Ids {
    pub fn of(command: &Command) -> Option<Self> {
        let parse = |id| Uuid::try_parse(id).ok();
        Some(Self {
            order: parse(command.id)?,
            bar: parse(command.bar_id)?,
            customer: parse(command.actor_id)?,
        })
    }
}

/// All that one order has changed.
pub struct Placed<'a> {
    pub index: i64,
    pub command: &'a Command<'a>,
    pub ids: &'a Ids,
    pub order: &'a Order<'a>,
    pub bar: &'a Bar,
    pub ingredients: &'a [&'a Ingredient],
    pub stock: &'a [Stock<'a>],
}

/// Packs one order after the other.
#[derive(Default)]
pub struct Packer {
    /// After the last order, as are `answer` and `events` of it.
    pub state_hash: [u8; 32],
    pub answer: Vec<u8>,
    pub events: Vec<u8>,
    pub orders: copy::Rows,
    pub idempotency_records: copy::Rows,
    hashed: Vec<u8>,
}

impl Packer {
    /// Before each run. The buffers keep their room.
    pub fn begin(&mut self, state_hash: [u8; 32]) {
        self.state_hash = state_hash;
        self.orders.0.clear();
        self.idempotency_records.0.clear();
    }

    pub fn pack(&mut self, placed: &Placed) {
        self.answer.clear();
        self.answer.extend(ACCEPTED_ORDER);
        write(&mut self.answer, placed.order);

        self.write_changes(placed);
        events::hashed::write(&mut self.hashed, placed.order, placed.stock);
        self.state_hash = Sha256::new()
            .chain_update(self.state_hash)
            .chain_update(placed.index.to_be_bytes())
            .chain_update(&self.hashed)
            .finalize()
            .into();

        self.events.clear();
        events::stored::write(&mut self.events, placed.order, placed.stock);
        self.copy_rows(placed);
    }

    /// `codec.encode_changes`, up to the events.
    fn write_changes(&mut self, placed: &Placed) {
        let Placed {
            command,
            order,
            bar,
            ingredients,
            ..
        } = *placed;
        let out = &mut self.hashed;
        let row_count = ingredients.len() + 3;
        out.clear();
        begin_array(out, 3);
        begin_array(out, row_count);
        for kind in ["order", "bar"]
            .into_iter()
            .chain(ingredients.iter().map(|_| "ingredient"))
        {
            write(out, kind);
        }
        write(out, "idempotency");
        begin_array(out, row_count);
        out.extend(&self.answer[ACCEPTED_ORDER.len()..]);
        out.extend(&*bar.before);
        write(out, &bar.order_day);
        write(out, bar.order_number_last);
        out.extend(&*bar.after);
        for ingredient in ingredients {
            out.extend(&*ingredient.before);
            write(out, ingredient.reserved);
            out.extend(&*ingredient.after);
        }
        begin_array(out, 5);
        for text in [
            command.actor_id,
            command.idempotency_key,
            command.request_hash,
        ] {
            write(out, text);
        }
        rmp::encode::write_bin(out, &self.answer).expect(FITS);
        write(out, order.placed_at_ms);
    }

    /// Columns are in the order of the fields, as in `repository/tables.py`.
    fn copy_rows(&mut self, placed: &Placed) {
        let Placed {
            command,
            order,
            ids,
            ..
        } = *placed;
        self.orders
            .row(18)
            .uuid(ids.order)
            .bigint(order.number)
            .text(order.business_day)
            .uuid(ids.bar)
            .uuid(ids.customer)
            .text(order.customer_name)
            .text(order.status)
            .json(order.lines)
            .bigint(order.total_minor)
            .text(order.currency)
            .bigint(order.placed_at_ms)
            .bigint(order.updated_at_ms)
            .json(order.reservation)
            .text(order.reservation_state)
            .json(order.history)
            .bigint(order.version)
            .text(order.table_name)
            .boolean(order.is_counted);
        self.idempotency_records
            .row(5)
            .uuid(ids.customer)
            .text(command.idempotency_key)
            .text(command.request_hash)
            .bytea(&self.answer)
            .bigint(order.placed_at_ms);
    }
}

pub const FITS: &str = "texts and numbers can be written to memory";

fn write(out: &mut Vec<u8>, value: impl Serialize) {
    rmp_serde::encode::write(out, &value).expect(FITS);
}

pub fn begin_array(out: &mut Vec<u8>, length: usize) {
    rmp::encode::write_array_len(out, length.try_into().expect(FITS)).expect(FITS);
}
