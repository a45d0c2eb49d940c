// Sends a Bluetooth chest strap to a room, as a guest.
//
// This file has never been compiled for an Apple system. Only its syntax is checked, so expect to correct it.
// Add it and the package to an iOS app whose Info.plist has NSBluetoothAlwaysUsageDescription.

import CoreBluetooth
import Sensocto
import SwiftUI

@main
struct StrapApp: App {
	var body: some Scene {
		WindowGroup { StrapView() }
	}
}

struct StrapView: View {
	@AppStorage("server") private var server = ""
	@AppStorage("name") private var name = ""
	@State private var code = ""
	@State private var note = ""
	@State private var status = ""
	@State private var isJoining = false
	@State private var joined: (client: Client, room: Room)?
	@State private var recorder: StrapRecorder?
	@StateObject private var scanner = StrapScanner()

	var body: some View {
		Form {
			if let recorder {
				Text(status)
				Button("Stop") { Task { await stop(recorder) } }
			} else if let joined {
				Section(joined.room.name) {
					Text(joined.room.audience.summary)
					Text(scanner.isOn ? "Put on your strap, and select it to start sharing." : "Turn on Bluetooth.")
					ForEach(scanner.straps, id: \.identifier) { strap in
						Button(strap.name ?? "Chest strap") { Task { await share(strap, joined.client, joined.room) } }
					}
				}
			} else {
				TextField("https://sensocto.example", text: $server).textInputAutocapitalization(.never)
				TextField("Your name", text: $name)
				TextField("Room code", text: $code)
				Button("Join") { Task { await join() } }.disabled(isJoining)
			}
			Text(note)
		}
		.autocorrectionDisabled()
	}

	private func join() async {
		isJoining = true
		defer { isJoining = false }
		do {
			let client = try await Client(url: server).signInAsGuest(name: name, roomCode: code)
			let room = try await client.joinRoom(code: code) { @MainActor in note = "Waiting for a host to admit you." }
			joined = (client, room)
			note = ""
		} catch {
			note = error.localizedDescription
		}
	}

	private func share(_ strap: CBPeripheral, _ client: Client, _ room: Room) async {
		do {
			let stream = try client.stream(Sensor(id: "strap-\(strap.identifier)", name: name), to: room)
			let recorder = StrapRecorder(stream)
			self.recorder = recorder
			scanner.connect(strap) { value in
				do {
					note = try recorder.record(value).summary
				} catch {
					note = error.localizedDescription
				}
			}
			for await update in stream.statusUpdates() {
				status = update.summary
			}
		} catch {
			note = error.localizedDescription
		}
	}

	private func stop(_ recorder: StrapRecorder) async {
		scanner.disconnect()
		do {
			try await recorder.stream.close()
			note = recorder.stream.status.summary
		} catch {
			note = error.localizedDescription
		}
		self.recorder = nil
	}
}

/// Lists the straps nearby, and passes on the values of the selected one.
@MainActor
final class StrapScanner: NSObject, ObservableObject, @preconcurrency CBCentralManagerDelegate,
	@preconcurrency CBPeripheralDelegate
{
	@Published private(set) var straps: [CBPeripheral] = []
	@Published private(set) var isOn = false
	private let services = [CBUUID(string: HeartRateMeasurement.serviceUUID)]
	private let central = CBCentralManager(delegate: nil, queue: .main)
	private var selected: CBPeripheral?
	private var onValue: ((Data) -> Void)?

	override init() {
		super.init()
		central.delegate = self
	}

	func connect(_ strap: CBPeripheral, onValue: @escaping (Data) -> Void) {
		selected = strap
		self.onValue = onValue
		strap.delegate = self
		central.connect(strap)
	}

	func disconnect() {
		if let selected { central.cancelPeripheralConnection(selected) }
		selected = nil
		onValue = nil
	}

	func centralManagerDidUpdateState(_ central: CBCentralManager) {
		isOn = central.state == .poweredOn
		guard isOn else { return }
		central.scanForPeripherals(withServices: services)
		if let selected { central.connect(selected) }
	}

	func centralManager(
		_ central: CBCentralManager, didDiscover strap: CBPeripheral, advertisementData: [String: Any], rssi: NSNumber
	) {
		if !straps.contains(strap) { straps.append(strap) }
	}

	func centralManager(_ central: CBCentralManager, didConnect strap: CBPeripheral) {
		strap.discoverServices(services)
	}

	func centralManager(_ central: CBCentralManager, didFailToConnect strap: CBPeripheral, error: (any Error)?) {
		if strap == selected { central.connect(strap) }
	}

	func centralManager(_ central: CBCentralManager, didDisconnectPeripheral strap: CBPeripheral, error: (any Error)?) {
		// The request does not time out, so the strap reconnects when it is back in range.
		if strap == selected { central.connect(strap) }
	}

	func peripheral(_ strap: CBPeripheral, didDiscoverServices error: (any Error)?) {
		for service in strap.services ?? [] {
			strap.discoverCharacteristics([CBUUID(string: HeartRateMeasurement.characteristicUUID)], for: service)
		}
	}

	func peripheral(_ strap: CBPeripheral, didDiscoverCharacteristicsFor service: CBService, error: (any Error)?) {
		for characteristic in service.characteristics ?? [] {
			strap.setNotifyValue(true, for: characteristic)
		}
	}

	func peripheral(_ strap: CBPeripheral, didUpdateValueFor characteristic: CBCharacteristic, error: (any Error)?) {
		if error == nil, let value = characteristic.value { onValue?(value) }
	}
}
