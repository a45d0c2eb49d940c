// Runs an Arduino Uno's firmware in simavr, no faster than real time, with its UART on a pseudo-terminal.
// Usage: simulated-uno FIRMWARE LINK. LINK becomes a symbolic link to the terminal. SIGUSR1 resets the board.
// It prints each change of the built-in LED.
#include <signal.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>

#include <avr_ioport.h>
#include <sim_avr.h>
#include <sim_elf.h>
#include <uart_pty.h>

#define CLOCK_HZ 16000000

static volatile sig_atomic_t is_reset_due;

static void request_reset(int signal) {
	is_reset_due = 1;
}

static void print_led(avr_irq_t *, uint32_t is_on, void *) {
	puts(is_on ? "LED on" : "LED off");
	fflush(stdout);
}

static double seconds(void) {
	struct timespec now;
	clock_gettime(CLOCK_MONOTONIC, &now);
	return now.tv_sec + now.tv_nsec / 1e9;
}

int main(int argc, char **argv) {
	static elf_firmware_t firmware;
	static uart_pty_t terminal;
	if (argc != 3 || elf_read_firmware(argv[1], &firmware) != 0) return 1;
	avr_t *avr = avr_make_mcu_by_name("atmega328p");
	avr_init(avr);
	firmware.frequency = CLOCK_HZ;
	avr_load_firmware(avr, &firmware);
	uart_pty_init(avr, &terminal);
	uart_pty_connect(&terminal, '0');
	avr_irq_register_notify(avr_io_getirq(avr, AVR_IOCTL_IOPORT_GETIRQ('B'), 5), print_led, nullptr);
	unlink(argv[2]);
	if (symlink(terminal.pty.slavename, argv[2]) != 0) return 1;
	signal(SIGUSR1, request_reset);
	puts("The board is running.");
	fflush(stdout);

	double start = seconds();
	// The board stops by itself after ten minutes.
	for (int ms = 1; ms <= 600000; ms++) {
		if (is_reset_due) avr_reset(avr);
		is_reset_due = 0;
		avr_cycle_count_t end = avr->cycle + CLOCK_HZ / 1000;
		while (avr->cycle < end)
			if (avr_run(avr) == cpu_Crashed) return 1;
		double ahead = start + ms / 1e3 - seconds();
		if (ahead > 0) usleep(ahead * 1e6);
	}
	return 0;
}
