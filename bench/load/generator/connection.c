/* Sets up connections according to the plan, then sends and receives without blocking. */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

#include "generator.h"

#define SETUP_TIMEOUT_S 15
#define READ_BYTES 262144
#define LINE_BYTES 128
#define STAMP_DIGITS 13

static void *checked_realloc(void *block, size_t bytes) {
	void *grown = realloc(block, bytes);
	if (grown == nullptr) fail("out of memory");
	return grown;
}

static void reserve(unsigned char **bytes, size_t *capacity, size_t wanted) {
	if (wanted <= *capacity) return;
	*capacity = wanted * 2;
	*bytes = checked_realloc(*bytes, *capacity);
}

static int open_socket(int port) {
	int fd = socket(AF_INET, SOCK_STREAM, 0);
	struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons((uint16_t)port)};
	struct timeval timeout = {SETUP_TIMEOUT_S, 0};
	int on = 1;
	address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	if (fd < 0 || connect(fd, (struct sockaddr *)&address, sizeof address) < 0) fail("cannot connect");
	setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
	setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
	return fd;
}

static void send_all(int fd, const unsigned char *bytes, size_t length) {
	while (length > 0) {
		ssize_t taken = send(fd, bytes, length, MSG_NOSIGNAL);
		if (taken < 0) fail("cannot send while setting up");
		bytes += taken;
		length -= (size_t)taken;
	}
}

/* Reads until `text` arrives. The search starts after the previous match. */
static void wait_for(struct connection *c, const unsigned char *text, size_t length) {
	for (;;) {
		unsigned char *from = c->in + c->waited;
		unsigned char *found = c->in_length ? memmem(from, c->in_length - c->waited, text, length) : nullptr;
		if (found != nullptr) {
			c->waited = (size_t)(found - c->in) + length;
			return;
		}
		reserve(&c->in, &c->in_capacity, c->in_length + 65536);
		ssize_t got = recv(c->fd, c->in + c->in_length, c->in_capacity - c->in_length, 0);
		if (got <= 0) {
			fprintf(stderr, "waited for %.*s, got %.*s\n", (int)length, text, (int)c->in_length, c->in);
			fail("no reply during setup");
		}
		c->in_length += (size_t)got;
	}
}

/* Discards the input up to the end of the last match, so that only later bytes are counted. */
static void drop_waited(struct connection *c) {
	memmove(c->in, c->in + c->waited, c->in_length - c->waited);
	c->in_length -= c->waited;
	c->waited = 0;
}

static void add_frame(struct connection *c, unsigned char *bytes, size_t length, long stamp_at, long mask_at) {
	c->frames = checked_realloc(c->frames, sizeof(struct frame) * (size_t)(c->frame_count + 1));
	struct frame *frame = &c->frames[c->frame_count++];
	*frame = (struct frame){.bytes = bytes, .length = length, .stamp_at = stamp_at};
	/* The mask precedes the body, which starts at mask_at + 4. */
	for (long k = 0; mask_at >= 0 && k < STAMP_DIGITS; k++)
		frame->mask[k] = bytes[mask_at + (stamp_at - mask_at - 4 + k) % 4];
}

static unsigned char *read_bytes(FILE *file, size_t length) {
	unsigned char *bytes = checked_realloc(nullptr, length + 1);
	if (fread(bytes, 1, length, file) != length) fail("the plan is truncated");
	bytes[length] = 0;
	return bytes;
}

/*
 * Reads and executes the plan. Each line is a command; a command with a LENGTH is followed by that many bytes:
 *   connect COUNTING           opens the next connection; COUNTING is a value of `enum counting`
 *   send LENGTH                sends the bytes
 *   wait LENGTH                waits until the bytes are received
 *   drop                       discards the input up to the end of the last `wait` match
 *   sign LENGTH                sets the heartbeat that the connection sends periodically
 *   frame LENGTH STAMP MASK    adds a message to publish, with the offsets of its timestamp and WebSocket mask (or -1)
 */
struct connection *read_plan(const char *path, int port, int *count) {
	FILE *file = fopen(path, "rb");
	struct connection *all = nullptr, *c = nullptr;
	char line[LINE_BYTES];
	size_t length;
	long stamp_at, mask_at;
	int counting;
	if (file == nullptr) fail("cannot open the plan");
	*count = 0;
	while (fgets(line, sizeof line, file) != nullptr) {
		if (sscanf(line, "connect %d", &counting) == 1) {
			all = checked_realloc(all, sizeof *all * (size_t)(*count + 1));
			c = &all[(*count)++];
			*c = (struct connection){.fd = open_socket(port), .counting = (enum counting)counting};
		} else if (c == nullptr) fail("the plan does not begin with a connection");
		else if (sscanf(line, "send %zu", &length) == 1) {
			unsigned char *bytes = read_bytes(file, length);
			send_all(c->fd, bytes, length);
			free(bytes);
		} else if (sscanf(line, "wait %zu", &length) == 1) {
			unsigned char *bytes = read_bytes(file, length);
			wait_for(c, bytes, length);
			free(bytes);
		} else if (sscanf(line, "sign %zu", &length) == 1) {
			c->heartbeat = read_bytes(file, length);
			c->heartbeat_length = length;
		} else if (strcmp(line, "drop\n") == 0) drop_waited(c);
		else if (sscanf(line, "frame %zu %ld %ld", &length, &stamp_at, &mask_at) == 3)
			add_frame(c, read_bytes(file, length), length, stamp_at, mask_at);
		else fail("invalid line in the plan");
	}
	fclose(file);
	for (int k = 0; k < *count; k++) fcntl(all[k].fd, F_SETFL, O_NONBLOCK);
	return all;
}

/* Appends the connection's next message to its output buffer, with the current time as its timestamp. */
size_t publish(struct connection *c) {
	struct frame *frame = &c->frames[c->next_frame];
	c->next_frame = c->next_frame + 1 < c->frame_count ? c->next_frame + 1 : 0;
	reserve(&c->out, &c->out_capacity, c->out_length + frame->length);
	unsigned char *to = c->out + c->out_length;
	memcpy(to, frame->bytes, frame->length);
	uint64_t time = now_ms();
	for (int k = STAMP_DIGITS - 1; frame->stamp_at >= 0 && k >= 0; k--, time /= 10)
		to[frame->stamp_at + k] = (unsigned char)('0' + time % 10) ^ frame->mask[k];
	c->out_length += frame->length;
	tally.sent++;
	return frame->length;
}

/* Appends the connection's heartbeat, if it has one, to its output buffer. */
void queue_heartbeat(struct connection *c) {
	if (c->heartbeat == nullptr) return;
	reserve(&c->out, &c->out_capacity, c->out_length + c->heartbeat_length);
	memcpy(c->out + c->out_length, c->heartbeat, c->heartbeat_length);
	c->out_length += c->heartbeat_length;
}

/* Sends the output buffer. Returns 0 if the socket is full and bytes remain. */
int flush_out(struct connection *c) {
	size_t done = 0;
	while (done < c->out_length) {
		ssize_t taken = send(c->fd, c->out + done, c->out_length - done, MSG_NOSIGNAL);
		if (taken < 0 && errno == EAGAIN) break;
		if (taken < 0) fail("cannot send");
		done += (size_t)taken;
	}
	memmove(c->out, c->out + done, c->out_length - done);
	c->out_length -= done;
	return c->out_length == 0;
}

/* Reads available input and counts its deliveries. Returns 0 if more input may be available. */
int receive(struct connection *c) {
	reserve(&c->in, &c->in_capacity, c->in_length + READ_BYTES);
	ssize_t got = recv(c->fd, c->in + c->in_length, READ_BYTES, 0);
	if (got < 0 && errno == EAGAIN) return 1;
	if (got == 0) errno = 0;
	if (got <= 0) fail("the server closed a connection");
	c->in_length += (size_t)got;
	count_deliveries(c);
	return got < READ_BYTES;
}
