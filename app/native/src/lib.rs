//! Places plain orders, many at once, with the very bytes that the rules in Python make.
//!
//! Those rules are the reference: `app/tests/node/test_node_plain_orders.py` holds this to them.
//! The callers, `node/plain_orders.py` and `api/placed_answers.py`, say the types of what they pass.
//! `readers` reads the requests that such orders come in.

mod answer;
mod command;
mod copy;
mod events;
mod order;
mod order_request;
mod packing;
mod placing;
mod readers;
mod rows;
mod whole_request;

use std::panic::{AssertUnwindSafe, catch_unwind};

use pyo3::IntoPyObjectExt;
use pyo3::exceptions::PyAssertionError;
use pyo3::intern;
use pyo3::prelude::*;
use pyo3::types::{PyBytes, PyDict, PyTuple};

use command::Limits;
use packing::Packer;
use placing::{Run, Shelves};
use rows::Shelf;

/// `INTERFACE` of `node/native.py`. Whoever changes what passes between the two raises both.
const INTERFACE: u32 = 6;

/// `EntryKind.NORMAL`.
const NORMAL: u8 = 0;

/// For the rows of one member.
#[pyclass]
struct Placer {
    limits: Limits,
    shelves: Shelves,
    packer: Packer,
    replace: Py<PyAny>,
    new_entry: Py<PyAny>,
}

type Objects<'py> = Vec<Bound<'py, PyAny>>;
type Outcome<'py> = (Objects<'py>, Bound<'py, PyDict>, [Bound<'py, PyBytes>; 2]);

#[pymethods]
impl Placer {
    #[new]
    fn new(plain: &Bound<'_, PyAny>, new_entry: Py<PyAny>) -> PyResult<Self> {
        Ok(Self {
            limits: plain.getattr("LIMITS")?.extract()?,
            shelves: Shelves {
                bars: Shelf::new(plain.getattr("describe_bar")?),
                products: Shelf::new(plain.getattr("describe_product")?),
                ingredients: Shelf::new(plain.getattr("describe_ingredient")?),
                is_plain_account: plain.getattr("is_plain_account")?.unbind(),
            },
            packer: Packer::default(),
            replace: plain
                .py()
                .import("msgspec.structs")?
                .getattr("replace")?
                .unbind(),
            new_entry,
        })
    }

    /// Places `entries` up to the first that is no plain order; None if that is the very first.
    /// Returns them packed, the bars and ingredients as they are now by their keys, and the rows
    /// for COPY.
    fn place<'py>(
        &mut self,
        entries: &Bound<'py, PyAny>,
        rows: &Bound<'py, PyAny>,
        state_hash: &[u8],
        log_time_ms: i64,
        applied_s: &Bound<'py, PyAny>,
    ) -> PyResult<Option<Outcome<'py>>> {
        let py = rows.py();
        let run = Run::new(
            &rows.getattr(intern!(py, "by_kind"))?,
            rows.getattr(intern!(py, "use_key"))?,
        )?;
        let has_news = rows.call_method0(intern!(py, "take_news"))?.is_truthy()?;
        self.shelves.bars.tidy(has_news);
        self.shelves.products.tidy(has_news);
        self.shelves.ingredients.tidy(has_news);
        self.packer.begin(state_hash.try_into()?);
        // PyO3 makes a BaseException of a panic, which would pass whatever stops a member at a bug.
        catch_unwind(AssertUnwindSafe(|| {
            self.place_all(run, entries, log_time_ms, applied_s)
        }))
        .unwrap_or_else(|_| Err(PyAssertionError::new_err("bitebyte_native has panicked")))
    }
}

impl Placer {
    fn place_all<'py>(
        &mut self,
        mut run: Run<'py>,
        entries: &Bound<'py, PyAny>,
        mut log_time_ms: i64,
        applied_s: &Bound<'py, PyAny>,
    ) -> PyResult<Option<Outcome<'py>>> {
        let py = entries.py();
        let Self {
            limits,
            shelves,
            packer,
            ..
        } = self;
        let mut packed = Vec::new();
        for entry in entries.try_iter()? {
            let entry = entry?;
            if entry.getattr(intern!(py, "kind"))?.extract::<u8>()? != NORMAL {
                break;
            }
            let data = entry.getattr(intern!(py, "data"))?;
            let Some((envelope, mut command)) = command::open(data.extract()?, limits) else {
                break;
            };
            command.at_ms = command.at_ms.max(log_time_ms);
            let index = entry.getattr(intern!(py, "index"))?;
            let Some(made) = run.place(shelves, packer, &command, index.extract()?)? else {
                break;
            };
            log_time_ms = command.at_ms;
            let bytes = |value: &[u8]| PyBytes::new(py, value).into_any();
            let fields = [
                index,
                bytes(&packer.state_hash),
                bytes(&packer.events),
                log_time_ms.into_bound_py_any(py)?,
                envelope.origin.into_bound_py_any(py)?,
                envelope.sequence.into_bound_py_any(py)?,
                made.keys.order.into_any(),
                made.keys.record.into_any(),
                command.request_hash.into_bound_py_any(py)?,
                bytes(&packer.answer),
                made.total_minor.into_bound_py_any(py)?,
                made.currency,
                applied_s.clone(),
            ];
            packed.push(self.new_entry.bind(py).call1(PyTuple::new(py, fields)?)?);
        }
        if packed.is_empty() {
            return Ok(None);
        }
        let tables = [&packer.orders, &packer.idempotency_records];
        let copied = tables.map(|rows| PyBytes::new(py, &rows.0));
        Ok(Some((packed, self.changed_rows(py)?, copied)))
    }

    fn changed_rows<'py>(&mut self, py: Python<'py>) -> PyResult<Bound<'py, PyDict>> {
        let (replace, fields) = (self.replace.bind(py), PyDict::new(py));
        let rows = PyDict::new(py);
        self.shelves.bars.renew_changed(&rows, |row, bar| {
            fields.set_item(intern!(py, "order_day"), &bar.order_day)?;
            fields.set_item(intern!(py, "order_number_last"), bar.order_number_last)?;
            replace.call((row,), Some(&fields))
        })?;
        fields.clear();
        self.shelves
            .ingredients
            .renew_changed(&rows, |row, ingredient| {
                fields.set_item(intern!(py, "reserved"), ingredient.reserved)?;
                replace.call((row,), Some(&fields))
            })?;
        Ok(rows)
    }
}

/// What the guest is told of a `PackedEntry`, by its answer and its time; and the order's version.
#[pyfunction]
fn encode_answer<'py>(
    py: Python<'py>,
    stored: &[u8],
    at: &str,
) -> PyResult<(Bound<'py, PyBytes>, i64)> {
    let (json, version) = answer::encode(stored, at)
        .ok_or_else(|| PyAssertionError::new_err("that is no answer of a plain order"))?;
    Ok((PyBytes::new(py, &json), version))
}

#[pymodule]
fn bitebyte_native(module: &Bound<'_, PyModule>) -> PyResult<()> {
    module.add("INTERFACE", INTERFACE)?;
    module.add_function(wrap_pyfunction!(encode_answer, module)?)?;
    module.add_class::<readers::Readers>()?;
    module.add_class::<Placer>()
}
