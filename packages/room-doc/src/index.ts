export { proofOfRemoval, proofOfWriting, type Signer } from "./annotation-proof.ts";
export type { SavedDoc } from "./epochs/epoch-doc.ts";
export type { DocChange } from "./epochs/take-changes.ts";
export { withHomeMembership } from "./home-members.ts";
export { loadAutomerge } from "./load-automerge.ts";
export { namesSensor, RoomDoc } from "./room-doc.ts";
export type {
	EphemeralRoom,
	Listed,
	ListedRecording,
	Participant,
	Playlist,
	ProjectedMember,
	ProjectedRoom,
	Register,
	RoomProjection,
	RoomState,
	SharedRoom,
} from "./room-state.ts";
export type { Access, IsAuthorisedRoot, MayShow, Refusal, SyncProblem } from "./sync/doc-link.ts";
export { splitFrame } from "./sync/doc-link.ts";
export type { LeaderRecord } from "./sync/leader-progress.ts";
export { type FrameChannel, syncOverChannel } from "./sync/sync-over-channel.ts";
export type { DocOptions, Link, Origin } from "./synced-doc.ts";
export { differences } from "./values/differences.ts";
export type { Json, JsonMap, Path } from "./values/json.ts";
