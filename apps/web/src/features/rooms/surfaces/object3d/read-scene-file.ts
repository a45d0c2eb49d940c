/** Maximum file size in bytes. Mobile browsers kill tabs that use much more memory. */
const MAX_BYTES = 256 * 1024 * 1024;

/** Options for loading a scene. */
export interface SceneLoading {
	/** Called with the download progress, from 0 to 1. */
	readonly onProgress: (part: number) => void;
	readonly signal: AbortSignal;
	/** Replaces the HTTP request in a browser that is a peer. */
	readonly download?: ((source: string) => Promise<Blob>) | undefined;
}

/**
 * Downloads a scene file.
 * @throws Error with a user-facing message if the file is missing or too large
 */
export async function readSceneFile(
	source: string,
	{ download, onProgress, signal }: SceneLoading,
): Promise<Uint8Array<ArrayBuffer>> {
	if (download !== undefined) return new Uint8Array(await (await download(source)).arrayBuffer());
	const response = await fetch(source, { signal });
	if (!response.ok || response.body === null) {
		const message = "The scene file was not found. Remove the scene and add it again.";
		throw new Error(message);
	}
	// Behind a compressing proxy, the length is missing or too small.
	const announced = Number(response.headers.get("content-length"));
	let bytes = new Uint8Array(0);
	let at = 0;
	for (const reader = response.body.getReader(); ;) {
		const { done, value } = await reader.read();
		if (done) return at === bytes.length ? bytes : bytes.slice(0, at);
		const size = Math.max(announced, at + value.length);
		if (size > MAX_BYTES) {
			await reader.cancel();
			const message = `This scene is ${Math.round(size / 1e6)} MB; the limit is ${Math.round(MAX_BYTES / 1e6)} MB. Save it as .spz, which is ten times smaller.`;
			throw new Error(message);
		}
		if (size > bytes.length) {
			const larger = new Uint8Array(Math.min(MAX_BYTES, Math.max(size, 2 * bytes.length)));
			larger.set(bytes);
			bytes = larger;
		}
		bytes.set(value, at);
		at += value.length;
		if (announced > 0) onProgress(at / size);
	}
}
