import { CHIRPSTACK } from "./chirpstack.ts";
import { DAVIS } from "./davis.ts";
import { ESPHOME } from "./esphome.ts";
import type { DeviceTopic, Family } from "./family.ts";
import { HEALTH_AUTO_EXPORT } from "./health-auto-export.ts";
import { HELIUM } from "./helium.ts";
import { MESHTASTIC } from "./meshtastic.ts";
import { OWNTRACKS } from "./owntracks.ts";
import { RTL_433 } from "./rtl-433.ts";
import { SENSOR_COMMUNITY } from "./sensor-community.ts";
import { SHELLY } from "./shelly.ts";
import { TASMOTA } from "./tasmota.ts";
import { THINGS_STACK } from "./things-stack.ts";
import { WEATHER_STATION } from "./weather-station.ts";
import { ZIGBEE2MQTT } from "./zigbee2mqtt.ts";

/** The known device families, in the order in which their topics and recipes are tried. */
export const FAMILIES: readonly Family[] = [
	TASMOTA,
	ZIGBEE2MQTT,
	ESPHOME,
	SHELLY,
	OWNTRACKS,
	THINGS_STACK,
	CHIRPSTACK,
	HELIUM,
	RTL_433,
	MESHTASTIC,
	DAVIS,
	HEALTH_AUTO_EXPORT,
	SENSOR_COMMUNITY,
	WEATHER_STATION,
];

/** The topics of all families, followed by the status topic that many other devices use. */
export const DEVICE_TOPICS: readonly DeviceTopic[] = [
	...FAMILIES.flatMap(({ topics = [] }) => topics),
	{ pattern: /^(?<sensor>.+)\/(?:status|online|availability)$/, kind: "status" },
];
