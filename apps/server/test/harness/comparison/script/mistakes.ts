import type { ComparedServer } from "../compared-server.ts";
import type { Body } from "../recording-client.ts";
import { importFile } from "./daily-imports.ts";

const UNKNOWN_ID = "00000000-0000-4000-8000-000000000000";
const SENSOR = "/api/sensors/clumsy";

const REQUESTS: readonly (readonly [method: string, route: string, body?: Body])[] = [
	["POST", `${SENSOR}/data`, { level: 1, note: "text" }],
	["POST", `${SENSOR}/data`, { heartrate: 70 }],
	["POST", `${SENSOR}/data`, { heartrate: "fast", temp: 20 }],
	["POST", `${SENSOR}/data`, ""],
	["POST", `${SENSOR}/data`, '{"level": 1'],
	["POST", `${SENSOR}/data`, "<level>1</level>"],
	["POST", `${SENSOR}/data`, { level: "1,234" }],
	["POST", `${SENSOR}/data`, { time: "16:35", level: 2 }],
	["POST", `${SENSOR}/data`, "time,level\nnoon,3"],
	["POST", `${SENSOR}/data?provenance=fake`, { level: 4 }],
	["POST", `${SENSOR}/data?token=wrong`, { level: 5 }],
	["PUT", `${SENSOR}/data`, { level: 6 }],
	["POST", "/write", "clumsy level=7\nclumsy level=\n"],
	["POST", "/write?precision=days", "clumsy level=8"],
	["GET", "/api/sensor/clumsy"],
	["GET", "/api/sensors/nobody"],
	["GET", `${SENSOR}/attributes/nothing/history`],
	["GET", `${SENSOR}/attributes/level/history?from=2000&to=1000`],
	["GET", `${SENSOR}/attributes/level/history?from=yesterday`],
	["GET", `${SENSOR}/attributes/level/history?max_points=0`],
	["GET", `${SENSOR}/analysis/hrv`],
	["GET", "/api/export"],
	["GET", "/api/export?sensors=nobody"],
	["GET", "/api/export?sensors=clumsy&format=xlsx"],
	["GET", "/api/export?sensors=clumsy&format=gpx"],
	["GET", "/api/export?sensors=clumsy&format=rr"],
	["GET", "/api/export?sensors=clumsy&attributes=nothing"],
	["GET", "/api/stream?sensors=nobody"],
	["PATCH", SENSOR, { mac_address: "none" }],
	["PUT", `${SENSOR}/recipe`, { recipe: { version: 2 } }],
	["POST", `${SENSOR}/samples/shift`, { by_ms: 0 }],
	["POST", `${SENSOR}/samples/shift`, { from: 1_000, to: 2_000, by_ms: 1_000 }],
	["POST", `${SENSOR}/samples/missing`, { attribute: "level" }],
	["POST", `${SENSOR}/restore`, {}],
	["POST", "/api/me/thresholds", { sensor_id: "nobody", above: 1 }],
	["POST", "/api/me/thresholds", { sensor_id: "clumsy", attribute_id: "note", above: 1 }],
	["POST", "/api/me/thresholds", { sensor_id: "clumsy", attribute_id: "level", webhook: "my hook" }],
	["DELETE", `/api/me/thresholds/${UNKNOWN_ID}`],
	["POST", "/api/rooms", {}],
	["POST", "/api/rooms/join", { code: "WRONG234" }],
	["GET", `/api/rooms/${UNKNOWN_ID}`],
	[
		"POST",
		"/api/rooms/00000000-0000-8000-8000-000000000001/sessions",
		{ name: "Lobby", plan: [{ name: "A" }] },
	],
	["GET", `/api/reports/${UNKNOWN_ID}`],
	["GET", `/api/imports/${UNKNOWN_ID}`],
	["PATCH", `/api/recordings/${UNKNOWN_ID}`, { ended: true }],
	["POST", "/api/replays", { sensors: ["nobody"] }],
];

const FILES = {
	"empty.csv": "",
	"letter.txt": "Dear reader,\nthis is no recording.\n",
	"ambiguous.csv": "date,level\n01/02/2024 10:00,1\n01/02/2024 11:00,2\n",
	"untimed.csv": "left,right\n5,3\n2,4\n7,1\n",
};

/** Makes the mistakes of a person who writes their first script. */
export async function mistakes(server: ComparedServer): Promise<void> {
	const client = server.client("mistake").mayFail;
	for (const [method, route, body] of REQUESTS) await client.send(method, route, body);
	for (const [name, content] of Object.entries(FILES)) await importFile(client, name, content);
	await importFile(client, "into-a-device.csv", "time,level\n1700000000,1\n1700000060,2\n", {
		sensor: "clumsy",
	});
	await client.about("through a proxy").with({ "x-forwarded-for": "192.0.2.7" }).get(SENSOR);
}
