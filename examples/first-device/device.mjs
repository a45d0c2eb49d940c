// Sends a heart rate to a Sensocto server. Requires Node 26, and no packages.

const URL = "ws://127.0.0.1:4000/socket/websocket";
const TOKEN = ""; // If the server requires a token: npx sensocto token create my-device
const TOPIC = "sensor:my-device";

function connect() {
	const socket = new WebSocket(URL);
	const send = (topic, event, payload) => socket.send(JSON.stringify({ topic, event, payload, ref: event }));
	const timers = {};
	let windowMs = 5000;

	const sendValue = () => {
		send(TOPIC, "data", { data: { heartrate: 60 + Math.round(20 * Math.random()) } });
		timers.value = setTimeout(sendValue, Math.max(1000, windowMs));
	};
	socket.onopen = () => {
		send(TOPIC, "phx_join", { sensor_name: "My device", bearer_token: TOKEN });
		sendValue();
		// The server closes a connection after 60 s without messages.
		timers.heartbeat = setInterval(() => send("phoenix", "heartbeat", {}), 30_000);
	};
	socket.onmessage = ({ data }) => {
		const { event, payload } = JSON.parse(data);
		// The server sets the send interval, and makes it longer while the sensor has no viewers.
		if (event === "backpressure_config") windowMs = payload.recommended_batch_window;
		if (payload.status === "error") console.log("refused:", payload.response);
	};
	socket.onclose = () => {
		clearTimeout(timers.value);
		clearInterval(timers.heartbeat);
		setTimeout(connect, 2000);
	};
}

connect();
