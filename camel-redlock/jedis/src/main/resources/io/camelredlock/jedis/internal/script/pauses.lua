-- Merges lines into the list of pauses, and returns the list unless the caller has it. PauseLine.java has the same rules for lines.
-- The key never expires, so no volatile-* policy evicts it.
--
-- KEYS    1 the list, a string with a line for each name  2 the fingerprint  3 the ledger; both are nil behind a proxy
-- ARGV    1 see config.lua  2 to 6 are not used  7 the digest that this node last gave the caller
--         from 8 on: valid lines to merge, at most one for each name
-- Result  OK time - 0 digest, then the lines if the digest is another | CONFIG time - 0 stored-fingerprint

--include node
--include config

local listKey, configKey, ledgerKey, knownDigest, FIRST_LINE = KEYS[1], KEYS[2], KEYS[3], ARGV[7], 8

--include seal

if not fingerprintRules(configKey, storedFingerprint).mayUseNode() then
  return string.format('CONFIG %.0f - 0 %s', now, storedFingerprint)
end

local function nameOf(line)
  return string.match(line, '^[^ ]*')
end

-- Orders lines by version, and 'paused' above 'resumed'. A damaged line is below all others.
local function rank(line)
  local version, state, since, ends, texts = string.match(line, '^[^ ]+ (%d+) ([a-z]+) (%d+) (%d+) ([^ ]* [^ ]*)')
  local isValid = (state == 'paused' or state == 'resumed')
    and math.max(#version, #since, #ends) <= 15
    and string.find(line, '^[ -~]*$')
    and not string.find((string.gsub(texts, '%%%x%x', '')), '%', 1, true)
  return isValid and 2 * version + (state == 'paused' and 1 or 0) or -1
end

-- A tie is decided byte by byte, because Lua compares strings in the server's locale.
local function beats(line, other)
  local lead = rank(line) - rank(other)
  local at = 1
  while lead == 0 and at <= #line do
    lead, at = string.byte(line, at) - (string.byte(other, at) or 0), at + 1
  end
  return lead > 0
end

local function merged(list)
  local offered, lines = {}, {}
  for i = FIRST_LINE, #ARGV do
    offered[nameOf(ARGV[i])] = ARGV[i]
  end
  for line in string.gmatch(list, '[^\n]+') do
    local name = nameOf(line)
    local offer = offered[name]
    if not offer or offer == line or not beats(offer, line) then
      lines[#lines + 1], offered[name] = line, nil
    end
  end
  for i = FIRST_LINE, #ARGV do
    lines[#lines + 1] = offered[nameOf(ARGV[i])]
  end
  return table.concat(lines, '\n')
end

local stored = call('GET', listKey) or ''
local list = ARGV[FIRST_LINE] and merged(stored) or stored
if list ~= stored then
  call('DEL', listKey) -- once a script has written, Redis lets it continue when its memory is full
  call('SET', listKey, list)
end
local digest = redis.sha1hex(list)
return string.format('OK %.0f - 0 %s\n', now, digest) .. (digest == knownDigest and '' or list)
