/* tslint:disable */
/* eslint-disable */
/**
 * The `ReadableStreamType` enum.
 *
 * *This API requires the following crate features to be activated: `ReadableStreamType`*
 */

export type ReadableStreamType = "bytes";

export interface Source { readonly length: number; readAt(offset: number, length: number): Promise<Uint8Array> }
export interface Sink { send(bytes: Uint8Array): Promise<void> }



/**
 * A download request of the protocol `/iroh-bytes/4`.
 */
export class BlobRequest {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Parses a request. Throws for every other kind of request, such as an upload.
     */
    constructor(bytes: Uint8Array | number[]);
    /**
     * Sends the requested ranges of the collection's blob at `index`, with the hashes that prove them.
     */
    respond(index: number, blob: HashedBlob, sink: Sink): Promise<void>;
    readonly hash: string;
}

/**
 * A collection of one named file. Its blobs are the list of hashes, the list of names, and the file.
 */
export class Collection {
    free(): void;
    [Symbol.dispose](): void;
    constructor(name: string, file_hash: Uint8Array | number[]);
    /**
     * Returns the ticket for downloading the collection from a node.
     */
    ticket(id: string, sockets: string[], relay?: string | null): string;
    /**
     * The hash by which a client requests the collection, in hexadecimal.
     */
    readonly hash: string;
    readonly hashes: Uint8Array;
    readonly names: Uint8Array;
}

/**
 * An encrypted connection to an authenticated node.
 */
export class Connection {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    acceptStream(): Promise<Stream>;
    /**
     * Closes the connection, which fails all pending reads and writes.
     */
    close(reason: string): void;
    openStream(): Promise<Stream>;
    readonly closeReason: string | undefined;
    readonly peer: string;
    readonly protocol: string;
}

/**
 * An Iroh node. A browser has no UDP, so all traffic passes through one relay, which cannot decrypt it.
 */
export class Endpoint {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Waits for the next connection attempt. Returns nothing once the node is closed.
     */
    accept(): Promise<Incoming | undefined>;
    close(): Promise<void>;
    /**
     * Connects to a node through this node's relay.
     */
    connect(id: string, protocol: string): Promise<Connection>;
    /**
     * Starts a node that accepts these protocols. It connects to the relay in the background.
     */
    static create(secret_key: Uint8Array | number[], relay: string, token: string | null | undefined, protocols: string[]): Promise<Endpoint>;
    /**
     * The node ID, in hexadecimal.
     */
    readonly id: string;
    /**
     * Whether the relay is connected.
     */
    readonly isOnline: boolean;
}

/**
 * A source with its hash tree, which takes 1/256 of the source's size in memory.
 */
export class HashedBlob {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Reads the source once to compute the tree.
     */
    static read(source: Source): Promise<HashedBlob>;
}

/**
 * A connection attempt of another node. Freeing it refuses the connection.
 */
export class Incoming {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Completes the handshake, and frees this object.
     */
    connect(): Promise<Connection>;
}

export class IntoUnderlyingByteSource {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    cancel(): void;
    pull(controller: ReadableByteStreamController): Promise<any>;
    start(controller: ReadableByteStreamController): void;
    readonly autoAllocateChunkSize: number;
    readonly type: ReadableStreamType;
}

export class IntoUnderlyingSink {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    abort(reason: any): Promise<any>;
    close(): Promise<any>;
    write(chunk: any): Promise<any>;
}

export class IntoUnderlyingSource {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    cancel(): void;
    pull(controller: ReadableStreamDefaultController): Promise<any>;
}

/**
 * A bidirectional byte stream.
 */
export class Stream {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Returns the next bytes, or nothing at the end of the stream.
     */
    read(): Promise<Uint8Array | undefined>;
    write(bytes: Uint8Array | number[]): Promise<void>;
}

export type InitInput = RequestInfo | URL | Response | BufferSource | WebAssembly.Module;

export interface InitOutput {
    readonly memory: WebAssembly.Memory;
    readonly __wbg_blobrequest_free: (a: number, b: number) => void;
    readonly __wbg_collection_free: (a: number, b: number) => void;
    readonly __wbg_connection_free: (a: number, b: number) => void;
    readonly __wbg_endpoint_free: (a: number, b: number) => void;
    readonly __wbg_get_collection_hashes: (a: number) => [number, number];
    readonly __wbg_get_collection_names: (a: number) => [number, number];
    readonly __wbg_hashedblob_free: (a: number, b: number) => void;
    readonly __wbg_incoming_free: (a: number, b: number) => void;
    readonly __wbg_intounderlyingbytesource_free: (a: number, b: number) => void;
    readonly __wbg_intounderlyingsink_free: (a: number, b: number) => void;
    readonly __wbg_intounderlyingsource_free: (a: number, b: number) => void;
    readonly __wbg_stream_free: (a: number, b: number) => void;
    readonly blobrequest_hash: (a: number) => [number, number];
    readonly blobrequest_new: (a: number, b: number) => [number, number, number];
    readonly blobrequest_respond: (a: number, b: number, c: number, d: any) => any;
    readonly collection_hash: (a: number) => [number, number];
    readonly collection_new: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly collection_ticket: (a: number, b: number, c: number, d: number, e: number, f: number, g: number) => [number, number, number, number];
    readonly connection_acceptStream: (a: number) => any;
    readonly connection_close: (a: number, b: number, c: number) => void;
    readonly connection_closeReason: (a: number) => [number, number];
    readonly connection_openStream: (a: number) => any;
    readonly connection_peer: (a: number) => [number, number];
    readonly connection_protocol: (a: number) => [number, number];
    readonly endpoint_accept: (a: number) => any;
    readonly endpoint_close: (a: number) => any;
    readonly endpoint_connect: (a: number, b: number, c: number, d: number, e: number) => any;
    readonly endpoint_create: (a: number, b: number, c: number, d: number, e: number, f: number, g: number, h: number) => any;
    readonly endpoint_id: (a: number) => [number, number];
    readonly endpoint_isOnline: (a: number) => number;
    readonly hashedblob_read: (a: any) => any;
    readonly ring_core_0_17_14__bn_mul_mont: (a: number, b: number, c: number, d: number, e: number, f: number) => void;
    readonly incoming_connect: (a: number) => any;
    readonly intounderlyingbytesource_autoAllocateChunkSize: (a: number) => number;
    readonly intounderlyingbytesource_cancel: (a: number) => void;
    readonly intounderlyingbytesource_pull: (a: number, b: any) => any;
    readonly intounderlyingbytesource_start: (a: number, b: any) => void;
    readonly intounderlyingbytesource_type: (a: number) => number;
    readonly intounderlyingsink_abort: (a: number, b: any) => any;
    readonly intounderlyingsink_close: (a: number) => any;
    readonly intounderlyingsink_write: (a: number, b: any) => any;
    readonly intounderlyingsource_cancel: (a: number) => void;
    readonly intounderlyingsource_pull: (a: number, b: any) => any;
    readonly stream_read: (a: number) => any;
    readonly stream_write: (a: number, b: number, c: number) => any;
    readonly wasm_bindgen_7f5cd7c132ee6e03___convert__closures_____invoke___js_sys_58a3e6fa6e4ae04c___Function_fn_wasm_bindgen_7f5cd7c132ee6e03___JsValue_____wasm_bindgen_7f5cd7c132ee6e03___sys__Undefined___js_sys_58a3e6fa6e4ae04c___Function_fn_wasm_bindgen_7f5cd7c132ee6e03___JsValue_____wasm_bindgen_7f5cd7c132ee6e03___sys__Undefined_______true_: (a: number, b: number, c: any, d: any) => void;
    readonly wasm_bindgen_7f5cd7c132ee6e03___convert__closures_____invoke___wasm_bindgen_7f5cd7c132ee6e03___JsValue__core_6a51abefd5362b2___result__Result_____wasm_bindgen_7f5cd7c132ee6e03___JsError___true_: (a: number, b: number, c: any) => [number, number];
    readonly wasm_bindgen_7f5cd7c132ee6e03___convert__closures_____invoke___wasm_bindgen_7f5cd7c132ee6e03___JsValue______true_: (a: number, b: number, c: any) => void;
    readonly wasm_bindgen_7f5cd7c132ee6e03___convert__closures_____invoke___wasm_bindgen_7f5cd7c132ee6e03___JsValue______true__37: (a: number, b: number, c: any) => void;
    readonly wasm_bindgen_7f5cd7c132ee6e03___convert__closures_____invoke___wasm_bindgen_7f5cd7c132ee6e03___JsValue______true__38: (a: number, b: number, c: any) => void;
    readonly wasm_bindgen_7f5cd7c132ee6e03___convert__closures_____invoke_______true_: (a: number, b: number) => void;
    readonly wasm_bindgen_7f5cd7c132ee6e03___convert__closures_____invoke_______true__1_: (a: number, b: number) => void;
    readonly __wbindgen_malloc: (a: number, b: number) => number;
    readonly __wbindgen_realloc: (a: number, b: number, c: number, d: number) => number;
    readonly __wbindgen_free: (a: number, b: number, c: number) => void;
    readonly __wbindgen_exn_store: (a: number) => void;
    readonly __externref_table_alloc: () => number;
    readonly __wbindgen_externrefs: WebAssembly.Table;
    readonly __wbindgen_destroy_closure: (a: number, b: number) => void;
    readonly __externref_table_dealloc: (a: number) => void;
    readonly __externref_drop_slice: (a: number, b: number) => void;
    readonly __wbindgen_start: () => void;
}

export type SyncInitInput = BufferSource | WebAssembly.Module;

/**
 * Instantiates the given `module`, which can either be bytes or
 * a precompiled `WebAssembly.Module`.
 *
 * @param {{ module: SyncInitInput }} module - Passing `SyncInitInput` directly is deprecated.
 *
 * @returns {InitOutput}
 */
export function initSync(module: { module: SyncInitInput } | SyncInitInput): InitOutput;

/**
 * If `module_or_path` is {RequestInfo} or {URL}, makes a request and
 * for everything else, calls `WebAssembly.instantiate` directly.
 *
 * @param {{ module_or_path: InitInput | Promise<InitInput> }} module_or_path - Passing `InitInput` directly is deprecated.
 *
 * @returns {Promise<InitOutput>}
 */
export default function __wbg_init (module_or_path: { module_or_path: InitInput | Promise<InitInput> } | InitInput | Promise<InitInput>): Promise<InitOutput>;
