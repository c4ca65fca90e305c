-- Brings the keys of a lease to the new data of the only node, before its member signs in the roll call (S-J4).
--
-- A snapshot or a lagging replica may still have the key of an earlier lease, whose counter is lower. Any other key refuses the command.
-- So does a higher counter: this command may arrive after a later lease, and its key would then pass for the proof of resume.lua.
--
-- Shared  see terms.lua
-- Each    for each resource its fencing token; then the token
-- Lines   as in terms.lua | LOST absent-other-or-forced

--include terms
--include fresh

local fenceOf, tokenAt = commandArgument, resourceCount + 1

local function reclaim()
  --include grant
  local token, refusal = commandArgument(tokenAt), refuseToRaise(fenceOf)
  if refusal then
    return refusal
  end
  for j = 1, resourceCount do
    local lead = fenceOf(j) - soundCounter(metas[j].counter)
    if owners[j] ~= token and not (lead >= (owners[j] and 1 or 0) and mayTakeBack(j, token)) then
      return refuseUnlessOwner(tokenAt)
    end
  end
  return grant(token, raisedCounter, fenceOf)
end

return reply('OK', runCommands(reclaim))
