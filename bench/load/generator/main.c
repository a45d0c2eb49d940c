/*
 * Load generator: opens connections according to a plan, publishes prepared messages and counts deliveries to viewers.
 *
 * usage: generator PLAN PORT (window N | rate N) WARM_MS MEASURE_MS MAX_MESSAGES
 *   window N       keeps N messages in flight (sent but not yet delivered to every viewer)
 *   rate N         publishes N messages per second, round-robin over all publishers, with one write per message
 *   MAX_MESSAGES   stops early after sending this many messages
 *
 * Prints `measure` after the warm-up, one line of JSON after the measurement, and another after waiting for the
 * messages still in flight. It parses protocols only as far as needed to count deliveries.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>

#include "generator.h"

#define EVENTS 1024
/* Maximum time to wait for in-flight deliveries at the end. */
#define DRAIN_US 1000000
/* Maximum number of messages published in one burst, so that receiving is not delayed for long. */
#define MAX_BURST 4096
/* Heartbeat interval. */
#define HEARTBEAT_US 25000000

struct tally tally;

static int poller;
static struct connection *all;
static int all_count;
static struct connection **publishers;
static int publisher_count, viewer_count, turn;

static void watch(struct connection *c, int operation) {
	struct epoll_event event = {.events = EPOLLIN, .data.ptr = c};
	if (c->is_blocked) event.events |= EPOLLOUT;
	epoll_ctl(poller, operation, c->fd, &event);
}

static void push_out(struct connection *c) {
	bool waits = !flush_out(c);
	if (waits == c->is_blocked) return;
	c->is_blocked = waits;
	watch(c, EPOLL_CTL_MOD);
}

/* Publishes up to `wanted` messages round-robin, skipping publishers whose socket is full. */
static void publish_some(uint64_t wanted, int in_own_write) {
	int passes = 0;
	if (wanted > MAX_BURST) wanted = MAX_BURST;
	while (wanted > 0 && passes < publisher_count) {
		struct connection *c = publishers[turn];
		turn = turn + 1 < publisher_count ? turn + 1 : 0;
		if (c->is_blocked) {
			passes++;
			continue;
		}
		passes = 0;
		publish(c);
		if (in_own_write) push_out(c);
		wanted--;
	}
	for (int k = 0; !in_own_write && k < publisher_count; k++)
		if (publishers[k]->out_length > 0 && !publishers[k]->is_blocked) push_out(publishers[k]);
}

static void serve(int timeout_ms) {
	struct epoll_event events[EVENTS];
	int count = epoll_wait(poller, events, EVENTS, timeout_ms);
	for (int k = 0; k < count; k++) {
		struct connection *c = events[k].data.ptr;
		if (events[k].events & EPOLLOUT) push_out(c);
		if (events[k].events & (EPOLLIN | EPOLLHUP | EPOLLERR))
			while (!receive(c)) {
			}
	}
}

static void send_heartbeats(uint64_t now) {
	static uint64_t last;
	if (last == 0) last = now;
	if (now - last < HEARTBEAT_US) return;
	last = now;
	for (int k = 0; k < all_count; k++) {
		queue_heartbeat(&all[k]);
		push_out(&all[k]);
	}
}

static void sort_roles(void) {
	publishers = calloc((size_t)all_count, sizeof *publishers);
	for (int k = 0; k < all_count; k++) {
		if (all[k].frame_count > 0) publishers[publisher_count++] = &all[k];
		if (all[k].counting != COUNT_NOTHING) viewer_count++;
		watch(&all[k], EPOLL_CTL_ADD);
	}
	errno = 0;
	if (publisher_count == 0 || viewer_count == 0) fail("the plan has no publisher or no viewer");
}

int main(int argc, char **argv) {
	errno = 0;
	if (argc != 8) fail("usage: generator PLAN PORT (window N | rate N) WARM_MS MEASURE_MS MAX_MESSAGES");
	int by_rate = strcmp(argv[3], "rate") == 0;
	uint64_t amount = strtoull(argv[4], nullptr, 10), max_messages = strtoull(argv[7], nullptr, 10);
	uint64_t warm_us = 1000 * strtoull(argv[5], nullptr, 10), measure_us = 1000 * strtoull(argv[6], nullptr, 10);
	poller = epoll_create1(0);
	all = read_plan(argv[1], atoi(argv[2]), &all_count);
	sort_roles();
	uint64_t fan = (uint64_t)viewer_count, began = now_us(), measure_from = 0;
	struct tally before = {0};
	double cpu_before = 0;
	for (uint64_t now = began; now < began + warm_us + measure_us && tally.sent < max_messages; now = now_us()) {
		if (!tally.measuring && now >= began + warm_us) {
			printf("measure\n");
			fflush(stdout);
			reset_latencies();
			before = tally;
			cpu_before = own_cpu_s();
			measure_from = now;
			tally.measuring = true;
		}
		uint64_t due = by_rate ? (now - began) * amount / 1000000 : tally.received / fan + amount;
		if (due > tally.sent) publish_some(due - tally.sent, by_rate || publisher_count > 1);
		send_heartbeats(now);
		serve(1);
	}
	double seconds = (double)(now_us() - measure_from) / 1e6;
	printf("{\"seconds\":%.4f,\"sent\":%lu,\"received\":%lu,\"cpu\":%.4f,\"p50\":%.0f,\"p99\":%.0f}\n",
	       seconds, tally.sent - before.sent, tally.received - before.received,
	       (own_cpu_s() - cpu_before) / seconds, latency_quantile(.5), latency_quantile(.99));
	fflush(stdout);
	tally.measuring = false;
	for (uint64_t until = now_us() + DRAIN_US; now_us() < until && tally.received < tally.sent * fan;) serve(10);
	printf("{\"allSent\":%lu,\"allReceived\":%lu}\n", tally.sent, tally.received);
	return 0;
}
