"""Fits starting values for the word features, so that words of like meaning start alike in all languages.

The source is the input layer of a multilingual encoder. None of its weights are copied or shipped.
"""

import argparse
import json
import warnings
from collections import Counter
from pathlib import Path

import torch
from huggingface_hub import hf_hub_download
from safetensors import safe_open
from tokenizers import Tokenizer
from torch import Tensor
from torch.nn import functional

from dataset import load_examples, padded
from model import EMBEDDING

ENCODER = "sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2"
STEPS, RIDGE = 60, 0.5


def encoder_files() -> list[str]:
    return [hf_hub_download(ENCODER, name) for name in ("tokenizer.json", "model.safetensors")]


def encoder_vectors(words: list[str]) -> Tensor:
    tokenizer_file, weights_file = encoder_files()
    tokenizer = Tokenizer.from_file(tokenizer_file)
    tokenizer.padding = None
    compiled = tokenizer.compile()
    with safe_open(weights_file, "pt") as file:
        table = file.get_tensor("embeddings.word_embeddings.weight")
    pieces = padded([list(compiled.encode(word, add_special_tokens=False).ids) for word in words])
    return functional.normalize(functional.embedding_bag(pieces, table, mode="sum", padding_idx=0))


def principal_components(vectors: Tensor, weights: Tensor) -> Tensor:
    centred = vectors - (weights * vectors).sum(0) / weights.sum()
    variances, axes = torch.linalg.eigh(centred.T @ (weights * centred) / weights.sum())
    projected: Tensor = centred @ axes[:, -EMBEDDING:] / variances[-EMBEDDING:].sqrt()
    return projected


def ridge_regression(rows: Tensor, targets: Tensor, weights: Tensor, features: int) -> Tensor:
    """Solves by conjugate gradients for the table whose summed rows give the targets."""
    word, column = rows.nonzero(as_tuple=True)
    design = torch.sparse_coo_tensor(
        torch.stack([word, rows[word, column]]), torch.ones(len(word)), (len(rows), features)
    )
    with warnings.catch_warnings(action="ignore"):
        forward, backward = design.to_sparse_csr(), design.T.to_sparse_csr()
    scale = 1 / (backward @ weights + RIDGE)
    table, residual = torch.zeros(features, EMBEDDING), backward @ (weights * targets)
    direction = scale * residual
    for _ in range(STEPS):
        image = backward @ (weights * (forward @ direction)) + RIDGE * direction
        error = (scale * residual.square()).sum()
        step = error / (direction * image).sum()
        table, residual = table + step * direction, residual - step * image
        direction = scale * residual + (scale * residual.square()).sum() / error * direction
    return table


def fit(work: Path) -> None:
    if (work / "words.pt").exists():
        return
    vocabulary, _ = load_examples(work)
    ids = {feature: i + 1 for i, feature in enumerate(vocabulary)}
    counts: Counter[str] = Counter()
    features: dict[str, list[int]] = {}
    for file in sorted((work / "examples").glob("*.json")):
        for window in json.loads(file.read_bytes())["variants"][0]:
            counts.update(window["words"])
            features.update(zip(window["words"], window["bags"]["word"]["rows"], strict=True))
    rows = padded([[ids[each] for each in features[word] if each in ids] for word in counts])
    weights = torch.tensor([float(count) for count in counts.values()]).sqrt()[:, None]
    targets = principal_components(encoder_vectors(list(counts)), weights)
    torch.save(ridge_regression(rows, targets, weights, len(vocabulary) + 1), work / "words.pt")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("work", type=Path)
    torch.set_num_threads(1)
    fit(parser.parse_args().work)
