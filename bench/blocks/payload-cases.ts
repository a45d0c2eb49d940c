import { gzipSync } from "node:zlib";
import { LIMITS } from "@sensocto/protocol";
import { connectAsync, ErrorWithSubackPacket } from "mqtt";
import { fill, outcomeOf, type Rig, slowJson, times } from "./rig.ts";

const BYTES = LIMITS.bodyBytes - 1_000;

/** The largest payload that the server reads on its main thread. */
const INLINE_BYTES = 16_000;

const START = Date.UTC(2024, 0);

/** Payloads of this size in each format. Those in the first record must be accepted. */
function payloads(bytes: number): [valid: Record<string, string>, other: Record<string, string>] {
	const rows = 249_000;
	const valid = {
		CSV: `time,a,b,c\n${fill(bytes, (n) => `${START + n},1,2,3`, "\n", rows)}`,
		"CSV of 250 columns": `${times(250, (n) => `c${n}`)}\n${fill(bytes - 1_500, () => times(250, () => 1).join(), "\n")}`,
		"JSON rows": `[${fill(bytes, (n) => `{"t":${START + n},"a":{"b":1}}`, ",", rows / 2)}]`,
		"JSON samples": `{"a":[${fill(bytes, () => "1", ",", 990_000)}]}`,
		measurements: `[${fill(bytes, (n) => `{"attribute_id":"a","payload":1,"timestamp":${START + n}}`)}]`,
		"ECG chunks": `[${fill(bytes, (n) => `{"attribute_id":"ecg","payload":[${times(150, () => 1)}],"timestamp":${START + 1_000 * n}}`, ",", 6_000)}]`,
		NDJSON: fill(bytes, (n) => `{"time":${START + n},"a":1}`, "\n", rows),
		SenML: `[{"bt":${START / 1_000},"n":"a","v":1},${fill(bytes, (n) => `{"n":"a","t":${n + 1},"v":1}`, ",", rows)}]`,
		"line protocol": fill(bytes, (n) => `m a=1,b=2 ${START + n}`, "\n", rows),
	};
	const other = {
		columns: `{"t0":${START},"columns":{"a":{"dt":1,"v":[${fill(bytes, () => "1", ",", 990_000)}]}}}`,
		"form fields": fill(bytes, (n) => `f${n}=1`, "&", 20_000),
		"tiny records": `[${fill(bytes, () => '{"a":[1]}', ",", rows / 2)}]`,
		"structured values": `{${times(15, (k) => `"s${k}":[${fill(bytes / 16, () => "{}", ",", 16_000)}]`)}}`,
		"text with spaces": `a${" ".repeat(bytes)}b\nc`,
		...slowJson(bytes),
	};
	return [valid, other];
}

export async function httpCases(rig: Rig): Promise<void> {
	const group = "HTTP data";
	if (!rig.selects(group)) return;
	let serial = 0;
	const post = (body: string | Buffer, path = `/api/sensors/http-${serial++}/data`) =>
		rig.send("POST", path, Buffer.from(body));
	const accepted = async (...request: Parameters<typeof post>): Promise<void> => {
		const reply = await post(...request);
		if (reply.status >= 300) throw new Error(`rejected: ${JSON.stringify(reply.body).slice(0, 300)}`);
	};
	for (const bytes of [INLINE_BYTES, BYTES]) {
		const [valid, other] = payloads(bytes);
		for (const [name, body] of Object.entries(valid))
			await rig.measure(group, `${name}, ${bytes} bytes`, () => accepted(body), bytes === BYTES);
		for (const [name, body] of Object.entries(other))
			await rig.measure(group, `${name}, ${bytes} bytes`, async () => outcomeOf(await post(body)));
	}
	const query = fill(15_000, (n) => `f${n}=1`, "&", 250);
	await rig.measure(group, "values in the query", async () =>
		outcomeOf(await rig.send("GET", `/api/sensors/query/data?${query}`)),
	);
	const compressed = gzipSync(payloads(BYTES)[0].CSV!);
	await rig.measure(group, "gzip", () => accepted(compressed), true);
	for (const path of ["/write", "/api/v2/write"])
		await rig.measure(
			group,
			`1 000 sensors to ${path}`,
			() =>
				accepted(
					fill(BYTES, (n) => `m,s=${n % 1_000} a=1 ${START + n}`, "\n"),
					path,
				),
			true,
		);
	await rig.measure(group, "a long statement to /query", () =>
		accepted(`q=CREATE+DATABASE+${"x".repeat(16_000)}`, "/query"),
	);
	const topic = "/api/sensors/mapped/data";
	for (let n = 0; n < 1_000; n++)
		await rig.ok("POST", "/api/message-mappings", {
			topic,
			path: `$.x.f${n}`,
			sensor_id: `mapped-${n % 20}`,
			attribute_id: `a${n}`,
		});
	for (const count of [1_000, 19_000]) {
		const body = `{"x":{"n":1,${times(count, (n) => `"f${n}":"text"`)}}}`;
		await rig.measure(group, `${count} fields through 1 000 mappings`, () => accepted(body, topic), true);
	}
}

export async function mqttCases(rig: Rig): Promise<void> {
	const group = "MQTT";
	if (!rig.selects(group)) return;
	const client = await connectAsync(`mqtt://127.0.0.1:${rig.mqttPort}`, {
		username: "bench",
		password: rig.token,
		reconnectPeriod: 0,
	});
	const publish = (topic: string, payload: string, retain = false) =>
		client.publishAsync(topic, payload, { qos: 1, retain });
	try {
		const [valid, other] = payloads(BYTES);
		await rig.measure(group, "CSV", (turn) => publish(`sensocto/mqtt-${turn}`, valid.CSV!), true);
		await rig.measure(
			group,
			"retained rows",
			() => publish("sensocto/retained", valid["JSON rows"]!, true),
			true,
		);
		for (const topic of ["sensocto/m/join", "sensocto/m/value", "zigbee2mqtt/m", "unknown"])
			await rig.measure(group, `distinct keys to ${topic}`, () => publish(topic, other["distinct keys"]!));
		await rig.measure(group, "5 000 messages in one burst", async () => {
			for (let n = 0; n < 5_000; n++) client.publish("sensocto/burst", `a=${n}&b=2`);
			await publish("sensocto/burst", "a=1");
		});
		const components = times(5_000, (n) => [`c${n}`, { p: "sensor", val_tpl: `{{ value_json.f${n} }}` }]);
		const device = JSON.stringify({
			dev: { ids: "d" },
			stat_t: "state",
			cmps: Object.fromEntries(components),
		});
		await rig.measure(group, "discovery of 5 000 entities", () =>
			publish("homeassistant/device/d/config", device),
		);
		for (const count of [1_400, 19_000])
			await rig.measure(group, `state with ${count} fields`, () =>
				publish("state", `{${times(count, (n) => `"f${n}":1`)}}`),
			);
		// The earlier cases leave more signals behind than one subscriber may select, so the server can reject this.
		const subscribe = () =>
			client.subscribeAsync("sensocto/#").catch((error) => {
				if (!(error instanceof ErrorWithSubackPacket)) throw error;
				return "rejected";
			});
		await rig.measure(group, "subscription to everything", subscribe, true);
		await rig.measure(group, "25 000 filters", () => client.unsubscribeAsync(times(25_000, (n) => `f/${n}`)));
	} finally {
		await client.endAsync(true);
	}
}
