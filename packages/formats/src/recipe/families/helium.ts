import type { Family } from "./family.ts";

/** The console of the Helium network. */
export const HELIUM: Family = {
	recipes: [
		{
			when: { dev_eui: true, hotspots: true },
			rows: { path: "decoded.payload" },
			sensor: { fields: ["dev_eui"], name_field: "name" },
			time: { first_of: ["reported_at"] },
		},
	],
	examples: [
		{
			topic: "/hub",
			payload: { dev_eui: "A1", hotspots: [{ rssi: -90 }], decoded: { payload: { level: 31 } } },
			signals: ["hub/A1 level 31"],
		},
	],
};
