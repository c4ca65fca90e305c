-- Reads the node's fingerprint (see config.lua) and its seal (S-G3).
--
-- Needs   node.lua, and configKey and ledgerKey, which are nil behind a proxy
-- Gives   storedFingerprint, unless there is none or it has ended; fingerprintLeft, in ms or as PTTL gives it; sealedSince, under a seal
--
-- A seal promises that the ledger lists all grants from the time in its field 'since', so that an evicted lock leaves a trace.
-- A sealed fingerprint has no expiry, and the ledger's field 'until' says when it ends. A grant that finds no seal lists nothing,
-- and gives the fingerprint an expiry. So a 'since' that has outlasted an evicted fingerprint seals nothing.

local storedFingerprint = configKey and call('GET', configKey)
local fingerprintLeft = storedFingerprint and call('PTTL', configKey) or -2
local sealedSince
if fingerprintLeft == -1 then
  local seal = call('HMGET', ledgerKey, 'since', 'until')
  local since, fingerprintEnd = seal[1], seal[2]
  if since then
    sealedSince, fingerprintLeft = since, fingerprintEnd - now
    storedFingerprint = fingerprintLeft > 0 and storedFingerprint
  end
end
