import { createHash } from "node:crypto";
import { type SignalId, signalsOfLane, type ViewLane } from "@sensocto/protocol";
import type { LinkLane } from "@sensocto/protocol/schemas";
import type { FormulaStore } from "../../domain/formulas/formula-store.ts";
import type { SavedFormula } from "../../domain/formulas/saved-formula.ts";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { ViewsPart } from "../../domain/views/part.ts";
import { type Identity, type Person, personOf, withListedIds } from "../../policy/identity.ts";
import { linkIdentity, mayLink } from "../../policy/live-links.ts";
import { may } from "../../policy/may.ts";
import type { LinkRow } from "./link-store.ts";

/** Dependencies of {@link LinkAccess}. */
export interface LinkAccessContext {
	readonly formulas: { readonly store: Pick<FormulaStore, "ofSensor"> };
	readonly identityOf: (personId: string) => Identity;
	readonly ownership: Pick<Ownership, "find" | "resource">;
	readonly views: Pick<ViewsPart, "resolve">;
}

/** A link, or the view of one that does not exist yet. */
export type ViewOfLink = Pick<LinkRow, "definition" | "owner_id"> & Partial<Pick<LinkRow, "formulas" | "id">>;

/** The states of a lane, from the one that shows the least. */
const STATES = ["left_out", "unconfirmed", "suspended", "shown"] as const;

/** Applies the policy to the lanes of a link's view, at one moment. */
export class LinkAccess {
	/** The lanes, with the actual ids of their sensors. */
	readonly lanes: readonly ViewLane[];
	/** The identity that reads for the link. */
	readonly who: Identity;
	readonly #context: LinkAccessContext;
	readonly #link: ViewOfLink;
	readonly #creator: Person | null;

	constructor(context: LinkAccessContext, link: ViewOfLink) {
		const creator = context.identityOf(link.owner_id);
		this.#context = context;
		this.#link = link;
		this.#creator = personOf(creator);
		this.lanes = context.views.resolve(withListedIds(creator), link.definition).lanes;
		const named = this.#signals().flatMap((signal) => [signal, ...this.inputsOf(signal)]);
		const sensorIds = named.map(({ sensorId }) => sensorId);
		this.who = this.#creator ? linkIdentity(link.id ?? "", this.#creator, sensorIds) : creator;
	}

	/** The ids of the devices' sensors that the lanes read. */
	get sensorIds(): string[] {
		const inputs = this.#signals().flatMap((signal) => this.inputsOf(signal));
		return [...new Set(inputs.map(({ sensorId }) => sensorId))];
	}

	/** The ids of the sensors that need a grant for the lanes that the creator may show. */
	get linkableIds(): string[] {
		const lanes = this.lanes.filter((lane) => this.stateOf(lane) !== "left_out");
		const inputs = lanes.flatMap(signalIdsOf).flatMap((signal) => this.inputsOf(signal));
		return [...new Set(inputs.map(({ sensorId }) => sensorId))];
	}

	/** The fingerprints of the lanes' formulas as they are now. */
	get fingerprints(): string[] {
		return [...new Set(this.#signals().flatMap((signal) => this.formulaOf(signal) ?? []))].map(fingerprintOf);
	}

	/** Returns the creator's formula whose results a signal has. */
	formulaOf({ sensorId }: SignalId): SavedFormula | undefined {
		const formula = this.#context.formulas.store.ofSensor(sensorId);
		return formula?.owner === this.#link.owner_id ? formula : undefined;
	}

	/** Returns the signals of devices that are read for a signal. */
	inputsOf(signal: SignalId): readonly SignalId[] {
		return this.formulaOf(signal)?.inputs ?? [signal];
	}

	/** Returns what the link shows of a lane. Before the link exists, that is what it will show. */
	stateOf(lane: ViewLane): LinkLane["state"] {
		const states = signalIdsOf(lane).flatMap((signal): LinkLane["state"][] => {
			const formula = this.formulaOf(signal);
			const isChanged = formula && this.#link.formulas?.includes(fingerprintOf(formula)) === false;
			const ofInputs = this.inputsOf(signal).map(({ sensorId }) => this.#ofSensor(sensorId));
			return isChanged ? [...ofInputs, "unconfirmed"] : ofInputs;
		});
		return STATES.find((state) => states.includes(state)) ?? "left_out";
	}

	#ofSensor(sensorId: string): LinkLane["state"] {
		const { ownership } = this.#context;
		const [{ id }, sensor] = [this.#link, ownership.resource(sensorId)];
		if (!this.#creator || !ownership.find(sensorId) || !mayLink(this.#creator, sensor)) return "left_out";
		if (id === undefined || may(this.who, "see", sensor)) return "shown";
		return sensor.linkSharing?.[id] === undefined ? "unconfirmed" : "suspended";
	}

	#signals(): SignalId[] {
		return this.lanes.flatMap(signalIdsOf);
	}
}

/** Returns the signals of a lane, with the overlays last. */
export function signalIdsOf(lane: ViewLane): SignalId[] {
	return signalsOfLane(lane).map((each) => ({ sensorId: each.sensor_id, attributeId: each.attribute_id }));
}

/** Covers everything that decides which samples a formula's results reveal. */
function fingerprintOf({ everyMs, expression, id, inputs }: SavedFormula): string {
	const signals = inputs.map(({ attributeId, field, name, sensorId }) => [
		name,
		sensorId,
		attributeId,
		field,
	]);
	return createHash("sha256")
		.update(JSON.stringify([id, expression, everyMs, signals]))
		.digest("base64url");
}
