import { readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { operationsOf } from "../harness/api-description.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";
import { describeWith, installedPath, outputOf } from "./installed-programs.ts";

const GENERATOR = installedPath("node_modules/@hey-api/openapi-ts/bin/run.js");
const LINTER = installedPath("node_modules/@redocly/cli/bin/cli.js");
const COMPILER = installedPath("node_modules/typescript/bin/tsc");

/** A program that uses only the generated methods and types, without a cast or a header of its own. */
const programFor = (url: string, token: string): string => `
import * as api from "./client";
import { client } from "./client/client.gen";

client.setConfig({ baseUrl: "${url}", auth: ({ scheme }) => (scheme === "bearer" ? "${token}" : undefined) });
const throwOnError = true;

async function main() {
	await api.postV2Write({ body: "climate,room=lab temperature=20.5", throwOnError });
	await api.postSensorsByIdData({ path: { id: "belt" }, body: { heartrate: 70 }, throwOnError });
	const listed = await api.getSensors({ throwOnError });
	const sensors: api.SensorSummary[] = listed.data.sensors;

	const table = new Blob(["time,temp\\n1700000000000,20\\n1700000001000,21\\n"]);
	const imported = await api.postImports({ body: table, query: { name: "attic.csv", wait: 60 }, throwOnError });
	const stored: api.Import = imported.data.import;
	const exported = await api.getExport({ query: { sensors: [stored.sensors[0].sensor_id] }, throwOnError });

	const created = await api.postRooms({ body: { name: "Studio" }, throwOnError });
	const sound = new Blob([new Uint8Array([0, 255, 128, 10])]);
	const path = { id: created.data.room.id };
	const uploaded = await api.postRoomsByIdFiles({ path, body: sound, query: { name: "a.mp3" }, throwOnError });

	const refused = await api.getSensorsById({ path: { id: "unknown" } });
	const error: api.ErrorResponse | undefined = refused.error;

	console.log(JSON.stringify({
		sensors: sensors.map(({ sensor_id }) => sensor_id).sort(),
		samples: stored.samples,
		table: exported.data,
		soundUrl: uploaded.data.url,
		error: error?.error,
	}));
}

main().catch((error) => console.log(JSON.stringify({ failure: error, text: String(error) })));
`;

describeWith(GENERATOR, "the OpenAPI description", () => {
	let directory: string;
	let server: TestServer;
	beforeAll(async () => {
		directory = temporaryDirectory();
		server = await TestServer.launch({ ...AUTH_REQUIRED, SIMULATOR_ENABLED: "true" });
		const { body } = await server.request("/api/openapi.json");
		writeFileSync(path.join(directory, "openapi.json"), JSON.stringify(body));
	});
	afterAll(async () => {
		await server?.stop();
		rmSync(directory, { recursive: true });
	});

	const env = { REDOCLY_TELEMETRY: "off", REDOCLY_SUPPRESS_UPDATE_NOTICE: "true" };
	const run = (...args: string[]) => outputOf(process.execPath, args, { cwd: directory, env });

	it("conforms to the specification according to Redocly", async () => {
		expect(await run(LINTER, "lint", "--extends=spec", "--format=stylish", "openapi.json")).toContain(
			"is valid",
		);
	});

	it("yields a client that compiles, has a method for every operation, and sends files and line protocol", async () => {
		await run(GENERATOR, "--input", "./openapi.json", "--output", "client", "--no-log-file");
		const methods = readFileSync(path.join(directory, "client/sdk.gen.ts"), "utf8");
		const ids = (await operationsOf(server)).map(({ operationId }) => operationId);
		expect(ids.filter((id) => !methods.includes(`export const ${id} =`))).toEqual([]);

		const ann = await Caller.user(server);
		const { token } = await ann.ok("POST", "/api/me/tokens", { name: "Generated client" });
		writeFileSync(path.join(directory, "program.ts"), programFor(server.url, token));
		await run(COMPILER, "--strict", "--skipLibCheck", "--module", "node20", "--outDir", "out", "program.ts");
		const result = JSON.parse(await run("out/program.js"));
		expect(result).toEqual({
			sensors: ["belt", "climate/lab"],
			samples: 2,
			table: expect.stringMatching(/,20\r?\n.*,21\r?\n$/),
			soundUrl: expect.any(String),
			error: "sensor_not_found",
		});
		const sound = await fetch(server.url + result.soundUrl, {
			headers: { authorization: `Bearer ${token}` },
		});
		expect([...(await sound.bytes())]).toEqual([0, 255, 128, 10]);
	});
});
