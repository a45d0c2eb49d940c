import { describe, expect, it } from "vitest";
import { ConfigError, configWarnings, readConfig, settings } from "./config.ts";
import { isLoopback } from "./infrastructure/network-addresses.ts";

function problemsOf(env: Record<string, string>): readonly string[] {
	try {
		readConfig(env);
		return [];
	} catch (error) {
		if (error instanceof ConfigError) return error.problems;
		throw error;
	}
}

/** The variables that Kubernetes sets for a service. */
function serviceLink(service: string, port: number, protocol = "tcp"): Record<string, string> {
	const address = `${protocol}://10.0.0.7:${port}`;
	const prefix = `${service}_PORT_${port}_${protocol.toUpperCase()}`;
	return {
		[`${service}_SERVICE_HOST`]: "10.0.0.7",
		[`${service}_SERVICE_PORT`]: String(port),
		[`${service}_SERVICE_PORT_MAIN`]: String(port),
		[`${service}_PORT`]: address,
		[prefix]: address,
		[`${prefix}_PROTO`]: protocol,
		[`${prefix}_PORT`]: String(port),
		[`${prefix}_ADDR`]: "10.0.0.7",
	};
}

describe("variables that are not settings", () => {
	it.each([
		["TRUSTED_PROXY", "TRUSTED_PROXIES"],
		["SMTP_URLL", "SMTP_URL"],
		["PUBLC_URL", "PUBLIC_URL"],
		["AUTH_MODUS", "AUTH_MODE"],
		["DATABASE_URI", "DATABASE_URL"],
		["ALOWED_ORIGN", "ALLOWED_ORIGINS"],
		["TIMEZONE", "TIME_ZONE"],
		["auth_mode", "AUTH_MODE"],
		["PROT", "PORT"],
		["SENSOCTO_PORT", "PORT"],
		["SENSOCTO_DATA_DIR", "DATA_DIR"],
		["IROH_RELAY", "IROH_RELAYS"],
		["SHARE_CERT", "SHARE_CERTIFICATE"],
		["RETENTION_SCALAR", "RETENTION_SCALAR_DAYS"],
	])("warns about %s, suggests %s and still starts", (name, intended) => {
		const env = { [name]: "hunter2" };
		expect(configWarnings(env)).toEqual([
			`${name} is not a setting and is ignored. Did you mean ${intended}?`,
		]);
		expect(readConfig(env)).toEqual(readConfig({}));
	});

	it("suggests the right setting for every name that lacks its last letter", () => {
		for (const name of Object.keys(settings.shape).filter((each) => each.includes("_")))
			expect(configWarnings({ [name.slice(0, -1)]: "1" })).toEqual([expect.stringContaining(` ${name}?`)]);
	});

	it.each([
		[
			"shells",
			"_ HOME HOSTNAME HOSTTYPE HOSTS LOGNAME MAIL PATH PWD SHELL SHLVL TERM TMPDIR TZ HISTORY_IGNORE",
		],
		["desktops", "XDG_DATA_DIRS XDG_DATA_HOME SSH_AUTH_SOCK DISPLAY LANG http_proxy NO_PROXY"],
		[
			"npm",
			"NODE NODE_OPTIONS NODE_PATH NODE_VERSION NODE_DEBUG INIT_CWD npm_config_loglevel npm_package_name",
		],
		[
			"CI systems",
			"CI CI_SERVER_PORT GITHUB_ENV RUNNER_TEMP NODE_NAME NODE_LABELS BUILD_URL NODE_AUTH_TOKEN",
		],
		["Docker", "DOCKER_HOST IROH_NAME IROH_ENV_LANG POSTGRES_DB POSTGRES_USER POSTGRES_PASSWORD"],
		["Fly", "FLY_APP_NAME FLY_PUBLIC_IP FLY_REGION PRIMARY_REGION"],
		["Heroku", "DYNO WEB_CONCURRENCY WEB_MEMORY DATABASE_CONNECTION_POOL_URL NODE_HOME"],
		["libpq", "PGHOST PGPORT PGDATA PGDATABASE PGUSER PGSSLMODE PGOPTIONS"],
		["Windows", "Path PUBLIC APPDATA ProgramData HOMEDRIVE LOGONSERVER SESSIONNAME windir OS PROMPT"],
		[
			"other programs",
			"SENSOCTO_URL DATABASE_URL_UNPOOLED DATABASE_USER AUTH_TOKEN MQTT_HOST SMTP_USER ROOT POST",
		],
	])("ignores the variables of %s without a warning", (_, names) => {
		const env = Object.fromEntries(names.split(" ").map((name) => [name, "1"]));
		expect(configWarnings(env)).toEqual([]);
		expect(readConfig(env)).toEqual(readConfig({}));
	});

	it("ignores Kubernetes service links, including those with the name of a setting", () => {
		const env = {
			...serviceLink("KUBERNETES", 443),
			...serviceLink("SENSOCTO", 4000),
			...serviceLink("DATABASE", 5432),
			...serviceLink("MQTT", 1883),
			...serviceLink("SHARE", 4443),
			...serviceLink("IROH", 7842, "udp"),
		};
		expect(configWarnings(env)).toEqual([]);
		expect(readConfig(env)).toEqual(readConfig({}));
		expect(readConfig({ ...env, MQTT_PORT: "1884" }).settings.MQTT_PORT).toBe(1884);
	});

	it("warns about an address in a port setting that does not come from a service link", () => {
		expect(configWarnings({ MQTT_PORT: "tcp://0.0.0.0:1883" })).toEqual([
			expect.stringMatching(/^MQTT_PORT is ignored.*Expected a port number/),
		]);
	});

	it("accepts any letter case where the environment is case-insensitive, as on Windows", () => {
		const env = new Proxy<Record<string, string>>(
			{ Port: "4001" },
			{ get: (target, name) => (String(name).toUpperCase() === "PORT" ? target.Port : undefined) },
		);
		expect(configWarnings(env)).toEqual([]);
		expect(readConfig(env).port).toBe(4001);
	});
});

describe("readConfig", () => {
	it("needs nothing in development: loopback, open, embedded database", () => {
		const config = readConfig({});
		expect(config).toMatchObject({ host: "127.0.0.1", port: 4000, authMode: "open", databaseUrl: undefined });
	});

	it("lists all errors together, each with the expected value", () => {
		const problems = problemsOf({
			PORT: "eighty",
			AUTH_MODE: "maybe",
			SENSOR_GRACE_MS: "-1",
			DATABASE_URL: "mysql://x",
		});
		expect(problems).toHaveLength(4);
		expect(problems.join("\n")).toMatch(/PORT="eighty": expected an integer from 0 to 65535/);
	});

	it("never shows a secret or a URL's password", () => {
		const problems = problemsOf({
			SECRET_KEY_BASE: "short-secret",
			DATABASE_URL: "http://user:hunter2@host",
		}).join("\n");
		expect(problems).not.toMatch(/short-secret|hunter2/);
	});

	it("requires a secret and tokens in production, and listens on all interfaces", () => {
		expect(problemsOf({ NODE_ENV: "production" })).toEqual([expect.stringMatching(/^SECRET_KEY_BASE/)]);
		const config = readConfig({ NODE_ENV: "production", SECRET_KEY_BASE: "x".repeat(32) });
		expect(config).toMatchObject({ host: "0.0.0.0", authMode: "required" });
	});

	it("requires DATABASE_URL when a replica is set", () => {
		const DATABASE_REPLICA_URL = "postgres://replica/sensocto";
		expect(problemsOf({ DATABASE_REPLICA_URL })).toEqual([
			expect.stringMatching(/requires the primary.s DATABASE_URL/),
		]);
		const config = readConfig({ DATABASE_REPLICA_URL, DATABASE_URL: "postgres://primary/sensocto" });
		expect(config.replicaUrl).toBe(DATABASE_REPLICA_URL);
	});

	it("recognises loopback addresses", () => {
		expect(["127.0.0.1", "127.1.2.3", "localhost", "::1"].every(isLoopback)).toBe(true);
		expect(["0.0.0.0", "192.168.0.1", "::"].some(isLoopback)).toBe(false);
	});
});
