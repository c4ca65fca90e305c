-- Rewrites a member's line in the roll, and reads all lines (S-P1). The roll lists the members that may hold leases on this node.
--
-- KEYS    of each command: the roll, a sorted set of these entries:
--           'MARKER NAME TEXT'         a member's line, scored by the number of the member's call that wrote it
--           'MARKER date NAME:NUMBER'  scored by a time at which that call had been made.
--           'MARKER since -'           its date says since when the roll exists (S-P9). It is too short to be read as a line.
--           'top'                      scored by a time above all fencing tokens
--           'stamp'                    scored by a number that changes whenever a line comes, goes or changes its text. The script of
--                                      the previous release drops this entry, which is a change too.
-- Each    words, and then equally many numbers; readRequest names them. Last the stamp of the roll that the member knows, or 0
-- Lines   OK score entry,score entry... | LOST absent, if the line has vanished | LOST other, if the call is outdated
--         For a date, the reply has only the name of its line in place of the entry.
--         If the member knows the roll, the reply has only 'top', and the stamp as the entry 'unchanged'.

--include head

local function readRequest()
  local wordCount = (argumentsEach - 1) / 2
  local request = {
    rollKey = commandKey(1),
    marker = commandArgument(1), -- the data that the member believes the node to have
    name = commandArgument(2),
    text = commandArgument(3), -- empty to leave the roll
    callNumber = commandArgument(wordCount + 1),
    lowestTop = commandArgument(wordCount + 2) + 0,
    needsOwnLine = commandArgument(wordCount + 3) == '1',
    knownStamp = commandArgument(argumentsEach) + 0,
    removableUpTo = {} -- by the name of another member's line: the highest number of a call at which to remove that line
  }
  request.line = request.marker .. ' ' .. request.name .. ' ' .. request.text
  for at = 4, wordCount do
    request.removableUpTo[commandArgument(at)] = commandArgument(wordCount + at) + 0
  end
  return request
end

-- Sorts the entries of the roll, and writes nothing.
local function readRoll(request)
  local roll = {
    top = request.lowestTop,
    ownNumber = nil, -- the number of the call that wrote the member's line
    stamp = nil, -- kept only if this call changes nothing but the number of its line
    numbers = {}, -- by name, the same for each line that stays
    dates = {}, -- by entry, its time
    dropped = {}, -- the entries to remove: the member's own line, removable lines, and those of other markers
    shown = {} -- the parts of the reply
  }
  local entries = call('ZRANGE', request.rollKey, 0, -1, 'WITHSCORES')
  local keepsText, stamp = false, nil
  for i = 1, #entries, 2 do
    local entry, score = entries[i], entries[i + 1] + 0
    local entryMarker, name = string.match(entry, '^([^ ]+) ([^ ]+) ')
    if entry == 'top' then
      roll.top = math.max(roll.top, score)
    elseif entry == 'stamp' then
      stamp = score
    elseif name == 'date' then
      roll.dates[entry] = score
    elseif entryMarker ~= marker or name == request.name or score <= (request.removableUpTo[name] or 0) then
      roll.dropped[#roll.dropped + 1] = entry
      if entryMarker == marker and name == request.name then
        roll.ownNumber, keepsText = score, entry == request.line
      end
    elseif name == 'since' then
      roll.numbers.since = '1'
    else
      roll.numbers[name] = text(score)
      roll.shown[#roll.shown + 1] = roll.numbers[name] .. ' ' .. entry
    end
  end
  roll.stamp = keepsText and #roll.dropped == 1 and stamp
  return roll
end

-- Redis lets a script go on writing on a full node if its first write needs no memory. The second write shows that the user may add
-- entries, before any line is removed. Returns the part of the reply.
local function writeTop(rollKey, lowest)
  call('ZREM', rollKey, '')
  local top = text(math.min(lowest, now + longestTtl)) -- the clock may have been set back
  call('ZADD', rollKey, top, 'top')
  return top .. ' top'
end

local function dateOf(name, number)
  return marker .. ' date ' .. name .. ':' .. number
end

local function writeLines(request, roll)
  local rollKey, shown = request.rollKey, roll.shown
  shown[#shown + 1] = writeTop(rollKey, roll.top)
  local stamp = text(roll.stamp or tonumber(string.sub(redis.sha1hex(request.name .. request.callNumber), 1, 12), 16))
  call('ZADD', rollKey, stamp, 'stamp')
  shown[#shown + 1] = stamp .. ' stamp'
  for _, entry in ipairs(roll.dropped) do
    call('ZREM', rollKey, entry)
  end
  if request.text ~= '' then
    call('ZADD', rollKey, request.callNumber, request.line)
    shown[#shown + 1] = request.callNumber .. ' ' .. request.line
    roll.numbers[request.name] = request.callNumber
  end
  if not roll.numbers.since then
    call('ZADD', rollKey, '1', marker .. ' since -')
    roll.numbers.since = '1'
  end
end

-- S-P7: dates each line that has no date, such as a new one, or whose date lies ahead because the clock was set back.
-- Then it removes the dates that belong to no line.
local function writeDates(request, roll)
  local rollKey, dates, shown = request.rollKey, roll.dates, roll.shown
  for name, number in pairs(roll.numbers) do
    local entry = dateOf(name, number)
    local date = math.min(dates[entry] or now, now)
    local score = text(date)
    if date ~= dates[entry] then
      call('ZADD', rollKey, score, entry)
    end
    shown[#shown + 1] = score .. ' ' .. name
    dates[entry] = nil
  end
  for entry in pairs(dates) do
    call('ZREM', rollKey, entry)
  end
end

-- The fast path of a member that knows the roll and keeps its text. Its cost does not depend on the number of members.
local function renewLine(request)
  local rollKey = request.rollKey
  if request.knownStamp == 0 then
    return
  end
  local function scoreOf(entry) -- a Redis user need not have ZSCORE
    return tonumber(call('ZADD', rollKey, 'XX', 'INCR', 0, entry) or '')
  end
  call('ZREM', rollKey, '') -- see writeTop
  local number = scoreOf('stamp') == request.knownStamp and scoreOf(request.line)
  if number and number < request.callNumber + 0 then
    local top = writeTop(rollKey, math.max(request.lowestTop, scoreOf('top') or 0))
    call('ZADD', rollKey, request.callNumber, request.line)
    call('ZADD', rollKey, text(now), dateOf(request.name, request.callNumber))
    call('ZREM', rollKey, dateOf(request.name, text(number)))
    return 'OK 0 ' .. top .. ',' .. text(request.knownStamp) .. ' unchanged'
  end
end

local function rewriteLine()
  local request = readRequest()
  if request.marker ~= marker then
    return 'LOST 0 other'
  end
  local renewed = renewLine(request)
  if renewed then
    return renewed
  end
  local roll = readRoll(request)
  if not roll.ownNumber and request.needsOwnLine then
    return 'LOST 0 absent'
  elseif roll.ownNumber and roll.ownNumber >= request.callNumber + 0 then -- a later call has overtaken this one
    return 'LOST 0 other'
  end
  writeLines(request, roll)
  writeDates(request, roll)
  return 'OK 0 ' .. table.concat(roll.shown, ',')
end

return reply('OK', runCommands(rewriteLine))
