import { SensoctoError } from "@sensocto/protocol";
import { Ref, Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { worker } from "../../part.ts";
import { OPEN } from "../../policy/identity.ts";
import type { ChannelSocket, JoinOutcome } from "../socket/channels/channel.ts";
import { DataSenders } from "./data-senders.ts";

const MINUTE = 60_000;

async function launch({ rateLimit = 0 } = {}) {
	const clock = new FakeClock();
	const joined: string[] = [];
	const open = new Set<string>();
	const join = async ({ topic }: ChannelSocket, params: unknown): Promise<JoinOutcome> => {
		if (topic.id === "refused") return new SensoctoError("unauthorized");
		joined.push(`${topic.id} ${(params as { sensor_name?: string }).sensor_name ?? ""}`);
		open.add(topic.id);
		return { channel: { receive: () => null, left: () => open.delete(topic.id) } };
	};
	const ref = new Ref<DataSenders>("senders");
	const create = () =>
		new DataSenders({ clock, join, rateLimit, configOf: () => undefined, noteRequest: () => {} });
	const root = new Supervisor("root", { strategy: "one_for_one", clock }, [worker("Senders", create, ref)]);
	await root.start();
	const events = [{ event: "data", payload: { data: { temp: 1, hum: 2 } } }];
	const part = {
		id: "s",
		name: undefined,
		gateway: undefined,
		count: 2,
		timeSource: "stream",
		isRepeated: false,
		events,
	};
	const post = (sensorId: string, params: Record<string, string> = {}) =>
		ref.get().receive({ sensorId, feeds: sensorId, identity: OPEN, params }, part);
	return { clock, joined, open, post, root };
}

it("joins on the first request, once for concurrent requests, and leaves after a minute of silence", async () => {
	const { clock, joined, open, post } = await launch();
	expect(await Promise.all([post("s"), post("s"), post("s")])).toHaveLength(3);
	expect(await post("s")).toMatchObject({ accepted: 2 });
	expect(joined).toEqual(["s "]);
	await clock.advance(MINUTE);
	expect(open).toContain("s");
	await clock.advance(5_000);
	expect(open).not.toContain("s");
});

it("waits longer for a device that usually sends rarely", async () => {
	const { clock, joined, open, post } = await launch();
	for (let k = 0; k < 4; k++) {
		await post("rare");
		await clock.advance(10 * MINUTE);
	}
	expect(open).toContain("rare");
	expect(joined).toHaveLength(2);
	await clock.advance(16 * MINUTE);
	expect(open).not.toContain("rare");
});

it("rejoins when the device's parameters change", async () => {
	const { joined, post } = await launch();
	await post("s", { sensor_name: "A" });
	await post("s", { sensor_name: "A" });
	await post("s");
	await post("s", { sensor_name: "B" });
	expect(joined).toEqual(["s A", "s B"]);
});

it("rejects a request if its join is rejected or it exceeds the rate limit", async () => {
	const { clock, post } = await launch({ rateLimit: 1 });
	await expect(post("refused")).rejects.toMatchObject({ code: "unauthorized" });
	await post("s");
	await post("s");
	await expect(post("s")).rejects.toMatchObject({ code: "rate_limited", details: { retry_after: 1 } });
	await clock.advance(1_000);
	await post("s");
});

it("leaves every sensor when it stops", async () => {
	const { open, post, root } = await launch();
	await post("s");
	await root.stop();
	expect(open.size).toBe(0);
});
