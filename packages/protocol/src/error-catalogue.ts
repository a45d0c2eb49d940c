import { ACCOUNT_ERRORS } from "./errors/account-errors.ts";
import { CALL_ERRORS } from "./errors/call-errors.ts";
import { CHANNEL_ERRORS } from "./errors/channel-errors.ts";
import { CLIENT_ERRORS } from "./errors/client-errors.ts";
import { CONNECTION_ERRORS } from "./errors/connection-errors.ts";
import { REQUEST_ERRORS } from "./errors/request-errors.ts";
import { ROOM_ERRORS } from "./errors/room-errors.ts";
import { SENSOR_ERRORS } from "./errors/sensor-errors.ts";
import { VIEWER_ERRORS } from "./errors/viewer-errors.ts";

/** Every error of the platform by code. */
export const ERRORS = {
	...CONNECTION_ERRORS,
	...CHANNEL_ERRORS,
	...SENSOR_ERRORS,
	...VIEWER_ERRORS,
	...CLIENT_ERRORS,
	...REQUEST_ERRORS,
	...ACCOUNT_ERRORS,
	...ROOM_ERRORS,
	...CALL_ERRORS,
};

/** Code of an error in the catalogue. */
export type ErrorCode = keyof typeof ERRORS;
