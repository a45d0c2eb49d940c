import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { Caller } from "../harness/access-fixture.ts";
import { ClusterRig, LACKS_NATS, metric } from "../harness/cluster-rig.ts";
import type { TestServer } from "../launch-server.ts";

const WITHIN = { timeout: 20_000, interval: 50 };
const PATH = "/api/me/thresholds";

describe.skipIf(LACKS_NATS)("alarm delivery on two nodes", () => {
	let rig: ClusterRig;
	let a: TestServer;
	let b: TestServer;
	let first: Caller;
	let second: Caller;
	let webhook: string;
	let status = 204;
	let key: unknown;
	const received: object[] = [];
	const receiver = createServer(async (request, response) => {
		const body = (await json(request)) as object;
		if (status === 204) received.push(body);
		key = request.headers["x-key"];
		response.writeHead(status).end("chat not found".padEnd(500, "."));
	});

	beforeAll(async () => {
		await once(receiver.listen(0, "127.0.0.1"), "listening");
		webhook = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/`;
		rig = await ClusterRig.create(2, { AUTH_MODE: "open", DRAIN_WAIT_S: "0" });
		[a, b] = rig.servers as [TestServer, TestServer];
		[first, second] = [new Caller(a, ""), new Caller(b, "")];
		await first.feed("oven", { temp: 20 });
	}, 120_000);
	afterAll(async () => {
		receiver.close();
		await rig?.dispose();
	});

	const create = async (settings: object) =>
		(
			await first.ok("POST", PATH, {
				sensor_id: "oven",
				attribute_id: "temp",
				offline: false,
				webhook,
				...settings,
			})
		).threshold;

	it("sends custom headers and bodies, and returns an error response without storing it", async () => {
		const { id } = await create({ above: 999, webhook_headers: { "X-Key": "s3cret" } });
		const path = `${PATH}/${id}`;
		await second.ok("POST", `${path}/test`);
		expect(key).toBe("s3cret");
		expect(received).toMatchObject([{ event: "test", threshold: { id } }]);
		expect(JSON.stringify(received.splice(0))).not.toMatch(/s3cret|webhook_body/);

		const invalid = await second.send("PATCH", path, { webhook_body: '"{{name}}"' });
		expect(invalid.status).toBe(422);
		expect(invalid.body.message).toContain("{{name}} does not exist");
		await second.ok("PATCH", path, { webhook_body: '["{{title}}", "{{value}}"]', webhook_format: "ntfy" });
		await second.ok("POST", `${path}/test`);
		expect(received.splice(0)).toEqual([["Test: oven", null]]);

		status = 400;
		expect((await second.ok("POST", `${path}/test`)).webhook_response).toBe(
			"chat not found".padEnd(200, "."),
		);
		expect(JSON.stringify(await second.ok("GET", PATH))).not.toContain("chat not found");
		status = 204;
		await second.ok("DELETE", path);
	});

	it("shows a dead end when the alarm is saved, tests every channel, and limits the tests", async () => {
		const { deliveries, failure, id } = await create({ above: 999, mail: true, webhook_format: "discord" });
		const mail = { status: "failed", reason: "the account has no email address" };
		expect({ deliveries, failure }).toMatchObject({
			deliveries: { mail, webhook: null },
			failure: { by: "mail" },
		});
		expect(await second.ok("POST", `${PATH}/${id}/test`)).toMatchObject({
			deliveries: { mail, webhook: { status: "delivered", reason: null } },
		});
		expect(received.splice(0)).toMatchObject([{ content: expect.stringContaining("Test: oven") }]);
		await expect
			.poll(async () => (await first.ok("GET", PATH)).thresholds[0], WITHIN)
			.toMatchObject({ failure: { by: "mail" }, deliveries: { webhook: { status: "delivered" } } });
		// Four of the ten tests per minute are used.
		const tests = await Promise.all(
			Array.from({ length: 12 }, () => first.send("POST", `${PATH}/${id}/test`)),
		);
		expect(tests.filter(({ body }) => body.error === "too_many_attempts")).toHaveLength(6);
		expect(received.splice(0)).toHaveLength(6);
	});

	it("shows a retry on every node, and delivers from the other node after a drain", async () => {
		status = 503;
		await create({ above: 100 });
		await first.feed("oven", { temp: 120 });
		const delivery = async () => (await second.ok("GET", PATH)).thresholds[1].deliveries.webhook;
		await expect
			.poll(delivery, WITHIN)
			.toMatchObject({ status: "retrying", reason: expect.stringContaining("503") });
		expect(await metric(a, "sensocto_alarm_notifications_waiting")).toBe(1);
		await a.process.stop();
		expect(await metric(b, "sensocto_alarm_notifications_oldest_seconds")).toBeGreaterThan(0);
		status = 204;
		// Changing the URL ends the backoff.
		await second.ok("PATCH", `${PATH}/${(await second.ok("GET", PATH)).thresholds[1].id}`, {
			webhook: `${webhook}new`,
		});
		await expect.poll(delivery, WITHIN).toMatchObject({ status: "delivered" });
		expect(received).toMatchObject([{ event: "raised", threshold: { alarm: { value: 120 } } }]);
	});
});
