-- Stands between common.lua and the scripts that grant or prolong.
--
-- ARGV    5 token  6 ttl, ms  7 member; then for each resource a number (its proposal or floor) and how long its meta
--           hash outlives the grant, ms (0: for ever)

local token = ARGV[5]
local counters = {}

local function number(i)
  return tonumber(ARGV[6 + 2 * i])
end

-- The reply if a counter, or a floor that would become one, is no number that this node's clock can explain (S-F1).
local function garbled(floors)
  local limit = (now + 86400000) * 1024
  for i = 1, #metas do
    local text = metas[i][1] or '0'
    counters[i] = string.find(text, '^%d+$') and tonumber(text) or limit + 1
    if counters[i] > limit or (floors and number(i) > limit) then
      return head('COUNTER') .. KEYS[2 * i - 1]
    end
  end
end

-- What is kept beside a grant that has so long to live. If the last one is gone, when it should have ended is kept, too: before its time
-- or at it; which of the two, a reader's clock will tell. Nobody holds for longer than the longest ttl, so a later time is one of a
-- clock that was set back.
local function note(i, counter, left)
  local key, meta, keep = KEYS[2 * i], metas[i], tonumber(ARGV[7 + 2 * i])
  local ends, ended = string.format('%.0f', now + left), meta[4]
  if not values[i] and (tonumber(meta[3] or 0) or 0) > (tonumber(ended or 0) or 0) then
    ended = meta[3]
  end
  if ended and (tonumber(ended) or 0) > now + longest then
    ended = string.format('%.0f', now + longest)
  end
  if ended ~= meta[4] then
    gone(ended)
    call('HSET', key, 'c', counter, 'm', ARGV[7], 'x', ends, 'v', ended)
  else
    call('HSET', key, 'c', counter, 'm', ARGV[7], 'x', ends)
  end
  if keep > 0 then
    call('PEXPIRE', key, keep + left)
  end
end

-- Writes all grants and answers with the counters. Those for which there is no new counter stay as they are.
--
-- A command of a lost connection may arrive behind later ones, so it never shortens what they prolonged. What is there is prolonged
-- before anything else is written, as that takes no memory: Redis lets a script go on that has begun to write, even if its memory is
-- full.
local function grant(word, renewed)
  local texts, ttl = '', padded(ARGV[6], theirs)
  for i = 1, count do
    local counter, own, left = renewed(i), KEYS[1 + (i - 1) * stride], ttl
    if counter and values[i] then
      if values[i] == token then
        left = math.max(ttl, call('PTTL', own))
      end
      call('PEXPIRE', own, left)
    end
    if counter and values[i] ~= token then
      call('SET', own, token, 'PX', ttl)
    end
    if stride == 2 then
      local text = counter and string.format('%.0f', counter) or metas[i][1] or '0'
      texts = texts .. text .. ' '
      if counter then
        note(i, text, left)
      end
    end
  end
  serve(config, theirs, longest)
  return head(word) .. texts
end

-- The counters of a lease that has its fencing token already.
local function raised(i)
  return math.max(counters[i] or 0, number(i))
end

-- S-F1: at least the proposal, whose time part is kept within the node's time ± an eighth of the longest ttl.
local function proposed(i)
  local slack = longest / 8
  local proposal = math.min(math.max(number(i), (now - slack) * 1024), (now + slack) * 1024 + 1023)
  return math.max((counters[i] or 0) + 1, proposal)
end
