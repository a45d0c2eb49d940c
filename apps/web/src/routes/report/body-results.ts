import type { Measures } from "@sensocto/protocol/schemas";
import type { ReportPerson } from "./earlier-results.ts";

const has = (person: ReportPerson, key: keyof Measures): boolean =>
	person.phases.some((phase) => phase[key].problem !== "no_data");

/** Whether a person's heart was measured in any phase, with or without a result. */
export const hasHeart = (person: ReportPerson): boolean => has(person, "heart_rate") || has(person, "rmssd");

/** Whether a person's heart or breathing was measured in any phase. */
export const hasBody = (person: ReportPerson): boolean => hasHeart(person) || has(person, "breathing_rate");
