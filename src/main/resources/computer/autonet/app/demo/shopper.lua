-- It buys the reading of each image at a market, and pays under its owner's mandate.
local json = require('json')
local counts = { bought = 0, right = 0, refused = 0 }
local digits = {}

Handlers.add('image', { Action = 'Image', From = Owner }, function(message)
  Send({
    Target = message.Market,
    Action = 'Buy-Answer',
    Payment = '0.01',
    Mandate = Owner .. '/1',
    Data = '{"samples":[{"values":' .. message.Data .. '}]}',
  })
  digits[message.Market .. ao.reference] = tonumber(message.Digit)
end)

Handlers.add('answer', 'Answer', function(message)
  local digit = digits[message.From .. message.Reference]
  if digit then
    counts.bought = counts.bought + 1
    if json.decode(message.Data).predictions[1].class == digit then
      counts.right = counts.right + 1
    end
  end
end)

Handlers.add('refused', 'Returned', function()
  counts.refused = counts.refused + 1
end)

Handlers.add('purchases', 'Purchases', function(message)
  message.reply({ Data = counts })
end)
