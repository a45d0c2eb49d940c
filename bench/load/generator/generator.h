/* Shared declarations of the load generator. See main.c for an overview. */
#ifndef GENERATOR_H
#define GENERATOR_H

#include <stddef.h>
#include <stdint.h>

/* How a connection's deliveries are counted. */
enum counting {
	COUNT_NOTHING, /* for publishers: all input is discarded */
	COUNT_MARKER,  /* each `"timestamp":` followed by 13 digits is one delivery */
	COUNT_STREAMS, /* each sample in a binary stream frame is one delivery (scalar streams over WebSocket only) */
};

/* A prepared message. Its 13-digit timestamp is filled in just before sending. */
struct frame {
	unsigned char *bytes;
	size_t length;
	long stamp_at;          /* offset of the timestamp, or -1 if there is none */
	unsigned char mask[13]; /* XORed with the timestamp's digits: the WebSocket mask, or zeros */
};

struct connection {
	int fd;
	enum counting counting;
	struct frame *frames;
	int frame_count, next_frame;
	/* Heartbeat that is sent periodically to keep the connection open, or nullptr. */
	unsigned char *heartbeat;
	size_t heartbeat_length;
	/* Output that the socket has not accepted yet. */
	unsigned char *out;
	size_t out_length, out_capacity;
	bool is_blocked;
	/* Input that has not been processed yet. */
	unsigned char *in;
	size_t in_length, in_capacity;
	/* End offset of the last `wait` match during setup. */
	size_t waited;
	/* Base of the timestamps in stream frames, in ms since 1970. */
	uint64_t epoch;
};

/* Message and delivery counts over all connections. */
struct tally {
	uint64_t sent, received;
	bool measuring;
};
extern struct tally tally;

/* connection.c */
struct connection *read_plan(const char *path, int port, int *count);
size_t publish(struct connection *c);
void queue_heartbeat(struct connection *c);
int flush_out(struct connection *c);
int receive(struct connection *c);

/* counting.c */
void count_deliveries(struct connection *c);

/* streams.c */
int read_stream_frame(const unsigned char *bytes, size_t length, uint64_t epoch, uint64_t now);

/* report.c */
uint64_t now_us(void);
uint64_t now_ms(void);
double own_cpu_s(void);
void record_latency(uint64_t sent_ms, uint64_t received_ms, uint64_t count);
void reset_latencies(void);
double latency_quantile(double share);
[[noreturn]] void fail(const char *what);

#endif
