import { describe, vi } from "vitest";
import { LACKS_NATS } from "../harness/cluster-rig.ts";

describe.skipIf(LACKS_NATS)("with requests spread over two nodes", async () => {
	vi.stubEnv("ACCESS_CLUSTER", "true");
	vi.stubEnv("ACCESS_STEPS", process.env.ACCESS_STEPS ?? "5");
	await import("./access-model.long.test.ts");
});
