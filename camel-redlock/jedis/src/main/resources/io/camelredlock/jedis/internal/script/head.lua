-- Begins the scripts that read leases. It refuses the whole call if the node serves another cluster (S-N3).
--
-- Result  as in batch.lua | CONFIG time marker 0 fingerprint

--include node
--include config
--include batch

local longest = ARGV[2] + 0
local config, found = KEYS[count * keysEach + 1], marker(KEYS[count * keysEach + 2])
local theirs = config and call('GET', config)
local head = string.format(' %.0f %s 0 ', now, found)
if not isServed(config, theirs) then
  return 'CONFIG' .. head .. theirs
end
