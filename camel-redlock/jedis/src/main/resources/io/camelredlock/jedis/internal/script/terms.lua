-- Begins the scripts that grant or extend.
--
-- Shared  7 ttl, ms  8 member; then for each resource how long its meta hash outlives the grant, ms (0: for ever)
-- Each    for each resource a number (the proposal for its fencing token, or the floor of its counter); then the token
-- Lines   OK counter..., which a command may omit if the counters equal its numbers and no resource has a v |
--         COUNTER position-of-the-resource

--include head

local HOUR = 3600000
local ttl = padded(ARGV[7], theirs)
local ends = string.format('%.0f', now + ttl)
local isConfigRenewed = false

-- The number for resource j of the present command, and how many numbers come before its token. extend.lua replaces both.
local numbers = size
local function number(j)
  return ARGV[arg + j]
end

local function renewConfig()
  if not isConfigRenewed then
    serve(config, theirs, longest)
    isConfigRenewed = true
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
  return string.format('%.0f', math.max(counter + 1, math.min(math.max(wanted, lowest), highest)))
end
