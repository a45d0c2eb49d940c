version: 1
seed: 54
title: Demo room
description: >-
  Six people who follow the pacer of their room, each with their own delay and attention.
defaults:
  rates: { respiration: 10, rr: 20 }
  person: { breathing_rate: 13, breathing_rate_spread: 2, heart_rate_spread: 6 }
connectors:
  - id: demo-room-people
    name: Demo room
    sensors:
      - id: demo-room-1
        name: Simulated 1
        type: chest-belt
        person: { follows_pacer: 0.95, variability: 1.1 }
        attributes: [{ type: respiration }, { type: rr }, { type: heartrate }]
      - id: demo-room-2
        name: Simulated 2
        type: chest-belt
        person: { follows_pacer: 0.8, variability: 0.9 }
        attributes: [{ type: respiration }, { type: rr }, { type: heartrate }]
      - id: demo-room-3
        name: Simulated 3
        type: chest-belt
        person: { follows_pacer: 1, variability: 1.2 }
        attributes: [{ type: respiration }, { type: rr }, { type: heartrate }]
      - id: demo-room-4
        name: Simulated 4
        type: chest-belt
        person: { follows_pacer: 0.5, variability: 0.8 }
        attributes: [{ type: respiration }, { type: rr }, { type: heartrate }]
      - id: demo-room-5
        name: Simulated 5
        type: chest-belt
        person: { follows_pacer: 0.9, variability: 1 }
        attributes: [{ type: respiration }, { type: rr }, { type: heartrate }]
      - id: demo-room-6
        name: Simulated 6
        type: chest-belt
        person: { follows_pacer: 0.7, variability: 1 }
        attributes: [{ type: respiration }, { type: rr }, { type: heartrate }]
