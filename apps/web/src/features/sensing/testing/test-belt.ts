/** UUIDs of Polar's measurement data service. */
export const POLAR_UUIDS = {
	service: "fb005c80-02e7-f387-1cad-8acd2d8df0c8",
	commands: "fb005c81-02e7-f387-1cad-8acd2d8df0c8",
	data: "fb005c82-02e7-f387-1cad-8acd2d8df0c8",
} as const;

/** UUIDs of Movesense's GATT SensorData Protocol. */
export const MOVESENSE_UUIDS = {
	service: "34802252-7185-4d5d-b431-630e7050e8f0",
	commands: "34800001-7185-4d5d-b431-630e7050e8f0",
	data: "34800002-7185-4d5d-b431-630e7050e8f0",
} as const;

const CHARACTERISTICS: Readonly<Record<string, readonly string[]>> = {
	heart_rate: ["heart_rate_measurement"],
	[POLAR_UUIDS.service]: [POLAR_UUIDS.commands, POLAR_UUIDS.data],
	[MOVESENSE_UUIDS.service]: [MOVESENSE_UUIDS.commands, MOVESENSE_UUIDS.data],
};

type Characteristic = EventTarget & { value?: DataView; isNotifying: boolean };

/** A fake chest strap that has exactly the given services, and responds to commands as their vendors specify. */
export class TestBelt extends EventTarget {
	readonly name = "H10";
	isInReach = true;
	connections = 0;
	/** Status of Polar's control point responses. */
	polarStatus = 0;
	/** Status of the response to a request for pulse intervals. Only optical sensors accept it. */
	polarPulseStatus = 3;
	/** The two status bytes of Movesense's responses. Older firmware sends no response on success. */
	movesenseStatus: readonly number[] | undefined = [200, 0];
	/** Called before each write. It can throw to fail the write. */
	beforeWrite = (_command: readonly number[]): void => {};
	/** Called before each service lookup and subscription. It can throw, or drop the link. */
	beforeStep = (): void => {};
	readonly written: number[][] = [];
	readonly #characteristics = new Map<string, Characteristic>();
	readonly #services: readonly string[];

	constructor(...services: readonly string[]) {
		super();
		this.#services = services;
	}

	readonly gatt = {
		connected: false,
		connect: async () => {
			if (!this.isInReach) throw new DOMException("Out of range.", "NetworkError");
			this.connections++;
			this.gatt.connected = true;
			return this.gatt;
		},
		disconnect: (): void => {
			this.gatt.connected = false;
			this.#characteristics.clear();
		},
		getPrimaryService: async (service: string) => {
			this.beforeStep();
			if (!this.gatt.connected) throw new DOMException("Disconnected.", "NetworkError");
			if (!this.#services.includes(service)) throw new DOMException("No such service.", "NotFoundError");
			return { getCharacteristic: async (id: string) => this.#characteristic(service, id) };
		},
	};

	/** Sends a notification, if the client has subscribed to the characteristic. */
	notify(characteristic: string, bytes: Iterable<number>): void {
		const source = this.#characteristics.get(characteristic);
		if (!source?.isNotifying) return;
		source.value = new DataView(Uint8Array.from(bytes).buffer);
		source.dispatchEvent(new Event("characteristicvaluechanged"));
	}

	/** Goes out of range. */
	leave(): void {
		this.isInReach = false;
		this.drop();
	}

	/** Drops the link. */
	drop(): void {
		this.gatt.disconnect();
		this.dispatchEvent(new Event("gattserverdisconnected"));
	}

	#characteristic(service: string, id: string): Characteristic {
		if (!CHARACTERISTICS[service]!.includes(id))
			throw new DOMException("No such characteristic.", "NotFoundError");
		const created = Object.assign(new EventTarget(), {
			isNotifying: false,
			startNotifications: async (): Promise<void> => {
				this.beforeStep();
				created.isNotifying = true;
			},
			writeValueWithResponse: async (value: Uint8Array) => this.#respond(id, [...value]),
		});
		if (!this.#characteristics.has(id)) this.#characteristics.set(id, created);
		return this.#characteristics.get(id)!;
	}

	#respond(id: string, command: number[]): void {
		this.beforeWrite(command);
		this.written.push(command);
		const polarStatus = command[1] === 3 ? this.polarPulseStatus : this.polarStatus;
		if (id === POLAR_UUIDS.commands) this.notify(id, [0xf0, command[0]!, command[1]!, polarStatus, 0]);
		if (id === MOVESENSE_UUIDS.commands && this.movesenseStatus !== undefined)
			this.notify(MOVESENSE_UUIDS.data, [1, command[1]!, ...this.movesenseStatus]);
	}
}
