import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { MINUTE_MS } from "@sensocto/protocol";
import { Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { expect, it, onTestFinished, vi } from "vitest";
import { readConfig } from "../../config.ts";
import { LocalBus } from "../../infrastructure/cluster/local-bus.ts";
import { Retries } from "../../infrastructure/retries.ts";
import { Exposure } from "./exposure.ts";
import { readExposureRecord } from "./exposure-record.ts";

const ORIGIN = "http://sensors.example";

const proxied = (headers = {}) => ({
	httpVersion: "1.0",
	headers: { host: "127.0.0.1:4000", referer: `${ORIGIN}/`, ...headers },
	socket: { localPort: 4000, remoteAddress: "127.0.0.1" },
});

function temporaryFolder(): string {
	const folder = mkdtempSync(path.join(tmpdir(), "exposure-"));
	onTestFinished(() => rmSync(folder, { recursive: true }));
	return folder;
}

async function start(env: Record<string, string> = {}, bus = new LocalBus()) {
	const clock = new FakeClock();
	const config = readConfig({ DATA_DIR: temporaryFolder(), ...env });
	const log = { warn: vi.fn() };
	const retries = new Retries(log);
	const exposure = new Exposure({ bus, clock, config, log, retries });
	const children = [
		{ id: "Retries", create: () => retries },
		{ id: "Exposure", create: () => exposure },
	];
	const supervisor = new Supervisor("test", { strategy: "one_for_one", clock }, children);
	await supervisor.start();
	onTestFinished(() => supervisor.stop());
	return { clock, config, exposure, log };
}

it.each([
	[{}, {}, true],
	[{ SHARE_ENABLED: "true" }, {}, true],
	[{ AUTH_MODE: "open" }, {}, false],
	[{ AUTH_MODE: "required" }, {}, false],
	[{}, { "x-forwarded-for": "203.0.113.9" }, false],
	[{}, { host: "sensors.example" }, false],
])("with %j and the headers %j, closes: %s", async (env, headers, isClosed) => {
	const { exposure } = await start(env);
	exposure.observe(proxied(headers));
	expect(exposure.isClosed).toBe(isClosed);
});

it("closes the other nodes, each of which stores the cause", async () => {
	const bus = new LocalBus();
	const first = await start({}, bus);
	const second = await start({}, bus);
	first.exposure.observe(proxied());
	expect(second.exposure.isClosed).toBe(true);
	expect(readExposureRecord(second.config)?.origin).toBe(ORIGIN);
});

it("stays closed with an empty record, unless AUTH_MODE=open is set", async () => {
	const DATA_DIR = temporaryFolder();
	writeFileSync(path.join(DATA_DIR, "exposed.json"), "");
	expect((await start({ DATA_DIR })).exposure.isClosed).toBe(true);
	expect((await start({ DATA_DIR, AUTH_MODE: "open" })).exposure.isClosed).toBe(false);
});

it("closes although the record cannot be stored, and stores it later", async () => {
	const DATA_DIR = path.join(temporaryFolder(), "missing");
	const { clock, config, exposure, log } = await start({ DATA_DIR });
	exposure.observe(proxied());
	expect(exposure.isClosed).toBe(true);
	await clock.advance(MINUTE_MS);
	expect(log.warn).toHaveBeenLastCalledWith(expect.anything(), "a background step failed; retrying");
	mkdirSync(DATA_DIR);
	await clock.advance(MINUTE_MS);
	expect(readExposureRecord(config)?.origin).toBe(ORIGIN);
});
