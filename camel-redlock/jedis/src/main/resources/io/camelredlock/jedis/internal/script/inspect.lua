-- Reads the holder and writes nothing. A grant is named by the SHA-1 of its token, which stays secret.
--
-- KEYS, ARGV  see common.lua
-- Result      OK … | HELD … ms-left grant member | CONFIG … fingerprint

local function seen(left, member, value)
  return left and held(left, redis.sha1hex(value) .. ' ' .. member)
end

return read() or seen(blocking()) or head('OK')
