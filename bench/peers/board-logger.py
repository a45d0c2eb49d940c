"""Writes the labelled numbers of each input line to a CSV file, with the time. Usage: board-logger.py FILE"""

import csv
import sys
import time

with open(sys.argv[1], "w", newline="") as file:
    table = csv.writer(file)
    next(sys.stdin)  # The first line may be cut off.
    for line in sys.stdin:
        table.writerow([time.time(), *(float(cell.partition(":")[2]) for cell in line.split(","))])
