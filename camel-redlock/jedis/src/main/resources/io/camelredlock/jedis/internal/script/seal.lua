-- Reads the fingerprint and its seal (S-G3). It needs node.lua, and the keys config and ledger, which are nil behind a proxy.
--
-- A sealed fingerprint has no expiry, and the ledger's field 'until' says when it ends. Every grant of release 0.5.0 or earlier gives it
-- an expiry, and so breaks the seal. While the seal holds, the ledger lists all grants from the time in its field 'since'.

local theirs = config and call('GET', config)
local configLeft, since = theirs and call('PTTL', config) or -2, nil
if configLeft == -1 then
  local seal = call('HMGET', ledger, 'since', 'until')
  if seal[1] then
    since, configLeft = seal[1], seal[2] - now
    theirs = configLeft > 0 and theirs
  end
end
