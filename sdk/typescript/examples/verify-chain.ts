// Prints whose each certificate chain is. Usage: node verify-chain.js HOST:PORT CHAIN...
import { readFileSync } from "node:fs";
import { AutonetError, Client, verifyChain } from "autonet-sdk";

const [address = "", ...files] = process.argv.slice(2);
const client = await Client.connect(address);
for (const file of files) {
  try {
    const { id, holder } = await verifyChain(client.gateway, readFileSync(file));
    console.log(`${id}: ${holder}`);
  } catch (error) {
    if (!(error instanceof AutonetError)) throw error;
    console.log(error.message);
  }
}
client.close();
