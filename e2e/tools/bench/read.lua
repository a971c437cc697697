-- Reads addresses in turn. Arguments: the file that bench/reads.py wrote (path and token a line, a
-- tab between; no token for what is public).

function init(args)
  requests, sent = {}, 0
  for line in io.lines(args[1]) do
    local path, token = line:match("^([^\t]+)\t(.*)$")
    local headers = { ["Accept-Encoding"] = "gzip" }
    if token ~= "" then headers["Authorization"] = "Bearer " .. token end
    requests[#requests + 1] = wrk.format("GET", path, headers)
  end
end

function request()
  sent = sent + 1
  return requests[sent % #requests + 1]
end

function done(summary, latency)
  local errors = summary.errors
  io.write(string.format("RESULT %d %d %d %d\n", summary.requests, summary.duration,
    latency:percentile(99),
    errors.status + errors.connect + errors.read + errors.write + errors.timeout))
end
