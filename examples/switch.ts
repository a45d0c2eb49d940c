import { SensoctoSocket, SensorStream } from "sensocto/client";

const socket = new SensoctoSocket(process.argv[2] ?? "http://127.0.0.1:4000");
socket.connect();

const stream = new SensorStream(socket, {
	sensorId: "desk",
	sensorName: "Desk",
	sensorType: "lamp",
	connectorId: "desk",
	connectorName: "Desk",
	connectorType: "typescript",
	attributes: { lamp: { control: { kind: "switch" } } },
	provenance: "real",
});
stream.onCommand("lamp", (isOn) => {
	console.log(isOn ? "LED on" : "LED off"); // Set your pin here.
	stream.record("lamp", isOn, Date.now());
});
await stream.open();
stream.record("lamp", false, Date.now());
