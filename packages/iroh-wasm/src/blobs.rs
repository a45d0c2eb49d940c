use std::io::{self, Cursor};

use bao_tree::ChunkRanges;
use bao_tree::io::fsm::{CreateOutboard, encode_ranges_validated};
use bao_tree::io::outboard::PreOrderOutboard;
use bytes::Bytes;
use iroh::EndpointAddr;
use iroh_blobs::protocol::{self, GetRequest};
use iroh_blobs::{BlobFormat, Hash, format, store::IROH_BLOCK_SIZE, ticket::BlobTicket};
use iroh_io::{AsyncSliceReader, AsyncStreamWriter};
use js_sys::Uint8Array;
use wasm_bindgen::prelude::*;

#[wasm_bindgen(typescript_custom_section)]
const INTERFACES: &str = "
export interface Source { readonly length: number; readAt(offset: number, length: number): Promise<Uint8Array> }
export interface Sink { send(bytes: Uint8Array): Promise<void> }
";

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(typescript_type = "Source")]
    pub type Source;
    #[wasm_bindgen(method, getter)]
    fn length(this: &Source) -> f64;
    #[wasm_bindgen(method, catch, js_name = readAt)]
    async fn read_range(this: &Source, offset: f64, length: usize) -> Result<JsValue, JsValue>;

    #[wasm_bindgen(typescript_type = "Sink")]
    pub type Sink;
    #[wasm_bindgen(method, catch)]
    async fn send(this: &Sink, bytes: Uint8Array) -> Result<(), JsValue>;
}

fn io_error(error: JsValue) -> io::Error {
    io::Error::other(format!("{error:?}"))
}

impl AsyncSliceReader for &Source {
    async fn read_at(&mut self, offset: u64, length: usize) -> io::Result<Bytes> {
        let read = self.read_range(offset as f64, length).await;
        Ok(Uint8Array::from(read.map_err(io_error)?).to_vec().into())
    }

    async fn size(&mut self) -> io::Result<u64> {
        Ok(self.length() as u64)
    }
}

impl AsyncStreamWriter for Sink {
    async fn write(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.send(bytes.into()).await.map_err(io_error)
    }

    async fn write_bytes(&mut self, bytes: Bytes) -> io::Result<()> {
        self.write(&bytes).await
    }

    async fn sync(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// A collection of one named file. Its blobs are the list of hashes, the list of names, and the file.
#[wasm_bindgen(getter_with_clone)]
pub struct Collection {
    #[wasm_bindgen(readonly)]
    pub hashes: Vec<u8>,
    #[wasm_bindgen(readonly)]
    pub names: Vec<u8>,
}

#[wasm_bindgen]
impl Collection {
    #[wasm_bindgen(constructor)]
    pub fn new(name: String, file_hash: &[u8]) -> Result<Collection, JsError> {
        let mut collection = format::collection::Collection::default();
        collection.push(name, Hash::from_bytes(file_hash.try_into()?));
        let blobs: Vec<Bytes> = collection.to_blobs().collect();
        Ok(Collection {
            names: blobs[0].to_vec(),
            hashes: blobs[1].to_vec(),
        })
    }

    /// The hash by which a client requests the collection, in hexadecimal.
    #[wasm_bindgen(getter)]
    pub fn hash(&self) -> String {
        Hash::new(&self.hashes).to_hex()
    }

    /// Returns the ticket for downloading the collection from a node.
    pub fn ticket(
        &self,
        id: &str,
        sockets: Vec<String>,
        relay: Option<String>,
    ) -> Result<String, JsError> {
        let mut address = EndpointAddr::new(id.parse()?);
        for socket in sockets {
            address = address.with_ip_addr(socket.parse()?);
        }
        if let Some(relay) = relay {
            address = address.with_relay_url(relay.parse()?);
        }
        Ok(BlobTicket::new(address, Hash::new(&self.hashes), BlobFormat::HashSeq).to_string())
    }
}

/// A download request of the protocol `/iroh-bytes/4`.
#[wasm_bindgen]
pub struct BlobRequest(GetRequest);

#[wasm_bindgen]
impl BlobRequest {
    /// Parses a request. Throws for every other kind of request, such as an upload.
    #[wasm_bindgen(constructor)]
    pub fn new(bytes: &[u8]) -> Result<BlobRequest, JsError> {
        match postcard::from_bytes(bytes)? {
            protocol::Request::Get(request) => Ok(BlobRequest(request)),
            _ => Err(JsError::new("only downloads are allowed")),
        }
    }

    #[wasm_bindgen(getter)]
    pub fn hash(&self) -> String {
        self.0.hash.to_hex()
    }

    /// Sends the requested ranges of the collection's blob at `index`, with the hashes that prove them.
    pub async fn respond(
        &self,
        index: usize,
        blob: &HashedBlob,
        mut sink: Sink,
    ) -> Result<(), JsError> {
        let none = ChunkRanges::empty();
        let ranges = self.0.ranges.iter_infinite().nth(index).unwrap_or(&none);
        if ranges.is_empty() {
            return Ok(());
        }
        let outboard = PreOrderOutboard {
            root: blob.outboard.root,
            tree: blob.outboard.tree,
            data: blob.outboard.data.as_slice(),
        };
        sink.write(&outboard.tree.size().to_le_bytes()).await?;
        Ok(encode_ranges_validated(&blob.source, outboard, ranges, sink).await?)
    }
}

/// A source with its hash tree, which takes 1/256 of the source's size in memory.
#[wasm_bindgen]
pub struct HashedBlob {
    source: Source,
    outboard: PreOrderOutboard<Vec<u8>>,
}

#[wasm_bindgen]
impl HashedBlob {
    /// Reads the source once to compute the tree.
    pub async fn read(source: Source) -> Result<HashedBlob, JsError> {
        let size = source.length() as u64;
        let reader = Cursor::new(&source);
        let outboard = PreOrderOutboard::create_sized(reader, size, IROH_BLOCK_SIZE).await?;
        Ok(HashedBlob { source, outboard })
    }
}
