import { createPrivateKey, X509Certificate } from "node:crypto";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createServer, get } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { createAuthority, createServerCertificate } from "./authority.ts";
import { loadOrCreateCertificate, type OwnHosts, type StoredCertificate } from "./stored-certificate.ts";

const NOW = Date.now();
const DAY_MS = 86_400_000;
const HOME: OwnHosts = { needed: ["192.168.1.20", "studio.local"], others: ["localhost", "127.0.0.1"] };

let dataDir: string;
beforeEach(() => {
	dataDir = mkdtempSync(path.join(tmpdir(), "sensocto-share-"));
});
afterEach(() => rmSync(dataDir, { recursive: true, force: true }));

const load = (hosts = HOME, now = NOW) => loadOrCreateCertificate(dataDir, hosts, now);
const named = ({ cert }: StoredCertificate): string => new X509Certificate(cert).subjectAltName ?? "";

/** Sends a request from a client that trusts the root. Returns the response status or the TLS error. */
async function ask(
	{ cert, key }: { cert: string; key: string },
	root: Buffer,
	host: string,
): Promise<string> {
	const server = createServer({ cert, key }, (_request, response) => response.end());
	await new Promise<void>((resolve) => void server.listen(0, "127.0.0.1", resolve));
	const { port } = server.address() as AddressInfo;
	const ca = new X509Certificate(root).toString();
	const outcome = await new Promise<string>((resolve) => {
		const options = { host: "127.0.0.1", port, ca, servername: host, agent: false };
		get(options, (response) => resolve(String(response.resume().statusCode))).on("error", (error) =>
			resolve(error.message),
		);
	});
	server.close();
	return outcome;
}

describe("loadOrCreateCertificate", () => {
	it("is trusted under each of its names by a client that has installed the root", async () => {
		const made = load();
		expect(await ask(made, made.root, "studio.local")).toBe("200");
		expect(await ask(made, made.root, "localhost")).toBe("200");
		expect(await ask(made, made.root, "other.local")).toContain("does not match");
	});

	it("is issued by a CA that cannot impersonate public sites", async () => {
		const authority = createAuthority("stolen", NOW);
		const [certificate, root] = authority.split(/(?<=END CERTIFICATE-----\n)/);
		const thief = { certificate: new X509Certificate(certificate!), key: createPrivateKey(authority) };
		const forged = createServerCertificate(thief, ["bank.example"], NOW);
		const outcome = await ask({ cert: forged, key: forged }, new X509Certificate(root!).raw, "bank.example");
		expect(outcome).toBe("permitted subtree violation");
	});

	it("is readable only by its owner, and does not change while phones use the same address", () => {
		const made = load();
		expect(load({ ...HOME, others: ["10.8.0.2"] })).toEqual(made);
		expect(load(HOME, NOW + 700 * DAY_MS)).toEqual(made);
		const folder = path.join(dataDir, "share");
		expect(readdirSync(folder).sort()).toEqual(["authority.pem", "server.pem"]);
		for (const file of readdirSync(folder))
			expect(statSync(path.join(folder, file)).mode & 0o077, file).toBe(0);
	});

	it("is reissued for a new address, and keeps the earlier addresses and the root", () => {
		const first = load();
		const second = load({ ...HOME, needed: ["10.0.0.7", "studio.local"] });
		expect(named(second)).toContain("10.0.0.7");
		expect(named(second)).toContain("192.168.1.20");
		expect(second.root).toEqual(first.root);
		expect(load()).toEqual(second);
	});

	it("is reissued before it expires, along with its CA if the CA would expire first", () => {
		const first = load();
		const second = load(HOME, NOW + 800 * DAY_MS);
		expect(second.cert).not.toBe(first.cert);
		expect(second.root).toEqual(first.root);
		const third = load(HOME, NOW + 3_000 * DAY_MS);
		expect(third.root).not.toEqual(first.root);
	});

	it("omits public addresses, which phones with the root would reject", () => {
		const made = load({ needed: ["130.60.1.2", "studio.local"], others: [] });
		expect(named(made)).toBe("DNS:studio.local");
		expect(load({ needed: ["130.60.1.2", "studio.local"], others: [] })).toEqual(made);
	});

	it("replaces files that are damaged, empty or mismatched", async () => {
		const first = load();
		const folder = path.join(dataDir, "share");
		const other = mkdtempSync(path.join(tmpdir(), "sensocto-share-"));
		loadOrCreateCertificate(other, HOME, NOW);
		const damages = [
			() => writeFileSync(path.join(folder, "server.pem"), ""),
			() => writeFileSync(path.join(folder, "server.pem"), first.cert.slice(0, 900)),
			() => writeFileSync(path.join(folder, "server.pem"), first.cert.replace(/M/g, "N")),
			() => cpSync(path.join(other, "share", "server.pem"), path.join(folder, "server.pem")),
			() => cpSync(path.join(other, "share", "authority.pem"), path.join(folder, "authority.pem")),
			() => writeFileSync(path.join(folder, "authority.pem"), "nothing of the kind"),
			() => {
				rmSync(folder, { recursive: true });
				mkdirSync(folder);
			},
		];
		for (const damage of damages) {
			damage();
			const made = load();
			expect(made.cert).not.toBe(first.cert);
			expect(await ask(made, made.root, "studio.local")).toBe("200");
			expect(load()).toEqual(made);
		}
		rmSync(other, { recursive: true });
	});
});
