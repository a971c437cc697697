-- Places orders with unique idempotency keys, rotating through customers and drinks.
-- Arguments: a load file and a run id. A line of the file has a bearer token (none for a browser),
-- a path, a body and any further headers, with tabs between.
-- wrk counts responses with a status above 399, and any such response fails the run.

local thread_count = 0

function setup(thread)
  thread:set("thread_number", thread_count)
  thread_count = thread_count + 1
end

function init(args)
  heads, bodies, from_browser = {}, {}, {}
  for line in io.lines(args[1]) do
    local token, path, body, more = line:match("^([^\t]*)\t([^\t]+)\t([^\t]+)(.*)$")
    local headers = { ["Content-Type"] = "application/json" }
    if token ~= "" then headers["Authorization"] = "Bearer " .. token end
    for name, value in more:gmatch("\t([^:]+): ([^\t]+)") do headers[name] = value end
    heads[#heads + 1] = wrk.format("POST", path, headers, body):sub(1, -#body - 3)
    bodies[#heads], from_browser[#heads] = body, token == ""
  end
  run = args[2] .. "-" .. thread_number
  local seed = 0
  for at = 1, #run do seed = (seed * 31 + run:byte(at)) % 2 ^ 31 end
  math.randomseed(seed)
  sent = 0
end

local function random_hex()
  return string.format("%06x", math.random(2 ^ 24) - 1)
end

function request()
  sent = sent + 1
  local turn = sent % #heads + 1
  -- Keys have a random prefix, like UUIDs. Sequential keys would all hit the same index pages.
  local key = random_hex() .. random_hex() .. random_hex() .. random_hex() .. string.format("%08x", sent)
  local trace = from_browser[turn] and "traceparent: 00-" .. key .. "-" .. key:sub(17) .. "-00\r\n" or ""
  return heads[turn] .. trace .. "Idempotency-Key: " .. key .. "\r\n\r\n" .. bodies[turn]
end

function done(summary, latency, requests)
  io.write(string.format(
    "RESULT {\"duration_us\":%d,\"requests\":%d,\"bytes\":%d,\"status_errors\":%d," ..
    "\"connect_errors\":%d,\"read_errors\":%d,\"write_errors\":%d,\"timeouts\":%d," ..
    "\"p50_us\":%d,\"p90_us\":%d,\"p99_us\":%d,\"max_us\":%d}\n",
    summary.duration, summary.requests, summary.bytes, summary.errors.status,
    summary.errors.connect, summary.errors.read, summary.errors.write, summary.errors.timeout,
    latency:percentile(50), latency:percentile(90), latency:percentile(99), latency.max))
end
