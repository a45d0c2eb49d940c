import { describe, expect, it } from "vitest";
import { deviceKind, type NamedNavigator, sensorName } from "./device-name.ts";

const kindOf = (userAgent: string, more: Partial<NamedNavigator> = {}): Promise<string> =>
	deviceKind({ userAgent, maxTouchPoints: 0, ...more });

describe("the name of this device", () => {
	it("is the model if the browser reports it, otherwise the device type", async () => {
		const android = "Mozilla/5.0 (Linux; Android 10; K) Chrome/140.0 Mobile Safari/537.36";
		const mac = "Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) Safari/605.1.15";
		const withModel = (model: string) => ({
			userAgentData: { getHighEntropyValues: async () => ({ model }) },
		});
		expect(await kindOf(android, withModel("Pixel 8"))).toBe("Pixel 8");
		expect(await kindOf(android, withModel(""))).toBe("phone");
		expect(await kindOf(android.replace("Mobile ", ""))).toBe("tablet");
		expect(await kindOf("Mozilla/5.0 (iPhone; CPU iPhone OS 18_5 like Mac OS X)")).toBe("iPhone");
		expect(await kindOf(mac, { maxTouchPoints: 5 })).toBe("iPad");
		expect(await kindOf(mac)).toBe("computer");
	});

	it("starts with the user's name if it is known", () => {
		expect(sensorName("Ada", "iPhone")).toBe("Ada’s iPhone");
		expect(sensorName("Jonas", "Pixel 8")).toBe("Jonas’ Pixel 8");
		expect(sensorName(undefined, "phone")).toBe("Phone");
		expect(sensorName(undefined, "iPhone")).toBe("iPhone");
	});
});
