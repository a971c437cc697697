//! The rows in memory, as `domain/orders/plain.py` describes them.
//!
//! Rows are frozen. So a description holds for as long as the very same object is in memory. That is
//! looked at again whenever the identity map has news, of whichever row.

use std::collections::HashMap;
use std::sync::Arc;

use pyo3::exceptions::PyValueError;
use pyo3::intern;
use pyo3::prelude::*;
use pyo3::pybacked::{PyBackedBytes, PyBackedStr};
use pyo3::types::{PyDict, PyTuple};

/// Descriptions kept of each kind, some 10 MB. Beyond it they are all made anew.
const KNOWN_ROWS_MAX: usize = 16_384;

/// The text of an id, in place: with a large menu each pointer that is followed misses the cache.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct Id([u8; 36]);

impl Id {
    /// None if it has another length.
    pub fn of(text: &str) -> Option<Self> {
        text.as_bytes().try_into().ok().map(Self)
    }

    pub fn as_str(&self) -> &str {
        std::str::from_utf8(&self.0).expect("it was made of a text")
    }
}

impl FromPyObject<'_, '_> for Id {
    type Error = PyErr;

    fn extract(text: Borrowed<'_, '_, PyAny>) -> PyResult<Self> {
        Self::of(&text.extract::<PyBackedStr>()?)
            .filter(|id| uuid::Uuid::try_parse_ascii(&id.0).is_ok())
            .ok_or_else(|| PyValueError::new_err("no id"))
    }
}

/// `PlainBar`.
#[derive(FromPyObject)]
pub struct Bar {
    pub currency: PyBackedStr,
    pub accepts_at_once: bool,
    pub order_day: String,
    pub order_number_last: i64,
    pub before: PyBackedBytes,
    pub after: PyBackedBytes,
}

/// `PlainProduct`.
#[derive(FromPyObject)]
pub struct Product {
    pub bar_id: Id,
    pub name: String,
    pub price_minor: i64,
    pub recipe_version: i64,
    pub takes: Vec<(Id, i64)>,
}

/// `PlainIngredient`.
#[derive(FromPyObject)]
pub struct Ingredient {
    pub is_counted: bool,
    pub on_hand: i64,
    pub reserved: i64,
    pub reserved_max: i64,
    pub before: PyBackedBytes,
    pub after: PyBackedBytes,
}

/// What memory knows of a key.
pub enum Found<'py> {
    Row(Bound<'py, PyAny>),
    Absent,
    NotLoaded,
}

/// The rows of one kind that are in memory, by the parts of their keys.
pub struct Kind<'py>(Bound<'py, PyDict>);

impl<'py> Kind<'py> {
    pub fn of(
        rows: &Bound<'py, PyAny>,
        kind: &Bound<'py, pyo3::types::PyString>,
    ) -> PyResult<Self> {
        Ok(Self(rows.get_item(kind)?.cast_into()?))
    }

    pub fn find(&self, parts: &Bound<'py, PyTuple>) -> PyResult<Found<'py>> {
        Ok(match self.0.get_item(parts)? {
            None => Found::NotLoaded,
            Some(row) if row.is_none() => Found::Absent,
            Some(row) => Found::Row(row),
        })
    }
}

/// A row, with what orders have made of it since.
pub struct Known<T> {
    parts: Py<PyTuple>,
    key: Py<PyAny>,
    row: Py<PyAny>,
    /// None: no plain order has to do with such a row.
    plain: Option<T>,
    is_changed: bool,
    /// The last epoch in which memory was seen to hold `row`, and no row that spoils it.
    plain_in_epoch: Option<u64>,
}

/// Where a description is kept, until the end of the run.
pub type Slot = usize;

/// Descriptions of the rows of one kind, by id.
pub struct Shelf<T> {
    describe: Py<PyAny>,
    slots: HashMap<Id, Slot>,
    known: Vec<Known<T>>,
    changed: Vec<Slot>,
    /// One lasts for as long as runs alone change the rows in memory.
    epoch: u64,
}

/// Shared, so that an order can borrow from it while other rows are looked up.
pub type Products = Shelf<Arc<Product>>;

impl<T> Shelf<T> {
    pub fn new(describe: Bound<'_, PyAny>) -> Self {
        Self {
            describe: describe.unbind(),
            slots: HashMap::new(),
            known: Vec::new(),
            changed: Vec::new(),
            epoch: 0,
        }
    }

    /// Before each run. What one that failed has left is not believed.
    pub fn tidy(&mut self, has_news: bool) {
        self.epoch += u64::from(has_news);
        if self.known.len() > KNOWN_ROWS_MAX || !self.changed.is_empty() {
            self.slots.clear();
            self.known.clear();
            self.changed.clear();
        }
    }

    /// The slot of the row with that id, if it is in memory and plain, and the `spoilers` are known
    /// to have no row with that id. Memory is asked once in an epoch.
    pub fn find<'py, D>(
        &mut self,
        kind: &Kind<'py>,
        spoilers: &[&Kind<'py>],
        id: &str,
    ) -> PyResult<Option<Slot>>
    where
        D: FromPyObjectOwned<'py> + Into<T>,
    {
        let py = kind.0.py();
        let Some(shelved_id) = Id::of(id) else {
            return Ok(None);
        };
        let slot = self.slots.get(&shelved_id).copied();
        if slot.is_some_and(|slot| self.known[slot].plain_in_epoch == Some(self.epoch)) {
            return Ok(slot);
        }
        let parts = match slot {
            Some(slot) => self.known[slot].parts.bind(py).clone(),
            None => PyTuple::new(py, [id])?,
        };
        let Found::Row(row) = kind.find(&parts)? else {
            return Ok(None);
        };
        for spoiler in spoilers {
            if !matches!(spoiler.find(&parts)?, Found::Absent) {
                return Ok(None);
            }
        }
        let slot = match slot {
            Some(slot) if self.known[slot].row.is(&row) => slot,
            _ => {
                // What does not fit 64 bits is for the rules in Python.
                let plain = self.describe.bind(py).call1((&row,))?.extract::<D>().ok();
                let known = Known {
                    parts: parts.unbind(),
                    key: row.getattr(intern!(py, "key"))?.unbind(),
                    row: row.unbind(),
                    plain: plain.map(Into::into),
                    is_changed: false,
                    plain_in_epoch: None,
                };
                self.keep(shelved_id, slot, known)
            }
        };
        if self.known[slot].plain.is_none() {
            return Ok(None);
        }
        self.known[slot].plain_in_epoch = Some(self.epoch);
        Ok(Some(slot))
    }

    fn keep(&mut self, id: Id, slot: Option<Slot>, known: Known<T>) -> Slot {
        if let Some(slot) = slot {
            assert!(
                !self.known[slot].is_changed,
                "memory stands still during a run"
            );
            self.known[slot] = known;
            return slot;
        }
        self.slots.insert(id, self.known.len());
        self.known.push(known);
        self.known.len() - 1
    }

    pub fn get(&self, slot: Slot) -> &T {
        self.known[slot]
            .plain
            .as_ref()
            .expect("only plain rows are found")
    }

    /// For an order that is placed: the row is made anew at the end of the run.
    pub fn change(&mut self, slot: Slot) -> &mut T {
        let known = &mut self.known[slot];
        if !known.is_changed {
            known.is_changed = true;
            self.changed.push(slot);
        }
        known.plain.as_mut().expect("only plain rows are found")
    }

    /// Adds the rows that the run has changed by their keys, each made by `renew` of the one before.
    pub fn renew_changed<'py>(
        &mut self,
        rows: &Bound<'py, PyDict>,
        renew: impl Fn(&Py<PyAny>, &T) -> PyResult<Bound<'py, PyAny>>,
    ) -> PyResult<()> {
        for &slot in &self.changed {
            let row = renew(&self.known[slot].row, self.get(slot))?;
            self.known[slot].row = row.clone().unbind();
            self.known[slot].is_changed = false;
            rows.set_item(&self.known[slot].key, row)?;
        }
        self.changed.clear();
        Ok(())
    }
}
