import type { CommandValue, Control } from "@sensocto/protocol";
import { deriveSeed } from "../random/hash.ts";
import { meanReverting } from "../random/mean-reverting.ts";
import type { ToneNoise } from "../random/tone-noise.ts";
import { dailyCurve } from "../sky/sky.ts";

/** The fraction of the sun's heat that passes each position of the shade. */
const SHADE: Readonly<Record<string, number>> = { Open: 1, Half: 0.7, Closed: 0.4 };

/** The controls of a greenhouse. */
export const GREENHOUSE_CONTROLS = {
	fan: { kind: "switch" },
	vent: { kind: "number", min: 0, max: 100, step: 5 },
	shade: { kind: "choice", choices: Object.keys(SHADE) },
	mist: { kind: "button" },
} satisfies Record<string, Control>;

/** The name of a control. */
export type GreenhouseControl = keyof typeof GREENHOUSE_CONTROLS;

/** The air inside, in °C and % relative humidity. */
export interface Climate {
	readonly temperature: number;
	readonly humidity: number;
}

/** Time constant of the closed house, in s. Exchanging the air shortens it. */
const TAU_S = 150;

/**
 * A greenhouse that the sun heats and its plants moisten. The fan and the vent exchange its air with the cooler and
 * drier air outside. After a command, the climate approaches its new equilibrium exponentially.
 */
export class Greenhouse {
	/** The position of each control. The mist has none. */
	readonly settings: Partial<Record<GreenhouseControl, CommandValue>> = {
		fan: false,
		vent: 20,
		shade: "Open",
	};
	readonly #weather: ToneNoise;
	/** The distance from the equilibrium at the last command. */
	#lag = { atS: 0, temperature: 0, humidity: 0 };

	constructor(seed: number) {
		this.#weather = meanReverting(deriveSeed(seed, "greenhouse weather"), 1, 1_800);
	}

	/** Returns the climate at a signal time in s. */
	at(timeS: number): Climate {
		const { atS, humidity, temperature } = this.#lag;
		const rest = Math.exp((-Math.max(0, timeS - atS) * this.#exchange) / TAU_S);
		const settled = this.#equilibrium(timeS);
		return {
			temperature: settled.temperature + rest * temperature,
			humidity: Math.min(100, settled.humidity + rest * humidity),
		};
	}

	/** Carries out a command at a signal time in s. */
	command(control: GreenhouseControl, value: CommandValue, timeS: number): void {
		let { humidity, temperature } = this.at(timeS);
		if (control === "mist") {
			// Evaporation cools the air, and ends as the air becomes saturated.
			const evaporated = 0.4 * (100 - humidity);
			humidity += evaporated;
			temperature -= 0.1 * evaporated;
		} else this.settings[control] = value;
		const settled = this.#equilibrium(timeS);
		this.#lag = {
			atS: timeS,
			temperature: temperature - settled.temperature,
			humidity: humidity - settled.humidity,
		};
	}

	/** The exchange of air, relative to that of the closed house. */
	get #exchange(): number {
		return 1 + (1.5 * Number(this.settings.vent)) / 100 + 2.5 * Number(this.settings.fan);
	}

	#equilibrium(timeS: number): Climate {
		const [day, weather] = [dailyCurve(timeS, 14), this.#weather.at(timeS)];
		// At night, the soil gives off the day's heat.
		const heat = 5 + (5 + 5 * day) * (SHADE[String(this.settings.shade)] ?? 1);
		return {
			temperature: 17 + 3 * day + 0.6 * weather + heat / this.#exchange,
			humidity: 52 - 6 * day - 2 * weather + 32 / this.#exchange,
		};
	}
}
