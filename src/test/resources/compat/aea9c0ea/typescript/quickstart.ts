// Follows a project that trains on examples/penguins.csv, downloads its model and buys a prediction.
import { atn, Client, formatAtn, Key, Project, Tab, toHex } from "autonet-sdk";

const [gateway, keyFile, projectId, marketId] = process.argv.slice(2);
if (!marketId) throw new Error("usage: quickstart.js HOST:PORT KEY_FILE PROJECT MARKET");

const penguin = {
  island: "Torgersen",
  bill_length_mm: 39.1,
  bill_depth_mm: 18.7,
  flipper_length_mm: 181,
  body_mass_g: 3750,
  sex: "male",
  year: 2007,
};

const client = await Client.connect(gateway, await Key.load(keyFile));
console.log("balance", formatAtn(await client.balance()), "ATN");

const project = new Project(client, projectId);
for await (const summary of project.rounds()) {
  console.log("round", summary.round, toHex(summary.model) || "failed");
}
console.log("parameters", (await project.downloadModel()).parameters.length);

const tab = await Tab.open(client, marketId, atn("1"));
try {
  const answer = await tab.ask({ rows: [penguin] });
  console.log(`${answer.output.predictions?.[0].label} for ${formatAtn(answer.cost)} ATN, request ${answer.request}`);
} finally {
  await tab.close();
  client.close();
}
