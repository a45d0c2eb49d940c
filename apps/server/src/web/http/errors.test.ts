import { Ref } from "@sensocto/supervision";
import Fastify from "fastify";
import { validatorCompiler } from "fastify-type-provider-zod";
import { expect, it } from "vitest";
import { z } from "zod";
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

it("names the inclusive limit that each invalid field has broken", async () => {
	const body = z.object({ age: z.int().max(9), name: z.string().min(1), rate: z.number().positive() });
	const app = Fastify().setValidatorCompiler(validatorCompiler);
	installErrorAnswers(app);
	app.post("/", { schema: { body } }, () => "");
	const response = await app.inject({ method: "POST", url: "/", body: { age: 10, name: "", rate: 0 } });
	const message = expect.any(String);
	expect(response.json().details).toEqual([
		{ field: "age", message, maximum: 9 },
		{ field: "name", message, min_length: 1 },
		{ field: "rate", message },
	]);
});
