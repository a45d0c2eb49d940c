import { setTimeout as sleep } from "node:timers/promises";
import { FEEDBACK_PRESETS, HOUR_MS, MINUTE_MS, PRACTICE_LIMITS } from "@sensocto/protocol";
import { uuidV7 } from "../../apps/server/src/infrastructure/database/uuid-v7.ts";
import { denseSignal, finishedPractice } from "../../apps/server/test/harness/finished-practice.ts";
import { type Rig, times } from "./rig.ts";

/** Requests that need earlier ones to get past their first check: practice, paired phones and administration. */
export async function accountCases(rig: Rig): Promise<void> {
	const group = "practice, phones and administration";
	if (!rig.selects(group)) return;
	const measure = (name: string, send: () => Promise<unknown>) =>
		rig.measure(group, name, async () => void (await send()));
	const asAdmin = (method: string, path: string) => rig.ok(method, `/api/admin/${path}`, undefined, "");
	const { room } = await rig.ok("POST", "/api/rooms", { name: "Practice" });
	const plan = times(50, (n) => ({ name: `Phase ${n}`, duration_s: 60, paced: true }));
	await measure("30 practice sessions", async () => {
		for (let n = 0; n < 30; n++) {
			await rig.ok("POST", "/api/sensors/practising/data", { rr: 800 + n });
			const { session } = await rig.ok("POST", "/api/practice", {
				name: "Practice",
				plan,
			});
			const path = `/api/rooms/${session.room_id}/sessions/${session.id}`;
			if (n === 0) await rig.ok("POST", `/api/rooms/${session.room_id}/sensors/practising`);
			if (n < 29) continue;
			for (const current of plan.keys()) await rig.ok("POST", `${path}/next`, { current });
		}
	});
	await measure("a session with 50 feedbacks, and a moved target", async () => {
		const phases = plan.map((phase) => ({ ...phase, feedback: FEEDBACK_PRESETS.alpha }));
		const { session } = await rig.ok("POST", `/api/rooms/${room.id}/sessions`, {
			name: "Alpha",
			plan: phases,
		});
		const path = `/api/rooms/${room.id}/sessions/${session.id}`;
		await rig.ok("PUT", `${path}/targets/${room.owner_id}`, { current: 0, target: 8 });
		await rig.ok("PATCH", path, { ended: true });
	});
	const { user } = await rig.ok("GET", "/api/me");
	await measure("a recording with 100 wearers, of whom one changes", async () => {
		const sensors = times(100, (n) => `worn${n}`);
		for (const id of sensors) await rig.ok("POST", `/api/sensors/${id}/data`, { rr: 800 });
		const wearers = sensors.map((sensor_id) => ({ sensor_id, name: sensor_id }));
		const { recording } = await rig.ok("POST", "/api/recordings", { name: "Worn", sensors, wearers });
		await rig.ok("PUT", `/api/sensors/worn0/wearers/${recording.id}`, { user_id: user.id });
		await rig.send("PATCH", `/api/me/worn/${recording.id}`, { audience: "members" });
		await rig.ok("PATCH", `/api/recordings/${recording.id}`, { ended: true });
	});
	const dense = denseSignal(PRACTICE_LIMITS.samples);
	const largest = finishedPractice(user.id, Date.now() - HOUR_MS, 10 * MINUTE_MS, [dense]);
	await measure("the largest finished practice", () =>
		rig.ok("PUT", `/api/practice/${uuidV7(Date.now())}`, largest),
	);
	await measure("progress of 30 sessions", () => rig.ok("GET", "/api/progress?limit=30"));
	await measure("resonance rate", () => rig.ok("GET", "/api/me/resonance"));
	await measure("shared practice", async () => {
		for (const method of ["PUT", "GET", "DELETE"]) await rig.ok(method, `/api/rooms/${room.id}/practice`);
		await rig.ok("PATCH", `/api/rooms/${room.id}/practice`, { paused: false });
	});
	await measure("practice plans", async () => {
		const plan = { rhythm: null, minutes: 10, days_per_week: 5 };
		for (const path of ["me", `rooms/${room.id}`, `rooms/${room.id}/members/${room.owner_id}`])
			await rig.ok("PUT", `/api/${path}/practice-plan`, plan);
	});
	await measure("paired phone", async () => {
		const { path } = await rig.ok("POST", `/api/rooms/${room.id}/phone`);
		await rig.ok("POST", "/api/auth/phone", { code: path.split("/").at(-1) }, "");
		await rig.ok("DELETE", `/api/rooms/${room.id}/phone`);
	});
	await measure("list of imports", () => rig.ok("GET", "/api/imports"));
	await measure("checks", () => asAdmin("GET", "checks"));
	await measure("rows of every table", async () => {
		for (const { name } of (await asAdmin("GET", "resources")).resources)
			await asAdmin("GET", `resources/${name}?limit=200`);
	});
	await measure("backup", async () => {
		let state = await asAdmin("POST", "backups");
		for (; state.running; state = await asAdmin("GET", "backups")) await sleep(200);
		if (state.error !== null) throw new Error(state.error);
		await asAdmin("GET", `backups/${state.backups[0].name}`);
	});
}
