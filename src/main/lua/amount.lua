-- The library "amount": exact arithmetic on non-negative decimal strings with up to 18 decimals, the form of Payment (PROG-23).
-- Internally an amount is a list of decimal digits of its smallest units, the least significant first.
local DECIMALS, MAX_WHOLE_DIGITS = 18, 78

-- A float with more significant digits is taken for the result of rounding, as 2.1 - 2 = 0.10000000000000009 is.
local FLOAT_FORMAT = '%.11e'

local amount = {}

local function float_text(value)
  if value == value // 1 and value < 2 ^ 53 then
    return string.format('%.0f', value)
  end
  local short = string.format(FLOAT_FORMAT, value)
  local first, rest, exponent = short:match('^(%d)%.(%d-)0*e(.*)$')
  if not first or tonumber(short) ~= value or value >= 2 ^ 53 or value < 1e-18 then
    error(string.format("the float %.17g is not an exact amount; compute with strings and require('amount')", value))
  end
  return string.format('%.' .. (#rest - tonumber(exponent)) .. 'f', value)
end

local function parse(value)
  local text = math.type(value) == 'float' and float_text(value) or tostring(value)
  local whole, fraction = text:match('^(%d+)%.(%d+)$')
  whole, fraction = whole or text:match('^%d+$'), fraction or ''
  if not whole or #whole > MAX_WHOLE_DIGITS or #fraction > DECIMALS then
    error("'" .. text:sub(1, 100) .. "' is not an amount; write a decimal number with at most 18 decimals, such as '12.5'")
  end
  local digits = { (whole .. fraction .. ('0'):rep(DECIMALS - #fraction)):reverse():byte(1, -1) }
  for i = 1, #digits do
    digits[i] = digits[i] - 48
  end
  return digits
end

-- Brings every digit into 0..9; nil if the number is negative.
local function carried(digits)
  local carry, i = 0, 1
  while digits[i] or carry > 0 do
    local sum = (digits[i] or 0) + carry
    digits[i], carry, i = sum % 10, sum // 10, i + 1
  end
  return carry == 0 and digits or nil
end

local function format(digits)
  local text = table.concat(digits):reverse()
  local whole, fraction = text:sub(1, -DECIMALS - 1):match('^0*(%d+)$'), text:sub(-DECIMALS):match('^(%d-)0*$')
  return fraction == '' and whole or whole .. '.' .. fraction
end

local function sum(a, b, sign)
  local digits = {}
  for i = 1, math.max(#a, #b) do
    digits[i] = (a[i] or 0) + sign * (b[i] or 0)
  end
  return carried(digits)
end

function amount.of(value)
  return format(parse(value))
end

function amount.add(a, b)
  return format(sum(parse(a), parse(b), 1))
end

function amount.sub(a, b)
  return format(sum(parse(a), parse(b), -1) or error('the difference is negative; compare the amounts first'))
end

function amount.compare(a, b)
  local difference = sum(parse(a), parse(b), -1)
  return not difference and -1 or math.max(table.unpack(difference)) > 0 and 1 or 0
end

-- The bound keeps a digit times the factor, with its carry, within 64 bits.
local function factor(value, least)
  local integer = math.tointeger(tonumber(value) or 0.5)
  if not integer or integer < least or integer > 1e15 then
    error("'" .. tostring(value) .. "' is not an integer from " .. least .. ' to 10^15; use mul and then div for a fraction')
  end
  return integer
end

function amount.mul(a, times)
  local digits, n = parse(a), factor(times, 0)
  for i = 1, #digits do
    digits[i] = digits[i] * n
  end
  return format(carried(digits))
end

-- Returns the quotient, rounded down to 18 decimals, and the remainder.
function amount.div(a, parts)
  local digits, n, rest = parse(a), factor(parts, 1), 0
  for i = #digits, 1, -1 do
    rest = rest * 10 + digits[i]
    digits[i], rest = rest // n, rest % n
  end
  return format(digits), amount.of(string.format('0.%018d', rest))
end

return amount
