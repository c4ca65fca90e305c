-- SPDX-License-Identifier: Apache-2.0
-- Reads one page of the names of locks. A missing permission refuses only this command, because nothing else needs SCAN.
--
-- KEYS   the key of the lock '*', which shows the prefix
-- Each   the cursor
-- Lines  OK the next cursor, and each name in hexadecimal | REFUSED reason

--include head

local function hex(character)
  return string.format('%02x', string.byte(character))
end

-- A prefix without a final colon also begins the keys of the other key spaces.
local function isLock(name)
  local base = string.sub(config, 1, -#'-node:config' - 1)
  local space = string.sub(name, 1, #base) == base and string.match(name, '^%-(%l+):', #base + 1)
  return not (space == 'leader' or space == 'node' or space == 'once' or space == 'done')
end

return 'OK' .. head .. each(function()
  if not config then
    return 'REFUSED 0 the locks cannot be listed behind a proxy (option proxy): look up the holder of a name instead'
  end
  local prefix = string.sub(KEYS[key + 1], 1, -2)
  local pattern = string.gsub(prefix, '[%*%?%[%]\\]', '\\%0') .. '*'
  local page = redis.pcall('SCAN', ARGV[arg + 1], 'MATCH', pattern, 'COUNT', 1000, 'TYPE', 'string')
  if page.err then
    return 'REFUSED 0 it refuses the command SCAN, which only the list of locks needs: allow it by ACL SETUSER <user> +scan'
  end
  local words = { page[1] }
  for _, name in ipairs(page[2]) do
    if isLock(name) then
      words[#words + 1] = string.gsub(string.sub(name, #prefix + 1), '.', hex)
    end
  end
  return 'OK 0 ' .. table.concat(words, ' ')
end)
