export { nodeIdOf } from "#ed25519";
export type { ListedFile, PeerContent, PeerStatus } from "./browser/peer-view.ts";
export type { PeerStorage } from "./browser/stored-copy.ts";
export type { Topic, TopicListener } from "./mesh/topic.ts";
export { type MeshOptions, TopicMesh } from "./mesh/topic-mesh.ts";
export { FrameReader, frame } from "./network/frames.ts";
export type { Link, LinkListener, OpenLink, PeerNetwork } from "./network/link.ts";
export type { NodeIdentity } from "./network/node-identity.ts";
export { askOnce, listenOnce, requestFrame } from "./network/one-request.ts";
export { type PeerAddress, readPeerAddress } from "./network/peer-address.ts";
export { PROTOCOLS } from "./network/protocols.ts";
export {
	FILE_ADDRESS,
	FILES_PATH,
	isFileAddress,
	isRecordingFile,
	mediaType,
	RECORDING_EXTENSION,
	readFileKind,
} from "./playlists/file-kinds.ts";
export {
	ITEM_ID,
	isTime,
	type ListReader,
	MEDIA_READER,
	readDescription,
	readMediaItem,
	readSceneItem,
	SCENE_READER,
	validItems,
} from "./playlists/list-readers.ts";
export { MediaPlayer } from "./playlists/media-player.ts";
export { Object3DPlayer, readCamera } from "./playlists/object3d-player.ts";
export { MAX_ITEMS } from "./playlists/playlist.ts";
export { DialledPeers } from "./room/dialled-peers.ts";
export { DocumentPeers, type PeerServices } from "./room/document-peers.ts";
export { type Source, sourcesOf } from "./room/file-sources.ts";
export { HeldTickets, MAX_SHOWN_TICKETS } from "./room/held-tickets.ts";
export type { SyncState } from "./room/home-status.ts";
export { LeaderLink } from "./room/leader-link.ts";
export { LinkRateLimit } from "./room/link-rate-limit.ts";
export { PEER_HOST_PATH, PEER_PAGE_PATH, type PeerHost, passOf, peerLink } from "./room/peer-link.ts";
export {
	type ListedPeer,
	MAX_LISTED_PEERS,
	MAX_PEER_LIST_LENGTH,
	PEER_LIST_S,
	type PeerList,
	readAddresses,
	readPeerList,
	rootDigest,
	signPeerList,
} from "./room/peer-list.ts";
export { PEER_MESSAGE, peerMessage } from "./room/peer-message.ts";
export {
	encodeTicket,
	isExpired,
	leaderAddress,
	leaderOf,
	MAX_TICKET_LENGTH,
	type RoomTicket,
	readTicket,
	signTicket,
} from "./room/room-ticket.ts";
