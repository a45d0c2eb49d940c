import { describe, expect, it, vi } from "vitest";
import { createLog, type LogOutput } from "./create-log.ts";
import { REPORTED_ELSEWHERE } from "./text-log.ts";

/** A fake terminal or file that records its output. */
function output(isTTY: boolean, hasColors = false): LogOutput & { text: string } {
	return {
		isTTY,
		hasColors: () => hasColors,
		text: "",
		write(text) {
			this.text += text;
		},
	};
}

describe("the log", () => {
	it("writes one short line per entry to a terminal: time, message and details", () => {
		const terminal = output(true);
		const log = createLog("info", undefined, terminal);
		log.info({ port: 4000, host: "127.0.0.1", attached: false }, "listening");
		log.warn("samples wait in a spill file");
		log.error({ err: new Error("connection\nrefused") }, "request failed");
		log.debug("nobody asked");
		expect(terminal.text.replaceAll(/^\d\d:\d\d:\d\d/gm, "TIME")).toBe(
			"TIME  listening  port 4000 · host 127.0.0.1\n" +
				"TIME  warning samples wait in a spill file\n" +
				"TIME  error request failed: connection refused\n",
		);
	});

	it("removes control characters and truncates long values", () => {
		const terminal = output(true);
		createLog("info", undefined, terminal).info({ topic: `a\u001b[2J\r\n${"b".repeat(5_000)}` }, "join");
		expect(terminal.text).toMatch(/^[^\p{Cc}]*\n$/u);
		expect(terminal.text.length).toBeLessThan(200);
	});

	it("shows the stack for a fatal bug and at debug level", () => {
		for (const [level, method] of [
			["info", "fatal"],
			["debug", "error"],
		] as const) {
			const terminal = output(true);
			createLog(level, undefined, terminal)[method]({ err: new TypeError("why") }, "the end");
			expect(terminal.text).toMatch(/the end: why\nTypeError: why\n +at /);
		}
	});

	it("states a failure once in a terminal, and every time in JSON", () => {
		const now = vi.spyOn(Date, "now");
		const [terminal, file] = [output(true), output(false)];
		for (const log of [terminal, file].map((each) => createLog("info", undefined, each))) {
			for (const seconds of [0, 1, 2, 61]) {
				now.mockReturnValue(seconds * 1_000);
				log.error({ child: "Repo", event: "crash", err: new Error("refused") }, "supervision");
			}
			log.error(REPORTED_ELSEWHERE, "busy port");
			const cause = new Error("the disk is full");
			log.fatal(
				{ err: new Error(`no database: ${cause.message}.`, { cause }) },
				"the server could not start",
			);
		}
		now.mockRestore();
		expect(terminal.text.replaceAll(/^\S+ +/gm, "")).toBe(
			"error Repo crashed: refused\n" +
				"error Repo crashed: refused  repeats 2\n" +
				"error the server could not start: no database: the disk is full.\n",
		);
		expect(file.text.trim().split("\n")).toHaveLength(6);
	});

	it("is coloured only where the terminal shows colours", () => {
		const coloured = output(true, true);
		createLog("info", undefined, coloured).warn("careful");
		expect(coloured.text).toContain("\u001b[33m");
	});

	it("is JSON if the output is not a terminal, unless LOG_FORMAT overrides it", () => {
		const file = output(false);
		createLog("info", undefined, file).info({ port: 1 }, "listening");
		const terminal = output(true, true);
		createLog("info", "json", terminal).info({ port: 1 }, "listening");
		for (const { text } of [file, terminal]) {
			expect(JSON.parse(text)).toMatchObject({ level: 30, port: 1, msg: "listening" });
		}
		createLog("info", "text", file).info("for people");
		expect(file.text).toMatch(/for people\n$/);
		expect(file.text).not.toContain('"for people"');
	});
});
