"""first_row.py FOLDER QUERY: runs a guide's query with DuckDB in that folder, and prints its first row."""

import os
import sys

import duckdb

os.chdir(sys.argv[1])
print(duckdb.sql(sys.argv[2]).fetchone())
