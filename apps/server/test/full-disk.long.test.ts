import { SmallDisk, waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { TestServer } from "./launch-server.ts";

/** Twice the size of a new database. */
const disk = SmallDisk.mount(256 * 1024 * 1024);

describe.skipIf(disk === undefined)("a full disk", () => {
	let server: TestServer;

	beforeAll(async () => {
		server = await TestServer.launch({ DATA_DIR: disk!.directory });
	});
	afterAll(async () => {
		disk!.free();
		await server.process.stop();
		disk!.unmount();
	});

	const ready = async () => {
		const { body, status } = await server.request("/health/ready");
		const { checks } = body as { checks: { database: { healthy: boolean; error?: string } } };
		return { status, ...checks.database };
	};

	it("is reported by the next /health/ready request, until space is freed", async () => {
		expect(await ready()).toMatchObject({ healthy: true });
		disk!.fill();
		expect(await ready()).toMatchObject({
			status: 503,
			error: expect.stringContaining("disk is full: 0 MB"),
		});
		disk!.free();
		await waitUntil(async () => (await ready()).status === 200, {
			timeoutMs: 60_000,
			what: "a ready server",
		});
	});
});
