import { fieldOf } from "./line-sources.ts";
import { NOW, type Reading, type Source } from "./story.ts";
import { chirpStackUplink, thingsStackUplink } from "./uplinks.ts";

/** Returns a source that posts a body to its sensor. */
const posting =
	(bodyOf: (name: string, reading: Reading) => string | object): Source =>
	({ id, quantity }) =>
	(reading) => {
		const body = bodyOf(quantity.name, reading);
		return [
			{ path: `/api/sensors/${id}/data`, payload: typeof body === "string" ? body : JSON.stringify(body) },
		];
	};

const placeOf = ({ isNeighbour }: Reading): string => (isNeighbour ? "hall" : "lab");

const cellOf = (value: Reading["value"]): string =>
	String(value).includes('"') ? `"${String(value).replaceAll('"', '""')}"` : String(value);

/** Bodies of the data route. */
export const HTTP_SOURCES: Readonly<Record<string, Source>> = {
	"JSON object": posting((name, { isNeighbour, value }) =>
		isNeighbour ? { data: { [name]: value } } : { [name]: value },
	),

	"JSON with a device and a unit": posting((name, reading) => ({
		device: placeOf(reading),
		[name]: reading.value,
		[`${name}_unit`]: reading.unit,
	})),

	"nested JSON": posting((name, reading) => ({
		[placeOf(reading)]: { [name]: { value: reading.value, unit: reading.unit } },
	})),

	"JSON records": posting((name, { isNeighbour, unit, value }) => [
		...(isNeighbour ? [{ name: "uptime", value: 7, unit: "s" }] : []),
		{ name, value, unit },
	]),

	measurement: posting((name, { isNeighbour, value }) => ({
		attribute_id: isNeighbour ? name.toUpperCase() : name,
		payload: value,
	})),

	SenML: posting((name, reading) => [
		{
			n: `${placeOf(reading)}/${name}`,
			u: reading.unit === "°C" ? "Cel" : reading.unit,
			[typeof reading.value === "number" ? "v" : "vs"]: reading.value,
		},
	]),

	form: posting((name, reading) =>
		new URLSearchParams({ device: placeOf(reading), [name]: String(reading.value) }).toString(),
	),

	CSV: posting(
		(name, reading) =>
			`time,device,${name} [${reading.unit}]\n${NOW},${placeOf(reading)},${cellOf(reading.value)}\n`,
	),

	"CSV with units in its cells": posting(
		(name, { unit, value }) =>
			`time;${name}\n${NOW};${typeof value === "number" ? `${value} ${unit}` : cellOf(value)}\n`,
	),

	"line protocol for one sensor": posting(
		(name, reading) => `climate,room=${placeOf(reading)} ${name}=${fieldOf(reading.value)}`,
	),

	"webhook of The Things Stack": posting((name, reading) =>
		thingsStackUplink(placeOf(reading), { [name]: reading.value }),
	),

	"webhook of ChirpStack with a list of readings": posting((name, { isNeighbour, value }) =>
		chirpStackUplink("cafe", {
			messages: [
				...(isNeighbour ? [[{ "Battery(%)": 96 }]] : []),
				[{ measurementId: "4097", measurementValue: value, type: name }],
			],
		}),
	),
};
