-- Reads the holder and writes nothing. A grant is named by the SHA-1 of its token, which stays secret.
--
-- Lines  OK | HELD counter grant ms-left member

--include head
--include page

return 'OK' .. head .. each(function()
  --include lease
  local unreleased = 0 -- what a grant would move to v, so that a client learns of a wait without taking the keys
  for j = 1, size do
    unreleased = values[j] and unreleased or math.max(unreleased, metas[j].ends)
  end
  local holder, token = blocking()
  if not holder then
    return verdict('OK', '', unreleased)
  end
  local counter = metas[1].counter and #metas[1].counter < 19 and string.match(metas[1].counter, '^%d+$') or '0'
  return verdict('HELD', counter .. ' ' .. redis.sha1hex(token) .. ' ' .. holder, unreleased)
end)
