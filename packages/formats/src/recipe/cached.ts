const CACHED = { names: 4_096, length: 64 };

/** Caches a function of a name, because every row and message repeats the same names. */
export function cached<Result>(compute: (name: string) => Result): (name: string) => Result {
	const results = new Map<string, { readonly result: Result }>();
	return (name) => {
		const entry = results.get(name);
		if (entry !== undefined) return entry.result;
		const result = compute(name);
		if (results.size >= CACHED.names) results.clear();
		if (name.length <= CACHED.length) results.set(name, { result });
		return result;
	};
}
