version: 1
seed: 2024
title: Demo
description: >-
  A recorded ECG at 360 Hz, five people who breathe together, one with an EEG, a walk and a recorded walk on the map, a weather
  station, and a greenhouse that you can control. One device runs low on battery.
groups:
  - { id: circle, rate: 7, coupling: 13 }
defaults:
  person: { breathing_rate: 12, breathing_rate_spread: 1.5, heart_rate_spread: 7, variability: 1.15 }
connectors:
  - id: demo-recordings
    name: Recordings
    sensors:
      - id: demo-mitdb-208
        name: MIT-BIH record 208
        type: ecg
        attributes:
          - type: ecg
            name: ECG, lead MLII
            generator: recording
            params: { recording: mitdb-208 }
      - id: demo-lake-walk
        name: Recorded lake walk
        type: tracker
        attributes:
          - type: geolocation
            generator: track
            params: { recording: cerknicko-jezero, max_speed: 1.8 }
  - id: demo-circle
    name: Breathing circle
    sensors:
      - id: demo-person-1
        name: Person 1
        type: chest-belt
        group: circle
        attributes:
          - type: ecg
          - type: heartrate
          - type: hrv
          - type: respiration
          - type: battery
            params: { start: 88, drain_per_hour: 3 }
      - id: demo-person-2
        name: Person 2
        type: chest-belt
        group: circle
        person: { ectopics: 0.01 }
        attributes:
          - type: ecg
          - type: heartrate
          - type: hrv
          - type: respiration
          - type: battery
            params: { start: 64, drain_per_hour: 3 }
      - id: demo-person-3
        name: Person 3
        type: breathing-belt
        group: circle
        attributes:
          - type: respiration
          - type: heartrate
          - type: hrv
          - type: battery
            params: { start: 9, drain_per_hour: 0.8, charge_below: 3 }
      - id: demo-person-4
        name: Person 4
        type: breathing-belt
        group: circle
        attributes:
          - type: respiration
          - type: heartrate
      - id: demo-person-5
        name: Person 5
        type: breathing-belt
        group: circle
        attributes:
          - type: respiration
          - type: spo2
  - id: demo-amplifier
    name: Amplifier
    sensors:
      - id: demo-eeg
        name: Person with EEG
        type: eeg
        attributes:
          - { id: O1, type: eeg }
          - { id: eyes, type: structured, generator: eeg_eyes }
  - id: demo-outdoors
    name: Outdoors
    sensors:
      - id: demo-walker
        name: Walker
        type: tracker
        attributes:
          - type: geolocation
            params: { mode: walk, latitude: 45.7731, longitude: 14.3573 }
          - type: battery
            params: { start: 52, drain_per_hour: 4 }
      - id: demo-station
        name: Weather station
        type: weather-station
        attributes:
          - type: temperature
            rate: 0.1
            params: { mean: 14, spread: 0, sd: 1, diurnal: 4 }
          - type: humidity
            rate: 0.1
            params: { mean: 62, spread: 0, sd: 4, diurnal: -9 }
          - type: pressure
            rate: 0.1
      - id: demo-greenhouse
        name: Greenhouse
        type: greenhouse
        attributes:
          - { type: temperature, generator: greenhouse_temperature }
          - { type: humidity, generator: greenhouse_humidity }
          - { id: fan, type: structured, generator: greenhouse_fan }
          - { id: vent, type: other_number, unit: "%", generator: greenhouse_vent }
          - { id: shade, type: structured, generator: greenhouse_shade }
          - { id: mist, type: structured, generator: greenhouse_mist }
      - id: demo-motion
        name: Phone in the hand
        type: imu
        activity: handheld
        attributes:
          - type: quaternion
            rate: 10
