-- The last number in the answer equals the truth. A part of a longer expression, such as the 2 of 1/2, is no number.
-- The text is read backwards, so that a long answer takes little gas. Patterns that match `back` are therefore reversed.
local WINDOW = 240
local SPELLINGS = {
  { '−', '-' }, { '–', '-' }, { '⁄', '/' }, { '÷', '/' }, { '×', '*' }, { '·', '*' }, { '\\times', '*' }, { '\\cdot', '*' },
  { '\\div', '/' }, { '√', 'sqrt' }, { 'π', '\\pi' }, { '€', '$' }, { '£', '$' }, { '¥', '$' }, { '{,}', ',' }, { '\\!', '' },
  { '\\,', ' ' }, { '\u{a0}', ' ' }, { '\u{2009}', ' ' }, { '\u{202f}', ' ' },
}
local SCALES = { hundred = 2, k = 3, thousand = 3, million = 6, billion = 9, trillion = 12 }
local UNITS = ' m mm cm dm km in ft yd mi s unit units '

-- The digits that end at `at`, without separators, and the position before them.
local function decimal(back, at)
  local digits, rest = back:match('^(%d+)()', at)
  if back:find('^%.', rest) and not back:find('^%.[%a.]', rest) then
    digits, rest = back:match('^(%d+%.%d*)()', at)
  elseif back:find('^,0%f[%D]', rest) or #digits ~= 3 and back:find('^,%d', rest) and not back:find('^,%d+,%d', rest) then
    digits, rest = back:match('^(%d+,%d+)()', at)
    digits = digits:gsub(',', '.')
  end
  local group = digits:match('%d*$')
  while #group == 3 and back:find("^[, ']%d%d?%d?%f[%D]", rest) or #group == 2 and #digits > 4 and back:find('^,%d', rest) do
    group, rest = back:match('^.(%d+)()', rest)
    digits = digits .. group
  end
  return digits:reverse(), rest
end

local function canonical(digits)
  local whole, fraction = digits:match('^0*(%d*)%.?(%d-)0*$')
  return whole .. '.' .. fraction
end

-- Only such a fraction is a result: 10/5 may just repeat the question.
local function in_lowest_terms(top, bottom)
  local a, b = math.tointeger(tonumber(top)), math.tointeger(tonumber(bottom))
  if not a or not b or b < 2 then
    return false
  end
  while b > 0 do
    a, b = b, a % b
  end
  return a == 1
end

-- The unsigned number that ends at `at`, as digits or as a computed value, and the position before it.
local function magnitude(back, at)
  local digits, rest = decimal(back, at)
  local sign, start = back:match('^([-+]?)[eE]()%d', rest)
  if not sign then
    sign, start = back:match('^([-+]?)[{(]?%^01 *[*x] *()%d', rest)
  end
  if sign then
    local mantissa, before = decimal(back, start)
    return tonumber(mantissa .. 'e' .. sign .. digits), before
  end
  start = back:match('^ */ *()%d', rest)
  if not start then
    return digits, rest
  end
  local top, before = decimal(back, start)
  if not in_lowest_terms(top, digits) then
    return nil
  end
  local whole, further = back:match('^ +(%d+)()', before)
  return (tonumber(top) + tonumber((whole or '0'):reverse()) * tonumber(digits)) / tonumber(digits), further or before
end

local function is_operand(back, at)
  return back:find('^[.:]%d', at) or back:find('^[ ({$]*[/^]', at) or back:find('^[ ({]*trqs', at) or back:find('^{}', at)
    or back:find('^[ ($]*[-+*x] *[%d)]', at) or back:find('^%*%*%d', at) or back:find('^ %*%* %d', at) or back:find('^ *%+ *%a%f[%A]', at)
end

-- Skips the digits of a name or a unit, as in CO2 and cm^2.
local function last_number(back)
  local at = back:find('%d')
  while at do
    local unit = back:match('^[23]{?%^}?(%a+)', at)
    local name = back:find('^%d+{?[-_]?%a', at) and not back:find('^%d+%-?[eEx] *%d', at) and not back:find('^%d+{%a', at)
    if not (name and not back:find('^%d+trqs', at) or unit and UNITS:find(' ' .. unit:reverse() .. ' ', 1, true)) then
      return at
    end
    at = back:find('%d', back:match('^%d+()', at))
  end
end

function score(answer, truth)
  local last = answer:reverse():find('%d')
  if not last then
    return 0
  end
  local text = answer:sub(math.max(1, #answer - last - WINDOW), #answer - last + 24)
  for _, spelling in ipairs(SPELLINGS) do
    if text:find(spelling[1], 1, true) then
      text = text:gsub(spelling[1], spelling[2])
    end
  end
  if text:find('\\', 1, true) then
    text = text:gsub('\\([$%%])', '%1'):gsub('(%d)(\\[dt]?frac)', '%1 %2'):gsub('\\[dt]?frac{(%-?%d+)}{(%d+)}', '%1/%2')
  end
  local back = text:reverse()
  local at = last_number(back)
  if not at then
    return 0
  end
  local value, before = magnitude(back, at)
  local after = text:sub(#text - at + 2)
  -- The bytes are those of superscripts and of fractions such as one half.
  if not value or is_operand(back, before) or after:find('^ ?\194[\178\179\185\188-\190]') or after:find('^ ?\226\133')
    or after:find('^\226\129[\176-\191]') or after:find('^ *\\?pi%f[%A]') or after:find('^}{') or after:find('^%^{?%a') or after:find('^/?[xyzn]%f[%A]') then
    return 0
  end
  local signed = back:match('^%$?%-()', before)
  if signed and is_operand(back, signed) or tonumber(value) ~= 0 and (signed ~= nil) ~= (truth:sub(1, 1) == '-') then
    return 0
  end
  local expected = truth:match('[^-]*$')
  local function scaled(power)
    return (tonumber(value .. 'e' .. power) or value * 10 ^ power) == tonumber(expected)
  end
  local scale = SCALES[after:match('^ ?(%a*)')]
  if scale then
    return scaled(scale)
  elseif after:find('^ ?%%') and scaled(-2) then
    return 1
  end
  -- Digits are compared as text, because a float cannot tell long numbers apart.
  return type(value) == 'string' and canonical(value) == canonical(expected) or value == tonumber(expected)
end
