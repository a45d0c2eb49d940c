import { expect, it, onTestFinished } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { ClusterRig, LACKS_NATS, metric } from "../harness/cluster-rig.ts";

const SKEW_MS = 3_600_000;
const SKEWED = {
	NODE_OPTIONS: `--import=data:text/javascript,Date.now=(now=>()=>now()+${SKEW_MS})(Date.now)`,
};

it.skipIf(LACKS_NATS)("a node with a fast clock warns, and keeps a session in its phase", async () => {
	const rig = await ClusterRig.create(1, AUTH_REQUIRED);
	onTestFinished(() => rig.dispose());
	const first = rig.servers[0]!;
	const host = await Caller.user(first, "Host");
	const room = await host.room();
	const plan = ["Rest", "Breathe"].map((name) => ({ name, duration_s: 600 }));
	const { id } = (await host.ok("POST", `${room.path}/sessions`, { name: "Week 1", plan })).session;

	const { server } = await rig.add(SKEWED);
	await server.process.waitForOutput(/clock skew/);
	expect(Math.abs((await metric(server, "sensocto_clock_skew_ms")) - SKEW_MS)).toBeLessThan(2_000);
	expect(first.process.output).not.toContain("clock skew");
	await first.process.stop();
	await expect.poll(() => rig.query("select from claims where name = 'leader'")).toHaveLength(1);

	host.server = server;
	const { session } = await host.ok("GET", `/api/sessions/${id}`);
	expect(session).toMatchObject({ to: null, phases: [{ name: "Rest", to: null }] });
	await host.ok("POST", `${room.path}/sessions/${id}/next`, { current: 0 });
	const [, second] = (await host.ok("GET", `/api/sessions/${id}`)).session.phases;
	expect(Math.abs(Date.parse(second.from) - Date.now())).toBeLessThan(60_000);
});
