import type { JsonValue } from "@sensocto/protocol";
import { FakeClock } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { Sensing, type ShareTarget, type Sources } from "./sensing.ts";
import { SourceError, type SourceOutput } from "./sources/signal-source.ts";

/** A fake source that runs until it is stopped and emits the samples that the test provides. */
class TestSource {
	output: SourceOutput | undefined;
	starts = 0;
	refusal: Error | undefined;
	turned = 0;

	async start(output: SourceOutput): Promise<() => void> {
		if (this.refusal) throw this.refusal;
		this.starts++;
		this.output = output;
		return () => {
			this.output = undefined;
		};
	}

	turn(): void {
		this.turned++;
	}
}

function setUp() {
	const belt = new TestSource();
	const breath = new TestSource();
	const pulse = new TestSource();
	const log: unknown[] = [];
	const target: ShareTarget = {
		add: (attributes) => log.push(["add", ...attributes]),
		remove: (attributes) => log.push(["remove", ...attributes]),
		declareRate: (attribute, rateHz) => log.push(["rate", attribute, rateHz]),
		record: (attribute: string, payload: JsonValue) => log.push([attribute, payload]),
		flush: () => log.push("flush"),
		stop: () => log.push("stop"),
	};
	const missing = { missing: "not here" };
	const sources: Sources = {
		belt,
		breath,
		pulse,
		motion: missing,
		attitude: missing,
		position: missing,
		loudness: missing,
		battery: missing,
		feedback: missing,
	};
	let changes = 0;
	const clock = new FakeClock();
	const time = { now: () => clock.now(), toServer: (timeMs: number) => timeMs + 500 };
	const sensing = new Sensing(sources, target, () => changes++, clock, time);
	return { clock, belt, breath, pulse, log, sensing, changes: () => changes };
}

describe("Sensing", () => {
	it("shows a signal locally and sends it only once it is shared", async () => {
		const { belt, log, sensing } = setUp();
		await sensing.start("belt");
		belt.output!.record("heartrate", 60, 1);
		expect(sensing.view("belt").buffers.map((buffer) => buffer.latest())).toEqual([60]);
		expect(log).toEqual([]);
		sensing.share("belt");
		belt.output!.record("heartrate", 61, 2);
		// An attribute that the strap adds later is shared along with its other attributes.
		belt.output!.declareRate("ecg", 125);
		belt.output!.record("ecg", 0.1, 3);
		expect(log).toEqual([
			["add", "heartrate"],
			["heartrate", 61],
			["rate", "ecg", 125],
			["add", "ecg"],
			["ecg", 0.1],
		]);
		sensing.unshare("belt");
		belt.output!.record("heartrate", 62, 4);
		expect(log.at(-1)).toEqual(["remove", "heartrate", "ecg"]);
		expect(sensing.view("belt").buffers[0]!.latest()).toBe(62);
	});

	it("shares each source separately", async () => {
		const { belt, breath, log, sensing } = setUp();
		sensing.share("belt");
		await Promise.all([sensing.start("belt"), sensing.start("breath")]);
		sensing.share("breath");
		belt.output!.record("heartrate", 60, 1);
		breath.output!.record("respiration", 50, 1);
		expect(log).toEqual([["add"], ["add", "respiration"], ["respiration", 50]]);
	});

	it("stops everything immediately", async () => {
		const { belt, breath, log, sensing } = setUp();
		await Promise.all([sensing.start("belt"), sensing.start("breath")]);
		sensing.share("belt");
		const late = belt.output!;
		sensing.stop();
		late.record("heartrate", 60, 1);
		expect([belt.output, breath.output]).toEqual([undefined, undefined]);
		expect(log).toEqual([["add"], "stop"]);
		expect(sensing.view("belt")).toMatchObject({ phase: "off", isShared: false, buffers: [] });
	});

	it("stops a source that was turned off while it was starting", async () => {
		const { belt, sensing } = setUp();
		const starting = sensing.start("belt");
		sensing.end("belt");
		await starting;
		expect(belt.output).toBeUndefined();
		expect(sensing.view("belt").phase).toBe("off");
	});

	it("keeps the error message until the next attempt", async () => {
		const { belt, changes, sensing } = setUp();
		belt.refusal = new SourceError("No belt was chosen.");
		await sensing.start("belt");
		expect(sensing.view("belt")).toMatchObject({ phase: "off", problem: "No belt was chosen." });
		belt.refusal = undefined;
		await sensing.start("belt");
		expect(sensing.view("belt")).toMatchObject({ phase: "on", problem: "" });
		const before = changes();
		belt.output!.note("");
		expect(changes()).toBe(before);
	});

	it("reports an unsupported source and never starts it", async () => {
		const { sensing } = setUp();
		await sensing.start("motion");
		expect(sensing.view("motion")).toMatchObject({ phase: "off", missing: "not here" });
	});

	it("shows a good signal only while samples arrive, and shows their end within 3 s", async () => {
		const { belt, clock, sensing } = setUp();
		await sensing.start("belt");
		belt.output!.note("");
		await clock.advance(1_000);
		expect(sensing.view("belt").quality).toBe("none");
		belt.output!.record("heartrate", 60, 1);
		await clock.advance(250);
		expect(sensing.view("belt")).toMatchObject({ quality: "good", note: "" });
		await clock.advance(2_750);
		expect(sensing.view("belt")).toMatchObject({
			quality: "none",
			note: expect.stringContaining("No values"),
		});
	});

	it("shows a brief problem long enough to be read", async () => {
		const { breath, clock, sensing } = setUp();
		await sensing.start("breath");
		breath.output!.note("Lie still.", "weak");
		await clock.advance(250);
		breath.output!.note("");
		breath.output!.record("respiration", 50, 1);
		await clock.advance(750);
		expect(sensing.view("breath")).toMatchObject({ quality: "weak", note: "Lie still." });
		await clock.advance(250);
		expect(sensing.view("breath").quality).toBe("good");
	});

	it("sends the quality once per second, and only while the source is shared", async () => {
		const { breath, clock, log, sensing } = setUp();
		await sensing.start("breath");
		await clock.advance(2_000);
		sensing.share("breath");
		await clock.advance(1_000);
		breath.output!.note("Lie still.", "weak");
		await clock.advance(1_000);
		sensing.unshare("breath");
		await clock.advance(5_000);
		expect(log).toEqual([
			["add", "breath_quality"],
			["breath_quality", 0],
			["breath_quality", 50],
			["remove", "breath_quality"],
		]);
	});

	it("converts measuring times to server time", async () => {
		const { belt, sensing } = setUp();
		await sensing.start("belt");
		belt.output!.record("heartrate", 60, 1_000);
		expect(sensing.view("belt").buffers[0]!.lastTime).toBe(1_500);
	});

	it("shows the most basic reason, and sends the quality as measured", async () => {
		const { clock, log, pulse, sensing } = setUp();
		await sensing.start("pulse");
		sensing.share("pulse");
		const reasonAfter = async (change: () => void) => {
			change();
			pulse.output!.note("Too slow.", "weak", "slow");
			await clock.advance(1_000);
			return sensing.view("pulse").reason;
		};
		expect(await reasonAfter(() => {})).toBe("slow");
		expect(await reasonAfter(() => sensing.setCondition("offline", true))).toBe("offline");
		expect(await reasonAfter(() => sensing.setCondition("paused", true))).toBe("paused");
		expect(log.slice(-2)).toEqual([
			["fingertip_state", { reason: "slow" }],
			["fingertip_quality", 50],
		]);
	});

	it("records that a phone with a good signal is slow, unless its page is hidden", async () => {
		const { clock, log, pulse, sensing } = setUp();
		await sensing.start("pulse");
		sensing.share("pulse");
		pulse.output!.note("", "good", "slow");
		pulse.output!.record("pulse", 60, 1);
		await clock.advance(250);
		expect(sensing.view("pulse")).toMatchObject({ quality: "good", reason: undefined });
		expect(log).toContainEqual(["fingertip_state", { reason: "slow" }]);
		sensing.setCondition("hidden", true);
		expect(log.at(-3)).toEqual(["fingertip_state", { reason: "hidden" }]);
	});

	it("tells the room immediately that the page is hidden", async () => {
		const { breath, clock, log, sensing } = setUp();
		await sensing.start("breath");
		sensing.share("breath");
		breath.output!.note("");
		breath.output!.record("respiration", 50, 1);
		await clock.advance(250);
		sensing.setCondition("hidden", true);
		expect(log.slice(-3)).toEqual([["breath_state", { reason: "hidden" }], ["breath_quality", 100], "flush"]);
		await clock.advance(3_000);
		expect(sensing.view("breath")).toMatchObject({ quality: "none", reason: "hidden" });
	});

	it("keeps an interrupted source shared until it can be resumed", async () => {
		const { clock, log, pulse, sensing } = setUp();
		await sensing.start("pulse");
		sensing.share("pulse");
		pulse.output!.interrupt();
		await clock.advance(250);
		expect(pulse.output).toBeUndefined();
		expect(log).toContainEqual(["fingertip_state", { reason: "interrupted" }]);
		pulse.refusal = new SourceError("The camera is busy.");
		await sensing.start("pulse");
		expect(sensing.view("pulse")).toMatchObject({ reason: "interrupted", problem: "The camera is busy." });
		pulse.refusal = undefined;
		await sensing.start("pulse");
		await clock.advance(250);
		expect(sensing.view("pulse")).toMatchObject({ isShared: true, reason: undefined, problem: "" });
	});

	it("stops only the camera between sessions", async () => {
		const { belt, log, pulse, sensing } = setUp();
		for (const id of ["belt", "pulse"] as const) {
			await sensing.start(id);
			sensing.share(id);
		}
		sensing.followSession(false);
		sensing.followSession(true);
		expect(pulse.output).toBeDefined();
		sensing.followSession(false);
		expect([pulse.output, sensing.view("pulse").reason]).toEqual([undefined, "ended"]);
		expect(belt.output).toBeDefined();
		expect(log).toEqual([["add"], ["add"]]);
		sensing.followSession(true);
		expect(pulse.starts).toBe(2);
	});

	it("inverts a signal", async () => {
		const { breath, sensing } = setUp();
		sensing.turn("breath");
		expect(breath.turned).toBe(1);
	});
});
