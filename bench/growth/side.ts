import { TOPIC_PREFIXES } from "@sensocto/protocol";
import type { SensoctoServer } from "../sensocto-server.ts";
import { Caller, type Outcome, type Target } from "./caller.ts";
import { CpuMeter } from "./cpu-meter.ts";
import { ADMIN, emailOf, GROUP_SIZE, PASSWORD, seededId, TOKEN_START } from "./population.ts";
import { joinOf } from "./socket.ts";

/** One measurement of an operation. */
export interface Sample {
	readonly cpuMs: number;
	readonly bytes: number;
}

/** A seeded person. */
export interface Person {
	/** Uses an access token. Checking a session would add 10 ms to each request, and hide smaller differences. */
	readonly caller: Caller;
	/** Uses a session, for the routes that need one. */
	readonly browser: Caller;
	readonly id: string;
	readonly email: string;
	/** The ids of the person's sensors. */
	readonly belt: string;
	readonly phone: string;
	readonly thermometer: string;
}

/** The people and ids with which a story runs. */
export interface Scene {
	/** A caller without credentials. */
	readonly visitor: Caller;
	readonly host: Person;
	readonly member: Person;
	/** A member whose rooms and sensors the stories may change. */
	readonly maker: Person;
	readonly admin: Caller;
	readonly roomId: string;
	/** The id of the group's last session. */
	readonly sessionId: string;
	/** The number of this run on its side. */
	readonly run: number;
	/** A word that no other run uses. */
	readonly unique: string;
	readonly server: SensoctoServer;
}

/** A sequence of operations. It leaves the data of the host and of the member as it finds them. */
export type Story = (scene: Scene) => Promise<void>;

/** One side of a comparison: a group of people on a server. */
export class Side {
	readonly server: SensoctoServer;
	readonly meter: CpuMeter;
	readonly #group: number;
	/** The session tokens, by person. */
	readonly #tokens = new Map<number, string>();
	/** The routes that the server has mounted. Those with fewer parameters come first. */
	#routes: { readonly name: string; readonly pattern: RegExp }[] = [];
	#runs = 0;

	private constructor(server: SensoctoServer, group: number) {
		this.server = server;
		this.meter = new CpuMeter(() => server.pid);
		this.#group = group;
	}

	/** Signs the group's people in. */
	static async open(server: SensoctoServer, group: number): Promise<Side> {
		const side = new Side(server, group);
		const visitor = new Caller(side.#target(new Map())).unmeasured;
		const first = group * GROUP_SIZE;
		for (const person of [first, first + 1, first + 2]) {
			const account = { email: emailOf(person), password: PASSWORD };
			side.#tokens.set(person, (await visitor.post("/api/auth/sign-in/email", account)).token);
		}
		const { routes } = await visitor.with({ token: TOKEN_START + ADMIN }).get("/api/admin/routes");
		side.#routes = (routes as { method: string; url: string }[])
			// A HEAD request runs the handler of GET.
			.filter(({ method }) => method !== "HEAD")
			.map(({ method, url }) => `${method} ${url}`)
			.sort((a, b) => openness(a) - openness(b))
			.map((name) => ({ name, pattern: patternOf(name) }));
		return side;
	}

	/** The names of the operations that the router and the channel table define. */
	get operations(): string[] {
		const joins = TOPIC_PREFIXES.map(([, kind]) => joinOf(kind));
		return [...this.#routes.map(({ name }) => name), ...new Set(joins)];
	}

	/** Runs a story once, and returns its measurements by operation. */
	async run(story: Story): Promise<Map<string, Sample>> {
		const samples = new Map<string, Sample>();
		this.#runs++;
		const visitor = new Caller(this.#target(samples));
		const first = this.#group * GROUP_SIZE;
		const person = (number: number): Person => ({
			caller: visitor.with({ token: TOKEN_START + number }),
			browser: visitor.with({ token: this.#tokens.get(number) }),
			id: seededId("user", number),
			email: emailOf(number),
			belt: `belt-${number}`,
			phone: `phone-${number}`,
			thermometer: `thermometer-${number}`,
		});
		await story({
			visitor,
			host: person(first),
			member: person(first + 1),
			maker: person(first + 2),
			admin: person(ADMIN).caller,
			roomId: seededId("room", this.#group),
			sessionId: seededId("session", this.#group),
			run: this.#runs,
			unique: `run${this.#group}x${String(this.#runs).padStart(5, "0")}`,
			server: this.server,
		});
		return samples;
	}

	#target(samples: Map<string, Sample>): Target {
		const measure = async <Result>(operation: string, work: () => Promise<Outcome<Result>>) => {
			if (samples.has(operation)) return (await work()).result;
			const [{ bytes, result }, cpuMs] = await this.meter.measure(work);
			samples.set(operation, { bytes, cpuMs });
			return result;
		};
		const routeOf = (method: string, path: string): string => {
			const request = `${method} ${path.split("?")[0]}`;
			return this.#routes.find(({ pattern }) => pattern.test(request))?.name ?? request;
		};
		const address = `10.${this.#group}.${this.#runs >> 8}.${this.#runs & 255}`;
		return { url: `http://127.0.0.1:${this.server.port}`, address, measure, routeOf };
	}
}

/** The router prefers a fixed segment to a parameter, and a parameter to a wildcard. */
const openness = (route: string): number => route.split(":").length + (route.includes("*") ? 100 : 0);

function patternOf(route: string): RegExp {
	return new RegExp(`^${route.replace(/:\w+/g, "[^/]+").replace("*", ".*")}$`);
}
