-- Reads the ledger (S-G), a hash that never expires. It needs batch.lua and the key ledger.
--
-- All names share 4,096 fields, the pages. A page is a floor for fencing counters, and then an entry for each listed grant: a blank, 13
-- digits for the name, the token, a colon and the end. The last shared argument has 3 + 13 digits for each resource: page and name.

local digits = ARGV[#ARGV - count * argsEach]

-- Returns the field, the floor and the entries of the page of resource j. If there are entries, or the caller wants to add one, it also
-- returns how those of the resource begin.
local function readPage(j, addsEntry)
  local at = (key / keysEach * size + j) * 16
  local field = string.sub(digits, at - 15, at - 13)
  local page = call('HMGET', ledger, field)[1] or '0'
  local blank = #page > 16 and string.find(page, ' ', 1, true)
  local id = (blank or addsEntry) and ' ' .. string.sub(digits, at - 12, at)
  if blank then
    return field, string.sub(page, 1, blank - 1), string.sub(page, blank), id
  end
  return field, page, '', id
end

-- Returns the entries without the one for this name and token.
local function without(entries, id, token)
  local from, to = string.find(entries, id .. token .. ':', 1, true)
  if not from then
    return entries
  end
  local following = string.find(entries, ' ', to, true)
  return (from > 1 and string.sub(entries, 1, from - 1) or '') .. (following and string.sub(entries, following) or '')
end
