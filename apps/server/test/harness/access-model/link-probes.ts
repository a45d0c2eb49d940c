import { expect } from "vitest";
import { createLink, LinkHolder } from "../link-holder.ts";
import { MARKER_WINDOW } from "./route-probes.ts";
import { GUEST, SIGNAL, WITHIN, type World } from "./world.ts";

const laneOf = (sensor_id: string, attribute_id = SIGNAL) => ({ sensor_id, attribute_id });

/** A live link to one sensor, with a filter and a formula, whose holder stays for several steps. */
export class LinkProbe {
	readonly #world: World;
	readonly #sensor: string;
	readonly #creator: string;
	/** The steps whose samples the link must never show. */
	readonly #hidden = new Set<number>();
	#link!: Awaited<ReturnType<typeof createLink>>;
	#formulaId = "";
	#holder: LinkHolder | undefined;
	#hasLostSensor = false;

	private constructor(world: World, sensor: string) {
		this.#world = world;
		this.#sensor = sensor;
		this.#creator = world.model.sensors.get(sensor)!.owner;
	}

	/** Returns undefined if no sensor is suitable. A stop from before a link does not apply to it, so the sensor has none. */
	static async create(world: World): Promise<LinkProbe | undefined> {
		const { markers, model } = world;
		const suitable = world.fed.filter(
			(each) => model.sensors.get(each)!.owner !== GUEST && !isStopped(world, each),
		);
		if (suitable.length === 0) return undefined;
		const probe = new LinkProbe(world, suitable[model.step % suitable.length]!);
		const [owner, id] = [world.as(probe.#creator), world.idOf(probe.#sensor)];
		const latest = String(markers.samples(probe.#sensor, SIGNAL).at(-1)!.value);

		// The creator may see the other sensors, but cannot pass them on.
		const ofAll = await createLink(owner, { lanes: world.fed.map((each) => laneOf(world.idOf(each))) });
		const visitor = await LinkHolder.open(world.rig.server, ofAll.key);
		await expect.poll(() => visitor.text, WITHIN).toContain(latest);
		await visitor.close();
		const foreign = markers.find(visitor.text).filter(([, marker]) => {
			if (marker.kind === "person") return marker.name.person !== probe.#creator;
			return marker.sensor === undefined || model.sensors.get(marker.sensor)!.owner !== probe.#creator;
		});
		expect(foreign).toEqual([]);
		await owner.ok("DELETE", ofAll.viewPath);

		const inputs = { x: { ...laneOf(id), max_gap_s: 600, rate_hz: null } };
		const { formula } = await owner.ok("POST", "/api/formulas", {
			name: "Linked",
			expression: MARKER_WINDOW,
			inputs,
		});
		probe.#formulaId = formula.id;
		const lanes = [laneOf(id), { ...laneOf(id), filter: MARKER_WINDOW }, laneOf(formula.sensor_id, "value")];
		probe.#link = await createLink(owner, { lanes });
		await probe.reconnect();
		for (const track of lanes.keys())
			await expect.poll(() => String(probe.#holder!.values(track)), WITHIN).toContain(latest);
		return probe;
	}

	/** Notes whether the samples of this step are hidden. Call it after the operation. */
	async follow(): Promise<void> {
		const { model } = this.#world;
		this.#hasLostSensor ||= model.sensors.get(this.#sensor)!.owner !== this.#creator;
		if (this.#hasLostSensor || isStopped(this.#world, this.#sensor)) this.#hidden.add(model.step);
		if (model.isActive(this.#creator)) return this.reconnect();
		await expect.poll(() => this.#holder?.isExpelled ?? true, WITHIN).toBe(true);
		await this.disconnect();
	}

	/** Opens the link on any node, unless it is open. */
	async reconnect(): Promise<void> {
		this.#holder ??= await LinkHolder.open(this.#world.rig.server, this.#link.key);
	}

	async disconnect(): Promise<void> {
		this.expectNoLeaks();
		await this.#holder?.close();
		this.#holder = undefined;
	}

	/** Checks a new holder too, and deletes the link. Returns false if its creator is banned, and cannot do so. */
	async remove(): Promise<boolean> {
		if (!this.#world.model.isActive(this.#creator)) return false;
		await this.disconnect();
		await this.reconnect();
		const holder = this.#holder!;
		const isLoaded = (): boolean =>
			"error" in holder.reply ||
			holder.view?.tracks.every((_: unknown, track: number) => holder.values(track));
		await expect.poll(isLoaded, WITHIN).toBe(true);
		await this.disconnect();
		const owner = this.#world.as(this.#creator);
		await owner.send("DELETE", this.#link.viewPath);
		await owner.send("DELETE", `/api/formulas/${this.#formulaId}`);
		return true;
	}

	expectNoLeaks(): void {
		const leaks = this.#world.markers.find(this.#holder?.text ?? "").filter(([, marker]) => {
			// A phone's default name contains its owner's.
			if (marker.kind === "person") return marker.name.person !== this.#creator;
			if (marker.sensor !== this.#sensor) return true;
			if (marker.kind === "sample" && this.#world.model.wornAt(marker.sensor, marker.step)) return true;
			if (marker.kind === "sample") return marker.attribute !== SIGNAL || this.#hidden.has(marker.step);
			return marker.kind !== "name" && marker.kind !== "ID";
		});
		expect(leaks, `the holder of a link received ${JSON.stringify(leaks)}`).toEqual([]);
	}
}

function isStopped({ model }: World, sensor: string): boolean {
	const { isPublicStopped, visibility, worn } = model.sensors.get(sensor)!;
	return isPublicStopped || visibility === "private" || worn.some(({ isOpen }) => isOpen);
}
