import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { parseEnv } from "node:util";
import { findProgram } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { readConfig, settings } from "../../src/config.ts";
import { DEPLOY } from "../harness/launch-proxy.ts";

const PROMTOOL = findProgram("promtool");
const SECRET = "0f".repeat(32);

const read = (name: string) => readFileSync(path.join(DEPLOY, name), "utf8");

/** Returns the nodes' environment, with the variables replaced as Compose does it. */
function composeSettings(): Record<string, string> {
	const text = read("compose.yaml")
		.replaceAll(/\$\{PUBLIC_URL.*?\}/g, "https://sensocto.example")
		.replaceAll(/\$\{\w+:-(.*?)\}/g, "$1")
		.replaceAll(/\$\{.*?\}/g, SECRET);
	return parse(text, { merge: true }).services.node1.environment;
}

it.each([
	["sensocto.env", () => parseEnv(read("sensocto.env").replaceAll(/^#(?=\w)/gm, ""))],
	["fly.toml", () => parseEnv(read("fly.toml").match(/^\[env\]\n([^[]*)/m)![1]!)],
	["compose.yaml", composeSettings],
])("%s contains only valid settings, restricts registration and remembers guests", (_name, settingsOf) => {
	const env = settingsOf();
	expect(Object.keys(settings.shape)).toEqual(expect.arrayContaining(Object.keys(env)));
	const config = readConfig({ NODE_ENV: "production", SECRET_KEY_BASE: SECRET, ...env });
	expect(config).toMatchObject({
		authMode: "required",
		settings: { SIGNUP: "invite", GUESTS: "room-code", GUEST_REMEMBER_DAYS: 90 },
	});
});

it("scrapes every node under Compose, and is otherwise configured like prometheus.yml", () => {
	const { configs, services } = parse(read("compose.yaml"), { merge: true });
	const expected = parse(read("prometheus.yml"));
	const nodes = Object.keys(services).filter((name) => services[name].image === "sensocto");
	expected.scrape_configs[0].static_configs = [{ targets: nodes.map((name) => `${name}:4000`) }];
	expect(parse(configs.prometheus.content)).toEqual(expected);
});

it("documents and tests every alert", () => {
	const alerts = (name: string) => new Set(read(name).match(/Sensocto[A-Z]\w+/g));
	expect(alerts("../docs/monitoring.md")).toEqual(alerts("alerts.yml"));
	expect(alerts("alerts.test.yml")).toEqual(alerts("alerts.yml"));
});

it.skipIf(PROMTOOL === undefined && !process.env.CI)(
	"passes the alert tests, if promtool is installed",
	() => {
		for (const command of ["check config --syntax-only prometheus.yml", "test rules alerts.test.yml"]) {
			const { status, stderr, stdout } = spawnSync(PROMTOOL!, command.split(" "), { cwd: DEPLOY });
			expect(status, `${stdout}${stderr}`).toBe(0);
		}
	},
);
