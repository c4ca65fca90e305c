-- Reads the resources of the present command. It needs head.lua and page.lua, and stands inside the function that runs one command.
--
-- A command reads all its keys before it writes, so that a key of a foreign type fails it before it has changed anything.

local values, metas = {}, {}
for j = 1, size do
  local meta = hasMeta and call('HMGET', KEYS[key + size + j], 'c', 'x', 'v', 'g', 'w') or {}
  values[j] = call('GET', KEYS[key + j])
  metas[j] = {
    counter = meta[1], ends = tonumber(meta[2] or 0) or 0, unreleased = tonumber(meta[3] or 0) or 0,
    forcedEnd = tonumber(meta[4] or 0), hasCrowd = meta[5]
  }
  if hasMeta then
    local _, floor, entries, id = readPage(j)
    metas[j].floor = floor
    if id and not meta[1] then -- S-G5: Redis may have evicted the hash
      for token, ended in string.gmatch(entries, id .. '([^:]+):(%d+)') do
        local field = values[j] and token ~= values[j] and 'unreleased' or 'ends'
        metas[j][field], metas[j].isRestored = math.max(metas[j][field], ended + 0), true
      end
    end
  end
end

-- S-T3: whether a missing grant should still exist, unless an operator removed it. The clock for expiry may lag by 2 ms.
local function hasVanished(meta)
  return meta.unreleased > now + 2 and meta.unreleased ~= meta.forcedEnd
end

-- Returns the line of the present command. An unreleased end that no v records yet is optional.
local function verdict(word, details, unrecordedEnd)
  local vanished, latest = ' 0', unrecordedEnd or 0
  for j = 1, size do
    vanished = hasVanished(metas[j]) and ' 1' or vanished
    latest = math.max(latest, metas[j].unreleased)
  end
  return word .. vanished .. (latest > 0 and text(latest) or '') .. ' ' .. details
end

-- Finds the longest-lived key that the token does not own. Returns 'ms-left member' and the key's value, or nothing. A key without
-- expiry has -1 ms left.
local function blocking(token)
  local left, at
  for j = 1, size do
    local ms = values[j] and values[j] ~= token and call('PTTL', KEYS[key + j])
    if ms and (not left or ms == -1 or (left ~= -1 and ms > left)) then
      left, at = ms, j
    end
  end
  if at then
    -- another library writes no meta hash, so the hash may still name an expired holder
    local holder = metas[at].ends + 2 >= now and call('HMGET', KEYS[key + size + at], 'm')[1]
    return text(left) .. ' ' .. (holder or ''), values[at]
  end
end

-- Returns LOST unless the tokens among the arguments, from the given one on, own all resources.
local function lost(from)
  local reason
  for j = 1, size do
    if not isGiven(values[j], from) then
      local isForced = reason == 'forced' or hasMeta and isGiven(call('HMGET', KEYS[key + size + j], 'f')[1], from)
      reason = isForced and 'forced' or (values[j] or reason == 'other') and 'other' or 'absent'
    end
  end
  return reason and verdict('LOST', reason)
end
