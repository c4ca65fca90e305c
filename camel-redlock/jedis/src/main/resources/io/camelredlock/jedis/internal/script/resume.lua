-- Gives a lease its keys again after its deadline, if no later lease can have begun on this node's data (S-J2). It then extends them.
--
-- Every lease mints before it begins, and an attempt that follows an unreleased grant mints only when it is about to (S-J1). So a counter
-- that equals the lease's fencing token is the proof. The lease then also takes the key of an attempt that still waits.
-- A refusal writes nothing, because a counter that this script had raised would pass for the proof in the next round.
--
-- Shared  see terms.lua
-- Each    for each resource its fencing token; then the token
-- Lines   as in terms.lua | LOST absent-other-or-forced

--include terms
--include fresh

local fenceOf, tokenAt = commandArgument, resourceCount + 1

local function resume()
  --include grant
  -- A lease from an old master may have the same fencing token as the holder on this node. So another's key must be that of an attempt
  -- that has found an unreleased grant, and has no fencing token yet.
  local function isFreeOrWaiting(j)
    return not owners[j] or (metas[j].unreleasedEnd > 0 and call('HMGET', metaKey(j), FENCED_TOKEN)[1] ~= owners[j])
  end

  local token = commandArgument(tokenAt)
  for j = 1, resourceCount do
    local meta = metas[j]
    local isUnreleased = meta.grantEnd > 0 or meta.unreleasedEnd > 0
    if owners[j] ~= token and not (meta.counter == fenceOf(j) and isUnreleased and isFreeOrWaiting(j) and mayTakeBack(j, token)) then
      return refuseUnlessOwner(tokenAt)
    end
  end
  return refuseToRaise(fenceOf) or grant(token, raisedCounter, fenceOf)
end

return reply('OK', runCommands(resume))
