import { Ref } from "@sensocto/supervision";
import Fastify from "fastify";
import { expect, it } from "vitest";
import { installErrorAnswers } from "./errors.ts";

it.each([
	["needs a stopped worker", () => new Ref("the worker").get(), 503, "unavailable"],
	[
		"loses the database",
		() => Promise.reject(new Error("Connection terminated")),
		503,
		"storage_unavailable",
	],
	["meets a bug", () => JSON.parse("{"), 500, "internal"],
])("responds to a request that %s", async (_, handler, status, error) => {
	const app = Fastify();
	installErrorAnswers(app);
	const response = await app.get("/", handler).inject("/");
	expect([response.statusCode, response.json().error]).toEqual([status, error]);
});
