import { VENDORS, type Vendor } from "@sensocto/formats/messages";

/** A family of topics on which devices publish with their default settings. */
export interface DeviceTopic {
	/**
	 * The group `sensor` is the sensor's id. With a group `device`, the sensor is a gateway to that device. With a group
	 * `signal`, the payload is that signal's value; otherwise it must be a JSON object.
	 */
	readonly pattern: RegExp;
	/** A status topic reports whether the device is online. A service topic carries commands, logs or settings. */
	readonly kind?: "status" | "service";
	readonly vendor?: Vendor;
	/** Whether the device also publishes these values on another topic by default. */
	readonly isCopy?: true;
}

/** Tasmota's prefix comes before the device name by default, but may follow it. */
const tasmota = (last: string, topic: Omit<DeviceTopic, "pattern">): DeviceTopic[] =>
	[`^(?:tele|stat)/(?<sensor>.+)/(?:${last})$`, `^(?<sensor>.+)/(?:tele|stat)/(?:${last})$`].map(
		(source) => ({
			...topic,
			pattern: new RegExp(source),
		}),
	);

/** ESPHome's state topics: the component type, followed by the attribute id. */
export const ESPHOME_STATE =
	/^(?<sensor>.+)\/(?:sensor|binary_sensor|text_sensor|switch|light|fan|number|select|cover|lock|valve)\/(?<signal>[^/]+)\/state$/;

/** The first entry that matches both the topic and the kind of payload applies. */
export const DEVICE_TOPICS: readonly DeviceTopic[] = [
	...tasmota("LWT", { kind: "status" }),
	...tasmota("SENSOR", { vendor: VENDORS.tasmotaSensor }),
	...tasmota("STATE", { vendor: VENDORS.tasmotaState }),
	...tasmota("INFO\\d", { kind: "service" }),
	...tasmota("[A-Z]+\\d*", { vendor: VENDORS.tasmotaResult }),
	...tasmota("(?<signal>POWER\\d*)", {}),
	{ pattern: /^tasmota\/discovery\/|^cmnd\//, kind: "service" },

	{ pattern: /^(?<sensor>zigbee2mqtt)\/bridge\/state$/, kind: "status" },
	{ pattern: /^(?<sensor>zigbee2mqtt)\/(?<device>.+)\/availability$/, kind: "status" },
	{ pattern: /^zigbee2mqtt\/(?:bridge\/|.+\/[gs]et(?:\/[^/]+)?$)/, kind: "service" },
	{ pattern: /^(?<sensor>zigbee2mqtt)\/(?<device>.+)$/, vendor: VENDORS.zigbee2mqtt },

	{ pattern: ESPHOME_STATE, vendor: VENDORS.esphome },

	{ pattern: /^shellies\/(?<sensor>[^/]+)\/online$/, kind: "status" },
	{ pattern: /^shellies\/(?:.+\/)?(?:announce|command|set|info)$/, kind: "service" },
	{ pattern: /^shellies\/(?<sensor>[^/]+)\/(?:sensor\/)?(?<signal>.+)$/, vendor: VENDORS.shellyGen1 },
	{ pattern: /^(?<sensor>.+)\/events\/rpc$/, vendor: VENDORS.shellyEvent },
	{
		pattern: /^(?<sensor>.+)\/status\/(?<signal>[a-z\d]+:\d+|sys|wifi|mqtt|cloud|ws|ble)$/,
		vendor: VENDORS.shellyStatus,
	},

	{ pattern: /^(?<sensor>rtl_433)\/[^/]+\/events$/, vendor: VENDORS.rtl433 },
	{
		pattern: /^(?<sensor>rtl_433)\/[^/]+\/devices\/(?<device>.+)\/(?<signal>[^/]+)$/,
		vendor: VENDORS.rtl433,
		isCopy: true,
	},
	{ pattern: /^rtl_433\/[^/]+\/states$/, kind: "service" },

	{ pattern: /^(?<sensor>owntracks\/[^/]+\/[^/]+)$/, kind: "status" },
	{ pattern: /^(?<sensor>owntracks\/[^/]+\/[^/]+)$/, vendor: VENDORS.ownTracksOther },

	{ pattern: /^(?<sensor>.+)\/(?:status|online|availability)$/, kind: "status" },
];
