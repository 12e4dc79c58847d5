import { AutonetError } from "./errors.js";

/** Converts an amount such as "1.5" exactly to units of 10^-18 ATN. */
export function atn(amount: string): bigint {
  const match = /^(\d+)(?:\.(\d{1,18}))?$/.exec(amount);
  if (!match) {
    throw new AutonetError("AMOUNT_INVALID", `'${amount}' is not an amount; write it like 1.5, with up to 18 decimals`);
  }
  return BigInt(match[1] + (match[2] ?? "").padEnd(18, "0"));
}

export function formatAtn(units: bigint): string {
  if (units < 0n) return "-" + formatAtn(-units);
  const digits = units.toString().padStart(19, "0");
  return `${digits.slice(0, -18)}.${digits.slice(-18)}`.replace(/\.?0+$/, "");
}
