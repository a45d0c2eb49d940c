import { z } from "zod";
import { integer, list } from "../../setting-kinds.ts";
import { isValidFilter } from "../payloads/topics/topic-filter.ts";

/** The value that turns off a setting whose default is on. */
const NONE = "none";

const file = z.string().min(1).optional();

/** Settings for the MQTT endpoint and for the connection to an existing broker. */
export const mqttSettings = {
	MQTT_PORT: integer(0, 65_535)
		.optional()
		.describe(
			"Port on which the server accepts MQTT clients, usually 1883. It also enables MQTT over WebSockets at `/mqtt`. Default: none.",
		),
	MQTT_TLS_PORT: integer(0, 65_535)
		.optional()
		.describe("The same for MQTT over TLS, usually 8883. Default: none."),
	MQTT_TLS_CERTIFICATE: file.describe("PEM file with the certificate chain for MQTT_TLS_PORT."),
	MQTT_TLS_KEY: file.describe(
		"PEM file with the private key of MQTT_TLS_CERTIFICATE. Default: the same file.",
	),
	MQTT_BROKER_URL: z
		.string()
		.refine(isBrokerUrl, {
			error:
				"expected mqtt://user:password@host:port, or mqtts, ws or wss; percent-encode special characters",
		})
		.optional()
		.describe(
			"URL of an existing MQTT broker whose messages the server reads, such as `mqtt://user:password@host`.",
		),
	MQTT_BROKER_TOKEN: z
		.string()
		.optional()
		.describe(
			"Access token with which the broker's messages are stored and values are published. Required with `AUTH_MODE=required`.",
		),
	MQTT_BROKER_TOPICS: list
		.refine((filters) => filters.every(isValidFilter), {
			error: "expected topic filters such as zigbee2mqtt/#,tele/+/SENSOR",
		})
		.transform((filters) => (filters.length === 0 ? ["#"] : filters.filter((filter) => filter !== NONE)))
		.describe("Topic filters to read from the broker, comma separated, or `none`. Default: all topics."),
	MQTT_BROKER_PUBLISH: list
		.refine((entries) => entries.every((entry) => isValidFilter(entry) && entry.split("/").length <= 2), {
			error: "expected entries such as belt, belt/heartrate or +/temperature",
		})
		.describe(
			"Live values to publish to the broker, as a comma-separated list of `sensor` or `sensor/attribute`; `+` matches any id. Default: none.",
		),
	MQTT_BROKER_DISCOVERY: z
		.string()
		.regex(/^[^+#]+$/, { error: "expected a topic without wildcards" })
		.default("homeassistant")
		.transform((prefix) => (prefix === NONE ? null : prefix))
		.describe("Topic prefix under which published values are announced to Home Assistant, or `none`."),
};

type MqttSettings = z.output<z.ZodObject<typeof mqttSettings>>;

/** Returns the problems of settings that depend on each other. */
export function mqttSettingProblems(settings: MqttSettings, authMode: "open" | "required"): string[] {
	const problems: string[] = [];
	if (settings.MQTT_TLS_PORT !== undefined && settings.MQTT_TLS_CERTIFICATE === undefined)
		problems.push("MQTT_TLS_PORT: requires MQTT_TLS_CERTIFICATE, which is not set");
	if (settings.MQTT_BROKER_URL === undefined) {
		if (settings.MQTT_BROKER_PUBLISH.length > 0)
			problems.push("MQTT_BROKER_PUBLISH: requires MQTT_BROKER_URL, which is not set");
	} else if (authMode === "required" && settings.MQTT_BROKER_TOKEN === undefined)
		problems.push("MQTT_BROKER_URL: requires MQTT_BROKER_TOKEN with AUTH_MODE=required, but it is not set");
	return problems;
}

function isBrokerUrl(text: string): boolean {
	const url = URL.parse(text);
	if (url === null || !/^(mqtt|ws)s?:$/.test(url.protocol) || url.hostname === "") return false;
	try {
		decodeURIComponent(`${url.username}:${url.password}`);
		return true;
	} catch {
		return false;
	}
}
