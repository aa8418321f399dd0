"""The losses: a conditional random field over the spans of each role, and the attributes of whole spans."""

import torch
from torch import Tensor
from torch.nn import functional

from dataset import Outputs, Window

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
}
ATTRIBUTE_WEIGHTS = {"outcome": 2.5, "status": 1.2, "result": 1.0, "office": 0.7}
OTHER_ROLES, OTHER_ATTRIBUTES = 0.8, 0.25
COVERAGE_WEIGHT = 0.2
# Of the teachers' attributes against labelled ones.
TAUGHT_WEIGHT = 0.7


def log_partition(scores: Tensor) -> Tensor:
    """Sums over all sets of disjoint spans, for scores of [tokens, roles, (start, inside, end)].

    Between tokens a span is open or not, so each token is a 2 x 2 matrix. They are multiplied pairwise in log space.
    """
    start, inside, end = scores.unbind(2)
    steps = torch.stack([functional.softplus(start + inside + end), start + inside, inside + end, inside], 1)
    steps = steps.view(-1, 2, 2, scores.shape[1])
    while len(steps) > 1:
        pairs = len(steps) // 2
        paired, rest = steps.split([2 * pairs, len(steps) - 2 * pairs])
        left, right = paired.view(pairs, 2, 2, 2, -1).unbind(1)
        steps = torch.logaddexp(*(left[:, :, :, None] + right[:, None]).unbind(2))
        if len(rest) > 0:
            steps = torch.cat([steps, rest])
    return steps[0, 0, 0]


def running_totals(scores: Tensor) -> Tensor:
    return functional.pad(scores, (0, 0, 1, 0)).cumsum(0)


def span_means(totals: Tensor, spans: Tensor) -> Tensor:
    first, last = spans[:, 0], spans[:, 1]
    return (totals[last + 1] - totals[first]) / (last - first + 1)[:, None]


def loss_of(scores: Tensor, coverage: Tensor, window: Window, outputs: Outputs) -> Tensor:
    roles = len(outputs.roles)
    span_scores, value_scores = scores.split([3 * roles, outputs.width - 3 * roles], 1)
    span_scores = span_scores.reshape(-1, roles, 3)
    marks = window.marks.float()
    covered = functional.binary_cross_entropy_with_logits(coverage, marks[:, :, 1], reduction="none").sum(0)
    per_role = log_partition(span_scores) - (span_scores * marks).sum((0, 2)) + COVERAGE_WEIGHT * covered
    weights = torch.tensor([ROLE_WEIGHTS.get(role, OTHER_ROLES) for role in outputs.roles])
    loss: Tensor = (per_role * weights * window.complete).sum()

    totals = running_totals(value_scores)
    means = span_means(totals, window.spans)
    for i, (name, columns) in enumerate(outputs.attributes.items()):
        own = slice(columns.start - 3 * roles, columns.stop - 3 * roles)
        errors = functional.cross_entropy(
            means[:, own], window.spans[:, 2 + i], ignore_index=-1, reduction="sum", label_smoothing=0.02
        )
        if window.taught:
            spans, values = window.taught[i]
            taught = functional.cross_entropy(span_means(totals[:, own], spans), values, reduction="sum")
            errors = errors + TAUGHT_WEIGHT * taught
        loss = loss + ATTRIBUTE_WEIGHTS.get(name, OTHER_ATTRIBUTES) * errors
    return loss
