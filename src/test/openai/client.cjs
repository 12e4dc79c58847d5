// Calls autonet serve with the unmodified openai package. Arguments: base URL, key, chat model, embedding model.
const assert = require("node:assert/strict");
const { OpenAI } = require("openai");

async function main(baseURL, apiKey, model, encoder) {
  const client = new OpenAI({ baseURL, apiKey });
  const messages = [{ role: "user", content: "What is the capital of France?" }];
  const chat = { model, messages, max_tokens: 12, temperature: 0 };

  assert.deepEqual((await client.models.list()).data.map(({ id }) => id), [model, encoder]);
  const text = (await client.chat.completions.create(chat)).choices[0].message.content;
  assert.equal(await client.chat.completions.stream(chat).finalContent(), text);
  await assert.rejects(client.chat.completions.create({ ...chat, model: "absent" }), { code: "model_not_found" });

  const { data } = await client.embeddings.create({ model: encoder, input: "The cat sits outside" });
  console.log(JSON.stringify({ text, embedding: data[0].embedding }));
}

main(...process.argv.slice(2));
