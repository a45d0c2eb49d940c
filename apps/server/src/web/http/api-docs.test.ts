import Fastify from "fastify";
import { expect, it } from "vitest";
import { describeApi } from "./api-docs.ts";

it("rejects an API route that lacks a description", async () => {
	const app = Fastify();
	await describeApi(app);
	expect(() => app.get("/api/forgotten", () => ({}))).toThrow("GET /api/forgotten needs a summary");
	expect(() => app.get("/api/hidden", { schema: { hide: true } }, () => ({}))).not.toThrow();
	await app.close();
});

it("rejects a route whose operation ID is taken, unless it sets its own", async () => {
	const app = Fastify();
	await describeApi(app);
	const schema = { summary: "List", response: {} };
	app.get("/api/sensor-types", { schema }, () => ({}));
	expect(() => app.get("/api/sensor/types", { schema }, () => ({}))).toThrow("needs an operationId");
	const own = { ...schema, operationId: "listTypes" };
	expect(() => app.get("/api/sensor/types", { schema: own }, () => ({}))).not.toThrow();
	await app.close();
});
