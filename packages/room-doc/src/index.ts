export { proofOfRemoval, proofOfWriting, type Signer } from "./annotation-proof.ts";
export type { SavedDoc } from "./epochs/epoch-doc.ts";
export type { DocChange } from "./epochs/take-changes.ts";
export { withHomeMembership } from "./home-members.ts";
export { loadAutomerge } from "./load-automerge.ts";
export { namesSensor, RoomDoc } from "./room-doc.ts";
export type {
	ListedRecording,
	Participant,
	ProjectedMember,
	RoomProjection,
	SharedRoom,
} from "./room-state.ts";
export type { Access, SyncProblem } from "./sync/doc-link.ts";
export { splitFrame } from "./sync/doc-link.ts";
export type { LeaderRecord } from "./sync/leader-progress.ts";
export { PEER_GRACE_MS, syncOverChannel } from "./sync/sync-over-channel.ts";
export type { DocOptions, Link } from "./synced-doc.ts";
export { differences } from "./values/differences.ts";
export type { Json, JsonMap, Path } from "./values/json.ts";
