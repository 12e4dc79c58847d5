"""Writes the files in the current folder. Needs pandas, pyarrow, polars, openpyxl, xlsxwriter, tifffile and pillow."""

import datetime as dt
from decimal import Decimal

import numpy as np
import openpyxl
import polars
import pyarrow as pa
import pyarrow.parquet as pq
import tifffile
import xlsxwriter
from PIL import Image


def parquet() -> None:
    """One table of 300 rows, of which every third has only its number."""
    time = dt.datetime.fromisoformat("2024-02-29T10:15:30.250")
    columns = {
        "single": (0.1, -2.5, pa.float32()),
        "price": (Decimal("1.234"), Decimal("-20.500"), pa.decimal128(9, 3)),
        "unsigned": (2**64 - 1, 7, pa.uint64()),
        "city": ("Köln", "NA", pa.string()),
        "flag": (True, False, pa.bool_()),
        "day": (time.date(), dt.date(1969, 12, 31), pa.date32()),
        "moment": (time, dt.datetime.fromisoformat("1960-01-02"), pa.timestamp("ns")),
        "clock": (time.time(), dt.time(0), pa.time64("us")),
    }
    table = pa.table({"n": range(300)} | {k: pa.array([a, b, None] * 100, t) for k, (a, b, t) in columns.items()})
    table.to_pandas(integer_object_nulls=True).set_axis([i * i for i in range(300)]).to_parquet(
        "pandas.parquet", schema=table.schema.append(pa.field("__index_level_0__", pa.int64()))
    )
    polars.DataFrame(table).write_parquet("polars.parquet")
    pq.write_table(table, "gzip-int96.parquet", compression="gzip", use_deprecated_int96_timestamps=True)
    pq.write_table(table, "lz4-groups.parquet", compression="lz4", row_group_size=200, write_page_checksum=True)
    encodings = {"n": "DELTA_BINARY_PACKED", "city": "DELTA_BYTE_ARRAY", "single": "BYTE_STREAM_SPLIT"}
    pq.write_table(
        table,
        "zstd-v2.parquet",
        compression="zstd",
        data_page_version="2.0",
        use_dictionary=["day"],
        column_encoding=encodings,
        store_decimal_as_integer=True,
        data_page_size=1,
        write_batch_size=128,
    )
    chat = [{"role": "user", "content": "Hi"}, {"role": "assistant", "content": " Hello\n"}]
    nested = {
        "messages": [chat, chat[:1], None],
        "grid": [[[1, 2], [], [None, 3]], [], [None]],
        "tags": pa.array([{"a": 1}, {}, None], pa.map_(pa.string(), pa.int8())),
        "utc": pa.array([0, 1500, None], pa.timestamp("ms", "UTC")),
        "half": pa.array([1.5, -0.25, None]).cast(pa.float16()),
        "blob": [b"\x89PNG", b"text", None],
    }
    pq.write_table(pa.table(nested), "nested.parquet", compression="none")


def workbooks() -> None:
    """A table at B3 of the second sheet, with shared strings and with inline strings in the 1904 date system."""
    for name, options in ("shared", {}), ("inline-1904", {"constant_memory": True, "date_1904": True}):
        with xlsxwriter.Workbook(f"{name}.xlsx", options) as book:
            book.add_worksheet("Cover").write_column("A1", ["Report", "2024"])
            sheet = book.add_worksheet("Data")
            sheet.write("A1", "Sales")
            sheet.write_row("B3", ["city", "when", "share", "sum"])
            sheet.write_rich_string("B4", "Kö", book.add_format({"bold": True}), "ln")
            sheet.write("C4", dt.date(2024, 2, 29), book.add_format({"num_format": 14}))
            sheet.write("D4", 0.125, book.add_format({"num_format": '[Red]0.0% "daily"'}))
            sheet.write_formula("E4", "=D4*8", None, 1)
            sheet.write("G4", "check this")
            moment = dt.datetime.fromisoformat("2024-03-01T10:15")
            sheet.write("C6", moment, book.add_format({"num_format": "dd.mm.yyyy hh:mm"}))
            sheet.write_formula("E6", "=1/0", None, "#DIV/0!")
            sheet.write("B7", "a\r\n& _x0041_")
            sheet.write("C7", dt.time(8, 30), book.add_format({"num_format": "h:mm AM/PM"}))
            sheet.write("D7", True)
            sheet.write_formula("E7", "=B7", None, "007")
            sheet.write_blank("B99", None, book.add_format({"bold": True}))
    plain = openpyxl.Workbook()
    plain.active.append(["x", "twice"])
    plain.active.append([1.5, "=A2*2"])
    plain.save("uncalculated.xlsx")


def images() -> None:
    """The left half is (200, 40, 90) and the right half (20, 20, 20); in deep images they are 1000 and 3000."""
    image = Image.new("RGB", (64, 32), (200, 40, 90))
    image.paste((20, 20, 20), (32, 0, 64, 32))
    inks = Image.new("CMYK", (64, 32), (55, 215, 165, 0))
    inks.paste((0, 0, 0, 235), (32, 0, 64, 32))
    exif = Image.Exif()
    exif[0x0112] = 3
    image.resize((8, 4), Image.Resampling.NEAREST).save("plain.bmp")
    image.save("frames.gif", save_all=True, append_images=[image.rotate(180)])
    image.save("frames.webp", save_all=True, append_images=[image.rotate(180)], lossless=True)
    image.save("lossy.webp", quality=95)
    image.rotate(180).save("turned.webp", lossless=True, exif=exif)
    image.rotate(180).save("turned.tif", compression="tiff_lzw", exif=exif)
    inks.save("cmyk.jpg", quality=95)
    inks.save("cmyk.tif", compression="tiff_adobe_deflate")
    for name, mode in ("16.png", "I;16"), ("16.tif", "I;16"), ("32.tif", "I"), ("float.tif", "F"):
        deep = Image.new("I", (8, 4), 1000)
        deep.paste(3000, (4, 0, 8, 4))
        deep.convert(mode).save(f"deep-{name}")


def unusual_images() -> None:
    """On white, the left half is at 20 % of the full scale and the right half at 100 %."""
    grey = np.array([[51] * 4 + [255] * 4] * 4, np.uint8)
    tifffile.imwrite("grey-signed.tif", np.int8(grey - 128.0))
    tifffile.imwrite("grey-unsigned.tif", np.uint32(grey) * 0x01010101)
    tifffile.imwrite("grey-half.tif", np.float16(grey / 255))
    tifffile.imwrite("grey-big.tif", np.float32(grey[:, ::-1] / 255), bigtiff=True, extratags=[(274, "H", 1, 3)])
    tifffile.imwrite("grey-infrared.tif", np.dstack([grey] * 4), photometric="rgb", extrasamples=[0])
    faded = np.array([[[26, 230]] * 4 + [[99, 99]] * 4] * 4, np.uint8)
    tifffile.imwrite("grey-premultiplied.tif", faded, photometric="minisblack", extrasamples=[1])
    Image.fromarray(np.float32(grey / 255)).save("grey-predicted.tif", compression="tiff_lzw", tiffinfo={317: 3})
    Image.fromarray(grey).resize((256, 256), Image.Resampling.NEAREST).save("grey-flat.webp", lossless=True)
    Image.fromarray(np.array([[[0, 0, 0, 204], [0, 0, 0, 0]]], np.uint8)).save("grey-alpha.webp")
    frame = Image.new("RGBA", (8, 4))
    frame.paste((51, 51, 51, 255), (0, 0, 4, 4))
    frame.save("grey-cropped.webp", save_all=True, append_images=[frame.rotate(180)], lossless=True)


parquet()
workbooks()
images()
unusual_images()
