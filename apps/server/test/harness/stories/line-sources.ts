import { type Message, NOW, type Reading, type Source } from "./story.ts";

/** Formats the value of a field. */
export const fieldOf = (value: Reading["value"]): string => JSON.stringify(value);

const write = (line: string): Message[] => [
	{ path: "/write?db=home&precision=ms", payload: `${line} ${NOW}` },
];

/** Writers of line protocol. */
export const LINE_SOURCES: Readonly<Record<string, Source>> = {
	"InfluxDB 1":
		({ id, quantity }) =>
		({ isNeighbour, value }) =>
			write(`${id},room=${isNeighbour ? "hall" : "lab"} ${quantity.name}=${fieldOf(value)}`),

	"InfluxDB 2 with a unit as a tag":
		({ id, quantity }) =>
		({ isNeighbour, unit, value }) => [
			{
				path: "/api/v2/write?org=home&bucket=home",
				payload: `${quantity.name},${isNeighbour ? "room" : "host"}=${id},unit=${unit} value=${fieldOf(value)}`,
			},
		],

	"InfluxDB with names that resemble secrets": ({ id, quantity }, rng) => {
		const field = rng.pick(["key", "auth", "auth_str", "token_str", "session_str"]);
		return ({ isNeighbour, value }) => {
			const page = `/chart?key\\=${isNeighbour ? "hall" : "living_room"}_CO2_level_today`;
			return write(`${id},page=${page} ${quantity.name}=${fieldOf(value)},${field}="ok"`);
		};
	},

	"Home Assistant's InfluxDB integration": ({ id, quantity }, rng) => {
		const isNamedByUnit = rng.chance(0.7);
		return ({ isNeighbour, unit, value }) => {
			const domain = isNeighbour ? "number" : "sensor";
			const measurement = isNamedByUnit ? unit : `${domain}.${id}`;
			const fields = [
				`device_class_str="${quantity.name}"`,
				'friendly_name_str="Cabinet"',
				...(isNamedByUnit ? [] : [`unit_of_measurement_str="${unit}"`]),
				`${typeof value === "number" ? "value" : "state"}=${fieldOf(value)}`,
			];
			return write(`${measurement},domain=${domain},entity_id=${id} ${fields}`);
		};
	},

	"Home Assistant's attributes": ({ id, quantity }, rng) => {
		const domain = rng.pick(["weather", "climate"]);
		return ({ isNeighbour, unit, value }) => {
			const entity = isNeighbour ? `${id}_2` : id;
			const fields = [
				'state="auto"',
				`${quantity.name}${typeof value === "number" ? "" : "_str"}=${fieldOf(value)}`,
				...(domain === "weather" ? [`${quantity.name}_unit_str="${unit}"`] : []),
			];
			return write(`${domain}.${entity},domain=${domain},entity_id=${entity} ${fields}`);
		};
	},
};
