"""Writes trained members as one ONNX graph that averages their scores, with 8-bit weights, and its vocabulary."""

import argparse
import io
import json
import warnings
from hashlib import sha256
from pathlib import Path

import numpy as np
import onnx
import torch
from onnx import helper, numpy_helper
from torch import Tensor, nn

from dataset import BAGS, read_outputs
from train import Member, load_examples

INPUTS = [f"{bag}.{part}" for part in ("rows", "index") for bag in BAGS] + ["form"]
MIN_QUANTISED_SIZE = 4096


class Exported(nn.Module):
    table: Tensor

    def __init__(self, member: Member) -> None:
        super().__init__()
        self.network = member.network
        self.step = float(member.embeddings.table.abs().max()) / 127
        self.register_buffer("table", (member.embeddings.table / self.step).round().to(torch.int8))

    def forward(self, rows: list[Tensor], index: list[Tensor], form: Tensor) -> Tensor:
        sums = [self.table[each].float().sum(1) * self.step for each in rows]
        states: Tensor = self.network(sums, index, form)
        return states


class Ensemble(nn.Module):
    def __init__(self, members: list[Member]) -> None:
        super().__init__()
        self.heads = [member.network.scores for member in members]
        self.members = nn.ModuleList(Exported(member) for member in members)

    def forward(self, *inputs: Tensor) -> Tensor:
        wide = [each.long() for each in inputs]
        states = [member(wide[: len(BAGS)], wide[len(BAGS) : -1], wide[-1]) for member in self.members]
        scores = [head(own) for head, own in zip(self.heads, states, strict=True)]
        mean: Tensor = sum(scores[1:], scores[0]) / len(scores)
        return mean


def quantise(graph: onnx.GraphProto) -> None:
    """Stores each large matrix in 8 bits. The runtime expands it once, when it loads the graph."""
    for weights in list(graph.initializer):
        values = numpy_helper.to_array(weights)
        if values.dtype != np.float32 or values.size < MIN_QUANTISED_SIZE:
            continue
        step = np.maximum(np.abs(values).max(-1, keepdims=True), 1e-9) / np.float32(127)
        name = weights.name
        weights.CopyFrom(numpy_helper.from_array((values / step).round().astype(np.int8), f"{name}.int8"))
        graph.initializer.append(numpy_helper.from_array(step, f"{name}.step"))
        graph.node.insert(0, helper.make_node("Mul", [f"{name}.float", f"{name}.step"], [name]))
        graph.node.insert(0, helper.make_node("Cast", [f"{name}.int8"], [f"{name}.float"], to=onnx.TensorProto.FLOAT))


def export(work: Path, folds: list[int], folder: Path) -> None:
    vocabulary, documents = load_examples(work)
    members = [Member(len(vocabulary), read_outputs(work)) for _ in folds]
    for member, fold in zip(members, folds, strict=True):
        member.load_state_dict(torch.load(work / f"member-{fold}.pt")["member"])
    window = documents[0].variants[0][0]
    axes = {name: {0: f"{name}.0", 1: f"{name}.1"} if name.endswith("rows") else {0: f"{name}.0"} for name in INPUTS}
    file = io.BytesIO()
    with warnings.catch_warnings(action="ignore"):
        torch.onnx.export(
            Ensemble(members).eval(),
            (*window.rows, *window.index, window.form.int()),
            file,  # type: ignore[arg-type]
            input_names=INPUTS,
            output_names=["scores"],
            dynamic_axes=axes,
            opset_version=18,
            dynamo=False,
        )
    model = onnx.load_from_string(file.getvalue())
    quantise(model.graph)
    for node in model.graph.node:
        node.name = node.doc_string = ""
    folder.mkdir(parents=True, exist_ok=True)
    onnx.save(model, folder / "network.onnx")
    np.array(vocabulary, "<u4").tofile(folder / "vocabulary.bin")
    checksums = {name: sha256((folder / name).read_bytes()).hexdigest() for name in ("network.onnx", "vocabulary.bin")}
    (folder / "checksums.json").write_text(json.dumps(checksums, indent=2) + "\n")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("work", type=Path)
    parser.add_argument("folder", type=Path)
    parser.add_argument("folds", type=int, nargs="+")
    options = parser.parse_args()
    torch.set_num_threads(1)
    export(options.work, options.folds, options.folder)
