import type { Family } from "./family.ts";

/** The Health Auto Export app. Each metric states its unit. */
export const HEALTH_AUTO_EXPORT: Family = {
	recipes: [{ when: { "data.metrics.0.units": true } }],
	examples: [
		{
			topic: "/me",
			payload: {
				data: {
					metrics: [{ name: "weight", units: "kg", data: [{ date: "2027-01-15 07:00:00 +0000", qty: 70 }] }],
				},
			},
			signals: ["me weight 70 kg"],
		},
	],
};
