"""The losses: a conditional random field over the spans of each role, and the attributes of whole spans."""

import torch
from torch import Tensor
from torch.nn import functional

from dataset import Outputs, Window
from kernels import forward_backward

ROLE_WEIGHTS = {
    "heading": 1.0,
    "decision": 2.0,
    "vote": 1.2,
    "attendee": 0.7,
    "attachment": 1.5,
    "closed": 1.5,
    "itemNumber": 0.3,
    "operative": 0.8,
    "recommendation": 0.4,
    "earlierDecision": 0.6,
    "amount": 0.3,
}
# Sums are few, and the words that give their kind lie outside them. With a low weight the network hardly learns it.
ATTRIBUTE_WEIGHTS = {"outcome": 2.5, "status": 1.2, "result": 1.0, "office": 0.7, "kind": 4.0}
OTHER_ROLES, OTHER_ATTRIBUTES = 0.8, 0.25
COVERAGE_WEIGHT = 0.2
# Of the teachers' attributes against labelled ones.
TAUGHT_WEIGHT = 0.7
# The teachers are too unsure of these, so the student learns them from the labels alone.
UNTAUGHT = {"kind"}


def span_probabilities(scores: Tensor) -> tuple[Tensor, Tensor]:
    """The log partition of each role, and its gradient: the probabilities of the marks."""
    totals, marks = forward_backward(scores.detach().double().exp_().numpy())
    return torch.from_numpy(totals), torch.from_numpy(marks)


def span_loss(scores: Tensor, marks: Tensor, weights: Tensor) -> Tensor:
    """The weighted negative log likelihood. Its gradient is known, so autograd only sees a linear term."""
    totals, predicted = span_probabilities(scores)
    entropy = totals - (scores.detach() * predicted).sum(0).sum(1)
    return (entropy + (scores * (predicted - marks)).sum(0).sum(1)) @ weights


def running_totals(scores: Tensor) -> Tensor:
    return functional.pad(scores, (0, 0, 1, 0)).cumsum(0)


def span_means(totals: Tensor, spans: Tensor) -> Tensor:
    first, last = spans[:, 0], spans[:, 1]
    return (totals.index_select(0, last + 1) - totals.index_select(0, first)) / (last - first + 1)[:, None]


def loss_of(scores: Tensor, coverage: Tensor, window: Window, outputs: Outputs) -> Tensor:
    roles = len(outputs.roles)
    span_scores, value_scores = scores.split([3 * roles, outputs.width - 3 * roles], 1)
    span_scores = span_scores.reshape(-1, roles, 3).contiguous()
    marks = window.marks.float()
    inside = marks[:, :, 1].contiguous()
    covered = functional.binary_cross_entropy_with_logits(coverage, inside, reduction="none").sum(0)
    weights = torch.tensor([ROLE_WEIGHTS.get(role, OTHER_ROLES) for role in outputs.roles]) * window.complete
    loss = span_loss(span_scores, marks, weights) + COVERAGE_WEIGHT * covered @ weights

    totals = running_totals(value_scores)
    means = span_means(totals, window.spans)
    for i, (name, columns) in enumerate(outputs.attributes.items()):
        own = slice(columns.start - 3 * roles, columns.stop - 3 * roles)
        errors = functional.cross_entropy(
            means[:, own], window.spans[:, 2 + i], ignore_index=-1, reduction="sum", label_smoothing=0.02
        )
        if window.taught and name not in UNTAUGHT:
            spans, values = window.taught[i]
            taught = functional.cross_entropy(span_means(totals[:, own], spans), values, reduction="sum")
            errors = errors + TAUGHT_WEIGHT * taught
        loss = loss + ATTRIBUTE_WEIGHTS.get(name, OTHER_ATTRIBUTES) * errors
    return loss
