"""Fits boosted trees to the rows that training/forests.ts wrote: one forest without each fold, then one on all."""

import argparse
import json
from pathlib import Path
from typing import Any

import lightgbm
import numpy as np

PARAMETERS = {
    "num_iterations": 150,
    "objective": "cross_entropy",
    "learning_rate": 0.04,
    "num_leaves": 10,
    "max_depth": 5,
    "min_data_in_leaf": 30,
    "lambda_l2": 10,
    "feature_fraction": 0.6,
    "max_bin": 63,
    "num_threads": 1,
    "deterministic": True,
    "force_col_wise": True,
    "seed": 0,
    "verbose": -1,
}
# A kind of sum depends on many rare words, so it needs more and larger trees.
KINDS = {
    "expenditure": {"num_iterations": 300, "learning_rate": 0.06, "num_leaves": 16, "max_depth": 7},
    "income": {"learning_rate": 0.1},
    "fee": {"learning_rate": 0.1},
}
FOR_KINDS = {"min_data_in_leaf": 12, "lambda_l2": 5, "feature_fraction": 0.4}
# A higher value of these never speaks against (1) or for (-1) a candidate, so that what a profile adds always counts.
MONOTONE = {
    **dict.fromkeys(["probability", "network", "touched", "agreement", "number", "isFormal"], 1),
    **dict.fromkeys(["inRecommendation", "inEarlierDecision"], -1),
}

type Tree = float | list[Any]


def compact(node: dict[str, Any]) -> Tree:
    if "leaf_value" in node:
        return round(float(node["leaf_value"]), 4)
    threshold = float(f"{node['threshold']:.4g}")
    return [node["split_feature"], threshold, compact(node["left_child"]), compact(node["right_child"])]


def fit(rows: list[dict[str, Any]], predicted: str) -> dict[str, Any]:
    names = sorted({name for row in rows for name in row["features"]})
    values = np.array([[row["features"].get(name, 0) for name in names] for row in rows])
    target, weight, base = ([row[key] for row in rows] for key in ("target", "weight", "base"))
    monotone = {"monotone_constraints": [MONOTONE.get(name, 0) for name in names]}
    own = {**FOR_KINDS, **KINDS[predicted]} if predicted in KINDS else monotone
    model = lightgbm.train({**PARAMETERS, **own}, lightgbm.Dataset(values, target, weight=weight, init_score=base))
    return {"features": names, "trees": [compact(each["tree_structure"]) for each in model.dump_model()["tree_info"]]}


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("predicted", help="the role, or the kind of sum")
    parser.add_argument("rows", type=Path)
    parser.add_argument("forests", type=Path)
    options = parser.parse_args()
    every = json.loads(options.rows.read_text())
    folds = sorted({row["fold"] for row in every} - {None})
    parts = [[row for row in every if row["fold"] != out] for out in folds]
    options.forests.write_text(json.dumps([fit(rows, options.predicted) for rows in [*parts, every]]))
