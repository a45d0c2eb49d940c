import { expect, it } from "vitest";
import { hasAttended, peopleAt, sinceJoining } from "./attendance.ts";

const at = (day: number): string => new Date(Date.UTC(2026, 0, day)).toISOString();
const meeting = (day: number, ...attendees: string[]) => ({
	from: at(day),
	to: at(day + 1),
	attendees,
	participants: [],
});

it("counts each person once, with or without a sensor", () => {
	const participants = [
		{ user_id: "ann", name: "", sensors: ["belt"] },
		{ user_id: null, name: "", sensors: ["ecg", "breath"] },
	];
	const session = { ...meeting(1, "ann", "bob"), participants };
	expect(peopleAt(session).size).toBe(3);
	expect(["ann", "bob", "sensor:breath", "cem"].map((id) => hasAttended(id, session))).toEqual([
		true,
		true,
		true,
		false,
	]);
});

it("leaves out the meetings before a person first joined", () => {
	const sessions = [meeting(1), meeting(8, "ann"), meeting(15), meeting(22)];
	expect(sinceJoining("bob", at(15.5), sessions)).toEqual(sessions.slice(2));
	expect(sinceJoining("ann", at(20), sessions), "after rejoining").toEqual(sessions.slice(1));
	expect(sinceJoining("bob", null, sessions)).toEqual(sessions);
});
