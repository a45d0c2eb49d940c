import { ApiError } from "../../../../api/api-error.ts";

/** A file that an empty playlist offers. It is uploaded like any other. */
export interface Sample {
	readonly create: () => Promise<File>;
	readonly onAdded?: () => void;
}

/** Options for {@link uploadFile}. */
export interface Upload {
	readonly roomId: string;
	readonly file: File;
	/** Called with the upload progress, from 0 to 1. */
	readonly onProgress: (part: number) => void;
	readonly signal: AbortSignal;
}

/**
 * Uploads a file to a room.
 * @returns the file's URL
 */
export function uploadFile({ file, onProgress, roomId, signal }: Upload): Promise<string> {
	return new Promise((resolve, reject) => {
		const path = `/api/rooms/${encodeURIComponent(roomId)}/files?name=${encodeURIComponent(file.name)}`;
		// `fetch` does not report upload progress.
		const request = new XMLHttpRequest();
		request.open("POST", path);
		request.setRequestHeader("content-type", "application/octet-stream");
		request.upload.onprogress = ({ loaded, total }) => onProgress(loaded / total);
		request.onload = () => {
			if (request.status === 201) resolve((JSON.parse(request.responseText) as { url: string }).url);
			else reject(ApiError.fromResponse(request.status, request.responseText));
		};
		request.onerror = () => reject(ApiError.unreachable(path, undefined));
		request.onabort = () => reject(signal.reason);
		signal.addEventListener("abort", () => request.abort());
		request.send(file);
	});
}
