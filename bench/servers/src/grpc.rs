//! A client for two calls of etcd's gRPC API. The field numbers are those of its `rpc.proto`.

use anyhow::{Context, Result, bail};
use bytes::{BufMut, Bytes, BytesMut};
use h2::client::SendRequest;
use prost::Message;
use tokio::net::TcpStream;

/// The bytes before each message: a flag for compression, and the length.
const PREFIX: usize = 5;

#[derive(Message)]
struct PutRequest {
    #[prost(string, tag = "1")]
    key: String,
    #[prost(string, tag = "2")]
    value: String,
}

#[derive(Message)]
struct StatusResponse {
    #[prost(message, tag = "1")]
    header: Option<ResponseHeader>,
    #[prost(uint64, tag = "4")]
    leader: u64,
}

#[derive(Message)]
struct ResponseHeader {
    #[prost(uint64, tag = "2")]
    member_id: u64,
}

/// A connection to one server. Its clones share it.
#[derive(Clone)]
pub struct Client {
    connection: SendRequest<Bytes>,
    port: u16,
}

impl Client {
    pub async fn connect(port: u16) -> Result<Client> {
        let stream = TcpStream::connect(("127.0.0.1", port)).await?;
        stream.set_nodelay(true)?;
        // The default budget is too small for the short responses to hundreds of clients.
        let (connection, driver) = h2::client::Builder::new().data_frame_budget(16 << 20).handshake(stream).await?;
        tokio::spawn(driver);
        Ok(Client { connection, port })
    }

    pub async fn put(&self, key: String, value: String) -> Result<()> {
        self.call("etcdserverpb.KV/Put", PutRequest { key, value }).await.map(drop)
    }

    /// Returns true if the server says that it is the leader.
    pub async fn leads(&self) -> Result<bool> {
        let status = StatusResponse::decode(self.call("etcdserverpb.Maintenance/Status", ()).await?)?;
        Ok(status.header.is_some_and(|header| header.member_id == status.leader))
    }

    /// Makes a call, and returns the message of its response.
    async fn call(&self, method: &str, message: impl Message) -> Result<Bytes> {
        let mut body = BytesMut::with_capacity(PREFIX + message.encoded_len());
        body.put_u8(0);
        body.put_u32(message.encoded_len().try_into()?);
        message.encode(&mut body)?;
        let request = http::Request::post(format!("http://127.0.0.1:{}/{method}", self.port))
            .header("content-type", "application/grpc")
            .header("te", "trailers")
            .body(())?;
        let (response, mut sender) = self.connection.clone().ready().await?.send_request(request, false)?;
        sender.send_data(body.freeze(), true)?;

        let (head, mut receiver) = response.await?.into_parts();
        let mut body = BytesMut::new();
        while let Some(chunk) = receiver.data().await.transpose()? {
            receiver.flow_control().release_capacity(chunk.len())?;
            body.put(chunk);
        }
        // A response without a message has its status among the headers.
        let trailers = receiver.trailers().await?.unwrap_or(head.headers);
        if trailers.get("grpc-status").context("etcd sends no status")? != "0" || body.len() < PREFIX {
            bail!("etcd refuses {method}: {:?}", trailers.get("grpc-message"));
        }
        Ok(body.freeze().split_off(PREFIX))
    }
}
