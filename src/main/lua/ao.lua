-- What a Lua program finds when it begins: the names that programs written for ao use (Handlers, ao, Send, Inbox, ...), and the
-- function that answers messages. It gets the program's own id and tags in JSON and returns that function and one that reports errors.
local json = require('json')
local decode, encode = json.decode, json.encode
local env = decode((...))

local PROTOCOL = { ['Data-Protocol'] = true, Variant = true, Type = true, Reference = true }
-- Parts of a message that are no tags. What is paid must not be one: whoever forwards the tags of a message pays nothing.
local PARTS = { Target = true, Data = true, Anchor = true, Tags = true, Payment = true, Mandate = true }
local INBOX = 1000

-- A program has no files, no clock and no other programs' code.
package.path, package.cpath, package.loadlib = '', '', nil
package.searchers = { package.searchers[1] }
dofile, loadfile = nil, nil
debug = { traceback = debug.traceback }

ao = { env = env, id = env.Process.Id, _version = 'autonet-1', reference = 0 }
Owner = env.Process.Owner
Name = 'program'
Inbox = {}
Errors = {}

local result, printed, now

local date, time = os.date, os.time

function os.date(format, seconds) return date(format or '%Y-%m-%dT%H:%M:%SZ', seconds or now // 1000) end
function os.time(fields) return fields == nil and now // 1000 or time(fields) end
function os.clock() return 0 end
function os.getenv() return nil end

-- Values as people read them

local function has_tostring(value)
  local meta = getmetatable(value)
  return type(meta) == 'table' and meta.__tostring ~= nil
end

-- Output and errors travel in JSON, which cannot carry other bytes than UTF-8.
local function printable(text)
  return utf8.len(text) and text or (text:gsub('[\128-\255]', function(byte) return ('\\x%02X'):format(byte:byte()) end))
end

local function show(value, depth, seen)
  if type(value) == 'string' then
    return depth == 0 and value or string.format('%q', value)
  elseif math.type(value) == 'float' and value - value == 0 then
    return encode(value)
  elseif type(value) ~= 'table' or has_tostring(value) then
    return tostring(value)
  elseif seen[value] or depth > 5 then
    return '{...}'
  end
  seen[value] = true
  local parts, names = {}, {}
  for i, item in ipairs(value) do
    parts[i] = show(item, depth + 1, seen)
  end
  for name in pairs(value) do
    if not (math.type(name) == 'integer' and name >= 1 and name <= #parts) then
      names[#names + 1] = name
    end
  end
  table.sort(names, function(a, b) return tostring(a) < tostring(b) end)
  for _, name in ipairs(names) do
    parts[#parts + 1] = tostring(name) .. ' = ' .. show(value[name], depth + 1, seen)
  end
  seen[value] = nil
  return '{ ' .. table.concat(parts, ', ') .. ' }'
end

function print(...)
  local parts = {}
  for i = 1, select('#', ...) do
    parts[i] = show((select(i, ...)), 0, {})
  end
  printed[#printed + 1] = table.concat(parts, '\t')
end

-- Messages out

-- PROG-23: tostring would round a float, and give the address of a table.
local function text_of(value, name)
  local kind = type(value)
  if kind == 'string' then
    return value
  elseif kind == 'number' and value - value == 0 then
    return encode(value)
  elseif kind == 'boolean' or kind == 'table' and has_tostring(value) then
    return tostring(value)
  end
  error(name .. ' is ' .. show(value, 0, {}) .. '; give a string, a finite number or a boolean, or use json.encode')
end

-- The host refuses everything outside the range of amounts.
local function payment_of(value)
  if math.type(value) == 'float' and value >= 1e-18 and value < 1e21 then
    local exact, text = pcall(require('amount').of, value)
    return exact and text or error('PAYMENT_MALFORMED: ' .. text, 0)
  end
  return value and tostring(value)
end

-- Tags is a list of { name =, value = } or a table of values by name. Tags of the same name keep their order.
local function listed_tags(given)
  local list = {}
  for key, value in pairs(given) do
    local tag = { name = key, value = value, place = 0 }
    if type(key) == 'number' and type(value) == 'table' then
      tag = { name = value.name, value = value.value, place = key }
    end
    if type(tag.name) ~= 'string' then
      error('a tag has no name; write Tags = { Name = value } or Tags = { { name = ..., value = ... } }')
    end
    list[#list + 1] = tag
  end
  table.sort(list, function(a, b) return a.name < b.name or a.name == b.name and a.place < b.place end)
  return list
end

-- The first tag of a name counts; those of the protocol cannot be chosen.
local function tags_of(message, kind)
  ao.reference = ao.reference + 1
  local tags = {
    { name = 'Data-Protocol', value = 'ao' },
    { name = 'Variant', value = 'ao.TN.1' },
    { name = 'Type', value = kind },
    { name = 'Reference', value = tostring(ao.reference) },
  }
  local names = {}
  for name in pairs(message) do
    if type(name) ~= 'string' then
      error('a field of the message has no name; write Name = value')
    elseif not PARTS[name] and not PROTOCOL[name] then
      names[#names + 1] = name
    end
  end
  if names[2] then
    table.sort(names)
  end
  for _, name in ipairs(names) do
    tags[#tags + 1] = { name = name, value = text_of(message[name], name) }
  end
  if message.Tags then
    for _, tag in ipairs(listed_tags(message.Tags)) do
      if not PROTOCOL[tag.name] then
        tags[#tags + 1] = { name = tag.name, value = text_of(tag.value, tag.name) }
      end
    end
  end
  return tags
end

local function data_of(message)
  local data = message.Data
  if data == nil then
    return ''
  end
  return type(data) == 'table' and not has_tostring(data) and encode(data) or text_of(data, 'Data')
end

function ao.send(message)
  assert(type(message) == 'table', 'ao.send takes a table')
  assert(type(message.Target) == 'string', 'a message needs a Target')
  local out = { Target = message.Target, Data = data_of(message), Tags = tags_of(message, 'Message') }
  out.Anchor = string.format('%032d', ao.reference)
  out.Payment = payment_of(message.Payment)
  out.Mandate = message.Mandate
  result.Messages[#result.Messages + 1] = out
  return out
end

function ao.spawn(module, message)
  assert(type(module) == 'string', 'ao.spawn takes the id of a module')
  message = message or {}
  assert(not message.Payment and not message.Mandate, 'a program is paid when it exists')
  local out = { Data = data_of(message), Tags = tags_of(message, 'Process') }
  table.insert(out.Tags, 5, { name = 'Module', value = module })
  out.Anchor = string.format('%032d', ao.reference)
  result.Spawns[#result.Spawns + 1] = out
  return out
end

function ao.log(...)
  print(...)
end

Send, Spawn = ao.send, ao.spawn

-- Messages in

local function copy_of(fields)
  local copy = {}
  for name, value in pairs(fields) do
    copy[name] = value
  end
  return copy
end

local function text_data(message)
  if rawget(message, 'DataBase64') then
    error("the message's data is not UTF-8; send text in UTF-8, or read DataBase64")
  end
  return message.Data or ''
end

-- What a message has beside its own fields: its tags by their names, and ways to answer, made when somebody asks for them.
local beside = {
  __index = function(message, name)
    if name == 'reply' then
      return function(answer, more)
        -- A table that is used again must not keep the first sender as its Target.
        answer = copy_of(type(more) == 'table' and more or answer)
        answer.Target = answer.Target or message['Reply-To'] or message.From
        answer['X-Reference'] = answer['X-Reference'] or message.Reference
        return ao.send(answer)
      end
    elseif name == 'forward' then
      return function(target, changes)
        local copy = copy_of(changes or {})
        copy.Target, copy['X-Origin'] = copy.Target or target, message.From
        if copy.Data == nil then
          copy.Data = text_data(message)
        end
        if not copy.Tags then
          copy.Tags = copy_of(message.Tags)
          for field in pairs(copy) do
            if not PARTS[field] then
              copy.Tags[field] = nil
            end
          end
        end
        return ao.send(copy)
      end
    end
    -- A tag says what its sender likes, and a part what the network knows.
    if not PARTS[name] then
      return rawget(message, 'Tags')[name]
    end
  end,
}

local function opened(message)
  local tags = {}
  for _, tag in ipairs(message.Tags) do
    if tags[tag.name] == nil then
      tags[tag.name] = tag.value
    end
  end
  message.TagArray, message.Tags = message.Tags, tags
  return setmetatable(message, beside)
end

Handlers = { list = {}, utils = {} }

function Handlers.utils.hasMatchingTag(name, value)
  return function(message) return message.Tags[name] == value end
end

function Handlers.utils.hasMatchingTagOf(name, values)
  return function(message)
    for _, value in ipairs(values) do
      if message.Tags[name] == value then
        return true
      end
    end
    return false
  end
end

function Handlers.utils.hasMatchingData(value)
  return function(message) return message.Data == value end
end

function Handlers.utils.reply(answer)
  return function(message)
    message.reply(type(answer) == 'table' and answer or { Data = answer })
  end
end

local function fits(wanted, value, message)
  if type(wanted) == 'function' then
    return wanted(value, message)
  elseif type(wanted) == 'string' then
    return wanted == '_' or value == wanted or string.match(tostring(value), '^' .. wanted .. '$')
  elseif type(wanted) == 'table' and wanted[1] ~= nil then
    for _, alternative in ipairs(wanted) do
      if fits(alternative, value, message) then
        return true
      end
    end
    return false
  end
  return value == wanted or value == show(wanted, 0, {})
end

-- A pattern is the value of Action, a function, or a table of what fields must be: a value, a Lua pattern, '_', a function, or a list of these.
local function matches(pattern, message)
  if type(pattern) == 'string' then
    return message.Tags.Action == pattern
  elseif type(pattern) == 'function' then
    return pattern(message)
  end
  for name, wanted in pairs(pattern) do
    local value = message[name]
    if value == nil or not fits(wanted, value, message) then
      return false
    end
  end
  return true
end

local function place(name)
  for i, handler in ipairs(Handlers.list) do
    if handler.name == name then
      return i
    end
  end
end

local function insert(at, name, pattern, handle, runs)
  if type(pattern) == 'function' and handle == nil then
    pattern, handle = name, pattern
  end
  assert(type(name) == 'string', 'a handler needs a name')
  assert(type(handle) == 'function', 'a handler needs a function')
  assert(runs == nil or (tonumber(runs) or 0) >= 1, 'the number of runs must be at least 1')
  local handler = { name = name, pattern = pattern, handle = handle, maxRuns = runs }
  local known = place(name)
  if known then
    Handlers.list[known] = handler
  else
    table.insert(Handlers.list, at or #Handlers.list + 1, handler)
  end
end

function Handlers.add(...) insert(nil, ...) end
function Handlers.append(...) insert(nil, ...) end
function Handlers.prepend(...) insert(1, ...) end

function Handlers.once(name, pattern, handle)
  if handle == nil then
    pattern, handle = name, pattern
  end
  insert(1, name, pattern, handle, 1)
end

function Handlers.remove(name)
  local known = place(name)
  if known then
    table.remove(Handlers.list, known)
  end
end

-- A handler's pattern may answer 'continue', so that those after it see the message, too; or 'skip' and 0 for no.
local function handled(message)
  local taken = false
  -- A handler may change the list.
  for _, handler in ipairs(table.pack(table.unpack(Handlers.list))) do
    local match = matches(handler.pattern, message)
    if match and match ~= 0 and match ~= 'skip' then
      if handler.maxRuns then
        handler.maxRuns = handler.maxRuns - 1
        if handler.maxRuns <= 0 then
          Handlers.remove(handler.name)
        end
      end
      handler.handle(message)
      taken = true
      if match ~= 'continue' and match ~= 1 then
        return true
      end
    end
  end
  return taken
end

-- Code in a message of the owner

local function evaluate(code)
  -- As in a file that Lua loads, a byte order mark and a #! line are skipped.
  code = code:gsub('^\239\187\191', ''):gsub('^#![^\n]*', '')
  local chunk, wrong = load('return ' .. code, '=message')
  if not chunk then
    chunk, wrong = load(code, '=message')
  end
  if not chunk then
    error(wrong, 0)
  end
  local values = table.pack(chunk())
  for i = 1, values.n do
    values[i] = show(values[i], 0, {})
  end
  return table.concat(values, '\t')
end

-- An empty Error would count as success.
local function failure(cause)
  local text = cause == nil and '' or printable(show(cause, 0, {}))
  return encode({ Error = text == '' and 'an error without a text' or text })
end

local function answer(text)
  local message = opened(decode(text))
  result, printed, now = { Messages = {}, Spawns = {}, Assignments = {} }, {}, message.Timestamp
  local output
  if message.Tags.Type == 'Process' and message.Nonce == 0 then
    Name = message.Tags.Name or Name
    if message.Tags['On-Boot'] == 'Data' then
      output = evaluate(text_data(message))
    end
  elseif message.Tags.Action == 'Eval' and message.From == Owner then
    output = evaluate(text_data(message))
  elseif not handled(message) then
    Inbox[#Inbox + 1] = message
    if #Inbox > INBOX then
      table.remove(Inbox, 1)
    end
  end
  if output and output ~= '' then
    printed[#printed + 1] = output
  end
  result.Output = { data = printable(table.concat(printed, '\n')) }
  if message.Tags.Action == 'Eval' then
    result.Output.prompt = Name .. '> '
  end
  return encode(result)
end

return answer, failure
