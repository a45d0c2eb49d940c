import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { pipeline } from "node:stream";
import { expect, type Page, test } from "@playwright/test";
import { ClusterRig, LACKS_NATS } from "../apps/server/test/harness/cluster-rig.ts";
import type { TestServer } from "../apps/server/test/launch-server.ts";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { FRAMES_PER_SECOND, limitFrameRate } from "./fixtures/limit-frame-rate.ts";
import { silence } from "./fixtures/listening.ts";
import { VirtualDevice } from "./fixtures/virtual-device.ts";

test.skip(LACKS_NATS, "nats-server is not installed");

/** A TCP balancer that sends each new connection to the node that `choose` returns. */
async function balancer(choose: () => TestServer): Promise<string> {
	const server = createServer((client) =>
		pipeline(client, connect(choose().port, "127.0.0.1"), client, () => {}),
	);
	await once(server.listen(0, "127.0.0.1").unref(), "listening");
	return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test("two browsers on different nodes keep their room while both nodes are replaced", async ({
	browser,
}, info) => {
	test.setTimeout(240_000);
	const rig = await ClusterRig.create(2, process.env.WEB_DIST ? { WEB_DIST: process.env.WEB_DIST } : {});
	const nodes = rig.servers;
	const urls = await Promise.all([0, 1].map((index) => balancer(() => nodes[index]!)));
	const belt = new VirtualDevice(urls[0]!, {
		id: "belt",
		attributes: { respiration: { sampling_rate: 25 } },
	});
	try {
		const [host, friend] = (await Promise.all(
			urls.map(async (baseURL) => (await browser.newContext({ baseURL })).newPage()),
		)) as [Page, Page];
		for (const page of [host, friend]) await page.addInitScript(limitFrameRate, FRAMES_PER_SECOND);
		await belt.open();
		belt.play("respiration", (index) => Math.sin(index / 16));
		const { room } = await (await host.request.post("/api/rooms", { data: { name: "Evening" } })).json();
		await host.request.post(`/api/rooms/${room.id}/sensors/belt`);
		for (const page of [host, friend]) await page.goto(`/rooms/${room.id}?panel=media`);
		await host
			.getByTestId("media-file")
			.setInputFiles({ name: "rain.wav", mimeType: "audio/wav", buffer: silence(300) });
		await host.getByTestId("play").click();
		await expect(host.getByTestId("in-sync")).toBeVisible();

		for (const [index, [author, reader]] of (
			[
				[host, friend],
				[friend, host],
			] as const
		).entries()) {
			const leaving = nodes[index]!;
			nodes[index] = (await rig.add()).server;
			expect((await leaving.process.stop()).code).toBe(0);
			await author.getByTestId("mark").click();
			await author.getByTestId("mark-text").fill(`node ${index + 1} replaced`);
			await author.getByTestId("mark-save").click();
			await expect(
				reader
					.getByTestId("plot-mark")
					.filter({ hasText: `node ${index + 1} replaced` })
					.first(),
			).toBeVisible();
			for (const page of [host, friend])
				await expect(page.locator('[data-state="live"]').first()).toBeVisible();
		}
		await expect(host.getByTestId("in-sync")).toBeVisible();
		expect(await host.getByTestId("media").evaluate((player: HTMLMediaElement) => player.paused)).toBe(false);
		await friend.screenshot({ path: info.outputPath("room.png") });

		await host.goto("/admin/dashboard");
		await expect(host.getByTestId("node").filter({ hasText: "Running" })).toHaveCount(2);
		await host.getByTestId("node").getByRole("button", { pressed: false }).first().click();
		expect(await graveFindings(host)).toEqual([]);
		await host.screenshot({ path: info.outputPath("nodes.png") });
	} finally {
		await Promise.all(browser.contexts().map((context) => context.close()));
		await belt.drop();
		await rig.dispose();
	}
});
