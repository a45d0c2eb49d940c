use iroh::endpoint::{self, RecvStream, SendStream, presets};
use iroh::{EndpointAddr, RelayMap, RelayMode, RelayUrl, SecretKey, Watcher};
use js_sys::Uint8Array;
use tokio::sync::Mutex;
use wasm_bindgen::prelude::*;

const READ_BYTES: usize = 65_536;

/// An Iroh node. A browser has no UDP, so all traffic passes through one relay, which cannot decrypt it.
#[wasm_bindgen]
pub struct Endpoint {
    inner: iroh::Endpoint,
    relay: RelayUrl,
}

#[wasm_bindgen]
impl Endpoint {
    /// Starts a node that accepts these protocols. It connects to the relay in the background.
    pub async fn create(
        secret_key: Vec<u8>,
        relay: String,
        token: Option<String>,
        protocols: Vec<String>,
    ) -> Result<Endpoint, JsError> {
        let relay: RelayUrl = relay.parse()?;
        let mut relays = RelayMap::from(relay.clone());
        if let Some(token) = token {
            relays = relays.with_auth_token(token);
        }
        // The minimal preset contacts no public relay and no DNS service.
        let inner = iroh::Endpoint::builder(presets::Minimal)
            .secret_key(SecretKey::from_bytes(secret_key.as_slice().try_into()?))
            .relay_mode(RelayMode::Custom(relays))
            .alpns(protocols.into_iter().map(String::into_bytes).collect())
            .bind()
            .await?;
        Ok(Endpoint { inner, relay })
    }

    /// The node ID, in hexadecimal.
    #[wasm_bindgen(getter)]
    pub fn id(&self) -> String {
        self.inner.id().to_string()
    }

    /// Whether the relay is connected.
    #[wasm_bindgen(getter, js_name = isOnline)]
    pub fn is_online(&self) -> bool {
        let relays = self.inner.home_relay_status().get();
        relays.iter().any(|relay| relay.is_connected())
    }

    /// Connects to a node through this node's relay.
    pub async fn connect(&self, id: String, protocol: String) -> Result<Connection, JsError> {
        let address = EndpointAddr::new(id.parse()?).with_relay_url(self.relay.clone());
        let connection = self.inner.connect(address, protocol.as_bytes()).await?;
        Ok(Connection(connection))
    }

    /// Waits for the next connection attempt. Returns nothing once the node is closed.
    pub async fn accept(&self) -> Option<Incoming> {
        self.inner.accept().await.map(Incoming)
    }

    pub async fn close(&self) {
        self.inner.close().await;
    }
}

/// A connection attempt of another node. Freeing it refuses the connection.
#[wasm_bindgen]
pub struct Incoming(endpoint::Incoming);

#[wasm_bindgen]
impl Incoming {
    /// Completes the handshake, and frees this object.
    pub async fn connect(self) -> Result<Connection, JsError> {
        Ok(Connection(self.0.await?))
    }
}

/// An encrypted connection to an authenticated node.
#[wasm_bindgen]
pub struct Connection(endpoint::Connection);

#[wasm_bindgen]
impl Connection {
    #[wasm_bindgen(getter)]
    pub fn peer(&self) -> String {
        self.0.remote_id().to_string()
    }

    #[wasm_bindgen(getter)]
    pub fn protocol(&self) -> String {
        String::from_utf8_lossy(self.0.alpn()).into_owned()
    }

    #[wasm_bindgen(getter, js_name = closeReason)]
    pub fn close_reason(&self) -> Option<String> {
        self.0.close_reason().map(|reason| reason.to_string())
    }

    #[wasm_bindgen(js_name = openStream)]
    pub async fn open_stream(&self) -> Result<Stream, JsError> {
        Ok(self.0.open_bi().await?.into())
    }

    #[wasm_bindgen(js_name = acceptStream)]
    pub async fn accept_stream(&self) -> Result<Stream, JsError> {
        Ok(self.0.accept_bi().await?.into())
    }

    /// Closes the connection, which fails all pending reads and writes.
    pub fn close(&self, reason: &str) {
        self.0.close(0u32.into(), reason.as_bytes());
    }
}

/// A bidirectional byte stream.
#[wasm_bindgen]
pub struct Stream {
    send: Mutex<SendStream>,
    receive: Mutex<RecvStream>,
}

impl From<(SendStream, RecvStream)> for Stream {
    fn from((send, receive): (SendStream, RecvStream)) -> Self {
        Self {
            send: send.into(),
            receive: receive.into(),
        }
    }
}

#[wasm_bindgen]
impl Stream {
    pub async fn write(&self, bytes: Vec<u8>) -> Result<(), JsError> {
        Ok(self.send.lock().await.write_all(&bytes).await?)
    }

    /// Returns the next bytes, or nothing at the end of the stream.
    pub async fn read(&self) -> Result<Option<Uint8Array>, JsError> {
        let mut buffer = vec![0; READ_BYTES];
        let length = self.receive.lock().await.read(&mut buffer).await?;
        Ok(length.map(|length| buffer[..length].into()))
    }
}
