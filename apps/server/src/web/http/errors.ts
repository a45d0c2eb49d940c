import { STATUS_CODES } from "node:http";
import { ERRORS, type ErrorCode, SensoctoError } from "@sensocto/protocol";
import { SupervisionError } from "@sensocto/supervision";
import type { FastifyError, FastifyReply, FastifyRequest } from "fastify";
import { hasZodFastifySchemaValidationErrors } from "fastify-type-provider-zod";
import { isConnectionLost } from "../../infrastructure/database/connection-lost.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";

/** Maximum number of bytes that a rejected request may still send before its connection is closed. */
const MAX_IGNORED_BYTES = 64_000_000;

/** Converts every request failure into a response of the form `{error, message, details?}`. */
export function installErrorAnswers(app: TypedApp): void {
	app.setErrorHandler((error: FastifyError, request, reply) => {
		ignoreRest(request, reply);
		return answer(error, request, reply);
	});
}

/**
 * Drains the rest of a rejected request. Fastify would close the connection immediately, and a client that is still
 * writing would then never see the error response.
 */
function ignoreRest({ raw }: FastifyRequest, reply: FastifyReply): void {
	if (raw.complete) return;
	reply.removeHeader("connection");
	let left = MAX_IGNORED_BYTES;
	raw.on("data", (chunk: Buffer) => {
		left -= chunk.length;
		if (left < 0) raw.socket.destroy();
	});
}

/** Responds to a request for an unknown path. */
export function answerUnknownPath(request: FastifyRequest, reply: FastifyReply): FastifyReply {
	return reply.code(404).send({
		error: "not_found",
		message: `No route matches ${request.method} ${request.url.split("?")[0]}. The API is described at /api/openapi.json.`,
		errors: { detail: "Not Found" },
	});
}

/** Responds to a request that failed, or that Fastify rejected before routing. */
export function answer(error: FastifyError, request: FastifyRequest, reply: FastifyReply): FastifyReply {
	if (error instanceof SensoctoError) {
		const seconds = error.details?.retry_after;
		if (typeof seconds === "number") reply.header("retry-after", seconds);
		return reply.code(error.status).send(error.toJSON());
	}
	// The request needed a worker that is restarting, or has stopped with the server.
	if (error instanceof SupervisionError && error.code === "unavailable") {
		const unavailable = new SensoctoError("unavailable");
		return reply.code(unavailable.status).send(unavailable.toJSON());
	}
	if (hasZodFastifySchemaValidationErrors(error)) {
		const details = error.validation.map(({ instancePath, message, params }) => ({
			field: instancePath.replace(/^\//, "") || "request",
			message,
			...limitOf(params),
		}));
		const message = details.map((detail) => `${detail.field}: ${detail.message}`).join("; ");
		return reply.code(422).send({ error: "invalid_request", message, details });
	}
	const code = codeOf(error.statusCode ?? 500);
	const { status } = ERRORS[code];
	if (code === "internal") request.log.error({ err: error }, "request failed");
	// Long transactions bypass the guarded pool, which reports an outage by itself.
	if (code === "internal" && isConnectionLost(error))
		return answer(new SensoctoError("storage_unavailable"), request, reply);
	return reply.code(status).send({
		error: code,
		message:
			code === "internal"
				? "Internal server error. Try again, or see the server log for details."
				: error.message,
		errors: { detail: STATUS_CODES[status] ?? "Error" },
	});
}

/** Returns the inclusive limit that a number or a text has broken, so that a client can write its own message. */
function limitOf({ inclusive, maximum, minimum, origin }: Record<string, unknown>): object {
	if (origin === "string") return { min_length: minimum, max_length: maximum };
	return inclusive === true && (origin === "number" || origin === "int") ? { minimum, maximum } : {};
}

/** Maps the status of a Fastify error or internal failure to an error code. */
function codeOf(status: number): ErrorCode {
	if (status >= 500) return "internal";
	if (status === 413) return "body_too_large";
	return status === 415 ? "unsupported_media_type" : "bad_request";
}
