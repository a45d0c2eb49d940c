import { BoardStream } from "@sensocto/boards";
import { SensoctoSocket } from "@sensocto/client";
import mqtt from "mqtt";
import { expect } from "vitest";
import type { TestServer } from "../../launch-server.ts";
import type { Round, Sent } from "./devices.ts";

/** The server that receives the rounds. */
export interface Target {
	readonly server: TestServer;
	readonly mqttPort: number;
}

/** One way of sending a device's rounds to the sensor `id`. */
export interface Way {
	send(target: Target, id: string, rounds: readonly Round[]): Promise<unknown>;
	/** Set if a unit is part of a signal's name or pattern, so that another unit is another signal anyway. */
	readonly hasFixedUnits?: true;
	/** Set if the rounds get their arrival times. They cannot be retried then. */
	readonly isUndated?: true;
	/** Returns the sensors that must each hold the device's signals. Default: `id`. */
	sensorsOf?(id: string): string[];
}

const after = ({ text, unit }: Sent) => (unit === undefined ? text : `${text} ${unit}`);
const wrapped = ({ text, unit }: Sent) => ({ value: Number(text), unit });
const titled = ({ name, unit }: Sent) => (unit === undefined ? name : `${name} (${unit})`);
const fields = ({ values }: Round, write: (sent: Sent) => unknown) =>
	Object.fromEntries(values.map((sent) => [sent.name, write(sent)]));

/** Writes a date with the offset of a zone that is half an hour off the others. */
const inIndia = (time: number) => new Date(time + 19_800_000).toISOString().replace("Z", "+05:30");

const table = (rounds: readonly Round[], title: (sent: Sent) => string, cell: (sent: Sent) => string) =>
	[
		["time", ...rounds[0]!.values.map(title)],
		...rounds.map(({ time, values }) => [inIndia(time), ...values.map(cell)]),
	].join("\n");

async function post({ server }: Target, path: string, body: BodyInit): Promise<string> {
	const response = await fetch(server.url + path, { method: "POST", body });
	const text = await response.text();
	expect(response.ok, text).toBe(true);
	return text;
}

async function postEach(target: Target, id: string, bodies: readonly unknown[]): Promise<void> {
	for (const body of bodies) await post(target, `/api/sensors/${id}/data`, JSON.stringify(body));
}

async function upload(target: Target, id: string, text: string): Promise<void> {
	const form = new FormData();
	form.set("sensor", id);
	form.set("file", new Blob([text]), "log.csv");
	const reply = await post(target, "/api/imports?wait=60", form);
	expect(JSON.parse(reply).import.state, reply).toBe("done");
}

async function onSocket({ server }: Target, use: (socket: SensoctoSocket) => Promise<void>): Promise<void> {
	const socket = new SensoctoSocket(server.url);
	socket.connect();
	await use(socket).finally(() => socket.close());
}

function onChannel(
	target: Target,
	id: string,
	attributes: object,
	events: [string, object][],
): Promise<void> {
	return onSocket(target, async (socket) => {
		const channel = socket.channel(`sensor:${id}`, { sensor_id: id, attributes });
		await channel.join();
		for (const [event, payload] of events) channel.send(event, payload);
		await channel.push("ping", {});
	});
}

/** Every way in, by name. */
export const WAYS: Readonly<Record<string, Way>> = {
	"JSON with units after the numbers": {
		send: (target, id, rounds) =>
			postEach(
				target,
				id,
				rounds.map((round) => ({ time: inIndia(round.time), ...fields(round, after) })),
			),
	},
	"JSON with a record for each value": {
		send: (target, id, rounds) =>
			postEach(target, id, [
				rounds.flatMap(({ time, values }) =>
					values.map((sent) => ({ time, name: sent.name, ...wrapped(sent) })),
				),
			]),
	},
	"JSON of two devices in one message": {
		send: (target, id, rounds) =>
			postEach(
				target,
				id,
				rounds.map((round) =>
					["north", "south"].map((device) => ({ device, time: round.time, ...fields(round, wrapped) })),
				),
			),
		sensorsOf: (id) => [`${id}/north`, `${id}/south`],
	},
	"a posted table": {
		send: (target, id, rounds) =>
			post(
				target,
				`/api/sensors/${id}/data`,
				table(rounds, ({ name }) => name, after),
			),
	},
	"line protocol": {
		hasFixedUnits: true,
		send(target, id, rounds) {
			const field = (sent: Sent) => `${titled(sent).replace(" ", "\\ ")}=${sent.text}`;
			const lines = rounds.map(({ time, values }) => `${id} ${values.map(field)} ${time}`);
			return post(target, "/write?precision=ms", lines.join("\n"));
		},
	},
	"MQTT with a topic for each value": {
		async send({ mqttPort }, id, rounds) {
			const client = await mqtt.connectAsync(`mqtt://127.0.0.1:${mqttPort}`);
			for (const { time: timestamp, values } of rounds)
				for (const sent of values)
					await client.publishAsync(
						`sensocto/${id}/${sent.name}`,
						JSON.stringify({ ...wrapped(sent), timestamp }),
						{
							qos: 1,
						},
					);
			await client.endAsync();
		},
	},
	"a channel with units after the numbers": {
		send: (target, id, rounds) =>
			onChannel(
				target,
				id,
				{},
				rounds.map((round) => ["data", { data: fields(round, after), timestamp: inIndia(round.time) }]),
			),
	},
	"a channel's fast path with declared units": {
		send: (target, id, rounds) =>
			onChannel(
				target,
				id,
				fields(rounds[0]!, ({ unit }) => ({ unit })),
				rounds.flatMap(({ time: timestamp, values }) =>
					values.map(({ name, text }): [string, object] => [
						"measurement",
						{ attribute_id: name, payload: Number(text), timestamp },
					]),
				),
			),
	},
	"a file with units in its header": {
		send: (target, id, rounds) =>
			upload(
				target,
				id,
				table(rounds, titled, ({ text }) => text),
			),
	},
	"a file with units in its cells": {
		send: (target, id, rounds) =>
			upload(
				target,
				id,
				table(rounds, ({ name }) => name, after),
			),
	},
	"a board": {
		hasFixedUnits: true,
		isUndated: true,
		send: (target, id, rounds) =>
			onSocket(target, async (socket) => {
				const board = new BoardStream(
					socket,
					{ sensorId: id, sensorName: id, connectorType: "cli", send: async () => {} },
					() => {},
				);
				await board.open();
				const lines = rounds.map(({ values }) =>
					values.map((sent) => `${sent.name}: ${after(sent)}`).join(", "),
				);
				board.write(Buffer.from(`Ready\n${lines.join("\n")}\n`));
				await board.finish();
				await board.close();
			}),
	},
};
