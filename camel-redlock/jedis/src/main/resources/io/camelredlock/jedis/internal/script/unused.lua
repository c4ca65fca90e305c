-- Dates the marker from the server's start if the server has never granted a lock (S-T7). It precedes node.lua and marker.lua, because
-- every script that grants calls TIME, and so does node.lua.
--
-- ARGV    6 the new marker, without its time

do
    local function info(section)
        local text = redis.pcall('INFO', section)
        return type(text) == 'string' and text or ''
    end
    local uptime = string.match(info('server'), '\nuptime_in_seconds:(%d+)')
    local statistics = info('commandstats')
    local function ran(command)
        return string.find(statistics, '\ncmdstat_' .. command .. ':', 1, true)
    end

    -- A server that hides its statistics shows no INFO either. CONFIG RESETSTAT counts itself, before Redis 7 as CONFIG.
    if uptime and ran('info') and not (ran('time') or ran('config|resetstat') or ran('config') or ran('replicaof') or ran('slaveof')) then
        -- A marker from a snapshot is void. One for this process says that the server is known to be empty.
        local runId = string.match(ARGV[6], ':.*:')
        if not string.find(redis.call('GET', KEYS[1]) or '', runId, 1, true) then
            -- Redis rounds down to seconds, so the server may have started up to a second later.
            local started = redis.call('TIME')[1] - uptime + 1
            redis.call('SET', KEYS[1], string.format('%s:%.0f', ARGV[6], started * 1000))
        end
    end
end

