import { type SensorSummary, writeViewQuery } from "@sensocto/protocol";
import { newViewSchema } from "@sensocto/protocol/schemas";
import { expect, it } from "vitest";
import { isViewerUrl, viewOfUrl } from "./view-of-url.ts";

const SIGNALS: Record<string, [id: string, type: string, unit: string | null][]> = {
	"a/b": [
		["battery", "battery", "%"],
		["temp", "temperature", "°C"],
		["markers", "structured", null],
	],
	c: [
		["temp", "temperature", "°C"],
		["power", "numeric", "W"],
	],
};

async function findSensor(id: string): Promise<SensorSummary | undefined> {
	const attributes = SIGNALS[id]?.map(([attribute_id, attribute_type, unit]) => ({
		attribute_id,
		attribute_type,
		unit,
		derived_from: null,
	}));
	return attributes && ({ sensor_id: id, attributes } as SensorSummary);
}

it.each([
	["/sensors/a%2Fb?window=60000", "lanes=a%2Fb/markers,a%2Fb/temp,a%2Fb/battery&window=60000"],
	["/sensors/hidden#top", "lanes=hidden/value"],
	[
		"/sensors/c?window=5000&at=1700000000000&time=elapsed&lanes=power;tall;min=0,a%252Fb/temp;filter=-x",
		"lanes=c/power;tall;min=0,a%2Fb/temp;filter=-x&window=5000&at=1700000000000&time=elapsed",
	],
	["/compare?signals=c/temp,c/power", "lanes=c/temp,c/power"],
	[
		"/compare?signals=c/temp,c/power,a%252Fb/temp,a%252Fb/markers,hidden/temp&axis=one",
		"lanes=c/temp|a%2Fb/temp,c/power,a%2Fb/markers,hidden/temp",
	],
])("converts %s", async (url, expected) => {
	const view = newViewSchema.parse(await viewOfUrl("Day", url, findSensor));
	expect([...writeViewQuery(view)].map((entry) => entry.join("=")).join("&")).toBe(expected);
});

it("keeps the wall display, and a view without signals", async () => {
	expect(await viewOfUrl(" ", "/compare?wall=1", findSensor)).toEqual({
		name: "View",
		window_ms: null,
		wall: true,
		lanes: [],
	});
});

it.each(["//example.org/compare", "/sensors/../api/me", "/settings", 7])("ignores the link %s", (url) => {
	expect(isViewerUrl(url)).toBe(false);
});
