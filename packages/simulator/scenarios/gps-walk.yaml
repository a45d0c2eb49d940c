version: 1
seed: 42
title: GPS walk
description: A walker, a cyclist, a boat and a bird near Lake Cerknica, and two recorded walks replayed.
connectors:
  - id: gps-walk
    name: Tracker gateway
    sensors:
      - id: gps-walker
        name: Walker
        type: tracker
        attributes:
          - type: geolocation
            params: { mode: walk, latitude: 45.7731, longitude: 14.3573 }
          - type: battery
      - id: gps-cyclist
        name: Cyclist
        type: tracker
        attributes:
          - type: geolocation
            params: { mode: cycle, latitude: 45.7897, longitude: 14.3661 }
          - type: battery
      - id: gps-boat
        name: Boat
        type: tracker
        attributes:
          - type: geolocation
            params: { mode: boat, latitude: 45.7452, longitude: 14.3785, radius_m: 900 }
      - id: gps-bird
        name: Bird
        type: tracker
        attributes:
          - type: geolocation
            params: { mode: bird, latitude: 45.7544, longitude: 14.3601, accuracy: 8 }
      - id: gps-replay-lake
        name: Recorded lake walk
        type: tracker
        attributes:
          - type: geolocation
            generator: track
            params: { recording: cerknicko-jezero, max_speed: 1.8 }
      - id: gps-replay-mountain
        name: Recorded mountain walk
        type: tracker
        attributes:
          - type: geolocation
            generator: track
            params: { recording: mojstrovka, speed: 0.9 }
