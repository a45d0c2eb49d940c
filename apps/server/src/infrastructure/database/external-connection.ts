import type pg from "pg";
import { authenticationRules, clientEnforcing } from "./authentication-rules.ts";
import { readDatabaseUrl } from "./database-url.ts";
import { settingOf, tlsChoices } from "./tls-settings.ts";

/** Timeout of one connection attempt, in ms. */
const CONNECT_TIMEOUT_MS = 5_000;
/** The driver's message for a server without TLS. The error has no code. */
const NO_TLS = "The server does not support SSL connections";

/** The security parameters of libpq that the driver cannot enforce, with the values that demand something. */
const UNSUPPORTED = { gssencmode: /^require$/, requirepeer: /./, sslcertmode: /^require$/, sslsni: /^0$/ };

/** Settings for a pool. A single connection must also use `Client`, which enforces the URL's authentication rules. */
export type ExternalConnection = pg.ClientConfig & { readonly Client: typeof pg.Client };

/**
 * Returns the connection settings for a database URL.
 *
 * If the URL makes TLS optional (`sslmode=prefer`, `allow` or no `sslmode`), each alternative is tried once, in order,
 * and the first that works is used.
 * @throws Error if the URL is invalid, demands a check that is not supported, or a file that it names cannot be read
 */
export async function externalConnection(databaseUrl: string): Promise<ExternalConnection> {
	const { connection, parameters } = readDatabaseUrl(databaseUrl);
	for (const [name, demanding] of Object.entries(UNSUPPORTED)) {
		const value = settingOf(parameters, process.env, name) ?? "";
		if (demanding.test(value))
			throw new Error(
				`${name}=${value} is not supported; remove it from the database URL and the environment`,
			);
	}
	// The service file may contain any of the security parameters.
	if (parameters.has("service"))
		throw new Error("service is not supported; write its parameters in the database URL");
	const rules = authenticationRules(parameters, process.env);
	// Unix sockets never use TLS.
	const isSocket = (connection.host ?? process.env.PGHOST)?.startsWith("/");
	const choices = (isSocket ? [false as const] : tlsChoices(parameters, process.env)).filter(
		(ssl) => ssl !== false || rules.channelBinding !== "require",
	);
	if (choices.length === 0)
		throw new Error(
			`channel binding (channel_binding=require) needs TLS, which ${isSocket ? "a Unix socket" : "sslmode=disable"} rules out`,
		);
	const isDirect = parameters.get("sslnegotiation") === "direct";
	const candidates = choices.map((ssl) => ({
		...connection,
		ssl,
		Client: clientEnforcing(rules),
		...(ssl !== false && { enableChannelBinding: rules.channelBinding !== "disable" }),
		...(ssl !== false && isDirect && { sslnegotiation: "direct" as const }),
	}));
	const [first, second] = candidates;
	if (second === undefined) return first!;
	const problem = await problemOf(first!);
	if (problem === undefined) return first!;
	// If neither works, return the one that got further, because its error is more useful.
	return (await problemOf(second)) === undefined || problem === NO_TLS ? second : first!;
}

async function problemOf(config: ExternalConnection): Promise<string | undefined> {
	const client = new config.Client({ ...config, connectionTimeoutMillis: CONNECT_TIMEOUT_MS });
	client.on("error", () => {}); // `connect` reports the error.
	try {
		await client.connect();
		return undefined;
	} catch (error) {
		return (error as Error).message;
	} finally {
		await client.end();
	}
}
