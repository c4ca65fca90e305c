-- Checks and renews the fingerprint of the cluster that the node serves (S-N3).
--
-- ARGV    1 accepted fingerprints, one a line: ours, then those that other members use during a change

local function isServed(stored)
  return not stored or stored == ARGV[1] or string.find('\n' .. ARGV[1] .. '\n', '\n' .. stored .. '\n', 1, true)
end

-- Keeps our fingerprint alive. One that we only accept expires after the last member that uses it.
local function serve(config, stored, longest)
  if config and call('PTTL', config) < 2 * longest then
    local ours = string.match(ARGV[1], '[^\n]*')
    if stored == ours then
      call('PEXPIRE', config, 3 * longest)
    elseif not stored then
      call('SET', config, ours, 'PX', 3 * longest)
    end
  end
end
