import { createWriteStream } from "node:fs";
import { createServer } from "node:http";

// Parses each posted JSON message and appends it to the file in the first argument. It has no validation, index or sync.
const file = createWriteStream(process.argv[2]!);

createServer((request, response) => {
	let body = "";
	request.on("data", (chunk) => (body += chunk));
	request.on("end", () => {
		if (body !== "")
			file.write(`${JSON.stringify({ path: request.url, at: Date.now(), ...JSON.parse(body) })}\n`);
		response.end("{}");
	});
}).listen(Number(process.env.PORT), "127.0.0.1");
