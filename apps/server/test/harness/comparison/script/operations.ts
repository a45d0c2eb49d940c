import { rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { isRecord } from "@sensocto/protocol";
import { waitUntil } from "@sensocto/testkit";
import { temporaryDirectory } from "../../../launch-server.ts";
import type { CommandResult, ComparedServer } from "../compared-server.ts";
import { dayStart, iso } from "../script-times.ts";

/** The headers with which local programs call the server. None of them has a token. */
const LOCAL_PROGRAMS: Readonly<Record<string, Record<string, string>>> = {
	"by the name of a container": { host: "sensocto:4000" },
	"by a local name": { host: "raspberrypi.local:4000" },
	"through a TCP tunnel": { host: "192.0.2.9:8080" },
	"a development server": { origin: "http://localhost:3000", referer: "http://localhost:3000/" },
	"a script with an Origin": { "user-agent": "python-requests/2.32.3", origin: "https://example.org" },
	"a script with a Referer": { "user-agent": "Go-http-client/1.1", referer: "https://example.org/latest" },
};

/** Calls the routes of monitors, admins and local programs. It runs last, because a server may close itself. */
export async function monitoring(server: ComparedServer): Promise<void> {
	const client = server.client("monitoring");
	for (const route of ["/ping", "/health"]) await client.outcome("GET", route);
	for (const part of ["live", "serving", "ready", "storage"]) {
		const route = `/health/${part}`;
		// No release is ready while other tests delay its event loop.
		const healthy = async () => {
			const { body, status } = await client.unrecorded("GET", route);
			return status === 200 && body;
		};
		const body = await waitUntil(healthy, { what: route, intervalMs: 500, timeoutMs: 120_000 });
		client.record(route, shapeOf(body));
	}
	const metrics: string = await client.read("/metrics");
	const types = Array.from(metrics.matchAll(/^# TYPE (\S+) (\S+)/gm), ([, name, type]) => [name, type]);
	client.record("metrics", Object.fromEntries(types));
	for (const part of ["overview", "backups", "nodes"])
		client.record(`/api/admin/${part}`, shapeOf(await client.read(`/api/admin/${part}`)));
	for (const page of ["limit=2", "limit=2&offset=2", "column=email&contains=otto"])
		await client.get(`/api/admin/resources/users?sort=email&${page}`);

	for (const [name, headers] of Object.entries(LOCAL_PROGRAMS))
		await client.about(name).with(headers).outcome("GET", "/api/sensors/greenhouse");
	await client.about("afterwards").outcome("POST", "/api/sensors/greenhouse/data", { temp: 20 });
}

/** Replaces measured values with their types, and a list with its first item. */
function shapeOf(value: unknown): unknown {
	if (Array.isArray(value)) return "list";
	if (!isRecord(value)) return value === null || typeof value === "number" ? "number or null" : typeof value;
	return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, shapeOf(inner)]));
}

/** Runs the commands whose output or exit code scripts read. */
export async function commandLine(server: ComparedServer): Promise<void> {
	const client = server.client("command line");
	const directory = temporaryDirectory();
	server.transcript.name(directory, "folder");
	const run = async (...args: string[]): Promise<CommandResult> => {
		const result = await server.command(...args);
		client.record(args.join(" "), {
			code: result.code,
			stdout: result.stdout.replace(/[\d,]+ bytes/, "<size>"),
		});
		return result;
	};
	try {
		const token = await server.once("operator token", async () => {
			const { stdout } = await run("token", "create", "lab", "--no-expiry");
			return stdout.split("\n")[0]!;
		});
		const file = path.join(directory, "night.csv");
		writeFileSync(
			file,
			`time,temp [°C]\n${iso(dayStart(server.run))},5\n${iso(dayStart(server.run) + 60_000)},6\n`,
		);
		await run("import", file, "--sensor", "night", "--token", token);
		if (server.run > 0) return;

		await run("import", path.join(directory, "missing.csv"));
		await run("token", "revoke", "00000000-0000-4000-8000-000000000000");
		await run("admin", "nobody@example.org");
		await run("stop");
		const backup = path.join(directory, "sensocto.backup");
		await run("backup", backup);
		client.record("restore --check", (await server.command("restore", backup, "--check")).code);
		await doctor(server);
	} finally {
		rmSync(directory, { recursive: true, force: true });
	}
}

/** The results depend on the machine and the date, so only the checks' IDs and the rule for the exit code are compared. */
async function doctor(server: ComparedServer): Promise<void> {
	const { code, stdout } = await server.command("doctor", "--json");
	const checks: { id: string; status: string }[] = JSON.parse(stdout).checks;
	const statuses = checks.map(({ status }) => status);
	const worst = ["error", "warning"].findIndex((status) => statuses.includes(status));
	const fields = Object.fromEntries(checks.map((check) => [check.id, Object.keys(check).sort()]));
	server.client("command line").record("doctor --json", { fields, followsChecks: code === worst + 1 });
}
