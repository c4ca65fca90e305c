-- Does what release.lua does, for many leases of one resource and one token each.
--
-- KEYS    the key and the meta hash of each lease
-- ARGV    1 whether to publish, 1 or 0; then the token of each lease
-- Result  as in shared.lua, without time and marker
-- Lines   LOST absent-or-other | ALONE

local try, lines = redis.pcall, ''
local crowdField = ARGV[1] == '1' and 'w' or 'x' -- undoing a failed attempt leaves the crowd waiting

-- Waiters spread their attempts according to their number, which only a first PUBLISH reveals. In a crowd, the field w makes take.lua
-- announce the winner, so that the others need not try. A user who may not publish can still release; waiters then poll.
local function notify(own, meta)
  local waiters = try('PUBLISH', own, 'counting')
  if type(waiters) == 'number' and waiters > 0 then
    redis.call('PUBLISH', own, 'released ' .. waiters)
    if waiters > 2 and try('HMGET', meta, 'c')[1] then -- a hash created here would never expire
      try('HSET', meta, 'w', '1')
    end
  end
end

for i = 1, #ARGV - 1 do
  local own = KEYS[2 * i - 1]
  local value = try('GET', own) -- a key of a foreign type gives an error, which equals no token
  if value ~= ARGV[i + 1] then
    lines = lines .. i .. (value and ' LOST 0 other\n' or ' LOST 0 absent\n')
  elseif type(try('HDEL', KEYS[2 * i], 'm', 'x', crowdField)) == 'table' then
    lines = lines .. i .. ' ALONE 0 \n'
  else
    redis.call('DEL', own)
    if ARGV[1] == '1' then
      notify(own, KEYS[2 * i])
    end
  end
end
return 'OK 0 - 0 ' .. lines
