import { SMTPServer } from "smtp-server";

/** Starts an SMTP server on loopback that records its emails. */
export async function startMailServer() {
	const mails: { to: string; text: string }[] = [];
	/** The SMTP status with which an address is refused. */
	const refusals = new Map<string, number>();
	const server = new SMTPServer({
		authOptional: true,
		disabledCommands: ["STARTTLS", "AUTH"],
		disableReverseLookup: true,
		onRcptTo({ address }, _session, done) {
			const responseCode = refusals.get(address);
			done(responseCode === undefined ? null : Object.assign(new Error("refused"), { responseCode }));
		},
		async onData(stream, { envelope }, done) {
			const quoted = Buffer.concat(await stream.toArray()).toString("latin1");
			const bytes = quoted
				.replaceAll("=\r\n", "")
				.replaceAll(/=([\dA-F]{2})/g, (_, hex) => String.fromCharCode(Number.parseInt(hex, 16)));
			mails.push({ to: envelope.rcptTo[0].address, text: Buffer.from(bytes, "latin1").toString() });
			done();
		},
	});
	await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
	const url = `smtp://127.0.0.1:${server.server.address().port}`;
	return { mails, refusals, url, stop: () => new Promise<void>((resolve) => server.close(resolve)) };
}
