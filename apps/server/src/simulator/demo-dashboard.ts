import type { NewView } from "@sensocto/protocol/schemas";

const signal = (sensor: string, attribute_id: string) => ({ sensor_id: `demo-${sensor}`, attribute_id });

/** Shows each common kind of lane, with sensors of the scenario `demo`. */
export const DEMO_DASHBOARD: NewView = {
	name: "Demo dashboard",
	window_ms: 15_000,
	lanes: [
		{ ...signal("person-1", "heartrate"), title: "Heart rate", show: "value", width: 1 },
		{
			...signal("greenhouse", "temperature"),
			title: "Greenhouse",
			show: "gauge",
			width: 1,
			min: 10,
			max: 40,
		},
		{ ...signal("greenhouse", "humidity"), title: "Humidity", show: "bar", width: 1, min: 0, max: 100 },
		{ ...signal("greenhouse", "fan"), title: "Fan", width: 1 },
		{ ...signal("person-1", "ecg"), title: "ECG", width: 3 },
		{ ...signal("person-1", "hrv"), title: "Heart rate variability", show: "value", width: 1 },
		{
			...signal("person-1", "respiration"),
			overlays: [signal("person-2", "respiration"), signal("person-3", "respiration")],
			width: 3,
		},
		{ ...signal("person-5", "spo2"), title: "Blood oxygen", show: "gauge", width: 1, min: 80, max: 100 },
	],
};
