"""Prints the row of a job that was measured at several sizes, as figure.hpp says."""
import statistics


def print_growth(text: str, values_by_size: dict[int, list[float]], unit: str = "s") -> None:
    """A size without values is left out."""
    cells = (f"{size}\t{statistics.median(values):g}" for size, values in sorted(values_by_size.items()) if values)
    print("growth", text, unit, *cells, sep="\t", flush=True)
