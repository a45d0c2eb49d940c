import type { accountsPart } from "../accounts/part.ts";
import type { DomainParts } from "../domain/domain-parts.ts";
import type { devicesPart } from "./devices/part.ts";
import type { httpPart } from "./http/part.ts";
import type { liveValuesPart } from "./live-values/part.ts";
import type { payloadsPart } from "./payloads/part.ts";
import type { sharePart } from "./share/part.ts";
import type { socketsPart } from "./socket/part.ts";

/** Parts of the web layer and earlier layers. A part selects its dependencies with `Pick`. */
export interface WebParts extends DomainParts {
	readonly accounts: ReturnType<typeof accountsPart>;
	readonly devices: ReturnType<typeof devicesPart>;
	readonly http: ReturnType<typeof httpPart>;
	readonly liveValues: ReturnType<typeof liveValuesPart>;
	readonly payloads: ReturnType<typeof payloadsPart>;
	readonly share: ReturnType<typeof sharePart>;
	readonly sockets: ReturnType<typeof socketsPart>;
}
