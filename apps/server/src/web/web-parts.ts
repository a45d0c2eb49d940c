import type { AccountsPart } from "../accounts/part.ts";
import type { DomainParts } from "../domain/domain-parts.ts";
import type { DevicesPart } from "./devices/part.ts";
import type { HttpPart } from "./http/part.ts";
import type { LiveValuesPart } from "./live-values/part.ts";
import type { PayloadsPart } from "./payloads/part.ts";
import type { SharePart } from "./share/part.ts";
import type { SocketsPart } from "./socket/part.ts";

/** Parts of the web layer and earlier layers. A part selects its dependencies with `Pick`. */
export interface WebParts extends DomainParts {
	readonly accounts: AccountsPart;
	readonly devices: DevicesPart;
	readonly http: HttpPart;
	readonly liveValues: LiveValuesPart;
	readonly payloads: PayloadsPart;
	readonly share: SharePart;
	readonly sockets: SocketsPart;
}
