/** Opens HTTP/2 sessions through the environment's proxy, with the machine's CAs (docs/install.md). */
import { readFileSync } from "node:fs";
import { request } from "node:http";
import type { ClientHttp2Stream } from "node:http2";
import { BlockList, isIP, type Socket } from "node:net";
import { env } from "node:process";
import { unescape } from "node:querystring";
import tls, { type SecureContextOptions } from "node:tls";
import { Code, ConnectError } from "@connectrpc/connect";
import { Http2SessionManager } from "@connectrpc/connect-node";
import { AutonetError } from "./errors.js";

const LOOPBACK = "localhost,127.0.0.0/8,::1,0.0.0.0,::";
const PROXY = /^(?:http:\/\/|(?!\w+:\/\/))(?:(.*)@)?(\[[\da-f:.]+\]|[\w.-]+)(?::(\d+))?\/*$/i;
const CA_VARIABLES = ["SSL_CERT_FILE", "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE", "NODE_EXTRA_CA_CERTS"];
const LINUX_BUNDLES = ["/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem"];
const TUNNEL_TIMEOUT_MS = 10_000;
/** Pings tell a quiet log from a dead connection. */
const PINGS = { pingIntervalMs: 30_000 };
const NO_TUNNEL = new ConnectError("the tunnel through the proxy has closed; retry", Code.Unavailable);

interface HttpProxy {
  host: string;
  port: number;
  /** The value of the Proxy-Authorization header. */
  login?: string;
}

const variable = (name: string): string => (env[name.toLowerCase()]?.trim() || env[name]?.trim() || "").replace(/^"|"$/g, "");
const unbracketed = (host: string): string => host.replace(/[[\]]/g, "");

function covers(entry: string, host: string): boolean {
  const bare = (name: string): string => `.${name.replace(/^\*?\.|\.$/g, "")}`;
  if (!isIP(host)) return bare(host).endsWith(bare(entry));
  const [family, bits] = isIP(host) === 4 ? (["ipv4", 32] as const) : (["ipv6", 128] as const);
  const [base, prefix = `${bits}`] = unbracketed(entry).split("/");
  if (isIP(base) !== isIP(host) || !/^\d+$/.test(prefix) || Number(prefix) > bits) return false;
  const network = new BlockList();
  network.addSubnet(base, Number(prefix), family);
  return network.check(host, family);
}

/** Whether the host is loopback or in NO_PROXY. */
export function isExempt(host: string, port: string): boolean {
  const entries = `${LOOPBACK},${variable("NO_PROXY")}`.toLowerCase().split(/[,;\s]+/);
  return entries.some((entry) => entry === "*" || covers(entry.replace(new RegExp(`:${port}$`), ""), unbracketed(host).toLowerCase()));
}

/** Whether the host is on this machine, as `network proxy` is. */
export function isLocal(host: string): boolean {
  return LOOPBACK.split(",").some((entry) => covers(entry, unbracketed(host).toLowerCase()));
}

function parseProxy(setting: string, value: string): HttpProxy {
  const [, login, host, port = "80"] = PROXY.exec(value) ?? [];
  if (!host || Number(port) > 65_535) {
    const remedy = "write http://[USER:PASSWORD@]HOST:PORT, or add the host to NO_PROXY";
    throw new AutonetError("PROXY_INVALID", `${setting} is not an HTTP proxy; ${remedy}`);
  }
  const encoded = login && Buffer.from(unescape(login.includes(":") ? login : `${login}:`)).toString("base64");
  return { host: unbracketed(host), port: Number(port), login: encoded && `Basic ${encoded}` };
}

function certificatesIn(file: string): string[] {
  try {
    return readFileSync(file, "latin1").replaceAll("\0", "").match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  } catch {
    return [];
  }
}

/** Node's own roots, the system's, and those that the variables name. A missing file adds none. */
function machineCas(): string[] {
  const system = (tls as { getCACertificates?: (store: string) => string[] }).getCACertificates?.("system") ?? [];
  const files = [...CA_VARIABLES.map(variable), ...(process.platform === "linux" ? LINUX_BUNDLES : [])];
  return [...new Set([...tls.rootCertificates, ...system, ...files.flatMap(certificatesIn)])];
}

function refusal(status: number): ConnectError {
  if (status > 407) return new ConnectError(`the proxy could not connect (HTTP ${status}); check the address`, Code.Unavailable);
  const remedy = status === 407 ? "check the login in HTTPS_PROXY (Basic only)" : "have the host allowed, or set NO_PROXY";
  return new ConnectError(`PROXY_REFUSED: the proxy refused the connection (HTTP ${status}); ${remedy}`, Code.PermissionDenied);
}

/** Some proxies ask for a login without naming its kind, and mean Basic. */
const allowsBasic = (challenge?: string): boolean => !challenge || /(^|,)\s*basic(\s|,|$)/i.test(challenge.replace(/"(?:[^"\\]|\\.)*"/g, ""));

/** Sends the login only after the proxy has asked for it. */
function tunnel(proxy: HttpProxy, target: string, login?: string): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const headers = { Host: target, ...(login ? { "Proxy-Authorization": login } : {}) };
    const call = request({ host: proxy.host, port: proxy.port, method: "CONNECT", path: target, headers, agent: false });
    const timer = setTimeout(() => call.destroy(), TUNNEL_TIMEOUT_MS).unref();
    call.on("error", () => reject(new ConnectError(`the proxy ${proxy.host} does not answer; check HTTPS_PROXY`, Code.Unavailable)));
    call.on("connect", ({ statusCode = 0, headers: answered }, socket, early) => {
      clearTimeout(timer);
      if (statusCode >= 200 && statusCode < 300) {
        socket.unshift(early);
        resolve(socket);
      } else {
        socket.destroy();
        const asked = statusCode === 407 && allowsBasic(answered["proxy-authenticate"]);
        if (asked && proxy.login && !login) resolve(tunnel(proxy, target, proxy.login));
        else reject(refusal(statusCode));
      }
    });
    call.end();
  });
}

/** Node asks for a session's socket synchronously, so a request that finds none opens a tunnel and starts again. */
class TunnelledSession extends Http2SessionManager {
  readonly #open: () => Promise<unknown>;
  #opening?: Promise<unknown>;

  constructor(url: string, dial: () => Promise<Socket>, secure: (socket: Socket) => Socket) {
    const opened: Socket[] = [];
    super(url, PINGS, {
      createConnection() {
        const socket = opened.pop();
        if (!socket) throw NO_TUNNEL;
        return secure(socket);
      },
    });
    this.#open = async () => opened.push(await dial());
  }

  override async request(...call: Parameters<Http2SessionManager["request"]>): Promise<ClientHttp2Stream> {
    try {
      return await super.request(...call);
    } catch (error) {
      if (error !== NO_TUNNEL) throw error;
      await (this.#opening ??= this.#open().finally(() => (this.#opening = undefined)));
      return super.request(...call);
    }
  }
}

/** Takes HOST:PORT or https://HOST[:PORT]. Connects with the first request. */
export function openSession(address: string, given?: SecureContextOptions): Http2SessionManager {
  const [, https, host, port = https && "443"] = /^(https:\/\/)?(\[[^/@]+\]|[^/:@]+)(?::(\d+))?\/?$/i.exec(address) ?? [];
  if (!host || !port) {
    const shown = address.replace(/.*@/, "...@");
    throw new AutonetError("ADDRESS_INVALID", `'${shown}' is not a gateway's address; write HOST:PORT or https://HOST`);
  }
  const options = https ? { ...given, ca: given?.ca ?? machineCas() } : given;
  const url = `${options ? "https" : "http"}://${host}:${port}`;
  const [setting, value] = variable("HTTPS_PROXY") ? ["HTTPS_PROXY", variable("HTTPS_PROXY")] : ["ALL_PROXY", variable("ALL_PROXY")];
  if (!value || isExempt(host, port)) return new Http2SessionManager(url, PINGS, options);
  const proxy = parseProxy(setting, value);
  const name = unbracketed(host);
  const server = { host: name, servername: isIP(name) ? undefined : name, ALPNProtocols: ["h2"] };
  return new TunnelledSession(
    url,
    () => tunnel(proxy, `${host}:${port}`),
    (socket) => (options ? tls.connect({ ...server, ...options, socket }) : socket),
  );
}
