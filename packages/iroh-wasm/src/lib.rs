//! The parts of Iroh that its Node binding lacks: an endpoint for browsers, and the blob protocol.
//! Timeouts, limits and permissions are the callers' job.
mod blobs;
mod endpoint;
