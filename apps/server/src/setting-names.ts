/** Environment variables, as in `process.env`. */
export type Environment = Readonly<Record<string, string | undefined>>;

/** Value of `<SERVICE>_PORT` in a Kubernetes service link or a Docker link, such as `tcp://10.0.0.7:1883`. */
const LINK_ADDRESS = /^(tcp|udp|sctp):\/\/\S+:(\d+)$/;

/** Names of the other variables that these links set. */
const LINK_NAME = /_SERVICE_(HOST|PORT)|_PORT_\d+_(TCP|UDP|SCTP)|_ENV_|_NAME$/;

/**
 * Prefixes that other software is unlikely to use. An unknown variable with one of them gets a warning even if no setting
 * has a similar name. `AUTH_`, `DATABASE_`, `HISTORY_` and `MQTT_` are too common for that.
 */
const DISTINCTIVE_PREFIX = /^(IROH|MEASUREMENT|NOVELTY|RETENTION|SENSOR|SHARE|SIMULATOR|SPILL|UPLINK)_/;

/**
 * Returns whether a variable is the address of a linked service.
 *
 * A Kubernetes service named `mqtt` sets `MQTT_PORT=tcp://10.0.0.7:1883` in every pod of its namespace. That variable has
 * the name of a setting but is not meant as one.
 */
export function isServiceLink(name: string, value: string | undefined): boolean {
	return name.endsWith("_PORT") && LINK_ADDRESS.test(value ?? "");
}

/**
 * Returns a warning for each ignored variable that was probably meant as a setting. Warnings never contain values.
 * @param known the names of all settings
 */
export function nameWarnings(env: Environment, known: readonly string[]): string[] {
	return Object.entries(env).flatMap(([name, value]) => {
		if (!value) return [];
		if (isServiceLink(name, value)) {
			// For `MQTT_PORT`, a real service link also sets a variable such as `MQTT_PORT_1883_TCP`. If that is missing, the
			// operator set the value manually and gets a warning.
			const [, protocol = "", port] = LINK_ADDRESS.exec(value) ?? [];
			const isManual = known.includes(name) && !env[`${name}_${port}_${protocol.toUpperCase()}`];
			return isManual ? [`${name} is ignored because it is a service address. Expected a port number.`] : [];
		}
		if (known.includes(name) || LINK_NAME.test(name)) return [];
		const intended = intendedName(name.toUpperCase(), known);
		// Also covers Windows, where `Port` and `PORT` are the same variable.
		if (intended === undefined || env[intended] === value) return [];
		return [`${name} is not a setting and is ignored. Did you mean ${intended}?`];
	});
}

function intendedName(name: string, known: readonly string[]): string | undefined {
	const bare = name.replace(/^SENSOCTO_/, "");
	const prefix = DISTINCTIVE_PREFIX.exec(bare)?.[0];
	const similar = known.filter((setting) => isNearMiss(bare, setting));
	const candidates = similar.length > 0 ? similar : known.filter((each) => prefix && each.startsWith(prefix));
	// The difference in length is subtracted so that an abbreviation such as SHARE_CERT finds SHARE_CERTIFICATE.
	const score = (setting: string): number =>
		editDistance(bare, setting) - 0.9 * Math.abs(setting.length - bare.length);
	return candidates.toSorted((a, b) => score(a) - score(b))[0];
}

function isNearMiss(name: string, setting: string): boolean {
	// Names such as HOST and PORT differ from ordinary words by one letter, so only swapped letters count as a typo.
	if (!setting.includes("_"))
		return isWithinEdits(name, setting, 1) && [...name].sort().join() === [...setting].sort().join();
	const expected = stem(setting);
	const maxEdits = expected.length < 12 ? 1 : 2;
	return isWithinEdits(name, setting, maxEdits) || isWithinEdits(stem(name), expected, maxEdits);
}

/** Every command compares each variable with each setting, so two cheap tests reject most pairs first. */
function isWithinEdits(a: string, b: string, maxEdits: number): boolean {
	if (Math.abs(a.length - b.length) > maxEdits) return false;
	const missing = [...a].filter((letter) => !b.includes(letter));
	return missing.length <= maxEdits && editDistance(a, b) <= maxEdits;
}

/** Removes separators and plural endings: `TRUSTED_PROXIES` becomes `TRUSTEDPROXY`. */
function stem(name: string): string {
	return name.replace(/IES(?=[_.-]|$)/g, "Y").replace(/S?(?:[_.-]|$)/g, "");
}

/** Counts the insertions, deletions, substitutions and swaps of adjacent characters that turn `a` into `b`. */
function editDistance(a: string, b: string): number {
	const rows = [Array.from({ length: b.length + 1 }, (_, j) => j)];
	for (let i = 1; i <= a.length; i++) {
		const [above, row] = [rows[i - 1]!, [i]];
		for (let j = 1; j <= b.length; j++) {
			const isSwap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
			const swapped = isSwap ? rows[i - 2]![j - 2]! + 1 : Number.POSITIVE_INFINITY;
			const replaced = above[j - 1]! + Number(a[i - 1] !== b[j - 1]);
			row.push(Math.min(swapped, replaced, above[j]! + 1, row[j - 1]! + 1));
		}
		rows.push(row);
	}
	return rows[a.length]![b.length]!;
}
