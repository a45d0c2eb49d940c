import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { postFiles } from "./post-files.ts";

it.each(["/echo", "/moved"])("posts fields and files to %s as a form", async (at) => {
	const server = createServer((request, response) => {
		if (request.url === "/moved") response.writeHead(308, { location: "/echo" }).end();
		else request.pipe(response.setHeader("content-type", request.headers["content-type"] ?? "text/plain"));
	}).listen(0, "127.0.0.1");
	await once(server, "listening");
	const folder = mkdtempSync(path.join(tmpdir(), "sensocto-post-"));
	onTestFinished(() => {
		server.close();
		rmSync(folder, { recursive: true });
	});
	const file = path.join(folder, "Übung 1.csv");
	writeFileSync(file, "a\r\n--\r\n");
	const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${at}`;
	const form = await (
		await postFiles(url, {}, { fields: new Map([["zone", "UTC"]]), files: [file, file] })
	).formData();
	const [, second] = form.getAll("file") as File[];
	expect([form.get("zone"), second!.name, await second!.text()]).toEqual([
		"UTC",
		"Übung 1.csv",
		"a\r\n--\r\n",
	]);
});
