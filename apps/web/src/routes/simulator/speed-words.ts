import { significantText } from "../../text/number-text.ts";

/** A speed as it is written: "0.25×", "4×". */
export function speedText(speed: number): string {
	return `${significantText(speed, 3)}×`;
}

/** What a speed does, for people who have never seen the simulator. */
export function speedWords(speed: number): string {
	if (speed === 1) return "Signals run as in life.";
	const pace = { 0.25: "at a quarter of their pace", 0.5: "at half their pace" }[speed];
	const faster = speed > 1 ? `${significantText(speed, 3)} times as fast as in life` : undefined;
	return `Signals run ${faster ?? pace ?? `at ${speedText(speed)} their pace`}; samples keep their rates.`;
}
