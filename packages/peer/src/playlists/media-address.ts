import { FILES_PATH, readFileKind } from "./file-kinds.ts";

/** A playable source: a YouTube video id, or a file that browsers play natively. */
export type MediaSource =
	| { readonly kind: "youtube"; readonly videoId: string; readonly startMs: number }
	| { readonly kind: "audio" | "video"; readonly url: string };

const YOUTUBE = /^(?:(?:www|m|music)\.)?(?:youtube\.com|youtube-nocookie\.com)$/;
const VIDEO_ID = /^[\w-]{11}$/;

/**
 * Parses a pasted URL: a YouTube link, a direct link to an audio or video file, or the path of an upload. Returns
 * null for anything else.
 */
export function readMediaAddress(text: string): MediaSource | null {
	const trimmed = text.trim();
	const isOwn = trimmed.startsWith(FILES_PATH);
	const address = isOwn ? `http://here${trimmed}` : /^[\w-]+:/.test(trimmed) ? trimmed : `https://${trimmed}`;
	const url = URL.parse(address);
	if (url === null) return null;
	if (url.protocol !== "https:" && url.protocol !== "http:") return null;
	if (url.username !== "" || url.password !== "") return null;
	const video = youTubeVideo(url);
	if (video !== undefined) return video;
	const kind = readFileKind(url.pathname)?.kind;
	return kind === "audio" || kind === "video" ? { kind, url: isOwn ? url.pathname : url.href } : null;
}

/** Returns null for a YouTube URL that is not a video, and undefined for a URL of another site. */
function youTubeVideo({ hostname, pathname, search }: URL): MediaSource | null | undefined {
	const [, first = "", second = ""] = pathname.split("/");
	const query = search === "" ? undefined : new URLSearchParams(search);
	let videoId: string | null;
	if (hostname === "youtu.be") videoId = first;
	else if (!YOUTUBE.test(hostname)) return undefined;
	else if (["embed", "shorts", "live", "v"].includes(first)) videoId = second;
	else videoId = query?.get("v") ?? null;
	if (videoId === null || !VIDEO_ID.test(videoId)) return null;
	const start = query?.get("t") ?? query?.get("start");
	return { kind: "youtube", videoId, startMs: start ? startOf(start) : 0 };
}

/** Parses `90`, `90s` and `1h2m3s` into ms. */
function startOf(text: string): number {
	const parts = /^(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s?)?$/.exec(text);
	const [hours, minutes, seconds] = [1, 2, 3].map((k) => Number(parts?.[k] ?? 0)) as [number, number, number];
	return ((hours * 60 + minutes) * 60 + seconds) * 1_000;
}
