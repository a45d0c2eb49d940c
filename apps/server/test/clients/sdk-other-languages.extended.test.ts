import { readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { FaultProxy, findProgram, launchProcess, withSeed } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { CrashRig } from "../harness/crash-rig.ts";
import { SampleStream } from "../harness/live-clients.ts";
import { LOST_REPLIES } from "../harness/lost-replies.ts";
import { ParticipantScenario } from "../harness/participant-scenario.ts";
import { installPythonPackage, PYTHON, PYTHON_PACKAGE } from "../harness/python-package.ts";
import { temporaryDirectory } from "../launch-server.ts";

const DART = findProgram("dart");
const DART_EXAMPLE = path.join(import.meta.dirname, "../../../../examples/dart");
const WITHIN = { timeout: 60_000, interval: 50 };
const SUCCESS = { code: 0, signal: null };

const directory = temporaryDirectory();
const env = { no_proxy: "127.0.0.1", PYTHONUNBUFFERED: "1", PYTHONPATH: "" };
let rig: CrashRig;

beforeAll(async () => {
	rig = await CrashRig.create();
	await rig.start();
	if (PYTHON) env.PYTHONPATH = await installPythonPackage(directory);
}, 120_000);
afterAll(async () => {
	await rig?.server.stop();
	rmSync(directory, { recursive: true });
});

async function run(program: string, args: string[], variables = {}) {
	const child = await launchProcess(program, args, { cwd: directory, env: { ...env, ...variables } });
	onTestFinished(async () => void (await child.stop()));
	return child;
}

/** Runs a program that must succeed, and returns its output. */
async function outputOf(program: string, ...args: string[]): Promise<string> {
	const child = await run(program, args);
	expect(await child.exited, child.output).toEqual(SUCCESS);
	return child.output;
}

async function openProxy(options = {}) {
	const proxy = await FaultProxy.listen({ port: rig.port, ...options });
	onTestFinished(() => proxy.close());
	const cut = () => {
		for (const connection of proxy.connections) connection.reset();
	};
	return { cut, url: `http://127.0.0.1:${proxy.port}` };
}

async function expectSine(sensorId: string, count: number): Promise<void> {
	const { dt, v } = (await rig.server.history(sensorId, "sine"))!;
	expect(dt).toEqual(Array.from({ length: count }, (_, n) => 10 * n));
	for (const [n, value] of v.entries()) expect(value).toBeCloseTo(Math.sin((2 * Math.PI * n) / 100), 5);
}

const stored = async (sensorId: string) => (await rig.server.history(sensorId, "sine"))?.samples ?? 0;
const feed = (sensorId: string, heartrate: number) =>
	rig.server.request(`/api/sensors/${sensorId}/data`, {
		method: "POST",
		body: JSON.stringify({ heartrate }),
	});

const CLIENTS = [
	["python", PYTHON, path.join(import.meta.dirname, "../harness/python-device.py")],
	["dart", DART, path.join(DART_EXAMPLE, "main.dart")],
] as const;

for (const [language, program, script] of CLIENTS) {
	describe.skipIf(!program)(`the client in ${language}`, { timeout: 120_000 }, () => {
		it("stores every sample once across lost replies, lost connections and a crash of the server", async () => {
			const id = `${language}-exact`;
			let plan = LOST_REPLIES;
			const { cut, url } = await openProxy({ plan: () => plan });
			await feed(id, 60);
			const viewer = await SampleStream.open(rig.server, `sensors=${id}`, "");
			const device = await run(program!, [script, "stream", url, id, "400"]);
			await expect.poll(() => stored(id), WITHIN).toBeGreaterThan(0);
			await rig.killServer();
			cut();
			await viewer.ended;
			await rig.start();
			await expect.poll(() => stored(id), WITHIN).toBe(400);
			plan = {};
			cut();
			expect(await device.exited, device.output).toEqual(SUCCESS);
			expect(device.output).toContain("400 samples stored, 0 lost");
			if (language === "python") expect(device.output).toMatch(/no connection, retrying .*: connected$/ms);
			await expectSine(id, 400);
		});

		it("sends nothing during a pause, and its backlog when a viewer ends the pause", async () => {
			const id = `${language}-paused`;
			await rig.server.setLoad("critical");
			onTestFinished(() => rig.server.setLoad("normal"));
			const device = await run(program!, [script, "stream", rig.url, id, "100"]);
			await device.waitForOutput(/paused/, WITHIN.timeout);
			await sleep(1_500); // Long enough to record all samples. No condition shows that nothing is sent.
			expect(await stored(id)).toBe(0);
			const viewer = await SampleStream.open(rig.server, `sensors=${id}`, "");
			expect(await device.exited, device.output).toEqual(SUCCESS);
			viewer.close();
			await expectSine(id, 100);
		});

		it("follows the batch window, which shortens for a viewer", async () => {
			const id = `${language}-paced`;
			const device = await run(program!, [script, "stream", rig.url, id, "100000"]);
			await device.waitForOutput(/sending every 5000 ms/, WITHIN.timeout);
			const viewer = await SampleStream.open(rig.server, `sensors=${id}`, "");
			await device.waitForOutput(/sending every [25]00 ms/, WITHIN.timeout);
			await expect.poll(() => viewer.values.length, WITHIN).toBeGreaterThan(50);
			viewer.close();
		});

		it("watches live values across a lost connection", async () => {
			const id = `${language}-watched`;
			const { cut, url } = await openProxy();
			await feed(id, 71);
			const viewer = await run(program!, [script, "watch", url, id]);
			await viewer.waitForOutput(/heartrate 71/, WITHIN.timeout);
			cut();
			await feed(id, 72);
			await viewer.waitForOutput(language !== "dart" ? /72 reconnected/ : /heartrate 72/, WITHIN.timeout);
		});
	});
}

it.skipIf(!DART)(
	"the Dart client drops only invalid samples and those that overflow its buffer",
	async () => {
		const file = path.join(directory, "lossy.dart");
		writeFileSync(
			file,
			`import '${pathToFileURL(path.join(DART_EXAMPLE, "sensocto.dart"))}';
		void main() async {
			final sensor = SensorStream(Uri.parse('${rig.url}'), 'dart-lossy', bufferSamples: 1200);
			final start = DateTime.now().subtract(Duration(seconds: 20));
			for (var n = 0; n < 1300; n++) {
				sensor.record('heartrate', n % 400 == 0 ? 'fast' : 70, time: start.add(Duration(milliseconds: 10 * n)));
			}
			sensor.finish();
			await sensor.run();
			print([sensor.stored, sensor.dropped, sensor.rejected]);
		}`,
		);
		expect(await outputOf(DART!, file)).toContain("[1197, 100, 3]");
		expect((await rig.server.history("dart-lossy", "heartrate"))!.samples).toBe(1_197);
		expect(await rig.server.sensor("dart-lossy")).toMatchObject({ dropped: { samples: 100 } });
	},
);

describe.skipIf(!PYTHON)("the Python package", { timeout: 120_000 }, () => {
	const interpreter = PYTHON!;
	// The tests above use some of the same sensor IDs.
	beforeAll(async () => {
		await rig.server.stop();
		rig = await CrashRig.create();
		await rig.start();
	}, 120_000);

	const python = (code: string, url = rig.url) =>
		outputOf(
			interpreter,
			"-c",
			`from sensocto_client import *\nimport time\nclient = Client("${url}")\n${code}`,
		);

	it("runs the example of its README, which also passes mypy with the installed types", async () => {
		const [, code] = /```python\n(.*?)```/s.exec(
			readFileSync(path.join(PYTHON_PACKAGE, "README.md"), "utf8"),
		)!;
		writeFileSync(path.join(directory, "example.py"), code!);
		expect(await outputOf(interpreter, "example.py", rig.url)).toMatch(/temperature 21.\d+ °C.*count +20/s);
		const config = `--config-file=${path.join(PYTHON_PACKAGE, "pyproject.toml")}`;
		await outputOf(interpreter, "-m", "mypy", config, "example.py", "source/src");
	});

	it("reads a history in steps", async () => {
		const body = `time_ms,level\n${[0, 500, 2_000].map((ms) => `${1_700_000_000_000 + ms},${ms}`).join("\n")}`;
		await rig.server.request("/api/sensors/steps/data", { method: "POST", body });
		expect(await python(`print(list(client.history("steps", every_ms=1000)["level"]))`)).toMatch(
			/\[250(\.0)?, 500(\.0)?, 2000(\.0)?\]/,
		);
	});

	it("reads a formula, also in steps", async () => {
		const body = `time_ms,level\n${[0, 500, 2_000].map((ms) => `${1_700_000_000_000 + ms},${ms}`).join("\n")}`;
		await rig.server.request("/api/sensors/tank/data", { method: "POST", body });
		const inputs = { x: { sensor_id: "tank", attribute_id: "level", max_gap_s: 60, rate_hz: null } };
		const created = await rig.server.request("/api/formulas", {
			method: "POST",
			headers: { "content-type": "application/json" },
			body: JSON.stringify({ name: "Twice", expression: "2 * x", unit: "l", inputs }),
		});
		const { attribute_id, sensor_id } = (created.body as { formula: Record<string, string> }).formula;
		const output = await python(`
frame = client.history("${sensor_id}")
assert list(frame["${attribute_id}"].dropna()) == [0, 1000, 4000], frame
steps = client.history("${sensor_id}", every_ms=1000)
assert list(steps["${attribute_id}"])[:3] == [500, 1000, 4000], steps
print("unit", frame.attrs["signals"]["${attribute_id}"]["unit"])`);
		expect(output).toContain("unit l");
	});

	it("keeps a participant in the host's report until they withdraw", { timeout: 240_000 }, async () => {
		const program = path.join(import.meta.dirname, "../harness/python-participant.py");
		const scenario = await ParticipantScenario.create((args) => run(interpreter, [program, ...args]));
		await scenario.verify();
	});

	it("keeps an admin's sensor apart from that of a guest with the same app", async () => {
		const admin = await Caller.local(rig.server);
		const room = await admin.room();
		await python(`
for person in [client.sign_in_as_guest("Ada"), client]:
    person.sharing("strap", person.join_room("${room.code}")).start().close()`);
		expect((await admin.ok("GET", room.path)).room.sensor_count).toBe(2);
	});

	it("names the limit of a shared sensor's ID", async () => {
		const output = await python(`
room = Room("id", "Course", {}, "-0123456789ab")
client.sharing("ü" * 121, room)
try:
    client.sharing("ü" * 121 + "x", room)
except ValueError as error:
    print(error)`);
		expect(output).toContain("at most 242 bytes, but has 243");
	});

	it("stores all samples of a plain loop that outgrows the buffer", async () => {
		const output = await python(`
start = time.time() * 1000 - 7_200_000
with client.sensor("py-loop") as sensor:
    for n in range(300_000):
        sensor.record("level", n % 1000, start + 4 * n)
print(sensor.counts)`);
		expect(output).toContain("Counts(stored=300000, pending=0, dropped=0, rejected=0)");
		expect((await rig.server.history("py-loop", "level"))!.samples).toBe(300_000);
	});

	it("stores the samples of a program that ends without closing its sensor", async () => {
		await python(`
sensor = Client("${rig.url.replace("127.0.0.1", "localhost")}").sensor("py-unclosed")
for n in range(1000):
    sensor.record("level", n, time.time() * 1000 - 60_000 + 10 * n)`);
		expect((await rig.server.history("py-unclosed", "level"))!.samples).toBe(1_000);
	});

	it("stops waiting for room in the buffer without a connection, and counts what it drops", async () => {
		const output = await python(`
import socket, sensocto_client._sensor
sensocto_client._sensor.OFFLINE_WAIT_S = 0.2
with socket.socket() as closed:
    closed.bind(("127.0.0.1", 0))
    sensor = Client(f"http://127.0.0.1:{closed.getsockname()[1]}").sensor("py-offline", buffer_samples=10)
    for n in range(25):
        sensor.record("level", n)
    try:
        sensor.close(0)
    except TimeoutError:
        print(sensor.counts)`);
		expect(output).toContain("Counts(stored=0, pending=10, dropped=15, rejected=0)");
	});

	it("waits instead of dropping if asked to, and loses only invalid samples", async () => {
		const output = await python(`
start = time.time() * 1000 - 60_000
try:
    with client.sensor("py-file", buffer_samples=1200, when_full="wait") as sensor:
        for n in range(5000):
            sensor.record("heartrate", "fast" if n % 400 == 7 else 70, start + 10 * n)
except SensoctoError as error:
    print(error.code, sensor.counts)`);
		expect(output).toContain("invalid_batch Counts(stored=4987, pending=0, dropped=0, rejected=13)");
		expect(output).toMatch(/rejected \d samples.*fast/);
		expect((await rig.server.history("py-file", "heartrate"))!.samples).toBe(4_987);
	});

	it("sends events during a pause, drops the oldest samples, and explains a timeout", async () => {
		await rig.server.setLoad("critical");
		onTestFinished(() => rig.server.setLoad("normal"));
		const output = await python(`
sensor = client.sensor("py-full", buffer_samples=10, when_full="drop")
for n in range(25):
    sensor.record("level", n, time.time() * 1000 - 100 + n)
sensor.record("button", 1, event="press")
while sensor.counts.stored == 0:
    time.sleep(0.01)
try:
    sensor.flush(0.1)
except TimeoutError as error:
    print(error)
next(client.watch("py-full", "level"))
try:
    sensor.close()
except SensoctoError as error:
    print(error)
print(sensor.counts, list(client.history("py-full")["level"].dropna())[0])`);
		expect(output).toContain("9 samples of sensor:py-full are not stored: the server has paused the sensor");
		expect(output).toContain("16 samples of sensor:py-full were dropped");
		expect(output).toContain("Counts(stored=10, pending=0, dropped=16, rejected=0) 16");
		expect(await rig.server.sensor("py-full")).toMatchObject({ dropped: { samples: 16 } });
	});

	it("reads vectors, texts, unknown values and ranges into pandas", async () => {
		const output = await python(`
import numpy, pandas
start = pandas.Timestamp.now("UTC").floor("s") - pandas.Timedelta(seconds=9)
at = lambda s: start + pandas.Timedelta(seconds=s)
with client.sensor("py, ü/1") as sensor:
    sensor.record("heartrate", numpy.int64(70), at(0))
    sensor.record("accelerometer", {"x": 1, "y": 2, "z": numpy.float32(3)}, at(0))
    sensor.record("heartrate", numpy.nan, at(1))
    sensor.record("note", "=a,b", at(2))
frame = client.history("py, ü/1")
assert list(frame.index) == [at(0), at(1), at(2)], frame
assert frame.attrs["signals"]["heartrate"]["unit"] == "bpm"
assert len(client.history("py, ü/1", ["note"], start=at(1), end=at(3))) == 1
assert client.history("py, ü/1", start=at(4), end=at(5)).empty
print(frame[["heartrate", "accelerometer.z", "note"]].to_json(orient="values", date_format="iso"))`);
		expect(JSON.parse(output)).toEqual([
			[70, 3, null],
			[null, null, null],
			[null, null, "=a,b"],
		]);
	});

	it("returns the values, types and descriptions of the NDJSON export for random signals", () =>
		withSeed(async (rng) => {
			const script = path.join(import.meta.dirname, "../harness/python-history.py");
			const output = await outputOf(interpreter, "-W", "error", script, rig.url, String(rng.int(0, 2 ** 30)));
			expect(output).toBe("18 equal frames\n");
		}));

	it("returns one signal as a series with its rate, in which pandas.NA is an unknown value", async () => {
		const output = await python(`
import json, pandas
start = pandas.Timestamp.now("UTC").floor("s") - pandas.Timedelta(seconds=9)
at = lambda n: start + pandas.Timedelta(milliseconds=10 * n)
values = pandas.Series([None if n == 2 else n for n in range(200)], dtype="Int64")
with client.sensor("py-series", attributes={"strain": {"unit": "mm"}}) as sensor:
    for n, value in enumerate(values):
        sensor.record("strain", value, at(n))
    sensor.record("accelerometer", {"x": 1, "y": pandas.NA, "z": 3}, at(0.5))
assert sensor.counts.rejected == 0, sensor.counts
strain = client.series("py-series", "strain")
assert list(strain.index) == [at(n) for n in range(200)], strain
assert strain.equals(values.astype(float).set_axis(strain.index)), strain
assert len(client.series("py-series", "strain", start=at(10), end=at(19))) == 10
assert client.series("py-series", "strain", start=at(300), end=at(400)).empty
assert list(client.series("py-series", "accelerometer", field="z")) == [3]
errors = []
for attribute, field in (("accelerometer", None), ("strain", "x"), ("unknown", None)):
    try:
        client.series("py-series", attribute, field=field)
    except (ValueError, SensoctoError) as error:
        errors.append(str(error))
print(json.dumps({"name": strain.name, "errors": errors, **strain.attrs}))`);
		expect(JSON.parse(output)).toMatchObject({
			name: "strain",
			unit: "mm",
			sampling_rate_hz: expect.closeTo(100, 6),
			errors: [
				expect.stringContaining("needs one of the fields x,"),
				expect.stringContaining("strain has no fields"),
				expect.stringContaining("(attribute_not_found)"),
			],
		});
	});

	it("takes times as ISO strings, and names the cause of an invalid one", async () => {
		const output = await python(`
import datetime
now = datetime.datetime.now(datetime.timezone(datetime.timedelta(hours=2))).replace(microsecond=0)
with client.sensor("py-iso") as sensor:
    sensor.record("level", 1, now.isoformat())
assert list(client.history("py-iso", start="2020-01-01").index) == [now]
assert client.history("py-iso", start="2020-01-01", end="2020-01-02T00:00:00Z").empty
for start in ("yesterday", "2020-01-01 12:00", now.date()):
    try:
        client.history("py-iso", start=start)
    except (TypeError, ValueError) as error:
        print(error)`);
		expect(output.trim().split("\n")).toEqual([
			expect.stringMatching(/^expected ms since 1970.*got 'yesterday'$/),
			expect.stringContaining("'2020-01-01 12:00' has no time zone"),
			expect.stringMatching(/^expected ms since 1970.*got datetime.date/),
		]);
	});

	it("raises an exception for an interrupted download", async () => {
		const { url } = await openProxy({ plan: () => ({ toClient: { cutAfterBytes: 50_000 } }) });
		const code = `try:\n    client.history("py-file")\nexcept Exception as error:\n    print(type(error).__name__)`;
		expect(await python(code, url)).toBe("IncompleteRead\n");
	});
});

describe("with required authentication", { timeout: 120_000 }, () => {
	let token: string;
	beforeAll(async () => {
		await rig.killServer();
		({ token } = await Caller.operator(await rig.start(AUTH_REQUIRED)));
	}, 120_000);

	it.skipIf(!PYTHON)("the Python client names its own argument when a token is missing", async () => {
		const code = `from sensocto_client import *
client = Client("${rig.url}", "")
def send():
    with client.sensor("py-none") as sensor:
        sensor.record("level", 1)
for call in (send, lambda: client.history("py-none"), lambda: next(client.watch("py-none"))):
    try:
        call()
    except SensoctoError as error:
        print("raised:", error)`;
		const output = await outputOf(PYTHON!, "-c", code);
		expect(output.match(/raised: .*Client\(url, token\).*\(unauthorized\)/g), output).toHaveLength(3);
		expect(output).not.toContain("bearer_token");
	});

	for (const [language, program, script] of CLIENTS) {
		it.skipIf(!program)(
			`the client in ${language} uses its token, or stops with the server's reason`,
			async () => {
				const id = `${language}-private`;
				const result = async (SENSOCTO_TOKEN: string, command: string, ...args: string[]) => {
					const child = await run(program!, [script, command, rig.url, ...args], { SENSOCTO_TOKEN });
					return `${(await child.exited).code} ${child.output}`;
				};
				expect(await result("sns_wrong", "stream", id, "5")).toMatch(/^1 .*\(unauthorized\)/s);
				expect(await result(token, "stream", id, "5")).toMatch(/^0 .*5 samples stored/s);
				expect(await result(token, "watch", "unknown")).toMatch(/^1 .*\(sensor_not_found\)/s);
			},
		);
	}
});
