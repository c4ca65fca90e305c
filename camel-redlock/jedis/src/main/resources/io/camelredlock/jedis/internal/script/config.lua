-- Checks and renews the fingerprint of the cluster that the node serves (S-N3).
--
-- ARGV    1 accepted fingerprints, one a line: ours, then those that other members use during a change. A member that mixes ttls
--           (S-N5) adds to ours, each after a tab: its maxTtl, the shortest and the longest that it accepts, and the word 'replace'
--           if all other members mix ttls as well

local ours, ownMaxTtl = string.match(ARGV[1], '^([^\t\n]*)\t?(%d*)')

-- Names another key of the node. Only calls that write the fingerprint use these keys, so calls do not carry them.
local function beside(config, name)
  return string.sub(config, 1, -7) .. name
end

-- A member with a fixed maxTtl may have started since ours last read the others' settings, so read them again. A server that refuses
-- undeclared keys leaves our view standing.
local function mayReplace(config)
  return string.find(ARGV[1], '\treplace', 1, true)
    and not string.find('\n' .. table.concat(redis.pcall('ZRANGE', beside(config, 'clients'), 0, -1), '\n'), '\ntakeover ')
end

-- Returns maxTtl and drift factor of a fingerprint that differs from ours only by a maxTtl that we accept.
local function mixed(stored)
  if stored and stored ~= ours and ownMaxTtl ~= '' then
    local shortest, longest = string.match(ARGV[1], '\t%d+\t(%d+)\t(%d+)')
    local cluster, maxTtl, drift = string.match(stored, '^(.*|)(%d+)|([^|]*)$')
    if cluster and cluster .. ownMaxTtl .. '|' .. drift == ours and maxTtl - shortest >= 0 and longest - maxTtl >= 0 then
      return tonumber(maxTtl), tonumber(drift)
    end
  end
end

local function isServed(config, stored)
  if not stored or stored == ours or string.find(ARGV[1] .. '\n', '\n' .. stored .. '\n', 1, true) then
    return true
  end
  local maxTtl = mixed(stored)
  return maxTtl and (maxTtl - ownMaxTtl >= 0 or mayReplace(config))
end

-- A member with a longer maxTtl overlooks larger steps of the node's clock than our deadline allows for (S-T4). Beside such a member
-- the node keeps our grants longer by the difference.
local function padded(ttl, stored)
  local maxTtl, drift = mixed(stored)
  return maxTtl and string.format('%.0f', ttl + math.ceil(math.max(maxTtl - ownMaxTtl, 0) * drift / 2)) or ttl
end

-- Keeps our fingerprint alive. One that we only accept expires after the last member that uses it. With mixed ttls, no lease outlasts
-- the fingerprint or its maxTtl, so the node refuses every member that would not wait for that lease.
local function serve(config, stored, left, longest, sealedIn)
  local own = ownMaxTtl == '' and longest or ownMaxTtl + 0
  if stored == ours and left >= 2 * own then
    return
  end
  local maxTtl = mixed(stored)
  local isTooShort = maxTtl and math.min(maxTtl, left) < own
  -- An idle member with a fixed maxTtl may need a longer fingerprint, unless members that mix ttls have had it to themselves.
  local isLeftOver = isTooShort and maxTtl > own and redis.pcall('GET', beside(config, 'mixed')) == stored
  local writesOurs = not stored or isLeftOver or isTooShort and mayReplace(config) or stored == ours
  if sealedIn and (writesOurs or isTooShort) then
    call('SET', config, writesOurs and ours or stored)
    call('HSET', sealedIn, 'until', text(now + 3 * own))
  elseif writesOurs then
    call('SET', config, ours, 'PX', 3 * own)
  elseif isTooShort then
    call('PEXPIRE', config, 3 * own)
  end
  if writesOurs and mayReplace(config) then
    redis.pcall('SET', beside(config, 'mixed'), ours, 'PX', 3600000)
  end
end
