import { describe, expect, it } from "vitest";
import { connectSnippets, isLoopbackOrigin } from "./connect-snippets.ts";

const codes = (origin: string): Record<string, string> =>
	Object.fromEntries(connectSnippets(origin).map(({ code, id }) => [id, code]));

describe("connectSnippets", () => {
	it("uses this server's address in every example, with TLS if the page uses it", () => {
		const open = codes("http://192.168.7.8:4100");
		expect(open.curl).toContain("http://192.168.7.8:4100/api/sensors/my-device/data");
		for (const id of ["javascript", "python"]) {
			expect(open[id]).toContain('"ws://192.168.7.8:4100/socket/websocket"');
		}
		for (const id of ["micropython", "arduino"]) {
			expect(open[id]).toMatch(/HOST = "192\.168\.7\.8";?[\s\S]*PORT = 4100\b/);
			expect(open[id]).not.toMatch(/ssl/i);
		}
		const encrypted = codes("https://example.org");
		expect(encrypted.javascript).toContain('"wss://example.org/socket/websocket"');
		expect(encrypted.micropython).toMatch(/HOST = "example.org"[\s\S]*PORT = 443\b[\s\S]*ssl=True/);
		expect(encrypted.arduino).toMatch(/PORT = 443;[\s\S]*beginSSL\(HOST, PORT/);
	});

	it("matches the MQTT example to the server's settings", () => {
		const plain = { port: 1884, tls_port: null, is_local: false, needs_token: false };
		const example = (origin: string, settings: object) =>
			connectSnippets(origin, { ...plain, ...settings }).find(({ id }) => id === "mqtt")!;
		const { code, run } = example("http://192.168.7.8:4100", {});
		expect(code).toContain("mosquitto_pub -h 192.168.7.8 -p 1884 -t sensocto/");
		expect(run).toMatch(/^Any MQTT client/);
		expect(example("https://example.org", { tls_port: 8883, needs_token: true }).code).toContain(
			"-h example.org -p 8883 --tls-use-os-certs -u device -P TOKEN",
		);
		expect(example("https://example.org", { is_local: true }).code).toContain("-h 127.0.0.1 -p 1884");
		expect(example("http://localhost:4000", { port: null }).run).toContain("MQTT_PORT=1883");
	});

	it("recognises loopback addresses", () => {
		expect(
			["http://localhost:4000", "http://127.0.0.1:4000", "http://[::1]:4000"].every(isLoopbackOrigin),
		).toBe(true);
		expect(["http://192.168.1.20:4000", "https://localhost.example.org"].some(isLoopbackOrigin)).toBe(false);
	});
});
