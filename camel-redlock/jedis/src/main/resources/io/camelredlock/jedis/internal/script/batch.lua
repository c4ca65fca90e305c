-- Runs the commands of one call. They have the same verb, and the same number of resources and arguments.
--
-- KEYS    for each command the keys of its resources and then, if used, their meta hashes:
--           c fencing counter, m holder, x node time at which the grant ends, v the latest end of a grant that was not released,
--           f the token that an operator removed, g the v that an operator caused, w whether a crowd waits (see release.lua)
--         then the keys of the node, if used: 1 its configuration  2 its ledger  3 the marker of its data
-- ARGV    1 accepted fingerprints, see config.lua; behind a proxy, which takes no second key, the name of the ledger instead
--         2 longest ttl, ms  3 number of commands  4 resources per command
--         5 keys per command  6 arguments per command; then the arguments that the commands share; then those of each command
-- Result  one string, which is cheaper than a list: OK, the node's time in ms (under a seal followed by '/' and since, see seal.lua),
--         its marker or '-', 0, and a line for each command that did not simply succeed: its position from 1, the verdict, whether a
--         grant vanished (1 or 0, followed without a space by the latest v, if any), and the details of the verdict. The verdict ERROR
--         gives the message of a failed Redis command.

local KEYS, ARGV, call = KEYS, ARGV, redis.call -- locals are faster than globals
local count, size, keysEach, argsEach = ARGV[3] + 0, ARGV[4] + 0, ARGV[5] + 0, ARGV[6] + 0
local hasMeta = keysEach > size

-- Resource j of the present command has the key KEYS[key + j] and the meta hash KEYS[key + size + j]. Its arguments follow ARGV[arg].
local key, arg

-- Whether the value is one of the arguments of the present command, from the given one on.
local function isGiven(value, from)
  for i = arg + from, arg + argsEach do
    if ARGV[i] == value then
      return true
    end
  end
end

-- Returns the lines of the reply. An error, such as a key of a foreign type, fails only its own command.
local function each(verb)
  local lines, pcall = '', pcall
  key, arg = 0, #ARGV - count * argsEach
  for i = 1, count do
    local isDone, line = pcall(verb)
    if line then
      line = isDone and line or 'ERROR 0 ' .. (line.err or line)
      lines = lines .. i .. ' ' .. string.gsub(line, '\n', ' ') .. '\n'
    end
    key, arg = key + keysEach, arg + argsEach
  end
  return lines
end
