-- POST /api/v2/alerts, `batch` alerts a request. Mode "refresh" cycles through `distinct` alerts: the first round brings
-- new ones, every later one refreshes them. Mode "new" makes every alert a new one. As Prometheus does, each alert says
-- when it starts and ends. Arguments: batch, distinct, mode, and a seed that makes several clients send the same new alerts.
-- The client runs on the same cores as what it measures, so it does as little as it can: requests are made beforehand,
-- and new alerts are the same bytes with other numbers in them.
local ffi = require("ffi")
local DIGITS = 10
local requests = {}
local at = 0
local fresh = 0
local mode
local template, length
local places = {}
local stamps = ""

local function before(i)
  return string.format('{"annotations":{"description":"Only a few percent are left on /var of node-%d.","summary":"Disk of node-%d is nearly full"},', i, i)
    .. stamps
    .. '"generatorURL":"http://prometheus.example/graph?g0.expr=node_filesystem_avail_bytes+%3C+5\\u0026g0.tab=1",'
    .. string.format('"labels":{"alertname":"Alert%d","instance":"', i % 50)
end

local function after(i)
  return string.format('","job":"node","severity":"%s","team":"team%d"}}', i % 3 == 0 and "critical" or "warning", i % 20)
end

local function post(body)
  return wrk.format("POST", "/api/v2/alerts", { ["Content-Type"] = "application/json", Authorization = wrk.headers.Authorization }, body)
end

function init(args)
  local batch, distinct = tonumber(args[1]) or 100, tonumber(args[2]) or 10000
  mode = args[3] or "refresh"
  math.randomseed(tonumber(args[4]) or os.time())
  fresh = math.random(1, 1000000) * 1000
  stamps = os.date('!"endsAt":"%Y-%m-%dT%H:%M:%S.000Z",', os.time() + 600)
    .. os.date('!"startsAt":"%Y-%m-%dT%H:%M:%S.123Z",', os.time() - 60)
  if mode == "new" then distinct = batch end
  for first = 1, distinct, batch do
    local alerts = {}
    for i = first, math.min(first + batch - 1, distinct) do
      local name = mode == "new" and string.rep("#", DIGITS) or i
      alerts[#alerts + 1] = before(i) .. "node-" .. name .. ":9100" .. after(i)
    end
    requests[#requests + 1] = post("[" .. table.concat(alerts, ",") .. "]")
  end
  if mode ~= "new" then return end
  length = #requests[1]
  template = ffi.new("uint8_t[?]", length + 1, requests[1])
  for place in requests[1]:gmatch("()" .. string.rep("#", DIGITS)) do
    places[#places + 1] = place - 1
  end
end

local function new()
  for i = 1, #places do
    fresh = fresh + 1
    local rest = fresh
    for at = places[i] + DIGITS - 1, places[i], -1 do
      local tens = math.floor(rest / 10)
      template[at] = 48 + rest - tens * 10
      rest = tens
    end
  end
  return ffi.string(template, length)
end

function request()
  if mode == "new" then return new() end
  at = at % #requests + 1
  return requests[at]
end

function done(summary, latency)
  local seconds = summary.duration / 1e6
  local bad = summary.errors.status + summary.errors.connect + summary.errors.read + summary.errors.write
  io.write(string.format("RESULT %.1f %.2f %.2f %d\n",
    summary.requests / seconds, latency:percentile(50) / 1000, latency:percentile(99) / 1000, bad))
end
