-- Begins the scripts that grant or extend.
--
-- Shared  7 ttl, ms  8 member; then for each resource how long its meta hash outlives the grant, ms (0: for ever)
-- Each    for each resource a number (the proposal for its fencing token, or the floor of its counter); then the token
-- Lines   OK counter..., which a command may omit if the counters equal its numbers and no resource has a v |
--         COUNTER position-of-the-resource | FLOOR position-of-the-resource

--include head
--include page

local HOUR = 3600000
local ttl = theirs == ours and ARGV[7] or padded(ARGV[7], theirs)
local ends = text(now + ttl)
local isConfigRenewed = false

-- The number for resource j of the present command, and how many numbers come before its token. extend.lua replaces both.
local numbers = size
local function number(j)
  return ARGV[arg + j]
end

local function renewConfig()
  if config and not isConfigRenewed then
    if since and not hasMeta then -- this member lists no grants
      call('HDEL', ledger, 'since')
    end
    serve(config, theirs, configLeft, longest, hasMeta and since and ledger)
    isConfigRenewed = true
  elseif not config then -- nor does one behind a proxy, and others may reach this server directly
    redis.pcall('HDEL', ARGV[1], 'since')
  end
end

-- Reads a counter. Returns nothing if it is not a number, or more than a day ahead of the node's clock (S-F1).
local function sound(stored)
  local counter = not stored and 0 or string.find(stored, '^%d+$') and stored + 0
  return counter and counter <= (now + 24 * HOUR) * 1024 and counter
end

-- S-F1: one more than the counter, and at least the proposal, whose time part is kept within the node's time ± an eighth of the
-- longest ttl.
local function minted(counter, proposal)
  local wanted, lowest, highest = proposal + 0, (now - longest / 8) * 1024, (now + longest / 8) * 1024 + 1023
  if wanted > counter and wanted >= lowest and wanted <= highest then
    return proposal
  end
  return text(math.max(counter + 1, math.min(math.max(wanted, lowest), highest)))
end

-- S-G6: drops the entries that ended long ago. A step of the clock can make a living holder's look so, and since then covers it.
local function swept(entries)
  local latest
  local kept = string.gsub(entries, '( [^:]+:)(%d+)', function(grant, ended)
    if now - ended > 3 * longest then
      latest = math.max(latest or since + 1, ended + 0)
      return ''
    end
    return ended - now > 2 * longest and grant .. text(now + longest) -- the clock was set back
  end)
  if latest then
    since = text(latest)
    call('HSET', ledger, 'since', since)
    head = string.gsub(head, '/%d+', '/' .. since, 1)
  end
  return kept
end

-- The commands run first, because they may change the head.
local function reply(lines)
  return 'OK' .. head .. lines
end
