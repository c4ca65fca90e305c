-- Says for how long no member has used a master that has lost its replicas (S-D4).
--
-- KEYS    1 the settings that members record, see note.lua  2 the fingerprint
-- Result  the time in ms; 0 if the replicas were only backups

-- A replica sends PSYNC, and redis-cli --rdb sends SYNC.
local statistics = redis.pcall('INFO', 'commandstats')
if type(statistics) == 'string' and string.find(statistics, '\ncmdstat_sync:') and not string.find(statistics, '\ncmdstat_psync:') then
    return 0
end
local recorded = redis.pcall('ZRANGE', KEYS[1], -1, -1, 'WITHSCORES')[2]
if recorded then
    return now - recorded
end
-- Members that may not use sorted sets leave only the fingerprint, which expires after the last grant.
return call('GET', KEYS[2]) and 0 or now
