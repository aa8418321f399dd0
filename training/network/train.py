"""Trains one member of the ensemble on one core. It resumes from the checkpoint of its last epoch."""

import argparse
import random
import time
from pathlib import Path

import torch
from torch import Tensor, nn
from torch.nn import functional

from dataset import Document, Outputs, Window, read_examples, read_outputs
from losses import loss_of
from model import EMBEDDING, Network

DROPOUT = 0.22
FEATURE_DROPOUT = 0.22
WORD_DROPOUT = 0.15
# The share of steps without the rules' verdicts, so that the network also learns to find what they miss.
VERDICT_DROPOUT = 0.3
REAL_WEIGHT = 2.0
RATE, EMBEDDING_RATE = 3e-3, 0.045
WEIGHT_DECAY = 0.1
WARM_UP = 0.03
WINDOWS_PER_STEP = 2
DISTILLED_SCALE = 0.25


class Embeddings(nn.Module):
    """A table that is trained with row-wise Adagrad, which touches only the rows of the current window."""

    table: Tensor
    squares: Tensor

    def __init__(self, features: int) -> None:
        super().__init__()
        self.register_buffer("table", 0.03 * torch.randn(features + 1, EMBEDDING))
        self.register_buffer("squares", torch.full((features + 1,), 1e-7))
        self.table[0] = 0

    def sums(self, bags: list[Tensor]) -> list[Tensor]:
        return [functional.embedding_bag(rows, self.table, mode="sum") for rows in bags]

    def update(self, bags: list[Tensor], sums: list[Tensor], rate: float) -> None:
        for rows, total in zip(bags, sums, strict=True):
            assert total.grad is not None
            row, column = rows.nonzero(as_tuple=True)
            ids, place = rows[row, column].long().unique(return_inverse=True)
            gradient = torch.zeros(len(ids), EMBEDDING).index_add_(0, place, total.grad.index_select(0, row))
            squares = self.squares[ids] + gradient.square().mean(1)
            self.squares[ids] = squares
            self.table.index_add_(0, ids, gradient * (-rate / (squares.sqrt() + 3e-3))[:, None])


class Member(nn.Module):
    def __init__(self, features: int, outputs: Outputs) -> None:
        super().__init__()
        self.outputs = outputs
        self.embeddings = Embeddings(features)
        # Added to invented minutes only, so that their habits, such as many lost motions, are not taken for the norm.
        self.invented = nn.Parameter(0.2 * torch.randn(EMBEDDING))
        self.network = Network(outputs.width, len(outputs.roles), DROPOUT)

    def learn(self, window: Window, document: Document, pace: float) -> float:
        """Adds the gradients of one window, and updates its embeddings."""
        length = len(window.marks)
        has_verdicts = not document.is_tuned and random.random() > VERDICT_DROPOUT
        words = (torch.rand(length, 1) > WORD_DROPOUT) / (1 - WORD_DROPOUT)
        kept = [words, torch.ones(1), torch.ones(1), torch.tensor(float(has_verdicts))]
        bags = [rows * (torch.rand(rows.shape) > FEATURE_DROPOUT) for rows in window.rows]
        sums = [(total / (1 - FEATURE_DROPOUT)).requires_grad_() for total in self.embeddings.sums(bags)]
        inputs = [sums[0], sums[1], sums[2] + self.invented * float(document.is_invented), sums[3]]
        states = self.network.drop(self.network(inputs, [index.long() for index in window.index], window.form, kept))
        loss = loss_of(self.network.scores(states), self.network.coverage(states), window, self.outputs)
        loss = loss * (1 if document.is_invented else REAL_WEIGHT) / (4 * length**0.5)
        torch.autograd.backward(loss)
        self.embeddings.update(bags, sums, EMBEDDING_RATE * min(1, 3 * pace))
        return float(loss.detach())

    @torch.no_grad()
    def held_out_loss(self, documents: list[Document]) -> float:
        """Per 1,000 tokens."""
        self.eval()
        total, tokens = 0.0, 0
        for window in (window for document in documents for window in document.variants[0]):
            states = self.network(
                self.embeddings.sums(window.rows), [index.long() for index in window.index], window.form
            )
            total += loss_of(self.network.scores(states), self.network.coverage(states), window, self.outputs).item()
            tokens += len(window.marks)
        self.train()
        return 1000 * total / tokens


def load_examples(work: Path) -> tuple[list[int], list[Document]]:
    cache = work / "examples.pt"
    if not cache.exists():
        torch.save(read_examples(work), cache.with_suffix(".part"))
        cache.with_suffix(".part").rename(cache)
    examples: tuple[list[int], list[Document]] = torch.load(cache, weights_only=False)
    return examples


def train(work: Path, fold: int, epochs: int, seed: int) -> None:
    vocabulary, documents = load_examples(work)
    held_out = [document for document in documents if document.fold == fold and not document.is_invented]
    documents = [document for document in documents if document.fold != fold]
    torch.manual_seed(seed)
    member = Member(len(vocabulary), read_outputs(work))
    # Only every second member starts from the distilled words, as members that differ make a better ensemble.
    if fold % 2 == 0:
        member.embeddings.table += DISTILLED_SCALE * torch.load(work / "words.pt")
    matrices, vectors = ([each for each in member.parameters() if each.ndim == ndim] for ndim in (2, 1))
    groups = [{"params": matrices, "weight_decay": WEIGHT_DECAY}, {"params": vectors, "weight_decay": 0}]
    optimiser = torch.optim.AdamW(groups, RATE, betas=(0.9, 0.99), fused=True)
    checkpoint, done = work / f"member-{fold}.pt", 0
    if checkpoint.exists():
        state = torch.load(checkpoint)
        member.load_state_dict(state["member"])
        optimiser.load_state_dict(state["optimiser"])
        done = state["epochs"]
    for epoch in range(done, epochs):
        random.seed(1000 * seed + epoch)
        torch.manual_seed(1000 * seed + epoch)
        began, total = time.monotonic(), 0.0
        windows = [(window, document) for document in documents for window in random.choice(document.variants)]
        random.shuffle(windows)
        for i, (window, document) in enumerate(windows):
            progress = (epoch + (i + 1) / len(windows)) / epochs
            pace = min(progress / WARM_UP, 1.01 - progress)
            total += member.learn(window, document, pace)
            if (i + 1) % WINDOWS_PER_STEP == 0 or i + 1 == len(windows):
                for group in optimiser.param_groups:
                    group["lr"] = RATE * pace
                nn.utils.clip_grad_norm_(member.parameters(), 1.0, foreach=True)
                optimiser.step()
                optimiser.zero_grad()
        state = {"member": member.state_dict(), "optimiser": optimiser.state_dict(), "epochs": epoch + 1}
        torch.save(state, checkpoint.with_suffix(".part"))
        checkpoint.with_suffix(".part").rename(checkpoint)
        seconds = time.monotonic() - began
        losses = f"loss {total / len(windows):.2f}, held-out {member.held_out_loss(held_out):.1f}"
        print(f"member {fold}, epoch {epoch + 1} of {epochs}: {losses}, {seconds:.0f} s", flush=True)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("work", type=Path)
    parser.add_argument("--fold", type=int, required=True, help="the fold to leave out")
    parser.add_argument("--epochs", type=int, required=True)
    parser.add_argument("--seed", type=int, required=True)
    options = parser.parse_args()
    torch.set_num_threads(1)
    torch.set_flush_denormal(True)
    train(options.work, options.fold, options.epochs, 100 * options.seed + options.fold)
