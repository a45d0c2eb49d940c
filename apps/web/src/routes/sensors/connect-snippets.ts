import micropython from "../../../../../examples/esp32/main.py?raw";
import sketch from "../../../../../examples/esp32/sensocto_board/sensocto_board.ino?raw";
import javascript from "../../../../../examples/first-device/device.mjs?raw";
import python from "../../../../../examples/first-device/device.py?raw";
import type { ShareAddresses } from "../../api/share-api.ts";

/** Example program that connects the machine running it to this server as a sensor. */
export interface ConnectSnippet {
	readonly id: string;
	readonly title: string;
	readonly run: string;
	readonly code: string;
}

/** Returns the project's complete examples, adapted to the server at `origin` (such as `http://127.0.0.1:4000`). */
export function connectSnippets(origin: string, mqtt?: ShareAddresses["mqtt"]): ConnectSnippet[] {
	const socket = `${origin.replace(/^http/, "ws")}/socket/websocket`;
	const forComputer = (program: string): string =>
		program.replace("ws://127.0.0.1:4000/socket/websocket", socket);
	return [
		{
			id: "curl",
			title: "HTTP request",
			run: "Run it in a terminal on macOS, Linux or Windows, or use any other HTTP client",
			code: `curl ${origin}/api/sensors/my-device/data -d "{\\"heartrate\\": 64}"\n`,
		},
		...(mqtt ? [mqttSnippet(origin, mqtt)] : []),
		{
			id: "javascript",
			title: "JavaScript",
			run: "Node 26, nothing to install",
			code: forComputer(javascript),
		},
		{ id: "python", title: "Python", run: "pip install websockets", code: forComputer(python) },
		{
			id: "micropython",
			title: "ESP32, MicroPython",
			run: "Enter your Wi-Fi name and password, then save the file on the board as main.py",
			code: forBoard(micropython, origin),
		},
		{
			id: "arduino",
			title: "ESP32, Arduino",
			run: "Library Manager: WebSockets by Markus Sattler, ArduinoJson by Benoit Blanchon; enter your Wi-Fi details",
			code: forBoard(sketch, origin),
		},
	];
}

/** Returns a command that publishes a value. It prefers TLS on a page that uses it. */
function mqttSnippet(
	origin: string,
	{ is_local, needs_token, port, tls_port }: ShareAddresses["mqtt"],
): ConnectSnippet {
	const { hostname, protocol } = new URL(origin);
	const isRemote = is_local && !isLoopbackOrigin(origin);
	const isEncrypted = tls_port !== null && (port === null || protocol === "https:");
	const options = [
		`-h ${isRemote ? "127.0.0.1" : hostname.replace(/^\[|\]$/g, "")}`,
		isEncrypted ? `-p ${tls_port} --tls-use-os-certs` : `-p ${port ?? 1883}`,
		...(needs_token ? ["-u device -P TOKEN"] : []),
	];
	const steps = [
		port === null &&
			tls_port === null &&
			"MQTT is off on this server. Start the server with MQTT_PORT=1883 first.",
		isRemote && "This server accepts MQTT only from its own machine.",
		needs_token && "Replace TOKEN with an access token from Settings.",
		"Any MQTT client can publish to this host, port and topic. No broker is needed.",
	];
	const code = `mosquitto_pub ${options.join(" ")} -t sensocto/my-device/temperature -m 21.5\n`;
	return { id: "mqtt", title: "MQTT", run: steps.filter(Boolean).join(" "), code };
}

/** Inserts host and port into a microcontroller example, and switches it to TLS if the server uses HTTPS. */
function forBoard(program: string, origin: string): string {
	const { hostname, port, protocol } = new URL(origin);
	const isEncrypted = protocol === "https:";
	const addressed = program
		.replace("192.168.1.20", hostname.replace(/^\[|\]$/g, ""))
		.replace(/(PORT = )4000/, `$1${port || (isEncrypted ? 443 : 80)}`);
	if (!isEncrypted) return addressed;
	return addressed
		.replace("open_connection(HOST, PORT)", "open_connection(HOST, PORT, ssl=True)")
		.replace(
			'server.begin(HOST, PORT, "/socket/websocket", "")',
			'server.beginSSL(HOST, PORT, "/socket/websocket")',
		);
}

/** Whether `origin` is a loopback address, which other machines cannot use. */
export function isLoopbackOrigin(origin: string): boolean {
	return /^(localhost|127\..*|\[::1\])$/.test(new URL(origin).hostname);
}
