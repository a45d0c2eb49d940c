import { once } from "node:events";
import { readFileSync, rmSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import path from "node:path";
import { type Browser, chromium } from "@playwright/test";
import { launchProcess } from "@sensocto/testkit";
import { build } from "rolldown";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { CHROMIUM_ARGS, chromiumPath } from "../../../../e2e/fixtures/chromium.ts";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { installPythonPackage, PYTHON } from "../harness/python-package.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

const ROOT = path.join(import.meta.dirname, "../../../..");
const MANUAL = readFileSync(path.join(ROOT, "docs/amplifiers.md"), "utf8");
/** The number of markers in each run. The manual's figures are for 300. */
const MARKERS = Number(process.env.MARKERS ?? 40);
const CLOCK_ERRORS_MS = [0, 5_000, -5_000];

const directory = temporaryDirectory();
const files = new Map<string, string>();
let site: Server;
let server: TestServer;
let caller: Caller;

const pageUrl = (host: string) => `http://${host}:${(site.address() as AddressInfo).port}`;

beforeAll(async () => {
	site = createServer((request, response) => {
		response.setHeader("content-type", request.url!.endsWith(".js") ? "text/javascript" : "text/html");
		response.end(files.get(request.url!));
	}).listen(0, "127.0.0.1");
	await once(site, "listening");
	server = await TestServer.launch({ ...AUTH_REQUIRED, ALLOWED_ORIGINS: pageUrl("lab.test") });
	caller = await Caller.operator(server);
}, 120_000);
afterAll(async () => {
	site?.close();
	await server?.stop();
	rmSync(directory, { recursive: true });
});

/** Returns the manual's example, for this server and another sensor. */
function example(language: string, sensorId: string): string {
	const code = new RegExp(`\`\`\`${language}\n(.*?)\n\`\`\``, "s").exec(MANUAL)![1]!;
	expect(code.split("\n").length).toBeLessThan(10);
	return code.replace("http://127.0.0.1:4000", server.url).replaceAll('"experiment"', `"${sensorId}"`);
}

/** Compares the stored markers with the true times of their stimuli, and prints the errors. */
async function expectMarkers(sensorId: string, truth: readonly number[]): Promise<void> {
	const response = await fetch(`${server.url}/api/export?sensors=${sensorId}&format=events`, {
		headers: { authorization: `Bearer ${caller.token}` },
	});
	expect((await response.text()).match(/trial \d+/g)).toHaveLength(MARKERS);
	const query = "from=0&to=4102444800000&max_points=20000&clock=server&shared_only=false";
	const { dt, t0, v } = await caller.ok("GET", `/api/sensors/${sensorId}/attributes/marker/history?${query}`);
	expect(v).toEqual(Array.from({ length: MARKERS }, (_, n) => `trial ${n}`));
	const errors = truth.map((time, n) => Math.abs(t0 + dt[n] - time)).sort((a, b) => a - b);
	const [median, p95, p99] = [0.5, 0.95, 0.99].map((share) => errors[Math.ceil(share * MARKERS) - 1]!);
	process.stdout.write(`${sensorId}: ${JSON.stringify({ median, p95, p99, max: errors.at(-1) })}\n`);
	// This shows that the clock was corrected. A busy machine makes closer limits unreliable.
	expect(median).toBeLessThan(250);
}

describe.skipIf(!PYTHON)("the manual's experiment in Python", { timeout: 120_000 }, () => {
	const env = { no_proxy: "127.0.0.1", PYTHONPATH: "", SENSOCTO_TOKEN: "" };
	beforeAll(async () => {
		env.PYTHONPATH = await installPythonPackage(directory);
		env.SENSOCTO_TOKEN = caller.token;
	}, 120_000);

	it.each(CLOCK_ERRORS_MS)("stores its markers with a clock that is off by %d ms", async (errorMs) => {
		const id = `python${errorMs}`;
		const code = `import random, time
true_time, truth = time.time, []
time.time = lambda: true_time() + ${errorMs / 1_000}
def show(stimulus):
    time.sleep(random.uniform(0.02, 0.08))
    truth.append(true_time() * 1000)
${example("python", id).replace(/\["standard".*\]/, `[f"trial {n}" for n in range(${MARKERS})]`)}
print(truth)`;
		const child = await launchProcess(PYTHON!, ["-c", code], { env });
		onTestFinished(async () => void (await child.stop()));
		expect((await child.exited).code, child.output).toBe(0);
		await expectMarkers(id, JSON.parse(child.output));
	});
});

describe.skipIf(!chromiumPath())("the manual's experiment on a web page", { timeout: 120_000 }, () => {
	let browser: Browser;
	beforeAll(async () => {
		const input = path.join(ROOT, "packages/client/src/index.ts");
		files.set("/sensocto.js", (await build({ input, platform: "browser", write: false })).output[0].code);
		const args = [...CHROMIUM_ARGS, "--no-proxy-server", "--host-resolver-rules=MAP *.test 127.0.0.1"];
		browser = await chromium.launch({ executablePath: chromiumPath()!, args });
	}, 120_000);
	afterAll(() => browser?.close());

	/** Runs the example on a page. Returns the first message of its console, which is the true times if all goes well. */
	async function run(host: string, sensorId: string, token: string, errorMs = 0): Promise<string> {
		const script = `${example("js", sensorId).replace('token: ""', `token: "${token}"`)}
			const truth = [];
			for (let n = 0; n < ${MARKERS}; n++) {
				await new Promise((resolve) => setTimeout(resolve, 20 + 60 * Math.random()));
				truth.push(performance.timeOrigin + performance.now());
				mark("trial " + n);
			}
			await stream.close();
			console.log(JSON.stringify(truth));`;
		const clock = `const trueNow = Date.now; Date.now = () => trueNow() + ${errorMs};`;
		files.set("/", `<!doctype html><script>${clock}</script><script type="module">${script}</script>`);
		const page = await browser.newPage();
		onTestFinished(() => page.close());
		const message = new Promise<string>((resolve) => {
			page.on("console", (each) => resolve(each.text()));
			page.on("pageerror", (error) => resolve(error.message));
		});
		await page.goto(pageUrl(host));
		return message;
	}

	it.each(CLOCK_ERRORS_MS)("stores its markers with a clock that is off by %d ms", async (errorMs) => {
		const id = `web${errorMs}`;
		await expectMarkers(id, JSON.parse(await run("lab.test", id, caller.token, errorMs)));
	});

	it("is refused from an origin that is not allowed, even with a token", async () => {
		expect(await run("other.test", "web-foreign", caller.token)).toMatch(/WebSocket.*403/);
		expect((await caller.send("GET", "/api/sensors/web-foreign")).status).toBe(404);
	});

	it("is refused without a token, even from an allowed origin", async () => {
		expect(await run("lab.test", "web-anonymous", "")).toMatch(/token|unauthorized|403/i);
		expect((await caller.send("GET", "/api/sensors/web-anonymous")).status).toBe(404);
	});
});
