import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { Caller } from "../harness/access-fixture.ts";
import { ClusterRig, LACKS_NATS } from "../harness/cluster-rig.ts";
import { ChannelDevice, Remote } from "../harness/control-clients.ts";

const WITHIN = { timeout: 30_000, interval: 100 };
const DIMMER = { kind: "number", min: 0, max: 255 };

describe.skipIf(LACKS_NATS)("controls on two nodes", () => {
	let rig: ClusterRig;

	beforeAll(async () => {
		rig = await ClusterRig.create(2);
	}, 120_000);
	afterAll(() => rig?.dispose());

	it("reach a device on the other node, and follow it when its node is killed", {
		timeout: 120_000,
	}, async () => {
		const [here, there] = rig.servers.map((server) => new Caller(server, "")) as [Caller, Caller];
		const attributes = {
			level: { control: DIMMER },
			fan: { control: DIMMER },
			bell: { control: { kind: "button" } },
		};
		const device = await ChannelDevice.join(there, "barn", attributes);
		await device.report({ level: 1 });
		const [level, fan, bell] = Object.keys(attributes).map((name) => new Remote(here, "barn", name));
		const listed = async () => (await here.ok("GET", "/api/sensors")).sensors[0]?.attributes[0]?.control;
		await expect.poll(listed, WITHIN).toEqual(DIMMER);

		const confirmed = await level!.send(128);
		const outcome = level!.outcome(confirmed);
		expect((await device.nextCommand()).value).toBe(128);
		await device.report({ level: 128 });
		expect(await outcome).toBe("confirmed");
		const waiting = await fan!.send(5, 600);
		await bell!.send();
		await expect.poll(() => device.values, WITHIN).toEqual([128, 5, true]);

		there.server.process.kill();
		const moved = await ChannelDevice.join(here, "barn", attributes);
		expect((await moved.nextCommand()).id).toBe(waiting);
		await moved.report({ fan: 5 });
		expect(await fan!.outcome(waiting)).toBe("confirmed");
		expect(moved.values).toEqual([5]);
		await moved.socket.close();
	});
});
