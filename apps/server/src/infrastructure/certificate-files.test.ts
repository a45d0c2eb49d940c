import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { connect, createServer } from "node:tls";
import { type Scope, Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { afterAll, expect, it, onTestFinished, vi } from "vitest";
import { localhostCertificate } from "../../test/harness/launch-proxy.ts";
import { followCertificate, readCertificate } from "./certificate-files.ts";

const folder = mkdtempSync(path.join(tmpdir(), "sensocto-certificate-"));
const files = { certificate: path.join(folder, "chain.pem"), key: path.join(folder, "key.pem") };
const [first, second] = [localhostCertificate(), localhostCertificate()];
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function write(cert: string, key: string): void {
	writeFileSync(files.certificate, cert);
	writeFileSync(files.key, key);
}

it("names the file that cannot be used", async () => {
	write("", first.key);
	await expect(readCertificate(files)).rejects.toThrow(/certificate .*chain\.pem/);
	write(first.cert, first.cert);
	await expect(readCertificate(files)).rejects.toThrow(/private key .*key\.pem/);
	write(first.cert, second.key);
	await expect(readCertificate(files)).rejects.toThrow(/does not belong/);
});

it("serves a renewed certificate, and the previous one while the renewal is incomplete", async () => {
	write(first.cert, first.key);
	const pair = await readCertificate(files);
	const server = createServer(pair, (socket) => socket.end());
	await once(server.listen(0, "127.0.0.1"), "listening");
	const [clock, log] = [new FakeClock(), { info: vi.fn(), warn: vi.fn() }];
	const start = (scope: Scope) => followCertificate(scope, server, files, pair, log);
	const root = new Supervisor("root", { strategy: "one_for_one", clock }, [
		{ id: "tls", create: () => ({ start }) },
	]);
	await root.start();
	onTestFinished(() => root.stop().then(() => void server.close()));
	const served = async () => {
		await clock.advance(5_000);
		// The check reads the same files, and has started earlier.
		await readCertificate(files).catch(() => {});
		await readCertificate(files).catch(() => {});
		const { port } = server.address() as AddressInfo;
		const socket = connect({ port, host: "127.0.0.1", rejectUnauthorized: false });
		await once(socket, "secureConnect");
		const pem = socket.getPeerX509Certificate()!.toString();
		socket.end();
		return pem;
	};

	write(first.cert, second.key);
	expect([await served(), await served()]).toEqual([first.cert, first.cert]);
	expect(log.warn).toHaveBeenCalledOnce();
	rmSync(files.certificate);
	expect(await served()).toBe(first.cert);
	write(second.cert, second.key);
	expect([await served(), await served()]).toEqual([second.cert, second.cert]);
	expect(log.info).toHaveBeenCalledOnce();
});
