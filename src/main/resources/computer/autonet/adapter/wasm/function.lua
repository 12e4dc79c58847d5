-- Answers Map messages with the function that `source` defines. Lua.script puts `source` above this text.
local json, emit = require('json'), print
local decode, encode = json.decode, json.encode

-- What is printed is the reply, so the function itself must print nothing.
print = function() end

local scope = setmetatable({}, { __index = _G })
scope._G = scope
local chunk, problem = load((source:gsub('^#![^\n]*', '')), '=function', 't', scope)
if not chunk then
  error(problem, 0)
end
chunk()
if type(scope.map) ~= 'function' then
  error('it defines no global function map(row)', 0)
end

Handlers.add('map', 'Map', function(message)
  local output = scope.map(decode(message.Data))
  emit(output == nil and 'null' or encode(output))
end)

-- Every row starts from this memory, and would otherwise pay for the same garbage.
collectgarbage()
