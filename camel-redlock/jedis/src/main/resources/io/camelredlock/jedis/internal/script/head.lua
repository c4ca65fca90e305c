-- Begins the scripts that read leases. It refuses the whole call if the node serves another cluster (S-N3).
--
-- Result  as in batch.lua | CONFIG time marker 0 fingerprint

--include node
--include config
--include batch

local longest = ARGV[2] + 0
local config, ledger, found = KEYS[count * keysEach + 1], KEYS[count * keysEach + 2], marker(KEYS[count * keysEach + 3])

--include seal

local head = ' ' .. nowText .. (since and '/' .. since or '') .. ' ' .. found .. ' 0 '
if theirs ~= ours and not isServed(config, theirs) then
  return 'CONFIG' .. head .. theirs
end
