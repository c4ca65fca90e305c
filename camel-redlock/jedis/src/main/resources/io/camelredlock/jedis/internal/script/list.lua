-- SPDX-License-Identifier: Apache-2.0
-- Reads one page of the names of locks. A missing permission refuses only this command, because nothing else needs SCAN.
--
-- KEYS    of each command: the key of the lock '*', which shows the prefix
-- Each    the cursor
-- Lines   OK the next cursor, and each name in hexadecimal | REFUSED reason

--include head

local STAR_KEY_AT, CURSOR_AT = 1, 1

local function hex(character)
  return string.format('%02x', string.byte(character))
end

-- A prefix without a final colon also begins the keys of the other key spaces.
local function isLock(key)
  local base = string.sub(configKey, 1, -#'-node:config' - 1)
  local space = string.sub(key, 1, #base) == base and string.match(key, '^%-(%l+):', #base + 1)
  return not (space == 'leader' or space == 'node' or space == 'once' or space == 'done')
end

local function list()
  if not configKey then
    return 'REFUSED 0 the locks cannot be listed behind a proxy (option proxy): look up the holder of a name instead'
  end
  local prefix, cursor = string.sub(commandKey(STAR_KEY_AT), 1, -#'*' - 1), commandArgument(CURSOR_AT)
  local pattern = string.gsub(prefix, '[%*%?%[%]\\]', '\\%0') .. '*'
  local scanned = redis.pcall('SCAN', cursor, 'MATCH', pattern, 'COUNT', 1000, 'TYPE', 'string')
  local hasAllTypes = scanned.err and string.find(scanned.err, 'syntax') -- Redis 5 lacks the option TYPE
  if hasAllTypes then
    scanned = redis.pcall('SCAN', cursor, 'MATCH', pattern, 'COUNT', 1000)
  end
  if scanned.err then
    return 'REFUSED 0 it refuses the command SCAN, which only the list of locks needs: allow it by ACL SETUSER <user> +scan'
  end
  local nextCursor, keys = scanned[1], scanned[2]
  local words = {nextCursor}
  for _, key in ipairs(keys) do
    if isLock(key) and (not hasAllTypes or redis.call('TYPE', key).ok == 'string') then
      words[#words + 1] = string.gsub(string.sub(key, #prefix + 1), '.', hex)
    end
  end
  return 'OK 0 ' .. table.concat(words, ' ')
end

return reply('OK', runCommands(list))
