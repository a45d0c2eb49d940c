import { Eyes, type GlassesTraits } from "../eyes/eyes.ts";
import { Greenhouse } from "../greenhouse/greenhouse.ts";
import type { Activity } from "../motion/activities.ts";
import { RigidBody } from "../motion/rigid-body.ts";
import type { Person } from "../physiology/person.ts";
import { Sea, type SeaTraits } from "../sea/sea.ts";

export interface SubjectOptions {
	/** Seed of the sensor. */
	seed: number;
	person: Person;
	activity: Activity;
	glasses?: GlassesTraits;
	sea: SeaTraits;
}

/** The models that a sensor measures. All its attributes share them, so their values are consistent. */
export class Subject {
	/** The person wearing the sensor. Other sensors can share the same person. */
	readonly person: Person;
	readonly #options: SubjectOptions;
	#body: RigidBody | undefined;
	#eyes: Eyes | undefined;
	#greenhouse: Greenhouse | undefined;
	#sea: Sea | undefined;

	constructor(options: SubjectOptions) {
		this.person = options.person;
		this.#options = options;
	}

	/** Seed for properties shared by all the sensor's attributes, such as its route. */
	get seed(): number {
		return this.#options.seed;
	}

	/** The device as a rigid body that rotates and moves. */
	get body(): RigidBody {
		this.#body ??= new RigidBody(this.#options.seed, this.#options.activity);
		return this.#body;
	}

	/** The eyes of the person wearing the eye-tracking glasses. */
	get eyes(): Eyes {
		this.#eyes ??= new Eyes(this.#options.seed, this.#options.glasses);
		return this.#eyes;
	}

	/** The greenhouse that the sensor measures and controls. */
	get greenhouse(): Greenhouse {
		this.#greenhouse ??= new Greenhouse(this.#options.seed);
		return this.#greenhouse;
	}

	/** The sea around the sensor. */
	get sea(): Sea {
		this.#sea ??= new Sea(this.#options.seed, this.#options.sea);
		return this.#sea;
	}
}
