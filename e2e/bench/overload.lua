-- order.lua for a crowd: whoever is refused pauses. Further argument: the pause in milliseconds.
-- wrk does not tell which connection asks for its delay, so the next one to send takes the pause.

dofile(debug.getinfo(1).source:match("^@(.*/)") .. "order.lua")

local init_orders = init
local pause_ms, owed = 0, 0

function init(args)
  init_orders(args)
  pause_ms = tonumber(args[3])
end

function response(status)
  if status ~= 201 then owed = owed + 1 end
end

function delay()
  if owed == 0 then return 0 end
  owed = owed - 1
  return math.floor(pause_ms * (0.5 + math.random()))
end
