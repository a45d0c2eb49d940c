import { execFileSync } from "node:child_process";
import path from "node:path";
import { findPython } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { calendarFile, type WeeklyEvent } from "./calendar-file.ts";

const PYTHON = findPython("icalendar", "dateutil");
const READER = path.join(import.meta.dirname, "read-calendar.test.py");

const EVENT: WeeklyEvent = {
	id: "0192d3f0-0000-7000-8000-000000000000",
	title: "Breathing practice",
	description: "10 minutes",
	url: "https://sensocto.example/?view=next#practise",
	weekdays: [1, 5],
	minuteOfDay: 19 * 60,
	minutes: 10,
	timeZone: "Europe/Berlin",
};
/** A Friday. Berlin changes to summer time on the following Sunday. */
const NOW = Date.parse("2027-03-26T12:00:00Z");

function parse(event: Partial<WeeklyEvent>, count = 3, now = NOW) {
	const input = calendarFile({ ...EVENT, ...event }, now);
	return JSON.parse(execFileSync(PYTHON!, [READER, String(count)], { input, encoding: "utf8" }));
}

it("ends each line with CRLF within 75 bytes, and splits no character", () => {
	const file = calendarFile({ ...EVENT, description: "Grüße 🫁".repeat(40) }, NOW);
	for (const line of file.split("\r\n")) {
		expect(Buffer.byteLength(line)).toBeLessThanOrEqual(75);
		expect(Buffer.from(line).toString()).toBe(line);
		expect(line).not.toMatch(/[\r\n]/);
	}
});

describe.skipIf(PYTHON === undefined)("read by Python's icalendar", () => {
	it("has one event with an alert and a link, which stays at 19:00 in summer time", () => {
		expect(parse({})).toEqual([
			{
				start: "2027-03-26T18:00:00+00:00",
				starts: ["2027-03-26T18:00:00+00:00", "2027-03-29T17:00:00+00:00", "2027-04-02T17:00:00+00:00"],
				seconds: 600,
				title: EVENT.title,
				description: `10 minutes\n${EVENT.url}`,
				url: EVENT.url,
				alerts: [0],
				errors: [],
			},
		]);
	});

	it.each(["America/St_Johns", "Australia/Lord_Howe", "Asia/Kolkata", "Pacific/Kiritimati", "UTC"])(
		"keeps the weekday and the time for three years in %s",
		(timeZone) => {
			const [{ start, starts }] = parse({ timeZone, weekdays: [0], minuteOfDay: 7 * 60 + 30 }, 156);
			const options = { timeZone, weekday: "long", hour: "2-digit", minute: "2-digit" } as const;
			const local = new Intl.DateTimeFormat("en-GB", options);
			expect(new Set(starts.map((each: string) => local.format(new Date(each))))).toEqual(
				new Set(["Sunday 07:30"]),
			);
			expect(start).toBe(starts[0]);
		},
	);

	it("starts next week if today's time has passed", () => {
		expect(parse({ weekdays: [5], minuteOfDay: 13 * 60 })[0].start).toBe("2027-04-02T11:00:00+00:00");
	});

	it("keeps a name as text", () => {
		const name = `Ärzte; a, b: "c" \\ ${"🫁".repeat(30)}\r\nEND:VEVENT\nBEGIN:VEVENT\rURL:https://other.example\u0000`;
		const text = name.replaceAll(/\r\n?/g, "\n").replace("\u0000", " ");
		expect(parse({ title: name, description: name })).toMatchObject([
			{ title: text, description: `${text}\n${EVENT.url}`, url: EVENT.url, errors: [] },
		]);
	});
});
