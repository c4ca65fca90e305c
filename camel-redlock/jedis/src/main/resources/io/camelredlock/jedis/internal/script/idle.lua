-- Reads when a member last used a master that has lost its replicas (S-D4).
--
-- KEYS    1 the settings that members record, see note.lua  2 the fingerprint  3 the ledger
-- Result  three numbers in ms: the age of the latest settings, which is 0 if the replicas were only backups, and -1 if this user may
--         not read them; the maxTtl of the fingerprint; the time until that expires, or less than 0

-- A replica sends PSYNC, and redis-cli --rdb sends SYNC.
local statistics = redis.pcall('INFO', 'commandstats')
if type(statistics) == 'string' and string.find(statistics, '\ncmdstat_sync:') and not string.find(statistics, '\ncmdstat_psync:') then
    return {0, 0, -1}
end
local config, ledger = KEYS[2], KEYS[3]

--include seal

local notes = redis.pcall('ZRANGE', KEYS[1], -1, -1, 'WITHSCORES')
local maxTtl = tonumber(string.match(theirs or '', '|(%d+)|[^|]*$') or '')
return {notes.err and -1 or math.max(now - (notes[2] or 0), 0), maxTtl or 0, maxTtl and configLeft or -1}
