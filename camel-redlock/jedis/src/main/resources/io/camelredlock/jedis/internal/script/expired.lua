-- Releases a grant whose key has expired, as if its release had come in time (S-J10). An outage may have swallowed the reply to an attempt,
-- whose member then knows no fencing token for resume.lua. The next holder would wait for a lease that has never begun.
--
-- Needs   release.lua, with the resource j, its keys lock and meta, and the owner of its lock key
--
-- The RECEIPT names the grant. If the counter is still that of the receipt, no lease has begun since. If the recorded end is still that
-- of the receipt, the record tells of no other grant. Only members in a roll call leave receipts, so no lease has its keys on other nodes.
local function releaseExpired()
  local fields = try('HMGET', meta, RECEIPT, COUNTER, GRANT_END, UNRELEASED_END, CLAIM, FORCED_TOKEN)
  local receipt, counter, grantEnd, unreleasedEnd = fields[1], fields[2], tonumber(fields[3] or 0) or 0, fields[4]
  local expected = receipt and counter and counter .. (unreleasedEnd or string.format('%.0f', grantEnd))
  local token = expected and string.sub(receipt, 1, #expected) == expected and string.sub(receipt, #expected + 1)
  if not isOurToken(token) or fields[5] or fields[6] == token then
    return false
  end
  if owner then -- An attempt waits because of this record. It starts over when it has lost its key. Another library's key stays.
    local time = call('TIME')
    if type(owner) ~= 'string' or not unreleasedEnd or grantEnd < time[1] * 1000 + time[2] / 1000 or call('PTTL', lock) < 0 then
      return false
    end
    call('DEL', lock)
  end
  call('HDEL', meta, UNRELEASED_END)
  recordRelease(j, meta, token)
  return true
end
