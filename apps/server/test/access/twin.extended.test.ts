import { DAY_MS } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { Caller } from "../harness/access-fixture.ts";
import { BrowserSession } from "../harness/browser-session.ts";
import { expectTwins, HIDDEN, WARM_S, WORN } from "../harness/twin/expect-twins.ts";

// The local user also sees the rooms and sensors of earlier scenarios, so these two come first.
it("keeps practice from the local user, whose room had an open grant, live and stored", async () => {
	const text = await expectTwins(
		async (run) => {
			await run.share();
			await run.watch();
			await run.send(11);
			const plan = [{ name: "Breathing", paced: true }];
			const { session } = await run.request(run.zoe, "POST", "/api/practice", { name: "Practice", plan });
			const practicePath = `/api/rooms/${session.room_id}`;
			await run.request(run.zoe, "POST", `${practicePath}/sensors/${run.sensorId}`);
			run.sessionIds.push(session.id);
			await run.send(WARM_S, HIDDEN);
			await run.request(run.zoe, "PATCH", `${practicePath}/sessions/${session.id}`, { ended: true });
			await run.share();
			await run.send(10);
		},
		"guest",
		"local",
	);
	const people = text.slice(text.indexOf("GET /api/me/people")).split("\nGET ")[0];
	expect(people).toContain('"name":"Zoe"');
	expect(people).not.toContain("is_practice");
});

it("applies a withdrawal to the local user", async () => {
	await expectTwins(
		async (run) => {
			await run.share();
			await run.watch();
			await run.send(WARM_S, HIDDEN);
			await run.request(run.zoe, "DELETE", run.sharingPath);
			await run.watch();
			await run.send(5, HIDDEN);
		},
		"guest",
		"local",
	);
});

it("keeps nothing of a withdrawn sensor, even if it was public or its owner resumes all sensors", async () => {
	await expectTwins(async (run) => {
		await run.share();
		await run.watch();
		await run.send(WARM_S, HIDDEN);
		await run.attach();
		await run.setVisibility("public");
		await run.request(run.zoe, "DELETE", run.sharingPath);
		await run.watch();
		await run.useCodeTicket();
		await run.reconnect({ room_id: run.room.id });
		await run.request(run.zoe, "PATCH", `/api/me/rooms/${run.room.id}/sensors`, { paused: false });
		await run.send(3, HIDDEN);
	});
});

it("keeps nothing that was computed from deleted samples", async () => {
	await expectTwins(async (run) => {
		await run.share();
		await run.watch();
		await run.send(WARM_S, { isHidden: true, hasSecretSignal: false });
		const to = run.now - 1;
		await run.send(10);
		for (const attribute of ["ecg", "rr", "respiration", "temperature"])
			await run.request(run.zoe, "DELETE", `${run.sensorPath}/samples?attribute=${attribute}&to=${to}`);
		await run.watch();
		await run.send(10);
	});
});

it("treats `public` as a grant", async () => {
	await expectTwins(async (run) => {
		await run.share();
		await run.watch();
		await run.setVisibility("private");
		await run.send(10, HIDDEN);
		await run.setVisibility("public");
		await run.send(10);
		await run.pause(true);
		await run.send(3, HIDDEN);
		await run.setVisibility("public");
		await run.send(3);
		await run.probe();
		const next = await Caller.user(run.zoe.server, "Kim");
		await run.request(run.zoe, "PUT", `${run.sensorPath}/offer`, { email: next.email });
		await run.request(next, "POST", `/api/me/offers/${run.sensorId}`, { take: true });
		run.zoe = next;
		await run.reconnect();
		await run.send(3, HIDDEN);
	});
});

it("hides a pause in which the device's clock is set back or ahead", async () => {
	await expectTwins(async (run) => {
		await run.share();
		await run.watch();
		await run.send(20, { aheadMs: 15_000 });
		await run.pause(true);
		await run.send(20, HIDDEN);
		await run.send(3, { isHidden: true, aheadMs: 60_000 });
		await run.send(5, HIDDEN);
		await run.pause(false);
		await run.send(3);
	});
});

it.each(["send times", "HTTP", "MQTT"] as const)(
	"hides a pause in which a wrong clock is set and set back, with %s",
	async (way) => {
		const text = await expectTwins(async (run) => {
			await run.share();
			await run.watch();
			await run.send(8, { way, aheadMs: 15_000 });
			await run.pause(true);
			await run.send(3, { ...HIDDEN, way, aheadMs: 60_000 });
			await run.send(8, { ...HIDDEN, way });
			await run.pause(false);
			await run.send(3, { way });
		});
		expect(text).toContain(`"source":"${way === "send times" ? "measured" : "inferred"}"`);
	},
);

it.each([3, -3, 800, -800])("hides a pause of a device whose clock is off by %i days", async (days) => {
	const aheadMs = days * DAY_MS;
	const text = await expectTwins(async (run) => {
		await run.send(5, { aheadMs });
		await run.share();
		await run.watch();
		await run.setAlarm();
		await run.send(11, { aheadMs });
		await run.pause(true);
		await run.send(WARM_S, { ...HIDDEN, aheadMs });
		await run.pause(false);
		await run.send(11, { aheadMs });
	});
	expect(text).toMatch(/^email,[\s\S]*above 34\.5/m);
});

it("hides what a clock has dated days ahead, after it was corrected and the sensor is shared", async () => {
	await expectTwins(async (run) => {
		await run.send(10, { isHidden: true, hasSecretSignal: false, aheadMs: 3 * DAY_MS });
		await run.send(WARM_S);
		await run.share();
		await run.watch();
		await run.send(5);
	});
});

it("hides a pause in which a clock jumps by days into the times that were shared", async () => {
	await expectTwins(async (run) => {
		await run.share();
		await run.watch();
		await run.send(20, { aheadMs: 3 * DAY_MS });
		await run.pause(true);
		await run.send(3, HIDDEN);
		await run.send(10, { ...HIDDEN, aheadMs: 3 * DAY_MS - 20_000 });
	});
});

it("does not let a host's link widen the audience", async () => {
	await expectTwins(async (run) => {
		const { ann, room, zoe } = run;
		await run.request(ann, "PATCH", room.path, { live_audience: "hosts" });
		await run.request(zoe, "POST", "/api/me/remember");
		await run.share();
		await run.watch(run.bob);
		await run.send(8, HIDDEN);
		const { path } = await run.request(ann, "POST", `${room.path}/members/${zoe.id}/device-link`);
		const browser = new BrowserSession(zoe.server);
		await browser.post("/api/auth/device-link", { token: path.split("/").at(-1) });
		const token = `guest:${browser.cookies.get("sensocto_guest")!.replace(".", ":")}`;
		run.zoe = Object.assign(new Caller(zoe.server, token), { id: zoe.id });
		await run.request(ann, "PATCH", room.path, { live_audience: "everyone" });
		await run.pause(true);
		await run.share();
		await run.request(ann, "DELETE", `${room.path}/sensors/${run.sensorId}`);
		await run.share();
	}, "guest");
});

it("hides what a paired phone sends before it shares and during a pause, even if it is paired again", async () => {
	await expectTwins(async (run) => {
		const share = await run.pairPhone();
		await run.watch();
		await run.send(10, HIDDEN);
		await share();
		await run.send(10);
		await run.pause(true);
		await run.pairPhone();
		await run.send(10, HIDDEN);
	}, "guest");
});

it("applies a pause to a host who is an admin", async () => {
	const text = await expectTwins(async (run) => {
		await run.makeAnnAdmin();
		await run.share();
		await run.watch();
		await run.setAlarm();
		await run.send(11);
		await run.pause(true);
		await run.send(WARM_S, HIDDEN);
		await run.probe();
		await run.pause(false);
		await run.send(11);
	}, "guest");
	expect(text).toMatch(/^email,[\s\S]*above 34\.5\b/m);
});

it("counts only the bad feelings of shared practice", async () => {
	const text = await expectTwins(async (run) => {
		await run.share();
		await run.watch();
		await run.send(3);
		await run.request(run.zoe, "PUT", `${run.room.path}/practice`);
		for (let count = 0; count < 3; count++) await run.uploadFeeling();
		await run.pause(true);
		await run.uploadFeeling(HIDDEN);
	}, "guest");
	expect(text).toContain('"bad_feelings":3,"concerns":["feeling_bad"]');
});

it("applies a wearer's withdrawal to the hosts", async () => {
	await expectTwins(async (run) => {
		const { ann, bob, room, sessionIds, zoe } = run;
		await run.share();
		await run.request(zoe, "PUT", `${run.sensorPath}/wearers/${sessionIds[0]}`, { user_id: bob.id });
		await run.send(WARM_S, WORN);
		await run.request(ann, "PATCH", `${room.path}/sessions/${sessionIds[0]}`, { ended: true });
		await run.request(bob, "PATCH", `/api/me/worn/${sessionIds[0]}`, { audience: "none" });
		await run.watch();
		await run.send(10);
	});
});
