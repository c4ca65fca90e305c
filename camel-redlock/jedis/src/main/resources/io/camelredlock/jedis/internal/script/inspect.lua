-- Reads the holder and writes nothing. A grant is named by the SHA-1 of its token, which stays secret.
--
-- Lines   OK, if nobody holds | HELD or CLAIMED, counter grant ms-left member

--include head
--include meta
--include page

local function inspect()
  --include lease

  -- What a grant would record as UNRELEASED_END, so that a client learns of a wait without taking the keys.
  local unrecordedEnd = 0
  for j = 1, resourceCount do
    if not owners[j] then
      unrecordedEnd = math.max(unrecordedEnd, metas[j].grantEnd)
    end
  end
  local holder, token = longestHolder()
  if not holder then
    return verdict('OK', '', unrecordedEnd)
  end
  local stored = metas[1].counter
  local counter = stored and #stored < 19 and string.match(stored, '^%d+$') or '0' -- the member reads it into 64 bits
  return verdict(heldOrClaimed(token), counter .. ' ' .. redis.sha1hex(token) .. ' ' .. holder, unrecordedEnd)
end

return reply('OK', runCommands(inspect))
