// Uses the Swift client as an app would. The arguments are a command and its options as JSON, and each line of output is JSON.

import Foundation
import Sensocto

let command = CommandLine.arguments[1]
let options = try JSONDecoder().decode(JSONValue.self, from: Data(CommandLine.arguments[2].utf8))

func report(_ line: some Encodable) {
	FileHandle.standardOutput.write(try! JSONEncoder().encode(line) + Data("\n".utf8))
}

func signIn(_ options: JSONValue) async throws -> Client {
	let transport: Transport = options["transport"] == "webSocket" ? .webSocket : .eventStream
	let client = try Client(url: options["url"].string!, token: options["token"].string, transport: transport)
	if let email = options["email"].string {
		return try await client.signIn(email: email, password: options["password"].string!)
	}
	if let code = options["signInCode"].string {
		return try await client.signIn(code: code)
	}
	guard let name = options["guest"].string else { return client }
	return try await client.signInAsGuest(name: name, roomCode: options["room"].string)
}

/// Opens a stream, runs `record` and closes the stream. Reports changes of the connection, and the final counts.
func stream(_ options: JSONValue, record: (SensorStream) async throws -> Void) async throws {
	let client = try await signIn(options)
	var room: Room?
	if let code = options["room"].string {
		room = try await client.joinRoom(code: code) { report(["state": "waiting"]) }
	}
	let sensor = Sensor(id: options["sensor"].string!, provenance: .simulated)
	let stream = try client.stream(sensor, to: room, bufferSamples: Int(options["buffer"].number ?? 100_000))
	let reporting = Task {
		var last = ""
		for await status in stream.statusUpdates() {
			let window = status.window.map { "every \(Int($0 / .milliseconds(1))) ms" } ?? "\(status.phase)"
			let state = "\(status.isPaused ? "paused" : window); \(status.lastProblem?.description ?? "no problem")"
			if state != last { report(["state": state]) }
			last = state
		}
	}
	try await record(stream)
	try await stream.close(timeout: .seconds(100))
	await reporting.value
	report(stream.status.counts)
}

/// Records the numbers from 0 as `level`, by default at 100 Hz: either as they occur, or as a backlog.
func count(_ options: JSONValue, to stream: SensorStream) async throws {
	let count = Int(options["count"].number!)
	let isBacklog = options["isBacklog"] == true
	let start = Date(timeIntervalSince1970: Date().timeIntervalSince1970.rounded(.down) - (isBacklog ? 600 : 0))
	for n in 0..<count {
		let time = start + Double(n) / (options["rate"].number ?? 100)
		try await Task.sleep(for: .seconds(max(0, time.timeIntervalSinceNow)))
		try stream.record("level", n, at: time)
	}
}

func bytes(_ value: JSONValue) -> Data {
	Data(value.array!.map { UInt8($0.number!) })
}

do {
	switch command {
	case "count":
		try await stream(options) { try await count(options, to: $0) }
	case "record":
		try await stream(options) { stream in
			for sample in options["samples"].array! {
				let time = Date(timeIntervalSince1970: sample["at"].number! / 1000)
				try stream.record(sample["attribute"].string!, sample["value"], at: time, event: sample["event"].string)
			}
		}
	case "strap":
		try await stream(options) { stream in
			let recorder = StrapRecorder(stream)
			for value in options["values"].array! {
				try recorder.record(bytes(value["bytes"]), arrivedAt: Date(timeIntervalSince1970: value["at"].number! / 1000))
			}
		}
	case "watch":
		let samples = try await signIn(options).watch([options["sensor"].string!], isFocused: options["isFocused"] == true) {
			report("disconnected: \($0)")
		}
		for try await sample in samples {
			report(["value": sample.value, "gap": sample.gap.map(JSONValue.string) ?? .null])
		}
	case "decode":
		for value in options["values"].array! {
			let fields = HeartRateMeasurement(bytes(value)).map { measurement -> JSONValue in
				[
					"rate": .number(Double(measurement.rate)),
					"intervals": .array(measurement.intervals.map { .number($0.rounded()) }),
					"hasContact": measurement.hasContact.map(JSONValue.bool) ?? .null,
				]
			}
			report(fields ?? .null)
		}
	default:
		fatalError("unknown command \(command)")
	}
} catch let error as SensoctoError {
	report(["error": error.code, "message": error.message])
	exit(1)
}
