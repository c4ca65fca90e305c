-- SPDX-License-Identifier: Apache-2.0
-- Deletes the marks without an expiry whose end has passed (S-W11). They lie in the hash slot of the set that names them.
--
-- KEYS    1 the sorted set of their ends, which mark.lua writes
-- ARGV    1 the most ends to remove
-- Result  the number of removed ends

local endsKey, most = KEYS[1], ARGV[1] + 0

-- These calls also show whether the member has all permissions that marks without an expiry need. They change nothing.
redis.call('ZREM', endsKey, '')
redis.call('ZADD', endsKey, 'XX', 0, '')
if not redis.call('ZRANGE', endsKey, 0, 0)[1] then
  return 0 -- without a call of TIME, which unused.lua would take for a grant
end

--include node

for removed = 0, most - 1 do
  local first = call('ZRANGE', endsKey, 0, 0, 'WITHSCORES')
  local markKey, markEnd = first[1], first[2]
  if not markKey or markEnd + 0 >= now then
    return removed
  end
  if call('PTTL', markKey) == -1 then -- an expiry that a member has set meanwhile overrules the end
    call('DEL', markKey)
  end
  call('ZREM', endsKey, markKey)
end
return most
