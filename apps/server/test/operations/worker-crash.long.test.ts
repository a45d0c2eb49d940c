import type { DashboardNode } from "@sensocto/protocol";
import { afterAll, beforeAll, expect, it } from "vitest";
import { CRASHABLE_WORKERS } from "../../src/web/admin/crash-worker.ts";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { SampleStream } from "../harness/live-clients.ts";
import { TestServer } from "../launch-server.ts";

const WITHIN = { timeout: 30_000, interval: 200 };

let server: TestServer;
let operator: Caller;
beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	operator = await Caller.operator(server);
});
afterAll(() => server?.stop());

const crash = async (id: string, caller = operator) =>
	(await caller.send("POST", `/api/admin/workers/${id}/crash`)).status;
const flatten = (node: DashboardNode): DashboardNode[] => [node, ...(node.children ?? []).flatMap(flatten)];
const nodes = async () => flatten((await operator.ok("GET", "/api/admin/overview")).tree);

it.each([...CRASHABLE_WORKERS.keys()])(
	"a crash of %s loses no acknowledged sample, and is audited",
	async (id) => {
		const sent: number[] = [];
		const feed = () => operator.feed(id, { level: sent.push(sent.length + 1) });
		await feed();
		const stream = await SampleStream.open(server, `sensors=${id}`, operator.token);
		await feed();
		expect(await Promise.all([feed(), crash(id)])).toContain(200);
		await feed();
		await expect
			.poll(nodes, WITHIN)
			.toContainEqual(expect.objectContaining({ id, state: "up", restarts: 1, can_crash: true }));
		await feed();

		await expect.poll(() => stream.values.slice(-4), WITHIN).toEqual(sent.slice(-4));
		stream.close();
		const stored = async () =>
			(await operator.ok("GET", `/api/export?sensors=${id}`)).match(/(?<=,)\d$/gm)?.map(Number);
		await expect.poll(stored, WITHIN).toEqual(sent);
		await expect
			.poll(
				async () =>
					JSON.stringify(await operator.ok("GET", "/api/admin/resources/audit_log")).replaceAll("\\", ""),
				WITHIN,
			)
			.toContain(`"worker":"${id}"`);
	},
);

it("refuses other users, other workers, and a crash beyond the restart limit", async () => {
	expect(await crash("LensRouter", await Caller.user(server))).toBe(403);
	expect(await crash("Repo")).toBe(422);
	await expect.poll(() => crash("LensRouter"), WITHIN).toBe(409);
	const restarted = (await nodes()).filter(({ restarts }) => restarts > 0).map(({ id }) => id);
	expect(restarted.sort()).toEqual([...CRASHABLE_WORKERS.keys()].sort());
});
