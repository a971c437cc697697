//! `Readers` of `api/wire/readers.py`: what the twins have read, as Python's objects.

use pyo3::prelude::*;
use pyo3::types::{PyBytes, PyList, PyTuple};

use crate::command::Limits;
use crate::{order_request, whole_request};

type Read<'py> = PyResult<Option<Bound<'py, PyAny>>>;

#[pyclass(frozen)]
pub struct Readers {
    new_request: Py<PyAny>,
    new_head: Py<PyAny>,
    new_line: Py<PyAny>,
    head_bytes_max: usize,
    headers_max: usize,
    body_bytes_max: u64,
    limits: Limits,
}

#[pymethods]
impl Readers {
    #[new]
    fn new(
        new_request: Py<PyAny>,
        new_head: Py<PyAny>,
        new_line: Py<PyAny>,
        head_bytes_max: usize,
        headers_max: usize,
        body_bytes_max: u64,
        limits: Limits,
    ) -> Self {
        Self {
            new_request,
            new_head,
            new_line,
            head_bytes_max,
            headers_max,
            body_bytes_max,
            limits,
        }
    }

    fn read_whole<'py>(&self, py: Python<'py>, data: &[u8]) -> Read<'py> {
        let Some(whole) = whole_request::read(data, self.head_bytes_max, self.headers_max) else {
            return Ok(None);
        };
        let headers = whole
            .headers
            .iter()
            .map(|&(name, value)| (name.to_ascii_lowercase(), value));
        let fields = (
            whole.method,
            whole.target,
            PyList::new(py, headers)?,
            whole.body,
        );
        self.new_request.bind(py).call1(fields).map(Some)
    }

    fn read_head<'py>(
        &self,
        py: Python<'py>,
        path: &str,
        headers: Vec<(Bound<'py, PyBytes>, Bound<'py, PyBytes>)>,
    ) -> Read<'py> {
        let headers = headers
            .iter()
            .map(|(name, value)| (name.as_bytes(), value.as_bytes()));
        let Some(head) = order_request::read_head(path, headers, self.body_bytes_max) else {
            return Ok(None);
        };
        let fields = (
            head.token,
            head.bar_ref,
            head.idempotency_key,
            head.total_minor_max,
        );
        self.new_head.bind(py).call1(fields).map(Some)
    }

    fn decode_lines<'py>(&self, py: Python<'py>, body: &[u8]) -> Read<'py> {
        let Some(lines) = order_request::decode_lines(body, &self.limits) else {
            return Ok(None);
        };
        let new_line = self.new_line.bind(py);
        let inputs = lines
            .iter()
            .map(|line| new_line.call1((line.product_id, line.quantity, line.note)))
            .collect::<PyResult<Vec<_>>>()?;
        Ok(Some(PyTuple::new(py, inputs)?.into_any()))
    }
}
