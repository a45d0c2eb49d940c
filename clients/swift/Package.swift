// swift-tools-version: 6.0
import PackageDescription

let package = Package(
	name: "Sensocto",
	platforms: [.iOS(.v16), .macOS(.v13)],
	products: [.library(name: "Sensocto", targets: ["Sensocto"])],
	targets: [
		.target(name: "Sensocto"),
		.testTarget(name: "SensoctoTests", dependencies: ["Sensocto"]),
	]
)
