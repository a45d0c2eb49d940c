import { rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { FaultProxy, findPython, launchProcess, withSeed } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { LOST_REPLIES } from "../harness/lost-replies.ts";
import { installPythonPackage, PYTHON } from "../harness/python-package.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

const WITHIN = { timeout: 60_000, interval: 100 };
const SUCCESS = { code: 0, signal: null };
/** One step of a Cyton's converter at its default gain, in µV. */
const CYTON_STEP = 4.5e6 / (2 ** 23 - 1) / 24;

const directory = temporaryDirectory();
const env = { no_proxy: "127.0.0.1", PYTHONUNBUFFERED: "1", OPENBLAS_NUM_THREADS: "1", PYTHONPATH: "" };
let server: TestServer;

beforeAll(async () => {
	if (!PYTHON) return;
	[server, env.PYTHONPATH] = await Promise.all([TestServer.launch(), installPythonPackage(directory)]);
}, 120_000);
afterAll(async () => {
	await server?.stop();
	rmSync(directory, { recursive: true });
});

async function start(...args: string[]) {
	const child = await launchProcess(PYTHON!, args, { cwd: directory, env });
	onTestFinished(async () => void (await child.stop()));
	return child;
}

/** Runs Python until it exits, checks its exit code, and returns its output. */
async function outputOf(code: number, ...args: string[]): Promise<string> {
	const child = await start(...args);
	expect((await child.exited).code, child.output).toBe(code);
	return child.output;
}

const harness = (name: string) => path.join(import.meta.dirname, "../harness", name);
const command = (name: string) => path.join(env.PYTHONPATH, "bin", name);
const stored = async (sensor: string, attribute: string) =>
	(await server.history(sensor, attribute))?.samples ?? 0;

async function attributesOf(sensor: string) {
	const { attributes } = (await server.sensor(sensor))!;
	return Object.fromEntries(attributes.map((each) => [each.attribute_id, each]));
}

describe.skipIf(!PYTHON)("the Python client's blocks and sample times", { timeout: 120_000 }, () => {
	const python = (code: string, url = server.url) =>
		outputOf(
			0,
			"-c",
			`from sensocto_client import *\nimport numpy, time\nclient = Client("${url}")\n${code}`,
		);

	it.each(["losses", "outages", "useless_counters", "clock_steps", "wrong_rates", "lsl_jitter", "blocks"])(
		"hold the property %s for random inputs",
		(name) =>
			withSeed(async (rng) => {
				const seed = String(rng.int(0, 2 ** 30));
				expect(await outputOf(0, harness("python-timing.py"), name, seed)).toBe("passed\n");
			}),
	);

	it("stores a block that outgrows the buffer exactly once, across lost replies and connections", async () => {
		let plan = LOST_REPLIES;
		const proxy = await FaultProxy.listen({ port: server.port, plan: () => plan });
		onTestFinished(() => proxy.close());
		const output = python(
			`values = numpy.arange(9000.0).reshape(-1, 3)
values[7, 1] = numpy.nan
with client.sensor("block", buffer_samples=1000) as sensor:
    sensor.record_block(["a", "b", "c"], values, start=int(time.time() - 60) * 1000, rate_hz=2000)
print(sensor.counts)`,
			`http://127.0.0.1:${proxy.port}`,
		);
		await expect.poll(() => stored("block", "a"), WITHIN).toBeGreaterThan(0);
		plan = {};
		for (const connection of proxy.connections) connection.reset();
		expect(await output).toContain("Counts(stored=9000, pending=0, dropped=0, rejected=0)");
		const { dt, v } = (await server.history("block", "b"))!;
		expect(v).toEqual(Array.from({ length: 3_000 }, (_, n) => (n === 7 ? null : 3 * n + 1)));
		expect(dt).toEqual(Array.from({ length: 3_000 }, (_, n) => n / 2));
	});

	it("holds a block during a pause, and counts the samples that do not fit", async () => {
		await server.setLoad("critical");
		onTestFinished(() => server.setLoad(null));
		const output = await python(`
sensor = client.sensor("block-paused", buffer_samples=10, when_full="drop")
while not sensor.is_paused:
    time.sleep(0.01)
sensor.record_block("level", numpy.arange(25), time.time() * 1000 - 100 + numpy.arange(25))
try:
    sensor.flush(0.3)
except TimeoutError as error:
    print(error)
next(client.watch("block-paused", "level"))
sensor.flush()
print(sensor.counts, list(client.history("block-paused")["level"].dropna())[0])`);
		expect(output).toContain("10 samples of sensor:block-paused are not stored: the server has paused");
		expect(output).toContain("Counts(stored=10, pending=0, dropped=15, rejected=0) 15");
	});

	it("names what is wrong with a block, and buffers none of it", async () => {
		const output = await python(`
with client.sensor("block-invalid") as sensor:
    for arguments, options in [
        ((["a", "b"], numpy.ones((2, 3)), [1, 2]), {}),
        ((["a", "a"], [[1, 2]], [1]), {}),
        (("a", ["text"], [1]), {}),
        (("a", [1, 2], [1]), {}),
        (("a", [1, 2], [1, numpy.nan]), {}),
        (("a", [1], numpy.array(["2026-01-01"], "datetime64[ns]")), {}),
        (("a", [1]), {"rate_hz": 10}),
        (("a", [1]), {"start": 1, "rate_hz": 0}),
    ]:
        try:
            sensor.record_block(*arguments, **options)
        except (TypeError, ValueError) as error:
            print(error)
print(sensor.counts)`);
		expect(output.trim().split("\n")).toEqual(
			[
				"each of the 2 attributes, but has the shape (2, 3)",
				"different strings",
				"must contain numbers",
				"needs 2 timestamps",
				"must be finite",
				"no time zone",
				"either `timestamps`, or `start` and `rate_hz`",
				"rate_hz must be a positive number",
				"stored=0, pending=0",
			].map((text) => expect.stringContaining(text)),
		);
	});

	it.each([
		["lsl", "pylsl"],
		["brainflow", "brainflow"],
	])("sensocto-%s names its missing package", async (extra, name) => {
		const code = `import runpy, sys\nsys.modules["${name}"] = None\nrunpy.run_path(sys.argv[1], run_name="__main__")`;
		expect(await outputOf(1, "-c", code, command(`sensocto-${extra}`))).toBe(
			`sensocto-${extra}: the package ${name} is missing; install the extra '${extra}', or run: pip install ${name}\n`,
		);
	});
});

describe.skipIf(!PYTHON || !findPython("brainflow"))("sensocto-brainflow", { timeout: 120_000 }, () => {
	const brainflow = (...args: string[]) => start(command("sensocto-brainflow"), "--url", server.url, ...args);

	async function interrupt(child: Awaited<ReturnType<typeof start>>): Promise<void> {
		child.kill("SIGINT");
		expect(await child.exited, child.output).toEqual(SUCCESS);
	}

	it("streams the synthetic board evenly, and states only what BrainFlow states", async () => {
		const id = "brainflow-synthetic";
		const child = await brainflow("synthetic");
		await expect.poll(() => stored(id, "exg_16"), WITHIN).toBeGreaterThan(600);
		await interrupt(child);
		expect(child.output).toContain("name it with --type");
		expect(child.output).toMatch(/\d+ values stored, 0 skipped/);
		expect(await server.sensor(id)).toMatchObject({ provenance: "simulated" });
		const attributes = await attributesOf(id);
		expect(attributes).toMatchObject({
			exg_1: { attribute_type: "other_number", unit: "µV", sampling_rate: 250 },
			eda: { attribute_type: "eda" },
			aux_gyro_z: { attribute_type: "other_number" },
		});
		expect(attributes.accel_x!.unit).toBeFalsy();
		const { dt } = (await server.history(id, "exg_1"))!;
		expect(new Set(dt.slice(1).map((time, n) => Math.abs(time - dt[n]! - 4) <= 1))).toEqual(new Set([true]));
	});

	it("shows a Cyton's lost packets as gaps, but not its jitter, its drift or the wraps of its counter", () =>
		withSeed(async (rng) => {
			const [samples, rate] = [4_000, 252.5];
			const single = rng.int(300, 500);
			const range = (from: number, count: number) => Array.from({ length: count }, (_, n) => from + n);
			// One packet, a few across a wrap, and exactly one cycle, which the counter cannot show.
			const lost = [single, ...range(1_022, 5), ...range(2_700, 256)];
			const plan = JSON.stringify({ samples, rate, lost, seed: rng.int(0, 2 ** 30) });
			const board = await start(harness("cyton-board.py"), plan);
			await board.waitForOutput(/port \S+\n/, WITHIN.timeout);
			const port = /port (\S+)/.exec(board.output)![1]!;
			const child = await brainflow("cyton", "--serial-port", port, "--type", "eeg", "--sensor", "cap");
			const sent = range(0, samples).filter((n) => !lost.includes(n));
			await expect.poll(() => stored("cap", "Fp1"), WITHIN).toBe(sent.length);
			await interrupt(child);
			await board.waitForOutput(/stopped/, WITHIN.timeout);

			expect((await attributesOf("cap")).O2).toMatchObject({ attribute_type: "eeg", unit: "µV" });
			expect((await server.history("cap", "accel_x"))!.v[0]).toBe(1);
			const { dt, t0, v } = (await server.history("cap", "Fp1"))!;
			expect(v.map((value) => Math.round((value as number) / CYTON_STEP))).toEqual(sent);
			const beforeGaps = sent.filter((_, n) => dt[n + 1]! - dt[n]! > 6);
			expect(beforeGaps).toEqual([single - 1, 1_021, 2_699]);
			// At the nominal rate, the last time would be wrong by 160 ms.
			const lastTime = Number(/start (\S+)/.exec(board.output)![1]) + ((samples - 1) * 1_000) / rate;
			expect(Math.abs(t0 + dt.at(-1)! - lastTime)).toBeLessThan(40);
			const query = `from=${t0}&to=${t0 + dt.at(-1)!}&details=true&shared_only=false`;
			const { body } = await server.request(`/api/sensors/cap/attributes/Fp1/summary?${query}`);
			expect(body).toMatchObject({ details: { gaps: 3 } });
		}));

	it("plays a file, and stores the samples that it still holds at Ctrl+C", async () => {
		const rows = Array.from({ length: 100 }, (_, n) => {
			const row = Array(24).fill(0);
			[row[0], row[1], row[22]] = [n, n, 1_700_000_000 + n / 250];
			return `${row.join("\t")}\n`;
		});
		writeFileSync(path.join(directory, "rest.csv"), rows.join(""));
		const options = ["--file", "rest.csv", "--master-board", "cyton", "--type", "emg"];
		const child = await brainflow("playback_file", ...options);
		await child.waitForOutput(/has sent nothing/, WITHIN.timeout);
		await interrupt(child);
		const id = "brainflow-playback_file-rest.csv";
		expect(await server.sensor(id)).toMatchObject({ provenance: "replayed" });
		expect((await server.history(id, "emg_1"))!.v).toEqual(rows.map((_, n) => n));
	});

	it("gives each channel of every board its own valid ID", async () => {
		const code = `import re
from sensocto_client._brainflow import BOARDS, BoardShim, _channels
for name, board in BOARDS.items():
    for preset in BoardShim.get_board_presets(board) if board >= -1 else []:
        for kind in None, "eeg":
            ids = [key for key, _ in _channels(BoardShim.get_board_descr(board, preset), name, kind).values()]
            assert ids and len(set(ids)) == len(ids), (name, preset, ids)
            assert all(re.fullmatch("[A-Za-z0-9][A-Za-z0-9_-]{0,59}", each) for each in ids), (name, ids)
print("checked", len(BOARDS))`;
		expect(await outputOf(0, "-c", code)).toMatch(/checked \d\d+/);
	});

	it.each([
		[["cytn"], 2, /unknown board 'cytn'; did you mean cyton/],
		[["cyton"], 1, /cannot use cyton: an option is missing or wrong, such as --serial-port/],
		[["cyton", "--serial-port", "absent"], 1, /cannot use cyton: check that the port exists/],
		[["playback_file"], 2, /need --master-board/],
		[["muse_2", "--type", "ecg"], 1, /muse_2 has no ECG channels/],
		[["synthetic", "--url", "localhost"], 1, /the URL must start with http/],
	])("explains the arguments %j", async (args, code, message) => {
		const output = await outputOf(code, command("sensocto-brainflow"), "--url", server.url, ...args);
		expect(output).toMatch(message);
		expect(output).not.toContain("Traceback");
	});
});
