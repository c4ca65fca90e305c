-- Does what release.lua does, for many leases of one resource and one token each.
--
-- KEYS    the key and the meta hash of each lease
-- ARGV    1 whether to publish, 1 or 0; then the token of each lease
-- Result  as in shared.lua, without time and marker
-- Lines   LOST absent-or-other | ALONE

local try, lines = redis.pcall, ''

for i = 1, #ARGV - 1 do
  local own = KEYS[2 * i - 1]
  local value = try('GET', own) -- a key of a foreign type gives an error, which equals no token
  if value ~= ARGV[i + 1] then
    lines = lines .. i .. (value and ' LOST 0 other\n' or ' LOST 0 absent\n')
  elseif type(try('HDEL', KEYS[2 * i], 'm', 'x')) == 'table' then
    lines = lines .. i .. ' ALONE 0 \n'
  else
    redis.call('DEL', own)
    if ARGV[1] == '1' then
      try('PUBLISH', own, 'released') -- a user without this permission may still release; waiters then poll
    end
  end
end
return 'OK 0 - 0 ' .. lines
