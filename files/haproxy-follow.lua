-- After a reload, HAProxy's old process keeps its sessions, but checks no member any more. This task asks the new
-- process instead, and closes sessions when that one does.
--
-- This file is managed by Puppet (galera::haproxy).

-- luacheck: read globals core

local VERDICTS = 'unix@' .. os.getenv('GALERA_VERDICTS')
local PERIOD_MS = 200
-- `fall` gives about the same time as in the configuration.
local BACKENDS = {
  writer = { path = '/writer/', fall = 2 },
  readers = { path = '/reader/', fall = 15 },
}

-- Without an answer, the sessions stay.
local function must_close(path)
  local socket = core.tcp()
  socket:settimeout(2)
  local line = socket:connect(VERDICTS) and socket:send('GET ' .. path .. ' HTTP/1.0\r\n\r\n') and socket:receive('*l')
  socket:close()
  return line and line:match('^HTTP/%S+ 503')
end

local failures = {}

local function check(backend, rule)
  for name, server in pairs(backend.servers) do
    local path, stats = rule.path .. name, server:get_stats()
    local fails = stats.scur > 0 and stats.bck == 0 and must_close(path)
    failures[path] = fails and (failures[path] or 0) + 1 or 0
    if failures[path] >= rule.fall then server:shut_sess() end
  end
end

core.register_task(function()
  while core.get_info().Stopping == 0 do core.sleep(1) end
  while true do
    for name, rule in pairs(BACKENDS) do
      if core.backends[name] then check(core.backends[name], rule) end
    end
    core.msleep(PERIOD_MS)
  end
end)
