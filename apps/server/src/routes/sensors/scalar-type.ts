import { findAttributeType, LIMITS, NUMERIC, OTHER_NUMBER } from "@sensocto/protocol";
import { z } from "zod";

/** A type that the user gives a signal whose samples are single numbers. Parsed to its name in the catalogue. */
export const scalarType = z
	.string()
	.max(LIMITS.nameLength)
	.transform((name, context) => {
		const type = findAttributeType(name);
		// The type `numeric` would still be replaced by the type that the signal's name suggests.
		if (type?.shape === "scalar") return (type === NUMERIC ? OTHER_NUMBER : type).type;
		const message = `the signal type "${name}"; use a type of single numbers, such as ecg, ppg, rr or numeric`;
		context.addIssue({ code: "custom", message });
		return z.NEVER;
	});
